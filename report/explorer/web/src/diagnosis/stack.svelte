<!-- A stack, the innermost call first, with the source of one frame. A frame whose source the server gave is a button. -->
<script lang="ts">
  import type { Frame, FrameSources } from '../api/answers';
  import Name from '../marks/name.svelte';
  import Source from '../parts/source.svelte';

  let { stack, sources }: { stack: Frame[]; sources: FrameSources } = $props();
  const sourceOf = (frame: Frame) => sources[`${frame.file}:${frame.line}`];
  const placeOf = ({ file, line, module, offset }: Frame) => (file ? `${file}${line ? `:${line}` : ''}` : `${module}+0x${offset.toString(16)}`);
  let chosen = $derived(stack.find(sourceOf));
  const source = $derived(chosen && sourceOf(chosen));
</script>

{#snippet call(frame: Frame)}
  {#if frame.function}<code><Name text={frame.function} /></code>{:else}<span class="muted">no symbol</span>{/if}
  <code class="muted"><Name text={placeOf(frame)} /></code>
{/snippet}

<div class={{ beside: chosen }}>
  <ol aria-label="Stack">
    {#each stack as frame, i (i)}
      <li>
        {#if sourceOf(frame)}<button aria-pressed={frame === chosen} onclick={() => { chosen = frame; }}>{@render call(frame)}</button>
        {:else}<p>{@render call(frame)}</p>{/if}
      </li>
    {/each}
  </ol>
  {#if chosen && source}{#key chosen}<Source site={{ site: source.site, file: chosen.file, line: chosen.line, source }} mark="" />{/key}{/if}
</div>

<style>
  .beside { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 440px), 1fr)); gap: 8px 16px; align-items: start; }
  button, p { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 12px; width: 100%; height: auto; min-height: 24px; padding: 3px 8px; border: 0; text-align: left; white-space: normal; }
  button { background: none; }
  button .muted { text-decoration: underline; text-underline-offset: 3px; }
  button[aria-pressed='true'] { background: var(--hover); box-shadow: inset 3px 0 var(--text); border-radius: 0 6px 6px 0; }
</style>
