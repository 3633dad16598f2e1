<!-- A trial on one time axis: what clients saw, the rates that stayed raised, then each node. A click opens all logs at that moment. -->
<script lang="ts">
  import { api, type Fault, type Trial } from '../api/answers';
  import { groupsOfLanes, groupsOfTimeline, spansOfTimeline } from '../chart/rows';
  import TimeAxis from '../chart/time_axis.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { href } from '../state/route.svelte';
  import { isProbe } from '../words/runs';
  import LogAt from './log_at.svelte';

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
  let moment = $state<number>();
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
    <TimeAxis groups={chart.groups} whole={chart.whole} faults={hasTrigger ? chart.faults : []} {moment}
              choose={(seconds) => { if (logs.length > 0) moment = Math.round(10 * seconds) / 10; }} />
  {:else}<p class="muted">This trial has no stored measurements.</p>{/if}
  {#if chart && logs.length > 0}
    <label>
      <span>Open the logs at</span>
      <input type="range" min={chart.whole.from} max={chart.whole.to} step="0.1" value={moment ?? 0} oninput={(input) => (moment = input.currentTarget.valueAsNumber)} />
      <span>{moment ?? 0} s</span>
    </label>
    {#if moment !== undefined}{#each logs as lane, i (i)}<LogAt name={lane.name} log={lane.log ?? ''} {moment} />{/each}{/if}
  {/if}
{/if}

<style>
  a { text-decoration: underline; }
  label { display: grid; grid-template-columns: 230px minmax(0, 1fr) 152px; gap: 10px; align-items: center; padding: 4px 0; }
  input[type='range'] { padding: 0; margin: 0; border: 0; background: none; accent-color: var(--accent); }
</style>
