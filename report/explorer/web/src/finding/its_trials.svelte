<!-- Links to the trials behind an outage. -->
<script lang="ts">
  import { api, type Trial } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { href } from '../state/route.svelte';
  import { marked } from '../words/phrases';
  import { outcomeText, phaseText } from '../words/runs';

  // `line` is the site of the line to fix.
  let { ids, line }: { ids: string[]; line: string | undefined } = $props();
  const answer = answerOf(api.trials);
  const trials = $derived(ids.flatMap((id) => answer.value?.trials.find((one) => one.id === id) ?? []));
  function disabledIn({ knocked_out: checks = [] }: Trial): string {
    if (checks.length > 1) return ' of several checks';
    return line !== undefined && checks.some(({ site }) => site !== line) ? ' of another check' : '';
  }
</script>

<ul>
  {#each trials as trial, i (i)}
    <li>
      <a href={href(`trials/${trial.id}`)}><code>{trial.id}</code> {phaseText(trial)}{disabledIn(trial)}, {outcomeText(trial)}</a>
      {#if trial.under !== trials[0]?.under}<span class="muted"><Phrase phrase={marked(`with ${trial.under ?? 'no stress'}`)} /></span>{/if}
    </li>
  {/each}
</ul>

<style>
  ul { max-height: 560px; overflow: auto; }
  li { padding: 3px 0; }
  span { display: block; }
</style>
