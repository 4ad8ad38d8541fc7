// Plays one film in a video element: the original if the browser can, and HLS otherwise.

import type Hls from "hls.js";
import { withQuery } from "../api/client";
import type { Item } from "../api/types";
import { countPlay, savePosition } from "../library/changes";
import type { Limit } from "../state/preferences";
import { diagnose, retryDelay } from "./diagnosis";

export interface FilmStatus {
  isConverted: boolean;
  /** Why it waits, while it goes on trying. */
  delay?: Error;
  error?: Error;
}

const silenceMs = 20_000;

/** FFmpeg's names of the codecs that some browsers play, with a type to ask about. */
const codecTypes: Record<string, string> = {
  h264: 'video/mp4; codecs="avc1.640028"',
  hevc: 'video/mp4; codecs="hvc1.1.6.L120.90"',
  av1: 'video/mp4; codecs="av01.0.08M.08"',
  vp8: 'video/webm; codecs="vp8"',
  vp9: 'video/webm; codecs="vp9"',
  aac: 'audio/mp4; codecs="mp4a.40.2"',
  ac3: 'audio/mp4; codecs="ac-3"',
  eac3: 'audio/mp4; codecs="ec-3"',
  flac: "audio/flac",
  mp3: "audio/mpeg",
  opus: 'audio/webm; codecs="opus"',
  vorbis: 'audio/webm; codecs="vorbis"',
};

/** A browser that lacks one of the codecs plays without sound or picture, and reports nothing. */
function lacksCodec(video: HTMLVideoElement, { videoCodec, audioCodec }: Item): boolean {
  return [videoCodec, audioCodec].some(
    (name) => name && !video.canPlayType(codecTypes[name] ?? ""),
  );
}

function exceeds(item: Item, limit: Limit | undefined): boolean {
  const kbps = ((item.size ?? 0) * 8) / (item.durationMs ?? Infinity);
  return !!limit && kbps > limit.videoKbps;
}

export class Film {
  /** Whether it plays once it is loaded, or waits for the play button. */
  shouldPlay = true;
  private hls: Hls | undefined;
  private isConverted = false;
  private limit: Limit | undefined;
  private savedAt: number;
  private loadedAt = 0;
  private strikes = 0;
  private tries = 0;
  /** Rises with every load, so that whatever waits for an earlier one is dropped. */
  private round = 0;
  private timer: number | undefined;
  private readonly listeners = new AbortController();

  constructor(
    private readonly video: HTMLVideoElement,
    private item: Item,
    private position: number,
    private readonly report: (status: FilmStatus) => void,
  ) {
    const { signal } = this.listeners;
    const on = (name: keyof HTMLMediaElementEventMap, handle: () => unknown) =>
      video.addEventListener(name, handle, { signal });
    this.savedAt = position;
    on("timeupdate", () => this.onTime());
    on("play", () => (this.shouldPlay = true));
    on("pause", () => !video.error && video.readyState > 0 && this.onPause());
    on("seeked", () => video.paused && this.save());
    on("ended", () => countPlay(this.item));
    on("error", () => this.recover(true));
    on("waiting", () => this.watch());
    on("progress", () => video.readyState < 3 && !video.error && this.watch());
    on("canplay", () => clearTimeout(this.timer));
    document.addEventListener("visibilitychange", () => this.save(), { signal });
  }

  /** Starts the film, or goes on from the same place in another quality. */
  play(limit: Limit | undefined): void {
    this.limit = limit;
    this.strikes = 0;
    const needsHls = lacksCodec(this.video, this.item) || exceeds(this.item, limit);
    this.isConverted = needsHls && !!this.item.hlsUrl;
    void this.load();
  }

  close(): void {
    this.save();
    this.listeners.abort();
    this.unload();
  }

