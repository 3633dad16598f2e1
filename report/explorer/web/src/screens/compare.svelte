<!-- This campaign beside what the project knew, or beside another one: a file that `csnake cycles --json` wrote elsewhere. It never leaves this page. -->
<script lang="ts" module>
  import type { FindingRow, Survival } from '../api/answers';
  import { recall, remember } from '../state/session';
  let other = $state.raw(recall<{ name: string; campaign: string; findings: FindingRow[]; survival: Survival[] }>('comparison'));
</script>

<script lang="ts">
  import { api, type Cycle, type Soak, type Verdict } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import FindingCard from '../parts/finding_card.svelte';
  import MatrixPairs from '../parts/matrix_pairs.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { marked, standingOf, verdicts } from '../words/phrases';
  import { plural } from '../words/units';

  interface Stored { campaign?: string; survival?: Partial<Survival>[]; clusters?: { id: string; verdict: Verdict; doubtful?: boolean; rank: number; story: string; cycles: Cycle[]; soak?: Soak }[] }
  interface Group { title: string; text?: string; rows: { finding: FindingRow; note?: string }[]; gone?: { id: string; story: string }[] }
  const list = answerOf(api.findings);
  const overview = answerOf(api.overview);
  let problem = $state('');
  let over = $state(false);

  const here = $derived(list.value?.findings ?? []);
  const gone = $derived(list.value?.gone ?? []);
  const hasBaseline = $derived(list.value?.baseline !== undefined);
  const times = $derived([
    { title: 'Clearly longer', lines: list.value?.baseline?.slower ?? [] }, { title: 'Measured on one side only', lines: list.value?.baseline?.one_sided ?? [] },
  ].filter(({ lines }) => lines.length > 0));
  const groups = $derived(other ? besideOther(here, other.findings, other.name) : besideBaseline());

  function besideBaseline(): Group[] {
    const rows = (status: string) => here.filter((row) => row.status === status).map((finding) => ({ finding, note: '' }));
    const lost = (status: string) => gone.filter((one) => one.status === status);
    return [
      { title: 'New', rows: rows('new') },
      { title: 'Repaired', text: 'Looked for again, and not found.', rows: [], gone: lost('fixed') },
      { title: 'Not checked', text: 'What shows them was not tried in this campaign.', rows: [], gone: lost('not-checked') },
      { title: 'Known', rows: rows('known') },
    ];
  }

  function besideOther(ours: FindingRow[], theirs: FindingRow[], name: string): Group[] {
    const there = new Map([...theirs].reverse().map((row) => [row.id, row])), ids = new Set(ours.map((row) => row.id));
    // What the other one says, where it says something else.
    const note = (row: FindingRow) => { const before = there.get(row.id); return before && !row.outage && standingOf(before) !== standingOf(row) ? `There: ${verdicts[standingOf(before)].toLowerCase()}` : ''; };
    return [
      { title: 'Only in this campaign', rows: ours.filter((row) => !there.has(row.id)).map((finding) => ({ finding })) },
      { title: `Only in ${name}`, rows: [], gone: theirs.filter((row) => !ids.has(row.id)) },
      { title: 'In both', rows: ours.filter((row) => there.has(row.id)).map((finding) => ({ finding, note: note(finding) })) },
    ];
  }

  const hasMatrix = (soak: Partial<Survival>): soak is Survival =>
    typeof soak.table?.title === 'string' && Array.isArray(soak.matrix?.victims) && Array.isArray(soak.matrix.rows) && soak.matrix.rows.every((row) => Array.isArray(row.cells));

  async function read(file: File | undefined) {
    if (!file) return;
    try {
      const stored = JSON.parse(await file.text()) as Stored;
      if (!stored.clusters) throw new Error('it has no findings');
      const survival = (stored.survival ?? []).filter(hasMatrix);
      problem = survival.length < (stored.survival?.length ?? 0) ? `${file.name} has soaks without a matrix, as releases before the matrix wrote them. Write it again with: csnake cycles --json > findings.json` : '';
      other = { name: file.name, campaign: stored.campaign ?? '', survival, findings: stored.clusters.map((one) => ({
        id: one.id, fingerprint: one.cycles[0]?.fingerprint ?? '', verdict: one.verdict, doubtful: one.doubtful, rank: one.rank, story: one.story, faults: one.cycles[0]?.faults ?? [],
        workloads: [...new Set(one.cycles[0]?.edges.flatMap((edge) => edge.workload ?? []))] })) };
      if (!remember('comparison', other)) problem ||= 'The browser cannot store this comparison, so a reload closes it.';
    } catch (error) {
      problem = `${file.name} cannot be read as findings (${(error as Error).message}). Make one with: csnake cycles --json > findings.json`;
    }
  }
