<!-- What was left out or lost, so that nobody trusts a gap. -->
<script lang="ts">
  import { api } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import Notices from '../parts/notices.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { href } from '../state/route.svelte';
  import { marked, placeOf } from '../words/phrases';
  import { count, plural } from '../words/units';

  const answer = answerOf(api.health);
  const overview = answerOf(api.overview);
  const health = $derived(answer.value);
  const endings = $derived(Object.entries(health?.endings ?? {}).sort((a, b) => b[1] - a[1]));
  const total = $derived(endings.reduce((sum, [, number]) => sum + number, 0));
</script>

{#if answer.problem && !health}<p class="problem">{answer.problem}</p>
{:else if health}
  <article class="page">
    <h1>What CSnake left out</h1>
    {#if (overview.value?.done.workloads ?? 1) > 0}<div class="two">
      <section>
        <h2>{health.workloads.length === 0 ? 'Every test takes part' : `${plural(health.workloads.length, 'test takes', 'tests take')} no part`}</h2>
        {#if health.workloads.length === 0}<p class="muted">None is red or flaky.</p>{/if}
        <ul>{#each health.workloads as one (one.name)}<li><code>{one.name}</code><span class="muted">{one.reason}</span></li>{/each}</ul>
      </section>
      <section>
        <h2>How runs with a fault ended</h2>
        <ul>{#each endings as [ending, number] (ending)}
          <li><a href={href('runs', { of: 'tests', q: `"${ending}"` })}>{ending}</a><span class="bar" style:width="{(number / Math.max(1, total)) * 100}%"></span><span class="muted">{count(number)}</span></li>
        {:else}<li class="muted">No run had a fault yet.</li>{/each}</ul>
      </section>
    </div>{/if}
    <section>
      <h2>Gaps in CSnake’s own recordings</h2>
      {#if health.losses.length > 0}<Notices notices={health.losses} />{:else}<p class="muted">None.</p>{/if}
    </section>
    <section>
      <h2>Sites that were left out</h2>
      {#each health.exclusions as one (one.reason)}
        <details><summary><span class="number">{count(one.count)}</span> <Phrase phrase={marked(one.reason)} /></summary>
          <ul class="examples">{#each one.examples as site (site.site + site.kind)}<li><code>{placeOf(site)}</code> <code class="muted">{site.text}</code></li>{/each}</ul></details>
      {:else}<p class="muted">None was left out.</p>{/each}
    </section>
    {#if health.units?.length}
      <section><h2>Files without sites</h2><ul>{#each health.units as unit (unit.file)}<li><code>{unit.file}</code><span class="muted">{unit.reason}</span></li>{/each}</ul></section>
    {/if}
  </article>
{/if}

<style>
  section { margin-top: 26px; min-width: 0; }
  h2 { margin-bottom: 6px; }
  .two { display: grid; grid-template-columns: 1fr 1fr; gap: 40px; }
  li { display: flex; gap: 12px; align-items: center; justify-content: space-between; padding: 3px 0; border-bottom: 1px solid var(--line); }
  li a { flex: 0 0 90px; }
  .bar { height: 6px; margin-right: auto; min-width: 2px; border-radius: 3px; background: var(--edge); }
  details { padding: 4px 0; border-bottom: 1px solid var(--line); }
  summary { cursor: pointer; }
  .number { display: inline-block; min-width: 30px; text-align: right; margin-right: 10px; font-weight: 550; }
  .examples { padding: 4px 0 6px 70px; }
  .examples li { justify-content: flex-start; border: 0; padding: 1px 0; }
</style>
