<!-- What a reader must know before trusting the rest. -->
<script lang="ts">
  import type { Notice } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import { marked } from '../words/phrases';
  import { count } from '../words/units';
  let { notices }: { notices: Notice[] } = $props();
  const words = { error: 'Error', warning: 'Warning', note: 'Note' };
</script>

<ul>
  {#each notices as notice, i (i)}
    <li><strong class={notice.severity}>{words[notice.severity]}</strong><span><Phrase phrase={marked(notice.text)} /> <span class="muted">{notice.count === undefined ? '' : notice.count === 1 ? 'Once.' : `${count(notice.count)} times.`}</span></span></li>
  {/each}
</ul>

<style>
  li { display: grid; grid-template-columns: 76px 1fr; padding: 3px 0; }
  .note { color: var(--muted); font-weight: 550; }
</style>
