// One audio element that plays a track to its end, whatever the network does. Where it can, it
// goes on into the next track of the album without a gap.

import { urlOf } from "../requests/client";
import type { Item } from "../api/types";
import { messageOf, noFailures, recovery, type Cause } from "../play_rules/recovery";
import { limitedKbps } from "../state/preferences";
import { diagnose, retryDelay } from "../requests/diagnosis";
import { isStranded, routed, wifiOrigin } from "../requests/wifi";
import { addressOf, copyOf, openCopy, openedUrl, restOf, startOfRest } from "../store/copies";
import { reconnections, type Copy } from "../store/database";
import { sourceOf } from "../gapless/source";
import { GaplessStream, type StreamEvents } from "../gapless/stream";

export type DeckState = "paused" | "loading" | "playing" | "reconnecting";

export interface DeckEvents {
  changed(deck: Deck): void;
  ended(deck: Deck): void;
  /** The track that was given to `follow` has begun, and is now the deck's. */
  advanced(deck: Deck): void;
  failed(deck: Deck, error: Error): void;
  /** Several tries to reconnect have failed. It goes on trying. */
  delayed(error: Error): void;
  /** The browser wants a tap before this element may play. */
  blocked(deck: Deck): void;
}

/** A connection that has given nothing for this long is taken for dead. */
const silenceMs = 10_000;

export class Deck {
  readonly audio = document.body.appendChild(document.createElement("audio"));
  item: Item | undefined;
  state: DeckState = "paused";
  /** Seconds into the track. It outlasts the element's own, which a reload resets. */
  position = 0;

  /** Set while the browser casts. It gives a URL that a receiver can fetch without the login. */
  urlForReceiver: ((item: Item) => Promise<{ url: string; isConverted: boolean }>) | undefined;

  /** Without it, the element plays a URL. */
  private stream: GaplessStream | undefined;
  private follower: Item | undefined;
  /** Set when a stream has failed on this track. */
  private needsUrl = false;
  private convertsUrl = false;
  /** Set when the track's copy on this device has failed. */
  private skipsCopy = false;
  /** The copy whose URL the element plays, or will once the store has opened it. */
  private loadedCopy: Copy | undefined;
  private isOpening = false;
  /** A converted stream cannot seek. It is asked for from here on, and counts from zero. */
  private streamStart = 0;
  private loadedAt = 0;
  private failures = noFailures;
  private tries = 0;
  /** Rises with every load, so that the diagnosis of an earlier one is dropped. */
  private round = 0;
  private timer: number | undefined;
  private jointTimer: number | undefined;

  constructor(private readonly events: DeckEvents) {
    const on = (name: keyof HTMLMediaElementEventMap, handle: () => void) =>
      this.audio.addEventListener(name, handle);
    this.audio.preload = "auto";
    on("timeupdate", () => this.onTime());
    on("play", () => this.stream && this.onTime());
    on("playing", () => this.enter("playing"));
    on("waiting", () => this.state === "playing" && this.enter("loading"));
    on("waiting", () => (this.isDry && this.takeCopy()) || this.leaveWifi());
    on("progress", () => this.state === "loading" && this.watch());
    on("pause", () => this.onPause());
    on("ended", () => this.onEnded());
    on("error", () => this.state !== "paused" && void this.recover());
    addEventListener("online", () => this.state === "reconnecting" && void this.recover());
    reconnections.subscribe(() => this.loadedCopy && this.state !== "playing" && this.restart());
    wifiOrigin.subscribe(() => this.leaveWifi());
  }

  get isConverted(): boolean {
    const source = this.stream?.source;
    if (!source) return this.convertsUrl || !!this.loadedCopy?.form;
    const { copy } = this;
    return source.isConverted || (!!copy?.form && addressOf(copy) === source.url);
  }

  get duration(): number {
    const measured =
      this.stream || this.convertsUrl || this.streamStart ? NaN : this.audio.duration;
    return Number.isFinite(measured) ? measured : (this.item?.durationMs ?? 0) / 1000;
  }

  /** Sets the track without fetching it. */
  cue(item: Item | undefined, position = 0): void {
    this.round += 1;
    this.take(item, position);
    this.unload();
    this.enter("paused");
  }

  canJoin(item: Item): boolean {
    return item.albumId === this.item?.albumId && !!this.stream?.canJoin(item);
  }

  /** Sets a track that `canJoin` accepts, or none, to be played after this one. */
  follow(item: Item | undefined): void {
    this.follower = item;
    this.stream?.follow(item);
  }

