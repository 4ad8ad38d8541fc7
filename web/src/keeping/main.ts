// Keeps and removes items, and has what is kept follow the library. Importing this starts the
// downloads. They run only while the app is open.

import { computed, effect, untracked } from "@preact/signals";
import type { Home, Item } from "../api/types";
import { due as dueChanges } from "../library/outbox";
import { outbox } from "../requests/answers";
import { subtitleNames } from "../player/film_copy";
import { withIndex } from "../player/film_index";
import { followHeirs } from "../player/saved_queue";
import { fetchAll } from "../requests/library";
import { isUnreached } from "../requests/offline";
import { tell } from "../state/notices";
import { homes, revision } from "../state/session";
import { allCopies, amendCopy, namesOf, partialCopy, pictureKey, wholeCopy } from "../store/copies";
import { remember, type Keep } from "../store/database";
import {
  forgetMarks,
  isKeptFile,
  itemsOf,
  keepOf,
  keeps,
  keepsLoaded,
  keptItems,
  putKeep,
} from "../store/keeps";
import { genreNames, genres } from "../store/kept_library";
import { successorOf, Survey, type Description } from "./descriptions";
import { refreshExtras, tryAgain } from "./downloads";
import { extrasOf } from "./forms";
import { updateLocks, withLostEntries, withoutLostEntries } from "./lost_entries";
import { dropUnused } from "./unused";
import { t } from "../words/words";

/** Everything is compared with the library after this time, after a scan, and at a new contact. */
const freshMs = 15 * 60_000;
const tickMs = 60_000;

let checkedAt = -Infinity;
let isChecking = false;
let checksAgain = false;

export async function keep(description: Description, quality: string): Promise<void> {
  // Firefox asks the person, and the download need not wait for the answer.
  navigator.storage?.persist?.().catch(() => {});
  await keepsLoaded;
  const number = Math.max(0, ...keeps.peek().map((one) => one.number)) + 1;
  await putKeep(description.item.id, { ...description, quality, number }, true);
  tryAgain();
  learnGenres().catch(() => {});
  await dropUnused();
}

export async function remove({ id }: Item): Promise<void> {
  await putKeep(id);
  await dropUnused();
  tryAgain();
}

export async function removeLostEntries(known: Keep): Promise<void> {
  await putKeep(known.item.id, withoutLostEntries(known));
  await dropUnused();
}

/** Lets what is stored for `former` play for `heir`, until that has copies of its own. */
async function handDown(former: Item, heir: Item): Promise<void> {
  for (const name of [former.id, ...extrasOf(former).map((extra) => extra.name)]) {
    const next = name === pictureKey(former) ? pictureKey(heir) : name.replace(former.id, heir.id);
    const copy = wholeCopy(name);
    if (copy && !namesOf(copy).includes(next))
      await amendCopy(copy, { heirs: [...(copy.heirs ?? []), next] });
  }
}

/** Returns the heirs among the files of `fresh`, by the former ids, and the ids that lead nowhere. */
async function handDownAll(known: Keep, fresh: Description) {
  const files = new Map(
    itemsOf(fresh)
      .filter(isKeptFile)
      .map((item) => [item.id, item]),
  );
  const lost = new Set<string>();
  const heirs = new Map<string, Item>();
  for (const former of itemsOf(known)) {
    const copy = wholeCopy(former.id) ?? partialCopy(former.id);
    if (!copy) continue;
    // Release 0.5 numbered subtitles as the description did that is now replaced.
    if (copy.plan && !copy.texts)
      await amendCopy(copy, { texts: subtitleNames(former, copy.plan.version) });
    const now = files.get(former.id) ?? (await successorOf(former));
    if (!now && wholeCopy(former.id)) lost.add(former.id);
    const heir = files.get(now?.id ?? "") ?? files.get(now?.cardId ?? "");
    if (heir) await handDown(former, heir);
    if (heir && heir.id !== former.id) heirs.set(former.id, heir);
  }
  return { heirs, lost };
}

async function onLost(known: Keep, isWithdrawn: boolean): Promise<void> {
  const { id, title, collection } = known.item;
  if (!isWithdrawn && collection !== "playlist") {
    if (!known.hasLeft) await putKeep(id, { ...known, hasLeft: true });
    return;
  }
  await putKeep(id);
  tell(t("“{title}” has left the library, and so it has left this device too.", { title }));
}

