// What a person has chosen to keep on this device, as the home described it last.

import { computed, signal } from "@preact/signals";
import type { Item } from "../api/types";
import { stored } from "../browser/storage";
import { copiesLoaded, wholeCopy } from "./copies";
import {
  isClosed,
  lockedStores,
  reconnections,
  shareChanges,
  withStore,
  type Keep,
} from "./database";

export const keeps = signal<Keep[]>([]);
/** Whether the browser has emptied the store by itself, as it may when the device is full. */
export const wasEvicted = signal(false);

/** Whether this person, or one before them, keeps anything here. */
export const usesRoom = (): boolean =>
  keeps.value.length + Object.keys(lockedStores.value).length > 0;

const marks = new Map<string, Partial<Item>>();

export const itemsOf = ({ item, lists }: Pick<Keep, "item" | "lists">): Item[] =>
  [item].concat(...Object.values(lists));

export const isKeptFile = ({ kind, missing }: Item): boolean =>
  (kind === "audio" || kind === "video") && !missing;

/** Every item that is kept, or is an entry of something that is. */
export const keptItems = computed(() => {
  const all = new Map<string, Item>();
  for (const keep of keeps.value) for (const item of itemsOf(keep)) all.set(item.id, item);
  return all;
});

const keptLists = computed(
  () => new Map(keeps.value.flatMap(({ lists }) => Object.entries(lists))),
);

export const keptChildren = (id: string): Item[] | undefined => keptLists.value.get(id);

/** The item itself, or the files below it. */
export function keptFiles(item: Item): Item[] {
  return isKeptFile(item) ? [item] : (keptChildren(item.id) ?? []).flatMap(keptFiles);
}

/** Whether the item is kept with all of its files. */
export function isWhole(item: Item | undefined): boolean {
  return !!item && keptItems.value.has(item.id) && keptFiles(item).every(({ id }) => wholeCopy(id));
}

export const withMarks = (item: Item): Item =>
  marks.has(item.id) ? { ...item, ...marks.get(item.id) } : item;

export const keepOf = (id: string): Keep | undefined =>
  keeps.value.find(({ item }) => item.id === id);

async function readAll(): Promise<void> {
  const [all, ids, changed] = await withStore((opened) => {
    const transaction = opened.transaction(["keeps", "marks"]);
    return Promise.all([
      transaction.objectStore("keeps").getAll(),
      transaction.objectStore("marks").getAllKeys(),
      transaction.objectStore("marks").getAll(),
    ]);
  });
  marks.clear();
  ids.forEach((id, at) => marks.set(id, changed[at] ?? {}));
  keeps.value = all.sort((one, other) => one.number - other.number);
}

let lastRead: Promise<void>;
const reread = () => (lastRead = readAll());

/** Fails unless `keeps` is what the store has. Only then may a file be taken for unused. */
export const keepsAreKnown = (): Promise<void> => lastRead;

const announce = shareChanges("keeps", reread);
const announceMarks = shareChanges("marks", async (id) =>
  marks.set(id, (await withStore((opened) => opened.get("marks", id))) ?? {}),
);
reconnections.subscribe((count) => count > 0 && void reread().catch(() => {}));

export const keepsLoaded: Promise<unknown> = Promise.all([reread(), copiesLoaded]).then(
  () => (wasEvicted.value = keeps.peek().length === 0 && stored.get("keeps") === "yes"),
  () => {},
);

isClosed.subscribe((isGone) => {
  if (!isGone) return;
  wasEvicted.value = keeps.peek().length > 0;
  keeps.value = [];
});

/** Call this once the person knows, or has left. */
export function forgetEviction(): void {
  wasEvicted.value = false;
  stored.set("keeps", "");
}

/** Call this when the home has described the items with all changes that were made here. */
export async function forgetMarks(items: Item[]): Promise<void> {
  const ids = items.map(({ id }) => id).filter((id) => marks.delete(id));
  await Promise.all(ids.map((id) => withStore((opened) => opened.delete("marks", id))));
  ids.forEach(announceMarks);
}

/** Replaces the keep of the item `id`, also by that of its heir, or removes it. */
export async function putKeep(id: string, keep?: Keep, isNew = false): Promise<void> {
  const isPut = await withStore(async (opened) => {
    const { store, done } = opened.transaction("keeps", "readwrite");
    done.catch(() => {});
    // Another tab may have removed it just now.
    if (!isNew && !(await store.count(id))) return false;
    await Promise.all([store.delete(id), keep && store.put(keep, keep.item.id), done]);
    return true;
  });
  if (!isPut) return reread();
  const others = keeps.peek().filter(({ item }) => item.id !== id && item.id !== keep?.item.id);
  keeps.value = others.concat(keep ?? []).sort((one, other) => one.number - other.number);
  wasEvicted.value = false;
  stored.set("keeps", keeps.peek().length > 0 ? "yes" : "");
  announce(id);
}

/** Shows a change on a kept item until the home describes it again. */
export function markKept({ id }: Item, changed: Partial<Item>): void {
  if (!keptItems.peek().has(id)) return;
  const all = { ...marks.get(id), ...changed };
  marks.set(id, all);
  // The outbox has the change itself, so a failure loses nothing.
  withStore((opened) => opened.put("marks", all, id))
    .then(() => announceMarks(id))
    .catch(() => {});
}
