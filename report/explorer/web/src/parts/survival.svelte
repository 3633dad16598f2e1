<!-- What the system of one soak survives. The server makes the table, as it does for the terminal and the reports. -->
<script lang="ts">
  import type { components } from '../api/schema';
  import Matrix from './matrix.svelte';

  let { survival }: { survival: components['schemas']['Survival'] } = $props();
  const table = $derived(survival.details);
  const MOST = 6; // Servers side by side.
  const servers = $derived((table.rows[0] ?? []).slice(1));
  const starts = $derived(servers.map((_, i) => i).filter((i) => i % MOST === 0));
</script>

<h2>{table.title}</h2>
<Matrix matrix={survival.matrix} />
<table>
  {#each starts as start (start)}
    <tbody>
      <tr><th scope="col">server</th>{#each servers.slice(start, start + MOST) as name, i (i)}<th scope="col">{name}</th>{/each}</tr>
      {#each table.rows.slice(1) as [label, ...cells], row (row)}
        <tr><th scope="row">{label}</th>{#each cells.slice(start, start + MOST) as cell, i (i)}<td>{cell}</td>{/each}</tr>
      {/each}
    </tbody>
  {/each}
  <tbody>
    {#each table.lines as line, i (i)}
      <tr><th scope="row">{line.label}</th><td colspan={Math.max(1, Math.min(MOST, servers.length))}>{line.text}</td></tr>
    {/each}
  </tbody>
</table>
{#if starts.length > 0}<p class="muted">A row “with a trigger” has the most stress with which the system recovered from a fault. With the stress after NOT, it did not.</p>{/if}

<style>
  h2 { margin-bottom: 8px; }
  p { margin-top: 8px; }
  table { width: 100%; border-collapse: collapse; }
  th, td { padding: 7px 18px 7px 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; overflow-wrap: anywhere; }
  th[scope='row'] { width: 200px; color: var(--muted); font-weight: normal; }
</style>
