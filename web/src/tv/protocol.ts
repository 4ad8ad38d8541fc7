// What the home and a screen tell each other: docs/dev/formats/screens.md.

import type { Item, SubtitleStyle } from "../api/types";

export interface Track extends Pick<
  Item,
  "replayGain" | "chapters" | "takenAt" | "takenOffsetMinutes"
> {
  kind: "audio" | "video" | "image";
  url: string;
  /** A conversion, for a browser that fails with `url`. */
  spareUrl?: string;
  subtitlesUrl?: string;
  /** A sentence on why the colours are wrong. */
  warning?: string;
  coverUrl?: string;
  lyricsUrl?: string;
  /** The song is heard among others of its album, so the album's gain applies. */
  inAlbum?: boolean;
  /** A video of the family's own, which stands among photos. */
  clip?: boolean;
  episode?: boolean;
  caption?: string;
  title: string;
  artist: string;
  album: string;
  durationMs: number;
  /** Where to start in a stream that can seek. */
  startMs?: number;
  /** Where in the track a stream begins that cannot. */
  offsetMs?: number;
  /** Only for the household's TV, and as in Playback of openapi.json. */
  soundTracks?: string[];
  soundNumber?: number;
  subtitleTracks?: string[];
  subtitleNumber?: number;
}

export interface Orders {
  version: number;
  name: string;
  /** It is the household's TV, which may browse. */
  household: boolean;
  track: Track | null;
  next: Track | null;
  paused: boolean;
  /** Rises with each seek, which goes to `seekMs`. */
  seeks: number;
  seekMs: number;
  /** As the screen last reported it, for a page that was loaded anew. */
  positionMs: number;
  volume: number;
  subtitleStyle: Required<SubtitleStyle>;
  /** Another track starts by itself when this one has ended. */
  continues: boolean;
  /** Several episodes have ended untouched, so this one waits in a pause. */
  asksIfWatching: boolean;
}

export type State = "loading" | "playing" | "paused" | "ended" | "failed" | "blocked";

/** What the TV's own remote control asks of the home. */
export interface Wish extends SubtitleStyle {
  /** With "cancel", the next track waits for Play. */
  key: "next" | "previous" | "stop" | "seek" | "tracks" | "style" | "cancel";
  targetMs?: number;
  /** For "tracks", which only the household's TV may ask. */
  sound?: string;
  subtitles?: string;
}

/** What the page gives the library's script, which only the household's TV loads. */
export interface Screen {
  /** Of one of the screen's requests. */
  path(verb: string): string;
  ask: (wish: Wish) => void;
  /** What the home has ordered last, and where the track is. */
  now(): { orders?: Orders; positionMs: number };
  /** Declines a skip or the next episode. Returns whether one was offered. */
  decline(): boolean;
}

export interface Library {
  /** Returns whether it has used the key. `heldMs` is zero for a new press. */
  onKey(code: number, heldMs: number, key?: string): boolean;
  /** Call it with what the screen plays, after each of the home's orders. */
  follow(track: Track | null): void;
  /** The screen has ended, or the home has restarted. */
  close(): void;
}

declare global {
  interface Window {
    openLibrary?: (screen: Screen) => Library;
  }
}

/** Escape, Backspace, and Back as browsers, webOS and Tizen send it. */
export const backKeys = [27, 8, 166, 461, 10009];

export function post(path: string, body: unknown = {}): Promise<Response> {
  const headers = { "Content-Type": "application/json" };
  return fetch(path, { method: "POST", headers, body: JSON.stringify(body) });
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
