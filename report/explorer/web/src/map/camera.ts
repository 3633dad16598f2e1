// camera.ts — which part of the world is on the screen, and how large. Moves only when the reader moves it.

export interface Box { left: number; top: number; right: number; bottom: number }

const largest = 12, widest = 2;  // Pixels for a unit of the world; and to begin with.
const border = 40;

export class Camera {
  width = 0;
  height = 0;
  scale = 1;
  #x = 0;  // In the middle of the screen.
  #y = 0;
  #least = 0;

  toScreenX = (x: number): number => (x - this.#x) * this.scale + this.width / 2;
  toScreenY = (y: number): number => (y - this.#y) * this.scale + this.height / 2;
  toWorldX = (x: number): number => (x - this.width / 2) / this.scale + this.#x;
  toWorldY = (y: number): number => (y - this.height / 2) / this.scale + this.#y;

  fit({ left, top, right, bottom }: Box): void {
    const fits = Math.min((this.width - 2 * border) / (right - left), (this.height - 2 * border) / (bottom - top));
    this.scale = Math.max(1e-4, Math.min(widest, fits));
    this.#least = this.scale / 4;
    this.#x = (left + right) / 2;
    this.#y = (top + bottom) / 2;
  }

  pan(x: number, y: number): void {
    this.#x -= x / this.scale;
    this.#y -= y / this.scale;
  }

  // What is at x, y of the screen stays there.
  zoom(factor: number, x = this.width / 2, y = this.height / 2): void {
    const atX = this.toWorldX(x), atY = this.toWorldY(y);
    this.scale = Math.max(this.#least, Math.min(largest, this.scale * factor));
    this.pan(x - this.toScreenX(atX), y - this.toScreenY(atY));
  }
}
