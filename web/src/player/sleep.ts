// The sleep timer of this device, which music and films share. The home keeps that of a TV.

import { computed, effect, signal } from "@preact/signals";
import type { Item } from "../api/types";
import { chaptersOf, indexAt } from "../play_rules/chapters";
import type { Sleep } from "./output_interface";

export const sleep = signal<Sleep>(undefined);
/** From when the timer has run out until the person is back. Nothing starts by itself meanwhile. */
export const isAsleep = signal(false);
/** The last chapter ends with its file. */
export const sleepsAtEnd = computed(() => typeof sleep.value === "string");

export function fallAsleep(): void {
  sleep.value = undefined;
  isAsleep.value = true;
}

// A browser may delay the timers of a hidden page, but not while it plays sound.
effect(() => {
  if (typeof sleep.value !== "number") return;
  const timer = setTimeout(fallAsleep, sleep.value - Date.now());
  return () => clearTimeout(timer);
});

/** Where to pause, if playing from the second `from` to `to` has left the timer's chapter. */
export function chapterEndPassed(item: Item, from: number, to: number): number | undefined {
  if (sleep.peek() !== "chapter") return undefined;
  const next = Math.max(0, indexAt(item.chapters ?? [], from)) + 1;
  return indexAt(item.chapters ?? [], to) >= next ? chaptersOf(item)[next]?.start : undefined;
}

let untouchedEpisodes = 0;

/** Notes that an episode has ended, and returns how many have since the last touch or key. */
export const countUntouched = (): number => (untouchedEpisodes += 1);

// A key of a headset or of the lock screen reaches only the media element.
addEventListener("play", () => (isAsleep.value = false), { capture: true });

// A screen reader sends only clicks.
for (const name of ["pointerdown", "keydown", "click"]) {
  const wake = (): void => {
    untouchedEpisodes = 0;
    isAsleep.value = false;
  };
  addEventListener(name, wake, { capture: true });
}
