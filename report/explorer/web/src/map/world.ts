// world.ts — where everything on the map stands, once and for all: opening or hiding something moves nothing else.
//
//   GraphMap => components (folders, or files of one folder) => a disc for each, near those it is linked with => faults inside
import type { Fault, GraphMap } from '../api/answers';
import type { Box } from './camera';

export interface Component { name: string; faults: number[]; x: number; y: number; radius: number; half: number }  // `half`: of the width, with its label.
export interface World { components: Component[]; componentOf: Int32Array; x: Float64Array; y: Float64Array; box: Box }

const spacing = 9;  // Between faults of a component.
const mostComponents = 80;
const letter = 3.8;  // Half of one, where the map is small enough to show the world as large as it is.
const nameHeight = 20;

// What a component is called on the map; lists have its whole name.
export const labelOf = (name: string): string => name.split('/').at(-1) ?? '';

export function layOut(map: GraphMap): World {
  const components = [...groups(map.faults)].map(([name, faults]): Component => {
    const radius = spacing * (Math.sqrt(faults.length) + 1.4);
    return { name, faults, x: 0, y: 0, radius, half: Math.max(radius, letter * (labelOf(name).length + 5)) };
  });
  const componentOf = new Int32Array(map.faults.length);
  components.forEach((component, i) => component.faults.forEach((fault) => { componentOf[fault] = i; }));
  place(components, weights(map, componentOf, components.length));
  const world: World = { components, componentOf, x: new Float64Array(map.faults.length), y: new Float64Array(map.faults.length), box: boxOf(components) };
  for (const { faults, x, y } of components)
    faults.forEach((fault, i) => {  // As the seeds of a sunflower stand: evenly, and in order of file and line.
      const angle = i * 2.399963, distance = spacing * Math.sqrt(i + 0.5);
      world.x[fault] = x + distance * Math.cos(angle);
      world.y[fault] = y + distance * Math.sin(angle);
    });
  return world;
}

function boxOf(components: Component[]): Box {
  const least = (side: (component: Component) => number) => Math.min(...components.map(side));
  return {
    left: least((one) => one.x - one.half), right: -least((one) => -one.x - one.half),
    top: least((one) => one.y - one.radius - nameHeight), bottom: -least((one) => -one.y - one.radius),
  };
}

// By folder, as deep as there are not too many; by file where all is in a few folders.
function groups(faults: Fault[]): Map<string, number[]> {
  const by = (name: (path: string[]) => string) => {
    const all = new Map<string, number[]>();
    faults.forEach((fault, i) => {
      const key = name((fault.file ?? 'unknown').split('/'));
      const known = all.get(key);
      if (known) known.push(i);
      else all.set(key, [i]);
    });
    return all;
  };
  const files = by((path) => path.join('/').replace(/\.[a-z+]+$/i, ''));
  if (files.size <= 24) return files;
  for (let depth = 12; depth > 1; --depth) {
    const folders = by((path) => path.slice(0, -1).slice(0, depth).join('/'));
    if (folders.size <= mostComponents) return folders.size > 3 || files.size > 4 * mostComponents ? folders : files;
  }
  return by((path) => path[0] ?? '');
}

function weights(map: GraphMap, componentOf: Int32Array, count: number): Float64Array[] {
  const linked = Array.from({ length: count }, () => new Float64Array(count));
  map.from.forEach((from, i) => {
    const a = componentOf[from] ?? 0, b = componentOf[map.to[i] ?? 0] ?? 0;
    if (a !== b) { linked[a]![b]! += 1; linked[b]![a]! += 1; }
  });
  return linked;
}

// The largest first; each as near as it can to those placed before that it is linked with.
function place(components: Component[], linked: Float64Array[]): void {
  const order = components.map((_, i) => i).sort((a, b) => components[b]!.radius - components[a]!.radius);
  const placed: number[] = [];
  for (const i of order) {
    const one = components[i]!;
    let sum = 0, x = 0, y = 0;
    for (const j of placed) {
      const weight = Math.sqrt(linked[i]![j]!), other = components[j]!;
      sum += weight; x += weight * other.x; y += weight * other.y;
    }
    if (sum > 0) { x /= sum; y /= sum; }
    const free = (atX: number, atY: number) => placed.every((j) => {
      const other = components[j]!;
      return Math.abs(other.x - atX) > other.half + one.half + spacing || Math.abs(other.y - atY) > other.radius + one.radius + nameHeight + spacing;
    });
    const stride = Math.max(1.6 * spacing, one.radius / 4);
    for (let step = 0; ; ++step) {
      const angle = step * 2.399963, distance = stride * Math.sqrt(step);
      one.x = x + distance * Math.cos(angle);
      one.y = y + distance * 0.62 * Math.sin(angle);  // Screens are wide.
      if (free(one.x, one.y)) break;
    }
    placed.push(i);
  }
}
