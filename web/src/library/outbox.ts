// Changes of personal data wait here until the home has them. They are sent in order, each with an
// id, so that it takes effect once, and with its age, so that the home undoes no later change.

import { computed, effect } from "@preact/signals";
import type { Item } from "../api/types";
import { inOneTab } from "../browser/locks";
import { stored } from "../browser/storage";
import { noteTaken, outbox, subjectOf } from "../requests/answers";
import { isOffline, send, withQuery, type ApiError } from "../requests/client";
import { ageOf, momentNow } from "../requests/clock";
import { homePath } from "../requests/library";
import { isConfirmed, unlessOffline } from "../requests/offline";
import { pauseUntilNews } from "../requests/silence";
import { complain } from "../state/notices";
import { homes, revision } from "../state/session";
import {
  isClosed,
  reconnections,
  shareChanges,
  withStore,
  type Change,
  type Moment,
} from "../store/database";
import { keeps, keptItems } from "../store/keeps";
import { t } from "../words/words";

const retryMs = 10_000;
/** With their pauses, these take the ten seconds after which a person is owed an explanation. */
const attemptsMax = 5;
/** A hidden page saves once a minute, and a book may play at 2.5 times its speed. */
const playedOnMsMax = 180_000;

/** Who waits for the first attempt at a change, by the change's id. */
const callers = new Map<string, (refusal?: ApiError) => void>();
/** What the store does not have yet, by the change's id. Nothing stands for a removal. */
const unstored = new Map<string, Change | undefined>();
/** The items whose changes wait for the library to find them, or their heirs. */
const awaited = new Set<string>();
let lastOrder = 0;
let isSending = false;
let lastAttempt = Promise.resolve();
let timer: number | undefined;

function randomHex(bytes: number): string {
  const values = [...crypto.getRandomValues(new Uint8Array(bytes))];
  return values.map((value) => value.toString(16).padStart(2, "0")).join("");
}

/** For a change that does not wait here. */
export const randomChangeId = (): string => randomHex(16);

const device = stored.get("device") ?? randomHex(8);
stored.set("device", device);

/** The ids rise even if the clock is set back. */
function nextId(): string {
  const waiting = parseInt(outbox.peek().slice(-1)[0]?.id.slice(16, 28) ?? "0", 16);
  lastOrder = Math.max(Date.now(), lastOrder + 1, waiting + 1);
  return device + lastOrder.toString(16).padStart(12, "0") + randomHex(2);
}

function show(known: Change[]): void {
  const added = [...unstored.values()].flatMap((change) => change ?? []);
  const all = known.filter(({ id }) => !unstored.has(id)).concat(added);
  all.sort((one, other) => (one.id < other.id ? -1 : 1));
  const idsOf = (changes: Change[]) => changes.map(({ id }) => id).join();
  if (idsOf(all) !== idsOf(outbox.peek())) outbox.value = all;
}

/** Stores this page's changes, and reads those of other pages. A failure leaves them in memory. */
async function synchronise(): Promise<void> {
  let written: [string, Change | undefined][] = [];
  const all = await withStore(async (opened) => {
    written = [...unstored];
    const { store, done } = opened.transaction("outbox", "readwrite");
    const writes = written.map(([id, change]) =>
      change ? store.put(change, id) : store.delete(id),
    );
    return (await Promise.all([store.getAll(), done, ...writes]))[0];
  }).catch(() => undefined);
  if (!all) return;
  for (const [id, change] of written) if (unstored.get(id) === change) unstored.delete(id);
  if (written.length > 0) announce("");
  const ids = new Set(all.map(({ id }) => id));
  for (const one of outbox.peek()) if (!ids.has(one.id) && !unstored.has(one.id)) noteTaken(one);
  show(all);
  // Another tab may have sent a change for which somebody waits here.
  for (const [id, settle] of callers) if (!outbox.peek().some((one) => one.id === id)) settle();
}

/** Some versions of Safari never open the store, and changes must leave without it. */
const synchroniseSoon = () =>
  Promise.race([synchronise(), new Promise((go) => setTimeout(go, 3000))]);

/** The tab that has made a change sends it, unless it is closed first. */
const announce = shareChanges("outbox", () => synchronise().then(retryLater));

function store(added: Change | undefined, removed: Change[]): Promise<void> {
  removed.forEach(({ id }) => unstored.set(id, undefined));
  if (added) unstored.set(added.id, added);
  show(outbox.peek());
  return synchronise();
}

/** Whether the home refuses the change itself, and not its sender or the way that it came. */
const isRefusal = ({ status, code }: ApiError) =>
  [400, 404, 409, 410, 413, 422, 501].includes(status) || code === "not_allowed";

const isMark = ({ path }: Change) => path.startsWith("items/");

/** The home may be between a file and its successor, or be scanning after a restore. */
const mayReturn = (change: Change, { code }: ApiError) =>
  isMark(change) &&
  ["item_gone", "item_unknown"].includes(code) &&
  (keptItems.peek().has(subjectOf(change)) ||
    homes.peek()?.some(({ scan }) => scan.state === "scanning"));

/** Returns the reason why the change must wait, if it must. */
async function deliver(change: Change, isLate: boolean): Promise<ApiError | undefined> {
  const { id, home, method, path, body, title } = change;
  const query = { changeId: id, ageMs: isLate ? ageOf(change) : undefined };
  const url = withQuery(`${homePath(home)}/${path}`, query);
  const error = await send<Item | undefined>(method, url, body).then(
    (answer) => void noteTaken(change, answer),
    (reason: ApiError) => reason,
  );
  if (error && !isRefusal(error)) return error;
  if (error && mayReturn(change, error)) return void awaited.add(subjectOf(change));
  void store(undefined, [change]);
  const caller = callers.get(id);
  if (error && method === "DELETE" && error.code === "item_changed")
    error.message = t("“{title}” was not deleted, because it has been changed on another device.", {
      title,
    });
  else if (error && !caller)
    error.message = `${t("A change to “{title}” could not be saved.", { title })} ${error.message}`;
  if (error && !caller) complain(error.message);
  caller?.(error);
  return undefined;
}

