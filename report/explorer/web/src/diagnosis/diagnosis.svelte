<!-- A diagnosis below its three sentences: the rounds, what was proved, the remedies, the code to look at, and its limits. -->
<script lang="ts">
  import type { Diagnosis, FrameSources } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import { route } from '../state/route.svelte';
  import { marked, shortName } from '../words/phrases';
  import { capitalised } from '../words/units';
  import Rounds from './rounds.svelte';
  import { hasRounds } from './sequence';
  import Stack from './stack.svelte';

  let { diagnosis, sources = {} }: { diagnosis: Diagnosis; sources?: FrameSources } = $props();
  const proofs = { experiment: 'shown by an experiment', observed: 'observed' };
</script>

{#if hasRounds(diagnosis)}
  <div class="rounds"><Rounds {diagnosis} {sources} bind:open={() => route.query.get('step') ?? '', (step) => route.change({ step })} /></div>
{/if}
<div class="two">
  {#if diagnosis.statements.length > 0}
    <section>
      <h2>How this is known</h2>
      <ul class="statements">
        {#each diagnosis.statements as { text, proof }, i (i)}<li><span class={['mark', { solid: proof === 'experiment' }]}>{proofs[proof]}</span><p><Phrase phrase={marked(text)} /></p></li>{/each}
      </ul>
    </section>
  {/if}
  {#if diagnosis.remedies.length > 0}
    <section>
      <h2>Remedies, in the order in which they were tried</h2>
      <ol class="remedies">
        {#each diagnosis.remedies as remedy, i (i)}
          <li class={{ cure: remedy.is_cure }}>
            <p>{capitalised(remedy.words)} {#if remedy.is_cure}<span class="mark solid">✓ the cure</span>{/if}</p>
            <p class="muted">{capitalised(remedy.result)}</p>
          </li>
        {/each}
      </ol>
    </section>
  {/if}
</div>
{#if diagnosis.functions.length + diagnosis.debug_packages.length > 0}
  <section>
    <h2>Where to look in the code</h2>
    {#each diagnosis.functions as named, i (i)}
      <details open={i === 0}>
        <summary><code>{shortName(named.stack[0]?.function ?? '')}</code>{named.node && ` in ${named.node}`} {named.words}</summary>
        <Stack stack={named.stack} {sources} />
      </details>
    {/each}
    {#if diagnosis.debug_packages.length > 0}
      <p class="packages">For the missing names and line numbers, install {#each diagnosis.debug_packages as name, i (i)}{i > 0 ? ', ' : ''}<code>{name}</code>{/each}
        and run <code>csnake soak --diagnose</code>.</p>
    {/if}
  </section>
{/if}
{#if diagnosis.limits.length > 0 || !diagnosis.complete}
  <section>
    <h2>Limits of this diagnosis</h2>
    <ul>
      {#if !diagnosis.complete}<li>It was cut short, so a remedy that it does not list may still work.</li>{/if}
      {#each diagnosis.limits as limit, i (i)}<li>{limit}</li>{/each}
    </ul>
  </section>
{/if}

<style>
  .rounds { margin-top: 16px; }
  section { margin-top: 28px; overflow-wrap: anywhere; }
  h2 { margin-bottom: 6px; }
  .two { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 480px), 1fr)); gap: 0 40px; }
  li, details { padding: 6px 0; border-top: 1px solid var(--line); }
  .statements { display: grid; grid-template-columns: max-content minmax(0, 1fr); column-gap: 12px; }
  .statements li { grid-column: 1 / -1; display: grid; grid-template-columns: subgrid; align-items: baseline; justify-items: start; }
  .mark { padding: 0 8px; border: 1px dashed var(--muted); border-radius: 10px; color: var(--muted); font-size: 11px; white-space: nowrap; }
  .solid { border: 1px solid var(--text); background: var(--text); color: var(--paper); font-weight: 600; }
  .cure p:first-child { font-weight: 600; }
  summary code { font-weight: 600; }
  summary { width: fit-content; cursor: pointer; }
  details[open] summary { margin-bottom: 6px; }
  .packages { margin-top: 8px; }
</style>