/** Stores the item as the home describes it now, unless it has been changed here meanwhile. */
async function follow(known: Keep, survey: Survey, home: Home | undefined): Promise<Item[]> {
  const scope = await survey.scope();
  // The home does not tell a limited person why an item is unknown, but their folders do.
  const isWithdrawn = !home || (known.scope?.some((id) => !scope.includes(id)) ?? scope.length > 0);
  const fresh = await survey.describe(
    scope.join() === known.scope?.join() ? known : { ...known, digests: {} },
  );
  const described = fresh ? itemsOf(fresh).filter(({ hasLeft }) => !hasLeft) : [];
  if (scope.length > 0) await updateLocks(known, fresh);
  if (fresh === known) return described;
  const fates = fresh && (await handDownAll(known, fresh));
  if (JSON.stringify(keepOf(known.item.id)) !== JSON.stringify(known)) return [];
  if (!fates) return onLost(known, isWithdrawn).then(() => []);
  const lists = isWithdrawn ? fresh.lists : withLostEntries(known, fresh, fates.lost);
  await putKeep(known.item.id, { ...known, ...fresh, lists });
  followHeirs(fates.heirs);
  tryAgain();
  return described;
}

/** Returns false if it has to be done again. A home that is scanning may yet find what it lacks. */
async function checkHome(id: string, due: Keep[]): Promise<boolean> {
  const home = homes.peek()?.find((one) => one.id === id);
  if (home && (!home.online || home.scan.state === "scanning")) return false;
  const [survey, waiting] = [new Survey(id), outbox.peek()];
  const hasAllChanges = () => dueChanges().length === 0 && outbox.peek() === waiting;
  let isComplete = true;
  await survey.prepare(due.flatMap(({ item, lists }) => [item.id, ...Object.keys(lists)]));
  for (const known of due) {
    const described = isUnreached()
      ? undefined
      : await follow(known, survey, home).catch(() => undefined);
    if (described && hasAllChanges()) await forgetMarks(described);
    else isComplete = false;
  }
  return isComplete;
}

/** Names that the home has been asked about since the page was loaded. */
const askedGenres = new Set<string>();

/** Fetches the ids of the genres when a kept song has a new one. */
async function learnGenres(): Promise<void> {
  const known = new Set(genres.peek().map(({ home, title }) => home + title.toLowerCase()));
  const songs = [...keptItems.peek().values()].filter(({ kind }) => kind === "audio");
  const names = new Set(songs.flatMap((song) => genreNames(song).map((name) => song.home + name)));
  if ([...names].every((name) => known.has(name) || askedGenres.has(name))) return;
  const ask = (home: string) => fetchAll({ home, view: "genres", isFresh: true });
  const all = await Promise.all([...new Set(songs.map(({ home }) => home))].map(ask));
  names.forEach((name) => askedGenres.add(name));
  genres.value = all.flat().filter(({ home, title }) => names.has(home + title.toLowerCase()));
  await remember("genres", genres.peek());
}

async function checkDue(): Promise<void> {
  const isFull = Math.abs(Date.now() - checkedAt) > freshMs;
  if (isFull) checkedAt = Date.now();
  // Playlists and favourites are edited often.
  const due = keeps
    .peek()
    .filter(({ item }) => isFull || /^(playlist|view)/.test(item.collection ?? ""));
  for (const home of new Set(due.map(({ item }) => item.home))) {
    const isDone = await checkHome(
      home,
      due.filter(({ item }) => item.home === home),
    ).catch(() => false);
    if (isFull && !isDone) checkedAt = -Infinity;
  }
  await learnGenres().catch(() => {});
  if (isFull) await refreshExtras();
  await dropUnused();
}

async function checkAll(): Promise<void> {
  checksAgain = true;
  if (isChecking) return;
  isChecking = true;
  await keepsLoaded;
  while (checksAgain && !isUnreached() && homes.peek() && !document.hidden) {
    checksAgain = false;
    await checkDue().catch(() => {});
  }
  isChecking = false;
}

const isReached = computed(() => !isUnreached());

effect(() => {
  void homes.value;
  checkedAt = -Infinity;
  if (isReached.value) untracked(tryAgain);
});
effect(() => {
  void [isReached.value, homes.value, revision.value];
  untracked(() => void checkAll());
});
setInterval(() => void checkAll(), tickMs);
document.addEventListener("visibilitychange", () => void checkAll());

// Films that release 0.5 has kept get their index before anybody taps them.
void keepsLoaded.then(async () => {
  for (const copy of [...allCopies().values()].filter(({ plan }) => plan)) await withIndex(copy);
});
