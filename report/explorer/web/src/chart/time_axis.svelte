<!-- Groups of rows under one time axis, with the faults shaded. A drag zooms all rows, and the address keeps the zoom. -->
<script lang="ts">
  import Phrase from '../marks/phrase.svelte';
  import { route } from '../state/route.svelte';
  import { theme } from '../state/theme.svelte';
  import { gutter, plotAxis } from './plot';
  import RowView from './row.svelte';
  import type { Group, Span } from './rows';

  interface Props { groups: Group[]; whole: Span; faults: Span[]; moment?: number; choose?: (seconds: number) => void }
  let { groups, whole, faults, moment, choose = () => {} }: Props = $props();
  const zoom = $derived(route.query.get('zoom') ?? '');
  const zoomed = $derived.by(() => {
    const [from = NaN, to = NaN] = zoom.split('~').map(Number);
    return Number.isFinite(to - from) && from < to ? { from, to } : undefined;
  });
  let axis = $state<HTMLElement>();
  let width = $state(0);
  const span = $derived(zoomed ?? whole);
  const percent = (seconds: number) => (100 * seconds) / (span.to - span.from);

  $effect(() => {
    void theme.isDark;
    if (!axis || width === 0) return;
    const plot = plotAxis(axis, width, span);
    return () => plot.destroy();
  });
</script>

{#snippet shade({ from, to }: Span, kind: string)}
  <i class={kind} style:left="{percent(from - span.from)}%" style:width="{percent(to - from)}%"></i>
{/snippet}

<div class="timeline" role="group" aria-label="The soak trial over time">
  <div class="lane top">
    <p class="muted">{#if zoomed}<button onclick={() => route.change({ zoom: undefined })}>Show the whole trial</button>{:else}Time from the trigger{/if}</p>
    <div class="axis" role="img" aria-label="Time axis" bind:this={axis} bind:clientWidth={width}></div>
  </div>
  {#each groups as group, i (i)}
    <div class="lane" style:grid-template-rows="repeat({group.rows.length || 1}, auto)">
      <p class="name"><strong><Phrase phrase={group.name} /></strong> <span class="muted">{group.detail ?? ''}</span>{#if group.hitBy}<br /><span class="accent">hit by {group.hitBy}</span>{/if}</p>
      <div class="shades" style:left="{gutter}px">
        {#each faults as fault, k (k)}{@render shade(fault, 'fault')}{/each}
        {#each group.hits ?? [] as hit, k (k)}{@render shade(hit, 'hit')}{/each}
        {#if moment !== undefined}{@render shade({ from: moment, to: moment }, 'moment')}{/if}
      </div>
      {#each group.rows as row, k (k)}
        <RowView {row} {span} {width} height={group.rows.length > 1 ? 34 : 50} {choose} zoom={({ from, to }) => route.change({ zoom: `${from.toFixed(3)}~${to.toFixed(3)}` })} />
      {/each}
    </div>
  {/each}
</div>

<style>
  .lane { position: relative; display: grid; grid-template-columns: 190px minmax(0, 1fr) 160px; column-gap: 10px; align-items: center; min-height: 34px; border-bottom: 1px solid var(--line); }
  .top { position: sticky; top: 48px; z-index: 2; align-items: end; background: var(--paper); border-color: var(--edge); }
  .top p { align-self: center; }
  .axis { height: 26px; overflow: hidden; }
  .name { grid-area: 1 / 1 / -1; padding: 3px 0; line-height: 1.35; overflow-wrap: anywhere; }
  .name strong { font-weight: 550; }
  .shades { position: absolute; grid-area: 1 / 2 / -1 / 3; inset: 0; overflow: hidden; }
  i { position: absolute; top: 0; bottom: 0; min-width: 2px; }
  .fault { background: var(--accent-soft); }
  .hit { background: var(--accent-line); opacity: 0.7; }
  .moment { background: var(--accent); }
  .timeline :global(.u-select) { background: var(--edge); opacity: 0.4; }
</style>
