// The one way to the home: every request of the app and every URL of media passes through here.
// A failed request to the API becomes an ApiError whose message can be shown to a person.

import { signal } from "@preact/signals";
import { stored } from "../browser/storage";
import type { Item, PlaybackPlan, Problem } from "../api/types";
import { isFromHome } from "../api/sender";
import { noteContact } from "./clock";
import {
  doubt,
  doubtLater,
  isSilent,
  noteAnswer,
  noteRetryAfter,
  onReturn,
  pingPatienceMs,
  takeTurn,
} from "./silence";
import { closeWifi, routed, wakeWifi, untilWifiCloses } from "./wifi";
import { homeWords, t } from "../words/words";

export class ApiError extends Error {
  /** `status` is 0 if the home has not answered, whatever a proxy or a portal has said. */
  constructor(
    message: string,
    readonly status: number,
    readonly code = "",
  ) {
    super(message);
  }

  /** Whether the same request is likely to succeed once the connection is back. */
  get isPassing(): boolean {
    return [0, 502, 503, 504].includes(this.status) && this.code !== "item_unavailable";
  }
}

/** Whether the home says that it does not have what was asked for. */
export const isGone = (error: unknown): boolean =>
  error instanceof ApiError && [404, 410].includes(error.status);

/** Counts the requests that were refused for want of a login. */
export const refusals = signal(0);

/** Counts the revocations that the home could not yet record on all of its disks. */
export const unrecorded = signal(0);

/** Whether the home is out of reach. state/session.ts decides that. */
export const isOffline = signal(false);

/** Whether a proxy with a login of its own, such as Authelia, turns this browser away. */
export const wantsProxyLogin = signal(false);

function noteSender(response?: Response): void {
  const isTurnedAway =
    response?.type === "opaqueredirect" || /^40[13]$/.test(`${response?.status}`);
  wantsProxyLogin.value = !!response && isTurnedAway && !isFromHome(response);
}

const patienceMs = 30_000;
/** A home that was only frozen answers its old requests within this time of its return. */
const leftOverMs = 2000;

/** Changes with every sign-in. All tabs of a browser share it, as they share the login's cookie. */
const signInAtLoad = stored.get("sign-in");

export function announceSignIn(): void {
  stored.set("sign-in", `${Date.now()}`);
}

const remedies: Record<string, string> = {
  account_suspended: t(
    "The account of this device or of the home is suspended. Contact the server's operator.",
  ),
  capability_invalid: t("The address of this file is no longer valid. Load the page again."),
  converter_missing: t("The home cannot convert this file. Install FFmpeg on the home's computer."),
  home_offline: t("The home is offline. Check that its computer is on and connected."),
  home_outdated: t("The home runs an older Hearth, which cannot do this. Upgrade it."),
  item_gone: t("This has been removed from the library."),
  item_unavailable: t("The drive that holds this file is not connected. Reconnect it at the home."),
  item_unknown: t("This is not in the library. It may have been removed, or it is not shared."),
  not_convertible: t("The home could not convert this file. Download it for another player."),
};

/** From Android 17 on, an app without this permission cannot reach the local network. */
export const withNearbyHint = (text: string): string =>
  navigator.userAgent.includes("Android")
    ? `${text} ${t("In Android's settings, allow this browser to find “Nearby devices”.")}`
    : text;

export function unreachable(): ApiError {
  if (wantsProxyLogin.peek())
    return new ApiError(t("The proxy in front of Hearth wants you to sign in."), 0);
  // Only the LAN address is not a secure context.
  const silence = isSecureContext
    ? t("Hearth does not answer. Check your connection, and that the home's computer is on.")
    : withNearbyHint(
        t(
          "Hearth does not answer. Check that you are in the home's network, and that the home's computer is on.",
        ),
      );
  return new ApiError(
    navigator.onLine ? silence : t("This device is offline. Connect it to a network."),
    0,
  );
}

