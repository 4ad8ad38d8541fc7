// Where Previous and Next lead within an item, in seconds, or undefined for the neighbouring track.
// The home's media/chapter_rule says the same, and tests/data/player_rules.json tests both.

import type { Item } from "../api/types";

type Stepped = Partial<Pick<Item, "kind" | "chapters" | "durationMs">>;

/** They move by the chapters of a book, but by the episodes of a series. */
const stepsOf = ({ kind, chapters = [] }: Stepped): number[] =>
  kind === "audio" ? chapters.map(({ startMs }) => startMs / 1000) : [];

/** A seek may land a little before its target. */
export function nextPlace(item: Stepped, seconds: number): number | undefined {
  const end = (item.durationMs ?? 0) / 1000;
  return stepsOf(item).find((start) => start > seconds + 0.05 && start < end);
}

/** The last start of a chapter, or of the item, that is more than 3 s ago. */
export function previousPlace(item: Stepped, seconds: number): number | undefined {
  const starts = item.kind === "image" ? [] : [0, ...stepsOf(item)];
  return starts.filter((start) => start < seconds - 3).pop();
}
