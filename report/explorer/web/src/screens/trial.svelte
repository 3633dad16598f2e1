<!-- One soak trial, with all that a reader needs to check its verdict. -->
<script lang="ts">
  import { api } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import FaultList from '../parts/fault_list.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { useKeys } from '../state/keys.svelte';
  import { backTo, href, route } from '../state/route.svelte';
  import Lanes from '../trial/lanes.svelte';
  import { capital, phraseOf, placeOf } from '../words/phrases';
  import { conditionOf, isProbe, outcomeOf, phaseText, settingsText, triggerOf } from '../words/runs';
  import { plural, rate, span } from '../words/units';

  let { id }: { id: string } = $props();
  const answer = answerOf(api.trials);
  const trial = $derived(answer.value?.trials.find((one) => one.id === id));
  const faultOf = (site: string) => answer.value?.sites[site];
  const ends: Record<string, string> = {
    recovered: 'and the system recovered', stayed: 'and the system did not recover', 'does not come back': 'and the system failed permanently', undecided: 'and it was not decided', 'not made': 'and the trial was skipped',
    void: 'and the trial is invalid', settled: 'and the system settled in another state', measured: 'as a measurement',
  };
  const roles: Record<string, string> = {
    sweep: 'it looks for an outage', confirm: 'it repeats the trigger of an outage', control: 'it observes an instance without a trigger',
    'knock-out': 'it repeats the trigger while suspected checks are disabled', bisect: 'it tries another length of the trigger, or another level of the stress setting',
    capacity: 'it measures what the system sustains without a trigger',
    force: 'it forces a timeout or limit in a healthy instance, and counts the extra work',
    'long watch': 'it repeats the trigger of an outage, and waits until its timers have run out',
    larger: 'it repeats an outage with more data or load, and with less stress',
    'log watch': 'it repeats the trigger of an outage, and waits for log lines that come only after minutes',
  };
  useKeys('This trial', [{ keys: ['u', 'Escape'], text: 'Back to the list', run: () => route.go(backTo('runs', { of: 'soaks' })) }]);
</script>

{#if answer.problem || (answer.value && !trial)}<p class="problem">{answer.problem || 'This trial is not in the campaign any more.'}</p>
{:else if trial && answer.value}
  <article class="page">
    <p class="muted"><a href={backTo('runs', { of: 'soaks' })}>Soak trials</a></p>
    <h1><Phrase phrase={triggerOf(trial, answer.value.sites)} />, {trial.verify_failed ? 'and verify found lost or wrong data' : ends[outcomeOf(trial)]}</h1>
    <p class="lead">Soak <code>{trial.soak}</code>{settingsText(trial.settings) && `, ${settingsText(trial.settings)}`}<Phrase phrase={conditionOf(trial)} />; {trial.fresh ? 'the instance was started for this trial' : 'the instance was already running'}.
      {#if isProbe(trial)}Its end is neither an outage nor a recovery.{:else if trial.outcome === 'recovered'}{trial.recovery_ms && trial.recovery_ms >= 1 ? `The system returned to its steady state ${span(trial.recovery_ms)} after the trigger.` : 'The system was in its steady state when the observation window began.'}{:else if trial.watched_ms}The observation window after the trigger lasted {span(trial.watched_ms)}.{/if}</p>
    <dl>
      <dt>Phase</dt><dd>{phaseText(trial)}: {roles[trial.role]}</dd>
      {#if trial.clock === 'simulated'}<dt>Clock</dt><dd>It ran in simulated time{trial.simulated_ms && trial.real_ms ? `: ${span(trial.simulated_ms)} took ${span(trial.real_ms)}` : ''}.</dd>{/if}
      {#if trial.struck}<dt>Victims</dt><dd>{trial.struck.join(', ')}</dd>{/if}
      {#if trial.effect !== undefined}<dt>Effect</dt><dd>{trial.effect > 0 ? `The fault took effect: CSnake counted ${plural(trial.effect, 'affected server, reset or blocked call', 'affected servers, resets or blocked calls')}.` : 'The fault had no effect.'}</dd>{/if}
      {#if trial.unavailable_ms !== undefined && !isProbe(trial)}<dt>Downtime</dt><dd>{trial.unavailable_ms > 0 ? `${span(trial.unavailable_ms)} with less than half of the usual health` : 'none'}</dd>{/if}
      {#if trial.bore}<dt>Sustained</dt><dd>{trial.bore}</dd>{/if}
      {#if trial.knocked_out?.length}
        <dt>Disabled</dt>
        <dd>{#each trial.knocked_out as fault, i (i)}<p><a href={href(`sites/${fault.site}`)}><Phrase phrase={capital(phraseOf(fault))} /></a> <span class="muted">{placeOf(fault)}</span> <code>{fault.text}</code></p>{/each}</dd>
      {/if}
      {#if trial.health && !isProbe(trial)}<dt>Health</dt><dd>{rate(trial.health.before)} before, {rate(trial.health.after)} after{trial.health.back || trial.verify_failed ? '' : '; it did not recover'}</dd>{/if}
      {#if trial.outcome === 'stayed' && !isProbe(trial)}<dt>Caution</dt><dd>A single trial may stay down by chance. Only a <a href={href('findings')}>finding</a> is confirmed by repeats and controls.</dd>{/if}
      {#if trial.slow}<dt>Slow recovery</dt><dd>It took longer than the longest timeout. Only a bound on the recovery fails it.</dd>{/if}
      {#if trial.suspicion}<dt>Suspicion</dt><dd>The service is back, but work keeps failing. Controls and longer trials decide whether that is a finding.</dd>{/if}
      {#if trial.settled}<dt>Settled</dt><dd>Health has recovered, but other rates stay changed. That is no outage.</dd>{/if}
      {#if trial.void}<dt>Invalid</dt><dd>It says nothing about the system, so CSnake repeats it.</dd>{/if}
      {#if trial.verify_note}<dt>Verify</dt><dd>It passed, and noted: {trial.verify_note}</dd>{/if}
      {#if trial.note}<dt>Note</dt><dd class="note">{trial.note}</dd>{/if}
    </dl>
    <section><Lanes {trial} {faultOf} /></section>
    <FaultList faults={(trial.persists ?? []).map(faultOf)} />
    {#if trial.output}<section><h2>End of its output</h2><!-- svelte-ignore a11y_no_noninteractive_tabindex --><pre class="card" tabindex="0">{trial.output}</pre></section>{/if}
  </article>
{/if}

<style>
  .lead { margin-top: 6px; font-size: 14px; }
  section { margin: 24px 0 12px; }
  h2 { margin-bottom: 8px; }
  dl { display: grid; grid-template-columns: 100px minmax(0, 1fr); gap: 4px 16px; margin: 16px 0; }
  dt { color: var(--muted); }
  .note, pre { white-space: pre-wrap; overflow-wrap: anywhere; }
  pre { padding: 12px; max-height: 420px; overflow: auto; }
</style>
