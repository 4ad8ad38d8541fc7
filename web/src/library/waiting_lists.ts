// Gives the lists the entries that they will have once the home has this device's waiting changes.
// The home may have a change whose answer was lost, so nothing is added that is there already.

import type { Item } from "../api/types";
import { outbox, subjectOf, withWaiting } from "../requests/answers";
import type { Query } from "../requests/client";
import {
  childrenOf,
  fetchAll,
  fetchItem,
  fetchQueue,
  waitingLists,
  type Listing,
} from "../requests/library";
import { revision } from "../state/session";
import type { Change } from "../store/database";
import { isPlayable } from "./contents";

/** Each entry that a change adds costs a request. Further ones are shown without their titles. */
const describedMax = 100;
/** The most entries that a playlist has. */
const entriesMax = 10_000;

/** The views that list what has a mark: the mark's route, and its field. */
const markedViews: Record<string, [string, "favouriteAt" | "rating"] | undefined> = {
  favourites: ["favourite", "favouriteAt"],
  rated: ["rating", "rating"],
};

const bodyOf = ({ body }: Change) =>
  (body ?? {}) as { name?: string; items?: string[]; revision?: number };

function changesOf({ home, view = "", parent, words, isFresh, isAnswer }: Listing): Change[] {
  const concerns = (change: Change) => {
    const [kind, id, what] = change.path.split("/");
    if (kind === "items") return what === markedViews[view]?.[0];
    if (kind !== "playlists") return false;
    if (what) return id === parent;
    return id ? /^(playlists|favourites|rated|continue|kept)$/.test(view) : view === "playlists";
  };
  if (words || isAnswer || isFresh === "bare") return [];
  return outbox.peek().filter((change) => change.home === home && concerns(change));
}

/** Stands for what cannot be opened before the home has described it. */
const standIn = (home: string, id: string, more?: Partial<Item>): Item => ({
  ...{ home, id, kind: "audio", title: "…", missing: true, isWaiting: true },
  ...more,
});

function describe(home: string, ids: string[], known: Item[]): Promise<Item[]> {
  const found = new Map<string, Item | Promise<Item>>(known.map((item) => [item.id, item]));
  for (const id of [...new Set(ids)].filter((one) => !found.has(one)).slice(0, describedMax))
    found.set(
      id,
      fetchItem(home, id).catch(() => standIn(home, id)),
    );
  return Promise.all(ids.map(async (id) => found.get(id) ?? standIn(home, id)));
}

async function filesOf(item: Item, query: Query, isAnswer?: boolean): Promise<Item[]> {
  if (item.kind !== "container") return [item];
  return fetchQueue({ ...childrenOf(item), isAnswer }, query).then(
    ({ items }) => items,
    () => [],
  );
}

async function withEntries(items: Item[], change: Change, { isFresh }: Listing): Promise<Item[]> {
  const { items: ids = [], revision: base } = bodyOf(change);
  if (change.method === "PUT") {
    // With another revision, the home has this change already, or will refuse it.
    const playlist = await fetchItem(change.home, subjectOf(change), isFresh);
    return playlist.revision === base ? describe(change.home, ids, items) : items;
  }
  const chosen = await describe(change.home, ids, items);
  const files = await Promise.all(chosen.map((one) => filesOf(one, { limit: entriesMax }, true)));
  const had = new Set(items.map(({ id }) => id));
  return [...items, ...files.flat().filter(({ id }) => !had.has(id))];
}

async function withCreated(items: Item[], change: Change, { filter }: Listing): Promise<Item[]> {
  const { name: title, items: ids = [] } = bodyOf(change);
  const [first] = await describe(change.home, ids.slice(0, 1), []);
  const photoAlbum = first?.kind === "image" || first?.role === "clip";
  // Only a filter brings photo albums among the playlists.
  if ((photoAlbum && !filter) || items.some((one) => one.title === title)) return items;
  const playlist = { kind: "container", collection: "playlist", title, photoAlbum } as const;
  return [standIn(change.home, change.id, playlist), ...items];
}

async function withMarked(items: Item[], changes: Change[], listing: Listing): Promise<Item[]> {
  const [, field] = markedViews[listing.view ?? ""] ?? [];
  if (!field) return items;
  const ids = new Set(changes.filter(({ path }) => path.startsWith("items/")).map(subjectOf));
  const absent = [...ids].filter((id) => !items.some((one) => one.id === id)).reverse();
  const added = (await describe(listing.home, absent, [])).filter(({ isWaiting }) => !isWaiting);
  const marked = [...added, ...items]
    .map((one) => (ids.has(one.id) ? withWaiting(one) : one))
    .filter((one) => !ids.has(one.id) || one[field]);
  return field === "rating" ? marked.sort((a, b) => (b.rating ?? 0) - (a.rating ?? 0)) : marked;
}

async function entriesOf(listing: Listing, changes: Change[]): Promise<Item[]> {
  let items = await withMarked(await fetchAll({ ...listing, isAnswer: true }), changes, listing);
  for (const change of changes.filter(({ path }) => path.startsWith("playlists"))) {
    const id = subjectOf(change);
    if (!id) items = await withCreated(items, change, listing);
    else if (listing.parent) items = await withEntries(items, change, listing);
    else if (change.method === "DELETE") items = items.filter((one) => one.id !== id);
    else items = items.map((one) => (one.id === id ? withWaiting(one) : one));
  }
  return items;
}

waitingLists.entries = (listing) => {
  const changes = changesOf(listing);
  return changes[0] && entriesOf(listing, changes);
};

waitingLists.queue = (listing, { kind, from, limit }) =>
  waitingLists.entries?.(listing)?.then(async (entries) => {
    const most = Number(limit);
    const files: Item[] = [];
    let index = from ? -1 : 0;
    for (const entry of entries.filter(({ missing }) => !missing)) {
      for (const file of await filesOf(entry, { kind, limit })) {
        if (index < 0 && file.id === from) index = files.length;
        if (isPlayable(file) && (!kind || file.kind === kind)) files.push(file);
      }
      if (index >= 0 && files.length >= index + most) break;
    }
    const start = index < most ? 0 : index;
    return { items: files.slice(start, start + most), index: Math.max(0, index - start) };
  });

// The lists on the screen were read before this file had come.
if (outbox.peek().length > 0) revision.value += 1;
