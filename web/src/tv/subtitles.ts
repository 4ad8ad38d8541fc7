// The browser parses and times the subtitles, and the page draws them. Its own drawing would put
// them at the very edge, and under the bar.

import { delayCues } from "../play_rules/evening";
import type { Orders } from "./protocol";
import { media, part } from "./view";

const retryMs = 2000;

let element: HTMLTrackElement | undefined;
let delayMs = 0;

/** Signs are placed at the top by a line that counts from there, or lies in the upper half. */
function isSign({ line, snapToLines }: VTTCue): boolean {
  return line !== "auto" && line >= 0 && line < (snapToLines ? 5 : 50);
}

function draw(): void {
  part("subtitles").textContent = part("signs").textContent = "";
  for (const cue of Array.from(element?.track.activeCues ?? []) as VTTCue[]) {
    const block = document.createElement("div");
    block.dir = "auto";
    block.style.textAlign = cue.align;
    // This fragment can hold nothing but text in italics, bold and the like.
    block.appendChild(document.createElement("span")).appendChild(cue.getCueAsHTML());
    part(isSign(cue) ? "signs" : "subtitles").appendChild(block);
  }
}

/** Shows the subtitles of `url` in place of earlier ones, and fetches them until they arrive. */
export function loadSubtitles(url?: string): void {
  element?.remove();
  const own = (element = url ? media.appendChild(document.createElement("track")) : undefined);
  draw();
  if (!own || !url) return;
  own.onerror = () => setTimeout(() => own === element && loadSubtitles(url), retryMs);
  own.track.oncuechange = draw;
  own.onload = () => delayCues(own.track, delayMs);
  own.src = url;
  own.track.mode = "hidden";
}

export function styleSubtitles(style: Orders["subtitleStyle"]): void {
  for (const id of ["subtitles", "signs"]) {
    part(id).style.fontSize = `${(2.6 * style.sizePercent) / 100}vw`;
  }
  if (delayMs !== style.delayMs) delayCues(element?.track, (delayMs = style.delayMs));
}

/** Call it when the home answers again. A connection that has died silently reports no error. */
export function mendSubtitles(): void {
  if (element && element.readyState !== element.LOADED) loadSubtitles(element.src);
}
