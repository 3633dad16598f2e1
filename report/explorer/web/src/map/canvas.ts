// canvas.ts — draws the world. What is open, hidden or lit comes from the screen; positions never change.
//
//   World + View => scene => arrows and faults in ink, kept until the view changes => loop, names
import type { GraphMap } from '../api/answers';
import { coloursOf, css, type Colours } from '../state/colours';
import { nameOf } from '../words/phrases';
import { Camera, type Box } from './camera';
import { Ink } from './ink';
import { aboveOrBelow, around, boxOfDot, outside, take, type Disc } from './labels';
import { sceneOf, type Scene, type View } from './scene';
import { labelOf, type World } from './world';

export interface Handlers { component: (name: string) => void; fault: (fault: number) => void }

interface Arrow { x0: number; y0: number; x1: number; y1: number; length: number }
// Arrows in one colour. What a frame has no time for comes with the next ones.
interface Layer { ink: Ink; colour: keyof Colours; shade: number; arrows: number[]; laid: number }

const faultSize = 2.6;  // As the world is measured.
const mostHeads = 2000;  // Beyond that arrows are plain thin lines.
const beside = 2.5;  // So far an arrow keeps to its right: the way back has room. One of the loop has a larger head.
const frame = 8;  // Milliseconds that the arrows of one may take.
const rest = 150;  // Milliseconds without a move, after which a picture that was slid is drawn anew.
const named = 1.9;  // From this scale on faults have room for their names.
const mostNames = 300;
const smallComponent = 90;  // Pixels of radius, up to which all of its faults may have their names beside it.

// Every 64th, then their neighbours, and so on: any beginning of it is a fair sample.
function spread(arrows: number[]): number[] {
  const all: number[] = [];
  for (let first = 0; first < 64; ++first) for (let i = first; i < arrows.length; i += 64) all.push(arrows[i]!);
  return all;
}

export class MapCanvas {
  #canvas = document.createElement('canvas');
  #context = this.#canvas.getContext('2d')!;
  #camera = new Camera();
  #arrows: Layer = { ink: new Ink(), colour: 'muted', shade: 0.4, arrows: [], laid: 0 };
  #near: Layer = { ink: new Ink(), colour: 'text', shade: 0.85, arrows: [], laid: 0 };  // Of what the pointer is on.
  #faults = new Ink();
  #colours: Colours;
  #scene: Scene;
  #loop: number[] = [];
  #pointed = -1;  // The node under the pointer.
  #chosen = -1;  // The fault that the list beside the map tells about.
  #frame = 0;
  #resting = 0;
  #stale = true;  // The camera or the scene changed since the ink was laid.
  #watch = new ResizeObserver(() => this.#resize());

