<!-- All findings: confirmed first. Filter, choose several, decide. -->
<script lang="ts" module>
  let lastOpened = '';  // Where the reader was, for the way back.
</script>

<script lang="ts">
  import { api, type FindingRow } from '../api/answers';
  import Decision from '../finding/decision.svelte';
  import FacetList, { type Facet } from '../parts/facets.svelte';
  import Row from '../parts/finding_row.svelte';
  import VirtualList from '../parts/virtual_list.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { useKeys } from '../state/keys.svelte';
  import { href, route } from '../state/route.svelte';
  import { filterOf, isOfLog } from '../words/filter';
  import { decisions, headlineOfRow, inOrder, nouns, plain, queryOfRow, standingOf, statuses, tests, verdictMeanings, verdicts, type Standing } from '../words/phrases';
  import { plural } from '../words/units';

  const answer = answerOf(api.findings);
  const overview = answerOf(api.overview);
  const all = $derived(answer.value?.findings ?? []);
  let ticked = $state.raw(new Set<string>());
  let dialog = $state<HTMLDialogElement>();
  let deciding = $state(false);
  let search = $state<HTMLInputElement>();

  const folder = (file = '') => file.split('/').slice(0, -1).join('/') || file;
  const faultsOf = (row: FindingRow) => (row.soak?.repair ? [row.soak.repair, ...row.faults] : row.faults);
  // What a finding has of each facet.
  const traits: Record<string, { title: string; of: (row: FindingRow) => string[]; word: (value: string) => string }> = {
    verdict: { title: 'Verdict', of: (row) => [standingOf(row)], word: (value) => verdicts[value as Standing] },
    soak: { title: 'In soak trials', of: (row) => (row.test ? [row.test] : []), word: (value) => tests[value as keyof typeof tests] },
    status: { title: 'Against the baseline file', of: (row) => (row.status ? [row.status] : []), word: (value) => statuses[value as keyof typeof statuses] },
    decision: { title: 'Decision', of: (row) => [row.triage?.expired ? 'expired' : row.triage?.state ?? 'open'], word: (value) => decisions[value as keyof typeof decisions] ?? 'Expired' },
    kind: { title: 'Kind of fault', of: (row) => faultsOf(row).map((fault) => fault.kind), word: (value) => nouns[value as keyof typeof nouns] },
    in: { title: 'Folder', of: (row) => faultsOf(row).map((fault) => folder(fault.file)), word: (value) => value },
    test: { title: 'Test', of: (row) => row.workloads, word: (value) => value },
  };
  const textOf = (row: FindingRow) =>
    [row.id, row.fingerprint, plain(headlineOfRow(row)), row.story, ...row.workloads, ...faultsOf(row).flatMap((fault) => [fault.function, fault.file, fault.text]), ...(row.log ?? [])].join(' ').toLowerCase();
  const texts = $derived(new Map(all.map((row) => [row, textOf(row)])));

  const filter = $derived(filterOf(route.query.get('q') ?? ''));
  const isOutage = $derived(isOfLog(route.query.get('q') ?? ''));
  const found = $derived(all.filter((row) => filter(texts.get(row) ?? '') || row.log?.some(isOutage)));
  const fits = (row: FindingRow, name: string) => !route.query.has(name) || (traits[name]?.of(row) ?? []).some((value) => route.query.has(name, value));
  const names = Object.keys(traits);
  const shown = $derived(inOrder(found.filter((row) => names.every((name) => fits(row, name)))));
  // With a heading before the first of each standing.
  const lines = $derived(shown.flatMap((row, i): (FindingRow | Standing)[] => (i > 0 && standingOf(row) === standingOf(shown[i - 1]!) ? [row] : [standingOf(row), row])));
  // Counts of a facet heed all other facets, so that each choice tells what it would give.
  const facets = $derived(names.map((name): Facet => {
    const counts = new Map<string, number>();
    for (const row of all) for (const value of traits[name]!.of(row)) counts.set(value, 0);
    for (const row of found)
      if (names.every((other) => other === name || fits(row, other))) for (const value of new Set(traits[name]!.of(row))) counts.set(value, (counts.get(value) ?? 0) + 1);
    const values = [...counts].map(([value, count]) => ({ value, word: traits[name]!.word(value), count }));
    return { name, title: traits[name]!.title, values: name === 'verdict' ? values : values.sort((a, b) => b.count - a.count) };
  }));

  // A row that a search hides must not be decided unseen.
  const picked = $derived(new Set(shown.map((row) => row.id).filter((id) => ticked.has(id))));
  let cursor = $state(-1);
  $effect(() => { if (cursor < 0 && shown.length > 0) cursor = Math.max(0, shown.findIndex((row) => row.id === lastOpened)); });
  const current = $derived(shown[Math.min(cursor, shown.length - 1)]);

  function query(change: (parameters: URLSearchParams) => void) {
    const parameters = new URLSearchParams(route.query);
    change(parameters);
    cursor = 0;
    route.adjust(Object.fromEntries([...new Set(parameters.keys())].map((name) => [name, parameters.getAll(name)])));
  }
  const choose = (name: string, value: string) =>
    query((parameters) => (parameters.has(name, value) ? parameters.delete(name, value) : parameters.append(name, value)));
  const pick = (id: string) => { const next = new Set(picked); if (!next.delete(id)) next.add(id); ticked = next; };
  const open = () => { if (current) { lastOpened = current.id; route.go(href(`findings/${current.id}`, queryOfRow(current))); } };
  function decideAll() {
    if (picked.size === 0 && current) ticked = new Set([current.id]);
    if (picked.size === 0) return;
    deciding = true;
    dialog?.showModal();
  }

  useKeys('List', [
    { keys: ['j', 'ArrowDown'], text: 'Next', run: () => { cursor = Math.min(shown.length - 1, cursor + 1); } },
    { keys: ['k', 'ArrowUp'], text: 'Previous', run: () => { cursor = Math.max(0, cursor - 1); } },
    { keys: ['Enter', 'o'], text: 'Open', run: open },
    { keys: ['x'], text: 'Choose', run: () => current && pick(current.id) },
    { keys: ['a'], text: 'Choose all that are shown', run: () => { ticked = shown.every((row) => picked.has(row.id)) ? new Set() : new Set(shown.map((row) => row.id)); } },
    { keys: ['t'], text: 'Decide', run: decideAll },
    { keys: ['/'], text: 'Search', run: () => search?.focus() },
    { keys: ['Escape'], text: 'Choose none', run: () => { ticked = new Set(); } },
  ]);
