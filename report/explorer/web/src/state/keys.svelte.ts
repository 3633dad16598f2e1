// keys.svelte.ts — keys of the screens that are open. The same list answers the keyboard and fills the help.

export interface Key {
  keys: string[];  // Each a key as KeyboardEvent.key names it, or two after each other: 'g f'.
  text: string;
  run: () => void;
}
export interface Group { title: string; keys: Key[] }

const groups: Group[] = [];  // The latest first.
let before = '';  // First key of a pair.
let timer = 0;

// While the component lives. Call it when the component is set up.
export function useKeys(title: string, keys: Key[]): void {
  $effect(() => {
    const group = { title, keys };
    groups.unshift(group);
    return () => { groups.splice(groups.indexOf(group), 1); };
  });
}

export const activeKeys = (): readonly Group[] => groups;

function isTyping(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.matches('input:not([type=checkbox]), textarea, select');
}

addEventListener('keydown', (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
  if (isTyping(event.target)) {
    if (event.key === 'Escape') (event.target as HTMLElement).blur();
    return;
  }
  if (event.key === 'Enter' && event.target instanceof HTMLElement && event.target.closest('a, button, summary, input')) return;
  const pressed = before ? `${before} ${event.key}` : event.key;
  const all = groups.flatMap((group) => group.keys);
  const key = all.find((one) => one.keys.includes(pressed));
  clearTimeout(timer);
  before = '';
  if (key) {
    event.preventDefault();
    key.run();
  } else if (all.some((one) => one.keys.some((keys) => keys.startsWith(`${event.key} `)))) {
    before = event.key;
    timer = window.setTimeout(() => { before = ''; }, 1200);
  }
});
