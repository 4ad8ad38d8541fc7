// A download manager deletes a file first, and adds its successor later. So an entry whose file has
// left the library stays in its kept list, until it has an heir or the person removes it.

import type { Item } from "../api/types";
import { copyOf } from "../store/copies";
import type { Keep } from "../store/database";
import { itemsOf } from "../store/keeps";
import type { Description } from "./descriptions";

/** The lists of `fresh`, with those files of `known` whose ids are `lost`. */
export function withLostEntries(known: Keep, fresh: Description, lost: Set<string>): Keep["lists"] {
  const lists = { ...fresh.lists };
  const before = new Map(itemsOf(known).map((item) => [item.id, item]));
  const present = new Map(itemsOf(fresh).map((item) => [item.id, item]));
  // Playlists and favourites go on listing such an entry, as a missing one.
  const revived = (entry: Item) => {
    const last = entry.missing && copyOf(entry) && before.get(entry.id);
    return last ? { ...last, available: false } : entry;
  };
  const complete = (list: Item): boolean => {
    const entries = (fresh.lists[list.id] ?? []).map(revived);
    const isChosen = /^(playlist|view)/.test(list.collection ?? "");
    const earlier = isChosen ? [] : known.lists[list === fresh.item ? known.item.id : list.id];
    earlier?.forEach((entry, at) => {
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
