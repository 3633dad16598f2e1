// toast.svelte.ts — one short message at the edge of the screen.

class Toast {
  text = $state('');
  #timer = 0;

  show(text: string): void {
    this.text = text;
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => { this.text = ''; }, 4000);
  }
}

export const toast = new Toast();

export async function copy(text: string, what: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    toast.show(`Copied: ${what}`);
  } catch {
    toast.show('The browser does not let this page copy. Select the text instead.');
  }
}
