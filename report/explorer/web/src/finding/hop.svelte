<!-- One step of the loop: what was done, what followed, in which test, how surely. -->
<script lang="ts">
  import type { Dose, Fault, Kind, Meeting, Site } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import Command from '../parts/command.svelte';
  import RunsDots from '../parts/runs_dots.svelte';
  import Source from '../parts/source.svelte';
  import { href } from '../state/route.svelte';
  import { hopPhrase, isOnlyNearer, isStructural, nouns, phraseOf } from '../words/phrases';
  import { count, percent, span } from '../words/units';
  import type { Hop } from './ring';
  import Situations from './situations.svelte';

  interface Props { hop: Hop; number: number; fingerprint: string; siteOf: (fault: Fault) => Site; meeting?: Meeting; chosen: boolean }
  let { hop, number, fingerprint, siteOf, meeting, chosen }: Props = $props();

  const edge = $derived(hop.edge);
  const structural = $derived(isStructural(edge.type));
  const onlyNearer = $derived(isOnlyNearer(edge));
  const grows = $derived(edge.type.startsWith('S+'));
  const done: Record<Kind, string> = {
    delay: 'made slow', throw: 'made to throw', error_return: 'made to return this', library_error: 'made to fail', negation: 'flipped', detector: 'made to fire',
  };
  const followed: Record<Kind, string> = {
    delay: 'runs more often', throw: 'throws', error_return: 'is returned', library_error: 'fails', negation: 'answers otherwise', detector: 'fires',
  };
  const doseText = (dose?: Dose) =>
    dose?.delay_ms ? `${span(dose.delay_ms)} an iteration, ${span(dose.total_ms ?? 0)} in all` : (dose?.hits ?? 1) > 1 ? `${dose?.hits} times in a row` : '';
  const dose = $derived(doseText(edge.dose));
  const enough = $derived(doseText(edge.shortest_dose));
  const mean = (value = 0) => (value >= 100 ? count(Math.round(value)) : String(Number(value.toPrecision(3))));
  const gain = $derived(edge.gain && edge.gain.mid > 0 ? `gain ${mean(edge.gain.mid)}${edge.gain.high !== null && edge.gain.high > edge.gain.low ? ` (${mean(edge.gain.low)} to ${mean(edge.gain.high)})` : ''}` : '');
</script>

<li class={['hop', { chosen }]} id="hop-{hop.index}">
  <header>
    <span class="number">{number}</span>
    <h3><Phrase phrase={hopPhrase(edge.type, hop.cause, hop.effect, onlyNearer)} /></h3>
    {#if !structural}<Command text="csnake repro {fingerprint.slice(0, 8)}/{hop.index}" />{/if}
  </header>
  {#if structural}
    <p class="muted">
      {#if edge.type === 'PRED'}Both places ask the same question, so they get the same answer. Nothing was injected.
      {:else}Follows from how the loops lie in each other, as seen in <code>{edge.workload}</code>. Nothing was injected.{/if}
    </p>
  {:else}
    <p class="evidence">
      <span>Test <a href={href('runs', { q: edge.workload })}><code>{edge.workload}</code></a></span>
      {#if edge.injected}<RunsDots text={edge.injected} label="runs with the {nouns[hop.cause.kind]}" accent />{/if}
      {#if edge.plain}<RunsDots text={edge.plain} label="without it" />{/if}
      {#if grows || (edge.plain_mean ?? 0) > 0}
        <span>{mean(edge.injected_mean)} {grows ? 'iterations' : 'times'} a run instead of {mean(edge.plain_mean)}</span>
      {/if}
      {#if dose}<span class="muted">{edge.dose?.delay_ms ? 'Delay:' : 'Injected'} {dose}{enough && enough !== dose ? `; ${enough} is enough` : ''}</span>{/if}
      {#if edge.server}<span class="muted">in server {edge.server}, after its start-up</span>{/if}
      {#if gain}<span class="muted" title="What one unit of the cause makes of the effect: seconds of delay, times of an error. The range is over the runs.">{gain}</span>{/if}
      {#if edge.q !== undefined}<span class="muted" title="Share of false ones that must be expected among all effects at least as clear as this one">q {edge.q.toPrecision(2)}</span>{/if}
    </p>
    {#if edge.tipping}
      <p class="evidence">
        A delay of {span(edge.tipping.dose_ms)} cut its headroom by {percent(1 - edge.tipping.least_headroom / edge.tipping.usual_headroom)},
        so with the settings of this test it fires at about {span(edge.tipping.fires_at_ms)} (extrapolated).
      </p>
    {/if}
    {#if edge.mediators?.length}
      <p class="evidence">In between: {#each edge.mediators as between, i (i)}{i > 0 ? ', ' : ''}<a href={href(`sites/${between.site}`)}><Phrase phrase={phraseOf(between)} /></a>{/each}</p>
    {/if}
    {#if hop.cause.site === hop.effect.site}
      <Source site={siteOf(hop.cause)} mark="{done[hop.cause.kind]}; then {followed[hop.effect.kind]}" accent />
    {:else}
      <div class="pair">
        <Source site={siteOf(hop.cause)} mark={done[hop.cause.kind]} />
        <Source site={siteOf(hop.effect)} mark={onlyNearer ? 'loses headroom' : followed[hop.effect.kind]} accent />
      </div>
    {/if}
  {/if}
  {#if meeting && (meeting.occurred || meeting.injected)}
    <details><summary>Does the next edge begin in the situation in which this edge ends?</summary><Situations {meeting} /></details>
  {/if}
</li>

<style>
  .hop { padding: 18px 0 20px; border-top: 1px solid var(--line); scroll-margin-top: 60px; }
  header { display: flex; align-items: center; gap: 10px; margin-bottom: 4px; }
  .number { flex: none; width: 22px; height: 22px; border: 1px solid var(--edge); border-radius: 50%; text-align: center; line-height: 20px; font-weight: 600; }
  .chosen .number { background: var(--text); color: var(--paper); border-color: var(--text); }
  h3 { flex: 1; min-width: 0; font-size: 14px; font-weight: 550; }
  p { margin-left: 32px; }
  .evidence { display: flex; flex-wrap: wrap; gap: 4px 20px; margin-bottom: 10px; }
  .pair { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); gap: 12px; }
  details { margin: 10px 0 0 32px; }
  summary { cursor: pointer; color: var(--muted); width: fit-content; }
  summary:hover { color: var(--text); }
  details[open] summary { margin-bottom: 8px; }
</style>
