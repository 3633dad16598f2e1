// scene.ts — what of the world is seen: faults of open components, closed components as a whole, and one arrow for all effects between two of them.
import type { GraphMap } from '../api/answers';
import type { World } from './world';

export interface View {
  open: Set<string>;  // Names of components whose faults are shown.
  visible: (fault: number) => boolean;
  lit: number[];      // Faults of the chosen finding, in order: a loop.
}
// A node is a fault, or from the number of faults on a component.
export interface Scene {
  found: number[][];   // Of each component, the faults that are not hidden.
  nodeOf: Int32Array;  // As what each fault is seen. -1: hidden.
  from: number[];      // Of each arrow.
  to: number[];
  count: number[];     // How many effects it stands for.
  drawn: number[];     // Arrows that are always drawn; the others when the pointer is on one of their ends.
}

const strongest = 3;

export function sceneOf(map: GraphMap, { components, componentOf }: World, { open, visible, lit }: View): Scene {
  const chosen = new Set(lit), faults = map.faults.length, nodes = faults + components.length;
  const nodeOf = new Int32Array(faults).fill(-1);
  const found = components.map((component, i) => {
    const shown = component.faults.filter((fault) => chosen.has(fault) || visible(fault));
    for (const fault of shown) nodeOf[fault] = open.has(component.name) || chosen.has(fault) ? fault : faults + i;
    return shown;
  });
  const homeOf = (node: number) => (node < faults ? faults + componentOf[node]! : node);
  const counts = new Map<number, number>();
  map.from.forEach((from, i) => {
    const a = nodeOf[from]!, b = nodeOf[map.to[i]!]!;
    if (a < 0 || b < 0 || a === b || homeOf(a) === b || homeOf(b) === a) return;  // Hidden, or inside of a closed component.
    counts.set(a * nodes + b, (counts.get(a * nodes + b) ?? 0) + 1);
  });
  const from: number[] = [], to: number[] = [], count: number[] = [];
  for (const [pair, many] of counts) { from.push(Math.floor(pair / nodes)); to.push(pair % nodes); count.push(many); }
  return { found, nodeOf, from, to, count, drawn: strong(from, to, count, faults) };
}

// Of each closed component only the strongest arrows: all of them would hide each other.
function strong(from: number[], to: number[], count: number[], faults: number): number[] {
  const counts = new Map<number, number[]>();
  count.forEach((many, i) => {
    for (const node of [from[i]!, to[i]!]) if (node >= faults) counts.set(node, [...(counts.get(node) ?? []), many].sort((a, b) => b - a).slice(0, strongest));
  });
  const least = (node: number) => counts.get(node)?.at(-1) ?? 0;
  return count.flatMap((many, i) => (many >= Math.min(least(from[i]!), least(to[i]!)) ? [i] : []));
}
