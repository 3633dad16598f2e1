<!-- Words with names from the program set as code. -->
<script lang="ts">
  import type { Phrase } from '../words/phrases';
  let { phrase }: { phrase: Phrase } = $props();
</script>

{#each phrase as part, i (i)}{#if typeof part === 'string'}{part}{:else}<code title={part.title}>{part.code}</code>{/if}{/each}
