// theme.svelte.ts — light, dark, or as the system has it.
import { MediaQuery } from 'svelte/reactivity';

type Theme = 'system' | 'light' | 'dark';
const next: Record<Theme, Theme> = { system: 'light', light: 'dark', dark: 'system' };

function stored(): Theme {
  try {
    const value = localStorage.getItem('csnake-theme');
    return value === 'light' || value === 'dark' ? value : 'system';
  } catch {
    return 'system';  // Storage is switched off.
  }
}

class ThemeState {
  theme = $state<Theme>(stored());
  #system = new MediaQuery('prefers-color-scheme: dark');

  constructor() { this.#apply(); }

  // A canvas must be drawn again when this changes.
  get isDark(): boolean {
    return this.theme === 'system' ? this.#system.current : this.theme === 'dark';
  }

  change(): void {
    this.theme = next[this.theme];
    this.#apply();
    try {
      localStorage.setItem('csnake-theme', this.theme);
    } catch { /* Storage is switched off: it holds for this visit. */ }
  }

  #apply(): void {
    document.documentElement.style.colorScheme = this.theme === 'system' ? 'light dark' : this.theme;
  }
}

export const theme = new ThemeState();
