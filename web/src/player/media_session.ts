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

function metadataOf(item: Item): MediaMetadata {
  const { title, artist, album } = item;
  const src = pictureUrl(item, 800) ?? "/icon-512.png";
  return new MediaMetadata({ title, artist, album, artwork: [{ src }] });
}

export function connectMediaSession(): void {
  if (!("mediaSession" in navigator)) return;
  const { mediaSession } = navigator;
  effect(() => {
    const item = film.value ?? player.current.value;
    mediaSession.metadata = item ? metadataOf(item) : null;
    for (const [action, handler] of Object.entries(handlers)) {
      try {
        mediaSession.setActionHandler(action as MediaSessionAction, film.value ? null : handler);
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
    mediaSession.setPositionState?.(isMusic ? { duration, position } : undefined);
  });
}
