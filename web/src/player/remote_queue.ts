// A copy of the queue that the home keeps for a TV or speaker. An edit shows at once. If the home
// has a newer revision, the edit is made again on that, and if it cannot be saved, it is undone.

import { signal } from "@preact/signals";
import { ApiError, get, messageOf, send, withQuery } from "../requests/client";
import { itemOf } from "../requests/library";
import type { Item, Playback, PlaybackQueue } from "../api/types";
import type { Change } from "./output_interface";
import { matched, queueOf, type Entry, type Queue } from "../play_rules/queue";
import { t } from "../words/words";

const pageLength = 500;
export const triesMax = 6;

export const isStale = (error: unknown): boolean =>
  error instanceof ApiError && error.code === "queue_changed";

/** Stands for an entry that was deleted, or that somebody with other folders has queued. */
const hidden = { id: "", kind: "audio", title: t("Not in your library"), missing: true } as Item;

const idOf = (item: Item): string => item.id;

/** The fields that give the home a queue. */
export function fieldsOf({ entries, index, unshuffled }: Queue<Item>): object {
  const ids = (some: Entry<Item>[]): string[] => some.map(({ item }) => item.id);
  if (new Set(entries.flatMap(({ item }) => (item.id ? item.home : []))).size > 1)
    throw new Error(t("A TV or speaker plays from one home at a time. Clear the queue first."));
  if (entries.length === 0) return { items: [] };
  const order = unshuffled && ids(unshuffled).filter(Boolean);
  return { items: ids(entries), index, shuffle: !!order, unshuffled: order };
}

export class RemoteQueue {
  /** With the edits that are still on their way. */
  readonly shown = signal<Queue<Item>>(queueOf([]));
  /** As the home had it at `revision`. */
  private saved = this.shown.peek();
  private revision: number | undefined;
  private report: Playback | undefined;
  private waiting = 0;
  private lastTask: Promise<unknown> = Promise.resolve();

  constructor(private readonly path: string) {}

  /** Follows a report of the home. The title changes at once, and the rest when it is fetched. */
  follow(report: Playback): void {
    const { revision, index = 0, item, home = "", length } = (this.report = report);
    if (this.waiting > 0 || revision === this.revision) return;
    const shown = this.shown.peek();
    const isAt = (at: number): boolean => shown.entries[at]?.item.id === (item?.id ?? "");
    if (length === 0) return this.adopt(queueOf([]), revision);
    if (isAt(index)) this.shown.value = { ...shown, index };
    else if (!isAt(shown.index)) this.shown.value = queueOf([itemOf(home, item ?? hidden)]);
    // After a failure, the next report leads here again.
    this.inTurn(() => this.fetch()).then(
      () => this.report && this.report !== report && this.follow(this.report),
      () => {},
    );
  }

  settled(): Promise<unknown> {
    return this.lastTask;
  }

  /** `play` has the home replace the queue, by `next` if that is known beforehand. */
  replace(play: () => Promise<Playback>, next?: Queue<Item>): Promise<Playback> {
    if (next) this.shown.value = next;
    return this.inTurn(async () => {
      const playback = await play();
      const { item, home = "" } = playback;
      // An unknown revision has the queue fetched, which keeps the entries that it finds here.
      this.adopt(next ?? queueOf([itemOf(home, item ?? hidden)]), undefined);
      return playback;
    });
  }

  /** Makes `change`, and tells the home what `fields` makes of its result. */
  async edit(change: Change, fields = fieldsOf): Promise<Playback> {
    const base = this.shown.peek();
    const guess = (this.shown.value = change(base));
    const save = async (): Promise<Playback> => {
      if (this.revision === undefined) await this.fetch();
      for (let tries = 1; ; tries += 1) {
        const next = this.saved === base ? guess : change(this.saved);
        try {
          const body = { revision: this.revision, ...fields(next) };
          const playback = await send<Playback>("PUT", `${this.path}/queue`, body);
          this.adopt(next, playback.revision);
          return playback;
        } catch (error) {
          if (!isStale(error) || tries === triesMax) throw error;
        }
        await this.fetch();
      }
    };
    return this.inTurn(save).catch((error: unknown) => {
      throw new Error(`${t("Your change was not made.")} ${messageOf(error)}`);
    });
  }

  private adopt(queue: Queue<Item>, revision: number | undefined): void {
    this.saved = queue;
    this.revision = revision;
    if (this.waiting === 0) this.shown.value = queue;
  }

  /** Tasks run one after the other, so that each knows the revision that the last one has left. */
  private inTurn<T>(task: () => Promise<T>): Promise<T> {
    this.waiting += 1;
    const done = this.lastTask.then(task).finally(() => {
      this.waiting -= 1;
      if (this.waiting === 0) this.shown.value = this.saved;
    });
    this.lastTask = done.catch(() => {});
    return done;
  }

  /** Every track raises the revision, so only the items that are new to this page are fetched. */
  private async fetch(): Promise<void> {
    const last = this.saved;
    const known = new Map(last.entries.map(({ item }) => [item.id, item]));
    const read = async (offset: number, limit: number): Promise<PlaybackQueue> => {
      const page = await get<PlaybackQueue>(withQuery(`${this.path}/queue`, { offset, limit }));
      for (const item of page.items) known.set(item.id, itemOf(page.home ?? "", item));
      const withheld = page.ids.slice(offset, offset + limit).filter((id) => !known.has(id));
      for (const id of withheld) known.set(id, { ...hidden, id, home: page.home ?? "" });
      return page;
    };
    const firstUnknown = ({ ids }: PlaybackQueue): number => ids.findIndex((id) => !known.has(id));
    let page = await read(0, known.size > 1 ? 0 : pageLength);
    while (firstUnknown(page) >= 0) page = await read(firstUnknown(page), pageLength);
    const itemsOf = (ids: string[]): Item[] => ids.map((id) => known.get(id) ?? hidden);
    const entries = matched(itemsOf(page.ids), last.entries, idOf);
    // The old order lacks the entries that are hidden, which unshuffling must not drop.
    const order = page.unshuffled && matched(itemsOf(page.unshuffled), entries, idOf);
    const queued = new Set(entries);
    const unshuffled =
      order && [...new Set([...order, ...entries])].filter((one) => queued.has(one));
    // The home tells neither of these, and they hold until another queue has replaced this one.
    const isSame = entries.some((entry) => entry === last.entries.at(-1));
    const isEndless = last.isEndless && isSame;
    const list = isSame && queued.has(last.entries[0] as Entry<Item>) ? last.list : undefined;
    this.adopt({ entries, index: page.index, unshuffled, isEndless, list }, page.revision);
  }
}
