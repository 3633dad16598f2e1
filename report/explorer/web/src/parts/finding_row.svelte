<!-- A finding in a list: verdict, sentence, the loop in short, and what is known about it. -->
<script lang="ts">
  import type { FindingRow } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import VerdictMark from '../marks/verdict_mark.svelte';
  import { live } from '../state/live.svelte';
  import { href } from '../state/route.svelte';
  import { headlineOfRow, nameOf, plain, queryOfRow, standingOf, statuses, triggerPhrase } from '../words/phrases';
  import { percent, plural, span } from '../words/units';

  interface Props { finding: FindingRow; current?: boolean; note?: string; picked?: boolean; pick?: () => void }
  let { finding, current = false, note, picked = false, pick }: Props = $props();
  const path = $derived(finding.faults.map(nameOf).filter((name, i, all) => name !== all[i - 1]));
</script>

<div class={['row', { current, picked }]}>
  {#if pick}<input type="checkbox" checked={picked} onchange={pick} aria-label="Choose" />{/if}
  <VerdictMark verdict={standingOf(finding)} />
  <a href={href(`findings/${finding.id}`, queryOfRow(finding))} aria-current={current ? 'true' : undefined}>
    <span class="title cut"><Phrase phrase={headlineOfRow(finding)} /></span>
    <span class="path cut">{finding.soak ? `soak ${finding.soak.name}: ${plain(triggerPhrase(finding.soak.trigger, finding.soak.fault))}` : `${path.join(' → ')} → again`}</span>
  </a>
  <span class="state">{note !== undefined ? note : live.now?.running && live.now.finding === finding.id ? 'Tried now' : finding.triage && finding.triage.state !== 'open' ? (finding.triage.expired ? 'expired' : finding.triage.state.replace('-', ' ')) : finding.status ? statuses[finding.status] : ''}</span>
  <span class="tipping">{#if finding.verdict === 'conditional' && finding.soak?.share}{percent(finding.soak.share)} of capacity{:else if finding.soak && finding.soak.recovered_ms > 0}recovers from {span(finding.soak.recovered_ms)}{:else if !finding.soak}{plural(finding.workloads.length, 'test')}{/if}</span>
</div>

<style>
  .row { display: grid; grid-template-columns: auto auto minmax(0, 1fr) auto 144px; align-items: center; gap: 12px; height: 100%; padding: 0 14px 0 12px; border-bottom: 1px solid var(--line); }
  .row:not(:has(input)) { grid-template-columns: auto minmax(0, 1fr) auto 144px; }
  .row:hover { background: var(--hover); }
  .current { background: var(--hover); box-shadow: inset 3px 0 var(--text); }
  a { display: flex; flex-direction: column; justify-content: center; align-self: stretch; min-width: 0; text-decoration: none; }
  .title { font-weight: 550; }
  .path { color: var(--muted); font: 11.5px/1.5 var(--mono); }
  .tipping, .state { color: var(--muted); text-align: right; white-space: nowrap; text-transform: lowercase; }
  .tipping { text-transform: none; }
  .state::first-letter { text-transform: uppercase; }
</style>
