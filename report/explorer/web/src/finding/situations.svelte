<!-- Two tests meet at one fault: was it the same situation? Callers and branch outcomes side by side, differences marked. -->
<script lang="ts">
  import type { Meeting, Situation } from '../api/answers';
  import { asWritten, shortName } from '../words/phrases';
  let { meeting }: { meeting: Meeting } = $props();

  const outcomes = (situation?: Situation) =>
    new Map(situation?.branches.map((branch) => [`${branch.function}:${branch.line}:${branch.condition}`, branch.taken]));
  const here = $derived(outcomes(meeting.occurred));
  const there = $derived(outcomes(meeting.injected));
  const sides = $derived([
    { title: 'As the effect', situation: meeting.occurred, other: there },
    { title: 'Where it was injected', situation: meeting.injected, other: here },
  ]);
</script>

<div class="sides">
  {#each sides as side (side.title)}
    <div>
      <h3>{side.title}</h3>
      {#if side.situation}
        <p class="muted">in <code>{side.situation.workload}</code>{#if side.situation.callers.length > 0}, called by <code>{side.situation.callers.map(shortName).join(' ← ')}</code>{/if}</p>
        <ul>
          {#each side.situation.branches as branch, i (i)}
            {const other = $derived(side.other.get(`${branch.function}:${branch.line}:${branch.condition}`))}
            <li class={{ differs: other !== undefined && other !== branch.taken }}>
              <span class="muted">line {branch.line}</span> <code>{asWritten(branch.condition)}</code> was <strong>{branch.taken ? 'true' : 'false'}</strong>
            </li>
          {:else}<li class="muted">No branch was recorded on the way.</li>{/each}
        </ul>
      {:else}<p class="muted">Not recorded.</p>{/if}
    </div>
  {/each}
</div>

<style>
  .sides { display: grid; grid-template-columns: 1fr 1fr; gap: 20px; }
  .sides > div { min-width: 0; }
  ul { margin-top: 4px; }
  li { padding: 1px 0; }
  .differs { box-shadow: -8px 0 var(--paper), -10px 0 var(--text); }
</style>
