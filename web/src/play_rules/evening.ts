// What the app and the TV's page share for watching a series. It runs on Chromium 56.

import type { Item } from "../api/types";
import { t } from "../words/words";
import { indexAt } from "./chapters";

/** The length of the countdown to the next episode. */
export const countdownS = 10;
/** When so many episodes have ended without a touch, the next one waits. The home's player agrees. */
export const untouchedEpisodesMax = 3;

export interface Skip {
  label: string;
  toMs: number;
  /** Nothing follows the chapter. */
  isToEnd: boolean;
}

/** The skip that the home offers at `seconds`. The last second of a chapter is not worth one. */
export function skipAt(
  { chapters = [], durationMs = 0 }: Pick<Item, "chapters" | "durationMs">,
  seconds: number,
): Skip | undefined {
  const { skip, skipToMs: toMs = 0 } = chapters[indexAt(chapters, seconds)] ?? {};
  if (!skip || seconds * 1000 >= toMs - 1000) return undefined;
  const label = skip === "intro" ? t("Skip intro") : t("Skip credits");
  return { label, toMs, isToEnd: toMs >= durationMs };
}

export const subtitleSizes: [percent: number, name: string][] = [
  [75, t("Small")],
  [100, t("Normal")],
  [130, t("Large")],
  [170, t("Very large")],
];
export const delayStepMs = 250;

export function delayName(delayMs: number): string {
  const seconds = Math.abs(delayMs) / 1000;
  if (delayMs === 0) return t("None");
  return delayMs > 0 ? t("{seconds} s later", { seconds }) : t("{seconds} s earlier", { seconds });
}

const statedTimes = new WeakMap<TextTrackCue, [start: number, end: number]>();

/** Shows the cues so much later than their file says. */
export function delayCues(track: TextTrack | undefined, delayMs: number): void {
  // The list sorts itself with each change, so it is copied.
  for (const cue of Array.from(track?.cues ?? [])) {
    if (delayMs === 0 && !statedTimes.has(cue)) continue;
    const [start, end] = statedTimes.get(cue) ?? [cue.startTime, cue.endTime];
    statedTimes.set(cue, [start, end]);
    cue.startTime = Math.max(0, start + delayMs / 1000);
    cue.endTime = Math.max(0, end + delayMs / 1000);
  }
}
