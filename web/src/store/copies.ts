// The files on this device. Each is stored in parts, so that a download can resume, and is opened
// as a blob URL when it is first needed.
//
// A file's name is its item's id. For what belongs to the item, a space and a word follow. A name
// has several copies while a successor is fetched, and the newest whole one plays.

import { signal, type Signal } from "@preact/signals";
import type { Item } from "../api/types";
import { isClosed, reconnections, shareChanges, withStore, type Copy } from "./database";
import { t } from "../words/words";

const byKey = new Map<string, Copy>();
const keysByName = new Map<string, string[]>();
/** A failed read deletes nothing. Such a copy counts as absent until the store is opened again. */
const unreadable = new Set<string>();
const opened = new Map<
  string,
  { done: Promise<string | undefined>; blob?: Blob; url: Signal<string | undefined> }
>();

/** The maps are too large to be copied at each change, so their readers depend on this. */
const changes = signal(0);
/** Rises when a whole copy may have been lost. */
export const losses = signal(0);

const partsOf = (key: string, first = -1) => IDBKeyRange.bound([key, first], [key, Infinity]);
export const nameOf = ({ key }: Copy): string => key.split(" #")[0] ?? "";
const numberOf = ({ key }: Copy) => Number(key.split(" #")[1] ?? 0);
export const namesOf = (copy: Copy): string[] => [nameOf(copy), ...(copy.heirs ?? [])];

export const originalOf = ({ size, durationMs }: Item): string => `${size} ${durationMs}`;

/** Whether the copy is of the file that the library has now. */
export const isCurrent = (copy: Copy, item: Item): boolean =>
  nameOf(copy) === item.id && copy.original === originalOf(item);

/** The songs of an album share one picture. */
export const pictureKey = ({ kind, albumId, id }: Item): string =>
  `${(kind === "audio" && albumId) || id} picture`;

export function allCopies(): ReadonlyMap<string, Copy> {
  void changes.value;
  return byKey;
}

/** The newest first, and inherited ones last. */
function copiesNamed(name: string): Copy[] {
  const all = allCopies();
  const keys = keysByName.get(name) ?? [];
  if (keys.length < 2) return keys.map((key) => all.get(key) as Copy);
  const rank = (copy: Copy) => (nameOf(copy) === name ? numberOf(copy) : -1);
  return keys.flatMap((key) => all.get(key) ?? []).sort((one, other) => rank(other) - rank(one));
}

export const wholeCopy = (name: string): Copy | undefined =>
  copiesNamed(name).find(({ key, share }) => share === 1 && !unreadable.has(key));

/** The download that is under way, or was interrupted. */
export function partialCopy(name: string): Copy | undefined {
  const [newest] = copiesNamed(name);
  return newest && newest.share < 1 ? newest : undefined;
}

/** Whether `copy` plays under this name, will do so, or would if it could be read. */
export function isNeededAs(name: string, copy: Copy): boolean {
  const all = copiesNamed(name);
  const whole = wholeCopy(name);
  return !whole || all.indexOf(copy) <= all.indexOf(whole);
}

/** The key for a new download, which leaves every whole copy alone. */
export function nextKey(name: string): string {
  const [newest] = copiesNamed(name);
  if (!newest || nameOf(newest) !== name) return name;
  return newest.share < 1 ? newest.key : `${name} #${numberOf(newest) + 1}`;
}

export const isLocked = ({ id }: Item): boolean => !!wholeCopy(id)?.isLocked;

/** The song or film to play. It may be of an earlier file, whose successor is not whole yet. */
export const copyOf = (item: Item): Copy | undefined =>
  isLocked(item) ? undefined : wholeCopy(item.id);

/** Where a copy begins in its track, in seconds. Only the rest of a long track begins after 0. */
export const startOfRest = ({ form }: Copy): number =>
  Number(new URLSearchParams(form).get("startMs")) / 1000;

/** A copy that has the track from `seconds` to its end. */
export function restOf(item: Item, seconds: number): Copy | undefined {
  const copy = wholeCopy(`${item.id} rest`);
  return copy && !isLocked(item) && startOfRest(copy) <= seconds ? copy : undefined;
}

function close(key: string): void {
  const url = opened.get(key)?.url.peek();
  if (url) URL.revokeObjectURL(url);
  opened.delete(key);
}

function note(key: string, copy: Copy | undefined): void {
  const known = byKey.get(key);
  if (known) {
    for (const name of namesOf(known))
      keysByName.set(name, keysByName.get(name)?.filter((one) => one !== key) ?? []);
    if (known.size !== copy?.size) close(key);
    else if (known.indexSize !== copy.indexSize) opened.delete(key);
    if (!copy) unreadable.delete(key);
    byKey.delete(key);
  }
  if (!copy) return;
  byKey.set(key, copy);
  for (const name of namesOf(copy)) keysByName.set(name, [...(keysByName.get(name) ?? []), key]);
}

function tellChange(isLoss: boolean): void {
  if (isLoss) losses.value = losses.peek() + 1;
  changes.value = changes.peek() + 1;
}

/** Reads the records anew: all, or those of one name. */
export async function rereadCopies(name?: string): Promise<void> {
  const range = name === undefined ? undefined : IDBKeyRange.bound(name, `${name} #~`);
  const found = await withStore((store) => store.getAll("copies", range));
  const lost = new Set(
    name === undefined ? byKey.keys() : keysByName.get(name)?.filter((key) => range?.includes(key)),
  );
  for (const copy of found) {
    lost.delete(copy.key);
    note(copy.key, copy);
  }
  lost.forEach((key) => note(key, undefined));
  tellChange(lost.size > 0);
}

