// Notices that a list on the screen has changed at the home. The home tells nobody of
// that, so the app asks for the list's length and first entry, which costs about a kilobyte.

import { useEffect } from "preact/hooks";
import type { Item } from "../api/types";
import { isOffline } from "../requests/client";
import { fetchPage, type Listing } from "../requests/library";
import { revision } from "../state/session";

const everyMs = 15_000;

export const markOf = (total: number | undefined, first?: Item): string => `${total} ${first?.id}`;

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

async function askMark(listing: Listing): Promise<string> {
  const { total, items } = await fetchPage({ ...listing, isFresh: true }, { offset: 0, limit: 1 });
  return markOf(total, items[0]);
}

/**
 * Has the screen read again when `listing` changes. `shown` gives the mark of what is on the
 * screen, or nothing while that is not settled. Without it, the home is asked for that too.
 */
export function useFollowing(listing: Listing, shown?: () => string | undefined): void {
  useEffect(() => {
    const asked = shown || isOffline.peek() ? undefined : askMark(listing).catch(() => "");
    const check = async (): Promise<boolean> => {
      const known = shown ? shown() : await asked;
      return known !== undefined && known !== (await askMark(listing));
    };
    checks.add(check);
    return () => void checks.delete(check);
  }, [JSON.stringify(listing), revision.value]);
}
