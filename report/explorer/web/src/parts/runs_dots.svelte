<!-- k of n runs, as dots and in words. -->
<script lang="ts">
  import { share } from '../words/units';
  let { text, label, accent = false }: { text: string; label: string; accent?: boolean } = $props();
  const [part, whole] = $derived(share(text));
</script>

<span class={['runs', { accent }]}>
  {#if whole <= 12}<span class="dots" aria-hidden="true">{#each { length: whole } as _, i (i)}<i class={{ full: i < part }}></i>{/each}</span>{/if}
  <span><strong>{part} of {whole}</strong> {label}</span>
</span>

<style>
  .runs { display: inline-flex; align-items: center; gap: 7px; white-space: nowrap; color: var(--text); }
  .dots { display: inline-flex; gap: 3px; }
  i { width: 7px; height: 7px; border-radius: 50%; border: 1.2px solid var(--muted); }
  .full { background: var(--text); border-color: var(--text); }
  .accent .full { background: var(--accent); border-color: var(--accent); }
</style>
