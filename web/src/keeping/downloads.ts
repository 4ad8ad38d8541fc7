// Fetches what this device should have, one item at a time: first the next songs of the queue, and
// then what is kept. It gives way whenever something that plays is short of data.

import { computed, effect, signal } from "@preact/signals";
import { stored } from "../browser/storage";
import { keepScreenOn, type ScreenLock } from "../browser/wake_lock";
import { current, isPlaying, state } from "../player/player";
import { ApiError, isOffline, messageOf } from "../requests/client";
import { fetchItem } from "../requests/library";
import { isConfirmed } from "../requests/offline";
import { pauseUntilNews } from "../requests/silence";
import { complain } from "../state/notices";
import {
  connection,
  downloadsOnlyOnWifi,
  isOnWifi,
  knowsNetworkType,
  pausesDownloads,
} from "../state/preferences";
import { allCopies, copyOf, dropCopy, losses, partialCopy } from "../store/copies";
import { isStoreAway } from "../store/database";
import { isKeptFile, keeps, keepsLoaded } from "../store/keeps";
import { aheadJobs } from "./ahead";
import { extrasOf, formOf, hasExtra, isDone, type Job } from "./forms";
import { Transfer } from "./transfer";
import { dropUnused } from "./unused";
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
const hiddenRetryMs = 60_000;
/** Each comparison with the library asks about so many pictures and texts, in turn. */
const refreshedExtrasMax = 12;

const savesData = () => !!connection()?.saveData;
const costsMoney = () =>
  !isOnWifi() &&
  (savesData() || ["cellular", "bluetooth", "wimax"].includes(connection()?.type ?? ""));
const isMetered = signal(costsMoney());
connection()?.addEventListener?.("change", () => (isMetered.value = costsMoney()));

/** Whether the browser can tell when to wait for wifi. */
export const mayWaitForWifi = (): boolean => knowsNetworkType || isMetered.value;

/** Why what is kept is not fetched now, if that is the person's wish. */
export const holdReason = computed(() => {
  if (pausesDownloads.value === "yes") return t("Downloads are paused.");
  return downloadsOnlyOnWifi.value === "yes" && isMetered.value
    ? t("Downloads wait for wifi.")
    : undefined;
});

const screenLock = signal<ScreenLock>("wakeLock" in navigator ? "held" : "refused");
const screenAdvices = {
  held: undefined,
  awaitsTap: t("Tap anywhere, so that the screen stays on during the download."),
  refused: t("Keep the screen on during the download. This browser cannot do that for you."),
};
export const screenAdvice = computed(() => screenAdvices[screenLock.value]);

const pause = (ms: number) => new Promise((go) => setTimeout(go, ms));

/** By the item's id. A file that is kept twice has the quality that was chosen first. */
const keptJobs = computed(() => {
  const jobs = new Map<string, Job>();
  for (const keep of keeps.value) {
    const { quality, lists } = keep;
    // Album by album, so that the first one plays before the last one has its cover.
    const inOrder = (item: Job["item"]): Job["item"][] => [
      item,
      ...(lists[item.id] ?? []).flatMap(inOrder),
    ];
    for (const item of keep.hasLeft ? [] : inOrder(keep.item)) {
      if (!jobs.has(item.id) && (isKeptFile(item) || item.kind === "container"))
        jobs.set(item.id, { item, quality, form: formOf({ item, quality }) });
    }
  }
  return jobs;
});

/** Whether the songs ahead have found no room. They try again with the next track. */
const isAheadFull = signal(false);

/** The kept items that may lack something. Those that turn out to be whole are taken off. */
const unfinished = computed(() => {
  void losses.value;
  return new Set(keptJobs.value.values());
});

/** Two tabs may describe a song differently, and must not replace each other's copy for ever. */
const fetchedAhead = new WeakSet<Job["item"]>();

const mayFetch = ({ item }: Job) => item.available !== false && !problems.value[item.id];

