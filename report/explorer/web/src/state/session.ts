// session.ts — what a tab remembers over a reload, and an address cannot hold.

const prefix = 'csnake-';

export function recall<T>(name: string): T | undefined {
  try {
    return (JSON.parse(sessionStorage.getItem(prefix + name) ?? 'null') as T | null) ?? undefined;
  } catch {
    return undefined;  // Storage is switched off.
  }
}

// False: storage is switched off or full, and the tab remembers nothing by this name.
export function remember(name: string, value: unknown): boolean {
  try {
    sessionStorage.removeItem(prefix + name);
    if (value !== undefined) sessionStorage.setItem(prefix + name, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}
