<!-- A whole log, scrolled to a moment. Each of its lines begins with its seconds from the trigger. -->
<script lang="ts">
  let { name, log, moment }: { name: string; log: string; moment: number } = $props();
  const lines = $derived(log.trimEnd().split('\n'));
  const next = $derived(lines.findIndex((line) => parseFloat(line) >= moment));
  const place = $derived(next < 0 ? lines.length : next);
  let box = $state<HTMLElement>();
  let height = $state(0);
  let mark = $state<HTMLElement>();

  $effect(() => {
    void [place, height];
    if (box && mark) box.scrollTop = mark.offsetTop - box.clientHeight / 2;
  });
</script>

<div>
  <h3>The log of {name}</h3>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <pre class="card" tabindex="0" bind:this={box} bind:clientHeight={height}>{lines.slice(0, place).join('\n')}<mark bind:this={mark}>at {moment} s</mark>{lines.slice(place).join('\n')}</pre>
</div>

<style>
  div { display: flex; flex-direction: column; min-width: 0; min-height: 0; }
  h3 { font-size: 12px; }
  pre { position: relative; flex: 1 1 0; padding: 4px 8px; overflow: auto; white-space: pre-wrap; overflow-wrap: anywhere; text-indent: 6ch hanging each-line; }
  mark { display: block; background: var(--accent-soft); color: var(--text); }
</style>
