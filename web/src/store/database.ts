// The one store of this browser, in IndexedDB. It belongs to one login, and is erased with it.

import { signal } from "@preact/signals";
import { deleteDB, openDB, type DBSchema, type IDBPDatabase } from "idb";
import type { Item, PlaybackPlan } from "../api/types";
import { t } from "../words/words";

/** What a person has chosen to keep. */
export interface Keep {
  item: Item;
  quality: string;
  /** The entries of the item and of each container below it, by the container's id. */
  lists: Record<string, Item[]>;
  /** Keeps are fetched and listed in this order. */
  number: number;
}

/** Describes a file whose bytes are in `parts`. */
export interface Copy {
  /** An item's id. For what belongs to the item, a space and a name follow. */
  key: string;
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
  /** Of a film made of fragments: what keeping/film_times.ts takes off their times. */
  shifts?: number[];
}

/** A change of personal data that the home has not confirmed. */
export interface Change {
  /** The API's `changeId`. The changes of one browser sort in the order in which it made them. */
  id: string;
  home: string;
  method: string;
  path: string;
  body?: unknown;
  title: string;
  /** When it was made, by this device's clock. */
  at: number;
  /** What the home's clock said at the last contact before that. */
  after: number;
}

interface Schema extends DBSchema {
  /** "owner", and what the app has shown last. */
  values: { key: string; value: unknown };
  keeps: { key: string; value: Keep };
  /** What has been changed here since the home described a kept item, by the item's id. */
  marks: { key: string; value: Partial<Item> };
  copies: { key: string; value: Copy };
  parts: { key: [key: string, number: number]; value: Blob | ArrayBuffer };
  outbox: { key: string; value: Change };
}

const name = "hearth";
const stores = ["values", "keeps", "marks", "copies", "parts", "outbox"] as const;

/** Set for good once this tab, another one or the browser has erased the store. */
export const isErased = signal(false);

async function open(): Promise<IDBPDatabase<Schema>> {
  const opened = await openDB<Schema>(name, 1, {
    upgrade: (created) => stores.forEach((store) => created.createObjectStore(store)),
    blocking() {
      opened.close();
      isErased.value = true;
    },
    terminated: () => (isErased.value = true),
  });
  return opened;
}

/** A share link's page may be shown to anybody, so it knows nothing of the store. */
const isOfLink = location.pathname.startsWith("/s/");

const opening = isOfLink ? undefined : open().catch(() => undefined);

/** Fails where the browser forbids site data. */
export async function database(): Promise<IDBPDatabase<Schema>> {
  const opened = await opening;
  if (isErased.peek()) throw new Error(t("This app's storage was erased. Load the page again."));
  if (!opened)
    throw new Error(t("This browser lets the app store nothing. Allow site data for it."));
  return opened;
}

export async function erase(): Promise<void> {
  isErased.value = true;
  if (await opening) await deleteDB(name);
}

/** What `remember` had stored when this page was opened. */
export const remembered = new Map<string, unknown>();

export const recalled: Promise<void> = database()
  .then(async (opened) => {
    const { store } = opened.transaction("values");
    const [keys, values] = await Promise.all([store.getAllKeys(), store.getAll()]);
    keys.forEach((key, at) => remembered.set(key, values[at]));
  })
  .catch(() => {});

/** Without it the next start is only slower, so a failure needs no message. */
export function remember(key: string, value: unknown): Promise<unknown> {
  return database()
    .then((opened) => opened.put("values", value, key))
    .catch(() => {});
}

/** Gives the store to a login. Returns false if it holds what another one has left. */
export async function claim(owner: string): Promise<boolean> {
  await recalled;
  if (!remembered.has("owner")) {
    remembered.set("owner", owner);
    void remember("owner", owner);
  }
  return remembered.get("owner") === owner;
}

/** Returns what tells the other tabs that a record has changed. They then call `reread`. */
export function shareChanges(topic: string, reread: (key: string) => Promise<unknown>) {
  const channel = "BroadcastChannel" in window ? new BroadcastChannel(topic) : undefined;
  channel?.addEventListener("message", ({ data }) => void reread(data as string).catch(() => {}));
  return (key: string): void => channel?.postMessage(key);
}
