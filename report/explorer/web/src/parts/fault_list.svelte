<!-- Further faults that keep occurring, by name, when asked for. -->
<script lang="ts">
  import type { Fault } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import { href } from '../state/route.svelte';
  import { capital, phraseOf } from '../words/phrases';
  import { plural } from '../words/units';

  let { faults }: { faults: (Fault | undefined)[] } = $props();
  const rest = $derived(faults.filter((fault) => fault !== undefined));
</script>

{#if rest.length > 0}
  <details>
    <summary>{plural(rest.length, 'more fault keeps', 'more faults keep')} occurring</summary>
    <ul>{#each rest as fault, i (i)}<li><a href={href(`sites/${fault.site}`)}><Phrase phrase={capital(phraseOf(fault))} /></a></li>{/each}</ul>
  </details>
{/if}

<style>
  summary { cursor: pointer; color: var(--muted); width: fit-content; }
  ul { columns: 2; }
</style>
