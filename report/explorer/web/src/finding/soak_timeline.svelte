<!-- The trial of an outage over time: the health, the short trigger, and the rates that never came back. -->
<script lang="ts">
  import type { Fault, Soak, Timeline } from '../api/answers';
  import { groupsOfTimeline, spansOfTimeline, type Measured } from '../chart/rows';
  import TimeAxis from '../chart/time_axis.svelte';
  import Phrase from '../marks/phrase.svelte';
  import { triggerPhrase } from '../words/phrases';

  interface Props { timeline: Timeline; trigger: Soak['trigger']; faultOf: (site: string) => Fault | undefined; measured: Measured }
  let { timeline, trigger, faultOf, measured }: Props = $props();
  const spans = $derived(spansOfTimeline(timeline));
</script>

<TimeAxis groups={groupsOfTimeline(timeline, faultOf, measured)} whole={spans.whole} faults={[spans.trigger]} />
<p class="muted">Shaded: <Phrase phrase={triggerPhrase(trigger, trigger.site ? faultOf(trigger.site) : undefined)} />. The observation window follows.</p>

<style>
  p { margin-top: 4px; }
</style>
