<!-- What the system of one soak survives. The server makes the table, as it does for the terminal and the reports. -->
<script lang="ts">
  import type { components } from '../api/schema';
  import Phrase from '../marks/phrase.svelte';
  import { marked } from '../words/phrases';
  import Matrix from './matrix.svelte';

  let { survival }: { survival: components['schemas']['Survival'] } = $props();
  const table = $derived(survival.details);
  const MOST = 6; // Servers side by side.
  const servers = $derived((table.rows[0] ?? []).slice(1));
  const starts = $derived(servers.map((_, i) => i).filter((i) => i % MOST === 0));
  const untried = $derived(survival.not_tried ?? []);
  const kinds = $derived([...new Set(untried.flatMap((one) => one.what))]);
  const KINDS = 3; // In the summary of what was not tried.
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
      <tr>
        <th scope="row">{line.label}</th>
        <td colspan={Math.max(1, Math.min(MOST, servers.length))}>
          {#if line.label === 'not tried' && untried.length > 0}
            <details>
              <summary>{kinds.slice(0, KINDS).join(', ')}{kinds.length > KINDS ? ` and ${kinds.length - KINDS} more` : ''}: where and why</summary>
              <ul>
                {#each untried as { what, servers: where, why }, k (k)}
                  <li><strong>{what.join(', ')}</strong>{where.length > 0 ? ` of ${where.join(', ')}` : ''}: <Phrase phrase={marked(why)} /></li>
                {/each}
              </ul>
            </details>
          {:else}<Phrase phrase={marked(line.text)} />{/if}
        </td>
      </tr>
    {/each}
  </tbody>
</table>
{#if starts.length > 0}<p class="muted">A row “with a trigger” has the most stress with which the system recovered from a fault. With the stress after NOT, it did not.</p>{/if}

<style>
  h2 { margin-bottom: 8px; }
  p, li { margin-top: 8px; }
  summary { width: fit-content; cursor: pointer; }
  strong { font-weight: 550; }
  table { width: 100%; border-collapse: collapse; }
  th, td { padding: 7px 18px 7px 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; overflow-wrap: anywhere; }
  th[scope='row'] { width: 200px; color: var(--muted); font-weight: normal; }
</style>
