// What a screen shows. All text from the home is set as text.

import { encode } from "uqr";
import { clock } from "../text/format";
import type { State, Track } from "./protocol";

export const part = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;

export const media = part<HTMLVideoElement>("media");
export const photo = part<HTMLImageElement>("photo");

function fill(id: string, text: string): void {
  part(id).textContent = text;
  part(id).hidden = !text;
}

function showPicture(id: string, url: string): void {
  const picture = part<HTMLImageElement>(id);
  picture.hidden = !url;
  picture.onerror = () => (picture.hidden = true);
  if (url) picture.src = url;
}

let awaitedCover = "";

function showAwaitedCover(): void {
  if (awaitedCover) showCover(awaitedCover);
}

function showCover(url: string): void {
  awaitedCover = "";
  showPicture("cover", url);
  showPicture("glow", url.replace(/size=\d+/, "size=16"));
}

// A cover that is fetched beside a song's first bytes delays its sound by several round trips.
for (const name of ["playing", "canplaythrough", "error"]) {
  media.addEventListener(name, showAwaitedCover);
}

function showCard(title: string, about: string, code = "", coverUrl = ""): void {
  part("card").hidden = false;
  part("qr").hidden = !code;
  if (coverUrl) awaitedCover = coverUrl;
  else showCover("");
  fill("title", title);
  fill("code", code);
  fill("about", about);
}

export function showCode(code: string): void {
  const { data, size } = encode(`${location.origin}/#/screens/${code}`, { border: 3 });
  const canvas = part<HTMLCanvasElement>("qr");
  const pixels = 8;
  canvas.width = canvas.height = size * pixels;
  const pen = canvas.getContext("2d") as CanvasRenderingContext2D;
  data.forEach((row, y) =>
    row.forEach((isDark, x) => {
      pen.fillStyle = isDark ? "#000" : "#fff";
      pen.fillRect(x * pixels, y * pixels, pixels, pixels);
    }),
  );
  const how = "Scan the QR code with your phone, or enter the code in Hearth under “Play on”.";
  showCard("Play here from your phone", how, code);
}

export function showTrack(name: string, track: Track | null): void {
  if (!track) showCard(name, "Choose “Play on …” on your phone.");
  else if (track.kind === "audio")
    showCard(
      track.title,
      `${track.artist.replace(/; /g, ", ")}\n${track.album}`.trim(),
      "",
      track.coverUrl,
    );
  else part("card").hidden = true;
  photo.hidden = track?.kind !== "image";
  photo.alt = track?.title ?? "";
}

/** A song always has the bar. A film or photo has it only while it does not simply play. */
export function showProgress(track: Track | null, state: State, positionMs: number): void {
  const isSlide = track?.kind === "image" || track?.clip;
  const isBusy = state === "playing" || state === "ended" || (isSlide && state === "loading");
  part("bar").hidden = !track || (track.kind !== "audio" && !!isBusy);
  if (!track) return;
  const word = state === "paused" ? "Paused  " : state === "loading" ? "Loading  " : "";
  const isPhoto = track.kind === "image";
  fill("caption", track.kind === "audio" ? "" : (isPhoto ? "Paused · " : "") + track.title);
  part("progress").hidden = isPhoto;
  fill("time", word + clock(positionMs / 1000));
  fill("length", clock(track.durationMs / 1000));
  part("played").style.width = `${Math.min(100, (100 * positionMs) / (track.durationMs || 1))}%`;
}

export function showNotice(text: string): void {
  fill("notice", text);
}
