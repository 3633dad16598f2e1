// scroll.ts — a new screen begins at its top, and the browser's way back returns to where the reader was.
//
// The browser does neither by itself, because all screens are one document whose content arrives later.

const mostFrames = 30;  // For a screen to get its height back.
const positions = new Map<number, number>();  // By entry of the history.
let entry = entryOfHistory();

function entryOfHistory(): number {
  if (typeof history.state !== 'number') history.replaceState(Math.random(), '');
  return history.state as number;
}

function restore(wanted: number, top: number, frames: number): void {
  if (wanted !== entry) return;
  scrollTo(0, top);
  if (Math.abs(scrollY - top) > 1 && frames > 0) requestAnimationFrame(() => restore(wanted, top, frames - 1));
}

history.scrollRestoration = 'manual';

// Call it when the address has changed, before the new screen is drawn.
export function scrollForNewAddress(): void {
  positions.set(entry, scrollY);
  const now = (entry = entryOfHistory()), top = positions.get(now);
  scrollTo(0, 0);
  if (top) requestAnimationFrame(() => restore(now, top, mostFrames));
}
