// Which songs of the queue should be on this device already, so that a tunnel is not heard.

import { computed } from "@preact/signals";
import type { Item } from "../api/types";
import { isOtherPart } from "../play_rules/chapters";
import { following, type Queue } from "../play_rules/queue";
import { local, position, queue, seeks } from "../player/player";
import { urlOf } from "../requests/client";
import { qualityNow } from "../state/preferences";
import { bytesOf, rewindS, type Job } from "./forms";

/** Songs are added after the current one until they last this long. */
const aheadMs = 20 * 60_000;
/** With the current song, they never take more. */
const aheadBytesMax = 200_000_000;
const songsMax = 50;

/** The rest of a track is a conversion, which is worth its while only if it saves so much. */
const savedBytesMin = 5_000_000;

/** What has been heard of a book or another long track is not fetched. */
function jobFor(item: Item, seconds: number): Job {
  const whole = { item, quality: qualityNow() };
  const rest = { ...whole, from: Math.floor(seconds) - rewindS };
  const mayCut = rest.from > 0 && item.resumeFromMs !== undefined && urlOf(item, "transcode");
  return mayCut && bytesOf(rest) + savedBytesMin < bytesOf(whole) ? rest : whole;
}

/** In the order in which they are needed. A file that does not fit is left to be streamed. */
export function jobsAhead({ entries, index }: Queue<Item>, seconds: number): Job[] {
  const jobs: Job[] = [];
  let [at, ms, bytes]: [number | undefined, number, number] = [index, 0, 0];
  for (let songs = 0; at !== undefined && ms < aheadMs && songs < songsMax; songs += 1) {
    const item = entries[at]?.item;
    if (!item || (songs > 0 && at === index)) break;
    const placeMs = isOtherPart(item, entries[index]?.item) ? 0 : (item.positionMs ?? 0);
    const job = jobFor(item, songs === 0 ? seconds : placeMs / 1000);
    const size = bytesOf(job);
    if (item.kind === "audio" && bytes + size <= aheadBytesMax) {
      jobs.push(job);
      bytes += size;
    }
    ms += songs > 0 ? (item.durationMs ?? 0) : 0;
    at = following({ entries, index: at }, local.repeat.value);
  }
  return jobs;
}

export const aheadJobs = computed(() => {
  void seeks.value;
  return jobsAhead(queue.value, position.peek());
});

/** The song that Previous leads to. It is not fetched, but stays if it is here. */
export const songBehind = ({ entries, index }: Queue<Item>): Item[] =>
  entries.slice(Math.max(0, index - 1), index).map(({ item }) => item);
