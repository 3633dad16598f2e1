<!-- One step as a row of the sequence diagram: its time, its label, and its arrow or mark. It is the button that opens the step. -->
<script lang="ts">
  import type { Step } from '../api/answers';
  import Phrase from '../marks/phrase.svelte';
  import { count } from '../words/units';
  import Arrow from './arrow.svelte';
  import Glyph from './glyph.svelte';
  import { labelOf, strokeOf, timeOf } from './sequence';

  // `failure` is the tag of the failing step. `goesOn`: this healthy step is the first one after the departure.
  interface Props { step: Step; lanes: string[]; failure: string; goesOn: boolean; isOpen: boolean; toggle: () => void }
  let { step, lanes, failure, goesOn, isOpen, toggle }: Props = $props();

  // Places are percent of the width of all lanes.
  const lane = $derived(100 / lanes.length);
  const placeOf = (node: string) => (lanes.indexOf(node) + 0.5) * lane;
  const own = $derived(placeOf(step.node));
  const stroke = $derived(strokeOf(step));
  // Without a lane at its other end, an arrow ends in the open.
  const isLoose = $derived(!step.peer || step.peer === step.node);
  const other = $derived(isLoose ? own + (own > 50 ? -1 : 1) * Math.min(0.4 * lane, 12) : placeOf(step.peer));
  const [left, right] = $derived(stroke ? [Math.min(own, other), Math.max(own, other)] : [own, own]);
  // A label begins at its node, and runs along the arrow, or to the side with more room.
  const runsLeft = $derived(stroke ? other < own : own > 50);
  const room = $derived(runsLeft ? own : 100 - own);
  // For a reader who hears the page, and so gets neither the lanes nor the dimming.
  const spoken = $derived(`${step.kind} of ${step.node}${step.peer && `, with ${step.peer}`}${step.shared ? ', also in a healthy instance' : ''}`);
</script>

<button class={['step', { shared: step.shared && !step.fails, departs: step.departs, fails: step.fails }]} aria-expanded={isOpen} onclick={toggle}>
  <span class="time">{timeOf(step)}</span>
  <span class={['drawn', { arrowed: stroke, runsLeft }]} style:--indent="{100 - room}%">
    <span class="label">
      <span class="text"><Phrase phrase={labelOf(step)} /></span>
      {#if step.times > 1}<b class="note">×{count(step.times)}</b>{/if}
      {#if step.departs}<b class="tag">◆ departs here</b>{/if}
      {#if goesOn}<b class="note">◇ goes on here</b>{/if}
      {#if step.fails}<b class="tag failure">✕ {failure}</b>{/if}
    </span>
    {#if stroke}
      <span class="arrow" style:left="calc({left}% + 5px)" style:right="calc({100 - right}% + 5px)"><Arrow line={stroke.line} leftward={(other < own) !== stroke.inward} /></span>
      {#if isLoose}<span class="glyph loose" style:left="calc({other}% + {runsLeft ? -4 : 4}px)">{step.peer ? '↺' : '?'}</span>{/if}
    {/if}
    <span class="glyph" style:left="{own}%"><Glyph kind={step.kind} /></span>
  </span>
  <span class="hidden">{spoken}</span>
</button>

<style>
  .step { --ground: var(--surface); position: relative; display: grid; grid-template-columns: var(--times) minmax(0, 1fr); gap: 0; align-items: center; width: 100%; height: 100%; min-height: 28px;
    padding: 3px 0; border: 0; border-radius: 0; background: none; text-align: left; white-space: normal; outline-offset: -2px; scroll-margin: 100px 0 40px; }
  .step:hover, .step[aria-expanded='true'] { --ground: var(--hover); background: var(--hover); }
  .shared { color: var(--muted); }
  .shared .arrow, .shared .glyph:not(.loose) { opacity: 0.55; }
  .step:not(.shared) .text { font-weight: 600; }
  .departs { box-shadow: inset 3px 0 var(--text), inset 0 1px var(--text); }
  .step.fails { --ground: var(--accent-soft); background: var(--accent-soft); color: var(--accent); box-shadow: inset 3px 0 var(--accent), inset 0 0 0 1px var(--accent-line); }
  .time { padding-right: 4px; color: var(--muted); font-size: 11px; text-align: right; white-space: nowrap; }
  .drawn { position: relative; z-index: 2; }
  .label { display: flex; flex-wrap: wrap; align-items: center; gap: 1px 6px; margin: 0 6px 0 calc(var(--indent) + 13px); font-size: 12px; line-height: 1.35; }
  .runsLeft .label { justify-content: flex-end; margin: 0 calc(var(--indent) + 13px) 0 6px; text-align: right; }
  .arrowed .label { margin-bottom: 13px; }
  .text { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 3; line-clamp: 3; overflow: hidden; padding: 0 2px; background: var(--ground); }
  b { padding: 0 6px; border-radius: 9px; font-size: 11px; font-weight: 600; white-space: nowrap; }
  .note { border: 1px solid var(--edge); background: var(--surface); }
  .tag { background: var(--text); color: var(--paper); }
  .failure { background: var(--accent); }
  .arrow { position: absolute; bottom: -2px; }
  .glyph { position: absolute; top: calc(50% - 8px); width: 16px; margin-left: -8px; line-height: 16px; text-align: center; }
  .arrowed .glyph { top: auto; bottom: -2px; }
</style>
