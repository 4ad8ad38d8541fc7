// A media element reports a lost connection, an expired URL and an unknown format with the same
// error. Asking the home tells them apart.

import { fetchMedia, problemOf, unreachable, urlOf, type ApiError } from "./client";
import { fetchItem } from "./library";
import { quietMs } from "./silence";
import { backoffMs } from "../play_rules/recovery";
import { checkCopy, isCopyAddress } from "../store/copies";
import type { Item } from "../api/types";

export type Diagnosis =
  | { verdict: "served"; item: Item }
  | { verdict: "renewed"; item: Item }
  | { verdict: "wait" | "failed"; error: ApiError };

/** Fetches the head of `url`, and gives the problem that it is answered with. */
export async function probe(url: string): Promise<ApiError | undefined> {
  const abort = new AbortController();
  const timer = setTimeout(() => abort.abort(), 15_000);
  try {
    const headers = { Range: "bytes=0-0" };
    const response = await fetchMedia(url, { headers, cache: "no-store", signal: abort.signal });
    return response.ok ? undefined : await problemOf(response);
  } catch {
    return unreachable();
  } finally {
    clearTimeout(timer);
    abort.abort();
  }
}

const tracksOf = (item: Item): string =>
  JSON.stringify(
    (item.versions ?? [item]).map((each) => [
      each.sounds,
      each.subtitles?.map(({ language }) => language),
    ]),
  );

/** Whether the number of a film's sound track or subtitle means the same in both descriptions. */
export const hasSameTracks = (one: Item, other: Item): boolean => tracksOf(one) === tracksOf(other);

/** Finds out why `url`, which is one of the item's, did not play. */
export async function diagnose(item: Item, url: string): Promise<Diagnosis> {
  if (url.startsWith("blob:") || isCopyAddress(url))
    return { verdict: (await checkCopy(url)) ? "served" : "renewed", item };
  let error = await probe(url);
  if (!error) return { verdict: "served", item };
  // The URL has expired, or another file has taken the place of this one.
  if ([400, 401, 403, 404, 409, 410].includes(error.status)) {
    try {
      const fresh = await fetchItem(item.home, item.id);
      if (urlOf(fresh, "media") !== urlOf(item, "media") || !hasSameTracks(fresh, item))
        return { verdict: "renewed", item: fresh };
      // A film that keeps changing must use up the player's tries, so this is no renewal.
      if (error.code === "item_changed" && item.kind === "video")
        return { verdict: "served", item: fresh };
    } catch (refusal) {
      error = refusal as ApiError;
    }
  }
  return { verdict: error.isPassing ? "wait" : "failed", error };
}

/** Milliseconds until the next try. */
export function retryDelay(tries: number): number {
  return Math.max(backoffMs(tries), quietMs());
}