const nextKeptJob = computed(() => {
  if (!isConfirmed.value || isOffline.value || isFull.value || holdReason.value) return undefined;
  void allCopies();
  for (const job of unfinished.value) {
    if (isDone(job)) unfinished.value.delete(job);
    else if (mayFetch(job)) return job;
  }
  return undefined;
});

const nextJob = computed(() => {
  if (!isConfirmed.value || isOffline.value) return undefined;
  const ahead = isPlaying.value && !isAheadFull.value && !savesData() ? aheadJobs.value : [];
  for (const song of ahead) {
    const kept = keptJobs.value.get(song.item.id);
    const job = (!holdReason.value && kept) || song;
    const isHere = copyOf(job.item) && (kept || fetchedAhead.has(job.item));
    if (!isHere && !isDone(job) && mayFetch(job)) return job;
  }
  return nextKeptJob.value;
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

/** No list shows that a cover, lyrics or subtitles were edited, so their ETags are asked. */
export async function refreshExtras(): Promise<void> {
  if (holdReason.peek()) return;
  // Of those with one name, the first counts, which for a cover is the album's.
  const extras = [...keptJobs.peek().values()]
    .filter(mayFetch)
    .flatMap(({ item }) => extrasOf(item))
    .reverse();
  const all = [...new Map(extras.map((extra) => [extra.name, extra])).values()].filter(hasExtra);
  const first = Number(stored.get("next-extra")) % all.length || 0;
  stored.set("next-extra", `${first + refreshedExtrasMax}`);
  const transfer = new Transfer();
  const due = [...all.slice(first), ...all.slice(0, first)].slice(0, refreshedExtrasMax);
  await Promise.allSettled(due.map((extra) => transfer.extra(extra)));
  transfer.stop();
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
  const half = partialCopy(item.id) ?? partialCopy(`${item.id} rest`);
  if (half) await dropCopy(half).catch(() => {});
}

async function attempt(job: Job): Promise<void> {
  const { item } = job;
  const transfer = new Transfer();
  let hasGivenWay = false;
  const watch = () => {
    hasGivenWay ||= nextJob.peek()?.item.id !== item.id || (!transfer.isShared && needsLine());
    if (hasGivenWay) transfer.stop();
  };
  const timer = setInterval(watch, watchMs);
  const unsubscribe = state.subscribe(watch);
  try {
    // Thousands of new songs need no sweep each. A song ahead or a successor displaces a file.
    const displaces = !!copyOf(item);
    if (job.form === undefined) await dropUnused();
    await transfer.run(job).catch(async (error: unknown) => {
      // Its URLs have expired.
      if (!(error instanceof ApiError && error.status === 403)) throw error;
      const fresh = await fetchItem(item.home, item.id, true);
      if (fresh.id === item.id) Object.assign(item, fresh);
      await transfer.run(job);
    });
    if (!isDone(job)) throw new Error(t("The browser has not stored it."));
    fetchedAhead.add(item);
    if (displaces) await dropUnused();
  } catch (error) {
    const { name } = error as Error;
    const mayPass =
      error instanceof ApiError
        ? error.isPassing || [401, 429].includes(error.status)
        : ["TypeError", "AbortError"].includes(name) || isStoreAway(error);
    if (name === "QuotaExceededError") await giveUpForRoom(job);
    else if (!mayPass) problems.value = { ...problems.peek(), [item.id]: messageOf(error) };
    else if (!hasGivenWay)
      await (document.hidden && !isPlaying.peek() ? pauseUntilNews(hiddenRetryMs) : pause(retryMs));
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

// A phone suspends a silent page whose screen has locked.
export const isDownloading = computed(() => !!nextKeptJob.value);
effect(() => (isDownloading.value ? keepScreenOn((now) => (screenLock.value = now)) : undefined));
current.subscribe(() => (isAheadFull.value = false));