  constructor(private element: HTMLElement, private map: GraphMap, private world: World, private handlers: Handlers) {
    this.#colours = coloursOf(element);
    this.#scene = sceneOf(map, world, { open: new Set(), visible: () => true, lit: [] });
    element.append(this.#canvas);
    this.#watch.observe(element);
    this.#listen();
  }

  show(view: View, chosen = -1): void {
    this.#chosen = chosen;
    this.#colours = coloursOf(this.element);  // The theme may be another.
    this.#scene = sceneOf(this.map, this.world, view);
    this.#arrows.arrows = spread(this.#scene.drawn);
    this.#arrows.shade = view.lit.length > 0 ? 0.2 : 0.4;  // A loop stands out.
    this.#near.arrows = [];
    this.#pointed = -1;
    this.#loop = view.lit;
    this.#later(true);
  }
  zoom(factor: number): void { this.#camera.zoom(factor); this.#later(true); }
  whole(): void { this.#camera.fit(this.world.box); this.#later(true); }
  destroy(): void {
    this.#watch.disconnect();
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#resting);
    this.#canvas.remove();
  }

  #resize(): void {
    const { clientWidth: width, clientHeight: height } = this.element, ratio = devicePixelRatio, isFirst = this.#camera.width === 0;
    Object.assign(this.#camera, { width, height });
    if (isFirst) this.#camera.fit(this.world.box);
    Object.assign(this.#canvas, { width: Math.round(width * ratio), height: Math.round(height * ratio) });
    Object.assign(this.#canvas.style, { display: 'block', width: `${width}px`, height: `${height}px`, touchAction: 'none' });
    this.#stale = true;
    this.#draw();  // At once: a canvas of another size is empty.
  }

  #listen(): void {
    let held: { x: number; y: number } | undefined, dragged = false;
    const canvas = this.#canvas;
    canvas.onpointerdown = (event) => { held = { x: event.offsetX, y: event.offsetY }; dragged = false; canvas.setPointerCapture(event.pointerId); };
    canvas.onpointermove = ({ offsetX: x, offsetY: y }) => {
      if (!held) return this.#point(this.#nodeAt(x, y));
      if (!dragged && Math.hypot(x - held.x, y - held.y) < 4) return;
      dragged = true;
      this.#camera.pan(x - held.x, y - held.y);
      if (this.#arrows.arrows.length > mostHeads) this.#slide(x - held.x, y - held.y);
      else this.#later(true);
      held = { x, y };
    };
    canvas.onpointerup = ({ offsetX: x, offsetY: y }) => {
      held = undefined;
      const node = dragged ? -1 : this.#nodeAt(x, y), component = this.world.components[node - this.map.faults.length];
      if (component) this.handlers.component(component.name);
      else if (node >= 0) this.handlers.fault(node);
    };
    canvas.onpointercancel = () => { held = undefined; };
    canvas.onpointerleave = () => this.#point(-1);
    canvas.onwheel = (event) => {
      event.preventDefault();
      this.#camera.zoom(Math.exp(-event.deltaY * (event.deltaMode === 0 ? 0.002 : 0.05)), event.offsetX, event.offsetY);
      this.#later(true);
    };
  }

  // A crowded picture takes several frames to draw: under the hand it is moved as it is.
  #slide(dx: number, dy: number): void {
    const context = this.#context;
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    this.#stale = true;
    context.save();
    context.resetTransform();
    context.globalCompositeOperation = 'copy';
    context.drawImage(this.#canvas, Math.round(dx * devicePixelRatio), Math.round(dy * devicePixelRatio));
    context.restore();
    clearTimeout(this.#resting);
    this.#resting = window.setTimeout(() => this.#later(true), rest);
  }

  #point(node: number): void {
    if (node === this.#pointed) return;
    this.#pointed = node;
    this.#canvas.style.cursor = node < 0 ? '' : 'pointer';
    this.#near.arrows = this.#arrowsNear(node);
    this.#near.laid = 0;
    this.#later(false);
  }

  #later(stale: boolean): void {
    this.#stale ||= stale;
    this.#frame ||= requestAnimationFrame(() => this.#draw());
  }

  #placeOf(node: number): { x: number; y: number; size: number } {
    const { x, y, components } = this.world, component = components[node - this.map.faults.length], { scale } = this.#camera;
    const at = component ?? { x: x[node]!, y: y[node]! };
    return { x: this.#camera.toScreenX(at.x), y: this.#camera.toScreenY(at.y), size: component ? component.radius * scale : Math.max(0.8, faultSize * scale) };
  }

  #nodeAt(screenX: number, screenY: number): number {
    const x = this.#camera.toWorldX(screenX), y = this.#camera.toWorldY(screenY);
    const inside = this.world.components.findIndex((one, i) => this.#scene.found[i]!.length > 0 && Math.hypot(one.x - x, one.y - y) <= one.radius);
    if (inside < 0) return -1;
    let nearest = this.map.faults.length + inside, least = Math.max(2 * faultSize, 5 / this.#camera.scale);
    for (const fault of this.#scene.found[inside]!) {
      const distance = Math.hypot(this.world.x[fault]! - x, this.world.y[fault]! - y);
      if (this.#scene.nodeOf[fault] === fault && distance < least) { nearest = fault; least = distance; }
    }
    return nearest;
  }

  // From border to border.
  #arrow(from: number, to: number, aside = beside): Arrow {
    const a = this.#placeOf(from), b = this.#placeOf(to), dx = b.x - a.x, dy = b.y - a.y, far = Math.hypot(dx, dy) || 1;
    const x = dx / far, y = dy / far, start = Math.min(a.size, far), end = Math.max(start, far - b.size - 1);
    return { x0: a.x + x * start - y * aside, y0: a.y + y * start + x * aside, x1: a.x + x * end - y * aside, y1: a.y + y * end + x * aside, length: end - start };
  }

  // False: some are left for the next frame.
  #lay(layer: Layer): boolean {
    const { ink, arrows } = layer, { width, height } = this.#camera, until = performance.now() + frame;
    if (layer.laid === arrows.length) return true;
    if (layer.laid === 0) ink.clear(width, height, devicePixelRatio);
    for (; layer.laid < arrows.length && (layer.laid % 64 > 0 || performance.now() < until); ++layer.laid) this.#layArrow(ink, arrows[layer.laid]!, arrows.length > mostHeads);
    ink.colour(this.#colours[layer.colour], 1 - (1 - layer.shade) ** (1 / ink.crowd()));  // However many there are, they are neither faint nor a blot.
    return layer.laid === arrows.length;
  }

  #layArrow(ink: Ink, at: number, isThin: boolean): void {
    const { from, to, count } = this.#scene, { x0, y0, x1, y1, length } = this.#arrow(from[at]!, to[at]!);
    if (isThin) return ink.line(x0, y0, x1, y1);
    ink.line(x0, y0, x1, y1, 1 + Math.log2(count[at]!) / 3);
    if (length < 10) return;
    const x = (x1 - x0) / length, y = (y1 - y0) / length;  // The head: two strokes back from its tip.
    for (const side of [-3, 3]) ink.line(x1, y1, x1 - 7 * x - side * y, y1 - 7 * y + side * x, 1.5);
  }

  #layFaults(): void {
    const { width, height } = this.#camera;
    this.#faults.clear(width, height, devicePixelRatio);
    this.#scene.nodeOf.forEach((node, fault) => {
      if (node !== fault) return;
      const { x, y, size } = this.#placeOf(fault);
      if (x > -size && y > -size && x < width + size && y < height + size) this.#faults.dot(x, y, size);
    });
    this.#faults.colour(this.#colours.text, 0.97);
  }

  // What the node causes, what causes it, and the loops through it.
  #arrowsNear(node: number): number[] {
    const { from, to, nodeOf } = this.#scene, pairs = new Set<number>(), pair = (a: number, b: number) => a * (nodeOf.length + this.world.components.length) + b;
    if (node < 0) return [];
    for (const loop of Object.values(this.map.findings ?? {})) {
      const nodes = loop.map((fault) => nodeOf[fault]!);
      if (nodes.includes(node)) nodes.forEach((one, i) => pairs.add(pair(one, nodes[(i + 1) % nodes.length]!)));
    }
    return spread(from.flatMap((one, i) => (one === node || to[i] === node || pairs.has(pair(one, to[i]!)) ? [i] : [])));
  }

  #draw(): void {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    const context = this.#context, { width, height } = this.#camera;
    if (width === 0 || height === 0) return;
    if (this.#stale) { this.#arrows.laid = this.#near.laid = 0; this.#layFaults(); }
    this.#stale = false;
    const isDone = [this.#arrows, this.#near].map((layer) => this.#lay(layer)).every(Boolean);
    context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    context.clearRect(0, 0, width, height);
    this.#drawComponents();
    for (const layer of [this.#arrows, this.#near]) if (layer.arrows.length > 0) layer.ink.layOn(context);
    this.#faults.layOn(context);
    this.#drawLoop();
    this.#drawNames();
    if (!isDone) this.#later(false);
  }

  #disc(x: number, y: number, size: number): void {
    this.#context.beginPath();
    this.#context.arc(x, y, size, 0, 2 * Math.PI);
    this.#context.fill();
  }

  #drawComponents(): void {
    this.#context.fillStyle = css(this.#colours.edge, 0.35);
    this.world.components.forEach((_, i) => {
      const { x, y, size } = this.#placeOf(this.map.faults.length + i);
      if (this.#scene.found[i]!.length > 0) this.#disc(x, y, size);
    });
  }

  #drawLoop(): void {
    const context = this.#context;
    context.fillStyle = context.strokeStyle = css(this.#colours.accent);
    context.lineWidth = 1.8;
    this.#loop.forEach((fault, i) => {
      const next = this.#loop[(i + 1) % this.#loop.length]!, { x, y, size } = this.#placeOf(fault);
      this.#disc(x, y, Math.max(4, size));
      if (next === fault) return;
      const { x0, y0, x1, y1, length } = this.#arrow(fault, next, 2 * beside), dx = (x1 - x0) / (length || 1), dy = (y1 - y0) / (length || 1);
      context.beginPath();
      context.moveTo(x0, y0);
      context.lineTo(x1 - 8 * dx, y1 - 8 * dy);
      context.stroke();
      context.beginPath();
      context.moveTo(x1, y1);
      context.lineTo(x1 - 10 * dx - 3.5 * dy, y1 - 10 * dy + 3.5 * dx);
      context.lineTo(x1 - 10 * dx + 3.5 * dy, y1 - 10 * dy - 3.5 * dx);
      context.fill();
    });
  }

  // The most telling first; one that would cover a dot or another name is left out until there is room.
  #drawNames(): void {
    const { components, componentOf } = this.world, { width, height, scale } = this.#camera, { found, nodeOf } = this.#scene, first = this.map.faults.length;
    const dots = new Map<number, Disc>();
    nodeOf.forEach((node, fault) => {
      if (node !== fault) return;
      const { x, y, size } = this.#placeOf(fault);
      if (x > 0 && y > 0 && x < width && y < height) dots.set(fault, { x, y, size: Math.max(4, size) });
    });
    const taken: Box[] = [...dots.values()].map(boxOfDot);
    const faultName = (fault: number, always: boolean) => {
      const dot = dots.get(fault), home = this.#placeOf(first + componentOf[fault]!), text = nameOf(this.map.faults[fault]!);
      if (!dot) return;
      const room = this.#widthOf(text, false), near = take(around(dot, room), taken);
      const box = near ?? (always || home.size < smallComponent ? take(outside(dot, home, room), taken) : undefined);
      if (box) this.#write(text, box, near ? undefined : dot);
    };
    const telling = new Set([this.#pointed, this.#chosen, ...this.#loop].filter((node) => dots.has(node)));
    telling.forEach((fault) => faultName(fault, true));
    const order = components.map((_, i) => i).filter((i) => found[i]!.length > 0).sort((a, b) => components[b]!.radius - components[a]!.radius);
    for (const i of order) {
      const text = `${labelOf(components[i]!.name)} · ${found[i]!.length}`, box = take(aboveOrBelow(this.#placeOf(first + i), this.#widthOf(text, true)), taken);
      if (box) this.#write(text, box);
    }
    if (scale >= named) for (const fault of dots.keys()) if (!telling.has(fault) && taken.length < dots.size + mostNames) faultName(fault, false);
  }

  // It also sets the font for #write().
  #widthOf(text: string, isComponent: boolean): number {
    this.#context.font = isComponent ? '600 12px Inter, system-ui, sans-serif' : '11px ui-monospace, Menlo, monospace';
    return this.#context.measureText(text).width + 6;
  }

  // `from`: a line leads from this dot to the name.
  #write(text: string, { left, top, right, bottom }: Box, from?: Disc): void {
    const context = this.#context, y = (top + bottom) / 2;
    if (from) {
      context.strokeStyle = css(this.#colours.muted, 0.6);
      context.lineWidth = 1;
      context.setLineDash([1, 2]);
      context.beginPath();
      context.moveTo(from.x, from.y);
      context.lineTo(from.x < left ? left : right, y);
      context.stroke();
      context.setLineDash([]);
    }
    context.fillStyle = css(this.#colours.surface, 0.8);
    context.fillRect(left, top, right - left, bottom - top);
    context.fillStyle = css(this.#colours.text);
    context.textBaseline = 'middle';
    context.fillText(text, left + 3, y);
  }
}
