// The play queue and the place in it. The place changes often, so it has a record of its own.

import type { Item } from "../api/types";
import { queueOf, type Entry, type Queue } from "../play_rules/queue";
import { withStore, type Moment } from "./database";

export interface Place {
  seconds: number;
  home?: string;
  changed: Moment;
  /** The home does not have it yet. */
  isUnsaved: boolean;
}

/** `list` tells whose entries the record "queue" holds. */
type StoredPlace = Place & { index: number; isEndless?: boolean; list: number };

interface StoredQueue {
  items: Item[];
  /** Indices of `items`. */
  unshuffled?: number[];
}

/** The entries that this page has stored or read last. */
let known: (Pick<Queue<Item>, "entries" | "unshuffled"> & { list: number }) | undefined;

export function storeQueue(
  { entries, unshuffled, index, isEndless }: Queue<Item>,
  place: Place,
): Promise<unknown> {
  if (known?.entries !== entries || known.unshuffled !== unshuffled)
    known = { entries, unshuffled, list: Math.random() };
  const { list } = known;
  const whole = (): StoredQueue => {
    const indices = new Map(entries.map((entry, at) => [entry, at]));
    return {
      items: entries.map(({ item }) => item),
      unshuffled: unshuffled?.flatMap((entry) => indices.get(entry) ?? []),
    };
  };
  return withStore(async (opened) => {
    const { store, done } = opened.transaction("values", "readwrite");
    done.catch(() => {});
    const last = (await store.get("place")) as StoredPlace | undefined;
    return Promise.all([
      last?.list !== list && store.put(whole(), "queue"),
      store.put({ ...place, index, isEndless, list }, "place"),
      done,
    ]);
  });
}

/** Notes that the home has the queue, unless that has changed since `sent`. */
export function markQueueSaved(sent: Moment): Promise<void> {
  return withStore(async (opened) => {
    const { store, done } = opened.transaction("values", "readwrite");
    done.catch(() => {});
    const last = (await store.get("place")) as StoredPlace | undefined;
    if (last?.changed.at === sent.at) await store.put({ ...last, isUnsaved: false }, "place");
  });
}

export function readQueue(): Promise<{ queue: Queue<Item>; place: Place } | undefined> {
  return withStore(async (opened) => {
    const { store } = opened.transaction("values");
    const place = (await store.get("place")) as StoredPlace | undefined;
    if (!place) return undefined;
    const { list, index, isEndless } = place;
    if (known?.list !== list) {
      const { items, unshuffled } = (await store.get("queue")) as StoredQueue;
      const { entries } = queueOf(items);
      known = { entries, unshuffled: unshuffled?.map((at) => entries[at] as Entry<Item>), list };
    }
    return {
      queue: { entries: known.entries, unshuffled: known.unshuffled, index, isEndless },
      place,
    };
  });
}
