<!-- What was run: tests with and without a fault, and soak trials. -->
<script lang="ts">
  import { api, type Run, type Trial } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import VirtualList from '../parts/virtual_list.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { useKeys } from '../state/keys.svelte';
  import { href, route } from '../state/route.svelte';
  import { filterOf } from '../words/filter';
  import { placeOf, plain } from '../words/phrases';
  import { conditionOf, doseText, faultPhrase, healthText, isProbe, outcomeOf, outcomeText, phaseText, settingsText, triggerOf } from '../words/runs';
  import { count, plural, span } from '../words/units';

  const runs = answerOf(api.runs);
  const trials = answerOf(api.trials);
  const soaking = $derived(route.query.has('of') ? route.query.get('of') === 'soaks' : runs.value?.total === 0 && (trials.value?.trials.length ?? 0) > 0);
  let search = $state<HTMLInputElement>();
  let cursor = $state(0);

  const filter = $derived(filterOf(route.query.get('q') ?? ''));
  const runTexts = $derived(new Map(runs.value?.runs.map((run) => [run, `${run.workload} ${run.ending} ${plain(faultPhrase(run, runs.value?.sites ?? {}))}`.toLowerCase()])));
  // What went wrong first.
  const sortedRuns = $derived([...(runs.value?.runs ?? [])].sort((a, b) => Number(unusual(b.ending)) - Number(unusual(a.ending))));
  const shownRuns = $derived(sortedRuns.filter((run) => filter(runTexts.get(run) ?? '')));
  const knockedOut = (trial: Trial) => (trial.knocked_out ?? []).map(placeOf).join(', ');
  const interesting = ['stayed', 'does not come back', 'undecided', 'recovered', 'measured', 'not made'];
  const endOf = (trial: Trial) => (outcomeOf(trial) === 'measured' ? 'measured' : trial.outcome);
  const sortedTrials = $derived([...(trials.value?.trials ?? [])].sort((a, b) => interesting.indexOf(endOf(a)) - interesting.indexOf(endOf(b)) || (b.recovery_ms ?? 0) - (a.recovery_ms ?? 0)));
  const shownTrials = $derived(sortedTrials.filter((trial) => filter(`${trial.soak} ${settingsText(trial.settings)} ${trial.under ?? ''} ${endOf(trial)} ${outcomeOf(trial)} ${outcomeText(trial)} ${trial.role} ${phaseText(trial)} ${trial.id} ${trial.note?.split('\n')[0] ?? ''} ${trial.verify_note ?? ''} ${knockedOut(trial)} ${plain(triggerOf(trial, trials.value?.sites ?? {}))}`.toLowerCase())));
  const length = $derived(soaking ? shownTrials.length : shownRuns.length);
  const runLink = (run: Run) => href(`runs/${run.id}`);
  const trialLink = (trial: Trial) => href(`trials/${trial.id}`);
  const open = () => {
    const run = shownRuns[cursor], trial = shownTrials[cursor];
    if (soaking && trial) route.go(trialLink(trial));
    else if (!soaking && run) route.go(runLink(run));
  };
  const follow = (index: number) => { cursor = index; };
  const unusual = (ending: string) => ending !== 'passed' && ending !== 'recovered' && ending !== 'measured';

  useKeys('Runs', [
    { keys: ['j', 'ArrowDown'], text: 'Next', run: () => { cursor = Math.min(length - 1, cursor + 1); } },
    { keys: ['k', 'ArrowUp'], text: 'Previous', run: () => { cursor = Math.max(0, cursor - 1); } },
    { keys: ['Enter', 'o'], text: 'Open', run: open },
    { keys: ['s'], text: 'Tests or soak trials', run: () => { cursor = 0; route.adjust({ of: soaking ? 'tests' : 'soaks' }); } },
    { keys: ['/'], text: 'Search', run: () => search?.focus() },
  ]);
</script>

