<!-- The sign of a kind of fault. The word stands beside it, so it is hidden from readers of the text. -->
<script lang="ts">
  import type { Kind } from '../api/answers';
  let { kind, x, y }: { kind: Kind; x?: number; y?: number } = $props();
  const paths: Record<Kind, string> = {
    delay: 'M8 2.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11M8 5v3.2l2.2 1.4',
    throw: 'M9.5 2 4 9h3.6L6.5 14 12 7H8.4z',
    error_return: 'M13 4v4.5H3.5M6.5 5.5l-3 3 3 3',
    library_error: 'M2.8 5.2 8 2.6l5.2 2.6v5.6L8 13.4l-5.2-2.6zM6 6.2l4 4M10 6.2l-4 4',
    negation: 'M3.5 6h9M3.5 10h9M10.3 3l-4.6 10',
    detector: 'M2.5 11.5a5.5 5.5 0 0 1 11 0M8 11.5l2.8-4.3',
  };
</script>

<svg {x} {y} width="16" height="16" viewBox="0 0 16 16" aria-hidden="true"><path d={paths[kind]} /></svg>

<style>
  svg { flex: none; fill: none; stroke: currentColor; stroke-width: 1.4; stroke-linecap: round; stroke-linejoin: round; vertical-align: -3px; }
</style>
