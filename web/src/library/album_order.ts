// The order of a photo album. The home shows an album's first picture as its cover, so a chosen
// cover stands in front, and the order of time holds for the photos behind it.

import type { Item } from "../api/types";

/** A photo without a date comes last. */
const timeOf = ({ takenAt }: Item) => (takenAt ? Date.parse(takenAt) : Number.MAX_SAFE_INTEGER);

/** Cameras number the photos that they take within one second. */
const names = new Intl.Collator("en", { numeric: true });

export const byTime = (photos: Item[]): Item[] =>
  [...photos].sort((a, b) => timeOf(a) - timeOf(b) || names.compare(a.title, b.title));

/** A missing photo may have lost its date. */
function isInTime(photos: Item[]): boolean {
  const times = photos.filter(({ takenAt }) => takenAt).map(timeOf);
  return times.every((time, at) => time >= (times[at - 1] ?? time));
}

/** Puts each of `added` before the first later photo, and moves none of `photos`. */
function merged(photos: Item[], added: Item[]): Item[] {
  const waiting = byTime(added);
  const before = (photo: Item) => {
    const later = waiting.findIndex((one) => timeOf(one) >= timeOf(photo));
    return photo.missing ? [] : waiting.splice(0, later < 0 ? waiting.length : later);
  };
  return [...photos.flatMap((photo) => [...before(photo), photo]), ...waiting];
}

/** New photos take their places in time. In an album that was ordered by hand, they come last. */
export function withPhotos(album: Item[], added: Item[]): Item[] {
  if (isInTime(album)) return merged(album, added);
  const rest = album.slice(1);
  if (isInTime(rest)) return [...album.slice(0, 1), ...merged(rest, added)];
  return [...album, ...byTime(added)];
}

/** The former cover returns to its place in time, unless the album was ordered by hand. */
export function withCover(album: Item[], cover: Item): Item[] {
  const others = album.filter(({ id }) => id !== cover.id);
  const rest = others.slice(1);
  const isFormerCover = !isInTime(others) && isInTime(rest);
  return [cover, ...(isFormerCover ? merged(rest, others.slice(0, 1)) : others)];
}

/** Puts the photos of `moved` before `next`, or at the end. */
export function withMoved(album: Item[], moved: Item[], next?: Item): Item[] {
  const ids = new Set(moved.map(({ id }) => id));
  const isMoved = ({ id }: Item) => ids.has(id);
  const found = album.findIndex(({ id }) => id === next?.id);
  const at = found < 0 ? album.length : found;
  const staying = (some: Item[]) => some.filter((one) => !isMoved(one));
  return [...staying(album.slice(0, at)), ...album.filter(isMoved), ...staying(album.slice(at))];
}
