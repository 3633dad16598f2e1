<!-- A whole log, scrolled to a moment. Each of its lines begins with its seconds from the trigger. -->
<script lang="ts">
  let { name, log, moment }: { name: string; log: string; moment: number } = $props();
  const lines = $derived(log.trimEnd().split('\n'));
  const next = $derived(lines.findIndex((line) => parseFloat(line) >= moment));
  const place = $derived(next < 0 ? lines.length : next);
  let box = $state<HTMLElement>();
  let mark = $state<HTMLElement>();

  $effect(() => {
    void place;
    if (box && mark) box.scrollTop = mark.offsetTop - box.clientHeight / 2;
  });
</script>

<h3>The log of {name}</h3>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<pre class="card" tabindex="0" bind:this={box}>{lines.slice(0, place).join('\n')}<mark bind:this={mark}>at {moment} s</mark>{lines.slice(place).join('\n')}</pre>

<style>
  h3 { margin: 12px 0 4px; font-size: 13px; }
  pre { position: relative; max-height: 190px; padding: 8px; overflow: auto; }
  mark { display: block; background: var(--accent-soft); color: var(--text); }
</style>
