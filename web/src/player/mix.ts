// Keeps an endless queue filled with songs that are like its last one.

import { effect, untracked } from "@preact/signals";
import { ApiError } from "../requests/client";
import { fetchAll, mixOf } from "../requests/library";
import type { Item } from "../api/types";
import { complain } from "../state/notices";
import * as player from "./output";
import { insert, removeAll, type Queue } from "../play_rules/queue";

const drawnSongs = 100;
/** A TV gets more at a time, because it plays on while the phone sleeps. */
const addedSongs = () => (player.isRemote.value ? drawnSongs : 15);
/** More songs are fetched when only so many are left. */
const songsLeftMin = () => (player.isRemote.value ? 50 : 3);
const playedSongsMax = 500;

/** Prefers similar songs that are not in `heard`, then any that are not, and then repeats. */
export async function drawSongs(like: Pick<Item, "home" | "id">, heard: Item[]): Promise<Item[]> {
  const ids = new Set(heard.map(({ id }) => id));
  let songs: Item[] = [];
  for (const id of [like.id, ""]) {
    songs = await fetchAll(mixOf({ home: like.home, id }), drawnSongs);
    const fresh = songs.filter((song) => !ids.has(song.id));
    if (fresh.length > 0) return fresh.slice(0, addedSongs());
  }
  return songs.slice(0, addedSongs());
}

function extended(queue: Queue<Item>, songs: Item[]): Queue<Item> {
  const old = queue.entries.slice(0, Math.max(0, queue.index - playedSongsMax));
  return removeAll(insert(queue, songs, "last"), old);
}

let isDrawing = false;

/** After a lost connection, the next track tries again. */
async function extend({ entries }: Queue<Item>): Promise<void> {
  const last = entries[entries.length - 1];
  if (!last || isDrawing) return;
  isDrawing = true;
  const heard = entries.map(({ item }) => item);
  const songs = await drawSongs(last.item, heard).catch((error: unknown) => {
    if (!(error instanceof ApiError && error.isPassing)) complain(error);
    return [];
  });
  // A TV's queue may have been replaced by the time that the songs get there.
  const isSameMix = (queue: Queue<Item>) => queue.isEndless && queue.entries.includes(last);
  if (songs.length > 0 && isSameMix(player.queue.peek()))
    await player
      .edit((queue) => (isSameMix(queue) ? extended(queue, songs) : queue))
      .catch(complain);
  isDrawing = false;
}

export function keepMixFilled(): void {
  effect(() => {
    const queue = player.queue.value;
    const isShort = queue.entries.length - queue.index <= songsLeftMin();
    if (queue.isEndless && isShort) untracked(() => void extend(queue));
  });
}
