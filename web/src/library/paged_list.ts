// A list of any length, of which only the pages near the screen are fetched and kept.

import { signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { isOffline } from "../requests/client";
import { fetchAll, fetchPage, type Listing } from "../requests/library";
import type { Item, Page } from "../api/types";
import { opensOffline } from "../state/app_copy";
import { revision } from "../state/session";
import { remember, remembered } from "../store/database";
import { isConfirmed } from "../requests/offline";
import { keeps, keepsLoaded } from "../store/keeps";
import { keptList } from "../store/kept_library";
import { differs, useFollowing, type Check } from "./following";
import { t } from "../words/words";

const usualPageSize = 100;
const pagesKept = 30;
const listsKept = 60;
const requestsAtOnce = 2;
/** A screen shows fewer, but a long album wants all of its pages. */
const checkedPagesMax = 3;
/** A home that answers within this time spares the person a list that changes before their eyes. */
const previewAfterMs = 500;

/** Items by their index, as lists and the photo viewer read them. */
export interface Sequence {
  /** A slide show then runs from the end to the start, forwards in time. */
  readonly isNewestFirst?: boolean;
  readonly total: number | undefined;
  readonly error: unknown;
  at(index: number): Item | undefined;
  /** Fetches what is missing from `first` to `last`, and gives up what was wanted before. */
  want(first: number, last: number): void;
  refresh(): void;
  /** Up to `most` items from `first` on, whether they are near the screen or not. */
  fetchFrom(first: number, most: number): Promise<Item[]>;
  /** The items at `indices`, which ascend. */
  pick(indices: number[]): Promise<Item[]>;
}

export function sequenceOf(items: Item[]): Sequence {
  return {
    total: items.length,
    error: undefined,
    at: (index) => items[index],
    pick: (indices) => Promise.resolve(indices.flatMap((index) => items[index] ?? [])),
    want: () => {},
    refresh: () => {},
    fetchFrom: (first, most) => Promise.resolve(items.slice(first, first + most)),
  };
}

export class PagedList implements Sequence {
  private readonly state = signal<{ total?: number; error?: unknown }>({});
  private readonly pages = new Map<number, Page & { round: number }>();
  private readonly fetching = new Set<number>();
  private wanted = [0];
  private round = 0;
  /** Edits that the home has not confirmed yet. What it sends meanwhile may lack them. */
  private unsaved = 0;
  private editedInRound = 0;

  constructor(
    readonly listing: Listing,
    private readonly pageSize = usualPageSize,
  ) {
    const items = remembered.get(JSON.stringify(listing)) as Item[] | undefined;
    if (items) this.preview(items);
    else
      void keepsLoaded.then(() =>
        setTimeout(() => this.previewKept(), isConfirmed.peek() ? previewAfterMs : 0),
      );
  }

  get total(): number | undefined {
    return this.state.value.total;
  }

  get error(): unknown {
    return this.state.value.error;
  }

  at(index: number): Item | undefined {
    const isInside = index < (this.total ?? 0);
    return isInside
      ? this.pages.get(Math.floor(index / this.pageSize))?.items[index % this.pageSize]
      : undefined;
  }

  /** Of a mix it only learns the marks, because other songs may be drawn for it by now. */
  readonly check: Check = async () => {
    const { round, listing, pageSize: limit } = this;
    if (this.unsaved || this.error || (listing.words && !this.total)) return false;
    const numbers = this.wanted.slice(0, checkedPagesMax);
    const fresh = await Promise.all(
      numbers.map(async (number) => {
        const page = await fetchPage(
          { ...listing, isFresh: true },
          { offset: number * limit, limit },
        );
        return { number, page, known: this.pages.get(number) };
      }),
    );
    const show = () => {
      if (round !== this.round) return;
      this.expire();
      for (const { number, page } of fresh) this.take(number, page, this.round);
      this.fetchWanted();
    };
    const isNew = fresh.some(
      ({ page, known }) => page.total !== known?.total || differs(page.items, known?.items),
    );
    return isNew && listing.seed === undefined && show;
  };

  firstPage(): Item[] {
    return this.total ? (this.pages.get(0)?.items ?? []) : [];
  }

  want(first: number, last: number): void {
    const from = Math.floor(Math.max(first, 0) / this.pageSize);
    this.wanted = Array.from(
      { length: Math.floor(last / this.pageSize) - from + 1 },
      (_, n) => from + n,
    );
    this.fetchWanted();
  }

  /** Marks all pages as stale. They stay on the screen until new ones have come. */
  expire(): void {
    this.round += 1;
    const { total, error } = this.state.peek();
    if (error) this.state.value = { total };
  }

  refresh(): void {
    this.expire();
    this.fetchWanted();
  }

  fetchFrom(first: number, most: number): Promise<Item[]> {
    return fetchAll(this.listing, most, first);
  }

  /** The items at `indices`, which ascend. Those that were never on the screen are fetched. */
  async pick(indices: number[]): Promise<Item[]> {
    const unknown = indices.filter((index) => !this.at(index));
    const fetched = new Map<number, Item>();
    for (const offset of unknown) {
      const run = fetched.has(offset) ? [] : await this.fetchFrom(offset, 500);
      run.forEach((item, at) => fetched.set(offset + at, item));
    }
    const items = indices.flatMap((index) => this.at(index) ?? fetched.get(index) ?? []);
    if (items.length < indices.length) throw new Error(t("The list has changed. Select again."));
    return items;
  }

  /** Shows the item at `from` at the index `to`, as far as the pages between them are known. */
  move(from: number, to: number): void {
    const by = Math.sign(to - from);
    const put = (index: number, item?: Item) => {
      const page = this.pages.get(Math.floor(index / this.pageSize));
      if (page && item) page.items[index % this.pageSize] = item;
    };
    const moved = this.at(from);
    for (let index = from; index !== to; index += by) put(index, this.at(index + by));
    put(to, moved);
    this.state.value = { ...this.state.peek() };
  }

  /** Fetches nothing until an edit is `saved` or has failed, and then reads the list again. */
  holdUntil(saved: Promise<unknown>): void {
    const release = () => {
      this.unsaved -= 1;
      this.refresh();
    };
    this.unsaved += 1;
    this.editedInRound = this.round += 1;
    saved.then(release, release);
  }

  /** Shows `items` until the home has answered. */
  private preview(items: Item[]): void {
    this.pages.set(0, { items, round: -1 });
    this.state.value = { total: items.length };
  }

  /** It takes seconds to tell a dead line from a slow one, and what is kept need not wait. */
  private previewKept(): void {
    const isWaiting = this.total === undefined && !this.error && !this.listing.filter;
    const items = isWaiting && keeps.peek()[0] && keptList(this.listing);
    if (items && items.length > 0) this.preview(items.slice(0, this.pageSize));
  }

  private fetchWanted(): void {
    // The first page is kept, so it must not stay stale.
    const numbers = this.pages.has(0) ? [...this.wanted, 0] : this.wanted;
    for (const number of this.state.peek().error || this.unsaved ? [] : numbers) {
      const isThere = this.pages.get(number)?.round === this.round || this.fetching.has(number);
      if (!isThere && this.fetching.size < requestsAtOnce) void this.fetch(number);
    }
  }

  private async fetch(number: number): Promise<void> {
    const { round } = this;
    const offset = number * this.pageSize;
    this.fetching.add(number);
    try {
      this.take(number, await fetchPage(this.listing, { offset, limit: this.pageSize }), round);
    } catch (error) {
      this.state.value = { total: this.state.peek().total, error };
    }
    this.fetching.delete(number);
    this.fetchWanted();
  }

  private take(number: number, page: Page, round: number): void {
    if (round >= this.editedInRound) this.keep(number, { ...page, round });
    const seen = number * this.pageSize + page.items.length;
    const total = Math.max(page.total ?? 0, page.next ? seen + 1 : page.items.length && seen);
    this.state.value = { total };
  }

  private keep(number: number, page: Page & { round: number }): void {
    this.pages.delete(number);
    this.pages.set(number, page);
    // The first page stays, because it decides how the list is laid out.
    const [oldest = 0] = [...this.pages.keys()].filter(Boolean);
    if (this.pages.size > pagesKept) this.pages.delete(oldest);
  }
}

const lists = new Map<string, PagedList>();

/** Lists that were used lately are kept, so that going back shows them at once. */
export function listOf(listing: Listing, pageSize?: number): PagedList {
  const key = JSON.stringify([listing, pageSize]);
  const list = lists.get(key) ?? new PagedList(listing, pageSize);
  lists.delete(key);
  lists.set(key, list);
  const [oldest = ""] = lists.keys();
  if (lists.size > listsKept) lists.delete(oldest);
  return list;
}

/** The next time that the app opens, the list begins with these entries until the home answers. */
export function useRemembered(list: PagedList, length: number): void {
  useEffect(() => {
    if (opensOffline && list.total !== undefined && isConfirmed.peek() && !isOffline.peek())
      void remember(JSON.stringify(list.listing), list.firstPage().slice(0, length));
  }, [list, list.total, list.at(0)]);
}

/** A screen that shows only the first entries gives their number as `pageSize`. */
export function useList(listing: Listing, pageSize?: number): PagedList {
  const list = useMemo(() => {
    const known = listOf(listing, pageSize);
    known.refresh();
    return known;
  }, [JSON.stringify(listing), revision.value]);
  useFollowing(list, list.check, () => list.refresh());
  return list;
}
