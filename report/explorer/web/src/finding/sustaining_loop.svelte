<!-- What sustains an outage: its measured steps from left to right, the arrow that leads back, and the evidence for each arrow. -->
<script lang="ts">
  import type { SustainingLoop } from '../api/answers';
  import Name from '../marks/name.svelte';
  import { href } from '../state/route.svelte';
  import { capitalised } from '../words/units';

  let { loop }: { loop: SustainingLoop } = $props();
  const steps = $derived(loop.nodes.length);
  const closes = $derived(loop.arrows.length === steps);
</script>

<figure aria-label="The sustaining loop">
  <div class="steps" style:grid-template-columns="minmax(min-content, 0.8fr) repeat({steps - 1}, 46px minmax(min-content, 1fr))">
    {#each loop.nodes as node, i (i)}
      {const arrow = $derived(loop.arrows[i])}
      <div class={['card', { lasting: i > 0 }]}>
        <p class="muted">{capitalised(node.label)}</p>
        <p class="name">{#if node.site}<a href={href(`sites/${node.site}`)}><Name text={node.name} /></a>{:else}<Name text={node.name} />{/if}</p>
        {#if node.place}<p><code class="muted"><Name text={node.place} /></code></p>{/if}
        <p class="measured">{node.measured}</p>
      </div>
      {#if arrow}
        <div class={[arrow.to > i ? 'arrow forward' : 'arrow back', { proved: arrow.proved }]} aria-hidden="true"
             style:grid-column={arrow.to > i ? undefined : '3 / -1'}><b>{i + 1}</b></div>
      {/if}
    {/each}
  </div>
  <ol>
    {#each loop.arrows as arrow, i (i)}
      <li class={{ muted: !arrow.proved }}><b>{i + 1}</b> <strong>{arrow.proved ? 'Shown by an experiment' : 'Observed'}:</strong> {arrow.evidence}.</li>
    {/each}
  </ol>
  <figcaption>
    {#if loop.stress}<strong class="accent">This stress stays after the trigger:</strong> {loop.stress}.{:else}Nothing is injected after the trigger.{/if}
    {#if !closes}The trials did not measure both a failure and repeated work, so no arrow leads back.{/if}
  </figcaption>
</figure>

<style>
  .steps { display: grid; overflow-x: auto; }
  .card { padding: 8px 10px; border-color: var(--edge); }
  code { overflow-wrap: normal; }
  .lasting { border-color: var(--accent-line); }
  .name { font-weight: 600; }
  .measured { margin-top: 4px; font-size: 12px; line-height: 1.4; }
  .arrow { position: relative; border: 0 dashed var(--muted); color: var(--muted); }
  .proved { border-style: solid; border-color: var(--text); color: var(--text); }
  .arrow::after { content: ''; position: absolute; border: 5px solid transparent; }
  .forward { align-self: center; margin-right: 6px; border-top-width: 2px; }
  .forward::after { top: -6px; right: -11px; border-left: 8px solid currentColor; }
  .back { grid-row: 2; height: 28px; margin: 2px 80px 10px; border-width: 0 2px 2px; border-radius: 0 0 10px 10px; }
  .back::after { top: -7px; left: -6px; border-bottom: 8px solid currentColor; }
  b { display: inline-block; width: 18px; border: 1px solid var(--edge); border-radius: 50%; background: var(--paper); font-size: 11px; line-height: 16px; text-align: center; }
  .arrow b { position: absolute; left: calc(50% - 9px); }
  .forward b { top: -24px; }
  .back b { bottom: -10px; }
  ol { margin-top: 8px; }
  li, figcaption { padding: 2px 0; overflow-wrap: anywhere; }
</style>
