// Tells a home that does not answer from one that is busy with a slow request. A request that takes
// long raises a doubt, and only a second question, which costs the home nothing, settles it.

import { signal } from "@preact/signals";

/** Whether the home, or the way to it, has stopped answering. It is asked again and again then. */
export const isSilent = signal(false);

/** Together they stay below the ten seconds after which a person is owed an explanation. */
const doubtMs = 2000;
export const pingPatienceMs = 6000;

/** During a silence, all calls of the page share one turn in this time, and up to half as much. */
const turnMs = 1000;
/** A call whose turn would come later than this fails instead. */
const turnWaitMs = 3000;
const retryAfterMaxS = 120;

type Ping = () => Promise<boolean>;

let answers = 0;
let isAsking = false;
let [nextTurnAt, quietUntil] = [0, 0];

export function noteAnswer(): void {
  answers += 1;
  isSilent.value = false;
}

/** Notes the answer's Retry-After. It holds for tries that nobody has tapped for. */
export function noteRetryAfter({ status, headers }: Response): void {
  const value = headers.get("Retry-After");
  if (status !== 503 || !value) return;
  const seconds =
    Number(value) || (Date.parse(value) - Date.parse(headers.get("Date") ?? "")) / 1000;
  if (seconds > 0) quietUntil = performance.now() + 1000 * Math.min(seconds, retryAfterMaxS);
}

export const quietMs = (): number => Math.max(0, quietUntil - performance.now());

/**
 * Every phone of a region finds the same servers silent, and must not flood them as they return.
 * Settles with whether a call may be made. Without a network, a call reaches nobody anyway.
 */
export async function takeTurn(): Promise<boolean> {
  if (!isSilent.peek() || !navigator.onLine) return true;
  const waitMs = Math.max(nextTurnAt - performance.now(), quietMs());
  const hasTurn = waitMs <= turnWaitMs;
  if (hasTurn) nextTurnAt = performance.now() + waitMs + turnMs * (1 + Math.random() / 2);
  let stop = (): void => {};
  await new Promise<void>((go) => {
    stop = onReturn(go);
    setTimeout(go, Math.min(waitMs, turnWaitMs));
  });
  stop();
  return hasTurn || !isSilent.peek();
}

/** Settles after `ms`, or sooner when the page shows or the device finds a network. */
export function pauseUntilNews(ms?: number): Promise<void> {
  const listeners = new AbortController();
  const { signal } = listeners;
  return new Promise<void>((go) => {
    if (ms !== undefined) setTimeout(go, ms);
    addEventListener("online", () => go(), { signal });
    document.addEventListener("visibilitychange", () => document.hidden || go(), { signal });
    signal.onabort = onReturn(go);
  }).then(() => listeners.abort());
}

/** Pings until the home has answered anything. A hidden page pings only on a new network. */
export async function doubt(ping: Ping): Promise<void> {
  if (isAsking) return;
  isAsking = true;
  for (const known = answers; answers === known;) {
    if ((await takeTurn()) && (await ping())) noteAnswer();
    if (answers !== known) break;
    isSilent.value = true;
    await pauseUntilNews(document.hidden ? undefined : doubtMs);
  }
  isAsking = false;
}

/** Doubts the home if it answers nothing for a while from now on. Returns what cancels that. */
export function doubtLater(ping: Ping): () => void {
  const known = answers;
  const timer = setTimeout(() => answers === known && void doubt(ping), doubtMs);
  return () => clearTimeout(timer);
}

/** Calls `then` whenever the home answers again after a silence. Returns what ends that. */
export function onReturn(then: () => void): () => void {
  let wasSilent = false;
  return isSilent.subscribe((now) => {
    if (wasSilent && !now) then();
    wasSilent = now;
  });
}