<div class="screen">
  <header>
    <h1 class="hidden">Runs</h1>
    <nav aria-label="What was run">
      <a href={href('runs', { of: 'tests' })} aria-current={!soaking}>Tests <span class="muted">{count(runs.value?.total ?? 0)}</span></a>
      <a href={href('runs', { of: 'soaks' })} aria-current={soaking}>Soak trials <span class="muted">{count(trials.value?.trials.length ?? 0)}</span></a>
    </nav>
    <input type="search" bind:this={search} value={route.query.get('q') ?? ''} oninput={(event) => { cursor = 0; route.adjust({ of: route.query.get('of') ?? '', q: event.currentTarget.value }); }} placeholder="Test, fault or outcome: crashed -Recovery" aria-label="Search the runs" />
    <span class="muted" role="status">{plural(length, soaking ? 'trial' : 'run')}</span>
  </header>
  {#if soaking ? trials.problem : runs.problem}<p class="problem">{soaking ? trials.problem : runs.problem}</p>
  {:else if soaking && trials.value}
    <div class="row trial head"><span>Outcome</span><span>Phase</span><span>Trigger and soak</span><span class="number health">Health</span><span class="number">Downtime</span><span class="number">Recovery time</span></div>
    <VirtualList items={shownTrials} heightOf={() => 46} label="Soak trials" {cursor} {follow}>
      {#snippet row(trial: Trial, i: number)}
        <a class={['row trial', { current: i === cursor }]} href={trialLink(trial)}>
          <span class={{ accent: endOf(trial) === 'stayed', muted: !unusual(endOf(trial)) }}>{outcomeText(trial)}</span>
          <span class="muted">{phaseText(trial)}</span>
          <span>
            <span class="trigger"><Phrase phrase={triggerOf(trial, trials.value?.sites ?? {})} /></span>
            <span class="cut muted soak">{`${trial.soak} ${settingsText(trial.settings)}`.trim()}<Phrase phrase={conditionOf(trial)} />{trial.bore ? `: it sustained ${trial.bore}` : ''}{trial.knocked_out?.length ? `, without ${knockedOut(trial)}` : ''}</span>
          </span>
          <span class={['number health', { accent: trial.health?.back === false && !isProbe(trial) }]}>{healthText(trial)}</span>
          <span class="number">{isProbe(trial) || trial.unavailable_ms === undefined ? '' : trial.unavailable_ms > 0 ? span(trial.unavailable_ms) : 'none'}</span>
          <span class="number">{isProbe(trial) ? '' : trial.outcome === 'recovered' ? (trial.recovery_ms && trial.recovery_ms >= 1 ? span(trial.recovery_ms) : 'at once') : trial.watched_ms ? `not in ${span(trial.watched_ms)}` : ''}</span>
        </a>
      {/snippet}
    </VirtualList>
  {:else if !soaking && runs.value}
    <div class="row head"><span>Outcome</span><span>Test</span><span>Fault</span><span>Duration or count</span><span class="number">Time</span></div>
    <VirtualList items={shownRuns} heightOf={() => 32} label="Runs" {cursor} {follow}>
      {#snippet row(run: Run, i: number)}
        <a class={['row', { current: i === cursor }]} href={runLink(run)}>
          <span class={{ muted: !unusual(run.ending) }}>{run.ending}</span>
          <span class="cut" title={run.workload}>{run.workload}</span>
          <span class={['cut', { muted: !run.fault }]}><Phrase phrase={faultPhrase(run, runs.value?.sites ?? {})} /></span>
          <span class="cut muted">{doseText(run)}</span>
          <span class="number">{span(run.ms)}</span>
        </a>
      {/snippet}
    </VirtualList>
    {#if runs.value.total > runs.value.runs.length}<p class="more muted">The first {count(runs.value.runs.length)} of {plural(runs.value.total, 'run')}. All of them: <code>csnake runs</code></p>{/if}
  {/if}
</div>

<style>
  .screen { display: flex; flex-direction: column; height: calc(100vh - 48px); background: var(--surface); }
  header { display: flex; flex: none; align-items: center; gap: 16px; overflow: hidden; scrollbar-gutter: stable; padding: 10px 24px; border-bottom: 1px solid var(--line); background: var(--paper); }
  header input { max-width: 380px; }
  header > .muted { margin-left: auto; }
  nav { display: flex; gap: 4px; }
  nav a { padding: 3px 10px; border-radius: 6px; text-decoration: none; white-space: nowrap; }
  nav a[aria-current='true'] { background: var(--hover); font-weight: 550; }
  .row { display: grid; grid-template-columns: 96px minmax(0, 3fr) minmax(0, 4fr) 210px 70px; align-items: center; gap: 16px; height: 32px; padding: 0 24px; border-bottom: 1px solid var(--line); text-decoration: none; }
  .trial { grid-template-columns: 130px 100px minmax(0, 1fr) 120px 70px 100px; }
  a.trial { height: 46px; line-height: 1.35; }
  .trigger { display: flex; align-items: baseline; overflow: hidden; white-space: pre; }  /* Only names are cut, never the length. */
  .trigger :global(code) { overflow: hidden; text-overflow: ellipsis; }
  .soak { display: block; font-size: 12px; }
  @media (max-width: 960px) {
    .trial { grid-template-columns: 124px 90px minmax(0, 1fr) 66px 96px; gap: 10px; }
    .health { display: none; }
  }
  a.row:hover, .current { background: var(--hover); }
  .current { box-shadow: inset 3px 0 var(--text); }
  .head { flex: none; color: var(--muted); overflow: hidden; scrollbar-gutter: stable; }  /* As wide as the rows, which have a scroll bar beside them. */
  .row:not(.trial) > span:first-child { white-space: nowrap; }
  .number { text-align: right; }
  .more { padding: 8px 24px; }
</style>
