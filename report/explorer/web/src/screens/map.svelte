<!-- The map: components first, their faults when asked for. The list beside it says the same in words. -->
<script lang="ts">
  import { api } from '../api/answers';
  import { MapCanvas } from '../map/canvas';
  import { layOut } from '../map/world';
  import KindMark from '../marks/kind_mark.svelte';
  import Phrase from '../marks/phrase.svelte';
  import LoopList from '../parts/loop_list.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { useKeys } from '../state/keys.svelte';
  import { href, route } from '../state/route.svelte';
  import { theme } from '../state/theme.svelte';
  import { filterOf } from '../words/filter';
  import { capital, headlineOfRow, nameOf, nouns, phraseOf, placeOf, plain } from '../words/phrases';
  import { count, plural } from '../words/units';

  const answer = answerOf(api.map);
  const list = answerOf(api.findings);
  const map = $derived(answer.value);
  const world = $derived(map && layOut(map));
  const texts = $derived(map?.faults.map((fault) => `${nouns[fault.kind]} ${fault.kind} ${nameOf(fault)} ${fault.function ?? ''} ${placeOf(fault)} ${fault.text ?? ''}`.toLowerCase()) ?? []);
  const filter = $derived(filterOf(route.query.get('q') ?? ''));
  const open = $derived(new Set(route.query.getAll('open')));
  const finding = $derived(route.query.get('finding') ?? '');
  const loops = $derived(map?.loops ?? []);
  // Until the reader chooses a finding, the loop of the first outage is shown.
  const shownLoops = $derived(loops.filter((one) => one.finding === (finding || loops[0]?.finding)));
  const fault = $derived(map?.faults[Number(route.query.get('fault') ?? -1)]);
  const shown = $derived(world?.components.map((component) => ({ ...component, faults: component.faults.filter((one) => filter(texts[one] ?? '')) })).filter((one) => one.faults.length > 0) ?? []);
  const matches = $derived(route.query.get('q')?.trim() ? shown.flatMap((component) => component.faults.map((at) => ({ at, component: component.name }))) : undefined);
  const mostMatches = 20;
  const neighbours = $derived.by(() => {
    const at = Number(route.query.get('fault') ?? -1);
    const causes = new Set<number>(), effects = new Set<number>();
    map?.from.forEach((from, i) => { if (from === at) effects.add(map.to[i]!); if (map.to[i] === at) causes.add(from); });
    return [{ title: 'Brought about by', faults: [...causes] }, { title: 'Brings about', faults: [...effects] }];
  });

  let element = $state<HTMLDivElement>();
  let search = $state<HTMLInputElement>();
  let canvas = $state.raw<MapCanvas>();

  const set = (change: Record<string, string | string[] | undefined>) =>
    route.adjust({ q: route.query.get('q') ?? '', open: [...open], finding, fault: route.query.get('fault') ?? '', ...change });
  const toggle = (name: string) => set({ open: open.has(name) ? [...open].filter((one) => one !== name) : [...open, name] });

  $effect(() => {
    if (!element || !map || !world) return;
    const drawn = new MapCanvas(element, map, world, { component: (name) => toggle(name), fault: (at) => set({ fault: String(at) }) });
    canvas = drawn;
    return () => drawn.destroy();
  });
  $effect(() => {
    void theme.isDark;
    canvas?.show({ open, visible: (one) => filter(texts[one] ?? ''), lit: map?.findings?.[finding] ?? [] }, fault && Number(route.query.get('fault')));
  });

  useKeys('Map', [
    { keys: ['/'], text: 'Find or hide: apply -metrics', run: () => search?.focus() },
    { keys: ['+', '='], text: 'Closer', run: () => canvas?.zoom(1.4) },
    { keys: ['-'], text: 'Further away', run: () => canvas?.zoom(1 / 1.4) },
    { keys: ['0'], text: 'Everything in sight', run: () => canvas?.whole() },
    { keys: ['e'], text: 'Open or close all components', run: () => set({ open: open.size > 0 ? [] : shown.map((one) => one.name) }) },
    { keys: ['Escape'], text: 'Choose nothing', run: () => set({ fault: undefined, finding: undefined }) },
  ]);
</script>

