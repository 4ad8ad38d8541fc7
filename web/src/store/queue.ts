// What is playing. The entries seldom change and the rest often does, so each has its own record.

import type { Item } from "../api/types";
import type { Playing } from "../play_rules/playing";
import { queueOf, type Entry, type Queue, type Repeat } from "../play_rules/queue";
import { withStore, type Moment } from "./database";

/** How what is playing stands to the home's queue. */
interface Saving {
  home?: string;
  changed: Moment;
  /** The home does not have it yet. */
  isUnsaved: boolean;
}

interface StoredPlace extends Saving {
  /** Tells whose entries the record "queue" holds. */
  list: number;
  index: number;
  seconds: number;
  isEndless?: boolean;
  repeat?: Repeat;
  /** The queue's `list`. */
  startedFrom?: string;
}

interface StoredQueue {
  items: Item[];
  /** Indices of `items`. */
  unshuffled?: number[];
}

/** The entries that this page has stored or read last. */
let known: (Pick<Queue<Item>, "entries" | "unshuffled"> & { list: number }) | undefined;

export function storeQueue({ queue, repeat, seconds }: Playing, saving: Saving): Promise<unknown> {
  const { entries, unshuffled, index, isEndless, list: startedFrom } = queue;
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
      store.put({ ...saving, list, index, seconds, isEndless, repeat, startedFrom }, "place"),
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

/** What was stored comes back paused. */
export function readQueue(): Promise<(Playing & Saving) | undefined> {
  return withStore(async (opened) => {
    const { store } = opened.transaction("values");
    const place = (await store.get("place")) as StoredPlace | undefined;
    if (!place) return undefined;
    const { list, index, isEndless, startedFrom, repeat = "off", ...rest } = place;
    if (known?.list !== list) {
      const { items, unshuffled } = (await store.get("queue")) as StoredQueue;
      const { entries } = queueOf(items);
      known = { entries, unshuffled: unshuffled?.map((at) => entries[at] as Entry<Item>), list };
    }
    const queue = { ...known, index, isEndless, list: startedFrom };
    return { ...rest, queue, repeat, isPaused: true };
  });
}
