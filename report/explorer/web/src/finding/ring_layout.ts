// ring_layout.ts — where the boxes of a loop stand and how its arrows run.
//
// Two boxes face each other, with an arrow above and one below, as in the project's README. More stand in two rows and are read clockwise.

export interface Box { x: number; y: number; width: number }
export interface Label { x: number; y: number; width: number; anchor: 'start' | 'middle' | 'end' }
export interface Arrow { path: string; label: Label }
export interface Layout { boxes: Box[]; arrows: Arrow[]; height: number }

export const boxHeight = 66;
const corner = 10;
const rowGap = 70;
const margin = 3;  // For the stroke.

export function layOutRing(count: number, width: number): Layout {
  if (count <= 2) return count === 1 ? alone(width) : facing(width);
  const columns = Math.ceil(count / 2), below = count - columns;
  const room = columns > 3 ? 84 : columns > 2 ? 110 : 170;  // For labels between two boxes.
  const box = Math.min(300, (width - 2 * margin - (columns - 1) * room) / columns);
  const step = (width - 2 * margin - box) / (columns - 1);
  const lower = margin + boxHeight + rowGap;
  const boxes: Box[] = [];
  for (let i = 0; i < columns; ++i) boxes.push({ x: margin + i * step, y: margin, width: box });
  for (let i = below - 1; i >= 0; --i) boxes.push({ x: margin + (i + (columns - below) / 2) * step, y: lower, width: box });
  const arrows = boxes.map((from, i) => {
    const to = boxes[(i + 1) % count] as Box;
    return from.y === to.y ? along(from, to) : across(from, to, (width - box) / 2 - 26);
  });
  return { boxes, arrows, height: lower + boxHeight + margin };
}

function along(from: Box, to: Box): Arrow {
  const y = from.y + boxHeight / 2, forward = to.x > from.x;
  const begin = forward ? from.x + from.width : from.x, end = forward ? to.x : to.x + to.width;
  return { path: `M${begin} ${y}H${end}`, label: { x: (begin + end) / 2, y: y - 12, width: Math.abs(end - begin) - 12, anchor: 'middle' } };
}

// Between the rows, at either end.
function across(from: Box, to: Box, room: number): Arrow {
  const down = to.y > from.y;
  const upper = down ? from : to, lower = down ? to : from;
  const x = upper.x + upper.width / 2;
  const label: Label = { x: x + (down ? -12 : 12), y: upper.y + boxHeight + rowGap / 2, width: room, anchor: down ? 'end' : 'start' };
  if (Math.abs(upper.x - lower.x) < 1) return { path: `M${x} ${down ? upper.y + boxHeight : lower.y}V${down ? lower.y : upper.y + boxHeight}`, label };
  const y = lower.y + boxHeight / 2, side = down ? lower.x + lower.width : lower.x;
  const turn = down ? -corner : corner;
  return down
    ? { path: `M${x} ${upper.y + boxHeight}V${y - corner}Q${x} ${y} ${x + turn} ${y}H${side}`, label }
    : { path: `M${side} ${y}H${x + turn}Q${x} ${y} ${x} ${y - corner}V${upper.y + boxHeight}`, label };
}

// A fault that causes itself: out on the right, over the top, and in on the left.
function alone(width: number): Layout {
  const top = 14, y = 50, box = Math.min(330, width / 2), x = (width - box) / 2, middle = y + boxHeight / 2;
  const left = Math.max(margin, x - 120), right = width - left;
  const path = `M${x + box} ${middle}H${right - corner}Q${right} ${middle} ${right} ${middle - corner}V${top + corner}Q${right} ${top} ${right - corner} ${top}H${left + corner}Q${left} ${top} ${left} ${top + corner}V${middle - corner}Q${left} ${middle} ${left + corner} ${middle}H${x}`;
  return { boxes: [{ x, y, width: box }], arrows: [{ path, label: { x: width / 2, y: top, width: right - left - 60, anchor: 'middle' } }], height: y + boxHeight + margin };
}

function facing(width: number): Layout {
  const rise = 46, top = 14, y = top + rise;
  const box = Math.min(330, (width - 2 * margin - 90) / 2);
  const boxes: Box[] = [{ x: margin, y, width: box }, { x: width - margin - box, y, width: box }];
  const left = margin + box / 2, right = width - left;
  const label = (at: number): Label => ({ x: width / 2, y: at, width: right - left - 40, anchor: 'middle' });
  const bottom = y + boxHeight + rise;
  const above = { path: `M${left} ${y}V${top + corner}Q${left} ${top} ${left + corner} ${top}H${right - corner}Q${right} ${top} ${right} ${top + corner}V${y}`, label: label(top) };
  const under = { path: `M${right} ${y + boxHeight}V${bottom - corner}Q${right} ${bottom} ${right - corner} ${bottom}H${left + corner}Q${left} ${bottom} ${left} ${bottom - corner}V${y + boxHeight}`, label: label(bottom) };
  return { boxes, arrows: [above, under], height: bottom + top };
}
