<!-- What the arrows and marks of a sequence diagram mean. It has only those that occur. -->
<script lang="ts">
  import type { Step } from '../api/answers';
  import Arrow from './arrow.svelte';
  import Glyph from './glyph.svelte';
  import { strokeOf } from './sequence';

  let { steps }: { steps: Step[] } = $props();
  const arrows = [['opens', 'a connection opens'], ['carries', 'data'], ['closes', 'it closes']] as const;
  const marks = [['log', 'log line'], ['error', 'failed call'], ['start', 'start'], ['exit', 'exit']] as const;
</script>

<ul class="muted" aria-label="Legend">
  {#each arrows.filter(([line]) => steps.some((step) => strokeOf(step)?.line === line)) as [line, words] (line)}<li><span><Arrow {line} /></span>{words}</li>{/each}
  {#if steps.some(strokeOf)}<li><Glyph kind="send" />the node that acts</li>{/if}
  {#each marks.filter(([kind]) => steps.some((step) => step.kind === kind)) as [kind, words] (kind)}<li><Glyph {kind} />{words}</li>{/each}
  {#if steps.some((step) => strokeOf(step) && !step.peer)}<li>? the other end is not known</li>{/if}
  {#if steps.some((step) => step.shared)}<li>Dimmed steps also occur in a healthy instance.</li>{/if}
</ul>

<style>
  ul { display: flex; flex-wrap: wrap; gap: 2px 16px; margin-top: 8px; font-size: 12px; }
  li { display: flex; align-items: center; gap: 5px; }
  span { width: 22px; margin-left: 7px; }
</style>
