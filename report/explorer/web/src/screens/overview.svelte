<!-- The state of the campaign in one sentence, the findings to begin with, and what this rests on. -->
<script lang="ts">
  import { api } from '../api/answers';
  import Brief from '../finding/brief.svelte';
  import Phrase from '../marks/phrase.svelte';
  import FindingCard from '../parts/finding_card.svelte';
  import Notices from '../parts/notices.svelte';
  import Running from '../parts/running.svelte';
  import Survival from '../parts/survival.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { useKeys } from '../state/keys.svelte';
  import { href, route } from '../state/route.svelte';
  import { marked, standingOf, verdictMeanings, verdicts, type Standing } from '../words/phrases';
  import { count, date, plural, span } from '../words/units';

  const answer = answerOf(api.overview);
  const list = answerOf(api.findings);
  const overview = $derived(answer.value);
  const most = 6;
  const groups = $derived.by(() => {
    const of = (standing: Standing) => (list.value?.findings ?? []).filter((row) => standingOf(row) === standing);
    let room = most;
    return (['confirmed', 'conditional', 'plausible'] as const).map((standing) => {
      const rows = of(standing).slice(0, Math.max(2, room));
      room -= rows.length;
      return { standing, rows };
    }).filter((group) => group.rows.length > 0);
  });
  const first = $derived(groups[0]?.rows[0]);
  const confirmed = $derived(overview?.verdicts.confirmed ?? 0);
  const conditional = $derived(overview?.verdicts.conditional ?? 0);
  const plausible = $derived(overview?.verdicts.plausible ?? 0);
  const damage = $derived(overview?.damage ?? []);
  const verdict = $derived(
    confirmed > 0 ? `${plural(confirmed, 'short trigger')} ${confirmed === 1 ? 'keeps' : 'keep'} ${overview?.project} down long after ${confirmed === 1 ? 'it is' : 'they are'} over`
    : conditional > 0 ? `${overview?.project} does not recover from a short trigger, under ${conditional === 1 ? 'one stress setting' : `each of ${count(conditional)} stress settings`}`
    : damage.length > 0 ? `${overview?.project} fails permanently after ${plural(damage.length, 'trigger')}; no metastable failure is confirmed`
    : plausible > 0 ? `${plural(plausible, 'cycle')} may keep ${overview?.project} down; none is confirmed yet`
    : `No metastable failure was found in ${overview?.project}`);
  const hasTests = $derived((overview?.done.workloads ?? 0) > 0);
  const basis = $derived(overview ? [
    { name: 'Sites', of: overview.done.sites, part: overview.done.sites_reached, text: 'reached by a test' },
    { name: 'Tests', of: overview.done.workloads, part: overview.done.workloads - overview.done.workloads_excluded, text: 'take part' },
  ] : []);

  useKeys('Overview', [{ keys: ['Enter'], text: 'Open the first finding', run: () => first && route.go(href(`findings/${first.id}`)) }]);
</script>

{#if answer.problem && !overview}<p class="problem">{answer.problem}</p>
{:else if overview}
  <article class="page">
    <h1>{#if first && overview.survival?.length}<a href={href(`findings/${first.id}`)}>{verdict}</a>{:else}{verdict}{/if}</h1>
    <p class="lead muted">{#if hasTests}{plural(overview.done.runs, 'run')} of {plural(overview.done.workloads, 'test')}{overview.done.wall_ms ? ` in ${span(overview.done.wall_ms)}` : ''}, and{' '}{/if}{plural(overview.done.trials, 'soak trial')}{overview.created_s ? `, begun ${date(overview.created_s)}` : ''}.
      {#if !overview.complete}The search reached a bound: there may be more.{/if}</p>
    <Running />
    {#each overview.survival ?? [] as one, i (i)}<section><Survival survival={one} /></section>{/each}
    {#each groups as group (group.standing)}
      <section>
        <header><h2>{verdicts[group.standing]}</h2><span class="muted">{verdictMeanings[group.standing]}</span></header>
        <FindingCard rows={group.rows.map((finding) => ({ finding }))} />
      </section>
    {/each}
    {#if groups.length > 0}<p class="all"><a href={href('findings')}>Open the list of {plural(list.value?.findings.length ?? 0, 'finding')}</a></p>{/if}
    {#if damage.length > 0}
      <section>
        <header><h2>Permanent failures</h2><span class="muted">the system does not recover, although no loop sustains the outage</span></header>
        <ul class="card">
          {#each damage as one, i (i)}
            <li>
              {#if one.diagnosis && one.brief}<Brief brief={one.brief} /><a href={href(`failures/${i + 1}`)}>The diagnosis of this failure of soak {one.soak}</a>
              {:else}<Phrase phrase={marked(one.words)} />{/if}
            </li>
          {/each}
        </ul>
        <p class="all"><a href={href('runs', { of: 'soaks' })}>The soak trials, with their output</a></p>
      </section>
    {/if}
    {#if !hasTests && overview.notices?.length}<section><h2>Good to know</h2><Notices notices={overview.notices} /></section>{/if}
    {#if hasTests}<div class="two">
      <section>
        <h2>What this rests on</h2>
        <dl>
          {#each basis as one (one.name)}
            <div><dt>{one.name}</dt><dd><strong>{count(one.part)}</strong> of {count(one.of)} {one.text}</dd><dd class="bar"><span style:width="{(one.part / Math.max(1, one.of)) * 100}%"></span></dd></div>
          {/each}
          {#if overview.done.edges !== undefined}<div><dt>Edges: one fault causes another</dt><dd><strong>{count(overview.done.edges)}</strong> {overview.done.experiments === undefined ? '' : `in ${plural(overview.done.experiments, 'experiment')}`}</dd></div>{/if}
        </dl>
        <p class="muted">What no test reaches, CSnake does not see.</p>
      </section>
      <section>
        <h2>Good to know</h2>
        {#if overview.notices?.length}<Notices notices={overview.notices} />{:else}<p class="muted">CSnake’s recordings are complete, and no test was flaky.</p>{/if}
        <p class="all"><a href={href('health')}>What was left out</a></p>
      </section>
    </div>{/if}
  </article>
{/if}

<style>
  .lead { margin-top: 6px; font-size: 14px; }
  section { margin-top: 24px; }
  h2 { margin-bottom: 8px; }
  header { display: flex; align-items: baseline; gap: 10px; }
  .all { margin-top: 10px; }
  li { padding: 8px 12px; overflow-wrap: anywhere; }
  li :global(dl) { margin: 0 0 6px; }
  li + li { border-top: 1px solid var(--line); }
  .two { display: grid; grid-template-columns: 1fr 1fr; gap: 48px; }
  dl > div { display: grid; grid-template-columns: 1fr auto; padding: 7px 0; border-bottom: 1px solid var(--line); }
  dl + p { margin-top: 10px; }
  .bar { grid-column: 1 / -1; height: 4px; margin-top: 5px; border-radius: 2px; background: var(--line); overflow: hidden; }
  .bar span { display: block; height: 100%; background: var(--muted); }
</style>
