// Reorders and removes the entries of a playlist. The API replaces all entries at once, so each
// edit is applied to what the home has now, and anew if another device was faster.
// Missing entries stay by being sent along.

import { ApiError } from "../requests/client";
import { childrenOf, fetchAll, fetchItem } from "../requests/library";
import type { Item } from "../api/types";
import { changePlaylist } from "./changes";
import { mayAskHome } from "./contents";
import { listOf } from "./paged_list";
import { t } from "../words/words";

type Edit = (ids: string[]) => string[];

/** The edits of a playlist that wait for the request before them. They share the next one. */
const waiting = new Map<string, { edits: Edit[]; saved: Promise<void> }>();
let lastSaved: Promise<unknown> = Promise.resolve();

const attemptsMax = 20;

/** The revision is read first, so the home notices any change from then on. */
async function readEntries(playlist: Item) {
  const { revision } = await fetchItem(playlist.home, playlist.id, true);
  const entries = await fetchAll({ ...childrenOf(playlist), isFresh: true });
  return { revision, before: entries.map(({ id }) => id) };
}

async function send(playlist: Item, edits: Edit[]): Promise<void> {
  let read = await readEntries(playlist).finally(() => waiting.delete(playlist.id));
  for (let attempt = 1; ; attempt += 1) {
    const items = edits.reduce((ids, one) => one(ids), read.before);
    try {
      const body = { items, revision: read.revision };
      return await changePlaylist(playlist, "PUT", body, "/items");
    } catch (error) {
      const isStale = error instanceof ApiError && error.code === "item_changed";
      if (!isStale || attempt === attemptsMax) throw error;
    }
    read = await readEntries(playlist);
  }
}

export function save(playlist: Item, edit: Edit): Promise<void> {
  const edits: Edit[] = [];
  const batch = waiting.get(playlist.id) ?? {
    edits,
    saved: lastSaved.then(() => send(playlist, edits)),
  };
  waiting.set(playlist.id, batch);
  batch.edits.push(edit);
  lastSaved = batch.saved.catch(() => {});
  listOf(childrenOf(playlist)).holdUntil(batch.saved);
  return batch.saved;
}

export function expectAt(ids: string[], index: number, entry?: Item): string {
  if (entry && ids[index] === entry.id) return entry.id;
  throw new Error(t("The playlist was changed elsewhere. Look at it again, then repeat this."));
}

/** Gives the entry at `from` the index `to`. The screen shows that at once. */
export function moveEntry(playlist: Item, from: number, to: number): Promise<void> {
  const list = listOf(childrenOf(playlist));
  const entry = list.at(from);
  list.move(from, to);
  return save(playlist, (ids) => {
    const others = ids.filter((_, index) => index !== from);
    return [...others.slice(0, to), expectAt(ids, from, entry), ...others.slice(to)];
  });
}

/** The container, if it is a playlist whose entries the person may edit now. */
export function ownPlaylist(container?: Item): Item | undefined {
  const isOwn = container?.collection === "playlist" && container.sharedBy === undefined;
  return isOwn && !container.rules && mayAskHome() ? container : undefined;
}
