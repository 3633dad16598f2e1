<!-- One soak trial. -->
<script lang="ts">
  import { api } from '../api/answers';
  import SoakTimeline from '../finding/soak_timeline.svelte';
  import Phrase from '../marks/phrase.svelte';
  import FaultList from '../parts/fault_list.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { useKeys } from '../state/keys.svelte';
  import { href, route } from '../state/route.svelte';
  import { settingsText, trialId, triggerOf } from '../words/runs';
  import { span } from '../words/units';

  let { id }: { id: string } = $props();
  const answer = answerOf(api.trials);
  const trial = $derived(answer.value?.trials.find((one) => trialId(one) === id));
  const faultOf = (site: string) => answer.value?.sites[site];
  const ends: Record<string, string> = {
    recovered: 'and the system recovered', stayed: 'and the system does not recover', 'does not come back': 'and the system does not come back', undecided: 'and it was not decided', 'not made': 'was never made: the fault was not reached',
  };
  useKeys('This trial', [{ keys: ['u', 'Escape'], text: 'Back to the list', run: () => route.go(href('runs', { of: 'soaks' })) }]);
</script>

{#if answer.problem || (answer.value && !trial)}<p class="problem">{answer.problem || 'This trial is not in the campaign any more.'}</p>
{:else if trial && answer.value}
  <article class="page">
    <p class="muted"><a href={href('runs', { of: 'soaks' })}>Soak trials</a></p>
    <h1><Phrase phrase={triggerOf(trial, answer.value.sites)} />, {ends[trial.outcome]}</h1>
    <p class="lead">Soak <code>{trial.soak}</code>{settingsText(trial.settings) && `, ${settingsText(trial.settings)}`}; {trial.fresh ? 'started for this trial' : 'already running'}.
      {#if trial.outcome === 'recovered'}All rates were back in their baseline range after {span(trial.recovery_ms ?? 0)}.{:else if trial.watched_ms}Watched for {span(trial.watched_ms)} after the trigger.{/if} {trial.note ?? ''}</p>
    {#if trial.timeline}<section><SoakTimeline timeline={trial.timeline} trigger={trial.trigger} {faultOf} /></section>{/if}
    <FaultList faults={(trial.persists ?? []).map(faultOf)} skip={0} />
  </article>
{/if}

<style>
  .lead { margin-top: 6px; font-size: 14px; }
  section { margin: 24px 0 12px; }
</style>
