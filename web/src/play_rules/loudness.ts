// Levels loudness by ReplayGain tags. The result is a factor for the element's volume, because
// sound that goes through Web Audio stops when an iPhone is locked.

import type { Item } from "../api/types";
import type { Queue } from "./queue";

type Tagged = Pick<Item, "albumId" | "replayGain">;

/** A gain that raises the level stops where the track would clip. */
function factorOf(gainDb?: number, peak?: number): number | undefined {
  if (gainDb === undefined) return undefined;
  return Math.min(10 ** (gainDb / 20), peak ? Math.max(1 / peak, 1) : Infinity);
}

/** Whether the entry at `index` is heard as a part of its album. */
function isInAlbum({ entries, unshuffled }: Queue<Tagged>, index: number): boolean {
  const albumAt = (at: number): string | undefined => entries[at]?.item.albumId;
  const isBesideAlbum = [index - 1, index + 1].some((at) => albumAt(at) === albumAt(index));
  return entries.length === 1 || (!unshuffled && !!albumAt(index) && isBesideAlbum);
}

/** A missing gain is replaced by the other. */
export function gainFactor(tags: Item["replayGain"], isByAlbum: boolean): number {
  const track = factorOf(tags?.trackGain, tags?.trackPeak);
  const album = factorOf(tags?.albumGain, tags?.albumPeak);
  return (isByAlbum ? (album ?? track) : (track ?? album)) ?? 1;
}

/** `levelling` is "auto", "track", "album" or "off". */
export function loudnessFactor(queue: Queue<Tagged>, index: number, levelling: string): number {
  if (levelling === "off") return 1;
  const isByAlbum = levelling === "auto" ? isInAlbum(queue, index) : levelling === "album";
  return gainFactor(queue.entries[index]?.item.replayGain, isByAlbum);
}
