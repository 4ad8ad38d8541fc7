// Fetches what this device should have, one item at a time: first the next songs of the queue, and
// then what is kept. It gives way whenever something that plays is short of data.

import { computed, effect, signal } from "@preact/signals";
import { current, isPlaying, state } from "../player/player";
import { ApiError, isOffline, messageOf } from "../requests/client";
import { fetchItem } from "../requests/library";
import { isConfirmed } from "../requests/offline";
import { complain } from "../state/notices";
import { copies, dropCopy, pictureKey } from "../store/copies";
import { isKeptFile, itemsOf, keeps, keepsLoaded } from "../store/keeps";
import { aheadJobs, savesData } from "./ahead";
import { formOf, isDone, type Job } from "./forms";
import { Transfer } from "./transfer";
import { t } from "../words/words";

/** Why an item was given up, by its id. */
export const problems = signal<Record<string, string>>({});
/** Set when the browser has refused to store more. */
export const isFull = signal(false);
export const noRoom = t(
  "This device has no room left. Remove something, or keep it at a lower quality.",
);

/** A player with less than this in hand needs the whole line. */
const bufferedMinS = 8;
const watchMs = 250;
const retryMs = 3000;

const pause = (ms: number) => new Promise((go) => setTimeout(go, ms));

/** By the item's id. A file that is kept twice has the quality that was chosen first. */
const keptJobs = computed(() => {
  const jobs = new Map<string, Job>();
  for (const keep of keeps.value) {
    const { quality } = keep;
    for (const item of itemsOf(keep)) {
      if (!jobs.has(item.id) && (isKeptFile(item) || item.kind === "container"))
        jobs.set(item.id, { item, quality, form: formOf(item, quality) });
    }
  }
  return jobs;
});

/** Whether the songs ahead have found no room. They try again with the next track. */
const isAheadFull = signal(false);

const nextJob = computed(() => {
  if (!isConfirmed.value || isOffline.value) return undefined;
  // The player may be reading a song of the queue, so its copy is not replaced by another form.
  const queued = new Set(aheadJobs.value.map(({ item }) => item.id));
  const isDue = ({ item, quality, form }: Job) =>
    !isDone({ item, quality, form: queued.has(item.id) ? undefined : form }) &&
    item.available !== false &&
    !problems.value[item.id];
  const ahead = isPlaying.value && !isAheadFull.value && !savesData() ? aheadJobs.value : [];
  const song = ahead.map((job) => keptJobs.value.get(job.item.id) ?? job).find(isDue);
  if (song) return song;
  return isFull.value ? undefined : [...keptJobs.value.values()].find(isDue);
});

function isShortOfData({ paused, readyState, buffered, currentTime, duration }: HTMLMediaElement) {
  const needed = Math.min(currentTime + bufferedMinS, duration - 1);
  const ends = Array.from({ length: buffered.length }, (_, at) =>
    buffered.start(at) <= currentTime + 1 ? buffered.end(at) : 0,
  );
  return !paused && (readyState < 3 || Math.max(0, ...ends) < needed);
}

const needsLine = () =>
  state.peek() === "loading" ||
  [...document.querySelectorAll<HTMLMediaElement>("audio, video")].some(isShortOfData);

/** Drops the files that neither a keep nor the queue has a use for. */
export async function dropUnused(): Promise<void> {
  await keepsLoaded;
  const items = [...keptJobs.peek().values(), ...aheadJobs.peek()].map(({ item }) => item);
  const used = new Set(
    items.concat(current.peek() ?? []).flatMap((one) => [one.id, pictureKey(one)]),
  );
  for (const key of copies.peek().keys()) {
    if (!used.has(key) && !used.has(key.split(" ")[0] ?? "")) await dropCopy(key);
  }
}

export function tryAgain(): void {
  problems.value = {};
  isFull.value = false;
}

/** A half file would leave no room even for the outbox. */
async function giveUpForRoom({ item }: Job): Promise<void> {
  isAheadFull.value = true;
  if (keptJobs.peek().has(item.id) && !isFull.peek()) {
    isFull.value = true;
    complain(noRoom);
  }
  if (copies.peek().get(item.id)?.share !== 1) await dropCopy(item.id).catch(() => {});
}

async function attempt(job: Job): Promise<void> {
  const { item } = job;
  const transfer = new Transfer();
  let hasGivenWay = false;
  const watch = () => {
    hasGivenWay ||= nextJob.peek()?.item.id !== item.id || needsLine();
    if (hasGivenWay) transfer.stop();
  };
  const timer = setInterval(watch, watchMs);
  const unsubscribe = state.subscribe(watch);
  try {
    await dropUnused();
    await transfer.run(job).catch(async (error: unknown) => {
      // Its URLs have expired.
      if (!(error instanceof ApiError && error.status === 403)) throw error;
      Object.assign(item, await fetchItem(item.home, item.id, true));
      await transfer.run(job);
    });
    if (!isDone(job)) throw new Error(t("The browser has not stored it."));
  } catch (error) {
    const { name } = error as Error;
    const mayPass =
      error instanceof ApiError
        ? error.isPassing || [401, 429].includes(error.status)
        : ["TypeError", "AbortError"].includes(name);
    if (name === "QuotaExceededError") await giveUpForRoom(job);
    else if (!mayPass) problems.value = { ...problems.peek(), [item.id]: messageOf(error) };
    else if (!hasGivenWay) await pause(retryMs);
  } finally {
    clearInterval(timer);
    unsubscribe();
    transfer.stop();
  }
}

let isWorking = false;

async function work(): Promise<void> {
  if (isWorking) return;
  isWorking = true;
  await keepsLoaded;
  for (let job = nextJob.peek(); job; job = nextJob.peek()) {
    await (needsLine() ? pause(watchMs) : attempt(job));
  }
  isWorking = false;
}

effect(() => void (nextJob.value && work()));
current.subscribe(() => (isAheadFull.value = false));
