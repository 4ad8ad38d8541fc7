// Keeps the queue and position in the store and at the home, so that they outlast a reload and
// follow the person between devices.
// The device that was used last wins. One that is playing never takes over another's queue.

import { effect, signal, untracked } from "@preact/signals";
import { ApiError, get, isOffline, send, withQuery } from "../requests/client";
import { ageOf, momentNow } from "../requests/clock";
import { isConfirmed, unlessOffline } from "../requests/offline";
import { fetchAll, homePath } from "../requests/library";
import type { Item } from "../api/types";
import { emptyOutbox, randomChangeId, submit } from "../library/outbox";
import { outbox } from "../requests/answers";
import { complain } from "../state/notices";
import { homeId, isSignedIn } from "../state/session";
import { placeAt } from "../play_rules/progress";
import { reconnections, shareChanges } from "../store/database";
import { keepsLoaded, withMarks } from "../store/keeps";
import { markQueueSaved, readQueue, storeQueue } from "../store/queue";
import { isRemote } from "./output";
import * as player from "./player";
import type { Playing } from "../play_rules/playing";
import { queueOf, removeAll, type Queue } from "../play_rules/queue";
import { adoptUndoably } from "./undo";
import { t } from "../words/words";

const tickMs = 10_000;
/** Each save wakes a phone's radio for many seconds, so a hidden page saves only once a minute. */
const hiddenTicks = 6;
const freshMs = 2000;
/** The home's queue may be newer than the store's, which waits for it so long. */
const homePatienceMs = 1500;

/** When the home's queue was changed, as far as this page knows. */
let knownChange: string | undefined;
let queueHome: string | undefined;
let isUnsaved = false;
/** When the queue or its position was last changed here. */
let changed = momentNow();
let isAdopting = false;
let saving = Promise.resolve();
let timer: number | undefined;

/** The queue that could not be saved, as it was when that first happened. */
let unsent: ReturnType<typeof savable>;

/** The home's queue must not replace one that an earlier page could not save. */
const mayAdopt = signal(false);

function savable() {
  const { entries, index, list } = player.queue.peek();
  const home = (queueHome = entries[index]?.item.home ?? queueHome);
  const idsAtHome = (some: typeof entries) =>
    some.filter(({ item }) => item.home === home).map(({ item }) => item.id);
  const body = {
    items: idsAtHome(entries),
    index: idsAtHome(entries.slice(0, index)).length,
    positionMs: Math.round(player.position.peek() * 1000),
  };
  return home ? { home, title: entries[index]?.item.title ?? "", list, body, changed } : undefined;
}

/** A queue that is replaced before the home has it waits in the outbox, to reach the history. */
function handOver(): void {
  const former = unsent;
  const song = former?.body.items[former.body.index];
  const { entries, list } = player.queue.peek();
  if (former?.list === list && entries.some(({ item }) => item.id === song)) return;
  unsent = undefined;
  if (!former || !song) return;
  const path = withQuery("queue", { list: former.list });
  submit(former, ["PUT", path], former.body, false, former.changed).catch(() => {});
}

function keepInStore(): void {
  if (!isSignedIn.peek()) return;
  const saving = { home: queueHome, changed, isUnsaved };
  // The next change, or the store's return, tries again.
  storeQueue(player.playing(), saving).then(
    () => saving.isUnsaved && announce(""),
    () => {},
  );
}

function noteChange(): void {
  isUnsaved = true;
  changed = momentNow();
  queueHome = player.current.peek()?.home ?? queueHome;
  keepInStore();
}

function take(playing: Playing): void {
  const { queue, seconds } = playing;
  const item = queue.entries[queue.index]?.item;
  // This place is saved already, and would undo a later one if it were dated anew.
  if (item?.resumeFromMs !== undefined) item.positionMs = placeAt(item, seconds) * 1000;
  isAdopting = true;
  player.take(playing);
  isAdopting = false;
}

