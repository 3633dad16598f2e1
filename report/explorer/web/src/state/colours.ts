// colours.ts — the colours of app.css in the present theme, for a canvas, which knows no CSS variables.

export type Colour = [red: number, green: number, blue: number];
const names = ['text', 'muted', 'edge', 'line', 'surface', 'accent'] as const;
export type Colours = Record<(typeof names)[number], Colour>;

export const css = (colour: Colour, opacity = 1): string => `rgb(${colour.join(' ')} / ${opacity})`;

export function coloursOf(element: HTMLElement): Colours {
  const probe = element.appendChild(document.createElement('i'));
  const read = (name: string) => {
    probe.style.color = `var(--${name})`;
    return getComputedStyle(probe).color.match(/[\d.]+/g)!.slice(0, 3).map(Number) as Colour;
  };
  const colours = Object.fromEntries(names.map((name) => [name, read(name)])) as Colours;
  probe.remove();
  return colours;
}
