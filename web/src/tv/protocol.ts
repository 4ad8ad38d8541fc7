// What the home and a screen tell each other: docs/dev/formats/screens.md.

export interface Track {
  kind: "audio" | "video" | "image";
  url: string;
  /** A conversion, for a browser that fails with `url`. */
  spareUrl?: string;
  subtitlesUrl?: string;
  coverUrl?: string;
  title: string;
  artist: string;
  album: string;
  durationMs: number;
  /** Where to start in a stream that can seek. */
  startMs?: number;
  /** Where in the track a stream begins that cannot. */
  offsetMs?: number;
}

export interface Orders {
  version: number;
  name: string;
  track: Track | null;
  next: Track | null;
  paused: boolean;
  /** Rises with each seek, which goes to `seekMs`. */
  seeks: number;
  seekMs: number;
  /** As the screen last reported it, for a page that was loaded anew. */
  positionMs: number;
  volume: number;
}

export type State = "loading" | "playing" | "paused" | "ended" | "failed" | "blocked";

/** What the TV's own remote control asks of the home. */
export interface Wish {
  key: "next" | "previous" | "stop" | "seek";
  targetMs?: number;
}

export function post(path: string, body: unknown = {}): Promise<Response> {
  const headers = { "Content-Type": "application/json" };
  return fetch(path, { method: "POST", headers, body: JSON.stringify(body) });
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
