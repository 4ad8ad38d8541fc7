// Reads a home's library, or the part of it that a share link opens.

import { listed, madeUp, monthName } from "../text/format";
import { nextTurn, noteAnswers, withWaiting } from "./answers";
import { get, getAgain, urlOf, withQuery, type Query } from "./client";
import { offlineUrl, orKept } from "./offline";
import { pictureKey } from "../store/copies";
import { isWhole, keptItems } from "../store/keeps";
import { keptItem, keptList, keptQueue } from "../store/kept_library";
import type { Item, ItemQueue, Page, Views } from "../api/types";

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
  /** Narrows a view of films or series. */
  filter?: Query;
  isFresh?: Freshness;
  /** No waiting change adds, removes or moves an entry. */
  isAnswer?: boolean;
}

/** library/waiting_lists.ts fills this. Both give nothing unless a waiting change concerns the list. */
export const waitingLists: {
  entries?: (listing: Listing) => Promise<Item[]> | undefined;
  queue?: (listing: Listing, query: Query) => Queued | undefined;
} = {};

/** True: only the home may answer, and not what is kept. "bare": also without the waiting changes. */
type Freshness = boolean | "bare";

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

/** An item of the API as the app shows it. */
export function itemOf(home: string, item: Omit<Item, "home">): Item {
  const month = item.collection === "month" && { month: item.title, title: monthName(item.title) };
  const artist = listed(item.artist && madeUp(item.artist));
  const title = madeUp(item.title, item.collection ?? item.role);
  return { ...item, home, title, artist, genre: listed(item.genre), ...month };
}

/** Every answer about items passes here. `turn` is from before the question. */
function taken(home: string, answer: Omit<Item, "home">[], turn: number, isFresh?: Freshness) {
  const items = answer.map((item) => itemOf(home, item));
  noteAnswers(items, turn);
  return isFresh === "bare" ? items : items.map(withWaiting);
}

/** Books, films and photo albums have lists of their own. A search finds them everywhere. */
const musicViews =
  /^((recent-|played-)?albums|(album-)?artists|composers|genres|tracks|most-played|playlists)$/;

export const isMusicView = ({ view = "", words, like }: Listing): boolean =>
  !words && !like && musicViews.test(view);

async function askPage(listing: Listing, paging: Query): Promise<Page> {
  const { home, view, parent, words, sort, like, seed, filter } = listing;
  const route = words ? "search" : view ? `views/${view}` : "items";
  const query = {
    parent,
    sort,
    like,
    seed,
    music: isMusicView(listing) ? "true" : undefined,
    ...filter,
    // A folder shows a Live Photo once. What is kept must match the digests of its plain list.
    stills: route === "items" && listing.isFresh !== "bare" ? "true" : undefined,
    ...(words && { q: words, view }),
    ...paging,
  };
  const turn = nextTurn();
  const page = await getAgain<Page>(withQuery(`${homePath(home)}/${route}`, query));
  return { ...page, items: taken(home, page.items, turn, listing.isFresh) };
}

const isKept =
  (id = "") =>
  () =>
    keptItems.peek().has(id);

export async function fetchPage(listing: Listing, paging: Query): Promise<Page> {
  const ask = () => askPage(listing, paging);
  const pageOf = (all?: Item[]) => {
    const from = Number(paging.offset ?? paging.cursor ?? 0);
    const end = from + Number(paging.limit);
    if (!all || Number.isNaN(end)) return undefined;
    const next = end < all.length ? `${end}` : undefined;
    return { items: all.slice(from, end), total: all.length, next };
  };
  const kept = () => pageOf(keptList(listing));
  const edited = waitingLists.entries?.(listing);
  return (
    (edited && pageOf(await edited)) ??
    (listing.isFresh ? ask() : orKept(ask, kept, isKept(listing.parent)))
  );
}

