<!-- One place in the source: what can be made to fail there, who reaches it, what brings it about and what it brings about. -->
<script lang="ts">
  import { api, type Neighbour } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import FindingCard from '../parts/finding_card.svelte';
  import LoopList from '../parts/loop_list.svelte';
  import Source from '../parts/source.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { href } from '../state/route.svelte';
  import { asWritten, capital, effectOf, marked, phraseOf } from '../words/phrases';
  import { count, plural, rate } from '../words/units';

  let { id }: { id: string } = $props();
  const mostTests = 12;
  const answer = answerOf(() => api.site(id));
  const list = answerOf(api.findings);
  const overview = answerOf(api.overview);
  const hasTests = $derived((overview.value?.done.workloads ?? 0) > 0);
  const site = $derived(answer.value);
  const findings = $derived(list.value?.findings.filter((row) => site?.findings.includes(row.id)) ?? []);
  const sides = $derived<{ title: string; all: Neighbour[] }[]>(site ? [{ title: 'Brought about by', all: site.causes }, { title: 'Brings about', all: site.effects }] : []);
</script>

{#if answer.problem && !site}<p class="problem">{answer.problem}</p>
{:else if site}
  <article class="page">
    <h1><Phrase phrase={capital(phraseOf(site))} /></h1>
    <p class="lead muted">{#if site.excluded}No fault is injected here: <Phrase phrase={marked(site.excluded)} />{:else if site.guard}To inject it, the condition <code>{asWritten(site.guard.condition)}</code> in line {site.guard.line} is forced to {site.guard.forced_to ? 'true' : 'false'}.{/if} <Phrase phrase={marked(site.basis ?? '')} /></p>
    <section class="two">
      {#if !site.activity}<Source {site} mark="" context={10} />{/if}
      {#if hasTests && !site.activity}<div>
        <h2>Reached by {plural(site.reached_by.length, 'test')}</h2>
        <ul>{#each site.reached_by.slice(0, mostTests) as one (one.workload)}<li><a class="cut" href={href('runs', { q: one.workload })}>{one.workload}</a><span class="muted">{rate(one.count)} times a run</span></li>
          {:else}<li class="muted">No test reaches this site.</li>{/each}
          {#if site.reached_by.length > mostTests}<li class="muted">and {count(site.reached_by.length - mostTests)} more</li>{/if}</ul>
      </div>{/if}
    </section>
    {#if site.loops?.length}<section><h2>Its part in outages</h2><LoopList loops={site.loops} /></section>{/if}
    {#if findings.length > 0}
      <section><h2>Part of these findings</h2><FindingCard rows={findings.map((finding) => ({ finding }))} /></section>
    {/if}
    {#if hasTests}<section class="two">
      {#each sides as side (side.title)}
        <div>
          <h2>{side.title}</h2>
          <ul>
            {#each side.all as one, i (i)}
              <li><a class="cut" href={href(`sites/${one.fault.site}`)}><Phrase phrase={capital(phraseOf(one.fault))} /></a>
                <span class="muted" title={one.workload}>{effectOf(one.type, one.only_nearer)}{one.injected ? `, ${one.injected.replace('/', ' of ')} runs` : ''}</span></li>
            {:else}<li class="muted">Nothing that a test showed.</li>{/each}
          </ul>
        </div>
      {/each}
    </section>{/if}
  </article>
{/if}

<style>
  .lead { margin-top: 4px; }
  section { margin-top: 24px; }
  h2 { margin-bottom: 6px; }
  .two { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); gap: 32px; }
  li { display: flex; justify-content: space-between; gap: 12px; padding: 3px 0; border-bottom: 1px solid var(--line); }
  li .muted { white-space: nowrap; }
</style>
