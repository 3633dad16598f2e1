// rows.ts — what is drawn on one time axis: groups of rows, each row a line beside the control's line.
//
//   a stored timeline, the lanes of a trial => Group[] => time_axis.svelte
//
// Times are seconds from the trigger, on the system's own clocks.
import type { Fault, Lanes, Soak, Timeline } from '../api/answers';
import { capital, nameOf, phraseOf, placeOf, riseOf, type Phrase } from '../words/phrases';
import { rise } from '../words/units';

export type Points = number[][];
export type Measured = NonNullable<Soak['work']>;
export interface Span { from: number; to: number }
export interface Row {
  unit: string;
  trial: Points;
  control: Points;
  summary?: string;   // Replaces the highest value beside the row.
  lasting?: boolean;  // It did not return to its usual rate.
  punctual?: boolean;  // Its values come at a steady pace, so a single missing value is a gap.
}
export interface Group {
  name: Phrase;
  detail?: string;
  hitBy?: string;  // The faults whose victim this node was,
  hits?: Span[];   // and when.
  rows: Row[];
}

const mostPoints = 300;
const kilobytesPerCount = 1.024;

export function spansOfTimeline(timeline: Timeline): { whole: Span; trigger: Span } {
  const [begin = 0, end = 0] = timeline.trigger, seconds = timeline.window_ms / 1000;
  const windows = Math.max(1, ...timeline.rates.map((one) => one.per_second.length));
  return { whole: { from: -begin * seconds, to: (windows - begin) * seconds }, trigger: { from: 0, to: (end - begin) * seconds } };
}

// Neighbouring windows are averaged, because a single short window mostly shows noise.
function pointsOf(timeline: Timeline, values: number[]): Points {
  const each = Math.max(1, Math.ceil(values.length / mostPoints)), points: Points = [];
  for (let i = 0; i < values.length; i += each) {
    const part = values.slice(i, i + each), end = i + part.length - (timeline.trigger[0] ?? 0);
    points.push([(end * timeline.window_ms) / 1000, part.reduce((sum, value) => sum + value, 0) / part.length]);
  }
  return points;
}

// The rate of a delay site is the work that it does.
const nameOfRate = (fault: Fault): Phrase =>
  (fault.kind === 'delay' && !fault.activity ? ['Work in ', { code: nameOf(fault) }] : capital(phraseOf(fault)));

// A finding's text quotes the `measured` rates, which rest on longer observation than a timeline. So the summaries use them too.
export function groupsOfTimeline(timeline: Timeline, faultOf: (site: string) => Fault | undefined, measured: Measured = []): Group[] {
  return timeline.rates.map(({ site, value, per_second: counts }) => {
    const known = site ? faultOf(site) : undefined, fault = known && { ...known, value: value ?? known.value };
    const inBytes = ['read', 'write', 'bandwidth', 'transfer'].includes(fault?.activity ?? ''), unit = inBytes ? 'kB ' : '';
    const scale = inBytes ? kilobytesPerCount : 1, values = counts.map((count) => scale * count);
    const { before, after } = measured.find((one) => one.site === site && one.value === value) ?? riseOf(timeline, counts);
    return {
      name: site === null ? ['Health'] : fault ? nameOfRate(fault) : [`Site ${site}`],
      detail: fault && placeOf(fault),
      rows: [{ unit: `${unit}per second`, trial: pointsOf(timeline, values), control: [], lasting: site !== null, summary: rise(scale * before, scale * after, unit) }],
    };
  });
}

// `service` is what clients saw. A node is a lane with a log. `event` names the fault of a trial that stored no list of faults.
export function groupsOfLanes(lanes: Lanes, event: string): { service: Group[]; nodes: Group[]; faults: Span[] } {
  const several = (lanes.faults?.length ?? 0) > 1 ? lanes.faults : undefined;
  const faults = (several ?? [{ kind: event, victims: lanes.lanes.filter((lane) => lane.struck).map((lane) => lane.name), from_s: 0, to_s: lanes.trigger_s }])
    .map((fault) => ({ ...fault, from: fault.from_s, to: fault.to_s }));
  const ofService = lanes.lanes.filter((lane) => lane.log === undefined);
  const ofLoad = (lanes.load ?? []).map(({ name, lines }) => ({ name, lines: lines.map((line) => ({ ...line, punctual: true })) }));
  const named = (lane: { name: string; lines: Row[] }): Group => ({ name: capital([lane.name]), rows: lane.lines });
  return {
    faults,
    service: [...ofService.filter((lane) => lane.name === 'health'), ...ofLoad, ...ofService.filter((lane) => lane.name !== 'health')].map(named),
    nodes: lanes.lanes.filter((lane) => lane.log !== undefined && (lane.lines.length > 0 || lane.struck)).map((lane) => {
      const hits = faults.filter((fault) => fault.victims.includes(lane.name));
      return { name: [lane.name], detail: lane.roles?.join(', '), hits, hitBy: [...new Set(hits.map((fault) => fault.kind))].join(', '), rows: lane.lines };
    }),
  };
}
