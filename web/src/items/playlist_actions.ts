// Changes of a playlist that need the home, and so need not be part of the first load.

import type { Item } from "../api/types";
import { changePlaylist } from "../library/changes";
import { expectAt, save } from "../library/playlist_edits";
import { childrenOf, fetchAll } from "../requests/library";
import { tell, tellRemoved } from "../state/notices";
import { back } from "../state/router";
import { askName } from "../ui/ask_name";
import { confirm } from "../ui/dialog";
import { t } from "../words/words";

/** Appends items, of which a container stands for its files. Returns what takes them off again. */
export async function addEntries(playlist: Item, items: string[]): Promise<() => Promise<void>> {
  const listing = { ...childrenOf(playlist), isFresh: true };
  const first = (await fetchAll(listing)).length;
  await changePlaylist(playlist.home, "POST", `${playlist.id}/items`, { items });
  const added = (await fetchAll(listing)).slice(first);
  return () =>
    save(playlist, (ids) => {
      added.forEach((entry, at) => expectAt(ids, first + at, entry));
      return [...ids.slice(0, first), ...ids.slice(first + added.length)];
    });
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

export function renamePlaylist({ home, id, title, photoAlbum }: Item): void {
  const rename = (name: string) => changePlaylist(home, "PATCH", id, { name });
  askName(photoAlbum ? t("Rename") : t("Rename the playlist"), t("Rename"), title, rename);
}

export async function deletePlaylist({ home, id, title, photoAlbum }: Item): Promise<void> {
  const effect = photoAlbum
    ? t("Its photos stay in the library.")
    : t("Its tracks stay in the library.");
  if (!(await confirm(t("Delete “{title}”?", { title }), effect, t("Delete")))) return;
  await changePlaylist(home, "DELETE", id);
  tell(t("“{title}” is deleted.", { title }));
  if (location.hash.includes(id)) back();
}
