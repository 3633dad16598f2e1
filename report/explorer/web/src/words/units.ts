// units.ts — numbers for people, always with their unit.

// 0.18 s, 45 ms, 16 s, 2 min, 3 h.
export function span(ms: number): string {
  if (ms < 100) return `${round(ms)} ms`;
  if (ms < 120_000) return `${round(ms / 1000)} s`;
  return ms < 7_200_000 ? `${Math.round(ms / 60_000)} min` : `${round(ms / 3_600_000)} h`;
}

// Two significant digits, and whole numbers from 10 on.
function round(value: number): string {
  return value >= 10 ? count(Math.round(value)) : String(Number(value.toPrecision(2)));
}

// For what goes on: 12 s, 3 min 20 s, 1 h 02 min.
export function clock(ms: number): string {
  const s = Math.round(ms / 1000), rest = (value: number) => String(value % 60).padStart(2, '0');
  if (s < 60) return `${s} s`;
  return s < 3600 ? `${Math.floor(s / 60)} min ${rest(s)} s` : `${Math.floor(s / 3600)} h ${rest(Math.floor(s / 60))} min`;
}

export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const count = (value: number): string => value.toLocaleString('en');

// 0, 0.4, 48, 6,006: how often something happens, a second or a run.
export const rate = (times: number): string => (times < 0.05 ? '0' : round(times));

// "250 → 1,500 per second". A rate below 1 gets a longer unit, or a timeout that fires each minute would read as 0.
export function rise(before: number, after: number, unit = ''): string {
  const [scale, period] = Math.max(before, after) < 1 ? [60, 'minute'] : [1, 'second'];
  return `${rate(scale * before)} → ${rate(scale * after)} ${unit}per ${period}`;
}

// 84 B, 1.5 kB, 12 MB.
export function bytes(size: number): string {
  const power = Math.min(3, Math.floor(Math.log10(Math.max(1, size)) / 3));
  return `${round(size / 1000 ** power)} ${['B', 'kB', 'MB', 'GB'][power]}`;
}

// 0.17 => "17 %".
export const percent = (part: number): string => `${round(100 * part)} %`;

// "1 test", "5 tests".
export const plural = (number: number, one: string, many = `${one}s`): string => `${count(number)} ${number === 1 ? one : many}`;

export const date = (unixSeconds: number): string =>
  new Date(unixSeconds * 1000).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' });

export const day = (unixSeconds: number): string => new Date(unixSeconds * 1000).toLocaleDateString('en', { dateStyle: 'medium' });

// "5/5" => [5, 5].
export function share(text: string): [number, number] {
  const [part = 0, whole = 0] = text.split('/').map(Number);
  return [part, whole];
}