export function fetchItem(home: string, id: string, isFresh?: Freshness): Promise<Item> {
  const path = `${homePath(home)}/items/${encodeURIComponent(id)}?followHeirs=true`;
  const turn = nextTurn();
  const ask = async () => taken(home, [await getAgain<Item>(path)], turn, isFresh)[0]!;
  const kept = (item = keptItem(id)) =>
    item?.collection === "playlist" ? withWaiting(item) : item;
  return isFresh ? ask() : orKept(ask, kept, isKept(id));
}

/** The folders above an item, from the top. */
export async function ancestorsOf({ home, parent }: Item): Promise<Item[]> {
  const above = parent ? await fetchItem(home, parent) : undefined;
  return above ? [...(await ancestorsOf(above)), above] : [];
}

/** Up to `most` entries of a list, from `offset` on. */
export async function fetchAll(listing: Listing, most = Infinity, offset = 0): Promise<Item[]> {
  const edited = waitingLists.entries?.(listing);
  if (edited) return (await edited).slice(offset, offset + most);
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

export async function fetchPhotoAlbums(home: string, isFresh = false): Promise<Item[]> {
  const all = await fetchAll({ home, view: "playlists", filter: { music: undefined }, isFresh });
  return all.filter(({ photoAlbum }) => photoAlbum);
}

const viewIds = new Map<string, string>();

/** The id of the container or view that a list shows. A search or a mix has none. */
export async function idOf({
  home,
  view,
  parent,
  words,
  like,
  seed,
}: Listing): Promise<string | undefined> {
  if (!view || words || like || seed !== undefined) return parent;
  if (!viewIds.has(view)) {
    const { views } = await get<Views>(`${homePath(home)}/views`);
    for (const { name, id } of views) viewIds.set(name, id);
  }
  return viewIds.get(view);
}

type Queued = Promise<{ items: Item[]; index: number }>;

/** What Play on a list queues, and the index at which it starts. The home decides both. */
export function fetchQueue(listing: Listing, query: Query): Queued {
  const edited = waitingLists.queue?.(listing, query);
  if (edited) return edited;
  const isComplete = () => !!listing.parent && isWhole(keptItem(listing.parent));
  // The home queues nothing from a drive that is not connected.
  const here =
    isComplete() &&
    keptQueue(listing, {})?.items.some(
      ({ available, hasLeft }) => available === false && !hasLeft,
    ) &&
    keptQueue(listing, query);
  if (here) return Promise.resolve(here);
  return orKept(
    () => askQueue(listing, query),
    () => keptQueue(listing, query),
    isComplete,
  );
}

async function askQueue(listing: Listing, query: Query): Queued {
  const { home, sort } = listing;
  const id = await idOf(listing);
  if (!id) return { items: await fetchAll(listing, Number(query.limit)), index: 0 };
  const path = withQuery(`${homePath(home)}/items/${id}/queue`, { sort, ...query });
  const turn = nextTurn();
  const { items, index } = await get<ItemQueue>(path);
  return { items: taken(home, items, turn), index };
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
    const { items, next } = await fetchPage(listing, {
      cursor,
      limit: most < 50 ? 50 : 500,
      stills: "false",
    });
    for (let at = 0; at < items.length && files.length < most; at += atOnce) {
      files.push(...(await Promise.all(items.slice(at, at + atOnce).map(expand))).flat());
    }
    cursor = next;
  } while (cursor && files.length < most);
  return files.slice(0, most);
}

/** The URL of a picture of at least `size` pixels. Few sizes are used, so that caches hit. */
export function pictureUrl(item: Item, size: 128 | 320 | 800 | 2048): string | undefined {
  if (item.missing) return undefined;
  const thumbnail = offlineUrl(pictureKey(item)) ?? urlOf(item, "thumbnail", { size });
  if (thumbnail !== undefined) return thumbnail || undefined;
  return urlOf(item, "art") ?? (item.kind === "image" ? urlOf(item, "media") : undefined);
}
