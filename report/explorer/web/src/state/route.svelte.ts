// route.svelte.ts — the address: `#/findings/c-0123?hop=2`. Everything that a screen shows is in it, so that a link passes it on.

type Query = Record<string, string | string[] | undefined>;

export function href(path: string, query: Query = {}): string {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query))
    for (const one of Array.isArray(value) ? value : [value]) if (one) parameters.append(name, one);
  const text = parameters.toString();
  return `#/${path}${text ? `?${text}` : ''}`;
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

class Route {
  path = $state.raw<string[]>([]);
  query = $state.raw(new URLSearchParams());

  constructor() {
    this.#read();
    addEventListener('hashchange', () => this.#read());
  }

  #read(): void {
    const [path = '', query = ''] = location.hash.replace(/^#\/?/, '').split('?', 2);
    this.path = path.split('/').filter(Boolean).map(decode);
    this.query = new URLSearchParams(query);
  }

  // Another place: the browser's way back leads here.
  go(target: string): void {
    location.hash = target;
    scrollTo(0, 0);
  }

  // The same place seen otherwise: no step for the way back.
  adjust(query: Query): void {
    history.replaceState(null, '', href(this.path.map(encodeURIComponent).join('/'), query));
    this.#read();
  }
}

export const route = new Route();