/** Takes what an earlier page or another tab has stored, unless this one is in use. */
async function restore(isOfOpenTab = false): Promise<void> {
  const before = changed;
  const [found] = await Promise.all([readQueue(), keepsLoaded]);
  if (
    !found ||
    changed !== before ||
    player.isPlaying.peek() ||
    isRemote.peek() ||
    !isSignedIn.peek()
  )
    return;
  for (const entry of found.queue.entries) entry.item = withMarks(entry.item);
  take(found);
  [queueHome, changed] = [found.home, found.changed];
  isUnsaved = found.isUnsaved && (!isOfOpenTab || isOffline.peek());
  unsent = isUnsaved ? savable() : undefined;
}

const announce = shareChanges("queue", () => restore(true));

/** Gives entries the items that have taken the place of theirs, by the former ids. */
export function followHeirs(heirs: Map<string, Item>): void {
  const queue = player.queue.peek();
  const moved = queue.entries.filter(({ item }) => heirs.has(item.id));
  if (moved.length === 0) return;
  for (const { item } of moved)
    Object.assign(item, heirs.get(item.id), { positionMs: item.positionMs });
  isAdopting = true;
  player.queue.value = { ...queue, entries: [...queue.entries] };
  isAdopting = false;
  keepInStore();
}

async function write(): Promise<void> {
  const maySend = () => isConfirmed.peek() && !isOffline.peek();
  handOver();
  // The queues before this one go first.
  if (maySend() && outbox.peek().some(({ path }) => path.startsWith("queue"))) await emptyOutbox();
  const queue = savable();
  if (!queue) isUnsaved = false;
  if (!queue || !isUnsaved) return;
  unsent ??= queue;
  if (!maySend()) return;
  isUnsaved = false;
  const { home, list, body, changed: sent } = queue;
  // A save that has had to wait must not undo what another device has played since.
  const ageMs = Math.abs(Date.now() - sent.at) > freshMs ? ageOf(sent) : undefined;
  let isWaiting = false;
  try {
    const query = { ageMs, list, changeId: randomChangeId() };
    const saved = await send<Item>("PUT", withQuery(`${homePath(home)}/queue`, query), body);
    knownChange = ageMs ? undefined : saved.playedAt;
    markQueueSaved(sent).catch(() => {});
  } catch (error) {
    isWaiting =
      error instanceof ApiError &&
      (error.isPassing || error.status === 401 || error.code === "disk_full");
    isUnsaved ||= isWaiting;
    throw error;
  } finally {
    if (!isWaiting) unsent = undefined;
  }
}

/** Saves go out one after the other, so that an older one cannot arrive last. */
export function saveQueue(): Promise<void> {
  clearTimeout(timer);
  player.savePlace();
  const done = saving.then(write);
  saving = done.catch(() => {});
  return done;
}

let hasComplained = false;

function saveQuietly(): void {
  saveQueue().catch((error: ApiError) => {
    // The queue of a home that was lost stays in the store, in case that home is restored.
    if (error.code === "home_unknown") return;
    if (error.isPassing || [401, 501].includes(error.status) || hasComplained) return;
    hasComplained = true;
    complain(`${t("The queue could not be saved for your other devices.")} ${error.message}`);
  });
}

/** While another device plays, only the position changes. A long queue is then not fetched again. */
async function entriesOf({ home, childCount, durationMs, index = 0 }: Item): Promise<Item[]> {
  const listing = { home, view: "queue", isFresh: true };
  const known = player.queue.peek().entries.map(({ item }) => item);
  const knownMs = known.reduce((sum, item) => sum + (item.durationMs ?? 0), 0);
  if (knownChange && known.length > 50 && known.length === childCount && knownMs === durationMs) {
    const coming = await fetchAll(listing, 20, index);
    if (coming.every(({ id }, at) => id === known[index + at]?.id)) return known;
  }
  return fetchAll(listing);
}

/** The home keeps only the order that plays. If that is the order of `own`, the rest stays too. */
function renewed(own: Queue<Item>, tracks: Item[], index: number): Queue<Item> {
  // The home leaves out a deleted song, and another device may have removed one.
  const ids = new Set(tracks.map(({ id }) => id));
  const gone = own.entries.filter(({ item }) => !ids.has(item.id));
  const kept = own.unshuffled && gone.length < tracks.length ? removeAll(own, gone) : own;
  const { entries } = kept;
  if (
    tracks.length !== entries.length ||
    entries.some(({ item }, at) => item.id !== tracks[at]?.id)
  )
    return queueOf(tracks, index);
  entries.forEach((entry, at) => (entry.item = tracks[at] ?? entry.item));
  return { ...kept, entries: [...entries], index };
}

