<!-- Lines of source with one of them marked. -->
<script lang="ts">
  import { api, isSaved, type Site, type Source } from '../api/answers';
  import { placeOf } from '../words/phrases';
  import { colourLines } from '../words/source';

  let { site, mark, context = 6, accent = false }: { site: Omit<Site, 'kind'>; mark: string; context?: number; accent?: boolean } = $props();
  let wider = $state.raw<Source>();
  let problem = $state('');
  const source = $derived(wider ?? site.source);
  const shown = $derived.by(() => {
    if (!source) return [];
    const from = wider ? source.first_line : Math.max(source.first_line, (site.line ?? 1) - context);
    const lines = wider ? source.lines : source.lines.slice(from - source.first_line, from - source.first_line + 2 * context + 1);
    return colourLines(lines).map((html, i) => ({ number: from + i, html }));
  });

  async function more() {
    try {
      wider = await api.source(site.site, 40);
    } catch (error) {
      problem = (error as Error).message;
    }
  }
</script>

<figure class={['source card', { effect: accent }]}>
  <figcaption>
    <span class="cut" title={placeOf(site)}>{placeOf(site)}</span>
    {#if mark}<strong>{mark}</strong>{/if}
    {#if source?.changed}<span class="muted" title="The file is newer than the campaign: lines may have moved.">changed since</span>{/if}
    {#if source && !isSaved && !wider}<button class="quiet" onclick={more}>More lines</button>{/if}
    {#if wider}<button class="quiet" onclick={() => { wider = undefined; }}>Fewer lines</button>{/if}
  </figcaption>
  {#if source}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls sideways) -->
    <div class="lines" role="region" aria-label="Source of {placeOf(site)}" tabindex="0">
      <table><tbody>
        {#each shown as line (line.number)}
          <tr class={{ marked: line.number === site.line }}>
            <td class="number">{line.number}</td>
            <!-- eslint-disable-next-line svelte/no-at-html-tags (escaped by highlight.js) -->
            <td class="text">{@html line.html || ' '}</td>
          </tr>
        {/each}
      </tbody></table>
    </div>
  {:else}
    <p class="missing muted">{site.text ? `${site.text} — ` : ''}{site.source_missing ?? 'No source is stored with this answer.'}</p>
  {/if}
  {#if problem}<p class="missing">{problem}</p>{/if}
</figure>

<style>
  .source { min-width: 0; overflow: hidden; }
  figcaption { display: flex; align-items: center; gap: 8px; height: 30px; padding: 0 4px 0 12px; border-bottom: 1px solid var(--line); font: 11.5px var(--mono); }
  figcaption .cut { flex: 0 1 auto; }
  figcaption button { margin-left: auto; height: 22px; font: 12px var(--sans); }
  .lines { overflow-x: auto; padding: 6px 0; }
  table { border-collapse: collapse; min-width: 100%; font: 12px/1.55 var(--mono); }
  td { padding: 0; white-space: pre; }
  .number { width: 1%; min-width: 44px; padding: 0 12px 0 10px; text-align: right; color: var(--muted); user-select: none; }
  .text { padding-right: 16px; tab-size: 4; }
  .marked td { background: var(--hover); }
  .marked .number { color: var(--text); font-weight: 600; box-shadow: inset 3px 0 var(--text); }
  .effect .marked td { background: var(--accent-soft); }
  .effect .marked .number { color: var(--accent); box-shadow: inset 3px 0 var(--accent); }
  strong { flex: none; padding: 0 8px; font: 600 12px var(--sans); }
  .effect strong { color: var(--accent); }
  .missing { padding: 12px; }
</style>