  private get url(): string {
    const query = { maxBitrateKbps: this.limit?.videoKbps, maxHeight: this.limit?.height };
    return this.isConverted ? withQuery(this.item.hlsUrl ?? "", query) : (this.item.mediaUrl ?? "");
  }

  private unload(): void {
    this.round += 1;
    clearTimeout(this.timer);
    this.hls?.destroy();
    this.hls = undefined;
    this.video.removeAttribute("src");
    this.video.load();
  }

  private async load(): Promise<void> {
    this.unload();
    const { video, round, position } = this;
    this.loadedAt = position;
    this.report({ isConverted: this.isConverted });
    const isSafari = "webkitSetPresentationMode" in video;
    if (this.isConverted && !isSafari && "MediaSource" in window) {
      const library = await import("hls.js/light").catch(() => undefined);
      if (round !== this.round) return;
      if (!library) return this.fail(new Error("The film player could not be fetched."));
      this.attach(library.default);
    } else {
      video.src = this.url;
      const seek = () => round === this.round && position > 0 && (video.currentTime = position);
      video.addEventListener("loadedmetadata", seek, { once: true });
    }
    // If the browser wants a tap first, its controls show the play button.
    if (this.shouldPlay) video.play().catch(() => {});
  }

  private attach(Library: typeof Hls): void {
    // Converting a segment can take a slow home longer than hls.js waits by default. Its own
    // retries are kept short, because they neither tell the person nor renew a URL.
    const retry = { maxNumRetry: 1, retryDelayMs: 500, maxRetryDelayMs: 500 };
    const patience = { maxTimeToFirstByteMs: 60_000, maxLoadTimeMs: 120_000 };
    const hls = (this.hls = new Library({
      startPosition: this.position,
      enableWorker: false,
      fragLoadPolicy: { default: { ...patience, timeoutRetry: retry, errorRetry: retry } },
    }));
    hls.on(Library.Events.ERROR, (_, { fatal, frag, type }) => {
      if (fatal) void this.recover(type !== Library.ErrorTypes.NETWORK_ERROR, frag?.url);
    });
    hls.loadSource(this.url);
    hls.attachMedia(this.video);
  }

  private onTime(): void {
    if (this.video.readyState < 2) return;
    this.position = this.video.currentTime;
    if (this.position > this.loadedAt + 5) this.strikes = 0;
    if (Math.abs(this.position - this.savedAt) >= 10) this.save();
  }

  private onPause(): void {
    this.shouldPlay = false;
    this.save();
  }

  private save(): void {
    if (this.video.ended || Math.abs(this.position - this.savedAt) < 1) return;
    this.savedAt = this.position;
    const isOver = this.position > ((this.item.durationMs ?? Infinity) / 1000) * 0.97;
    savePosition(this.item, isOver ? 0 : this.position);
  }

  /** hls.js has timeouts of its own. */
  private watch(): void {
    if (this.hls || this.tries > 0 || this.video.paused) return;
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.recover(false), silenceMs);
  }

  private fail(error: Error): void {
    this.unload();
    this.report({ isConverted: this.isConverted, error });
  }

  private async recover(blamesFile: boolean, url = this.url): Promise<void> {
    const round = (this.round += 1);
    clearTimeout(this.timer);
    const found = await diagnose(this.item, url);
    if (round !== this.round) return;
    if ("error" in found) {
      if (found.verdict === "failed") return this.fail(found.error);
      this.report({ isConverted: this.isConverted, delay: found.error });
      this.timer = window.setTimeout(() => void this.recover(false, url), retryDelay(this.tries++));
      return;
    }
    this.item = found.item;
    this.tries = 0;
    if (found.verdict === "served" && blamesFile) this.strikes += 1;
    if (this.strikes > 1 && !this.isConverted && this.item.hlsUrl) {
      this.isConverted = true;
      this.strikes = 0;
    }
    if (this.strikes <= 2) return this.load();
    this.fail(new Error("This browser cannot play the film. Download it for another player."));
  }
}
