<!-- The failing round beside the healthy one, as sequence diagrams with a lane for each node. Where the lanes would get too narrow, they stand below each other. -->
<script lang="ts">
  import type { Diagnosis, FrameSources } from '../api/answers';
  import { plural, span } from '../words/units';
  import Legend from './legend.svelte';
  import { lanesOf, rowsOf } from './sequence';
  import StepRow from './step.svelte';
  import StepDetail from './step_detail.svelte';

  // `open` names the step that is open, such as "failing-3" for the third one; or it is empty.
  interface Props { diagnosis: Diagnosis; sources: FrameSources; open?: string }
  let { diagnosis, sources, open = $bindable('') }: Props = $props();

  const timesWidth = 60, leastLane = 90;  // Pixels.
  let width = $state(0);
  const lanes = $derived(lanesOf(diagnosis));
  const rows = $derived(rowsOf(diagnosis));
  const goesOn = $derived(diagnosis.failing.some((step) => step.departs) ? diagnosis.healthy_from : undefined);
  const isRound = $derived(diagnosis.shape !== 'waits' && diagnosis.shape !== 'ended');
  const failure = $derived(diagnosis.shape === 'waits' ? 'stops here' : 'fails here');
  const repeats = $derived.by(() => {
    if (diagnosis.rounds === 0) return isRound ? 'It does not repeat.' : 'Seen in the instance that stayed down.';
    const period = diagnosis.period_s > 0 ? `It repeats every ${span(1000 * diagnosis.period_s)}; ` : '';
    return `${period}${plural(diagnosis.rounds, 'round')} observed.${diagnosis.overlaps ? ' Many are under way at once, and this is one.' : ''}`;
  });
  const sides = $derived([
    { name: 'failing', title: isRound ? 'The failing round' : 'The last steps', about: repeats, steps: diagnosis.failing, rows: rows.failing },
    { name: 'healthy', title: 'A healthy round', about: diagnosis.twin_words && `Seen ${diagnosis.twin_words}.`, steps: diagnosis.healthy, rows: rows.healthy },
  ].filter((side) => side.steps.length > 0));
  const isBeside = $derived(sides.length === 2 && width >= 2 * (timesWidth + lanes.length * leastLane));

  // Each step has a row of the grid, and a second one for its detail. The title and the names of the lanes come first.
  const gridRow = (row: number) => 2 * row + 3;

  function onKey(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const steps = [...event.currentTarget.querySelectorAll<HTMLElement>('.step')], at = steps.findIndex((step) => step === event.target);
    const move = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (move && at >= 0) steps[at + move]?.focus();
    else if (event.key === 'Escape' && open) {
      steps.find((step) => step.ariaExpanded === 'true')?.focus();
      open = '';
    } else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<figure aria-label="The rounds" bind:clientWidth={width}>
  <div class={['rounds card', { beside: isBeside }]} style:--times="{timesWidth}px" style:--rows={2 * rows.count + 3} style:--lanes={lanes.length} role="presentation" onkeydown={onKey}>
    {#each sides as side (side.name)}
      <section class={side.name} aria-label={side.title}>
        <header><h3>{side.title}</h3><p class="muted">{side.about}</p></header>
        <div class="lanes names">{#each lanes as lane (lane)}<strong class="cut" title={lane}>{lane || 'unknown'}</strong>{/each}</div>
        <div class="lanes lines" aria-hidden="true">{#each lanes as lane (lane)}<i></i>{/each}</div>
        {#each side.steps as step, i (i)}
          {const name = $derived(`${side.name}-${i + 1}`)}
          {const row = $derived(gridRow(side.rows[i]!))}
          <div style:grid-row={row}>
            <StepRow {step} {lanes} {failure} goesOn={side.name === 'healthy' && i === goesOn} isOpen={open === name} toggle={() => { open = open === name ? '' : name; }} />
          </div>
          {#if open === name}<div class="detail" style:grid-row={row + 1}><StepDetail {step} {sources} /></div>{/if}
        {/each}
      </section>
    {/each}
  </div>
  <figcaption>
    <Legend steps={sides.flatMap((side) => side.steps)} />
    <p class="muted">
      Times count from the beginning of {isRound ? 'each round' : 'these steps'}. Open a step for its log lines, stack and source.
      {#if diagnosis.healthy.length === 0}There is no healthy round to compare with.{:else if diagnosis.failing.length === 0}No failing round was observed.{/if}
    </p>
  </figcaption>
</figure>

<style>
  section { display: grid; grid-template-columns: minmax(0, 1fr); grid-template-rows: auto 32px repeat(calc(var(--rows) - 3), auto) 10px; }
  section > * { grid-column: 1; }
  section + section { border-top: 1px solid var(--edge); }
  .beside { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); grid-template-rows: auto 32px repeat(calc(var(--rows) - 3), auto) 10px; }
  .beside section { grid-row: 1 / -1; grid-template-rows: subgrid; border-top: 0; }
  .beside .healthy { border-left: 4px double var(--edge); }
  header { grid-row: 1; padding: 10px 14px 2px; overflow-wrap: anywhere; }
  h3 { font-size: 14px; }
  .failing h3 { color: var(--accent); }
  .lanes { display: grid; grid-template-columns: repeat(var(--lanes), minmax(0, 1fr)); justify-items: center; padding-left: var(--times); }
  .names { grid-row: 2 / -1; position: sticky; top: var(--sticky, 48px); z-index: 4; align-self: start; align-items: center; height: 32px; background: var(--surface); }
  .names strong { max-width: calc(100% - 4px); padding: 1px 8px; border: 1px solid var(--edge); border-radius: 6px; background: var(--hover); font: 600 12px/1.6 var(--mono); }
  .lines { grid-row: 3 / -1; z-index: 1; pointer-events: none; }
  .lines i { width: 1px; background: var(--edge); }
  .detail { z-index: 3; }
  .beside .detail { width: 200%; }
  .beside .healthy .detail { width: calc(200% + 8px); margin-left: calc(-100% - 8px); }
  figcaption p { margin-top: 2px; font-size: 12px; }
</style>
