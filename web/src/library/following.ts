// Notices that a list on the screen has changed at the home. The home tells nobody of
// that, so the app asks again for the list's length and the entries in view.

import { useEffect } from "preact/hooks";
import type { Item } from "../api/types";
import { isOffline } from "../requests/client";
import { fetchPage, type Listing } from "../requests/library";
import { revision } from "../state/session";

const everyMs = 15_000;

/** A run of a list's entries, and their `textOf` when they were fetched. */
export interface Mark {
  offset: number;
  limit: number;
  text: string;
}

/** It leaves out places and play counts, which change all the time while the person plays. */
export const textOf = (total: number | undefined, items: (Item | undefined)[]): string =>
  JSON.stringify([total, items.map((it) => [it?.id, it?.title, it?.artist, it?.album, it?.year])]);

/** Each says whether its list has changed. */
const checks = new Set<() => Promise<boolean>>();
let isChecking = false;

/** A menu or the photo viewer names entries by their index, so nothing moves behind a dialog. */
const mayChange = (): boolean =>
  !document.hidden && !isOffline.peek() && !document.querySelector("dialog[open]");

async function checkAll(): Promise<void> {
  if (isChecking) return;
  isChecking = true;
  let hasChanged = false;
  for (const check of checks) hasChanged ||= mayChange() && (await check().catch(() => false));
  isChecking = false;
  if (hasChanged && mayChange()) revision.value += 1;
}

setInterval(() => void checkAll(), everyMs);
document.addEventListener("visibilitychange", () => void checkAll());

async function askMark(listing: Listing, offset = 0, limit = 1): Promise<Mark> {
  const { total, items } = await fetchPage({ ...listing, isFresh: true }, { offset, limit });
  return { offset, limit, text: textOf(total, items) };
}

/**
 * Has the screen read again when `listing` changes. `shown` gives the mark of what is on the
 * screen, or nothing while that is not settled. Without it, only the first entry counts.
 */
export function useFollowing(listing: Listing, shown?: () => Mark | undefined): void {
  useEffect(() => {
    const unknown = (): Mark => ({ offset: 0, limit: 1, text: "" });
    const asked = shown || isOffline.peek() ? undefined : askMark(listing).catch(unknown);
    const check = async (): Promise<boolean> => {
      const known = shown ? shown() : await asked;
      return !!known && known.text !== (await askMark(listing, known.offset, known.limit)).text;
    };
    checks.add(check);
    return () => void checks.delete(check);
  }, [JSON.stringify(listing), revision.value]);
}
