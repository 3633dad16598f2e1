<!-- An arrow that fills the width of its parent. Its line and its head tell whether it opens, carries or closes. -->
<script lang="ts">
  import type { Stroke } from './sequence';
  let { line, leftward = false }: { line: Stroke['line']; leftward?: boolean } = $props();
  const heads = { opens: 'M-8 -4.5-1 0-8 4.5', carries: 'M-9 -4.5 0 0-9 4.5z', closes: 'M-9 -4-1 4M-9 4-1 -4' };
</script>

<svg class={[line, { leftward }]} width="100%" height="16" aria-hidden="true">
  <line x1="-2" x2="100%" y1="8" y2="8" transform="translate(-3)" />
  <svg x="100%" y="8"><path d={heads[line]} /></svg>
</svg>

<style>
  svg { display: block; overflow: visible; }
  line, path { fill: none; stroke: currentColor; stroke-width: 1.4; }
  .leftward { scale: -1 1; }
  .carries path { fill: currentColor; stroke: none; }
  .closes line { stroke-dasharray: 5 3; }
</style>
