// Which songs of the queue should be on this device already, so that a tunnel is not heard.

import { computed } from "@preact/signals";
import type { Item } from "../api/types";
import { following } from "../play_rules/queue";
import { local, queue } from "../player/player";
import { qualityNow } from "../state/preferences";
import { formOf, type Job } from "./forms";

/** Songs are added after the current one until they last this long. */
const aheadMs = 20 * 60_000;
/** With the current song, they never take more. */
const aheadBytesMax = 200_000_000;
const songsMax = 50;

/** What the home's MP3 has at most, and its FLAC, which is not compressed. */
function bytesOf(item: Item, quality: string): number {
  const { sampleRateHz = 48_000, channels = 2, bitDepth = 16, durationMs = 0, size = 0 } = item;
  const form = new URLSearchParams(formOf(item, quality));
  if (!form.has("format")) return size;
  const usualKbps =
    form.get("format") === "flac" ? (sampleRateHz * channels * bitDepth) / 1000 : 320;
  return (Number(form.get("maxBitrateKbps") ?? usualKbps) * durationMs) / 8;
}

export const savesData = (): boolean =>
  !!(navigator as { connection?: { saveData?: boolean } }).connection?.saveData;

/** In the order in which they are needed. A file that does not fit is left to be streamed. */
export const aheadJobs = computed(() => {
  const { entries, index } = queue.value;
  const quality = qualityNow();
  const jobs: Job[] = [];
  let [at, ms, bytes]: [number | undefined, number, number] = [index, 0, 0];
  for (let songs = 0; at !== undefined && ms < aheadMs && songs < songsMax; songs += 1) {
    const item = entries[at]?.item;
    if (!item || (songs > 0 && at === index)) break;
    const size = bytesOf(item, quality);
    if (item.kind === "audio" && bytes + size <= aheadBytesMax) {
      jobs.push({ item, quality });
      bytes += size;
    }
    ms += songs > 0 ? (item.durationMs ?? 0) : 0;
    at = following({ entries, index: at }, local.repeat.value);
  }
  return jobs;
});
