// The store of one person in this browser, in IndexedDB: docs/dev/formats/browser_store.md.

import { signal } from "@preact/signals";
import { deleteDB, wrap, type DBSchema, type IDBPDatabase } from "idb";
import type { Item, PlaybackPlan } from "../api/types";
import { stored } from "../browser/storage";
import { t } from "../words/words";

/** What a person has chosen to keep. */
export interface Keep {
  item: Item;
  quality: string;
  /** The entries of the item and of each container below it, by the container's id. */
  lists: Record<string, Item[]>;
  /** Keeps are fetched and listed in this order. */
  number: number;
  /** The home's digests of the item and of those containers, by their ids. */
  digests?: Record<string, string[]>;
  /** The ids of the top folders that a person or a guest saw. The owner has none here. */
  scope?: string[];
  /** The library has lost the item, and has no successor for it so far. */
  hasLeft?: boolean;
}

/** Describes a file whose bytes are in `parts`. */
export interface Copy {
  /** Its name, and for a successor " #" and a number. See copies.ts. */
  key: string;
  /** The names under which it also plays, until those have a copy of their own. */
  heirs?: string[];
  /** The person may no longer see its item, so it stays but does not play. */
  isLocked?: boolean;
  /** Which conversion it is. */
  form: string;
  /** Changes when the library describes another file. */
  original: string;
  /** Of the download, which resumes only in the same version. */
  version: string;
  type: string;
  size: number;
  parts: number;
  /** How much is here. Only a whole file has 1. */
  share: number;
  /** Of a film. */
  plan?: PlaybackPlan;
  /** Of a film: the names of its subtitles, in the order by which the plan numbers them. */
  texts?: string[];
  /** Of a film made of segments: the timestamp at which it begins. */
  timelineStartMs?: number;
  /** Release 0.5 took so many ticks off each track, in all parts or in the first `shiftedParts`. */
  shifts?: number[];
  shiftedParts?: number;
  /** The size of the part numbered -1, which player/film_index.ts puts in front of such a film. */
  indexSize?: number;
}

/** When something was done here. requests/clock.ts makes and reads it. */
export interface Moment {
  /** By this device's clock. */
  at: number;
  /** What the home's clock said at the last contact before that. */
  after: number;
  /** How far the home's clock was ahead of this device's at that contact. */
  offset?: number;
}

/** A change of personal data that the home has not confirmed. */
export interface Change extends Moment {
  /** The API's `changeId`. The changes of one browser sort in the order in which it made them. */
  id: string;
  home: string;
  method: string;
  path: string;
  body?: unknown;
  title: string;
}

interface Schema extends DBSchema {
  /** Its owner, the queue, and what the app has shown last. */
  values: { key: string; value: unknown };
  keeps: { key: string; value: Keep };
  /** What has been changed here since the home described a kept item, by the item's id. */
  marks: { key: string; value: Partial<Item> };
  copies: { key: string; value: Copy };
  parts: { key: [key: string, number: number]; value: Blob | ArrayBuffer };
  outbox: { key: string; value: Change };
}

type Database = IDBPDatabase<Schema>;

const name = stored.get("store") ?? "hearth";
const stores = ["values", "keeps", "marks", "copies", "parts", "outbox"] as const;
const reopenMs = 3000;

/** Set for good once the store has been erased, or has turned out to be another person's. */
export const isClosed = signal(false);
/** Rises when a lost connection is back. The blobs that came through the old one may be dead. */
export const reconnections = signal(0);

let connection: Promise<Database> | undefined;
let wasOpen = false;
let timer: number | undefined;
let frame: HTMLIFrameElement | undefined;

/** Once WebKit has lost its storage process, only a new document gets a connection. */
function factoryOfNewFrame(): IDBFactory {
  frame?.remove();
  frame = document.head.appendChild(document.createElement("iframe"));
  const inner = frame.contentWindow as typeof window;
  // idb recognises these with `instanceof`.
  for (const kind of ["IDBRequest", "IDBDatabase", "IDBTransaction", "IDBObjectStore"] as const)
    Object.setPrototypeOf(inner[kind].prototype, window[kind].prototype);
  return inner.indexedDB;
}

async function open(factory: IDBFactory): Promise<Database> {
  const request = factory.open(name, 1);
  request.onupgradeneeded = () => {
    if (!wasOpen) return stores.forEach((store) => request.result.createObjectStore(store));
    request.transaction?.abort();
    isClosed.value = true;
  };
  const opened = (await wrap(request)) as unknown as Database;
  opened.onversionchange = () => {
    opened.close();
    isClosed.value = true;
  };
  opened.onclose = testConnection;
  if (wasOpen) reconnections.value += 1;
  wasOpen = true;
  return opened;
}

function testConnection(): void {
  withStore((opened) => opened.count("values")).catch(() => {});
}

const closedError = () => new Error(t("This app's storage was erased. Load the page again."));

