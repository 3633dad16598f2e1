<!-- What sustains one outage, for a list of outages: its rounds where they say more than its sustaining loop. -->
<script lang="ts">
  import { api, type LoopOfFinding } from '../api/answers';
  import SustainingLoop from '../finding/sustaining_loop.svelte';
  import Phrase from '../marks/phrase.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { marked } from '../words/phrases';
  import Rounds from './rounds.svelte';
  import { showsLoop } from './sequence';

  let { finding, outage, loop }: LoopOfFinding = $props();
  const answer = answerOf(() => api.finding(finding));
  const soak = $derived(outage > 0 ? answer.value?.other_outages?.[outage - 1]?.soak : answer.value?.soak);
</script>

{#if soak?.diagnosis && !showsLoop(soak)}
  <p><Phrase phrase={marked(soak.diagnosis.sentences.sustains)} /></p>
  <Rounds diagnosis={soak.diagnosis} sources={answer.value?.frame_sources ?? {}} />
{:else if answer.value || answer.problem}<SustainingLoop {loop} />{/if}

<style>
  p { margin-bottom: 10px; overflow-wrap: anywhere; }
</style>
