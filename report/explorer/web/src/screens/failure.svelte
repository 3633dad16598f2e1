<!-- One permanent failure with its diagnosis. `id` is its place in the overview, from 1. -->
<script lang="ts">
  import { api } from '../api/answers';
  import Diagnosis from '../diagnosis/diagnosis.svelte';
  import Brief from '../finding/brief.svelte';
  import Phrase from '../marks/phrase.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { href } from '../state/route.svelte';
  import { marked } from '../words/phrases';
  import { settingsText } from '../words/runs';

  let { id }: { id: string } = $props();
  const answer = answerOf(api.overview);
  const failure = $derived(answer.value?.damage?.[Number(id) - 1]);
  const settings = $derived(settingsText(failure?.settings ?? {}));
</script>

{#if failure}
  <article class="page">
    <h1>Soak <code>{failure.soak}</code>{settings && `, ${settings},`} fails permanently</h1>
    {#if failure.brief}<Brief brief={failure.brief} />{/if}
    {#if failure.diagnosis}<Diagnosis diagnosis={failure.diagnosis} sources={failure.frame_sources} />{/if}
    <section>
      <h2>In the soak trials</h2>
      {#if !failure.brief?.happened.includes(failure.words)}<p><Phrase phrase={marked(failure.words)} /></p>{/if}
      <p><a href={href('runs', { of: 'soaks', q: `"does not come back" ${failure.soak}` })}>The trials that failed permanently, with their output</a></p>
    </section>
  </article>
{:else if answer.value || answer.problem}<p class="problem">{answer.problem || 'This campaign has no such permanent failure.'}</p>{/if}

<style>
  section { margin-top: 28px; overflow-wrap: anywhere; }
  p:not(.problem) { margin-top: 6px; }
</style>
