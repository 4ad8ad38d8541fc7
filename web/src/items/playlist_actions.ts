// Changes of a playlist that need the home, and so need not be part of the first load.

import type { Item } from "../api/types";
import { withPhotos } from "../library/album_order";
import { changePlaylist } from "../library/changes";
import { expectAt, save } from "../library/playlist_edits";
import { childrenOf, fetchAll } from "../requests/library";
import { tell, tellRemoved } from "../state/notices";
import { back } from "../state/router";
import { askName } from "../ui/ask_name";
import { confirm } from "../ui/dialog";
import { t } from "../words/words";

type Undo = () => Promise<void>;

interface Addition {
  /** How many of the files the list had already. */
  known: number;
  /** Absent if nothing was added. */
  undo?: Undo;
}

const entriesOf = (playlist: Item) => fetchAll({ ...childrenOf(playlist), isFresh: true });

function replaceEntries(playlist: Item, before: Item[], after: Item[]): Promise<void> {
  return save(playlist, (ids) => {
    before.forEach((entry, at) => expectAt(ids, at, entry));
    return [...after.map(({ id }) => id), ...ids.slice(before.length)];
  });
}

/** Gives the entries the order that `order` returns. What is appended meanwhile stays. */
export async function rearrange(playlist: Item, order: (entries: Item[]) => Item[]): Promise<Undo> {
  const before = await entriesOf(playlist);
  const after = order(before);
  await replaceEntries(playlist, before, after);
  return () => replaceEntries(playlist, after, before);
}

/** Appends items, of which a container stands for its files. */
export async function addEntries(playlist: Item, chosen: Item[]): Promise<Addition> {
  const before = await entriesOf(playlist);
  const items = chosen.map(({ id }) => id);
  await changePlaylist(playlist, "POST", { items }, "/items");
  const first = before.length;
  // If the line has failed meanwhile, the change waits in the outbox.
  const added = (await entriesOf(playlist).catch(() => [])).slice(first);
  if (added.length === 0) return { known: 0 };
  const had = new Set(before.map(({ id }) => id));
  const undo = () =>
    save(playlist, (ids) => {
      added.forEach((entry, at) => expectAt(ids, first + at, entry));
      return [...ids.slice(0, first), ...ids.slice(first + added.length)];
    });
  return { known: added.filter(({ id }) => had.has(id)).length, undo };
}

/** An album has each photo once, at its place in time. */
export async function addPhotos(album: Item, photos: Item[]): Promise<Addition> {
  const before = await entriesOf(album);
  const had = new Set(before.map(({ id }) => id));
  const added = photos.filter(({ id }) => !had.has(id));
  const known = photos.length - added.length;
  if (added.length === 0) return { known };
  await replaceEntries(album, before, withPhotos(before, added));
  const isNew = new Set(added.map(({ id }) => id));
  return { known, undo: () => save(album, (ids) => ids.filter((id) => !isNew.has(id))) };
}

/** Removes `entries`, which stand at `indices`. */
export async function removeEntries(
  playlist: Item,
  entries: Item[],
  indices: number[],
): Promise<void> {
  await save(playlist, (ids) => {
    indices.forEach((index, at) => expectAt(ids, index, entries[at]));
    const removed = new Set(indices);
    return ids.filter((_, index) => !removed.has(index));
  });
  tellRemoved(playlist.title, () =>
    save(playlist, (ids) => {
      const all = [...ids];
      entries.forEach(({ id }, at) => all.splice(indices[at] ?? all.length, 0, id));
      return all;
    }),
  );
}

export function renamePlaylist(playlist: Item): void {
  const { title, photoAlbum } = playlist;
  const rename = (name: string) => changePlaylist(playlist, "PATCH", { name });
  askName(photoAlbum ? t("Rename") : t("Rename the playlist"), t("Rename"), title, rename);
}

export async function deletePlaylist(playlist: Item): Promise<void> {
  const { id, title, photoAlbum } = playlist;
  const effect = photoAlbum
    ? t("Its photos stay in the library.")
    : t("Its tracks stay in the library.");
  if (!(await confirm(t("Delete “{title}”?", { title }), effect, t("Delete")))) return;
  await changePlaylist(playlist, "DELETE");
  tell(t("“{title}” is deleted.", { title }));
  if (location.hash.includes(id)) back();
}
