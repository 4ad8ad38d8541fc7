// What a screen shows. All text from the home is set as text.

import { indexAt } from "../play_rules/chapters";
import { clock, dayOf, facts } from "../text/format";
import { isolated, t } from "../words/words";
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

export function showCode(code: string, rows: string[] = []): void {
  const canvas = part<HTMLCanvasElement>("qr");
  const pixels = 8;
  canvas.width = canvas.height = rows.length * pixels;
  const pen = canvas.getContext("2d") as CanvasRenderingContext2D;
  rows.forEach((row, y) =>
    row.split("").forEach((module, x) => {
      pen.fillStyle = module === "#" ? "#000" : "#fff";
      pen.fillRect(x * pixels, y * pixels, pixels, pixels);
    }),
  );
  canvas.setAttribute("aria-label", t("QR code that adds this screen"));
  const how = t("Scan the QR code with your phone, or enter the code in Hearth under “Play on”.");
  showCard(t("Play here from your phone"), how, code);
}

export function showTrack(name: string, track: Track | null): void {
  if (!track) showCard(name, t("Choose “Play on …” on your phone."));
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
  // The former photo stays until the next one has arrived, and so does its label.
  if (!isSlide || state !== "loading")
    fill("label", isSlide ? facts(dayOf(track), track.caption) : "");
  if (!track) return;
  const word = state === "paused" ? t("Paused") : state === "loading" ? t("Loading") : "";
  const isPhoto = track.kind === "image";
  const { chapters = [] } = track;
  const chapter = chapters[indexAt(chapters, positionMs / 1000)]?.title ?? "";
  fill("caption", track.kind === "audio" ? chapter : facts(track.title, isPhoto && t("Paused")));
  part("progress").hidden = isPhoto;
  fill("time", `${isolated(word)}  ${clock(positionMs / 1000)}`.trim());
  fill("length", clock(track.durationMs / 1000));
  part("played").style.width = `${Math.min(100, (100 * positionMs) / (track.durationMs || 1))}%`;
}

export function showNotice(text: string): void {
  fill("notice", text);
}
