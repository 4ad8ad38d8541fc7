// What is playing, as one value. Every output gives and takes it, and the store keeps it.

import type { Item, PlaybackRequest } from "../api/types";
import { removeAll, type Queue, type Repeat } from "./queue";

/** A film's sound and subtitles, counted from 0. The home chooses what is unset. */
export type Tracks = Pick<PlaybackRequest, "sound" | "subtitle" | "forcedOnly">;

export interface Playing {
  queue: Queue<Item>;
  repeat: Repeat;
  /** The place in the current entry. */
  seconds: number;
  isPaused: boolean;
  tracks?: Tracks;
  /** Somebody else has started it on a TV or speaker, and keeps its places when it returns. */
  forStarter?: boolean;
}

/** Leaves out the entries that are missing, or that `fits` refuses. */
export function only(playing: Playing, fits: (item: Item) => boolean = () => true): Playing {
  const { entries, index } = playing.queue;
  const unfit = entries.filter(({ item }) => item.missing || !fits(item));
  const queue = removeAll(playing.queue, unfit);
  const staysCurrent = queue.entries[queue.index] === entries[index];
  return { ...playing, queue, ...(!staysCurrent && { seconds: 0, tracks: undefined }) };
}
