<!-- The logs of a trial at one moment. They stay at the bottom of the window, so that the chart above them can be read too. -->
<script lang="ts">
  import type { Lanes } from '../api/answers';
  import type { Span } from '../chart/rows';
  import { route } from '../state/route.svelte';
  import LogAt from './log_at.svelte';

  // A drag changes only `moment`, and calls `choose` at its end, because browsers limit how often an address may change.
  interface Props { logs: Lanes['lanes']; span: Span; moment: number | undefined; choose: (seconds: number) => void }
  let { logs, span, moment = $bindable(), choose }: Props = $props();
  const hidden = $derived(route.query.getAll('hide'));
  const toggle = (name: string) => route.change({ hide: hidden.includes(name) ? hidden.filter((one) => one !== name) : [...hidden, name] });
</script>

<section class={{ open: moment !== undefined }} aria-label="Logs">
  <label class="moment">
    <span>Open the logs at</span>
    <input type="range" min={span.from} max={span.to} step="0.1" value={moment ?? 0}
           oninput={(input) => { moment = input.currentTarget.valueAsNumber; }} onchange={(input) => choose(input.currentTarget.valueAsNumber)} />
    <span>{moment ?? 0} s</span>
  </label>
  {#if moment !== undefined}
    <div class="names">
      {#each logs as { name }, i (i)}<label><input type="checkbox" checked={!hidden.includes(name)} onchange={() => toggle(name)} /> {name}</label>{/each}
      <button class="quiet" onclick={() => route.change({ at: undefined })}>Close the logs</button>
    </div>
    <div class="logs">
      {#each logs.filter(({ name }) => !hidden.includes(name)) as lane (lane)}<LogAt name={lane.name} log={lane.log ?? ''} {moment} />{/each}
    </div>
  {/if}
</section>

<style>
  section { position: sticky; bottom: 0; z-index: 3; display: flex; flex-direction: column; border-top: 1px solid var(--edge); background: var(--paper); }
  .open { height: 48vh; }
  .moment { display: grid; grid-template-columns: 230px minmax(0, 1fr) 152px; gap: 10px; align-items: center; padding: 4px 0; }
  input[type='range'] { padding: 0; margin: 0; border: 0; background: none; accent-color: var(--accent); }
  .names { display: flex; flex-wrap: wrap; align-items: center; gap: 0 16px; }
  .names label { display: flex; align-items: center; gap: 6px; cursor: pointer; }
  button { margin-left: auto; }
  .logs { flex: 1; display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 560px), 1fr)); grid-auto-rows: minmax(100px, 1fr); gap: 4px 12px; min-height: 0; padding-bottom: 8px; overflow-y: auto; }
</style>
