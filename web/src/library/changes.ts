// Changes of the account's personal data: favourites, playlists, play counts and positions.

import { signal } from "@preact/signals";
import { send } from "../requests/client";
import { homePath, linkSecret } from "../requests/library";
import type { Item } from "../api/types";
import { tellRemoved } from "../state/notices";
import { revision } from "../state/session";
import { keptChildren, markKept, withMarks } from "../store/keeps";
import { lateDeliveries, record } from "./outbox";
import { t } from "../words/words";
import { advance, type Moment, type Progress } from "../play_rules/progress";

/** The marks set on this page. They are newer than those of items fetched before. */
const marks = signal<Record<string, boolean>>({});
const ratings = signal<Record<string, number>>({});

const now = () => new Date().toISOString();

export function isFavourite(item: Item): boolean {
  return marks.value[item.id] ?? item.favouriteAt !== undefined;
}

/** The dates of the marks that this page has removed. A mark that returns keeps its place. */
const formerDates: Record<string, string | undefined> = {};

export async function toggleFavourite(item: Item): Promise<void> {
  const wanted = !isFavourite(item);
  const favouriteAt = (formerDates[item.id] ??= item.favouriteAt);
  await record(
    item,
    [wanted ? "PUT" : "DELETE", "favourite"],
    wanted ? { favouriteAt } : undefined,
  );
  markKept(item, { favouriteAt: wanted ? (favouriteAt ?? now()) : undefined });
  marks.value = { ...marks.value, [item.id]: wanted };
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
  return ratings.value[item.id] ?? item.rating ?? 0;
}

export async function setRating(item: Item, rating: number): Promise<void> {
  await record(item, ["PUT", "rating"], { rating });
  markKept(item, { rating: rating || undefined });
  ratings.value = { ...ratings.value, [item.id]: rating };
  revision.value += 1;
}

/** Call this when marks have changed in another way, so that the home's are shown. */
export function rereadMarks(): void {
  marks.value = {};
  ratings.value = {};
  revision.value += 1;
}

lateDeliveries.subscribe((count) => count > 0 && rereadMarks());

/** Sends a change of the playlist `id`, or of the home's playlists if it is empty. */
export async function changePlaylist(home: string, method: string, id: string, body?: unknown) {
  await send(method, `${homePath(home)}/playlists${id && `/${id}`}`, body);
  revision.value += 1;
}

export function isWatched({ episodeCount, unwatchedCount, playCount }: Item): boolean {
  return episodeCount ? unwatchedCount === 0 : !!playCount;
}

/** Takes a series off "Next up" until one of its episodes is watched, or puts it back. */
export async function setHidden(home: string, series: string, wanted: boolean): Promise<void> {
  await send(wanted ? "PUT" : "DELETE", `${homePath(home)}/items/${series}/hidden`);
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
