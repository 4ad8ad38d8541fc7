// Keeps and removes items, and has what is kept follow the library. Importing this starts the
// downloads. They run only while the app is open.

import { effect, untracked } from "@preact/signals";
import type { Item } from "../api/types";
import { outbox } from "../library/outbox";
import { isOffline, type ApiError } from "../requests/client";
import { childrenOf, fetchAll, fetchItem } from "../requests/library";
import { isConfirmed } from "../requests/offline";
import { tell } from "../state/notices";
import { homes, revision } from "../state/session";
import type { Keep } from "../store/database";
import { itemsOf, keeps, keepsLoaded, putKeep } from "../store/keeps";
import { dropUnused, tryAgain } from "./downloads";
import { t } from "../words/words";

/** Everything is compared with the library after this time, and at every new contact. */
const freshMs = 15 * 60_000;
const tickMs = 60_000;

/** When each keep was compared, by its item's id. */
const checkedAt = new Map<string, number>();
let isChecking = false;
let checksAgain = false;

const keepOf = (id: string) => keeps.peek().find(({ item }) => item.id === id);

async function listsBelow(item: Item): Promise<Keep["lists"]> {
  if (item.kind !== "container") return {};
  const entries = await fetchAll({ ...childrenOf(item), isFresh: true });
  const lists = { [item.id]: entries };
  for (const entry of entries) Object.assign(lists, await listsBelow(entry));
  return lists;
}

/** Stores the item as the home describes it now, unless it has been removed here meanwhile. */
async function describe(keep: Omit<Keep, "lists">, isNew = false): Promise<void> {
  const { home, id } = keep.item;
  const [waiting, before] = [outbox.peek(), keepOf(id)];
  const [item, lists] = await Promise.all([fetchItem(home, id, true), listsBelow(keep.item)]);
  if (!isNew && keepOf(id) !== before) return;
  const fresh = { ...keep, item, lists };
  const hasAllChanges = waiting.length === 0 && outbox.peek() === waiting;
  await putKeep(id, fresh, hasAllChanges ? itemsOf(fresh) : []);
  if (hasAllChanges) checkedAt.set(id, Date.now());
}

export async function keep(item: Item, quality: string): Promise<void> {
  // Firefox asks the person, and the download need not wait for the answer.
  navigator.storage?.persist?.().catch(() => {});
  await keepsLoaded;
  const number = Math.max(0, ...keeps.peek().map((one) => one.number)) + 1;
  await describe({ item, quality, number }, true);
  tryAgain();
}

export async function remove({ id }: Item): Promise<void> {
  const removed = keepOf(id);
  await putKeep(id);
  await dropUnused();
  if (removed) tryAgain();
}

/** A playlist is edited often, and asking for its length costs little. */
async function isOutdated({ item }: Keep): Promise<boolean> {
  if (Math.abs(Date.now() - (checkedAt.get(item.id) ?? -Infinity)) > freshMs) return true;
  if (!item.collection?.startsWith("playlist")) return false;
  const { title, childCount, durationMs } = await fetchItem(item.home, item.id, true);
  return title !== item.title || childCount !== item.childCount || durationMs !== item.durationMs;
}

/** A home that is still scanning, as after a restore, may yet find what it does not know. */
async function check(keep: Keep): Promise<void> {
  const home = homes.peek()?.find(({ id }) => id === keep.item.home);
  if (!homes.peek() || (home && (!home.online || home.scan.state === "scanning"))) return;
  try {
    if (await isOutdated(keep)) await describe(keep);
  } catch (error) {
    if (!["item_unknown", "item_gone", "home_unknown"].includes((error as ApiError).code)) return;
    await putKeep(keep.item.id);
    tell(
      t("“{title}” has left the library, and so it has left this device too.", {
        title: keep.item.title,
      }),
    );
  }
}

async function checkAll(): Promise<void> {
  checksAgain = true;
  if (isChecking) return;
  isChecking = true;
  await keepsLoaded;
  while (checksAgain) {
    checksAgain = false;
    for (const each of keeps.peek()) {
      if (isConfirmed.peek() && !isOffline.peek()) await check(each).catch(() => {});
    }
    await dropUnused().catch(() => {});
  }
  isChecking = false;
}

effect(() => {
  if (isOffline.value) checkedAt.clear();
  else untracked(tryAgain);
});
effect(() => {
  void [isConfirmed.value, isOffline.value, homes.value, revision.value];
  untracked(() => void checkAll());
});
setInterval(() => !document.hidden && void checkAll(), tickMs);