</script>

<article class="page">
  <h1>{other ? `This campaign beside ${other.name}` : hasBaseline ? 'This campaign beside the baseline file' : 'Compare with another campaign'}</h1>
  <p class="lead muted">{#if other}{overview.value?.campaign} beside {other.campaign}, which has {plural(other.findings.length, 'finding')}. What only one of them has may not have been looked for in the other.
    {:else if !hasBaseline}There is no baseline file yet; <code>csnake baseline init</code> writes down what is known now.{/if}</p>
  <label class={['drop card', { over }]} ondragover={(event) => { event.preventDefault(); over = true; }} ondragleave={() => { over = false; }}
         ondrop={(event) => { event.preventDefault(); over = false; void read(event.dataTransfer?.files[0]); }}>
    <span>To see another campaign beside this one, drop here what <code>csnake cycles --json</code> wrote there</span>
    <input type="file" accept=".json,application/json" class="hidden" onchange={(event) => read(event.currentTarget.files?.[0])} />
    <span class="button">Choose a file</span>
  </label>
  {#if other}<p><button class="quiet" onclick={() => { other = undefined; remember('comparison', other); }}>{hasBaseline ? 'Back to the baseline file' : 'Close it'}</button></p>{/if}
  {#if problem}<p role="alert">{problem}</p>{/if}
  {#if other}<MatrixPairs ours={overview.value?.survival ?? []} theirs={other.survival} name={other.name} />{/if}
  {#each other ? [] : times as { title, lines } (title)}
    <section><h2>{title}</h2><ul class="card">{#each lines as line, i (i)}<li><span><Phrase phrase={marked(line)} /></span></li>{/each}</ul></section>
  {/each}
  {#if list.value && other && here.length + other.findings.length === 0}<p class="muted">Neither campaign has a finding.</p>
  {:else if list.value && (other || hasBaseline)}
    {#each groups as group (group.title)}
      <section>
        <header><h2>{group.title} <span class="muted">{group.rows.length + (group.gone?.length ?? 0)}</span></h2>{#if group.text && group.gone?.length}<span class="muted">{group.text}</span>{/if}</header>
        {#if group.rows.length > 0}<FindingCard rows={group.rows} />{/if}
        {#if group.gone?.length}<ul class="card">{#each group.gone as one, i (i)}<li><span><Phrase phrase={marked(one.story)} /></span> <code class="muted">{one.id}</code></li>{/each}</ul>{/if}
      </section>
    {/each}
  {/if}
</article>

<style>
  .lead { margin-top: 4px; }
  .drop { position: relative; overflow: hidden; display: flex; align-items: center; justify-content: space-between; gap: 16px; margin: 14px 0 8px; padding: 10px 12px 10px 16px; border-style: dashed; border-color: var(--edge); cursor: pointer; }
  .over { background: var(--hover); }
  .drop:focus-within .button { outline: 2px solid var(--text); outline-offset: 2px; }
  section { margin-top: 22px; }
  h2 { margin-bottom: 8px; }
  header { display: flex; align-items: baseline; gap: 10px; }
  li { display: flex; justify-content: space-between; gap: 16px; padding: 8px 14px; border-bottom: 1px solid var(--line); }
  li:last-child { border-bottom: 0; }
</style>
