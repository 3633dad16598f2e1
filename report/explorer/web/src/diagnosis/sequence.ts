// sequence.ts — two rounds as one sequence diagram: its lanes, the row of each step, and what a step says in short.
//
//   Diagnosis => lanesOf(), rowsOf() => rounds.svelte;   Step => strokeOf(), labelOf() => step.svelte
import type { Diagnosis, Soak, Step } from '../api/answers';
import type { Phrase } from '../words/phrases';
import { bytes, span } from '../words/units';

export const hasRounds = (diagnosis: Diagnosis | null | undefined): diagnosis is Diagnosis =>
  Boolean(diagnosis && diagnosis.failing.length + diagnosis.healthy.length > 0);

// The sustaining loop says more than the rounds only where ablations have proved its arrows.
export const showsLoop = (soak: Soak): boolean => !soak.diagnosis?.failing.length || Boolean(soak.prevented_by?.length);

// Both rounds have the same lanes, in the order in which the nodes first take part.
export function lanesOf({ failing, healthy }: Diagnosis): string[] {
  return [...new Set([...failing, ...healthy].flatMap(({ node, peer }) => (peer ? [node, peer] : [node])))];
}

// In another instance another node may have the role, so a step of the same kind and text is alike too, but less so.
// The departure belongs beside the healthy step that `goesOn` in its place.
function likeness(a: Step, b: Step, goesOn: boolean): number {
  if (a.departs && goesOn) return 1;
  if (!a.shared || !b.shared || a.kind !== b.kind || a.text !== b.text) return 0;
  return a.node === b.node && a.peer === b.peer ? 4 : 2;
}

// The heaviest common subsequence, as pairs of indices.
function pairsOf({ failing: left, healthy: right, healthy_from: goesOn }: Diagnosis): [number, number][] {
  const gainOf = (i: number, k: number) => likeness(left[i]!, right[k]!, k === goesOn);
  const best = Array.from({ length: left.length + 1 }, () => new Int32Array(right.length + 1));
  for (let i = left.length - 1; i >= 0; --i)
    for (let k = right.length - 1; k >= 0; --k)
      best[i]![k] = Math.max(best[i + 1]![k]!, best[i]![k + 1]!, best[i + 1]![k + 1]! + gainOf(i, k));
  const pairs: [number, number][] = [];
  for (let i = 0, k = 0; i < left.length && k < right.length;) {
    const gain = gainOf(i, k);
    if (gain > 0 && best[i]![k] === best[i + 1]![k + 1]! + gain) pairs.push([i++, k++]);
    else if (best[i]![k] === best[i + 1]![k]) ++i;
    else ++k;
  }
  return pairs;
}

// The row of each step, from 0. A step that both rounds have stands in one row, so the eye finds where they part.
export function rowsOf(diagnosis: Diagnosis): { failing: number[]; healthy: number[]; count: number } {
  const rows = { failing: [] as number[], healthy: [] as number[], count: 0 };
  const fillUpTo = (left: number, right: number) => {
    for (; rows.failing.length < left || rows.healthy.length < right; ++rows.count) {
      if (rows.failing.length < left) rows.failing.push(rows.count);
      if (rows.healthy.length < right) rows.healthy.push(rows.count);
    }
  };
  for (const [left, right] of pairsOf(diagnosis)) {
    fillUpTo(left, right);
    fillUpTo(left + 1, right + 1);
  }
  fillUpTo(diagnosis.failing.length, diagnosis.healthy.length);
  return rows;
}

// `inward`: what the node meets comes from its peer, so the arrow points at the node.
export interface Stroke { line: 'opens' | 'carries' | 'closes'; inward: boolean }
const strokes: Partial<Record<Step['kind'], Stroke>> = {
  connect: { line: 'opens', inward: false }, accept: { line: 'opens', inward: true },
  send: { line: 'carries', inward: false }, receive: { line: 'carries', inward: true },
  close: { line: 'closes', inward: false }, closed: { line: 'closes', inward: true },
};
// Absent: the step is a mark on its lane.
export const strokeOf = (step: Step): Stroke | undefined => strokes[step.kind];

// The lanes name the nodes, so a label does not. `words` has the whole sentence.
export function labelOf({ kind, text, age_s: age, sent, received }: Step): Phrase {
  const after = age >= 0.001 ? ` after ${span(1000 * age)}` : '', amount = (size: number) => (size > 0 ? ` ${bytes(size)}` : '');
  switch (kind) {
    case 'log':
    case 'branch':
    case 'error': return [{ code: text }];
    case 'connect': return ['connects'];
    case 'accept': return [`accepts${after}`];
    case 'send': return [`sends${amount(sent)}`];
    case 'receive': return [`receives${amount(received)}`];
    case 'close': return [`closes${after}${text ? `, ${text}` : ''}`];
    case 'closed': return [`finds it closed${after}`];
    case 'start': return ['starts ', { code: text }];
    case 'exit': return [`ends${after}${text ? `: ${text}` : ''}`];
  }
}

export function timeOf({ at_s: at }: Step): string {
  const sign = at < 0 ? '−' : '+';
  if (Math.abs(at) < 0.001) return at === 0 ? '0 s' : `${sign}${(1000 * Math.abs(at)).toFixed(1)} ms`;
  return `${sign}${span(1000 * Math.abs(at))}`;
}
