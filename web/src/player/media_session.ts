// Lock screens, headsets and media keys control the player through the Media Session API.

import { effect, signal } from "@preact/signals";
import { pictureUrl } from "../api/library";
import type { Item } from "../api/types";
import * as player from "./player";

/** The film on the screen. While there is one, the browser's own handlers control it. */
export const film = signal<Item | undefined>(undefined);

const handlers: Partial<Record<MediaSessionAction, MediaSessionActionHandler>> = {
  play: player.resume,
  pause: player.pause,
  stop: player.pause,
  nexttrack: player.next,
  previoustrack: player.previous,
  seekto: ({ seekTime }) => player.seek(seekTime ?? 0),
};

/** iOS shows these in place of the buttons for tracks, so only audiobooks have them. */
const bookHandlers: typeof handlers = {
  seekbackward: ({ seekOffset }) => player.skip(-(seekOffset ?? player.jumpS)),
  seekforward: ({ seekOffset }) => player.skip(seekOffset ?? player.jumpS),
};

function metadataOf(item: Item): MediaMetadata {
  const { artist, album } = item;
  const title = (!film.value && player.chapter.value?.title) || item.title;
  const src = pictureUrl(item, 800) ?? "/icon-512.png";
  return new MediaMetadata({ title, artist, album, artwork: [{ src }] });
}

export function connectMediaSession(): void {
  if (!("mediaSession" in navigator)) return;
  const { mediaSession } = navigator;
  effect(() => {
    const item = film.value ?? player.current.value;
    mediaSession.metadata = item ? metadataOf(item) : null;
    for (const [action, handler] of Object.entries({ ...handlers, ...bookHandlers })) {
      const isOffered = !film.value && (action in handlers || item?.audiobook);
      try {
        mediaSession.setActionHandler(action as MediaSessionAction, isOffered ? handler : null);
      } catch {
        // This browser does not know the action.
      }
    }
  });
  effect(() => {
    const [state, duration] = [player.state.value, player.duration.value, player.seeks.value];
    const isMusic = !film.value && player.current.value && duration > 0;
    mediaSession.playbackState = !isMusic ? "none" : state === "paused" ? "paused" : "playing";
    const position = Math.min(player.position.peek(), duration);
    const playbackRate = player.speed.value;
    mediaSession.setPositionState?.(isMusic ? { duration, position, playbackRate } : undefined);
  });
}
