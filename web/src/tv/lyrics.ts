// The timed lyrics of the song that plays. Nobody can scroll on a screen, so others are left out.

import type { Lyrics } from "../api/types";
import { indexAt } from "../play_rules/chapters";
import { load } from "./segments";
import { part } from "./view";

let wanted: string | undefined;
let lines: Lyrics["lines"] = [];
let sung: number | undefined;

function show(timed: Lyrics["lines"]): void {
  [lines, sung] = [timed, undefined];
  part("lyrics").hidden = lines.length === 0;
  part("lines").textContent = "";
  for (const { text } of lines) {
    part("lines").appendChild(document.createElement("li")).textContent = text;
  }
}

export async function loadLyrics(url?: string): Promise<void> {
  wanted = url;
  show([]);
  if (!url) return;
  const lyrics = await load(url, (answer) => answer.json() as Promise<Lyrics>).catch(() => null);
  if (url === wanted && lyrics?.timed) show(lyrics.lines);
}

/** Marks the line that is sung, and keeps it in the upper third. */
export function followLyrics(positionMs: number): void {
  const now = indexAt(lines, positionMs / 1000);
  const all = part("lines").children;
  const line = all[Math.max(now, 0)] as HTMLElement | undefined;
  if (now === sung || !line?.offsetHeight) return;
  all[sung ?? -1]?.removeAttribute("aria-current");
  all[(sung = now)]?.setAttribute("aria-current", "true");
  part("lines").style.transform =
    `translateY(${part("lyrics").offsetHeight / 4 - line.offsetTop}px)`;
}
