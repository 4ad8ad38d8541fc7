// Keeps the queue and position at the home, so that they follow the person between devices.
// The device that was used last wins. One that is playing never takes over another's queue.

import { effect, untracked } from "@preact/signals";
import { ApiError, get, send, withQuery } from "../requests/client";
import { fetchAll, homePath } from "../requests/library";
import type { Item } from "../api/types";
import { complain } from "../state/notices";
import { homeId, isSignedIn } from "../state/session";
import { isRemote } from "./output";
import * as player from "./player";
import { queueOf } from "../play_rules/queue";
import { t } from "../words/words";

const tickMs = 10_000;

/** When the home's queue was changed, as far as this page knows. */
let knownChange: string | undefined;
let queueHome: string | undefined;
let isUnsaved = false;
/** When the queue or its position was last changed here. */
let changedAt = 0;
let isAdopting = false;
let saving = Promise.resolve();
let timer: number | undefined;

async function write(): Promise<void> {
  const { entries, index } = player.queue.peek();
  const home = (queueHome = entries[index]?.item.home ?? queueHome);
  if (!home || !isSignedIn.peek()) return;
  const idsAtHome = (some: typeof entries) =>
    some.filter(({ item }) => item.home === home).map(({ item }) => item.id);
  isUnsaved = false;
  player.savePlace();
  // A save that has had to wait must not undo what another device has played since.
  const waitedMs = player.isPlaying.peek() ? 0 : Math.min(Date.now() - changedAt, 2 ** 32 - 1);
  const ageMs = waitedMs > tickMs ? waitedMs : undefined;
  try {
    const saved = await send<Item>("PUT", withQuery(`${homePath(home)}/queue`, { ageMs }), {
      items: idsAtHome(entries),
      index: idsAtHome(entries.slice(0, index)).length,
      positionMs: Math.round(player.position.peek() * 1000),
    });
    knownChange = ageMs ? undefined : saved.playedAt;
  } catch (error) {
    isUnsaved = error instanceof ApiError && (error.isPassing || error.code === "disk_full");
    throw error;
  }
}

/** Saves go out one after the other, so that an older one cannot arrive last. */
function saveQueue(): Promise<void> {
  clearTimeout(timer);
  const done = saving.then(write);
  saving = done.catch(() => {});
  return done;
}

let hasComplained = false;

function saveQuietly(): void {
  saveQueue().catch((error: ApiError) => {
    if (error.isPassing || [401, 501].includes(error.status) || hasComplained) return;
    hasComplained = true;
    complain(`${t("The queue could not be saved for your other devices.")} ${error.message}`);
  });
}

/** While another device plays, only the position changes. A long queue is then not fetched again. */
async function entriesOf({ home, childCount, durationMs, index = 0 }: Item): Promise<Item[]> {
  const listing = { home, view: "queue" };
  const known = player.queue.peek().entries.map(({ item }) => item);
  const knownMs = known.reduce((sum, item) => sum + (item.durationMs ?? 0), 0);
  if (known.length > 50 && known.length === childCount && knownMs === durationMs) {
    const coming = await fetchAll(listing, 20, index);
    if (coming.every(({ id }, at) => id === known[index + at]?.id)) return known;
  }
  return fetchAll(listing);
}

async function adopt(): Promise<void> {
  const home = player.current.peek()?.home ?? homeId.peek();
  const before = player.queue.peek();
  const isIdle = () => !player.isPlaying.peek() && !isUnsaved && player.queue.peek() === before;
  await saving;
  if (!home || !isIdle() || !isSignedIn.peek() || isRemote.peek()) return;
  const saved = await get<Item>(`${homePath(home)}/queue`);
  if (saved.playedAt === knownChange) return;
  const items = await entriesOf({ ...saved, home });
  if (!isIdle()) return;
  knownChange = saved.playedAt;
  const playing = items[saved.index ?? 0];
  if (playing && playing.kind !== "audio") return;
  const tracks = items.filter(({ kind }) => kind === "audio");
  queueHome = home;
  isAdopting = true;
  player.load(
    queueOf(tracks, playing ? tracks.indexOf(playing) : 0),
    (saved.positionMs ?? 0) / 1000,
  );
  isAdopting = false;
}

/** A failure needs no message: the next tick tries again, and the screen shows a lost connection. */
const adoptQuietly = () => void adopt().catch(() => {});

export function keepQueueAtHome(): void {
  let isFirst = true;
  let ticks = 0;
  effect(() => {
    void [player.queue.value, player.isPlaying.value, player.seeks.value];
    if (isFirst || isAdopting) return;
    isUnsaved = true;
    changedAt = Date.now();
    clearTimeout(timer);
    timer = window.setTimeout(saveQuietly, 500);
  });
  isFirst = false;
  effect(() => void (homeId.value && untracked(adoptQuietly)));
  setInterval(() => {
    // Every save carries the whole queue, so a long one is saved less often.
    const isDue = (ticks += 1) % Math.ceil((player.queue.peek().entries.length + 1) / 200) === 0;
    if (isUnsaved || (player.state.peek() === "playing" && isDue)) saveQuietly();
    else if (!document.hidden) adoptQuietly();
  }, tickMs);
  document.addEventListener("visibilitychange", () => {
    if (!document.hidden) adoptQuietly();
    else if (isUnsaved || player.isPlaying.peek()) saveQuietly();
  });
}
