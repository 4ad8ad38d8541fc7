// Plays what the home has ordered. There is one media element, because many TVs have one decoder.

import { gainFactor } from "../play_rules/loudness";
import { messageOf, noFailures, recovery, type Cause } from "../play_rules/recovery";
import { loadLyrics } from "./lyrics";
import type { Orders, State, Track } from "./protocol";
import { feed, Unreachable } from "./segments";
import { loadSubtitles } from "./subtitles";
import { media, photo, showTrack } from "./view";

export class Deck {
  track: Track | null = null;
  orders: Orders | undefined;
  /** Why the last track has failed. It stays until another one begins, or a key is pressed. */
  problem = "";
  private isPaused = false;
  /** The track was ordered to begin paused, and cannot play yet. */
  private isCueing = false;
  private fault: "failed" | "blocked" | undefined;
  /** In the element's time. It outlasts the element's own, which a reload resets. */
  private seconds = 0;
  private usesSpare = false;
  private failures = noFailures;
  /** Rises with every load, so that the failure of an earlier one is dropped. */
  private round = 0;
  /** The element and the feed may both report the end of one load. */
  private failedRound = 0;
  /** The home may still name it, until it hears that the next track has begun. */
  private finishedUrl = "";

  constructor(private readonly onChange: () => void) {
    media.addEventListener("canplay", () => (this.isCueing = this.isCueing && media.seeking));
    for (const name of ["playing", "pause", "waiting", "seeked", "canplay"]) {
      media.addEventListener(name, onChange);
    }
    media.addEventListener("loadedmetadata", () => {
      if (this.seconds > 0) media.currentTime = this.seconds;
    });
    media.addEventListener("timeupdate", () => {
      if (media.readyState < 2) return;
      const isFirst = this.seconds === 0;
      this.seconds = media.currentTime;
      if (isFirst) onChange();
    });
    media.addEventListener("ended", () => this.onEnd());
    media.addEventListener("error", () =>
      this.recover(media.error?.code === 2 ? "connection" : "format"),
    );
    photo.onload = onChange;
    photo.onerror = () => this.recover("format");
  }

  get positionMs(): number {
    return Math.round(this.seconds * 1000) + (this.track?.offsetMs ?? 0);
  }

  /** As the home counts it: from the start of the stream. */
  get streamMs(): number {
    return Math.round(this.seconds * 1000);
  }

  get state(): State {
    if (!this.track) return "ended";
    if (this.fault) return this.fault;
    // Who starts it paused is told so only when a resume would sound at once.
    if (this.isPaused && !this.isCueing) return "paused";
    if (this.track.kind === "image") return photo.complete ? "playing" : "loading";
    if (media.ended) return "ended";
    if (media.readyState < 3) return "loading";
    return media.paused ? "paused" : "playing";
  }

  obey(orders: Orders): void {
    const old = this.orders;
    this.orders = orders;
    const isBehind = orders.track?.url === this.finishedUrl;
    if (old?.version === orders.version) return;
    this.isPaused = orders.paused;
    if (!old || (orders.track?.url !== this.track?.url && !isBehind)) {
      this.begin(orders.track, (old ? 0 : orders.positionMs) || (orders.track?.startMs ?? 0));
    } else if (orders.seeks !== old.seeks) {
      media.currentTime = this.seconds = orders.seekMs / 1000;
    }
    this.level();
    this.setPaused(orders.paused);
  }

  setPaused(isPaused: boolean): void {
    this.isPaused = isPaused;
    this.isCueing = this.isCueing && isPaused;
    if (this.fault === "blocked") this.fault = undefined;
    if (!this.track || this.track.kind === "image" || media.ended) return;
    if (isPaused) return media.pause();
    media.play().catch((error: Error) => {
      if (error.name !== "NotAllowedError") return;
      this.fault = "blocked";
      this.onChange();
    });
  }

  begin(track: Track | null, startMs = 0): void {
    this.track = track;
    if (track) this.problem = "";
    this.seconds = startMs / 1000;
    this.usesSpare = false;
    this.failures = noFailures;
    this.isCueing = this.isPaused && track?.kind === "audio";
    this.level();
    this.load();
    showTrack(this.orders?.name ?? "", track);
    void loadLyrics(track?.lyricsUrl);
  }

  private level(): void {
    const factor = gainFactor(this.track?.replayGain, !!this.track?.inAlbum);
    media.volume = Math.min(1, ((this.orders?.volume ?? 100) / 100) * factor);
  }

  private load(): void {
    const round = (this.round += 1);
    const { track } = this;
    this.fault = undefined;
    media.removeAttribute("src");
    media.load();
    // In a slide show, a photo stays until the next one has arrived.
    if (track?.kind !== "image") photo.removeAttribute("src");
    loadSubtitles(track?.subtitlesUrl);
    if (!track) return;
    const url = (this.usesSpare && track.spareUrl) || track.url;
    if (track.kind === "image") photo.src = url;
    else if (url.indexOf(".m3u8") < 0 || !("MediaSource" in window)) media.src = url;
    else
      feed(media, url, this.seconds).catch((error) => {
        if (round === this.round)
          this.recover(error instanceof Unreachable ? "connection" : "format");
      });
    this.setPaused(this.isPaused);
  }

  private onEnd(): void {
    const next = this.orders?.next;
    if (this.track && next && next.url !== this.track.url) {
      this.finishedUrl = this.track.url;
      this.begin(next);
    }
    this.onChange();
  }

  private recover(cause: Cause): void {
    if (this.failedRound === this.round) return;
    const round = (this.failedRound = this.round);
    const hasFallback = !!this.track?.spareUrl && !this.usesSpare;
    const next = recovery(this.failures, { cause, seconds: this.seconds, hasFallback });
    this.failures = next.failures;
    if (next.step === "fallback") this.usesSpare = true;
    if (next.step !== "end")
      return void setTimeout(() => round === this.round && this.load(), next.delayMs);
    this.fault = "failed";
    this.problem = messageOf(cause);
    this.onChange();
  }
}
