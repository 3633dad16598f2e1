<!-- One finding, in the order in which one judges it: sentence, diagnosis, timeline, the line to fix or the loop, proof, steps, conditions, decision. -->
<script lang="ts">
  import { api, type Fault, type Finding, type Site } from '../api/answers';
  import Diagnosis from '../diagnosis/diagnosis.svelte';
  import { showsLoop } from '../diagnosis/sequence';
  import Brief from '../finding/brief.svelte';
  import ItsTrials from '../finding/its_trials.svelte';
  import Decision from '../finding/decision.svelte';
  import DecisionHistory from '../finding/decision_history.svelte';
  import HopView from '../finding/hop.svelte';
  import LogLines from '../finding/log_lines.svelte';
  import Loop from '../finding/loop.svelte';
  import Outage from '../finding/outage.svelte';
  import { hopsOf, stationsOf } from '../finding/ring';
  import SoakTimeline from '../finding/soak_timeline.svelte';
  import SustainingLoop from '../finding/sustaining_loop.svelte';
  import TippingPoint from '../finding/tipping_point.svelte';
  import Vulnerability from '../finding/vulnerability.svelte';
  import Phrase from '../marks/phrase.svelte';
  import VerdictMark from '../marks/verdict_mark.svelte';
  import Command from '../parts/command.svelte';
  import FaultList from '../parts/fault_list.svelte';
  import FindingCard from '../parts/finding_card.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { useKeys } from '../state/keys.svelte';
  import { live } from '../state/live.svelte';
  import { backTo, href, route } from '../state/route.svelte';
  import { copy } from '../state/toast.svelte';
  import { asWritten, capital, headline, phraseOf, inOrder, marked, plain, queryOfRow, shortName, standingOf, statuses, triggerPhrase, verdictMeanings } from '../words/phrases';
  import { settingsText } from '../words/runs';
  import { plural, share, span } from '../words/units';

  let { id }: { id: string } = $props();
  const answer = answerOf(() => api.finding(id));
  const list = answerOf(api.findings);
  const overview = answerOf(api.overview);
  // Outages in other soaks or under other conditions may have the same id; the address says which is shown.
  const outage = $derived(Number(route.query.get('outage') ?? 0));
  const finding = $derived.by(() => {
    const first = answer.value?.id === id ? answer.value : undefined, other = first?.other_outages?.[outage - 1];
    return first && other ? { ...first, picture: undefined, ...other } : first;
  });
  const kept = $derived({ outage: route.query.get('outage') ?? undefined });

  const cycle = $derived(finding?.cycles[Number(route.query.get('way') ?? 0)] ?? finding?.cycles[0]);
  const hops = $derived(cycle ? hopsOf(cycle) : []);
  const stations = $derived(stationsOf(hops));
  const siteFor = (site: string): Site | undefined => finding?.sites[site];
  const siteOf = (fault: Fault): Site => ({ ...finding?.sites[fault.site], ...fault });
  const soak = $derived(finding?.soak);
  const diagnosis = $derived(soak?.diagnosis);
  const title = $derived(finding && cycle ? headline(cycle.faults, finding.verdict, finding.account?.headline ?? finding.account?.title) : []);
  // Beside a line to fix, only the health and the steps of the loop are drawn: the other rates may be bystanders.
  const drawn = $derived.by(() => {
    const line = soak?.prevented_by?.[0], steps = [null, soak?.work?.[0]?.site, ...(soak?.sustaining_loop?.nodes.slice(1).map(({ site }) => site) ?? [])];
    return soak?.timeline.rates.filter(({ site, value }) => !line || (site === line.site ? (value ?? line.value) === line.value : steps.includes(site))) ?? [];
  });
  const settings = $derived(settingsText(soak?.settings ?? {}));

  const hop = $derived(route.query.get('hop'));
  const all = $derived(inOrder(list.value?.findings ?? []));
  const place = $derived(all.findIndex((row) => row.id === id && (row.outage ?? 0) === outage));
  const namesakes = $derived(all.filter((row, i) => row.id === id && i !== place));
  const move = (step: number) => { const to = all[place + step]; if (to && place >= 0) route.go(href(`findings/${to.id}`, queryOfRow(to))); };
  const step = (by: number) => {
    const at = hops.findIndex((one) => String(one.index) === hop) + by;
    const next = hops[Math.max(0, Math.min(hops.length - 1, at))];
    if (next) route.adjust({ ...kept, hop: String(next.index), way: route.query.get('way') ?? undefined });
  };
  $effect(() => { if (hop !== null && finding) document.getElementById(`hop-${hop}`)?.scrollIntoView({ block: 'start' }); });
  $effect(() => { document.title = finding ? `${plain(title)} – CSnake` : 'CSnake'; });

  useKeys('This finding', [
    { keys: ['n'], text: 'Next edge', run: () => step(1) },
    { keys: ['p'], text: 'Previous edge', run: () => step(-1) },
    { keys: ['j'], text: 'Next finding', run: () => move(1) },
    { keys: ['k'], text: 'Previous finding', run: () => move(-1) },
    { keys: ['t'], text: 'Decide', run: () => document.querySelector<HTMLElement>('#decision input, #decision button')?.focus() },
    { keys: ['y'], text: 'Copy the command that repeats it', run: () => cycle && copy(`csnake repro ${cycle.fingerprint}`, 'the command') },
    { keys: ['c'], text: 'Copy the link', run: () => copy(location.href, 'the link') },
    { keys: ['u', 'Escape'], text: 'Back to the list', run: () => route.go(backTo('findings')) },
  ]);
