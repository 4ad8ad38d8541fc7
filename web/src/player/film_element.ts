// The one video element of the app. Safari lets an element play with sound only after a tap has
// started or loaded it, and a film's address is known only some requests after the tap.

import { complain } from "../state/notices";
import { probe, retryDelay } from "../requests/diagnosis";
import { t } from "../words/words";

export const video = document.createElement("video");
video.playsInline = true;

/** Whether a Chromecast or an AirPlay receiver plays the element's source, or is about to. */
export const hasReceiver = (): boolean =>
  "remote" in video && video.remote.state !== "disconnected";

/** Call this in a tap that may lead to a film. */
export function unlockVideo(): void {
  if (!video.isConnected) video.load();
}

addEventListener(
  "click",
  ({ target }) => (target as Element).closest('a[href^="#/watch/"]') && unlockVideo(),
  { capture: true },
);

let shown: HTMLTrackElement | undefined;
/** It outlasts the disconnection that WebKit reports when the source changes. */
let isForReceiver = false;

/** Shows the WebVTT file at `url`, or no subtitles. */
export function showSubtitles(url: string | undefined, isCast = false): void {
  isForReceiver = isCast;
  if (url !== shown?.src) loadSubtitles(url);
}

/** The element names no cause, so a file counts as damaged if it fails after it `wasServed`. */
function loadSubtitles(url: string | undefined, tries = 0, wasServed = false): void {
  // Safari leaves the last cue of a track on the screen if that is removed while it shows.
  if (shown) shown.track.mode = "disabled";
  shown?.remove();
  shown = undefined;
  if (!url) return;
  const track = Object.assign(document.createElement("track"), { src: url, label: t("Subtitles") });
  track.onerror = async () => {
    const error = await probe(url);
    if (error ? error.isPassing : !wasServed) {
      setTimeout(() => track === shown && loadSubtitles(url, tries + 1, !error), retryDelay(tries));
    } else if (track === shown) {
      complain(t("These subtitles could not be read. Choose others."));
    }
  };
  shown = video.appendChild(track);
  track.track.mode = "showing";
}

// WebKit also shows a file's own subtitles, which would double the lines. A receiver has only those.
video.textTracks.addEventListener("addtrack", ({ track }) => {
  if (track && track !== shown?.track && !isForReceiver) track.mode = "disabled";
});
