<!-- The sign of a verdict: the fuller the ring, the surer the outage. -->
<script lang="ts">
  import { verdictMeanings, verdicts, type Standing } from '../words/phrases';
  let { verdict, word = false }: { verdict: Standing; word?: boolean } = $props();
</script>

<span class="verdict {verdict}" title="{verdicts[verdict]}: {verdictMeanings[verdict]}">
  <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
    <circle cx="7" cy="7" r="5.2" class={{ dashed: verdict === 'damped' || verdict === 'doubtful' }} />
    {#if verdict === 'confirmed'}<circle cx="7" cy="7" r="5.2" class="full" />
    {:else if verdict === 'conditional'}<path d="M7 7V1.8A5.2 5.2 0 1 1 1.8 7z" class="full" />
    {:else if verdict === 'plausible' || verdict === 'doubtful'}<path d="M7 1.8a5.2 5.2 0 0 1 0 10.4z" class="full" />
    {:else if verdict === 'recovers'}<path d="m4.6 7.2 1.7 1.7 3.2-3.6" />
    {:else if verdict === 'expected'}<path d="M4.6 7h4.8" />{/if}
  </svg>
  {#if word}<span>{verdicts[verdict]}</span>{:else}<span class="hidden">{verdicts[verdict]}</span>{/if}
</span>

<style>
  .verdict { display: inline-flex; align-items: center; gap: 6px; white-space: nowrap; color: var(--muted); font-weight: 550; }
  .confirmed, .conditional { color: var(--accent); }
  .plausible { color: var(--text); }
  svg { flex: none; fill: none; stroke: currentColor; stroke-width: 1.5; stroke-linecap: round; stroke-linejoin: round; }
  .full { fill: currentColor; }
  .dashed { stroke-dasharray: 2 2.1; }
</style>
