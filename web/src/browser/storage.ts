/** localStorage, which throws where a browser forbids site data. Nothing is kept then. */
export const stored = {
  get(key: string): string | undefined {
    try {
      return localStorage.getItem(key) ?? undefined;
    } catch {
      return undefined;
    }
  },
  set(key: string, value: string): void {
    try {
      localStorage.setItem(key, value);
    } catch {
      // The choice lasts until the page is closed.
    }
  },
};