/** The home words its advice for a terminal. */
function forApp(text: string): string {
  return homeWords(text)
    .replace("use `hearth play`", "choose something to play")
    .replace("name one of `hearth renderer ls` with --on", "choose one under “Play on …”")
    .replace(/`(hearth [^`]*)`/g, "“$1”");
}

export function sentence(text: string): string {
  const capital = forApp(text).replace(
    /^[a-z]+(?=[ ,]|: )/,
    (word) => word[0]?.toUpperCase() + word.slice(1),
  );
  return /[.!?⟧]$/.test(capital) ? capital : `${capital}.`;
}

export async function problemOf(response: Response): Promise<ApiError> {
  const problem = (await response.json().catch(() => ({}))) as Partial<Problem>;
  const detail =
    problem.detail ??
    t("The server answered with error {status}. Try again.", { status: response.status });
  const code = problem.code ?? "";
  const text = remedies[code] ?? sentence(detail);
  const where = text.includes("“hearth ")
    ? ` ${t("Type commands on the computer that runs Hearth.")}`
    : "";
  return new ApiError(text + where, response.status, code);
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

interface Options {
  method?: string;
  body?: unknown;
  /** Sent as it is, in place of a JSON body. */
  file?: Blob;
  headers?: Record<string, string>;
  /** How long to wait for the answer to begin. */
  patienceMs?: number;
  /** Makes it a long poll, which this signal ends. Its slowness raises no doubt. */
  waitsUntil?: AbortSignal;
}

/**
 * Without the cookie it gets a connection of its own, and waits for no library and no disk. But a
 * proxy with a login of its own lets nothing pass without its cookie.
 */
async function ping(credentials: RequestCredentials = "omit"): Promise<boolean> {
  const abort = new AbortController();
  const timer = setTimeout(() => abort.abort(), pingPatienceMs);
  const options = {
    cache: "no-store",
    credentials,
    redirect: "manual",
    signal: abort.signal,
  } as const;
  const response = await fetch("/healthz", options).catch(() => undefined);
  clearTimeout(timer);
  if (response) noteRetryAfter(response);
  if (response && isFromHome(response)) return true;
  if (response && response.status < 500 && credentials === "omit") return ping("same-origin");
  noteSender(response);
  return false;
}

/** Every answer passes here, so that no other code ever sees the status of a proxy's. */
function ofHome(response: Response | undefined): Response {
  if (response) noteRetryAfter(response);
  if (response) noteSender(response);
  if (response && isFromHome(response)) {
    noteAnswer();
    return response;
  }
  void doubt(ping);
  response?.body?.cancel().catch(() => {});
  if (!response || response.status >= 500 || wantsProxyLogin.peek()) throw unreachable();
  const { status } = response;
  throw new ApiError(
    t("A proxy or the network answers in Hearth's place, with status {status}.", { status }),
    0,
  );
}

/** A question that is left over from a silence is asked again, as its connection may be dead. */
async function fetchPatiently(url: string, init: RequestInit, waitMs: number): Promise<Response> {
  if (isSilent.peek() && !(await takeTurn())) throw unreachable();
  const abort = new AbortController();
  let timer = setTimeout(() => abort.abort(), waitMs);
  let asksAgain = false;
  const stop = () => abort.abort();
  init.signal?.addEventListener("abort", stop);
  const stopDoubting = init.signal ? undefined : doubtLater(ping);
  const stopWatching = onReturn(() => {
    if (init.method) return;
    asksAgain = true;
    clearTimeout(timer);
    timer = setTimeout(() => abort.abort(), leftOverMs);
  });
  const response = await fetch(url, { ...init, signal: abort.signal }).catch(() => undefined);
  stopWatching();
  stopDoubting?.();
  clearTimeout(timer);
  init.signal?.removeEventListener("abort", stop);
  if (init.signal?.aborted) throw unreachable();
  if (!response && asksAgain) return fetchPatiently(url, init, waitMs);
  return ofHome(response);
}

export async function request(path: string, options: Options = {}): Promise<Response> {
  // What this tab holds, such as its queue, must not be saved for whoever has signed in since.
  if (stored.get("sign-in") !== signInAtLoad && !path.startsWith("/shared/")) {
    location.reload();
    throw new ApiError(t("This browser has signed in again."), 401);
  }
  const body = options.body === undefined ? undefined : JSON.stringify(options.body);
  const pageKey = stored.get("page-key");
  const init = {
    method: options.method,
    // The home never redirects, and a proxy's way to its login page would fail like a dead line.
    redirect: "manual" as const,
    signal: options.waitsUntil,
    body: options.file ?? body,
    // A change made while the tab closes must still arrive. Browsers allow that up to 64 KiB.
    keepalive: document.hidden && body !== undefined && body.length < 60_000,
    headers: {
      "Hearth-Page": "1",
      ...(pageKey && { "Hearth-Page-Key": pageKey }),
      ...(body && { "Content-Type": "application/json" }),
      ...options.headers,
    },
  };
  const response = await fetchPatiently(`/api/v1${path}`, init, options.patienceMs ?? patienceMs);
  noteContact(response);
  if (response.headers.has("Hearth-Unrecorded")) unrecorded.value += 1;
  if (response.ok || response.status === 304) return response;
  if (response.status === 401 && !path.startsWith("/session")) refusals.value += 1;
  throw await problemOf(response);
}

export async function answer<T>(response: Response): Promise<T> {
  if (response.status === 204) return undefined as T;
  return (await response.json().catch(() => Promise.reject(unreachable()))) as T;
}

export async function get<T>(path: string): Promise<T> {
  return answer<T>(await request(path));
}

const answersKept = 24;
const lastAnswers = new Map<string, { etag: string; value: unknown }>();

/** As `get`, but the home sends no body if its last answer still holds. Do not change the result. */
export async function getAgain<T>(path: string): Promise<T> {
  const last = lastAnswers.get(path);
  const response = await request(path, { headers: last && { "If-None-Match": last.etag } });
  const value = last && response.status === 304 ? (last.value as T) : await answer<T>(response);
  const etag = response.headers.get("ETag");
  lastAnswers.delete(path);
  if (etag) lastAnswers.set(path, { etag, value });
  const [oldest = ""] = lastAnswers.keys();
  if (lastAnswers.size > answersKept) lastAnswers.delete(oldest);
  return value;
}

export async function send<T = unknown>(method: string, path: string, body?: unknown): Promise<T> {
  return answer<T>(await request(path, { method, body }));
}

export type Query = Record<string, string | number | boolean | undefined>;

export function withQuery(url: string, query: Query): string {
  const text = Object.entries(query)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${encodeURIComponent(value)}`))
    .join("&");
  return text ? `${url}${url.includes("?") ? "&" : "?"}${text}` : url;
}