/** Whether an error of the store means "try later". */
export const isStoreAway = (error: unknown): boolean =>
  ["InvalidStateError", "UnknownError", "AbortError"].includes((error as Error | null)?.name ?? "");

async function connected<T>(work: (opened: Database) => Promise<T>): Promise<T> {
  if (isClosed.peek()) throw closedError();
  const used = (connection ??= open(indexedDB));
  try {
    return await work(await used);
  } catch (error) {
    const isAlive = () =>
      used
        .then((opened) => opened.count("values"))
        .then(
          () => true,
          () => false,
        );
    if (!isStoreAway(error) || (await isAlive()) || isClosed.peek()) throw error;
    if (connection === used) {
      connection = open(indexedDB).catch(() => open(factoryOfNewFrame()));
      clearTimeout(timer);
      connection.catch(() => (timer = window.setTimeout(testConnection, reopenMs)));
    }
    return work(await connection);
  }
}

/** What `remember` had stored when this page was opened. */
export const remembered = new Map<string, unknown>();

async function recall(opened: Database): Promise<boolean> {
  const { store } = opened.transaction("values");
  const [keys, values] = await Promise.all([store.getAllKeys(), store.getAll()]);
  keys.forEach((key, at) => remembered.set(key, values[at]));
  return true;
}

/** A share link's page may be shown to anybody, so it knows nothing of the store. */
const isOfLink = location.pathname.startsWith("/s/");

/** Settles with whether there is a store. A browser may forbid site data. */
export const recalled: Promise<boolean> = isOfLink
  ? Promise.resolve(false)
  : connected(recall).catch(() => false);

/** Nothing is written while it is open whose store this is. */
let claimed: Promise<unknown> = recalled;

/** Runs `work`, and once more if the connection was lost, as iOS loses it in the background. */
export async function withStore<T>(work: (opened: Database) => Promise<T>): Promise<T> {
  if (!(await claimed.then(() => recalled)))
    throw new Error(t("This browser lets the app store nothing. Allow site data for it."));
  const result = await connected(work);
  if (isClosed.peek()) throw closedError();
  return result;
}

/** Without it the next start is only slower, so a failure needs no message. */
export function remember(key: string, value: unknown): Promise<unknown> {
  return withStore((opened) => opened.put("values", value, key)).catch(() => {});
}

const deleteStore = (which: string) =>
  deleteDB(which).catch(() => wrap(factoryOfNewFrame().deleteDatabase(which)));

export async function erase(): Promise<void> {
  isClosed.value = true;
  remembered.clear();
  stored.set("ahead", "");
  if (await recalled) await deleteStore(name);
}

/** Whether anything would be lost with the store. */
export const holdsAnything = (): Promise<boolean> =>
  connected(async (opened) => !!((await opened.count("keeps")) || (await opened.count("outbox"))));

const readLocked = () => stored.table<{ name: string; login: string }>("locked-stores");

/** The stores that wait for other persons, by their `user`. */
export const lockedStores = signal(readLocked());

export async function eraseLocked(user: string): Promise<void> {
  const locked = readLocked()[user];
  if (locked) await deleteStore(locked.name);
  stored.setEntry("locked-stores", user);
  lockedStores.value = readLocked();
}

async function giveTo(login: string, user: string): Promise<boolean> {
  if (!(await recalled)) return true;
  const owner = remembered.get("owner") as string | undefined;
  const ownersUser = (remembered.get("user") as string | undefined) ?? owner;
  const waiting = readLocked()[user];
  if (owner ? owner === login || ownersUser === user : !waiting) {
    for (const [key, value] of Object.entries({ owner: login, user })) {
      if (remembered.get(key) !== value) void remember(key, value);
      remembered.set(key, value);
    }
    return true;
  }
  const isNeeded = holdsAnything().catch(() => true);
  isClosed.value = true;
  remembered.clear();
  if (ownersUser && (await isNeeded))
    stored.setEntry("locked-stores", ownersUser, { name, login: owner });
  else await erase().catch(() => {});
  // Another tab may have been here first.
  if ((stored.get("store") ?? name) === name)
    stored.set("store", waiting?.name ?? `hearth-${user}-${login}`);
  stored.setEntry("locked-stores", user);
  return false;
}

/**
 * Gives the store to a login of `user`. If it is another person's, it is locked away instead. That
 * returns false, and the next page opens a store of this person's own.
 */
export const claim = (login: string, user: string): Promise<boolean> =>
  (claimed = giveTo(login, user));

/** Returns what tells the other tabs that a record has changed. They then call `reread`. */
export function shareChanges(topic: string, reread: (key: string) => Promise<unknown>) {
  const channel = "BroadcastChannel" in window ? new BroadcastChannel(topic) : undefined;
  channel?.addEventListener("message", ({ data }) => void reread(data as string).catch(() => {}));
  return (key: string): void => channel?.postMessage(key);
}
