// Says in which form a song or a film is fetched for this device.

import type { Item } from "../api/types";
import { streamedSourceOf } from "../gapless/source";
import { video } from "../player/film_element";
import { urlOf } from "../requests/client";
import { limitedKbps } from "../state/preferences";
import { copies, originalOf, pictureKey } from "../store/copies";

/** An item that should be on this device. Of a container, only the pictures are fetched. */
export interface Job {
  item: Item;
  quality: string;
  /** Without it, a whole copy in any form will do. */
  form?: string;
}

/** A track of an album is fetched as it is streamed, so that it joins the others without a gap. */
export function songUrl(item: Item, quality: string): string {
  const maxBitrateKbps = limitedKbps(item, quality);
  const isPlayable = video.canPlayType(item.mime ?? "") !== "" && item.audioCodec !== "alac";
  const converted = urlOf(item, "transcode", { format: "mp3", maxBitrateKbps });
  const plain = (maxBitrateKbps || !isPlayable) && converted;
  return streamedSourceOf(item, quality)?.url ?? (plain || (urlOf(item, "media") ?? ""));
}

export function formOf(item: Item, quality: string): string {
  return item.kind === "audio" ? (songUrl(item, quality).split("?")[1] ?? "") : quality;
}

export function isDone({ item, form }: Job): boolean {
  if (item.kind === "container") return copies.value.has(pictureKey(item));
  const copy = copies.value.get(item.id);
  return (
    copy?.share === 1 && copy.original === originalOf(item) && copy.form === (form ?? copy.form)
  );
}
