// A download manager deletes a file first, and adds its successor later. So an entry whose file has
// left the library stays in its kept list, until it has an heir or the person removes it.
// A parent takes a file back by moving it out of the child's folders. The home does not tell a
// limited person which of the two has happened, so their copy is locked meanwhile.

import type { Item } from "../api/types";
import type { ApiError } from "../requests/client";
import { fetchItem } from "../requests/library";
import { amendCopy, isLocked, wholeCopy } from "../store/copies";
import type { Keep } from "../store/database";
import { itemsOf, keptFiles } from "../store/keeps";
import type { Description } from "./descriptions";

/** Somebody who sees the whole library is told `item_gone` instead, and keeps playing. */
const isOutOfScope = ({ home, id }: Item): Promise<boolean> =>
  fetchItem(home, id, true).then(
    () => false,
    (error: ApiError) =>
      [404, 410].includes(error.status) ? error.code === "item_unknown" : Promise.reject(error),
  );

/** Locks the files of `known` that the person may not see, and unlocks those that are back. */
export async function updateLocks(known: Keep, fresh?: Description): Promise<void> {
  const listed = fresh ? itemsOf(fresh).filter(({ missing, hasLeft }) => !missing && !hasLeft) : [];
  const present = new Set(listed.map(({ id }) => id));
  for (const file of itemsOf(known)) {
    const copy = wholeCopy(file.id);
    if (!copy || (present.has(file.id) && !copy.isLocked)) continue;
    const mustLock = await isOutOfScope(file);
    if (mustLock !== !!copy.isLocked) await amendCopy(copy, { isLocked: mustLock });
  }
}

/** The lists of `fresh`, with those files of `known` whose ids are `lost`. */
export function withLostEntries(known: Keep, fresh: Description, lost: Set<string>): Keep["lists"] {
  const lists = { ...fresh.lists };
  const before = new Map(itemsOf(known).map((item) => [item.id, item]));
  const present = new Map(itemsOf(fresh).map((item) => [item.id, item]));
  // Playlists and favourites go on listing such an entry, as a missing one.
  const revived = (entry: Item) => {
    const last = entry.missing && wholeCopy(entry.id) && before.get(entry.id);
    return last ? { ...last, available: false } : entry;
  };
  const complete = (list: Item): boolean => {
    const entries = (fresh.lists[list.id] ?? []).map(revived);
    const isChosen = /^(playlist|view)/.test(list.collection ?? "");
    known.lists[list === fresh.item ? known.item.id : list.id]?.forEach((entry, at) => {
      // What such a list lacks was taken off it, unless the person may not see it.
      if (isChosen && !keptFiles(entry).some(isLocked)) return;
      if (!present.has(entry.id) && (lost.has(entry.id) || complete(entry)))
        entries.splice(at, 0, { ...entry, available: false, hasLeft: true });
    });
    if (entries.length > 0) lists[list.id] = entries;
    return entries.length > 0;
  };
  [...present.values()].filter(({ id }) => fresh.lists[id]).forEach(complete);
  return lists;
}

export function withoutLostEntries(keep: Keep): Keep {
  const lost = new Set(itemsOf(keep).flatMap(({ id, hasLeft }) => (hasLeft ? id : [])));
  const lists = Object.entries(keep.lists)
    .filter(([id]) => !lost.has(id))
    .map(([id, entries]) => [id, entries.filter(({ hasLeft }) => !hasLeft)] as const);
  return { ...keep, lists: Object.fromEntries(lists) };
}
