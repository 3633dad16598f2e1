// ink.ts — any number of lines and dots in one colour: the more of them cross a pixel, the darker it is.
//
// The processor adds them up. A browser without a graphics card, which has to emulate one, takes a second where this takes a frame.

import type { Colour } from '../state/colours';

const unit = 1 << 10;  // What a line leaves on a pixel that it covers.
const margin = 10;  // Pixels around the picture, so that thick lines at its edge need no check.
const faintest = 0.01;  // What shines through the deepest shade.
const shades = Uint8Array.from({ length: 4096 }, (_, i) => 255 * (1 - faintest ** (i / 4095)));

export class Ink {
  #canvas = document.createElement('canvas');
  #context = this.#canvas.getContext('2d')!;
  #image = new ImageData(1, 1);
  #amounts = new Int32Array(1);
  #ratio = 1;

  // An empty picture. Sizes and places are in pixels of the page, each `ratio` pixels of the screen.
  clear(width: number, height: number, ratio: number): void {
    const [across, down] = [width, height].map((size) => Math.ceil(size * ratio) + 2 * margin) as [number, number];
    this.#ratio = ratio;
    if (across === this.#canvas.width && across * down === this.#amounts.length) return void this.#amounts.fill(0);
    this.#canvas.width = across;
    this.#canvas.height = down;
    this.#image = new ImageData(across, down);
    this.#amounts = new Int32Array(across * down);
  }

  // `thickness` 0: as thin as the screen has it.
  line(x0: number, y0: number, x1: number, y1: number, thickness = 0): void {
    const ratio = this.#ratio, width = this.#canvas.width, amounts = this.#amounts;
    const x = x0 * ratio + margin - 0.5, y = y0 * ratio + margin - 0.5, dx = (x1 - x0) * ratio || 1e-9, dy = (y1 - y0) * ratio || 1e-9;
    const left = (margin - x) / dx, right = (width - margin - 1 - x) / dx, top = (margin - y) / dy, bottom = (this.#canvas.height - margin - 1 - y) / dy;
    const start = Math.max(0, Math.min(left, right), Math.min(top, bottom)), end = Math.min(1, Math.max(left, right), Math.max(top, bottom));
    if (start >= end) return;  // All of it is out of sight.
    const steep = Math.abs(dy) > Math.abs(dx), along = steep ? width : 1, across = steep ? 1 : width;
    const begin = steep ? y : x, length = steep ? dy : dx, side = steep ? x : y, slope = steep ? dx / dy : dy / dx;
    const one = begin + start * length, other = begin + end * length, first = Math.round(Math.min(one, other)), last = Math.round(Math.max(one, other));
    const pixels = Math.max(1, Math.round(thickness * ratio)) | 0;
    // Whole numbers (`| 0`) make this three times as quick. Of `place`, beside the way, the lower 16 bits are the share of the next pixel.
    let place = ((side + (first - begin) * slope - (pixels - 1) / 2) * 65536) | 0, row = (first * along) | 0;
    const step = (slope * 65536) | 0, full = unit;
    for (let left = (last - first) | 0; left >= 0; left = (left - 1) | 0) {
      let pixel = (row + (place >> 16) * across) | 0;
      const part = (place & 65535) >> 6;
      amounts[pixel]! += full - part;
      for (let i = 1; i < pixels; ++i) amounts[pixel = (pixel + across) | 0]! += full;
      amounts[(pixel + across) | 0]! += part;
      place = (place + step) | 0;
      row = (row + along) | 0;
    }
  }

  dot(x0: number, y0: number, radius: number): void {
    const width = this.#canvas.width, x = x0 * this.#ratio + margin - 0.5, y = y0 * this.#ratio + margin - 0.5, reach = radius * this.#ratio + 0.5;
    const right = Math.min(width - 1, x + reach), bottom = Math.min(this.#canvas.height - 1, y + reach);
    for (let row = Math.max(0, Math.ceil(y - reach)); row <= bottom; ++row)
      for (let column = Math.max(0, Math.ceil(x - reach)); column <= right; ++column) {
        const cover = reach - Math.sqrt((column - x) ** 2 + (row - y) ** 2), at = row * width + column;
        if (cover > 0) this.#amounts[at] = Math.max(this.#amounts[at]!, Math.min(1, cover) * unit);
      }
  }

  // How many lines lie over each other where there are any, by a sample of the pixels.
  crowd(): number {
    const amounts = this.#amounts;
    let sum = 0, covered = 0;
    for (let i = 0; i < amounts.length; i += 11) if (amounts[i]! > 0) { sum += amounts[i]!; ++covered; }
    return Math.max(1, sum / unit / Math.max(1, covered));
  }

  // `opacity`: of a single line.
  colour([red, green, blue]: Colour, opacity: number): void {
    const amounts = this.#amounts, pixels = new Uint32Array(this.#image.data.buffer), deepest = shades.length - 1;
    const colours = Uint32Array.from(shades, (shade) => (shade === 0 ? 0 : (shade << 24) | (blue << 16) | (green << 8) | red));
    const scale = (deepest / unit) * (Math.log(1 - opacity) / Math.log(faintest));
    for (let i = 0; i < amounts.length; ++i) pixels[i] = colours[Math.min(deepest, amounts[i]! * scale) | 0]!;
    this.#context.putImageData(this.#image, 0, 0);
  }

  layOn(target: CanvasRenderingContext2D): void {
    const { width, height } = this.#canvas, ratio = this.#ratio;
    target.drawImage(this.#canvas, -margin / ratio, -margin / ratio, width / ratio, height / ratio);
  }
}
