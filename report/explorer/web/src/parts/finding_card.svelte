<!-- A few findings below each other. -->
<script lang="ts">
  import type { FindingRow } from '../api/answers';
  import Row from './finding_row.svelte';
  let { rows }: { rows: { finding: FindingRow; note?: string }[] } = $props();
</script>

<div class="card">{#each rows as row (row.finding)}<div class="finding"><Row {...row} /></div>{/each}</div>

<style>
  .finding { height: 54px; }
  .finding:last-child :global(.row) { border-bottom: 0; }
</style>