async function adopt(): Promise<void> {
  const home = player.current.peek()?.home ?? homeId.peek();
  const before = player.queue.peek();
  const isIdle = () => !player.isPlaying.peek() && !isUnsaved && player.queue.peek() === before;
  await saving;
  if (!home || !isIdle() || !isConfirmed.peek() || isRemote.peek()) return;
  const saved = await get<Item>(`${homePath(home)}/queue`);
  if (saved.playedAt === knownChange) return;
  const items = await entriesOf({ ...saved, home });
  // After a reload, the home may answer before the store's queue is in the player.
  const stored = before.entries[0] ? undefined : await readQueue().catch(() => undefined);
  if (!isIdle()) return;
  knownChange = saved.playedAt;
  const playing = items[saved.index ?? 0];
  if (playing && playing.kind !== "audio") return;
  const tracks = items.filter(({ kind }) => kind === "audio");
  queueHome = home;
  // A book may have gone on in an app that saves places, but no queue.
  const later = tracks.find(
    (one) =>
      (one === playing || (playing?.audiobook && one.albumId === playing.albumId)) &&
      one.positionMs &&
      Date.parse(one.playedAt ?? "") > Date.parse(saved.playedAt ?? "") + freshMs,
  );
  const own = stored ?? player.playing();
  const index = playing ? tracks.indexOf(later ?? playing) : 0;
  const seconds = ((later ?? saved).positionMs ?? 0) / 1000;
  adoptUndoably(() => take({ ...own, queue: renewed(own.queue, tracks, index), seconds }));
  if (!mayAdopt.peek()) return;
  changed = momentNow();
  keepInStore();
}

/** A failure needs no message: the next tick tries again, and the screen shows a lost connection. */
const adoptQuietly = () => void adopt().catch(() => {});

/** Whichever is newer wins: the home drops a save that is older than its own queue. */
function reconcile(): void {
  if (isUnsaved) saveQuietly();
  adoptQuietly();
}

async function begin(): Promise<void> {
  const before = changed;
  const patience = new Promise((go) => setTimeout(go, homePatienceMs));
  const found = await readQueue().catch(() => undefined);
  if (!found?.isUnsaved) mayAdopt.value = true;
  if (found && mayAdopt.peek()) await unlessOffline(patience);
  if (changed === before) {
    await restore().catch(() => {});
    // An answer of the home that is still on its way is dropped now, because the queue has changed.
    if (found && mayAdopt.peek()) adoptQuietly();
  }
  mayAdopt.value = true;
}

function onTick(ticks: number): void {
  const isHeard = player.state.peek() === "playing";
  if (isHeard) noteChange();
  // Every save carries the whole queue, so a long one is saved less often.
  const usualTicks = Math.ceil((player.queue.peek().entries.length + 1) / 200);
  if (isHeard && ticks % Math.max(usualTicks, document.hidden ? hiddenTicks : 1) === 0)
    saveQuietly();
  else if (!isHeard && !document.hidden) reconcile();
}

export function keepQueueAtHome(): void {
  let isFirst = true;
  let wasPlaying = false;
  let ticks = 0;
  effect(() => {
    void [player.queue.value, player.repeat.value, player.isPlaying.value, player.seeks.value];
    if (isFirst || isAdopting) return;
    untracked(noteChange);
    if (wasPlaying && !player.isPlaying.peek()) untracked(player.savePlace);
    wasPlaying = player.isPlaying.peek();
    clearTimeout(timer);
    timer = window.setTimeout(saveQuietly, 500);
  });
  isFirst = false;
  effect(() => void (isSignedIn.value && untracked(begin)));
  effect(() => {
    if (mayAdopt.value && homeId.value && isConfirmed.value && !isOffline.value)
      untracked(reconcile);
  });
  reconnections.subscribe(() => isUnsaved && keepInStore());
  setInterval(() => onTick((ticks += 1)), tickMs);
  document.addEventListener("visibilitychange", () => {
    if (!document.hidden) return reconcile();
    if (player.isPlaying.peek()) noteChange();
    if (isUnsaved) saveQuietly();
  });
}
