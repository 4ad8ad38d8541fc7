import type { Item } from "../api/types";
import type { Queue } from "./queue";
import { t } from "../words/words";

export interface Chapter {
  index: number;
  title: string;
  /** In seconds, as is the end. */
  start: number;
  end: number;
}

export function chaptersOf({ chapters = [], durationMs = 0 }: Partial<Item> = {}): Chapter[] {
  return chapters.map(({ title, startMs }, index) => ({
    index,
    title: title || t("Chapter {number}", { number: index + 1 }),
    start: startMs / 1000,
    end: (chapters[index + 1]?.startMs ?? durationMs) / 1000,
  }));
}

/**
 * The index of the last of the ascending `starts` that `seconds` has reached, or -1. A seek may
 * land a little before its target.
 */
export function indexAt(starts: { startMs?: number }[], seconds: number): number {
  const coming = starts.findIndex(({ startMs = 0 }) => startMs > seconds * 1000 + 50);
  return (coming < 0 ? starts.length : coming) - 1;
}

/** The length of a book that has these files, and the place in it. */
export function bookProgress(
  files: Item[],
  next?: Item,
): { positionMs: number; durationMs: number } {
  let [positionMs, durationMs] = [0, 0];
  for (const file of files) {
    if (file.positionMs || file.id === next?.id) positionMs = durationMs + (file.positionMs ?? 0);
    durationMs += file.durationMs ?? 0;
  }
  return { positionMs, durationMs };
}

/** Whether the home goes on in a book that has these files, and does not begin it anew. */
export const isBookBegun = (files: Item[]): boolean =>
  files.some(({ positionMs }) => positionMs) ||
  (files.some(({ playCount }) => playCount) && !files.every(({ playCount }) => playCount));

/**
 * The file of a book that was played last, or the one after it if that was finished. It follows
 * media/play_rule.cpp. A cleared history leaves places and counts, but no dates.
 */
export function indexLeftAt(files: Item[]): number {
  const recency = files.map(({ playedAt, positionMs, playCount }) =>
    playedAt ? Date.parse(playedAt) : positionMs ? 2 : playCount ? 1 : 0,
  );
  const latest = Math.max(0, ...recency);
  if (latest === 0) return 0;
  const last = recency.lastIndexOf(latest);
  return files[last]?.positionMs ? last : (last + 1) % files.length;
}

/**
 * Whether `file` is another file of the book that has `heard`. A book has one place, so such a file
 * begins at its start, whatever place its entry in the queue still has.
 */
export const isOtherPart = (file: Item, heard?: Item): boolean =>
  !!file.audiobook && !!file.albumId && file.albumId === heard?.albumId && file.id !== heard.id;

/** Where `seconds` of the current entry lies. Before its start lie the book's earlier files. */
export function placeInBook({ entries, index }: Queue<Item>, seconds: number) {
  const place = { index, seconds };
  while (place.seconds < 0) {
    const file = entries[place.index - 1]?.item;
    if (!file?.durationMs || file.missing || !isOtherPart(file, entries[index]?.item)) break;
    place.index -= 1;
    place.seconds += file.durationMs / 1000;
  }
  return { index: place.index, seconds: Math.max(0, place.seconds) };
}

/** How long the files of the current book last that follow the current one in the queue. */
export function laterPartsMs({ entries, index }: Queue<Item>): number {
  const book = entries[index]?.item.albumId;
  return entries
    .slice(index + 1)
    .reduce((ms, { item }) => ms + ((book && item.albumId === book && item.durationMs) || 0), 0);
}
