<!-- A command to copy. -->
<script lang="ts">
  import { copy } from '../state/toast.svelte';
  let { text }: { text: string } = $props();
</script>

<span class="command"><code>{text}</code><button class="quiet" onclick={() => copy(text, text)} aria-label="Copy: {text}">Copy</button></span>

<style>
  .command { display: inline-flex; align-items: center; gap: 4px; max-width: 100%; padding-left: 10px; border: 1px solid var(--line); border-radius: 6px; background: var(--surface); }
  code { overflow-x: auto; white-space: nowrap; }
  button { height: 26px; padding: 0 8px; font-size: 12px; }
</style>
