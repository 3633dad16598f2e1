<!-- What the system of one soak survives. The server makes the table, as it does for the terminal and the reports. -->
<script lang="ts">
  import type { components } from '../api/schema';

  let { table }: { table: components['schemas']['Survival']['table'] } = $props();
  const servers = $derived(table.rows[0] ?? []);
</script>

<h2>{table.title}</h2>
<table>
  {#if servers.length > 0}<thead><tr>{#each servers as name, i (i)}<th scope="col">{name}</th>{/each}</tr></thead>{/if}
  <tbody>
    {#each table.rows.slice(1) as [label, ...cells], row (row)}
      <tr><th scope="row">{label}</th>{#each cells as cell, i (i)}<td>{cell}</td>{/each}</tr>
    {/each}
    {#each table.lines as line, i (i)}
      <tr><th scope="row">{line.label}</th><td colspan={Math.max(1, servers.length - 1)}>{line.text}</td></tr>
    {/each}
  </tbody>
</table>

<style>
  h2 { margin-bottom: 8px; }
  table { width: 100%; border-collapse: collapse; }
  th, td { padding: 7px 18px 7px 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; overflow-wrap: anywhere; }
  tbody th { width: 200px; color: var(--muted); font-weight: normal; }
</style>
