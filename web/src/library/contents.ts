// Finds out what can be played in a container, so that nothing is offered that cannot work.

import { isOffline } from "../requests/client";
import { childrenOf, fetchPage, fetchQueue, linkSecret } from "../requests/library";
import { isHere } from "../requests/offline";
import type { Item } from "../api/types";
import { t } from "../words/words";

export interface Contents {
  hasMusic: boolean;
  /** Photos and clips, as opposed to covers and posters. */
  hasSlides: boolean;
}

const searchedFoldersMax = 12;
/** The home may need long to find no music in a large tree of photos, and a menu waits for it. */
const homePatienceMs = 1500;

export const isPlayable = (item: Item) =>
  !item.missing && ((item.available !== false && !isOffline.value) || isHere(item));

/** Whether the person can have the home draw a mix, or change a playlist. */
export const mayAskHome = (): boolean => !linkSecret && !isOffline.value;

/** Why an item that is in the library cannot play now. */
export function obstacleOf(item: Item): string | undefined {
  if (item.missing || isPlayable(item)) return undefined;
  return item.available === false ? t("Drive not connected") : t("Not on this device");
}

/** How many more photos and clips than other files there are among the entries of one folder. */
function surplusOfSlides(items: Item[]): number {
  const isOnlyPictures = items.every(({ kind, role }) => kind === "image" || role === "clip");
  const weigh = ({ kind, role, takenAt }: Item) => {
    if (kind === "image") return takenAt || isOnlyPictures ? 1 : 0;
    if (kind === "container" || role === "motion") return 0;
    return role === "clip" ? 1 : -1;
  };
  return items.filter(isPlayable).reduce((sum, item) => sum + weigh(item), 0);
}

/** What the item's own fields say, if they say enough. */
export function knownContents(item: Item): Contents | undefined {
  const { kind, collection = "" } = item;
  if (item.photoAlbum) return { hasMusic: false, hasSlides: !!item.childCount };
  const hasMusic = kind === "audio" || ["album", "artist", "genre"].includes(collection);
  if (kind === "container" && ["", "playlist", "playlistFile"].includes(collection)) return;
  return { hasMusic: hasMusic && isPlayable(item), hasSlides: collection === "month" };
}

/** Whether the home finds music anywhere below the container in time. It refuses if there is none. */
function homeFindsMusic(container: Item): Promise<boolean> {
  const found = fetchQueue(childrenOf(container), { kind: "audio", limit: 1 }).then(
    ({ items }) => items.some(isPlayable),
    () => false,
  );
  return Promise.race([found, new Promise<false>((end) => setTimeout(end, homePatienceMs, false))]);
}

/** Of a large tree only the beginning is read. If that has other files, the home is asked. */
export async function searchContents(container: Item, firstPage?: Item[]): Promise<Contents> {
  const waiting = [container];
  const surpluses: number[] = [];
  let hasOtherFiles = false;
  let hasLongFolder = false;
  while (surpluses.length < searchedFoldersMax) {
    const folder = waiting.shift();
    if (!folder) break;
    const known = folder === container ? firstPage : undefined;
    const items = known ?? (await fetchPage(childrenOf(folder), { limit: 100 })).items;
    surpluses.push(surplusOfSlides(items));
    if (items.some((item) => item.kind === "audio" && isPlayable(item)))
      return { hasMusic: true, hasSlides: (surpluses[0] ?? 0) > 0 };
    const folders = items.filter(({ kind }) => kind === "container");
    hasOtherFiles ||= items.some((item) => item.kind !== "container" && !item.missing);
    // The order alternates, so that neither a wide tree nor a deep branch uses up the search.
    waiting.splice(surpluses.length % 2 === 1 ? 0 : waiting.length, 0, ...folders);
    hasLongFolder ||= items.length >= 100;
    // Tracks may follow a whole page of missing entries.
    if (items.length >= 100 && items.every(({ missing }) => missing)) return unknownContents;
  }
  const hasSlides = surpluses.reduce((sum, one) => sum + one, 0) > 0;
  if (waiting.length === 0 && !hasLongFolder) return { hasMusic: false, hasSlides };
  return { hasMusic: !hasOtherFiles || (await homeFindsMusic(container)), hasSlides };
}

/** If the search fails, Play is offered, and explains its own failure. */
export const unknownContents: Contents = { hasMusic: true, hasSlides: false };

/** The video of a Live Photo plays with its photo. */
export const isSlide = (item: Item) =>
  isPlayable(item) &&
  !item.shotId &&
  (item.kind === "image" || (item.kind === "video" && item.role !== "motion"));
