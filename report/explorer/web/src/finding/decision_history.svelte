<!-- Who decided what, and when: from the commits of the triage file. -->
<script lang="ts">
  import type { PastTriage, Triage } from '../api/answers';
  import { decisions } from '../words/phrases';
  import { day } from '../words/units';

  let { now, past }: { now?: Triage; past: PastTriage[] } = $props();
  const same = (one: { state: string; reason?: string; owner?: string; expires?: string }) => JSON.stringify([one.state, one.reason ?? '', one.owner ?? '', one.expires ?? '']);
  const committed = $derived(past.length > 0 ? same(past[0]!) === same(now ?? { state: 'open' }) : !now || now.state === 'open');
</script>

{#if past.length > 0 || !committed}
  <ol aria-label="History of the decision">
    {#if !committed}<li><span class="when muted">now</span><span>Not committed yet</span></li>{/if}
    {#each past as one, i (i)}
      <li>
        <span class="when muted" title={one.commit && `commit ${one.commit.slice(0, 12)}`}>{day(one.at_s)}</span>
        <span><strong>{decisions[one.state as Triage['state']] ?? one.state}</strong> by {one.author || 'somebody'}{#if one.reason}<span class="reason muted">{one.reason}</span>{/if}</span>
      </li>
    {/each}
  </ol>
{/if}

<style>
  ol { margin-top: 12px; padding-top: 8px; border-top: 1px solid var(--line); }
  li { display: grid; grid-template-columns: 92px minmax(0, 1fr); padding: 2px 0; }
  .when { white-space: nowrap; }
  strong { font-weight: 550; }
  .reason { display: block; overflow-wrap: anywhere; }
</style>
