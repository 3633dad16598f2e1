<!-- The three sentences with which an outage or a permanent failure begins, and its line to fix. -->
<script lang="ts">
  import type { Sentences } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import { marked } from '../words/phrases';

  let { brief }: { brief: Sentences } = $props();
</script>

<dl>
  <dt>What happened</dt><dd><Phrase phrase={marked(brief.happened)} /></dd>
  <dt>What keeps it going</dt><dd><Phrase phrase={marked(brief.sustains)} /></dd>
  <dt>What ends it</dt><dd><Phrase phrase={marked(brief.ends)} /></dd>
  {#if brief.fix}<dt>What to change</dt><dd><Phrase phrase={marked(brief.fix)} /></dd>{/if}
</dl>

<style>
  dl { display: grid; grid-template-columns: max-content minmax(0, 110ch); gap: 6px 16px; margin: 12px 0; font-size: 14px; overflow-wrap: anywhere; }
  dt { color: var(--muted); }
</style>