  preload(): void {
    this.round += 1;
    const { item, position } = this;
    if (!item) return;
    this.loadedAt = position;
    this.closeStream();
    if (this.urlForReceiver) return void this.loadForReceiver(item);
    const { copy } = this;
    const source = this.needsUrl || (copy && startOfRest(copy)) ? undefined : sourceOf(item);
    if (source) {
      this.stream = new GaplessStream(this.audio, this.streamEvents, item, source, position);
      return this.stream.follow(this.follower);
    }
    if (copy) return this.loadCopy(copy);
    this.convertsUrl ||= limitedKbps(item) !== undefined;
    this.streamStart = this.convertsUrl ? position : 0;
    const query = { maxBitrateKbps: limitedKbps(item), startMs: Math.round(position * 1000) };
    const url = this.convertsUrl ? urlOf(item, "transcode", query) : urlOf(item, "media");
    this.audio.src = routed(url ?? "");
    if (!this.convertsUrl && position > 0) this.audio.currentTime = position;
  }

  play(): void {
    if (!this.item) return;
    const source = this.audio.getAttribute("src");
    if (!this.isOpening && (!source || this.audio.error || isStranded(source))) this.preload();
    if (this.state === "paused") this.enter("loading");
    else if (this.state !== "playing") this.watch();
    if (this.isOpening) return;
    const { round } = this;
    this.audio.play().catch((error: Error) => {
      if (round !== this.round || error.name !== "NotAllowedError") return;
      this.enter("paused");
      this.events.blocked(this);
    });
  }

  pause(): void {
    this.round += 1;
    if (this.state === "reconnecting") this.unload();
    this.audio.pause();
    this.enter("paused");
  }

  seek(seconds: number): void {
    this.position = Math.max(0, Math.min(seconds, this.duration || seconds));
    if (!this.seekInElement()) this.restart();
    this.events.changed(this);
  }

  /** Brings `position` up to this moment. */
  readTime(): void {
    if (this.state === "playing") this.onTime();
  }

  private seekInElement(): boolean {
    if (this.audio.readyState === 0 || this.audio.error) return false;
    if (this.stream) return this.stream.seek(this.position);
    if (this.convertsUrl || this.position < this.streamStart) return false;
    this.audio.currentTime = this.position - this.streamStart;
    return true;
  }

  private async loadForReceiver(item: Item): Promise<void> {
    this.unload();
    this.isOpening = true;
    const found = await this.urlForReceiver?.(item).catch((error: Error) => error);
    if (!found || !this.isOpening || item !== this.item) return;
    this.isOpening = false;
    if (found instanceof Error) {
      this.enter("paused");
      return this.events.failed(this, found);
    }
    const url = new URL(found.url, location.href);
    this.convertsUrl = found.isConverted;
    this.streamStart = found.isConverted ? this.position : 0;
    if (found.isConverted) url.searchParams.set("startMs", `${Math.round(this.position * 1000)}`);
    this.audio.src = url.href;
    if (!found.isConverted) this.audio.currentTime = this.position;
    if (this.state !== "paused") this.play();
  }

  /** While the store opens the file, the element is loaded empty, which iOS accepts as the tap. */
  private loadCopy(copy: Copy): void {
    const url = openedUrl(copy);
    if (!url) this.unload();
    this.loadedCopy = copy;
    this.convertsUrl = false;
    this.streamStart = startOfRest(copy);
    if (url) {
      this.audio.src = url;
      if (this.position > this.streamStart)
        this.audio.currentTime = this.position - this.streamStart;
      return;
    }
    this.isOpening = true;
    void openCopy(copy).then(() => {
      if (!this.isOpening || this.loadedCopy !== copy) return;
      if (this.state === "paused") this.preload();
      else this.reload();
    });
  }

  private take(item: Item | undefined, position: number): void {
    this.item = item;
    this.position = this.loadedAt = position;
    this.follower = undefined;
    this.needsUrl = this.skipsCopy = false;
    this.convertsUrl = !!item && limitedKbps(item) !== undefined;
    this.failures = noFailures;
    this.tries = 0;
  }

  private readonly streamEvents: StreamEvents = {
    received: () => this.state === "loading" && this.watch(),
    // As long as the buffer lasts, the stream's own tries are enough.
    interrupted: () => this.state === "loading" && void this.recover(),
    failed: () => {
      this.needsUrl = true;
      this.restart();
    },
  };

  private closeStream(): void {
    this.stream?.close();
    this.stream = this.loadedCopy = undefined;
    this.isOpening = false;
  }

  private unload(): void {
    this.closeStream();
    this.audio.removeAttribute("src");
    this.audio.load();
  }

  private reload(): void {
    this.preload();
    if (this.state === "playing") this.enter("loading");
    this.play();
  }

