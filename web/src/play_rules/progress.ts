// When a player counts a play and saves a place. The home sets an item's thresholds. Its
// media/play_progress says the same, and tests/data/play_progress.json tests both.

import type { Item } from "../api/types";

type Played = Partial<Pick<Item, "resumeFromMs" | "playedFromMs" | "positionMs">>;

/** "halted" is a pause, a stop or leaving the item, and "ended" is its end. */
export type Moment = "playing" | "halted" | "ended";

/** The state of one playback. */
export interface Progress {
  savedAt: number;
  hasPlace: boolean;
  isCounted: boolean;
}

/** Whether playing up to `seconds` counts as a play. */
export function isPlayedAt({ playedFromMs = Infinity }: Played, seconds: number): boolean {
  return seconds * 1000 >= playedFromMs;
}

/** The place to continue from after a stop at `seconds`, or 0. */
export function placeAt(item: Played, seconds: number): number {
  const isBegun = seconds * 1000 >= (item.resumeFromMs ?? Infinity);
  return isBegun && !isPlayedAt(item, seconds) ? seconds : 0;
}

/** A playback that begins at `seconds`. Whoever has played it so far has counted it. */
export function progressFrom(item: Played, seconds: number): Progress {
  return { savedAt: seconds, hasPlace: !!item.positionMs, isCounted: isPlayedAt(item, seconds) };
}

/** Returns what to record, a play or a place in seconds, and notes it in `progress`. */
export function advance(progress: Progress, item: Played, seconds: number, moment: Moment) {
  const { savedAt, hasPlace, isCounted } = progress;
  const keepsPlace = !!item.resumeFromMs;
  const isOver =
    isPlayedAt(item, seconds) || (moment === "ended" && (keepsPlace || !!item.playedFromMs));
  if (!isOver && Math.abs(seconds - savedAt) < (moment === "playing" ? 10 : 0.001)) return;
  const place = isOver ? 0 : placeAt(item, seconds);
  progress.savedAt = seconds;
  progress.hasPlace = place > 0;
  progress.isCounted ||= isOver;
  if (isOver && !isCounted) return "play";
  return keepsPlace && (place || hasPlace) ? place : undefined;
}
