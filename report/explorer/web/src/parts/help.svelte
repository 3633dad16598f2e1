<!-- The keys of what is open right now. -->
<script lang="ts">
  import { activeKeys } from '../state/keys.svelte';
  let dialog = $state<HTMLDialogElement>();
  let open = $state(false);
  export function show() { open = true; dialog?.showModal(); }
  const names: Record<string, string> = { ArrowDown: '↓', ArrowUp: '↑', Escape: 'Esc' };
</script>

<dialog bind:this={dialog} onclose={() => { open = false; }} aria-label="Keys">
  {#if open}
    <div class="groups">
      {#each activeKeys() as group (group.title)}
        <section>
          <h2>{group.title}</h2>
          <dl>{#each group.keys as key (key.text)}<div><dt>{key.text}</dt><dd data-keys={key.keys.join('|')}>{#each key.keys as one, i (one)}{i > 0 ? ' ' : ''}{#each one.split(' ') as part, k (k)}<kbd>{names[part] ?? part}</kbd>{/each}{/each}</dd></div>{/each}</dl>
        </section>
      {/each}
    </div>
    <button onclick={() => dialog?.close()}>Close</button>
  {/if}
</dialog>

<style>
  .groups { display: grid; grid-template-columns: 1fr 1fr; gap: 32px; margin-bottom: 16px; }
  dl div { display: flex; justify-content: space-between; gap: 24px; padding: 3px 0; }
  dd { display: flex; gap: 3px; white-space: nowrap; }
  h2 { margin-bottom: 6px; }
  dialog { width: 680px; }
</style>
