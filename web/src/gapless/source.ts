// Decides whether a track can be joined to others in this browser, and what to fetch for that.

import { urlOf, withQuery } from "../requests/client";
import type { Item } from "../api/types";
import { limitedKbps, limitNamed, qualityNow } from "../state/preferences";
import { addressOf, copyOf, isCopyAddress, isCurrent } from "../store/copies";
import { demuxAac } from "./aac";
import { demuxFlac } from "./flac";
import { demuxMp3 } from "./mp3";
import { demuxOpus } from "./opus";
import type { Demuxer } from "./track";

interface Format {
  /** Of the SourceBuffer. */
  type: string;
  demux: Demuxer;
}

export interface Source extends Format {
  url: string;
  /** A conversion is asked for from the position on, and counts from zero. */
  isConverted: boolean;
}

const flac: Format = { type: 'audio/mp4; codecs="flac"', demux: demuxFlac };
const opus: Format = { type: 'audio/mp4; codecs="opus"', demux: demuxOpus };

/** By the file's type and codec. */
const formats: Record<string, Format> = {
  "audio/flac flac": flac,
  "audio/ogg opus": opus,
  "audio/mpeg mp3": { type: "audio/mpeg", demux: demuxMp3 },
  "audio/mp4 aac": { type: 'audio/mp4; codecs="mp4a.40.2"', demux: demuxAac },
};

/**
 * Apple's browsers keep to plain URLs. The system fetches those by itself while the screen is
 * locked, whereas a Media Source depends on scripts, which iOS may suspend.
 */
const mayJoin =
  "MediaSource" in window &&
  !navigator.vendor.startsWith("Apple") &&
  !("webkitSetPresentationMode" in HTMLVideoElement.prototype);

function sourceFor(item: Item, quality: string): Source | undefined {
  const [mediaUrl, transcodeUrl] = [urlOf(item, "media"), urlOf(item, "transcode")];
  const format = formats[`${item.mime} ${item.audioCodec}`];
  if (format && mediaUrl && !limitedKbps(item, quality)) {
    return { ...format, url: mediaUrl, isConverted: false };
  }
  if (!transcodeUrl) return undefined;
  const maxBitrateKbps = limitNamed(quality)?.audioKbps;
  const url = withQuery(transcodeUrl, { format: maxBitrateKbps ? "opus" : "flac", maxBitrateKbps });
  return { ...(maxBitrateKbps ? opus : flac), url, isConverted: true };
}

/** Only the numbered tracks of albums are joined. All else plays from its URL. */
function ifJoinable(item: Item, source: Source | undefined): Source | undefined {
  const isOfAlbum = item.track && item.durationMs && !item.audiobook;
  return mayJoin && isOfAlbum && source && MediaSource.isTypeSupported(source.type)
    ? source
    : undefined;
}

export function streamedSourceOf(item: Item, quality: string): Source | undefined {
  return ifJoinable(item, sourceFor(item, quality));
}

/** A copy on this device goes first. It is a whole file, even if the home has converted it. */
export function sourceOf(item: Item): Source | undefined {
  const copy = copyOf(item);
  if (!copy) return streamedSourceOf(item, qualityNow());
  // The item describes the copy's successor, whose format may be another.
  if (!isCurrent(copy, item)) return undefined;
  const codec = new URLSearchParams(copy.form).get("format");
  const name = Object.keys(formats).find((one) => one.endsWith(` ${codec}`));
  const format = formats[name ?? `${item.mime} ${item.audioCodec}`];
  return ifJoinable(item, format && { ...format, url: addressOf(copy), isConverted: false });
}

/** The same bytes as those of `source`, from this device if they have arrived there. */
export function nearestOf(item: Item, source: Source): Source {
  const isSame = copyOf(item)?.form === (source.url.split("?")[1] ?? "");
  return (isSame && !isCopyAddress(source.url) && sourceOf(item)) || source;
}