</script>

{#if answer.problem && !answer.value}
  <p class="problem">{answer.problem}</p>
{:else if answer.value}
  <div class="screen">
    <aside><FacetList {facets} chosen={route.query} {choose} /></aside>
    <section>
      <header>
        <h1 class="hidden">Findings</h1>
        <input type="search" bind:this={search} value={route.query.get('q') ?? ''} oninput={(event) => { const text = event.currentTarget.value; query((parameters) => (text ? parameters.set('q', text) : parameters.delete('q'))); }}
               placeholder="Function, file, test, or a line of a log" aria-label="Search the findings" />
        {#if picked.size > 0}
          <button class="strong" onclick={decideAll}>Decide about {picked.size}</button>
          <button class="quiet" onclick={() => { ticked = new Set(); }}>Choose none</button>
        {:else}<span class="muted" role="status">{shown.length === all.length ? plural(all.length, 'finding') : `${shown.length} of ${plural(all.length, 'finding')}`}</span>{/if}
      </header>
      {#if shown.length > 0}
        <VirtualList items={lines} heightOf={(line) => (typeof line === 'string' ? 34 : 54)} label="Findings" cursor={current && cursor > 0 ? lines.indexOf(current) : 0}
                     follow={(index) => { cursor = shown.findIndex((row) => row === lines[index]); }}>
          {#snippet row(line: FindingRow | Standing)}
            {#if typeof line === 'string'}<h2><strong>{verdicts[line]}</strong> <span class="muted">{verdictMeanings[line]}</span></h2>
            {:else}<Row finding={line} current={line === current} picked={picked.has(line.id)} pick={() => pick(line.id)} />{/if}
          {/snippet}
        </VirtualList>
      {:else if all.length > 0}<p class="problem">No finding fits. <button onclick={() => route.adjust({})}>Show all {all.length}</button></p>
      {:else}<p class="problem">Nothing found so far. <code>csnake run</code> looks further; <a href={href('health')}>Left out</a> lists what was left out.</p>{/if}
    </section>
  </div>
  <dialog bind:this={dialog} onclose={() => { deciding = false; }} aria-label="Decide">
    <h2>{plural(picked.size, 'finding')}</h2>
    {#if deciding}
      <Decision decisions={Object.fromEntries(all.filter((row) => picked.has(row.id)).map((row) => [row.id, row.triage]))} readOnly={overview.value?.read_only ?? true}
                done={() => { dialog?.close(); ticked = new Set(); }} />
    {/if}
    <button class="quiet" onclick={() => dialog?.close()}>Cancel</button>
  </dialog>
{/if}

<style>
  .screen { display: grid; grid-template: minmax(0, 1fr) / 212px minmax(0, 1fr); height: calc(100vh - 48px); }
  aside { overflow-y: auto; padding: 18px 16px 24px 24px; }
  section { display: flex; flex-direction: column; min-width: 0; border-left: 1px solid var(--line); background: var(--surface); }
  header { display: flex; align-items: center; gap: 12px; overflow: hidden; scrollbar-gutter: stable; padding: 10px 14px; border-bottom: 1px solid var(--line); }
  header input { max-width: 420px; }
  header .muted { margin-left: auto; }
  section h2 { display: flex; align-items: center; gap: 8px; height: 100%; padding: 0 14px; border-bottom: 1px solid var(--line); background: var(--paper); font-size: 12px; font-weight: 400; }
  section h2 strong { font-weight: 620; }
  dialog { width: 400px; }
  dialog h2 { margin-bottom: 10px; }
  dialog > button { margin-top: 8px; width: 100%; justify-content: center; }
</style>
