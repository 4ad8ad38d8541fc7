/** localStorage, which throws where a browser forbids site data. Nothing is kept then. */
export const stored = {
  get(key: string): string | undefined {
    try {
      return localStorage.getItem(key) ?? undefined;
    } catch {
      return undefined;
    }
  },
  /** The entries that `setEntry` has stored. */
  table<T>(key: string): Record<string, T> {
    try {
      return JSON.parse(stored.get(key) || "{}") as Record<string, T>;
    } catch {
      return {};
    }
  },
  /** Without a value, the entry is removed. */
  setEntry(key: string, name: string, value?: unknown): void {
    stored.set(key, JSON.stringify({ ...stored.table(key), [name]: value }));
  },
  set(key: string, value: string): void {
    try {
      localStorage.setItem(key, value);
    } catch {
      // The choice lasts until the page is closed.
    }
  },
};