  private restart(): void {
    if (this.state === "paused") this.unload();
    else this.reload();
  }

  get copy(): Copy | undefined {
    const { item } = this;
    return item && !this.skipsCopy && !this.urlForReceiver
      ? (copyOf(item) ?? restOf(item, this.position))
      : undefined;
  }

  /** A stream also waits for a moment at each seek. */
  private get isDry(): boolean {
    const { buffered, currentTime } = this.audio;
    return !this.stream || !buffered.length || buffered.end(buffered.length - 1) < currentTime + 1;
  }

  /** Goes on from the track's copy, if that has arrived since it began. Returns whether. */
  private takeCopy(): boolean {
    const { copy } = this;
    const isNew =
      copy && copy.key !== this.loadedCopy?.key && addressOf(copy) !== this.stream?.source.url;
    if (!isNew || this.state === "paused") return false;
    this.reload();
    return true;
  }

  /** What is buffered is played first, because a reload can be heard. Returns whether it reloads. */
  private leaveWifi(): boolean {
    const isStuck = this.state !== "paused" && (this.state !== "playing" || !!this.audio.error);
    if (!isStuck || !isStranded(this.audio.src)) return false;
    this.reload();
    return true;
  }

  private enter(state: DeckState): void {
    this.state = state;
    clearTimeout(this.timer);
    if (state === "loading") this.watch();
    if (state === "playing") this.tries = 0;
    this.events.changed(this);
  }

  /** A phone that changes network leaves connections that neither deliver nor fail. */
  private watch(): void {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.recover(), silenceMs);
  }

  private onTime(): void {
    const begun = this.stream?.advance();
    // The element tells its time only four times a second, and the next level is due at the joint.
    const untilJoint = this.stream?.untilJoint ?? Infinity;
    clearTimeout(this.jointTimer);
    if (untilJoint < 0.5 && this.state === "playing")
      this.jointTimer = window.setTimeout(() => this.onTime(), untilJoint * 1000 + 1);
    if (this.audio.readyState === 0) return;
    if (begun) this.take(begun, 0);
    this.position = this.stream?.position ?? this.streamStart + this.audio.currentTime;
    if (begun) this.events.advanced(this);
    this.events.changed(this);
  }

  /** The system pauses the element for a call, or when headphones are pulled out. */
  private onPause(): void {
    const { paused, ended, error, readyState } = this.audio;
    if (paused && !ended && !error && readyState > 0 && this.state === "playing")
      this.enter("paused");
  }

  /** A converted stream has no length, so one that was cut off can look complete. */
  private onEnded(): void {
    const isEarly = !this.stream && this.convertsUrl && this.position < this.duration - 3;
    if (isEarly && this.position > this.loadedAt + 1) this.reload();
    else this.events.ended(this);
  }

  private async recover(): Promise<void> {
    if (!this.item || this.isOpening || this.takeCopy() || this.leaveWifi()) return;
    const round = (this.round += 1);
    const wasWaiting = this.tries > 0;
    const error = this.audio.error;
    clearTimeout(this.timer);
    const found = await diagnose(this.item, this.stream?.source.url ?? this.audio.src);
    if (round !== this.round) return;
    if ("error" in found) {
      this.enter(found.verdict === "wait" ? "reconnecting" : "paused");
      if (found.verdict === "failed") return this.events.failed(this, found.error);
      if (this.tries === 3) this.events.delayed(found.error);
      this.timer = window.setTimeout(() => void this.recover(), retryDelay(this.tries++));
      return;
    }
    if (found.verdict === "renewed") this.needsUrl = false;
    this.item = found.item;
    this.tries = 0;
    if (found.verdict === "renewed" || wasWaiting) return this.reload();
    if (!this.stream)
      return this.retry(
        found.item,
        error && error.code !== error.MEDIA_ERR_NETWORK ? "format" : "connection",
      );
    this.needsUrl = true;
    this.reload();
  }

  /** The home serves the file, and yet it did not play. */
  private retry(item: Item, cause: Cause): void {
    const hasFallback = !this.convertsUrl && !!urlOf(item, "transcode");
    const isUnknown = cause === "format" && hasFallback && !this.audio.canPlayType(item.mime ?? "");
    const next = recovery(this.failures, { cause, seconds: this.position, hasFallback });
    this.failures = next.failures;
    if (next.step === "end") {
      this.enter("paused");
      return this.events.failed(this, new Error(messageOf(cause)));
    }
    if (next.step === "fallback" || isUnknown) this.convertsUrl = this.skipsCopy = true;
    if (next.delayMs === 0) return this.reload();
    this.enter("reconnecting");
    this.timer = window.setTimeout(() => this.reload(), next.delayMs);
  }
}
