<!-- An outage in three lines. -->
<script lang="ts">
  import type { Finding } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import { marked } from '../words/phrases';

  let { brief }: { brief: NonNullable<Finding['brief']> } = $props();
</script>

<dl>
  <dt>What</dt><dd><Phrase phrase={marked(brief.what)} /></dd>
  <dt>When</dt><dd><Phrase phrase={marked(brief.when)} /></dd>
  <dt>Change</dt><dd><Phrase phrase={marked(brief.change)} /></dd>
</dl>

<style>
  dl { display: grid; grid-template-columns: 60px minmax(0, 1fr); gap: 2px 12px; margin: 12px 0; font-size: 14px; overflow-wrap: anywhere; }
  dt { color: var(--muted); }
</style>
