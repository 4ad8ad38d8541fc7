// The files on this device. Each is stored in parts, so that a download can resume, and is played
// from a blob URL. Whole files are known without waiting, because a tap must start them at once.

import { signal } from "@preact/signals";
import type { Item } from "../api/types";
import { database, isErased, shareChanges, type Copy } from "./database";
import { t } from "../words/words";

export const copies = signal<ReadonlyMap<string, Copy>>(new Map());

const wholeFiles = new Map<string, { blob: Blob; url?: string }>();

const partsOf = (key: string) => IDBKeyRange.bound([key, 0], [key, Infinity]);

export const originalOf = ({ size, durationMs }: Item): string => `${size} ${durationMs}`;

/** The songs of an album share one picture. */
export const pictureKey = ({ kind, albumId, id }: Item): string =>
  `${(kind === "audio" && albumId) || id} picture`;

/** The URL of a whole file. An empty one stands for a file that the home does not have. */
export function copyUrl(key: string): string | undefined {
  const file = copies.value.has(key) ? wholeFiles.get(key) : undefined;
  return file?.blob.size ? (file.url ??= URL.createObjectURL(file.blob)) : undefined;
}

/** The item's song or film, if all of it is here and the home has no other file by now. */
export function copyOf(item: Item): (Copy & { url: string }) | undefined {
  const copy = copies.value.get(item.id);
  const url = copy?.original === originalOf(item) && copyUrl(item.id);
  return url ? { ...copy, url } : undefined;
}

function forget(key: string): void {
  const url = wholeFiles.get(key)?.url;
  if (url) URL.revokeObjectURL(url);
  wholeFiles.delete(key);
}

/** Reads the records anew. A file that has lost a part counts as absent. */
export async function rereadCopies(key?: string): Promise<void> {
  const transaction = (await database()).transaction(["copies", "parts"]);
  const stored = await transaction.objectStore("copies").getAll(key);
  const partsOfEach = await Promise.all(
    stored.map((copy) => transaction.objectStore("parts").getAll(partsOf(copy.key))),
  );
  const all = new Map(copies.peek());
  const known = key === undefined ? undefined : all.get(key);
  if (known && JSON.stringify(known) === JSON.stringify(stored[0])) return;
  if (known) forget(known.key);
  if (known) all.delete(known.key);
  stored.forEach((copy, at) => {
    const blob = new Blob(partsOfEach[at], { type: copy.type });
    if (blob.size !== copy.size) return;
    all.set(copy.key, copy);
    if (copy.share === 1 && !wholeFiles.has(copy.key)) wholeFiles.set(copy.key, { blob });
  });
  if (!isErased.peek()) copies.value = all;
}

const announce = shareChanges("copies", rereadCopies);

export const copiesLoaded: Promise<void> = rereadCopies().catch(() => {});

isErased.subscribe((isGone) => {
  if (!isGone) return;
  [...wholeFiles.keys()].forEach(forget);
  copies.value = new Map();
});

async function writePart(copy: Copy, grown: Copy, part: Blob | ArrayBuffer): Promise<void> {
  const { key } = copy;
  const transaction = (await database()).transaction(["copies", "parts"], "readwrite");
  const [facts, parts] = [transaction.objectStore("copies"), transaction.objectStore("parts")];
  // A request that fails tells the cause, and its transaction then says only that it has aborted.
  transaction.done.catch(() => {});
  if (copy.parts === 0) await parts.delete(partsOf(key));
  else if (JSON.stringify(await facts.get(key)) !== JSON.stringify(copy))
    throw new TypeError(t("Another tab is fetching this file."));
  await parts.put(part, [key, copy.parts]);
  await facts.put(grown, key);
  await transaction.done;
}

/** Adds a part to `copy`, which has none at the start of a file, and returns what it has become. */
export async function appendPart(copy: Copy, part: Blob, share: number): Promise<Copy> {
  const { key } = copy;
  const grown = { ...copy, size: copy.size + part.size, parts: copy.parts + 1, share };
  await writePart(copy, grown, part).catch(async (error: Error) => {
    // In a private window, WebKit has its store in memory, and refuses blobs.
    if (error.name !== "UnknownError") throw error;
    await writePart(copy, grown, await part.arrayBuffer());
  });
  if (share === 1) {
    await rereadCopies(key);
    announce(key);
  } else {
    forget(key);
    copies.value = new Map(copies.peek()).set(key, grown);
  }
  return grown;
}

export async function dropCopy(key: string): Promise<void> {
  const transaction = (await database()).transaction(["copies", "parts"], "readwrite");
  await Promise.all([
    transaction.objectStore("copies").delete(key),
    transaction.objectStore("parts").delete(partsOf(key)),
    transaction.done,
  ]);
  await rereadCopies(key);
  announce(key);
}

/** Whether the browser can still read the file at `url`. If not, the file is dropped. */
export async function checkCopy(url: string): Promise<boolean> {
  const [key, file] = [...wholeFiles].find(([, each]) => each.url === url) ?? [];
  if (!key || !file) return false;
  try {
    const parts = await (await database()).getAll("parts", partsOf(key));
    await Promise.all(
      [file.blob, ...parts].map((part) => new Blob([part]).slice(-1).arrayBuffer()),
    );
    return true;
  } catch {
    await dropCopy(key).catch(() => forget(key));
    return false;
  }
}
