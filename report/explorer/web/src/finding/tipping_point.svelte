<!-- How much is survived, and from where on the system stays down. -->
<script lang="ts">
  import type { Soak } from '../api/answers';
  import { span } from '../words/units';
  let { soak }: { soak: Soak } = $props();
</script>

{#if soak.stayed_ms > 0 && soak.recovered_ms > 0}
  <div class="tipping" role="group" aria-label="Tipping point">
    <div class="survived">It recovers from <strong>{span(soak.recovered_ms)}</strong></div>
    <div class="between" title="Nothing in between was tried."><span class="hidden">tipping point</span></div>
    <div class="stays">It does not recover from <strong>{span(soak.stayed_ms)}</strong>{soak.with_shortest ? ` (${soak.with_shortest.replace('/', ' of ')})` : ''}</div>
  </div>
{:else if soak.stayed_ms > 0}
  <p>The system did not recover even from the shortest trigger that was tried, <strong>{span(soak.stayed_ms)}</strong>.</p>
{/if}
{#if soak.rough}<p class="muted">The search for the tipping point has not ended: <code>csnake soak</code> continues it.</p>{/if}

<style>
  .tipping { display: grid; grid-template-columns: 1fr 40px 1fr; align-items: center; text-align: center; border-radius: 6px; overflow: hidden; border: 1px solid var(--edge); }
  .tipping > div { padding: 6px 12px; }
  .between { align-self: stretch; background: linear-gradient(90deg, var(--surface), var(--accent-soft)); }
  .survived { background: var(--surface); }
  .stays { background: var(--accent-soft); color: var(--accent); }
</style>
