// Reads a home's library, or the part of it that a share link opens.

import { get, withQuery, type Query } from "./client";
import type { Item, Page } from "./types";

/** Set on the page of a share link, where there is no login and nothing can be changed. */
export const linkSecret = /^\/s\/([^/]+)/.exec(location.pathname)?.[1];

/** A list: a view, the children of a container (by default the root), or a search. */
export interface Listing {
  home: string;
  view?: string;
  parent?: string;
  words?: string;
  sort?: string;
  /** The item that a view such as "mix" or "top" is about. */
  like?: string;
  seed?: number;
}

export function homePath(home: string): string {
  return linkSecret ? `/shared/${linkSecret}` : `/homes/${home}`;
}

export function childrenOf(item: Pick<Item, "home" | "id">): Listing {
  return { home: item.home, parent: item.id };
}

/** Songs that are like the item, or any songs for an empty id. Each seed draws another order. */
export function mixOf(
  { home, id }: Pick<Item, "home" | "id">,
  seed = Math.floor(Math.random() * 2 ** 32),
): Listing {
  return { home, view: "mix", like: id || undefined, seed };
}

export function topOf({ home, id }: Pick<Item, "home" | "id">): Listing {
  return { home, view: "top", like: id };
}

export async function fetchPage(listing: Listing, paging: Query): Promise<Page> {
  const { home, view, parent, words, sort, like, seed } = listing;
  const route = words ? "search" : view ? `views/${view}` : "items";
  const query = { parent, sort, like, seed, ...(words && { q: words, view }), ...paging };
  const page = await get<Page>(withQuery(`${homePath(home)}/${route}`, query));
  return { ...page, items: page.items.map((item) => ({ ...item, home })) };
}

export async function fetchItem(home: string, id: string): Promise<Item> {
  return { ...(await get<Item>(`${homePath(home)}/items/${encodeURIComponent(id)}`)), home };
}

/** The folders above an item, from the top. */
export async function ancestorsOf({ home, parent }: Item): Promise<Item[]> {
  const above = parent ? await fetchItem(home, parent) : undefined;
  return above ? [...(await ancestorsOf(above)), above] : [];
}

/** Up to `most` entries of a list, from `offset` on. */
export async function fetchAll(listing: Listing, most = Infinity, offset = 0): Promise<Item[]> {
  const items: Item[] = [];
  let paging: Query = offset ? { offset } : {};
  while (items.length < most) {
    const page = await fetchPage(listing, { ...paging, limit: Math.min(500, most - items.length) });
    items.push(...page.items);
    if (!page.next) break;
    paging = { cursor: page.next };
  }
  return items;
}

/** Up to `most` files in a list and in the containers below it, in their order. */
export async function fetchFiles(
  listing: Listing,
  most: number,
  isWanted: (file: Item) => boolean,
): Promise<Item[]> {
  const files: Item[] = [];
  const expand = async (item: Item) => {
    if (item.kind === "container")
      return fetchFiles(childrenOf(item), most - files.length, isWanted);
    return !item.missing && isWanted(item) ? [item] : [];
  };
  const atOnce = Math.min(most, 4);
  let cursor: string | undefined;
  do {
    const { items, next } = await fetchPage(listing, { cursor, limit: most < 50 ? 50 : 500 });
    for (let at = 0; at < items.length && files.length < most; at += atOnce) {
      files.push(...(await Promise.all(items.slice(at, at + atOnce).map(expand))).flat());
    }
    cursor = next;
  } while (cursor && files.length < most);
  return files.slice(0, most);
}

const searchedFoldersMax = 12;

/**
 * Whether there is music in or below a container. Of a large tree only the beginning is read, and
 * it counts as music unless that has photos or films.
 */
export async function mayHoldMusic(container: Item): Promise<boolean> {
  const waiting = [container];
  let hasOtherFiles = false;
  for (let searched = 0; searched < searchedFoldersMax; searched += 1) {
    const folder = waiting.shift();
    if (!folder) return false;
    const { items } = await fetchPage(childrenOf(folder), { limit: 100 });
    if (items.some(({ kind }) => kind === "audio")) return true;
    const folders = items.filter(({ kind }) => kind === "container");
    hasOtherFiles ||= folders.length < items.length;
    // The order alternates, so that neither a wide tree nor a deep branch uses up the search.
    waiting.splice(searched % 2 === 0 ? 0 : waiting.length, 0, ...folders);
  }
  return waiting.length > 0 && !hasOtherFiles;
}

/** The URL of a picture of at least `size` pixels. Few sizes are used, so that caches hit. */
export function pictureUrl(item: Item, size: 128 | 320 | 800 | 2048): string | undefined {
  if (item.missing) return undefined;
  if (item.thumbnailUrl) return withQuery(item.thumbnailUrl, { size });
  return item.artUrl ?? (item.kind === "image" ? item.mediaUrl : undefined);
}
