<!-- The sustaining loops of some outages, each under a link to its finding. With `rounds`, those of a diagnosis replace a loop that says less. -->
<script lang="ts">
  import { api, type LoopOfFinding } from '../api/answers';
  import InShort from '../diagnosis/in_short.svelte';
  import SustainingLoop from '../finding/sustaining_loop.svelte';
  import Phrase from '../marks/phrase.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { href } from '../state/route.svelte';
  import { headlineOfRow, queryOfRow } from '../words/phrases';

  let { loops, rounds = false }: { loops: LoopOfFinding[]; rounds?: boolean } = $props();
  const list = answerOf(api.findings);
</script>

{#each loops as { finding, outage, loop }, i (i)}
  {const row = $derived(list.value?.findings.find((one) => one.id === finding && (one.outage ?? 0) === outage))}
  <section>
    {#if row}<h2><a href={href(`findings/${finding}`, queryOfRow(row))}><Phrase phrase={headlineOfRow(row)} /></a></h2>{/if}
    {#if rounds}<InShort {finding} {outage} {loop} />{:else}<SustainingLoop {loop} />{/if}
  </section>
{/each}

<style>
  section { margin: 18px 0; max-width: 1100px; }
  h2 { margin-bottom: 10px; font-size: 14px; overflow-wrap: anywhere; }
</style>
