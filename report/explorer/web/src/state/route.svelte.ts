// route.svelte.ts — the address: `#/findings/c-0123?hop=2`. Everything that a screen shows is in it, so that a link passes it on.
import { scrollForNewAddress } from './scroll';
import { recall, remember } from './session';

type Query = Record<string, string | string[] | undefined>;

export function href(path: string, query: Query = {}): string {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query))
    for (const one of Array.isArray(value) ? value : [value]) if (one) parameters.append(name, one);
  const text = parameters.toString();
  return `#/${path}${text ? `?${text}` : ''}`;
}

const queryOf = (parameters: URLSearchParams): Query => Object.fromEntries([...parameters.keys()].map((name) => [name, parameters.getAll(name)]));

// The address of a list with the search that the reader left it with.
export const backTo = (list: 'findings' | 'runs', query: Query = {}): string =>
  href(list, { ...queryOf(new URLSearchParams(recall<string>(list))), ...query });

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
    addEventListener('hashchange', () => { scrollForNewAddress(); this.#read(); });
  }

  #read(): void {
    const [path = '', query = ''] = location.hash.replace(/^#\/?/, '').split('?', 2);
    this.path = path.split('/').filter(Boolean).map(decode);
    this.query = new URLSearchParams(query);
    if (path === 'findings' || path === 'runs') remember(path, query);
  }

  // Another place: the browser's way back leads here.
  go(target: string): void {
    location.hash = target;
  }

  // The same place seen otherwise: no step for the way back.
  adjust(query: Query): void {
    history.replaceState(history.state, '', href(this.path.map(encodeURIComponent).join('/'), query));
    this.#read();
  }

  // As adjust(), and all that `query` does not name stays.
  change(query: Query): void {
    this.adjust({ ...queryOf(this.query), ...query });
  }
}

export const route = new Route();
