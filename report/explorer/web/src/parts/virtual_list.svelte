<!-- A long list of which only what can be seen is in the page. `heightOf` a row never changes; `cursor` is kept in sight.
     Enter opens the row with the focus, so no other row than the `.current` one keeps it: `follow` moves the cursor to a row that gets it. -->
<script lang="ts" generics="T">
  import { createVirtualizer } from '@tanstack/svelte-virtual';
  import { untrack, type Snippet } from 'svelte';

  interface Props { items: T[]; heightOf: (item: T) => number; label: string; cursor?: number; follow: (index: number) => void; row: Snippet<[T, number]> }
  let { items, heightOf, label, cursor = -1, follow, row }: Props = $props();
  let element = $state<HTMLDivElement>();
  const sizeOf = (index: number) => (items[index] === undefined ? 0 : heightOf(items[index]));
  // svelte-ignore state_referenced_locally (follows in the effect below)
  const virtual = createVirtualizer<HTMLDivElement, HTMLDivElement>({ count: items.length, getScrollElement: () => element ?? null, estimateSize: sizeOf, overscan: 12 });

  $effect(() => {
    const count = items.length, scroller = element;
    untrack(() => { $virtual.setOptions({ count, getScrollElement: () => scroller ?? null }); $virtual.measure(); });
  });
  $effect(() => {
    if (cursor >= 0 && element) untrack(() => $virtual.scrollToIndex(cursor, { align: 'auto' }));
    const focused = element?.querySelector('.item:focus-within');
    if (focused && !focused.querySelector('.current')) element?.focus();
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
<div bind:this={element} class="scroller" role="region" aria-label={label} tabindex="0">
  <div class="all" style:height="{$virtual.getTotalSize()}px">
    {#each $virtual.getVirtualItems() as one (one.index)}
      {const item = $derived(items[one.index])}
      {#if item !== undefined}<div class="item" onfocusin={() => follow(one.index)} style:height="{one.size}px" style:transform="translateY({one.start}px)">{@render row(item, one.index)}</div>{/if}
    {/each}
  </div>
</div>

<style>
  .scroller { flex: 1; min-height: 0; overflow-y: auto; scrollbar-gutter: stable; overscroll-behavior: contain; }
  .scroller:focus-visible { outline: none; }
  .all { position: relative; }
  .item { position: absolute; top: 0; left: 0; right: 0; }
</style>
