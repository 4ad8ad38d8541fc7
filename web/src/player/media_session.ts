// Lock screens, headsets and media keys control the player through the Media Session API.

import { effect, signal } from "@preact/signals";
import { pictureUrl } from "../requests/library";
import type { Item } from "../api/types";
import * as player from "./output";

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

/** iOS shows these in place of the buttons for tracks, so only audiobooks and films have them. */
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

/** Ten seconds as a WAV file: mono, 8,000 samples a second, 8 bits each. */
function silence(): Blob {
  const [rate, samples] = [8000, 80_000];
  const u32 = (...values: number[]) => new Uint32Array(values);
  const u16 = (...values: number[]) => new Uint16Array(values);
  const [pcm, channels, bytesPerSample, bits] = [1, 1, 1, 8];
  const format = [u32(16), u16(pcm, channels), u32(rate, rate), u16(bytesPerSample, bits)];
  const data = [u32(samples), new Uint8Array(samples).fill(128)];
  const parts = ["RIFF", u32(36 + samples), "WAVEfmt ", ...format, "data", ...data];
  return new Blob(parts, { type: "audio/wav" });
}

/** A phone's lock screen shows only a page that plays. While a TV does, this one plays silence. */
function holdLockScreen(): void {
  const audio = Object.assign(new Audio(), { loop: true });
  const follow = () => {
    const isHeld = player.isRemote.value && !!player.current.value && !film.value;
    if (isHeld && player.isPlaying.value) {
      if (!audio.src) audio.src = URL.createObjectURL(silence());
      // After a reload, the browser allows this only at the next tap.
      audio.play().catch(() => {});
    } else if (isHeld) {
      audio.pause();
    } else if (audio.src) {
      URL.revokeObjectURL(audio.src);
      audio.removeAttribute("src");
      audio.load();
    }
  };
  effect(follow);
  addEventListener("click", follow);
}

export function connectMediaSession(): void {
  if (!("mediaSession" in navigator)) return;
  holdLockScreen();
  const { mediaSession } = navigator;
  effect(() => {
    const item = film.value ?? player.current.value;
    mediaSession.metadata = item ? metadataOf(item) : null;
    for (const [action, handler] of Object.entries({ ...handlers, ...bookHandlers })) {
      const isOffered =
        !film.value && (action in handlers || item?.audiobook || item?.kind === "video");
      try {
        mediaSession.setActionHandler(action as MediaSessionAction, isOffered ? handler : null);
      } catch {
        // This browser does not know the action.
      }
    }
  });
  effect(() => {
    const [isOn, duration] = [player.isPlaying.value, player.duration.value];
    void player.output.value.seeks.value;
    const isMusic = !film.value && player.current.value && (duration > 0 || player.isRemote.value);
    mediaSession.playbackState = !isMusic ? "none" : isOn ? "playing" : "paused";
    const position = Math.min(player.position.peek(), duration);
    const playbackRate = player.speed.value;
    mediaSession.setPositionState?.(
      isMusic && duration ? { duration, position, playbackRate } : undefined,
    );
  });
}
