// Changes of the account's personal data: favourites, playlists, play counts and positions.

import { signal } from "@preact/signals";
import { send } from "../api/client";
import { childrenOf, fetchAll, homePath, linkSecret } from "../api/library";
import type { Item } from "../api/types";
import { revision } from "../state/session";

/** The marks set on this page. They are newer than those of items fetched before. */
const marks = signal<Record<string, boolean>>({});

const itemPath = (item: Item) => `${homePath(item.home)}/items/${item.id}`;

export function isFavourite(item: Item): boolean {
  return marks.value[item.id] ?? item.favouriteAt !== undefined;
}

export async function toggleFavourite(item: Item): Promise<void> {
  const wanted = !isFavourite(item);
  await send(wanted ? "PUT" : "DELETE", `${itemPath(item)}/favourite`);
  marks.value = { ...marks.value, [item.id]: wanted };
  revision.value += 1;
}

/** Call this when marks have changed in another way, so that the home's are shown. */
export function rereadMarks(): void {
  marks.value = {};
  revision.value += 1;
}

/** Sends a change of the playlist `id`, or of the home's playlists if it is empty. */
export async function changePlaylist(home: string, method: string, id: string, body?: unknown) {
  await send(method, `${homePath(home)}/playlists${id && `/${id}`}`, body);
  revision.value += 1;
}

/** Moves the entry at `from` to `to`, or removes it. Missing entries stay by being sent along. */
export async function moveEntry(playlist: Item, entry: Item, from: number, to?: number) {
  const items = (await fetchAll(childrenOf(playlist))).map(({ id }) => id);
  if (items[from] !== entry.id) {
    revision.value += 1;
    throw new Error("The playlist was changed elsewhere. Look at it again, then repeat this.");
  }
  items.splice(from, 1);
  if (to !== undefined) items.splice(to, 0, entry.id);
  await changePlaylist(playlist.home, "PUT", `${playlist.id}/items`, { items });
}

// These two run in the background during playback, which reports a lost connection itself.

export function countPlay(item: Item): void {
  if (!linkSecret) send("POST", `${itemPath(item)}/plays`).catch(() => {});
}

export function savePosition(item: Item, seconds: number): void {
  const body = { positionMs: Math.round(seconds * 1000) };
  if (!linkSecret) send("PUT", `${itemPath(item)}/position`, body).catch(() => {});
}
