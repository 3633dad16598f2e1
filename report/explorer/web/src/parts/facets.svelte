<!-- What a list can be narrowed to, with how many each choice has. -->
<script lang="ts">
  export interface Facet { name: string; title: string; values: { value: string; word: string; count: number }[] }
  let { facets, chosen, choose }: { facets: Facet[]; chosen: URLSearchParams; choose: (name: string, value: string) => void } = $props();
  const most = 7;
  let wide = $state<Record<string, boolean>>({});
</script>

<nav aria-label="Narrow the list">
  {#each facets.filter((facet) => facet.values.length > 1 || chosen.has(facet.name)) as facet (facet.name)}
    <section>
      <h3>{facet.title}</h3>
      {#each wide[facet.name] ? facet.values : facet.values.slice(0, most) as one (one.value)}
        <label class={{ empty: one.count === 0 }}>
          <input type="checkbox" checked={chosen.has(facet.name, one.value)} onchange={() => choose(facet.name, one.value)} />
          <span class="cut" title={one.word}>{one.word}</span><span class="muted">{one.count}</span>
        </label>
      {/each}
      {#if facet.values.length > most}
        <button class="quiet" onclick={() => { wide[facet.name] = !wide[facet.name]; }}>{wide[facet.name] ? 'Fewer' : `${facet.values.length - most} more`}</button>
      {/if}
    </section>
  {/each}
</nav>

<style>
  nav { display: flex; flex-direction: column; gap: 18px; }
  h3 { margin-bottom: 4px; color: var(--muted); font-weight: 550; }
  label { display: flex; align-items: center; gap: 8px; padding: 2px 0; cursor: pointer; }
  .cut { flex: 1; }
  .empty { opacity: 0.75; }
  button { height: 22px; padding: 0 4px; font-size: 12px; }
</style>
