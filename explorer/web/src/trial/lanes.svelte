<!-- One lane for the health, each signal and each member of a trial. A click on any of them opens the logs at that moment. -->
<script lang="ts">
  import { api } from '../api/answers';
  import { answerOf } from '../state/answer.svelte';
  import { href } from '../state/route.svelte';
  import { rate } from '../words/units';
  import LogAt from './log_at.svelte';

  let { id, event }: { id: string; event: string } = $props();
  const answer = answerOf(() => api.lanes(id));
  const from = $derived(Math.floor(answer.value?.from_s ?? 0));
  const to = $derived(Math.max(from + 1, Math.ceil(answer.value?.to_s ?? 0)));
  const logs = $derived((answer.value?.lanes ?? []).filter((lane) => lane.log !== undefined));
  const faults = $derived((answer.value?.faults?.length ?? 0) > 1 ? (answer.value?.faults ?? []) : []);
  let moment = $state<number>();

  const faultsOf = (member: string) => faults.filter((fault) => fault.victims.includes(member));
  const kindsOf = (member: string) => [...new Set(faultsOf(member).map((fault) => fault.kind))].join(', ');
  const x = (seconds: number) => (1000 * (seconds - from)) / (to - from);
  const highest = (points: number[][]) => Math.max(0, ...points.filter(([at = 0]) => at >= from && at <= to).map(([, value = 0]) => value));
  const drawn = (points: number[][], top: number) => points.map(([at = 0, value = 0]) => `${x(at)},${24 - (22 * value) / (top || 1)}`).join(' ');

  function choose(click: MouseEvent & { currentTarget: Element }): void {
    const box = click.currentTarget.getBoundingClientRect();
    moment = Math.round(10 * (from + ((to - from) * (click.clientX - box.left)) / box.width)) / 10;
  }
</script>

{#snippet shade(begin: number, end: number, hit: boolean)}
  <rect class:hit x={x(begin)} width={Math.max(2, x(end) - x(begin))} height="26" />
{/snippet}

{#if answer.problem}<p class="muted">{answer.problem}</p>
{:else if answer.value?.lanes.length}
  <h2>Member by member</h2>
  <p class="muted">Click a lane to open all logs at that moment.
    {#if answer.value.control}The dashed lines are <a href={href(`trials/${answer.value.control}`)}>its control</a>.{/if}</p>
  {#each answer.value.lanes.filter((lane) => lane.lines.length > 0 || lane.struck) as lane, i (i)}
    <div class="lane">
      <p style:grid-row="1 / span {lane.lines.length || 1}"><strong>{lane.name}</strong> {lane.roles?.join(', ') ?? ''}{#if lane.struck}<br /><span class="struck">struck by {kindsOf(lane.name) || event}</span>{/if}</p>
      {#each lane.lines as line, n (n)}
        {@const top = highest([...line.trial, ...line.control])}
        <!-- The slider below does the same for the keyboard. -->
        <svg viewBox="0 0 1000 26" preserveAspectRatio="none" aria-hidden="true" onclick={choose}>
          {#each faults as fault, k (k)}
            {@render shade(fault.from_s, fault.to_s, false)}
          {:else}
            {@render shade(0, answer.value.trigger_s, lane.struck)}
          {/each}
          {#each faultsOf(lane.name) as fault, k (k)}{@render shade(fault.from_s, fault.to_s, true)}{/each}
          <polyline class="control" points={drawn(line.control, top)} />
          <polyline points={drawn(line.trial, top)} />
          {#if moment !== undefined}<line x1={x(moment)} x2={x(moment)} y2="26" />{/if}
        </svg>
        <span class="muted">up to {rate(top)} {line.unit}</span>
      {/each}
    </div>
  {/each}
  <label class="lane">
    <span>Seconds from the trigger</span>
    <input type="range" min={from} max={to} step="0.1" value={moment ?? 0} oninput={(input) => (moment = input.currentTarget.valueAsNumber)} />
    <span>{moment ?? 0} <span class="muted">of {from} to {to}</span></span>
  </label>
  {#if moment !== undefined}
    {#each logs as lane, i (i)}<LogAt name={lane.name} log={lane.log ?? ''} {moment} />{:else}<p class="muted">This trial has no stored logs.</p>{/each}
  {/if}
{/if}

<style>
  .lane { display: grid; grid-template-columns: 170px minmax(0, 1fr) 190px; gap: 2px 12px; align-items: center; padding: 6px 0; border-bottom: 1px solid var(--line); overflow-wrap: anywhere; }
  .struck { color: var(--accent); }
  a { text-decoration: underline; }
  svg { width: 100%; height: 26px; cursor: crosshair; }
  rect { fill: var(--hover); }
  .hit { fill: var(--accent-line); }
  polyline, line { fill: none; stroke: var(--text); vector-effect: non-scaling-stroke; }
  line { stroke: var(--accent); }
  .control { stroke: var(--muted); stroke-dasharray: 3 3; }
  input { width: 100%; padding: 0; margin: 0; accent-color: var(--accent); }
</style>
