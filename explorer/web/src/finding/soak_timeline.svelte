<!-- A soak trial over time: the steady load, the short trigger, and what never came back. -->
<script lang="ts">
  import type { Fault, Soak, Timeline } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import { capital, phraseOf, placeOf, plain, riseOf, triggerPhrase } from '../words/phrases';
  import { rate, span } from '../words/units';

  interface Props { timeline: Timeline; trigger: Soak['trigger']; clockFactor?: number; faultOf: (site: string) => Fault | undefined }
  let { timeline, trigger, clockFactor = 1, faultOf }: Props = $props();

  const mostPoints = 240;
  const windows = $derived(Math.max(1, ...timeline.rates.map((one) => one.per_second.length)));
  const begin = $derived(timeline.trigger[0] ?? 0);
  const end = $derived(timeline.trigger[1] ?? 0);
  const windowMs = $derived(timeline.window_ms * clockFactor);  // On the system's clocks, as the trigger is.
  const seconds = $derived((windows * windowMs) / 1000);
  const ticks = $derived.by(() => {
    const step = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600].find((one) => seconds / one <= 9) ?? 7200;
    const from = (begin * windowMs) / 1000, all: { at: number; text: string }[] = [];
    for (let at = Math.ceil(-from / step); at * step <= seconds - from; ++at)
      all.push({ at: ((at * step + from) / seconds) * 100, text: at === 0 ? '0' : `${at < 0 ? '−' : ''}${step >= 1 && step < 60 ? `${Math.abs(at * step)} s` : span(Math.abs(at * step) * 1000)}` });
    return all.filter((tick) => tick.at < 97);
  });

  // Two faults of a function have the same name.
  const twice = (fault: Fault) => timeline.rates.filter((one) => one.site && plain(phraseOf(faultOf(one.site) ?? fault)) === plain(phraseOf(fault))).length > 1;

  // Steps of equal width, from 0 to the highest rate at 0.08 of the height. Values in between are means.
  function steps(values: number[]): { line: string; area: string; top: number } {
    const each = Math.max(1, Math.ceil(values.length / mostPoints)), points: number[] = [];
    for (let i = 0; i < values.length; i += each) {
      const part = values.slice(i, i + each);
      points.push(part.reduce((sum, value) => sum + value, 0) / part.length);
    }
    const top = Math.max(1e-9, ...points);
    const line = points.map((value, i) => `${i === 0 ? 'M0 ' : 'V'}${height(value, top)}H${(i + 1) * each}`).join('');
    return { line, area: `${line}V100H0z`, top };
  }
  const height = (value: number, top: number) => Math.round(10 * (100 - (value / top) * 90)) / 10;
</script>

<div class="timeline" role="group" aria-label="The soak trial over time">
  <div class="notes">
    <span class="trigger" style:left="{(begin / windows) * 100}%">
      <Phrase phrase={triggerPhrase(trigger, trigger.site ? faultOf(trigger.site) : undefined)} />
    </span>
    <span class="after">observation window (the trigger is over)</span>
  </div>
  <div class="now muted">at the end</div>
  {#each timeline.rates as one, i (i)}
    {@const fault = one.site ? faultOf(one.site) : undefined}
    {@const name = one.site === null ? ['Health, as the load reports it'] : fault ? capital(phraseOf(fault)) : [`Site ${one.site}`]}
    {@const drawn = steps(one.per_second)}
    {@const rise = riseOf(timeline, one.per_second)}
    <div class="name" title="{plain(name)} {fault ? placeOf(fault) : ''}"><Phrase phrase={name} />{#if fault && twice(fault)}<span class="muted">, line {fault.line}</span>{/if}</div>
    <svg viewBox="0 0 {windows} 100" preserveAspectRatio="none" class:health={one.site === null} role="img"
         aria-label="{plain(name)}: {rate(rise.before)} a second before the trigger, {rate(rise.after)} at the end">
      <rect x={begin} width={Math.max(end - begin, windows / 400)} y="0" height="100" class="window" />
      <path d={drawn.area} class="area" />
      <path d={drawn.line} class="line" />
    </svg>
    <div class="now"><strong>{rate(rise.after)}/s</strong><span class="muted">before {rate(rise.before)}</span></div>
  {/each}
  <div class="axis">
    {#each ticks as tick (tick.at)}<span style:left="{tick.at}%">{tick.text}</span>{/each}
  </div>
</div>

<style>
  .timeline { display: grid; grid-template-columns: minmax(150px, 230px) minmax(0, 1fr) 78px; column-gap: 14px; align-items: center; }
  .notes { grid-column: 2; position: relative; height: 24px; }
  .notes + .now { align-self: end; padding-bottom: 5px; }
  .trigger { position: absolute; color: var(--accent); font-weight: 550; white-space: nowrap; }
  .after { position: absolute; right: 0; color: var(--muted); background: var(--paper); padding-left: 10px; }
  .name { overflow: hidden; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; line-clamp: 2; line-height: 1.35; }
  svg { width: 100%; height: 50px; border-bottom: 1px solid var(--edge); }
  .window { fill: var(--accent-soft); }
  .line { fill: none; stroke: var(--accent); stroke-width: 1.3; vector-effect: non-scaling-stroke; }
  .area { fill: var(--accent); opacity: 0.16; }
  .health .line { stroke: var(--text); }
  .health .area { fill: var(--text); opacity: 0.07; }
  .now { display: flex; flex-direction: column; line-height: 1.3; font-size: 12px; }
  .axis { grid-column: 2; position: relative; height: 22px; color: var(--muted); font-size: 11px; }
  .axis span { position: absolute; top: 3px; transform: translateX(-50%); white-space: nowrap; }
  .axis span::before { content: ''; position: absolute; left: 50%; top: -3px; height: 4px; border-left: 1px solid var(--edge); }
</style>
