<!-- What a campaign does right now: how far it is, and which loop it tries. -->
<script lang="ts">
  import { api } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { live } from '../state/live.svelte';
  import { href } from '../state/route.svelte';
  import { headlineOfRow } from '../words/phrases';
  import { capitalised, clock, count } from '../words/units';

  const list = answerOf(api.findings);
  const now = $derived(live.now);
  const finding = $derived(list.value?.findings.find((row) => row.id === now?.finding));
  const share = $derived(now?.total ? Math.min(1, (now.done ?? 0) / now.total) : 0);
</script>

{#if now?.running}
  <section class="card" aria-label="Running now">
    <header>
      <h2>Running: {now.phase || 'a campaign'}</h2>
      {#if now.total}<span>{count(now.done ?? 0)} of {count(now.total)}</span>{/if}
      <span class="time">{#if live.elapsed !== undefined}for {clock(live.elapsed)}{/if}{#if live.remaining !== undefined}, about {clock(live.remaining)} left{/if}</span>
    </header>
    <div class="bar" role="progressbar" aria-label="Share that is done" aria-valuemin="0" aria-valuemax="100" aria-valuenow={Math.round(100 * share)}><span style:width="{100 * share}%"></span></div>
    {#if now.trying}
      <p><span class="muted">Trying now</span> <span class="what">{capitalised(now.trying)}</span></p>
      {#if finding}<p><span class="muted">To reproduce</span> <a href={href(`findings/${finding.id}`)}><Phrase phrase={headlineOfRow(finding)} /></a></p>{/if}
    {/if}
  </section>
{/if}

<style>
  section { margin-top: 20px; padding: 12px 16px; }
  header { display: flex; align-items: baseline; gap: 14px; }
  .time { margin-left: auto; color: var(--muted); }
  .bar { height: 4px; margin: 8px 0 10px; border-radius: 2px; background: var(--line); overflow: hidden; }
  .bar span { display: block; height: 100%; background: var(--text); }
  p { display: grid; grid-template-columns: 116px minmax(0, 1fr); padding: 1px 0; }
  .what { overflow-wrap: anywhere; }
</style>
