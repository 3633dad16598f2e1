<!-- One run of a test: how it was started, how it ended, and what was unusual in it. -->
<script lang="ts">
  import { api } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import Command from '../parts/command.svelte';
  import Notices from '../parts/notices.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { useKeys } from '../state/keys.svelte';
  import { backTo, href, route } from '../state/route.svelte';
  import { capital, phraseOf } from '../words/phrases';
  import { doseText, faultPhrase, shellLine } from '../words/runs';
  import { count, plural, span } from '../words/units';

  let { id }: { id: string } = $props();
  const answer = answerOf(() => api.run(id));
  const detail = $derived(answer.value);
  useKeys('This run', [{ keys: ['u', 'Escape'], text: 'Back to the list', run: () => route.go(backTo('runs', { of: 'tests' })) }]);
</script>

{#if answer.problem && !detail}<p class="problem">{answer.problem}</p>
{:else if detail}
  <article class="page">
    <p class="muted"><a href={backTo('runs', { of: 'tests' })}>Runs</a></p>
    <h1><code>{detail.run.workload}</code> {detail.run.ending}</h1>
    <p class="lead">{#if detail.run.fault}<a href={href(`sites/${detail.run.fault}`)}><Phrase phrase={faultPhrase(detail.run, detail.sites)} /></a>, {doseText(detail.run)}.{:else}Without a fault.{/if}
      Took {span(detail.run.ms)}{detail.run.status ? `, ended with ${detail.run.ending === 'crashed' ? 'signal' : 'code'} ${detail.run.status}` : ''}.
      {#if detail.injection}The fault was reached {plural(detail.injection.hits ?? 0, 'time')} and injected {plural(detail.injection.fired ?? 0, 'time')}{detail.injection.slept_ms ? `, ${span(detail.injection.slept_ms)} of sleep in all` : ''}.{/if}</p>
    <section>
      <h2>Command</h2>
      <Command text={shellLine(detail.environment ?? [], detail.command)} />
      {#if detail.directory}<p class="muted">in {#if detail.directory === '.'}the project's folder{:else}<code>{detail.directory}</code>{/if}</p>{/if}
    </section>
    {#if detail.losses?.length}<section><h2>What was not recorded</h2><Notices notices={detail.losses} /></section>{/if}
    {#if detail.output}<section><h2>End of its output</h2><!-- svelte-ignore a11y_no_noninteractive_tabindex --><pre class="card" tabindex="0">{detail.output}</pre></section>{/if}
    <section>
      <h2>What happened, the most unusual first</h2>
      <table>
        <thead><tr><th>Fault</th><th>Times</th><th>In baseline runs</th><th>First after</th><th>Last after</th></tr></thead>
        <tbody>
          {#each detail.events as event, i (i)}
            {const fault = $derived(detail.sites[event.site])}
            <tr><td><a href={href(`sites/${event.site}`)}>{#if fault}<Phrase phrase={capital(phraseOf({ ...fault, value: event.value }))} />{:else}{event.site}{/if}</a></td>
              <td>{count(event.count)}</td><td>{event.usual === undefined ? '' : count(Math.round(event.usual * 10) / 10)}</td><td>{span(event.first_ms)}</td><td>{span(event.last_ms)}</td></tr>
          {:else}<tr><td colspan="5" class="muted">Nothing was recorded.</td></tr>{/each}
        </tbody>
      </table>
    </section>
  </article>
{/if}

<style>
  section { margin-top: 28px; }
  h2 { margin-bottom: 8px; }
  .lead { margin-top: 6px; font-size: 14px; max-width: 100ch; }
  pre { padding: 12px; max-height: 420px; overflow: auto; white-space: pre-wrap; overflow-wrap: anywhere; }
  table { width: 100%; border-collapse: collapse; }
  th { text-align: right; font-weight: 550; color: var(--muted); }
  th, td { padding: 4px 0 4px 16px; border-bottom: 1px solid var(--line); text-align: right; white-space: nowrap; }
  th:first-child, td:first-child { text-align: left; padding-left: 0; white-space: normal; }
</style>
