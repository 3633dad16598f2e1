<!-- All that is known about one step: its sentence, its log lines, and its stack with the source. -->
<script lang="ts">
  import type { FrameSources, Step } from '../api/answers';
  import Stack from './stack.svelte';

  let { step, sources }: { step: Step; sources: FrameSources } = $props();
</script>

<div role="group" aria-label="The open step">
  <p><strong>{step.node}</strong> {step.words}</p>
  {#if step.lines.length > 0}
    <h4>Log lines</h4>
    <pre class="card">{step.lines.join('\n')}</pre>
  {/if}
  {#if step.stack.length > 0}
    <h4>Stack</h4>
    <Stack stack={step.stack} {sources} />
  {:else}<p class="muted">No stack was taken at this step.</p>{/if}
</div>

<style>
  div { display: grid; grid-template-columns: minmax(0, 1fr); gap: 4px; padding: 12px 16px 14px; border-block: 1px solid var(--edge); background: var(--paper); overflow-wrap: anywhere; }
  h4 { margin: 6px 0 0; color: var(--muted); font-weight: 550; }
  pre { padding: 6px 10px; white-space: pre-wrap; }
</style>
