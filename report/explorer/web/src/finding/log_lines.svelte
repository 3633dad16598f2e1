<!-- Log lines that repeat while the system is down: is this the outage that we had in March? -->
<script lang="ts">
  import type { Soak } from '../api/answers';
  import { filterOf, isOfLog } from '../words/filter';
  import { rise } from '../words/units';
  let { lines }: { lines: NonNullable<Soak['log']> } = $props();
  let search = $state('');
  const shown = $derived.by(() => { const fits = filterOf(search), isThis = isOfLog(search); return lines.filter((line) => fits(line.text.toLowerCase()) || isThis(line.text)); });
</script>

<div class="log">
  <header><h3>In the logs while it is down</h3><span class="muted"># stands for any number.</span><input type="search" bind:value={search} placeholder="Paste a line of an outage that you had" aria-label="Search the log lines" /></header>
  <ul class="card">
    {#each shown.slice(0, 20) as line, i (i)}<li><span class="muted">{rise(line.before ?? 0, line.after ?? 0)}</span><code>{line.text}</code></li>
    {:else}<li class="muted">No line fits.</li>{/each}
  </ul>
</div>

<style>
  .log { margin-top: 20px; }
  header { display: flex; align-items: center; gap: 16px; margin-bottom: 6px; }
  input { max-width: 340px; }
  ul { padding: 6px 12px; }
  li { display: grid; grid-template-columns: 170px 1fr; padding: 2px 0; }
</style>
