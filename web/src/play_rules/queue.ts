// The play queue as a value. Every function returns a new queue and keeps the current entry.

import type { Item } from "../api/types";
import { t } from "../words/words";

export interface Entry<T> {
  /** Tells apart two entries of the same track. */
  key: number;
  item: T;
}

export interface Queue<T> {
  /** In the order in which they play. */
  entries: Entry<T>[];
  index: number;
  /** While shuffled: the order to go back to. */
  unshuffled?: Entry<T>[];
  /** Similar songs are added before it runs out. */
  isEndless?: boolean;
  /** The id of the playlist or other container from which it was started. */
  list?: string;
}

export type Repeat = "off" | "all" | "one";

let keys = 0;

function entriesOf<T>(items: T[]): Entry<T>[] {
  return items.map((item) => ({ key: (keys += 1), item }));
}

export function queueOf<T>(items: T[], index = 0, list?: string): Queue<T> {
  return { entries: entriesOf(items), index, list };
}

function reordered<T>(queue: Queue<T>, entries: Entry<T>[]): Queue<T> {
  const current = queue.entries[queue.index];
  return { ...queue, entries, index: current ? entries.indexOf(current) : 0 };
}

/** A Fisher-Yates shuffle. */
export function shuffled<T>(values: T[], random = Math.random): T[] {
  const result = [...values];
  for (let last = result.length - 1; last > 0; last -= 1) {
    const other = Math.floor(random() * (last + 1));
    [result[last], result[other]] = [result[other] as T, result[last] as T];
  }
  return result;
}

/** Puts the current entry first, the others in a random order, and `keepsOrder` ones last. */
export function shuffle<T>(
  queue: Queue<T>,
  random = Math.random,
  keepsOrder: (item: T) => unknown = () => false,
): Queue<T> {
  const others = [...queue.entries];
  const current = others.splice(queue.index, 1);
  const drawn = others.filter(({ item }) => !keepsOrder(item));
  const ordered = others.filter(({ item }) => keepsOrder(item));
  const entries = [...current, ...shuffled(drawn, random), ...ordered];
  return { ...queue, entries, index: 0, unshuffled: queue.unshuffled ?? queue.entries };
}

export function unshuffle<T>(queue: Queue<T>): Queue<T> {
  return { ...reordered(queue, queue.unshuffled ?? queue.entries), unshuffled: undefined };
}

export function insert<T>(queue: Queue<T>, items: T[], place: "first" | "next" | "last"): Queue<T> {
  const added = entriesOf(items);
  const current = queue.entries[queue.index];
  const into = (entries: Entry<T>[]) => {
    const next = current ? entries.indexOf(current) + 1 : 0;
    const at = { first: 0, next, last: entries.length }[place];
    return [...entries.slice(0, at), ...added, ...entries.slice(at)];
  };
  const unshuffled = queue.unshuffled && into(queue.unshuffled);
  return { ...reordered(queue, into(queue.entries)), unshuffled };
}

export function move<T>(queue: Queue<T>, from: number, to: number): Queue<T> {
  const entries = [...queue.entries];
  entries.splice(Math.max(to, 0), 0, ...entries.splice(from, 1));
  return reordered(queue, entries);
}

/** The index of an entry, which another person may have removed from a TV's queue. */
export function placeOf<T>({ entries }: Queue<T>, entry: Entry<T>): number {
  const at = entries.indexOf(entry);
  if (at < 0) throw new Error(t("The queue was changed elsewhere. Look at it again."));
  return at;
}

/** If the current entry is removed, the next that stays takes over, or else the one before. */
export function removeAll<T>(queue: Queue<T>, gone: Entry<T>[]): Queue<T> {
  const unwanted = new Set(gone);
  const stays = (entry: Entry<T>) => !unwanted.has(entry);
  const entries = queue.entries.filter(stays);
  const index = Math.min(
    queue.entries.slice(0, queue.index).filter(stays).length,
    entries.length - 1,
  );
  const unshuffled = queue.unshuffled?.filter(stays);
  return { ...queue, entries, index: Math.max(index, 0), unshuffled };
}

/** Undoes `removeAll(before, gone)` in a queue that may have played on since. */
export function putBack<T>(queue: Queue<T>, before: Queue<T>, gone: Entry<T>[]): Queue<T> {
  const into = ([...entries]: Entry<T>[], old = before.entries) => {
    old.forEach((entry, at) => gone.includes(entry) && entries.splice(at, 0, entry));
    return entries;
  };
  const unshuffled = queue.unshuffled && into(queue.unshuffled, before.unshuffled);
  return { ...reordered(queue, into(queue.entries)), unshuffled };
}

export function moveBeside<T>(
  queue: Queue<T>,
  entry: Entry<T>,
  side: "before" | "after",
  other: Entry<T>,
): Queue<T> {
  const [from, at] = [placeOf(queue, entry), placeOf(queue, other)];
  return move(queue, from, at + (side === "after" ? 1 : 0) - (from < at ? 1 : 0));
}

/** Puts `some` entries, in their order, right behind the current one. */
export function moveNext<T>(queue: Queue<T>, some: Entry<T>[]): Queue<T> {
  const moved = some.filter((entry) => placeOf(queue, entry) !== queue.index);
  const { entries, index } = removeAll(queue, moved);
  return reordered(queue, [...entries.slice(0, index + 1), ...moved, ...entries.slice(index + 1)]);
}

/** Entries for `items`. Those of `known` are used again, so that an edit can still name them. */
export function matched<T>(items: T[], known: Entry<T>[], idOf: (item: T) => string): Entry<T>[] {
  const unused = new Map<string, Entry<T>[]>(known.map(({ item }) => [idOf(item), []]));
  for (const entry of known) unused.get(idOf(entry.item))?.push(entry);
  return items.flatMap((item) => unused.get(idOf(item))?.shift() ?? entriesOf([item]));
}

/** The player of a book or a film has jumps in place of the buttons that shuffle and repeat. */
export const isBookOrFilm = ({ audiobook, kind, resumeFromMs }: Partial<Item> = {}): boolean =>
  !!audiobook || (kind === "video" && resumeFromMs !== undefined);

/** The index that plays when the current entry has ended, if any. A book or film never repeats. */
export function following(queue: Queue<Partial<Item>>, mode: Repeat): number | undefined {
  const { entries, index } = queue;
  const repeat = isBookOrFilm(entries[index]?.item) ? "off" : mode;
  if (repeat === "one") return index;
  if (index + 1 < entries.length) return index + 1;
  return repeat === "all" && entries.length > 0 ? 0 : undefined;
}
