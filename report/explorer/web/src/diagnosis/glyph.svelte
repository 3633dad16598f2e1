<!-- The mark of a step on its own lane. Each kind has its shape, and all steps with an arrow have a dot. -->
<script lang="ts">
  import type { Step } from '../api/answers';
  let { kind }: { kind: Step['kind'] } = $props();
</script>

<svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
  {#if kind === 'log'}<rect class="hollow" x="2.5" y="2.5" width="11" height="11" rx="2" /><path class="hollow" d="M5 6.5h6M5 9.5h4" />
  {:else if kind === 'error'}<path d="M8 1 15.5 14.5H.5z" /><path class="cutout" d="M8 6v4M8 11.2v1.6" />
  {:else if kind === 'start'}<path d="M4 2.5 13.5 8 4 13.5z" />
  {:else if kind === 'exit'}<rect x="3" y="3" width="10" height="10" />
  {:else}<circle cx="8" cy="8" r="3.5" />{/if}
</svg>

<style>
  svg { display: block; fill: currentColor; }
  .hollow { fill: var(--surface); stroke: currentColor; stroke-width: 1.2; }
  .cutout { stroke: var(--surface); stroke-width: 1.6; }
</style>
