export interface Route {
  /** The parts of the path, such as ["item", ID]. */
  parts: string[];
  query: Record<string, string | undefined>;
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // Typed into the address bar, such as "100%".
  }
}

function split(text: string, separator: string): [string, string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ""] : [text.slice(0, at), text.slice(at + 1)];
}

/** Also reads #/HOME, #/HOME/FOLDER, #/HOME?WORDS and #/account, which people have bookmarked. */
export function parseRoute(hash: string): Route {
  const [path, search] = split(hash.replace(/^#/, ""), "?");
  const parts = path.split("/").filter(Boolean).map(decoded);
  const [first = "", folder] = parts;
  if (/^[0-9a-f]{64}$/.test(first)) {
    if (search) return { parts: ["search"], query: { home: first, q: decoded(search) } };
    return { parts: folder ? ["item", folder] : ["folders"], query: { home: first } };
  }
  const pairs = search ? search.split("&").map((pair) => split(pair, "=").map(decoded)) : [];
  const query = Object.fromEntries(pairs) as Route["query"];
  return { parts: first === "account" ? ["settings", "account"] : parts, query };
}
