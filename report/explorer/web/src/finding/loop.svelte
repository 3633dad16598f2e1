<!-- The loop as a drawing: who delays whom, through what. Each box and arrow leads to its hop. -->
<script lang="ts">
  import KindMark from '../marks/kind_mark.svelte';
  import { href } from '../state/route.svelte';
  import { effectOf, isOnlyNearer, nameOf, nouns, placeOf } from '../words/phrases';
  import { share } from '../words/units';
  import type { Station } from './ring';
  import { boxHeight, layOutRing } from './ring_layout';

  let { stations, id }: { stations: Station[]; id: string } = $props();
  let width = $state(0);
  const layout = $derived(width > 0 ? layOutRing(stations.length, width) : undefined);

  const long = ({ leaves: { edge } }: Station) => effectOf(edge.type, isOnlyNearer(edge));
  const short = ({ leaves: { edge } }: Station) => (edge.type.startsWith('S+') ? 'more work' : isOnlyNearer(edge) ? 'less headroom' : 'causes');
  // Cuts in the middle: both ends of a C++ name tell something. `advance` is the width of a character.
  function fit(text: string, room: number, advance: number): string {
    const most = Math.floor(room / advance);
    if (text.length <= most) return text;
    const head = Math.ceil((most - 1) * 0.4);
    return most < 6 ? '' : `${text.slice(0, head)}…${text.slice(text.length - (most - 1 - head))}`;
  }
  function shareText(station: Station): string {
    const [part, whole] = share(station.leaves.edge.injected ?? '0/0');
    return whole > 0 ? `${part} of ${whole} runs` : '';
  }
  const link = (station: Station) => href(`findings/${id}`, { hop: String(station.leaves.index) });
</script>

<div bind:clientWidth={width}>
  {#if layout}
    <svg {width} height={layout.height} role="group" aria-label="The loop, as a drawing">
      <defs>
        <marker id="arrow" viewBox="0 0 8 8" refX="7.5" refY="4" markerWidth="8" markerHeight="8" markerUnits="userSpaceOnUse" orient="auto"><path d="M0 .5 8 4 0 7.5z" /></marker>
      </defs>
      {#each layout.arrows as arrow, i (i)}
        {const station = $derived(stations[i]!)}
        {const { x, y, width: room, anchor } = $derived(arrow.label)}
        {const onLine = $derived(stations.length <= 2)}
        {const words = $derived(`${long(station)}${onLine ? ` (${shareText(station)})` : ''}`)}
        <a href={link(station)} class="passage">
          <path d={arrow.path} class="line" marker-end="url(#arrow)" />
          {#if onLine}
            {const test = $derived(fit(station.leaves.edge.workload ?? '', room - words.length * 6.4 - 76, 6.9))}
            {const size = $derived(words.length * 6.4 + test.length * 6.9 + 50)}
            <rect x={x - size / 2} y={y - 11} width={size} height="22" class="gap" />
            <text {x} y={y + 4} text-anchor="middle">{words}{#if test}<tspan class="note" dx="6">in</tspan><tspan class="test" dx="5">{test}</tspan>{/if}</text>
          {:else}
            <text {x} y={anchor === 'middle' ? y + 4 : y} text-anchor={anchor}>{room > 118 ? long(station) : short(station)}</text>
            {#if anchor !== 'middle' || room > 118}
              <text {x} y={anchor === 'middle' ? y + 30 : y + 16} text-anchor={anchor} class="test">{fit(station.leaves.edge.workload ?? '', room, 6.9)}</text>
            {/if}
          {/if}
        </a>
      {/each}
      {#each layout.boxes as box, i (i)}
        {const station = $derived(stations[i]!)}
        {const name = $derived(nameOf(station.fault))}
        {const via = $derived(station.via.at(-1))}
        <a href={link(station)} class="box">
          <g><title>{station.fault.function} {placeOf(station.fault)}</title>
          <rect x={box.x} y={box.y} width={box.width} height={boxHeight} rx="8" />
          <KindMark kind={station.fault.kind} x={box.x + 12} y={box.y + 9} />
          <text x={box.x + 34} y={box.y + 21} class="kind">{fit(nouns[station.fault.kind], box.width - 44, 6.4)}</text>
          <text x={box.x + 12} y={box.y + 40} class="name">{fit(name, box.width - 22, 7.9)}</text>
          <text x={box.x + 12} y={box.y + 56} class="place">{fit(via ? `through ${nameOf(via)}` : placeOf(station.fault), box.width - 22, 6.7)}</text>
          </g>
        </a>
      {/each}
    </svg>
  {/if}
</div>

<style>
  svg { display: block; overflow: visible; }
  text { font-size: 12px; fill: var(--text); }
  .line { fill: none; stroke: var(--muted); stroke-width: 1.5; }
  marker path { fill: var(--muted); }
  .gap { fill: var(--paper); }
  .note { fill: var(--muted); }
  .test { font: 11px var(--mono); fill: var(--muted); }
  .box rect { fill: var(--surface); stroke: var(--edge); }
  .box { color: var(--muted); text-decoration: none; }
  .kind { fill: var(--muted); }
  .name { font: 600 13px var(--mono); }
  .place { font: 11px var(--mono); fill: var(--muted); }
  .box:hover rect, .box:focus-visible rect { stroke: var(--text); }
  .passage:hover .line, .passage:focus-visible .line { stroke: var(--text); }
  .passage:hover text { text-decoration: underline; text-underline-offset: 3px; }
</style>
