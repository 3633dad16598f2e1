<!-- The matrices of two campaigns side by side, soak by soak. Both get the same rows and columns, so a cell has the same place in each. -->
<script lang="ts">
  import type { Survival } from '../api/answers';
  import Matrix from './matrix.svelte';

  let { ours, theirs, name }: { ours: Survival[]; theirs: Survival[]; name: string } = $props();
  const unique = (names: string[]) => [...new Set(names)];

  // The title names the soak and its settings.
  const pairs = $derived(unique([...ours, ...theirs].map((one) => one.table.title)).map((title) => {
    const sides = [theirs, ours].map((all) => all.find((one) => one.table.title === title)?.matrix);
    const victims = unique([...sides].reverse().flatMap((side) => side?.victims ?? []));
    const faults = unique([...sides].reverse().flatMap((side) => side?.rows.map((row) => row.fault) ?? []));
    const cellOf = (side: Survival['matrix'], fault: string, victim: string) => side.rows.find((row) => row.fault === fault)?.cells[side.victims.indexOf(victim)] ?? null;
    return { title, faults, matrices: sides.map((side) => side && { victims, rows: faults.map((fault) => ({ fault, cells: victims.map((victim) => cellOf(side, fault, victim)) })) }) };
  }).filter((pair) => pair.faults.length > 0));
</script>

{#each pairs as { title, matrices } (title)}
  <div class="pair">
    <h2>{title}</h2>
    {#each matrices as matrix, i (i)}
      <div>
        <h3>{i === 0 ? name : 'This campaign'}</h3>
        {#if matrix}<Matrix {matrix} foreign={i === 0} before={i === 0 ? undefined : matrices[0]} />{:else}<p class="muted">It has no trial of this soak.</p>{/if}
      </div>
    {/each}
  </div>
{/each}

<style>
  .pair { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 6px 24px; margin-top: 22px; }
  .pair :global(td) { height: 54px; }  /* Two lines, so that the rows of both sides line up. */
  h2 { grid-column: 1 / -1; }
  h3 { margin-bottom: 6px; overflow-wrap: anywhere; }
</style>
