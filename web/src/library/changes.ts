// Changes of the account's personal data: favourites, playlists, play counts and positions.

import { marksOf, withWaiting } from "../requests/answers";
import { isOffline } from "../requests/client";
import { linkSecret } from "../requests/library";
import type { Item } from "../api/types";
import { tellRemoved } from "../state/notices";
import { revision } from "../state/session";
import { keptChildren, markKept, withMarks } from "../store/keeps";
import { record, submit } from "./outbox";
import { t } from "../words/words";
import { advance, type Moment, type Progress } from "../play_rules/progress";

const now = () => new Date().toISOString();

export function isFavourite(item: Item): boolean {
  return marksOf(item).favouriteAt !== undefined;
}

/** The dates of the marks that this page has removed. A mark that returns keeps its place. */
const formerDates: Record<string, string | undefined> = {};

export async function toggleFavourite(item: Item): Promise<void> {
  const wanted = !isFavourite(item);
  const favouriteAt = (formerDates[item.id] = marksOf(item).favouriteAt ?? formerDates[item.id]);
  await record(
    item,
    [wanted ? "PUT" : "DELETE", "favourite"],
    wanted ? { favouriteAt } : undefined,
  );
  markKept(item, { favouriteAt: marksOf(item).favouriteAt });
  revision.value += 1;
}

export async function removeFavourites(items: Item[]): Promise<void> {
  const marked = items.filter(isFavourite);
  for (const item of marked) await toggleFavourite(item);
  tellRemoved(t("Favourites"), async () => {
    for (const item of marked) if (!isFavourite(item)) await toggleFavourite(item);
  });
}

export function ratingOf(item: Item): number {
  return marksOf(item).rating ?? 0;
}

export async function setRating(item: Item, rating: number): Promise<void> {
  await record(item, ["PUT", "rating"], { rating });
  markKept(item, { rating: ratingOf(item) || undefined });
  revision.value += 1;
}

/** Call this when marks have changed in another way, so that the home's are shown. */
export function rereadMarks(): void {
  revision.value += 1;
}

/** Changes a playlist, or its entries with `tail` "/items". One without an id is created. */
export async function changePlaylist(
  playlist: Pick<Item, "home" | "title"> & { id?: string },
  method: string,
  body?: unknown,
  tail = "",
): Promise<void> {
  await submit(playlist, [method, `playlists${playlist.id ? `/${playlist.id}` : ""}${tail}`], body);
  revision.value += 1;
}

export function isWatched(item: Item): boolean {
  // Without the home, no new answer shows a waiting change.
  const { episodeCount, unwatchedCount, playCount } = isOffline.value ? withWaiting(item) : item;
  return episodeCount ? unwatchedCount === 0 : !!playCount;
}

/** Takes the series, book or list `id` of an item off the start screen, or puts it back. */
export async function setHidden(item: Item, id: string, wanted: boolean): Promise<void> {
  await record({ ...item, id }, [wanted ? "PUT" : "DELETE", "hidden"]);
  revision.value += 1;
}

let lastSaved: Promise<unknown> = Promise.resolve();

/** Has the screen read its items again, once the last play or position is at the home. */
export function rereadWhenSaved(): void {
  void lastSaved.then(() => (revision.value += 1));
}

/** Records what `advance` decides for a playback that is at `seconds`, and returns that. */
export function recordProgress(progress: Progress, item: Item, seconds: number, moment: Moment) {
  const change = advance(progress, item, seconds, moment);
  if (change === "play") countPlay(item);
  else if (change !== undefined) savePosition(item, change);
  return change;
}

// These two run in the background during playback, which reports a lost connection itself.

function countPlay(item: Item): void {
  if (linkSecret) return;
  lastSaved = record(item, ["POST", "plays"], undefined, false).catch(() => {});
  const playCount = (withMarks(item).playCount ?? 0) + 1;
  markKept(item, { playCount, playedAt: now(), positionMs: undefined });
}

export function savePosition(item: Item, seconds: number): void {
  if (linkSecret) return;
  const positionMs = Math.round(seconds * 1000);
  lastSaved = record(item, ["PUT", "position"], { positionMs }, false).catch(() => {});
  // A book has one place.
  for (const file of (item.audiobook && keptChildren(item.albumId ?? "")) || []) {
    if (withMarks(file).positionMs) markKept(file, { positionMs: undefined });
  }
  markKept(item, { positionMs: positionMs || undefined, playedAt: now() });
}