const maySend = computed(() => isConfirmed.value && !isOffline.value);

/** The changes that wait only for a contact. */
export const due = (): Change[] =>
  outbox.peek().filter((change) => !awaited.has(subjectOf(change)));

function retryLater(): void {
  clearTimeout(timer);
  if (due().length > 0)
    timer = window.setTimeout(() => void (document.hidden ? retryLater() : flush()), retryMs);
}

/** A home that fails holds back only its own changes. */
async function sendAll(obstacles: Map<string, ApiError>, fresh?: Change): Promise<void> {
  const next = () => due().find(({ home }) => !obstacles.has(home));
  let wasLate = false;
  for (let change = next(); change && maySend.peek(); change = next()) {
    const hasCaller = callers.has(change.id);
    const obstacle = await deliver(change, change.id !== fresh?.id);
    if (obstacle) obstacles.set(change.home, obstacle);
    else wasLate ||= !hasCaller && !awaited.has(subjectOf(change));
  }
  // The home may have overruled a change that had to wait.
  if (wasLate) revision.value += 1;
}

/** `fresh` was made just now. If it is alone, it leaves at once, because the page may be closing. */
async function sendDue(fresh?: Change): Promise<void> {
  isSending = true;
  const obstacles = new Map<string, ApiError>();
  if (fresh && due().length === 1) await sendAll(obstacles, fresh);
  // Two tabs that send the same changes could mix up their order.
  while (maySend.peek() && due().some(({ home }) => !obstacles.has(home))) {
    await inOneTab("outbox", async () => {
      await synchroniseSoon();
      await sendAll(obstacles);
      await synchroniseSoon();
    });
  }
  for (const { id, home } of outbox.peek()) callers.get(id)?.(obstacles.get(home));
  isSending = false;
  retryLater();
}

/** Starts to send what is due, unless that is under way. It settles when that attempt is over. */
function flush(fresh?: Change): Promise<void> {
  if (!isSending && maySend.peek()) lastAttempt = sendDue(fresh);
  return lastAttempt;
}

/** Tries at once to send what waits, and says whether the home now has everything. */
export async function emptyOutbox(): Promise<boolean> {
  await synchroniseSoon();
  // An attempt that is under way may have given up already.
  await unlessOffline(lastAttempt.then(() => flush()));
  return outbox.peek().length === 0;
}

/** Such a position replaces the one before. The home's history needs the place before a jump. */
function playsOn(...changes: Change[]): boolean {
  const [from = 0, to = 0] = changes.map(({ body }) => (body as Partial<Item>)?.positionMs);
  return from > 0 && to >= from && to < from + playedOnMsMax;
}

/** Entries that were edited again at the same revision have both edits. The home takes only one. */
function editsAgain(...changes: Change[]): boolean {
  const [first, second] = changes.map(({ body }) => (body as Partial<Item>)?.revision);
  return first !== undefined && first === second;
}

/**
 * Settles when the home has the change, or when it is clear that the change must wait. It fails if
 * the home refuses, and otherwise gives the change's id. `isAsked`: a person has asked for it, and
 * is told of a full disk as a refusal.
 */
export async function submit(
  { home, title }: Pick<Item, "home" | "title">,
  [method, path]: [method: string, path: string],
  body?: unknown,
  isAsked = true,
  madeAt?: Moment,
): Promise<string> {
  const change = { id: nextId(), home, method, path, body, title, ...(madeAt ?? momentNow()) };
  const replaced = outbox
    .peek()
    .filter((one) => one.path === path)
    .filter((one) => (isMark(one) && playsOn(one, change)) || editsAgain(one, change));
  replaced.forEach((one) => callers.get(one.id)?.());
  const written = store(change, replaced);
  const attempt = new Promise<ApiError | undefined>((settle) => callers.set(change.id, settle));
  void flush(madeAt ? undefined : change);
  const error = isConfirmed.peek() ? await unlessOffline(attempt) : undefined;
  callers.delete(change.id);
  if (outbox.peek().some(({ id }) => id === change.id)) await written;
  if (!error || (!isRefusal(error) && !(isAsked && error.status === 507))) return change.id;
  void store(undefined, [change]);
  throw error;
}

/** Submits a change of an item's marks. */
export const record = (
  item: Pick<Item, "home" | "id" | "title">,
  [method, what]: [method: string, what: string],
  body?: unknown,
  isAsked = true,
): Promise<string> => submit(item, [method, `items/${item.id}/${what}`], body, isAsked);

/** Posts a change whose answer is needed, and which therefore cannot wait in the outbox. */
export async function postOnce<T>(path: string, body: unknown, changeId = randomChangeId()) {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await send<T>("POST", withQuery(path, { changeId }), body);
    } catch (error) {
      if (!(error as ApiError).isPassing || attempt === attemptsMax) throw error;
    }
    await pauseUntilNews(1000 * attempt);
  }
}

effect(() => {
  void [maySend.value, reconnections.value, homes.value, keeps.value];
  awaited.clear();
  void synchronise().then(() => flush());
});
effect(() => {
  if (outbox.value.some(({ path }) => /^playlists|(favourite|rating)$/.test(path)))
    import("./waiting_lists").catch(() => {});
});
effect(() => {
  if (!isClosed.value || isConfirmed.value) return;
  unstored.clear();
  outbox.value = [];
});
