// Dims a picture that stands still, because OLED screens burn in.

import type { State, Track } from "./protocol";

const idleMs = 5 * 60_000;

let activeAt = Date.now();
let last = "";

for (const name of ["keydown", "mousemove", "click"])
  addEventListener(name, () => (activeAt = Date.now()));

/** Call it often. A song that follows another one does not wake the screen, but a phone's Pause does. */
export function dimIfIdle(track: Track | null, state: State): void {
  const now = [track?.kind, state === "paused"].join();
  if (now !== last || (state === "playing" && track && track.kind !== "audio"))
    activeAt = Date.now();
  last = now;
  document.body.style.opacity = Date.now() - activeAt > idleMs ? "0.25" : "";
}
