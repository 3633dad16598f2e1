<!-- One line over time, with its unit. While the pointer is on any row, each row gives its values at that time. -->
<script lang="ts">
  import { theme } from '../state/theme.svelte';
  import { rate } from '../words/units';
  import { highest, plotRow, type Handlers } from './plot';
  import type { Row, Span } from './rows';

  interface Props extends Omit<Handlers, 'point'> { row: Row; span: Span; width: number; height: number }
  let { row, span, width, height, zoom, choose }: Props = $props();
  let element = $state<HTMLElement>();
  let pointed = $state<Parameters<Handlers['point']>[0]>();

  $effect(() => {
    void theme.isDark;
    if (!element || width === 0) return;
    const plot = plotRow(element, width, height, row, span, { zoom, choose, point: (values) => { pointed = values; } });
    return () => plot.destroy();
  });
</script>

<div class="plot" style:height="{height}px" aria-hidden="true" bind:this={element}></div>
<p class="muted">
  {#if pointed}<strong>{pointed.trial === undefined ? 'no value' : rate(pointed.trial)}</strong> {row.unit}{pointed.control === undefined ? '' : `, control ${rate(pointed.control)}`}
  {:else}{row.summary ?? `up to ${rate(highest(row.trial, span))} ${row.unit}`}{/if}
</p>

<style>
  .plot { grid-column: 2; position: relative; overflow: hidden; cursor: crosshair; }
  p { grid-column: 3; font-size: 12px; line-height: 1.25; }
  strong { color: var(--text); }
</style>
