// The size and the delay of the subtitles of a film on this device.

import { effect, signal } from "@preact/signals";
import type { Item } from "../api/types";
import { subtitleSize } from "../state/preferences";
import { delayCues } from "../play_rules/evening";
import { video } from "./film_element";

export const subtitleDelayMs = signal(0);
let delayedFor = "";

/** A delay holds for one film, or for the episodes of one series. */
export function keepDelayFor({ id, seriesId = id }: Item): void {
  if (delayedFor !== seriesId) subtitleDelayMs.value = 0;
  delayedFor = seriesId;
}

const delay = (): void => delayCues(video.querySelector("track")?.track, subtitleDelayMs.value);

video.addEventListener("load", delay, { capture: true });
effect(() => {
  video.style.setProperty("--subtitle-size", `${Number(subtitleSize.value) || 100}%`);
});
subtitleDelayMs.subscribe(delay);
