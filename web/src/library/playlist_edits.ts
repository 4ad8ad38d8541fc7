// Reorders and removes the entries of a playlist. The API replaces all entries at once, so each
// edit is applied to what the home has now. Missing entries stay by being sent along.

import { childrenOf, fetchAll } from "../requests/library";
import type { Item } from "../api/types";
import { changePlaylist } from "./changes";
import { mayAskHome } from "./contents";
import { listOf } from "./paged_list";
import { t } from "../words/words";

type Edit = (ids: string[]) => string[];

/** The edits of a playlist that wait for the request before them. They share the next one. */
const waiting = new Map<string, { edits: Edit[]; saved: Promise<void> }>();
let lastSaved: Promise<unknown> = Promise.resolve();

function save(playlist: Item, edit: Edit): Promise<void> {
  const edits: Edit[] = [];
  const send = async () => {
    const entries = await fetchAll({ ...childrenOf(playlist), isFresh: true }).finally(() =>
      waiting.delete(playlist.id),
    );
    const before = entries.map(({ id }) => id);
    const items = edits.reduce((ids, one) => one(ids), before);
    await changePlaylist(playlist.home, "PUT", `${playlist.id}/items`, { items });
  };
  const batch = waiting.get(playlist.id) ?? { edits, saved: lastSaved.then(send) };
  waiting.set(playlist.id, batch);
  batch.edits.push(edit);
  lastSaved = batch.saved.catch(() => {});
  listOf(childrenOf(playlist)).holdUntil(batch.saved);
  return batch.saved;
}

function expectAt(ids: string[], index: number, entry?: Item): string {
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

/** Removes `entries`, which stand at `indices`. */
export function removeEntries(playlist: Item, entries: Item[], indices: number[]): Promise<void> {
  return save(playlist, (ids) => {
    indices.forEach((index, at) => expectAt(ids, index, entries[at]));
    const removed = new Set(indices);
    return ids.filter((_, index) => !removed.has(index));
  });
}

/** The container, if it is a playlist whose entries the person may edit now. */
export function ownPlaylist(container?: Item): Item | undefined {
  const isOwn = container?.collection === "playlist" && container.sharedBy === undefined;
  return isOwn && !container.rules && mayAskHome() ? container : undefined;
}
