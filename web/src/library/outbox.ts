// Plays, positions and marks wait here until the home has them. They are sent in order, each with
// an id and its age, so the home counts a play once and lets the later of two changes win.

import { computed, effect, signal } from "@preact/signals";
import type { Item } from "../api/types";
import { stored } from "../browser/storage";
import { homeClock, isOffline, send, withQuery, type ApiError } from "../requests/client";
import { homePath } from "../requests/library";
import { isConfirmed, unlessOffline } from "../requests/offline";
import { complain } from "../state/notices";
import { database, isErased, recalled, type Change } from "../store/database";
import { t } from "../words/words";

export const outbox = signal<Change[]>([]);
/** Rises when changes that had to wait have reached the home, which may have overruled them. */
export const lateDeliveries = signal(0);

const retryMs = 10_000;
/** The most that the API takes, which is 49 days. */
const ageMaxMs = 2 ** 32 - 1;
/** The home's clock is told in whole seconds. */
const clockStepMs = 2000;

/** Who waits for the first attempt at a change, by the change's id. */
const callers = new Map<string, (refusal?: ApiError) => void>();
let lastOrder = 0;
let isSending = false;
let timer: number | undefined;

function randomHex(bytes: number): string {
  const values = [...crypto.getRandomValues(new Uint8Array(bytes))];
  return values.map((value) => value.toString(16).padStart(2, "0")).join("");
}

const device = stored.get("device") ?? randomHex(8);
stored.set("device", device);

/** The ids rise even if the clock is set back. */
function nextId(): string {
  const waiting = parseInt(outbox.peek().slice(-1)[0]?.id.slice(16, 28) ?? "0", 16);
  lastOrder = Math.max(Date.now(), lastOrder + 1, waiting + 1);
  return device + lastOrder.toString(16).padStart(12, "0") + randomHex(2);
}

/** A clock that has been set forward since cannot date a change before the last contact. */
function ageOf({ at, after }: Change): number {
  const most = Math.min(homeClock.now() - after + clockStepMs, ageMaxMs);
  return Math.round(Math.max(0, Math.min(Date.now() - at, most)));
}

/** Without a store, changes wait for as long as the page is open. */
function store(added: Change | undefined, removed: Change[]): void {
  const ids = removed.map(({ id }) => id);
  outbox.value = outbox
    .peek()
    .filter(({ id }) => !ids.includes(id))
    .concat(added ?? []);
  database()
    .then((opened) => {
      const { store, done } = opened.transaction("outbox", "readwrite");
      return Promise.all([
        added && store.put(added, added.id),
        ...ids.map((id) => store.delete(id)),
        done,
      ]);
    })
    .catch(() => {});
}

const mayPass = ({ status }: ApiError) =>
  status === 0 || [401, 408, 429].includes(status) || (status >= 500 && status !== 501);

/** Returns the reason why the change must wait, if it must. */
async function deliver(change: Change, isLate: boolean): Promise<ApiError | undefined> {
  const { id, home, method, path, body, title } = change;
  const query = { changeId: id, ageMs: isLate ? ageOf(change) : undefined };
  const error = await send(method, withQuery(`${homePath(home)}/${path}`, query), body).then(
    () => undefined,
    (reason: ApiError) => reason,
  );
  if (error && mayPass(error)) return error;
  store(undefined, [change]);
  const caller = callers.get(id);
  if (error && !caller)
    complain(`${t("A change to “{title}” could not be saved.", { title })} ${error.message}`);
  caller?.(error);
  return undefined;
}

const maySend = computed(() => isConfirmed.value && !isOffline.value);

/** A home that fails holds back only its own changes. `fresh` was made just now. */
async function flush(fresh?: Change): Promise<void> {
  if (isSending || !maySend.peek()) return;
  isSending = true;
  clearTimeout(timer);
  const obstacles = new Map<string, ApiError>();
  const next = () => outbox.peek().find(({ home }) => !obstacles.has(home));
  let wasLate = false;
  for (let change = next(); change && maySend.peek(); change = next()) {
    const hasCaller = callers.has(change.id);
    const obstacle = await deliver(change, change !== fresh);
    if (obstacle) obstacles.set(change.home, obstacle);
    else wasLate ||= !hasCaller;
  }
  for (const { id, home } of outbox.peek()) callers.get(id)?.(obstacles.get(home));
  isSending = false;
  if (outbox.peek().length > 0) timer = window.setTimeout(() => void flush(), retryMs);
  if (wasLate) lateDeliveries.value += 1;
}

/**
 * Settles when the home has the change, or when it is clear that the change must wait. It fails if
 * the home refuses. `isAsked`: a person has asked for it, and is told of a full disk as a refusal.
 */
export async function record(
  { id, home, title }: Item,
  [method, what]: [method: string, what: string],
  body?: unknown,
  isAsked = true,
): Promise<void> {
  const path = `items/${id}/${what}`;
  const times = { at: Date.now(), after: homeClock.lastContact() };
  const change = { id: nextId(), home, method, path, body, title, ...times };
  const replaced = what === "position" ? outbox.peek().filter((one) => one.path === path) : [];
  replaced.forEach((one) => callers.get(one.id)?.());
  store(change, replaced);
  const attempt = new Promise<ApiError | undefined>((settle) => callers.set(change.id, settle));
  void flush(change);
  const error = isConfirmed.peek() ? await unlessOffline(attempt) : undefined;
  callers.delete(change.id);
  if (!error || (mayPass(error) && !(isAsked && error.status === 507))) return;
  store(undefined, [change]);
  throw error;
}

/** Takes over what earlier pages have left. If another tab sends it too, the ids tell the home. */
const loaded = recalled
  .then(database)
  .then(async (opened) => {
    const left = await opened.getAll("outbox");
    const known = outbox.peek();
    if (isErased.peek()) return;
    outbox.value = [...left.filter(({ id }) => !known.some((one) => one.id === id)), ...known];
  })
  .catch(() => {});

effect(() => void (maySend.value && loaded.then(() => flush())));
effect(() => void (isErased.value && !isConfirmed.value && (outbox.value = [])));
