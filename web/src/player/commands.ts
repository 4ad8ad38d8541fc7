// Turns what a person taps into a queue.

import { childrenOf, fetchAll, fetchFiles, fetchPage, type Listing } from "../api/library";
import type { Item } from "../api/types";
import { count } from "../lib/format";
import { tell } from "../state/notices";
import { drawSongs } from "./mix";
import * as player from "./player";
import { insert, queueOf, shuffle, shuffled } from "./queue";

/** The most tracks that one tap adds. Each costs about a kilobyte to fetch. */
const tracksMax = 2000;
/** The most that a home keeps. */
const queueMax = 10_000;
const sampleSize = 100;

const isTrack = (item: Item) => item.kind === "audio" && item.available !== false;
const isSong = (item: Item) => isTrack(item) && !item.audiobook;

/** Rises with every wish to play, so that a slow one does not replace a later one. */
let wish = 0;

async function tracksOf(listing: Listing, most = tracksMax, isWanted = isTrack): Promise<Item[]> {
  const tracks = await fetchFiles(listing, most, isWanted);
  if (tracks.length === 0) throw new Error("There is no music here that can be played now.");
  if (tracks.length === tracksMax) tell(`The first ${count(tracksMax, "track")} are queued.`);
  return tracks;
}

/** Plays the track at once, and then puts its neighbours in the list around it. */
export async function playFrom(listing: Listing, index: number, track: Item): Promise<void> {
  // Wherever a book's file is found, the rest of the book follows it.
  if (track.audiobook && track.albumId && !listing.parent) {
    return playFrom(childrenOf({ home: track.home, id: track.albumId }), 0, track);
  }
  const mine = (wish += 1);
  player.start(queueOf([track]));
  const offset = Math.max(0, index - 100);
  const items = await fetchAll(listing, listing.parent ? tracksMax : 500, offset);
  const isSame = (item?: Item) => item?.id === track.id;
  const at = isSame(items[index - offset]) ? index - offset : items.findIndex(isSame);
  if (mine !== wish || at < 0) return;
  const fits = listing.parent ? isTrack : isSong;
  const [before, after] = [items.slice(0, at).filter(fits), items.slice(at + 1).filter(fits)];
  player.edit((queue) => insert(insert(queue, before, "first"), after, "last"));
}

/** Plays all music in and below a list. `first` is its first entry, if that is known. */
export async function playAll(listing: Listing, first?: Item): Promise<void> {
  const mine = (wish += 1);
  player.prepare();
  const opening = first && isTrack(first) ? [first] : await tracksOf(listing, 1);
  if (mine !== wish) return;
  player.start(queueOf(opening));
  const rest = (await tracksOf(listing)).slice(1);
  if (mine === wish) player.edit((queue) => insert(queue, rest, "last"));
}

export function playOne(track: Item): void {
  wish += 1;
  player.start(queueOf([track]));
}

export function playItems(tracks: Item[]): void {
  wish += 1;
  player.start(queueOf(tracks));
}

/** Draws from the whole of a list that is too long to fetch. */
async function sample(listing: Listing, total: number): Promise<Item[]> {
  const offsets = shuffled(Array.from({ length: total }, (_, at) => at)).slice(0, sampleSize);
  const tracks: Item[] = [];
  while (offsets.length > 0) {
    const pages = offsets.splice(0, 20).map((offset) => fetchPage(listing, { offset, limit: 1 }));
    tracks.push(...(await Promise.all(pages)).flatMap(({ items }) => items.filter(isSong)));
  }
  if (tracks.length > 0) tell(`${count(tracks.length, "track")} were drawn at random.`);
  return tracks;
}

export async function shuffleAll(listing: Listing, total = 0): Promise<void> {
  const mine = (wish += 1);
  player.prepare();
  const drawn = total > tracksMax ? await sample(listing, total) : [];
  const tracks = drawn.length > 0 ? drawn : await tracksOf(listing, tracksMax, isSong);
  const first = Math.floor(Math.random() * tracks.length);
  if (mine === wish) player.start(shuffle(queueOf(tracks, first)));
}

/** Starts an endless queue of songs that are like the item, or of any songs for an empty id. */
export async function playMix(like: Pick<Item, "home" | "id"> | Item): Promise<void> {
  const mine = (wish += 1);
  player.prepare();
  const isOneSong = "kind" in like && like.kind === "audio";
  // The song that is playing goes on.
  if (isOneSong && player.isPlaying.value && player.current.value?.id === like.id) {
    return player.edit(({ entries, index }) => ({
      entries: entries.slice(index, index + 1),
      index: 0,
      isEndless: true,
    }));
  }
  const songs = isOneSong ? [like] : await drawSongs(like, []);
  if (songs.length === 0) throw new Error("There is no music here that can be played now.");
  if (mine === wish) player.start({ ...queueOf(songs), isEndless: true });
}

export async function enqueue(what: Item | Item[], place: "next" | "last"): Promise<void> {
  const isFiles = Array.isArray(what) || what.kind === "audio";
  const tracks = isFiles ? [what].flat() : await tracksOf(childrenOf(what));
  if (player.queue.value.entries.length + tracks.length > queueMax) {
    throw new Error(`The queue holds at most ${count(queueMax, "track")}. Clear it first.`);
  }
  player.edit((queue) => insert(queue, tracks, place));
  tell(`${count(tracks.length, "track")} added to the queue.`);
}
