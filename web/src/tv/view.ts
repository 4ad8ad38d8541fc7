// What a screen shows. All text from the home is set as text.

import { encode } from "uqr";
import type { State, Track } from "./protocol";

const part = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;

export const media = part<HTMLVideoElement>("media");
export const photo = part<HTMLImageElement>("photo");

function fill(id: string, text: string): void {
  part(id).textContent = text;
  part(id).hidden = !text;
}

function showCard(title: string, about: string, code = "", coverUrl = ""): void {
  const cover = part<HTMLImageElement>("cover");
  part("card").hidden = false;
  part("qr").hidden = !code;
  cover.hidden = !coverUrl;
  cover.onerror = () => (cover.hidden = true);
  if (coverUrl) cover.src = coverUrl;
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
    showCard(track.title, `${track.artist}\n${track.album}`.trim(), "", track.coverUrl);
  else part("card").hidden = true;
  photo.hidden = track?.kind !== "image";
  photo.alt = track?.title ?? "";
}

function clock(ms: number): string {
  const text = new Date(ms).toISOString().slice(11, 19);
  return text.replace(/^00:0?|^0/, "");
}

/** A film shows its position only while it does not simply play. */
export function showProgress(track: Track | null, state: State, positionMs: number): void {
  const isTimed = !!track && track.kind !== "image";
  part("bar").hidden = !isTimed || (track.kind === "video" && state === "playing");
  if (!isTimed) return;
  const word = state === "paused" ? "Paused  " : state === "loading" ? "Loading  " : "";
  fill("time", word + clock(positionMs));
  fill("length", clock(track.durationMs));
  part("played").style.width = `${Math.min(100, (100 * positionMs) / (track.durationMs || 1))}%`;
}

export function showNotice(text: string): void {
  fill("notice", text);
}
