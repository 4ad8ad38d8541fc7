// What a person has chosen to keep on this device, as the home described it last.

import { computed, signal } from "@preact/signals";
import type { Item } from "../api/types";
import { stored } from "../browser/storage";
import { copiesLoaded, copyOf } from "./copies";
import { database, isErased, shareChanges, type Keep } from "./database";

export const keeps = signal<Keep[]>([]);
/** Whether the browser has emptied the store by itself, as it may when the device is full. */
export const wasEvicted = signal(false);

const marks = new Map<string, Partial<Item>>();

export const itemsOf = ({ item, lists }: Keep): Item[] => [item, ...Object.values(lists).flat()];

export const isKeptFile = ({ kind, missing }: Item): boolean =>
  (kind === "audio" || kind === "video") && !missing;

/** Every item that is kept, or is an entry of something that is. */
export const keptItems = computed(
  () => new Map(keeps.value.flatMap(itemsOf).map((item) => [item.id, item])),
);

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
  return !!item && keptItems.value.has(item.id) && keptFiles(item).every(copyOf);
}

export const withMarks = (item: Item): Item => ({ ...item, ...marks.get(item.id) });

async function reread(): Promise<void> {
  const transaction = (await database()).transaction(["keeps", "marks"]);
  const [all, ids, changed] = await Promise.all([
    transaction.objectStore("keeps").getAll(),
    transaction.objectStore("marks").getAllKeys(),
    transaction.objectStore("marks").getAll(),
  ]);
  marks.clear();
  ids.forEach((id, at) => marks.set(id, changed[at] ?? {}));
  if (!isErased.peek()) keeps.value = all.sort((one, other) => one.number - other.number);
}

const announce = shareChanges("keeps", reread);

export const keepsLoaded: Promise<unknown> = Promise.all([reread(), copiesLoaded]).then(
  () => (wasEvicted.value = keeps.peek().length === 0 && stored.get("keeps") === "yes"),
  () => {},
);

isErased.subscribe((isGone) => {
  if (!isGone) return;
  wasEvicted.value = keeps.peek().length > 0;
  keeps.value = [];
});

/** Call this once the person knows, or has left. */
export function forgetEviction(): void {
  wasEvicted.value = false;
  stored.set("keeps", "");
}

/** Replaces the keep of the item `id`, or removes it. The marks of `described` are forgotten. */
export async function putKeep(id: string, keep?: Keep, described: Item[] = []): Promise<void> {
  const transaction = (await database()).transaction(["keeps", "marks"], "readwrite");
  const outdated = described.map((item) => item.id).filter((each) => marks.delete(each));
  const all = transaction.objectStore("keeps");
  await Promise.all([
    keep ? all.put(keep, id) : all.delete(id),
    ...outdated.map((each) => transaction.objectStore("marks").delete(each)),
    transaction.done,
  ]);
  const others = keeps.peek().filter(({ item }) => item.id !== id);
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
  database()
    .then((opened) => opened.put("marks", all, id))
    .catch(() => {});
}
