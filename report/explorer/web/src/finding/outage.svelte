<!-- What the ablations say about an outage: the line to fix beside the extra work, or what persists. -->
<script lang="ts">
  import type { Account, Site, Soak } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import Source from '../parts/source.svelte';
  import { href } from '../state/route.svelte';
  import { capital, marked } from '../words/phrases';

  let { account, soak, siteFor }: { account: Account; soak: Soak; siteFor: (site: string) => Site | undefined } = $props();
  const most = 6;
  const line = $derived(siteFor(soak.prevented_by?.[0]?.site ?? ''));
  const retry = $derived(siteFor(soak.retry?.site ?? ''));
  const work = $derived(siteFor(soak.work?.[0]?.site ?? ''));
  const lists = $derived((line
    ? [{ title: 'The outage also needs', entries: account.also_necessary }]
    : [{ title: 'These keep occurring', entries: account.failures }, { title: 'The extra work', entries: account.work }]
  ).filter((list) => list.entries.length > 0));
</script>

<p><Phrase phrase={marked(`${account.symptom} ${account.cause}`)} /></p>
{#if line}
  <p><Phrase phrase={marked(account.round)} /></p>
  <div class="sources">
    <Source site={line} mark="The line to fix" context={3} accent />
    {#if retry}<Source site={retry} mark="The retry" context={3} />{/if}
    {#if work && !work.activity && work !== retry}<Source site={work} mark="The extra work" context={3} />{/if}
  </div>
{/if}
{#each lists as list (list.title)}
  <h2>{list.title}</h2>
  <ul>
    {#each list.entries.slice(0, most) as entry, i (i)}
      <li><a href={href(`sites/${entry.site}`)}><Phrase phrase={capital(marked(entry.words))} /></a></li>
    {/each}
    {#if list.entries.length > most}<li class="muted">and {list.entries.length - most} more</li>{/if}
  </ul>
{/each}

<style>
  p { margin-top: 8px; max-width: 110ch; font-size: 14px; line-height: 1.6; overflow-wrap: anywhere; }
  .sources { display: grid; gap: 12px; margin-top: 16px; }
  h2 { margin: 16px 0 4px; font-size: 13px; }
  li { padding: 2px 0; overflow-wrap: anywhere; }
</style>
