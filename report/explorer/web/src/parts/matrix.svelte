<!-- The resilience matrix of one soak. The server makes it, as it does for the terminal and the reports. -->
<script lang="ts">
  import type { components } from '../api/schema';
  import { href } from '../state/route.svelte';

  // `foreign`: it is of another campaign, whose trials have no pages here.
  // `before` is the matrix of an earlier campaign, with the same rows and columns.
  type Matrix = components['schemas']['Survival']['matrix'];
  let { matrix, foreign = false, before }: { matrix: Matrix; foreign?: boolean; before?: Matrix } = $props();

  const isSlower = (row: number, column: number) =>
    matrix.rows[row]?.cells[column]?.times_ms?.some((ms, i) => ms > (before?.rows[row]?.cells[column]?.clearly_longer_ms?.[i] ?? Infinity));
</script>

{#if matrix.rows.length > 0}
  <table>
    <thead><tr><th scope="col">fault</th>{#each matrix.victims as victim, i (i)}<th scope="col">{victim}</th>{/each}</tr></thead>
    <tbody>
      {#each matrix.rows as row, r (r)}
        <tr>
          <th scope="row">{row.fault}</th>
          {#each row.cells as cell, i (i)}
            <td class={cell?.verdict === 'recovered' && (cell.note || isSlower(r, i)) ? 'noted' : cell?.verdict}>
              {#if cell && foreign}<strong>{cell.words}</strong> {cell.times}
              {:else if cell}
                <a href={href(`trials/${cell.trials[0]}`)}><strong>{cell.words}</strong> {cell.times}</a>
                {#each cell.trials.slice(1) as trial, k (k)}<a class="more" href={href(`trials/${trial}`)} aria-label="Trial {k + 2}">{k + 2}</a>{/each}
              {:else}<span class="muted">not tried</span>{/if}
              {#if isSlower(r, i)}<br /><strong>clearly longer</strong>{/if}
              {#if cell?.note}<br />{cell.note}{/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  <ul class="muted" aria-label="Legend">
    <li><i class="recovered"></i>recovered</li>
    <li><i class="noted"></i>not confirmed, or recovered with a note</li>
    <li><i class="failed"></i>failed</li>
    <li><i></i>not tried: nothing is known</li>
  </ul>
  <p class="muted">These trials had no stress. Each cell has the downtime (below half of the usual health), and then the recovery time after the fault.{foreign ? '' : ' It links to its trials.'}</p>
{/if}

<style>
  table { width: 100%; table-layout: fixed; border-collapse: collapse; }
  th, td { padding: 7px 12px; border: 1px solid var(--line); text-align: left; overflow-wrap: anywhere; }
  th[scope='row'] { width: 18%; font-weight: normal; }
  a { color: var(--text); text-decoration: none; }
  a:hover, .more { text-decoration: underline; }
  .more { display: inline-block; min-width: 24px; text-align: center; }
  .recovered { background: #2da44e26; }
  .unconfirmed, .noted { background: #d4a72c40; }
  .failed { background: #e5484d40; }
  ul { display: flex; flex-wrap: wrap; gap: 0 18px; margin-top: 8px; }
  i { display: inline-block; width: 12px; height: 12px; margin-right: 6px; border: 1px solid var(--edge); vertical-align: -1px; }
  p { margin: 2px 0 16px; }
</style>
