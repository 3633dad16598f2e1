<!-- Links to the trials behind an outage. -->
<script lang="ts">
  import { api } from '../api/answers';
  import { answerOf } from '../state/answer.svelte';
  import { href } from '../state/route.svelte';
  import { outcomeText, phaseText } from '../words/runs';

  let { ids }: { ids: string[] } = $props();
  const answer = answerOf(api.trials);
  const trials = $derived(ids.flatMap((id) => answer.value?.trials.find((one) => one.id === id) ?? []));
</script>

<ul>
  {#each trials as trial, i (i)}<li><a href={href(`trials/${trial.id}`)}><code>{trial.id}</code> {phaseText(trial)}, {outcomeText(trial)}</a></li>{/each}
</ul>

<style>
  ul { max-height: 260px; overflow: auto; }
  li { padding: 3px 0; }
</style>
