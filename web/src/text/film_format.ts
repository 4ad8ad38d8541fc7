// Names of a film's tracks, as its page and the player's menus show them.

import type { Item, PictureSubtitle, SoundTrack, Version } from "../api/types";
import { facts } from "./format";
import { locale, t } from "../words/words";

function languageOf({ language, languageTag = language }: PictureSubtitle): string | undefined {
  try {
    return languageTag && new Intl.DisplayNames(locale, { type: "language" }).of(languageTag);
  } catch {
    return language; // The file's language tag is malformed.
  }
}

const layouts: Record<number, string> = { 1: t("Mono"), 2: t("Stereo"), 6: "5.1", 8: "7.1" };
/* eslint-disable hearth/texts -- The names of codecs. */
const codecs: Record<string, string> = {
  ac3: "AC-3",
  eac3: "E-AC-3",
  h264: "H.264",
  mpeg1video: "MPEG-1",
  mpeg2video: "MPEG-2",
  mpeg4: "MPEG-4",
  msmpeg4v3: "MPEG-4",
  dvvideo: "DV",
  vc1: "VC-1",
  prores: "ProRes",
  truehd: "TrueHD",
  opus: "Opus",
  vorbis: "Vorbis",
  wmav2: "WMA",
  wmapro: "WMA Pro",
};
/* eslint-enable hearth/texts */

/** FFmpeg's names carry details after a "_", as in "pcm_s16le". */
export const codecName = (codec = ""): string =>
  codecs[codec] ?? codec.replace(/_.*/, "").toUpperCase();

/** The name of a track, and what tells it from others of that name. */
export type TrackName = [name: string, detail: string];

export function soundName(sound: SoundTrack, at: number): TrackName {
  const name = languageOf(sound) || sound.title || t("Track {number}", { number: at + 1 });
  const kind = sound.title === name ? "" : (sound.title ?? (sound.commentary && t("Commentary")));
  return [name, facts(kind, codecName(sound.codec), layouts[sound.channels ?? 0])];
}

/** Text and then picture subtitles, as the plan counts them. */
export function subtitlesOf({ subtitles = [], pictureSubtitles = [] }: Item): PictureSubtitle[] {
  return [...subtitles, ...pictureSubtitles];
}

export function subtitleName(track: PictureSubtitle, at: number): TrackName {
  const language = languageOf(track) || track.title || t("Track {number}", { number: at + 1 });
  const kind = track.forced ? ` (${t("forced")})` : track.forDeaf ? ` (${t("SDH")})` : "";
  // A title such as "forced" or "German (Forced)" says no more than the name does.
  const wordsOf = (text = "") =>
    text
      .toLowerCase()
      .split(/[\s()[\],.-]+/)
      .filter(Boolean);
  const named = wordsOf(language + kind);
  const title = wordsOf(track.title).some((word) => !named.includes(word)) && track.title;
  return [language + kind, facts(title, !("url" in track) && t("Drawn into the picture"))];
}

/** Such as "4K" or "1080p". A film in a wide format has fewer lines than its name says. */
export function resolutionOf({ width = 0, height = 0 }: Version): string {
  const lines = Math.max(Math.min(width, height), (Math.max(width, height) * 9) / 16);
  if (lines >= 2000) return "4K";
  return lines >= 1000 ? "1080p" : lines >= 700 ? "720p" : lines > 0 ? "SD" : "";
}