/** Follows the cursors of a list whose pages hold their entries in `field`. */
export async function getAll<T>(path: string, field: string): Promise<T[]> {
  const found: T[] = [];
  let cursor: string | undefined;
  do {
    const page = await get<Record<string, unknown>>(withQuery(path, { limit: 500, cursor }));
    found.push(...(page[field] as T[]));
    cursor = page.next as string | undefined;
  } while (cursor);
  return found;
}

type Media = "media" | "transcode" | "zip" | "lyrics" | "thumbnail" | "art" | "poster" | "backdrop";

/** The URL of an item's file, or of what belongs to it, if the item has that. */
export function urlOf(item: Item, media: Media, query: Query = {}): string | undefined {
  const url = item[`${media}Url`];
  return url && withQuery(url, query);
}

/** The URL of a film's file or HLS playlist. hls.js fetches the segments by itself. */
export function filmUrl(plan: PlaybackPlan): string {
  return plan.url;
}

export function subtitlesUrl(plan: PlaybackPlan): string | undefined {
  return plan.subtitles?.url;
}

async function fetchInTurn(url: string, options?: RequestInit): Promise<Response> {
  if (isSilent.peek() && !(await takeTurn())) throw unreachable();
  const stopDoubting = doubtLater(ping);
  const response = await fetch(url, options)
    .finally(stopDoubting)
    .catch((error: unknown) => {
      if (options?.signal?.aborted) throw error;
      return undefined;
    });
  return ofHome(response);
}

/** Fetches a URL of media, which carries its own permission. Its status is the home's. */
export async function fetchMedia(url: string, options?: RequestInit): Promise<Response> {
  await wakeWifi(url);
  const onWifi = routed(url);
  if (onWifi === url)
    return url.startsWith(`${location.origin}/`) ? fetchInTurn(url, options) : fetch(url, options);
  const signal = untilWifiCloses(options?.signal);
  return fetch(onWifi, { ...options, signal }).catch(() => {
    if (!signal.aborted) closeWifi();
    return fetchInTurn(url, options);
  });
}