const announce = shareChanges("copies", rereadCopies);

export const copiesLoaded: Promise<void> = rereadCopies().catch(() => {});

reconnections.subscribe((count) => {
  if (count === 0) return;
  // The old URLs are not revoked, because what plays from one may still be able to go on.
  opened.clear();
  unreadable.clear();
  rereadCopies().catch(() => {});
});

isClosed.subscribe((isGone) => {
  if (!isGone) return;
  [...byKey.keys()].forEach((key) => note(key, undefined));
  tellChange(true);
});

export const readParts = ({ key, indexSize }: Copy): Promise<(Blob | ArrayBuffer)[]> =>
  withStore((store) => store.getAll("parts", partsOf(key, indexSize ? -1 : 0)));

function giveUp(key: string): undefined {
  close(key);
  unreadable.add(key);
  tellChange(true);
}

/** Settles with the blob URL of a whole copy, or with nothing if that cannot be read. */
export function openCopy(copy: Copy): Promise<string | undefined> {
  const { key, type, size, indexSize = 0 } = copy;
  const known = opened.get(key);
  if (known) return known.done;
  const url = signal<string | undefined>(undefined);
  const done: Promise<string | undefined> = readParts(copy).then(
    (parts) => {
      const blob = new Blob(parts, { type });
      if (blob.size !== size + indexSize) return giveUp(key);
      opened.set(key, { done, blob, url });
      return (url.value = URL.createObjectURL(blob));
    },
    () => giveUp(key),
  );
  opened.set(key, { done, url });
  return done;
}

export const openedUrl = ({ key }: Copy): string | undefined => opened.get(key)?.url.peek();

/** The URL of a picture. It is empty while the store opens it. */
export function copyUrl(name: string): string | undefined {
  const copy = wholeCopy(name);
  if (!copy?.size) return undefined;
  void openCopy(copy);
  return opened.get(copy.key)?.url.value ?? "";
}

/** What a stream takes for a copy. Unlike a blob URL, it outlasts the store's connection. */
export const addressOf = ({ key }: Copy): string => `kept:${key}`;
export const isCopyAddress = (url: string): boolean => url.startsWith("kept:");
const copyAt = (address: string) => byKey.get(address.slice("kept:".length));

/** Any other URL is returned as it is. */
export async function openAddress(address: string): Promise<string> {
  if (!isCopyAddress(address)) return address;
  const copy = copyAt(address);
  return (copy && (await openCopy(copy))) ?? Promise.reject(new TypeError(address));
}

/** Whether the file at `url` can still be read. If not, the next try opens it anew or does without. */
export async function checkCopy(url: string): Promise<boolean> {
  const copy =
    copyAt(url) ?? byKey.get([...opened].find(([, one]) => one.url.peek() === url)?.[0] ?? "");
  if (!copy) return false;
  const blob = opened.get(copy.key)?.blob;
  const touch = (part: Blob | ArrayBuffer) => new Blob([part]).slice(-1).arrayBuffer();
  const works = (read: Promise<unknown>) =>
    read.then(
      () => true,
      () => false,
    );
  if (!(await works(readParts(copy).then((parts) => Promise.all(parts.map(touch))))))
    giveUp(copy.key);
  else if (blob && (await works(touch(blob)))) return true;
  close(copy.key);
  return false;
}

async function write(
  copy: Copy,
  changed: Partial<Copy>,
  part?: [number, Blob | ArrayBuffer],
): Promise<Copy> {
  const { key } = copy;
  const written = await withStore(async (store) => {
    const transaction = store.transaction(["copies", "parts"], "readwrite");
    const [facts, parts] = [transaction.objectStore("copies"), transaction.objectStore("parts")];
    // A request that fails tells the cause, and its transaction then says only that it has aborted.
    transaction.done.catch(() => {});
    const last = await facts.get(key);
    const isNew = copy.parts === 0;
    const isSame = (["size", "form", "version"] as const).every((one) => last?.[one] === copy[one]);
    if (isNew ? last?.share === 1 : !isSame)
      throw new TypeError(t("Another tab is fetching this file."));
    if (isNew) await parts.delete(partsOf(key));
    if (part) await parts.put(part[1], [key, part[0]]);
    const next = { ...copy, ...(!isNew && last), ...changed };
    await facts.put(next, key);
    await transaction.done;
    return next;
  });
  note(key, written);
  tellChange(false);
  announce(nameOf(copy));
  return written;
}

/** Changes the record of a copy, stores a part under its number, and returns the new record. */
export function amendCopy(
  copy: Copy,
  changed: Partial<Copy>,
  part?: [number, Blob],
): Promise<Copy> {
  return write(copy, changed, part).catch(async (error: Error) => {
    // In a private window, WebKit has its store in memory, and refuses blobs.
    if (error.name !== "UnknownError" || !part) throw error;
    return write(copy, changed, [part[0], await part[1].arrayBuffer()]);
  });
}

/** Adds a part to `copy`, which has none at the start of a file, and returns what it has become. */
export const appendPart = (copy: Copy, part: Blob, share: number): Promise<Copy> =>
  amendCopy(copy, { size: copy.size + part.size, parts: copy.parts + 1, share }, [
    copy.parts,
    part,
  ]);

export async function dropCopy(copy: Copy): Promise<void> {
  await withStore((store) => {
    const transaction = store.transaction(["copies", "parts"], "readwrite");
    return Promise.all([
      transaction.objectStore("copies").delete(copy.key),
      transaction.objectStore("parts").delete(partsOf(copy.key)),
      transaction.done,
    ]);
  });
  note(copy.key, undefined);
  tellChange(true);
  announce(nameOf(copy));
}