</script>

{#snippet loop()}
  {#if cycle?.sentence}<p class="why"><Phrase phrase={marked(cycle.sentence)} /></p>{/if}
  {#if stations.length > 0}<div class="loop"><Loop {stations} {id} /></div>{/if}
{/snippet}

{#snippet measured(finding: Omit<Finding, 'brief'>)}
  {#if soak}
    {#if soak.sustaining_loop && showsLoop(soak)}<div class="timeline"><SustainingLoop loop={soak.sustaining_loop} /></div>{/if}
    <div class="timeline">
      <SoakTimeline timeline={{ ...soak.timeline, rates: drawn }} trigger={soak.trigger} faultOf={siteFor}
        measured={[...soak.failures ?? [], ...soak.work ?? []]} />
    </div>
  {/if}
  {#if soak && finding.account}
    {#if soak.condition}
      <Vulnerability account={finding.account} picture={finding.picture} slowed={siteFor(soak.condition.site ?? '')} />
      <h2 class="repair"><Phrase phrase={marked(finding.account.title)} /></h2>
    {/if}
    <Outage account={finding.account} {soak} {siteFor} />
    {#if finding.client_retries}<p class="why"><Phrase phrase={marked(finding.client_retries)} /></p>{/if}
  {:else}
    {@render loop()}
    {#each finding.tests ?? [] as test, i (i)}<p class="why"><Phrase phrase={marked(test)} /></p>{/each}
  {/if}
{/snippet}

{#snippet trials(ids: string[] | undefined)}
  {#if ids?.length}<section><h2>Its trials</h2><ItsTrials {ids} line={soak?.prevented_by?.[0]?.site} /></section>{/if}
{/snippet}

{#if answer.problem && !finding}
  <p class="problem">{answer.problem}</p>
{:else if finding && cycle}
  <article class="page">
    <div class="top">
      <div class="story">
        <p class="facts">
          <VerdictMark verdict={standingOf(finding)} word />
          <span class="muted">{soak ? `happened in ${share(soak.with).join(' of ')} new instances with ${soak.with_ms && soak.with_ms !== soak.stayed_ms ? `a trigger of ${span(soak.with_ms)}` : 'this trigger'}, in ${share(soak.without).join(' of ')} without it` : standingOf(finding) === 'doubtful' ? verdictMeanings.doubtful : finding.explanation || verdictMeanings[finding.verdict]}</span>
          {#if finding.status}<span class="status">{statuses[finding.status]}</span>{/if}
          {#if live.now?.running && live.now.finding === id}<span class="status">Tried right now</span>{/if}
        </p>
        <h1><Phrase phrase={title} /></h1>
        {#if finding.brief}<Brief brief={finding.brief} />{/if}
        {#if !diagnosis}{@render measured(finding)}{/if}
      </div>
      {#if diagnosis}<div class="diagnosis"><Diagnosis {diagnosis} sources={finding.frame_sources} /></div>{/if}
      <aside>
        <section id="decision">
          <h2>Decision</h2>
          {#key finding.triage}<Decision decisions={{ [id]: finding.triage }} readOnly={overview.value?.read_only ?? true} />{/key}
          <DecisionHistory now={finding.triage} past={finding.history ?? []} />
        </section>
        <section>
          <h2>See it happen</h2>
          <Command text="csnake repro {cycle.fingerprint.slice(0, 8)}" />
        </section>
        {#if !diagnosis}{@render trials(finding.trials)}{/if}
      </aside>
    </div>
    {#if diagnosis}
      <section class="top">
        <div><h2>What the soak trials measured</h2>{@render measured(finding)}</div>
        <aside>{@render trials(finding.trials)}</aside>
      </section>
    {/if}

    {#if soak}
      {#if soak.log?.length}<LogLines lines={soak.log} />{/if}
      <section>
        <header><h2>Reproduced in soak trials</h2><span class="muted">Soak <code>{soak.name}</code>{settings && `, ${settings}`}{soak.clock === 'simulated' ? ', in simulated time' : ''}</span></header>
        <div class="proof">
          <TippingPoint {soak} />
          <FaultList faults={soak.persists.filter((site) => !drawn.some((one) => one.site === site)).map(siteFor)} />
          {#if soak.other_triggers?.length}
            <details><summary>{plural(soak.other_triggers.length, 'other trigger')} with the same outcome</summary>
              <ul>{#each soak.other_triggers as other, i (i)}<li><Phrase phrase={capital(triggerPhrase(other, other.site ? siteFor(other.site) : undefined))} /></li>{/each}</ul></details>
          {/if}
        </div>
        {#if finding.account && !soak.condition}<Vulnerability account={finding.account} picture={finding.picture} slowed={undefined} />{/if}
      </section>
    {/if}
    {#if namesakes.length > 0}
      <section><h2>The same in other soaks, or under other stress settings</h2><FindingCard rows={namesakes.map((other) => ({ finding: other }))} /></section>
    {/if}

    {#if hops.length > 0}
      <section>
        <header><h2>{soak ? 'Evidence from the tests' : 'Edge by edge'}</h2><span class="muted">{plural(cycle.delays + cycle.errors, 'fault')} injected, each alone, in {plural(new Set(hops.map((one) => one.edge.workload)).size, 'test')}</span></header>
        {#if soak}{@render loop()}{/if}
        <ol>
          {#each hops as one, i (one.index)}
            <HopView hop={one} number={i + 1} fingerprint={cycle.fingerprint} {siteOf} meeting={cycle === finding.cycles[0] ? finding.situations?.[one.edge.to] : undefined} chosen={hop === String(one.index)} />
          {/each}
        </ol>
        <p class="again">And so on, without any further fault from outside.</p>
      </section>
      <section class="columns">
        <div>
          <h2>What must hold</h2>
          {#each cycle.needs as need (need)}<p><code>{asWritten(need)}</code></p>{:else}<p class="muted">No configuration in particular: the conditions of all edges can hold together.</p>{/each}
          {#if cycle.doubt}<p class="muted">Doubtful: <Phrase phrase={marked(cycle.doubt)} />.</p>{/if}
          {#if cycle.decided === false}<p class="muted">The solver gave up on a link; it was kept.</p>{/if}
        </div>
        <div>
          <h2>Links that the solver rejected</h2>
          {#each finding.refused ?? [] as one, i (i)}
            <p><Phrase phrase={capital(phraseOf(one.fault))} />: what <code>{one.occurred_in}</code> showed cannot lead to what <code>{one.injected_in}</code> showed, because {#each one.because as because, k (k)}{k > 0 ? ' contradicts ' : ''}<code>{asWritten(because)}</code>{/each}.</p>
          {:else}<p class="muted">No link between these faults contradicts another.</p>{/each}
        </div>
        <div>
          <h2>Other cycles of this finding</h2>
          {#each finding.cycles.slice(0, 5) as other, i (other.fingerprint)}
            {#if other !== cycle}<p><a href={href(`findings/${id}`, { ...kept, way: String(i) })}>{other.faults.map((fault) => shortName(fault.function ?? fault.site)).join(' → ')}</a></p>{/if}
          {/each}
          {#if finding.cycles_total > 5}<p class="muted">and {plural(finding.cycles_total - 5, 'longer or weaker one')}</p>
          {:else if finding.cycles_total === 1}<p class="muted">This is the only one.</p>{/if}
        </div>
      </section>
    {/if}
  </article>
{/if}

<style>
  .top { display: grid; grid-template-columns: minmax(0, 1fr) 292px; gap: 0 40px; }
  .diagnosis { grid-column: 1 / -1; }
  .facts { display: flex; align-items: center; gap: 10px; margin-bottom: 6px; }
  .status { padding: 0 7px; border: 1px solid var(--edge); border-radius: 10px; font-size: 12px; }
  .why { margin-top: 8px; max-width: 110ch; text-wrap: pretty; font-size: 14px; line-height: 1.6; }
  .timeline { margin: 16px 0; }
  .loop { margin-top: 20px; }
  section > .loop { max-width: 940px; margin-bottom: 20px; }
  h1 { overflow-wrap: anywhere; }
  aside { grid-area: 1 / 2; display: flex; flex-direction: column; gap: 20px; padding-left: 24px; border-left: 1px solid var(--line); }
  h2 { margin-bottom: 8px; }
  .repair { margin-top: 24px; overflow-wrap: anywhere; }
  article > section { margin-top: 32px; }
  header { display: flex; align-items: baseline; gap: 12px; }
  .proof { display: grid; grid-template-columns: minmax(0, 520px) minmax(0, 1fr); gap: 8px 32px; align-items: center; margin-top: 14px; }
  .again { padding-top: 12px; border-top: 1px solid var(--line); color: var(--muted); }
  .columns { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 32px; }
  .columns p { margin-top: 4px; }
  summary { cursor: pointer; color: var(--muted); width: fit-content; }
  @media (max-width: 1000px) {
    .top, .proof { grid-template-columns: minmax(0, 1fr); }
    aside { grid-area: auto; display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); margin-top: 24px; padding: 16px 0 0; border-left: 0; border-top: 1px solid var(--line); }
  }
</style>