{#if answer.problem && !map}
  <p class="problem">{answer.problem}</p>
{:else if map?.faults.length === 0 && loops.length > 0}
  <article class="page"><h1>What sustains each outage</h1><LoopList {loops} rounds /></article>
{:else if map?.faults.length === 0}
  <p class="problem">The map shows what sustains an outage, and no outage or cycle was found yet. The <a href={href('')}>overview</a> shows what was tried.</p>
{:else if map && world}
  <div class="screen">
    <aside>
      <h1 class="hidden">Map</h1>
      <input type="search" bind:this={search} value={route.query.get('q') ?? ''} oninput={(event) => set({ q: event.currentTarget.value })} placeholder="Find, or hide: apply -metrics" aria-label="Find or hide faults" />
      <label>Loop <select value={finding} onchange={(event) => set({ finding: event.currentTarget.value })}>
        <option value="">{loops.length > 0 ? 'the first outage' : 'none'}</option>
        {#each (list.value?.findings ?? []).filter((row) => !row.outage && (map.findings?.[row.id] ?? row.soak)).slice(0, 300) as row (row.id)}<option value={row.id}>{row.rank}. {plain(headlineOfRow(row))}</option>{/each}
      </select></label>
      {#if matches}
        <section class="matches" aria-label="Matches">
          <h2>{plural(matches.length, 'match', 'matches')}</h2>
          <ul>
            {#each matches.slice(0, mostMatches) as { at, component } (at)}
              {const one = $derived(map.faults[at]!)}
              <li><button class="quiet" aria-pressed={one === fault} onclick={() => set({ fault: String(at), open: [...new Set([...open, component])] })}>
                <span class="cut"><KindMark kind={one.kind} /> {nameOf(one)}</span><code class="cut muted" title={placeOf(one)}>{placeOf(one).split('/').at(-1)}</code>
              </button></li>
            {/each}
            {#if matches.length > mostMatches}<li class="muted">and {count(matches.length - mostMatches)} more</li>{/if}
          </ul>
        </section>
      {/if}
      {#if fault}
        <section class="fault">
          <h2><Phrase phrase={capital(phraseOf(fault))} /></h2>
          <p><a href={href(`sites/${fault.site}`)}>Source and evidence</a></p>
          {#each neighbours as side (side.title)}
            <h3>{side.title} {side.faults.length}</h3>
            <ul>{#each side.faults.slice(0, 12) as one (one)}<li class="cut"><a href={href('map', { open: [...open], fault: String(one) })}><KindMark kind={map.faults[one]!.kind} /> {nameOf(map.faults[one]!)}</a></li>{/each}</ul>
          {/each}
        </section>
      {/if}
      <section>
        <h2>{plural(shown.length, 'component')}</h2>
        <ul>
          {#each shown as component (component.name)}
            <li><label><input type="checkbox" checked={open.has(component.name)} onchange={() => toggle(component.name)} /><span class="cut" title={component.name}>{component.name}</span><span class="muted">{count(component.faults.length)}</span></label></li>
          {/each}
        </ul>
      </section>
    </aside>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    {#if shownLoops.length > 0}<div class="loops" tabindex="0" role="group" aria-label="Outages in soak trials"><LoopList loops={shownLoops} rounds /></div>{/if}
    <div class="canvas" bind:this={element} role="img" aria-label="Map of {plural(map.faults.length, 'fault')} and {plural(map.from.length, 'effect')}; the list beside it has the same"></div>
    <p class="legend muted">{plural(map.faults.length, 'fault')}, {plural(map.from.length, 'effect')}. An arrow leads from a cause to its effect; point at a component to see all of its arrows, click it to see its faults.</p>
  </div>
{/if}

<style>
  .screen { position: relative; display: grid; grid-template: auto minmax(0, 1fr) / 268px minmax(0, 1fr); height: calc(100vh - 48px); }
  aside { grid-row: 1 / -1; display: flex; flex-direction: column; gap: 14px; overflow-y: auto; padding: 14px 16px 24px 24px; border-right: 1px solid var(--line); }
  aside > label { display: grid; grid-template-columns: auto 1fr; gap: 8px; align-items: center; }
  select { min-width: 0; }
  li label { display: flex; align-items: center; gap: 8px; padding: 2px 0; cursor: pointer; }
  li label .cut { flex: 1; }
  h2 { font-size: 13px; margin-bottom: 4px; }
  h3 { margin: 8px 0 2px; color: var(--muted); font-weight: 550; }
  .matches ul { max-height: 34vh; overflow-y: auto; }
  .matches button { display: grid; gap: 0; width: 100%; height: auto; padding: 3px 6px; color: var(--text); text-align: left; outline-offset: -2px; }
  .matches [aria-pressed='true'] { background: var(--hover); }
  .fault a { text-decoration: none; }
  .fault a:hover { text-decoration: underline; }
  .loops { --sticky: 0px; max-height: 46vh; overflow-y: auto; padding: 0 24px; border-bottom: 1px solid var(--line); }
  .canvas { grid-area: 2 / 2; background: var(--surface); }
  .legend { position: absolute; right: 16px; bottom: 10px; padding: 2px 8px; background: var(--surface); border-radius: 6px; pointer-events: none; }
</style>
