// labels.ts — where a name on the map can stand without covering a dot or another name.
import type { Box } from './camera';

export interface Disc { x: number; y: number; size: number }  // `size` is its radius.

const half = 8;  // Of the height of a label.
const gap = 3;

const boxAt = (left: number, y: number, width: number): Box => ({ left, top: y - half, right: left + width, bottom: y + half });
export const boxOfDot = ({ x, y, size }: Disc): Box => ({ left: x - size, top: y - size, right: x + size, bottom: y + size });

export const aboveOrBelow = ({ x, y, size }: Disc, width: number): Box[] =>
  [boxAt(x - width / 2, y - size - half - 1, width), boxAt(x - width / 2, y + size + half + 1, width)];

export const around = (dot: Disc, width: number): Box[] =>
  [boxAt(dot.x + dot.size + gap, dot.y, width), boxAt(dot.x - dot.size - gap - width, dot.y, width), ...aboveOrBelow(dot, width)];

// Left and right of the component that holds the dot, the nearest first. Such a label needs a line to its dot.
export function outside(dot: Disc, component: Disc, width: number): Box[] {
  const sides = [component.x + component.size + gap, component.x - component.size - gap - width];
  if (dot.x < component.x) sides.reverse();
  return sides.flatMap((left) => [0, -1, 1, -2, 2].map((lines) => boxAt(left, dot.y + 2 * half * lines, width)));
}

const overlap = (a: Box, b: Box): boolean => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

// The first of `places` that covers nothing. It joins `taken`.
export function take(places: Box[], taken: Box[]): Box | undefined {
  const free = places.find((place) => !taken.some((other) => overlap(place, other)));
  if (free) taken.push(free);
  return free;
}
