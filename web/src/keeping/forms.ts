// Says in which form a song or a film is fetched for this device, and what comes along with it.

import type { Item } from "../api/types";
import { streamedSourceOf } from "../gapless/source";
import { subtitleNames } from "../player/film_copy";
import { video } from "../player/film_element";
import { asVersion } from "../player/film_versions";
import { urlOf } from "../requests/client";
import { limitedKbps, limitNamed } from "../state/preferences";
import {
  copyOf,
  isCurrent,
  nameOf,
  originalOf,
  partialCopy,
  pictureKey,
  restOf,
  wholeCopy,
} from "../store/copies";

/** An item that should be on this device. Of a container, only the pictures are fetched. */
export interface Job {
  item: Item;
  quality: string;
  /** Without it, a whole copy in any form will do. */
  form?: string;
  /** Only the rest of the track is needed, from so many seconds on. */
  from?: number;
}

/** A picture or a text that belongs to an item. It is fetched again when `original` changes. */
export interface Extra {
  name: string;
  url: string;
  original: string;
}

/** People go back a little when they resume, so a rest begins so long before the place. */
export const rewindS = 60;
const pictureSide = 800;

const isLossless = ({ audioCodec = "" }: Item) =>
  /^(alac|flac|ape|wavpack|tta|tak|shorten|mlp|truehd|wmalossless|pcm_|dsd_)/.test(audioCodec);

/** A track of an album is fetched as it is streamed, so that it joins the others without a gap. */
export function songUrl({ item, quality, from }: Job): string {
  const format = isLossless(item) && !limitNamed(quality) ? "flac" : "mp3";
  const maxBitrateKbps = limitedKbps(item, quality);
  if (from) {
    const kbps = maxBitrateKbps ?? Math.min(Math.max(item.bitrateKbps ?? 128, 64), 320);
    return (
      urlOf(item, "transcode", {
        format,
        maxBitrateKbps: format === "mp3" ? kbps : undefined,
        startMs: from * 1000,
      }) ?? ""
    );
  }
  const type = item.audioCodec === "alac" ? 'audio/mp4; codecs="alac"' : (item.mime ?? "");
  const converted =
    (maxBitrateKbps || !video.canPlayType(type)) &&
    urlOf(item, "transcode", { format, maxBitrateKbps });
  return streamedSourceOf(item, quality)?.url ?? (converted || (urlOf(item, "media") ?? ""));
}

export function formOf(job: Job): string {
  return job.item.kind === "audio" ? (songUrl(job).split("?")[1] ?? "") : job.quality;
}

/** An estimate. The home's MP3 has at most 320 kbit/s, and its FLAC is not compressed. */
export function bytesOf(job: Job): number {
  const {
    kind,
    sampleRateHz = 48_000,
    channels = 2,
    bitDepth = 16,
    durationMs = 0,
    size = 0,
    parts,
  } = job.item;
  const bytesAt = (kbps: number) => (kbps * (durationMs - 1000 * (job.from ?? 0))) / 8;
  if (kind === "video")
    return Math.min(
      size * (parts?.length ?? 1),
      bytesAt(limitNamed(job.quality)?.videoKbps ?? 0) || Infinity,
    );
  const form = new URLSearchParams(formOf(job));
  if (!form.has("format")) return size;
  const usualKbps =
    form.get("format") === "flac" ? (sampleRateHz * channels * bitDepth) / 1000 : 320;
  return bytesAt(Number(form.get("maxBitrateKbps") ?? usualKbps));
}

/** `version` is that of a film whose subtitles are meant. */
export function extrasOf(
  item: Item,
  version = (partialCopy(item.id) ?? copyOf(item))?.plan?.version,
): Extra[] {
  const size = pictureSide;
  const extra = (name: string, url: string | undefined, original = originalOf(item)) =>
    url ? [{ name, url, original }] : [];
  const names = subtitleNames(item, version);
  return [
    // The songs of an album may each have a picture, of which any one will do.
    ...extra(pictureKey(item), urlOf(item, "thumbnail", { size }) ?? urlOf(item, "art"), ""),
    ...extra(`${item.id} poster`, urlOf(item, "poster", { size }), ""),
    ...extra(`${item.id} lyrics`, urlOf(item, "lyrics")),
    ...(asVersion(item, version).subtitles ?? []).flatMap(({ url }, track) =>
      extra(
        `${item.id} subtitles ${names[track]}`,
        url,
        `${originalOf(item)} ${version} ${names.length}`,
      ),
    ),
  ];
}

export function hasExtra({ name, original }: Extra): boolean {
  const copy = wholeCopy(name);
  return !!copy && nameOf(copy) === name && copy.original === original;
}

export function hasFile({ item, form, from }: Job): boolean {
  if (item.kind === "container" || (from && restOf(item, from + rewindS))) return true;
  const copy = wholeCopy(item.id);
  return !!copy && isCurrent(copy, item) && copy.form === (form ?? copy.form);
}

export const isDone = (job: Job): boolean => hasFile(job) && extrasOf(job.item).every(hasExtra);
