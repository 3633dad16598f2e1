<!-- A trial on one time axis: what clients saw, the rates that stayed raised, then each node. A click opens all logs at that moment. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { api, type Fault, type Trial } from '../api/answers';
  import { groupsOfLanes, groupsOfTimeline, spansOfTimeline } from '../chart/rows';
  import TimeAxis from '../chart/time_axis.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { href, route } from '../state/route.svelte';
  import { isProbe } from '../words/runs';
  import Logs from './logs.svelte';

  let { trial, faultOf }: { trial: Trial; faultOf: (site: string) => Fault | undefined } = $props();
  const answer = answerOf(() => api.lanes(trial.id));
  // A saved page and a trial without a record have no lanes, but they have the stored timeline.
  const lanes = $derived(answer.value?.lanes.length ? answer.value : undefined);
  const timeline = $derived(isProbe(trial) || !trial.timeline?.rates.length ? undefined : trial.timeline);
  const chart = $derived.by(() => {
    if (lanes) {
      const { service, nodes, faults } = groupsOfLanes(lanes, trial.trigger.event ?? 'the trigger');
      const rates = timeline?.rates.filter(({ site }) => site !== null && trial.persists?.includes(site)) ?? [];
      const lasting = timeline ? groupsOfTimeline({ ...timeline, rates }, faultOf) : [];
      return { groups: [...service, ...lasting, ...nodes], faults, whole: { from: Math.floor(lanes.from_s), to: Math.max(1, Math.ceil(lanes.to_s)) } };
    }
    if (!timeline) return undefined;
    const { whole, trigger } = spansOfTimeline(timeline);
    return { groups: groupsOfTimeline(timeline, faultOf), faults: [trigger], whole };
  });
  const hasTrigger = $derived(!isProbe(trial) && Boolean(trial.trigger.event ?? trial.trigger.site));
  const logs = $derived((lanes?.lanes ?? []).filter((lane) => lane.log !== undefined));
  const at = $derived(parseFloat(route.query.get('at') ?? ''));
  let moment = $derived(Number.isFinite(at) && logs.length > 0 ? at : undefined);
  const isOpen = $derived(moment !== undefined);
  let drawing = $state<HTMLElement>();

  function choose(seconds: number): void {
    if (logs.length > 0) route.change({ at: String(Math.round(10 * seconds) / 10) });
  }

  // The logs take half of the window. The other half is for the chart, and for the row that was clicked.
  $effect(() => {
    if (!isOpen || !drawing) return;
    const chart = drawing, clicked = chart.querySelector('.lane:hover');
    void tick().then(() => {
      if (chart.getBoundingClientRect().top > 0) chart.scrollIntoView({ block: 'start' });
      clicked?.scrollIntoView({ block: 'nearest' });
    });
  });
</script>

{#if answer.value || answer.problem}
  <h2>Over time</h2>
  {#if answer.problem}<p class="muted">{answer.problem}</p>{/if}
  {#if chart?.groups.length}
    <p class="muted">
      {#if hasTrigger}Faults are shaded.{/if}
      {#if lanes?.control}The dashed lines are <a href={href(`trials/${lanes.control}`)}>its control</a>.{:else if lanes && hasTrigger}No control has run for this trial.{/if}
      Drag to zoom{logs.length > 0 ? ', or click to open all logs at that moment' : ''}.
      {#if lanes && !lanes.load?.length}Errors, retries and latency need a load that prints them as <code>csnake_load.py</code> does.{/if}
    </p>
    <div bind:this={drawing}><TimeAxis groups={chart.groups} whole={chart.whole} faults={hasTrigger ? chart.faults : []} {moment} {choose} /></div>
  {:else}<p class="muted">This trial has no stored measurements.</p>{/if}
  {#if chart && logs.length > 0}<Logs {logs} span={chart.whole} bind:moment {choose} />{/if}
{/if}

<style>
  a { text-decoration: underline; }
  div { scroll-margin-top: 48px; }
  div :global(.lane) { scroll-margin-bottom: 48vh; }
</style>
