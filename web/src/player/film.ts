// Plays one film in the video element, in the way that the home's plan says.

import { computed, signal } from "@preact/signals";
import type Hls from "hls.js";
import { ApiError, filmUrl, subtitlesUrl, urlOf } from "../requests/client";
import { homePath } from "../requests/library";
import type { Item, PlaybackPlan, PlaybackRequest } from "../api/types";
import { recordProgress, rereadWhenSaved } from "../library/changes";
import { progressFrom, type Moment, type Progress } from "../play_rules/progress";
import { messageOf, noFailures, recovery, type Cause } from "../play_rules/recovery";
import { tell } from "../state/notices";
import { limitNamed, qualityNames, qualityNow } from "../state/preferences";
import { copyOf, isLocked } from "../store/copies";
import { abilities, isChromium, isSafari, needsHlsLibrary, receiverAbilities } from "./abilities";
import { diagnose, hasSameTracks, retryDelay } from "../requests/diagnosis";
import { isStranded, routed, wifiOrigin } from "../requests/wifi";
import { keptPlan } from "./film_copy";
import { hasReceiver, showSubtitles, video } from "./film_element";
import { askPlan, lookAhead, playlistLoader, type PlanQuestion } from "./film_lookahead";
import { asVersion, chosenVersions } from "./film_versions";
import { measureLine } from "./slow_line";
import { t } from "../words/words";

/** `quality` is "auto" or one of `qualityNames`. The person's languages decide what is unset. */
export type Choices = Pick<
  PlaybackRequest,
  "version" | "sound" | "subtitle" | "forcedOnly" | "needsClosedGops"
> & {
  quality: string;
};

export interface FilmStatus {
  plan?: PlaybackPlan;
  /** Why it waits, while it goes on trying. */
  delay?: Error;
  error?: Error;
}

const silenceMs = 20_000;
const starvedSecondsMax = 4;
const frozenSecondsMax = 3;
/** Between a nudge of hls.js, and a second at the lowest speed. */
const leastStepSeconds = 0.2;
const firstSegmentSecondsMax = 10;
/** MAX_START_GAP_JUMP of hls.js. */
const lateStartSeconds = 2;
const firstPictureMs = 3000;
/** After Hearth's own reload, a receiver has so long to take the new source. */
const settlingSeconds = 3;
/** A move of less than so many seconds is a skip, which others may follow at once. */
const skipSeconds = 11;

export const fetchHlsLibrary = () => import("hls.js/light").catch(() => undefined);

export function planQuestion(
  item: Item,
  { quality, ...tracks }: Choices,
  isCast = false,
  atLeast?: PlaybackRequest["atLeast"],
): PlanQuestion {
  const sounds = (item.versions ?? [item]).flatMap((each) => each.sounds ?? []);
  const limit = limitNamed(quality);
  const request = {
    ...abilities(Math.max(0, ...sounds.map(({ channels }) => channels ?? 0))),
    // An AirPlay receiver is taken to play what Safari does.
    ...(isCast && (isSafari() ? { hlsSubtitles: true } : receiverAbilities)),
    // AirPlay can also be started from outside the page.
    forReceiver: isCast || isSafari() || undefined,
    needsClosedGops: isChromium,
    ...tracks,
    maxBitrateKbps: limit?.videoKbps,
    maxHeight: limit?.height,
    atLeast,
  };
  const query = isSafari() ? `?mediaPlaylist=true&sameOrigin=${!isCast}` : "";
  return { path: `${homePath(item.home)}/items/${item.id}/playback${query}`, request };
}

/** Asks what a new `Film` will ask first. Safari's plan would hand out a receiver's URL unasked. */
export function prepareFilm(item: Item): (() => void) | undefined {
  if (isSafari() || item.available === false || copyOf(item)) return undefined;
  const version = chosenVersions.peek()[item.id];
  return lookAhead(planQuestion(item, { quality: qualityNow(), version }));
}

export class Film {
  readonly status = signal<FilmStatus>({});
  readonly choices = signal<Choices>({ quality: "auto" });
  /** The quality that "auto" stands for. A slow line lowers it. */
  readonly automatic = signal(qualityNow());
  /** Whether it plays once it is loaded, or waits for the play button. */
  shouldPlay = true;
  /** The film with the file and the tracks of the version that plays. */
  playing: Item;
  /** The film is planned for a Chromecast or an AirPlay receiver, which fetches it by itself. */
  private isCast = hasReceiver();
  private hls: Hls | undefined;
  /** Of the stream in the element, until that fails. */
  private intactUrl: string | undefined;
  /** Where that stream was fetched from last, which may be the home's wifi. */
  private source = "";
  /** Rises when the browser fails with what it claimed to play. */
  private atLeast: PlaybackRequest["atLeast"];
  private readonly progress: Progress;
  private loadedAt = 0;
  private failures = noFailures;
  /** How often the home has been asked in vain. */
  private tries = 0;
  private starvedSeconds = 0;
  private frozenSeconds = 0;
  private timeAtTick = 0;
  private unsettledSeconds = 0;
  private hasIgnoredDisconnect = false;
  /** The places that a run of skips passes are not saved, or the history would offer them. */
  private skippingSeconds = 0;
  /** Rises with every load, so that whatever waits for an earlier one is dropped. */
  private round = 0;
  private timer: number | undefined;
  private readonly ticker = window.setInterval(() => this.onTick(), 1000);
  private readonly listeners = new AbortController();

  constructor(
    public item: Item,
    /** In seconds. It outlasts the element's own, which a reload resets. */
    public position: number,
  ) {
    const { signal } = this.listeners;
    const on = (name: keyof HTMLMediaElementEventMap, handle: () => unknown) =>
      video.addEventListener(name, handle, { signal });
    this.playing = item;
    this.choices.value = { quality: "auto", version: chosenVersions.peek()[item.id] };
    this.progress = progressFrom(item, position);
    on("loadedmetadata", () => !this.hls && this.position && (video.currentTime = this.position));
    on("timeupdate", () => this.onTime());
    on("play", () => (this.shouldPlay = true));
    on("pause", () => !video.error && video.readyState > 0 && this.onPause());
    on("seeking", () => (this.position = video.currentTime));
    on("seeked", () => video.paused && !this.skippingSeconds && this.save());
    on("error", () => this.onFailure("format"));
    on("waiting", () => this.changeWay() || this.watch());
    on("progress", () => video.readyState < 3 && !video.error && this.watch());
    on("canplay", () => this.intactUrl && clearTimeout(this.timer));
    document.addEventListener("visibilitychange", () => this.save(), { signal });
    if ("remote" in video) {
      video.remote.addEventListener("connect", () => this.followReceiver(), { signal });
      video.remote.addEventListener("disconnect", () => this.onDisconnect(), { signal });
    }
    signal.addEventListener(
      "abort",
      wifiOrigin.subscribe(() => this.changeWay()),
    );
    const locked = computed(() => isLocked(item));
    signal.addEventListener(
      "abort",
      locked.subscribe((isNow) => isNow && this.intactUrl && this.play()),
    );
  }

  /** Starts the film, or goes on from the same place with other choices. */
  play(changes: Partial<Choices> = {}): void {
    this.choices.value = { ...this.choices.peek(), ...changes };
    this.failures = noFailures;
    void this.load();
  }

  /** Opens the browser's list of receivers. They can take only a URL, not what hls.js feeds. */
  async cast(): Promise<void> {
    if (!isSafari() && !this.isCast) {
      this.isCast = true;
      await this.load();
      const { signal } = this.listeners;
      if (video.readyState === 0 && this.intactUrl)
        await new Promise((go) => {
          for (const name of ["loadedmetadata", "error"])
            video.addEventListener(name, go, { signal });
        });
    }
    await video.remote.prompt().catch(({ name }: Error) => {
      if (name === "InvalidAccessError" && video.readyState > 0)
        return tell(t("The film is ready. Tap the button again."));
      if (name !== "NotAllowedError") tell(t("This browser has found no TV to send it to."));
      this.followReceiver();
    });
  }

  /** Plans the film anew for a receiver that has come, or for this browser when there is none. */
  private followReceiver(): void {
    if (this.isCast === hasReceiver() || this.listeners.signal.aborted) return;
    this.isCast = !this.isCast;
    this.play();
  }

  /** WebKit also reports a disconnection whenever the source changes. */
  private onDisconnect(): void {
    this.hasIgnoredDisconnect = this.unsettledSeconds > 0;
    if (!this.hasIgnoredDisconnect) this.followReceiver();
  }

  private settleReceiver(): void {
    const isLoading = this.intactUrl && video.readyState < (video.paused ? 1 : 3);
    if (this.unsettledSeconds > 0 && !isLoading) this.unsettledSeconds -= 1;
    if (this.hasIgnoredDisconnect) this.onDisconnect();
  }

  seek(seconds: number): void {
    this.skippingSeconds = Math.abs(seconds - this.position) < skipSeconds ? 2 : 0;
    this.position = Math.max(0, Math.min(seconds, this.duration || seconds));
    video.currentTime = this.position;
  }

  /** Counts it as played to its end. */
  finish(): void {
    video.pause();
    this.position = this.duration;
    this.save("ended");
    this.listeners.abort();
  }

  close(): void {
    this.save();
    if (this.keepsPlace) rereadWhenSaved();
    this.listeners.abort();
    clearInterval(this.ticker);
    this.unload();
    showSubtitles(undefined);
  }

  get duration(): number {
    return (this.playing.durationMs ?? 0) / 1000 || video.duration || 0;
  }

  private get keepsPlace(): boolean {
    return this.item.resumeFromMs !== undefined;
  }

  private async fetchPlan(): Promise<PlaybackPlan> {
    const choices = { ...this.choices.peek() };
    const kept = !this.isCast && !this.atLeast && (await keptPlan(this.item, choices));
    if (kept) return kept;
    // The number of a track holds only for the version that plays.
    if (this.item.versions && (choices.sound ?? choices.subtitle) !== undefined)
      choices.version ??= this.playing.id;
    if (choices.quality === "auto") choices.quality = this.automatic.peek();
    return askPlan(planQuestion(this.item, choices, this.isCast, this.atLeast));
  }

  private unload(): void {
    this.unsettledSeconds = settlingSeconds;
    this.round += 1;
    clearTimeout(this.timer);
    this.hls?.destroy();
    this.hls = this.intactUrl = undefined;
    this.source = "";
    video.removeAttribute("src");
    video.load();
  }

  /** If the new plan names the stream that is playing, that plays on. */
  private async load(): Promise<void> {
    if (isLocked(this.item))
      return this.fail(new Error(t("This is locked, because it is no longer in your library.")));
    const round = (this.round += 1);
    clearTimeout(this.timer);
    const plan = await this.fetchPlan().catch((error: ApiError) => error);
    const playsHlsUrl = this.isCast && video.canPlayType("application/vnd.apple.mpegurl") !== "";
    const usesLibrary =
      !(plan instanceof ApiError) && plan.hls && needsHlsLibrary() && !playsHlsUrl;
    const library = usesLibrary ? await fetchHlsLibrary() : undefined;
    if (round !== this.round) return;
    if (plan instanceof ApiError) return this.waitOrFail(plan, () => this.load());
    if (usesLibrary && !library) return this.fail(new Error(t("The player could not be fetched.")));
    if (plan.version && plan.version !== this.playing.id)
      this.playing = asVersion(this.item, plan.version);
    this.status.value = { plan };
    this.tries = 0;
    if (filmUrl(plan) !== this.intactUrl) {
      this.unload();
      this.intactUrl = filmUrl(plan);
      this.source = routed(this.intactUrl);
      this.loadedAt = this.position;
      this.starvedSeconds = 0;
      if (library) this.attach(library.default);
      else video.src = this.source;
      if (library && this.startsLate) this.startAfterFirstPicture(library.default);
      else this.start();
    }
    // A receiver's playlist has the subtitles, and a track could not take them from its origin.
    showSubtitles(this.isCast ? undefined : subtitlesUrl(plan), this.isCast);
  }

  /**
   * An element cannot change its origin between two requests, so the film is loaded anew: at once
   * when the wifi has come, and when the buffer has run dry after it has gone. Returns whether.
   */
  private changeWay(): boolean {
    const mayReturn = routed(this.source) !== this.source;
    const isStuck = isStranded(this.source) && (video.readyState < 3 || !this.intactUrl);
    if (!mayReturn && !isStuck) return false;
    if (mayReturn) this.automatic.value = qualityNow();
    this.intactUrl = undefined;
    this.source = "";
    this.play();
    return true;
  }

  /** If the browser wants a tap first, the play button stays on the screen. */
  private start(): void {
    if (this.shouldPlay) video.play().catch(() => {});
  }

  /**
   * WebKitGTK may never finish a seek that comes while it decodes a film's first picture. hls.js
   * seeks to the starting place, and over the gap before the first frame unless the film is paused.
   */
  private get startsLate(): boolean {
    return !isChromium && this.position < firstSegmentSecondsMax;
  }

  private startAfterFirstPicture(Library: typeof Hls): void {
    const { hls, position } = this;
    const picture = new Promise((go) => {
      video.addEventListener("loadeddata", go, { once: true });
      // After a long gap, no picture comes until hls.js has jumped.
      hls?.once(Library.Events.FRAG_BUFFERED, () => setTimeout(go, firstPictureMs));
    });
    void picture.then(() => {
      if (hls !== this.hls) return;
      if (position > 0 && video.currentTime < 0.5) this.seek(position);
      this.start();
    });
  }

  private attach(Library: typeof Hls): void {
    // Converting a segment can take a slow home longer than hls.js waits by default. Its own
    // retries are kept short, because they neither tell the person nor renew a URL.
    const retry = { maxNumRetry: 1, retryDelayMs: 500, maxRetryDelayMs: 500 };
    const patience = { maxTimeToFirstByteMs: 60_000, maxLoadTimeMs: 120_000 };
    const hls = (this.hls = new Library({
      startPosition: this.startsLate ? 0 : this.position,
      enableWorker: false,
      pLoader: playlistLoader(Library),
      // A copied segment is large, and can play while the rest of it arrives. hls.js calls
      // this experimental, so only Chromium, where it is tested, gets it.
      progressive: isChromium,
      backBufferLength: 60,
      maxMaxBufferLength: 60,
      fragLoadPolicy: { default: { ...patience, timeoutRetry: retry, errorRetry: retry } },
    }));
    hls.on(Library.Events.MANIFEST_PARSED, (_, { levels }) => {
      hls.startLevel = levels.length - 1;
    });
    // hls.js takes a later chunk of the first segment for a late start, and marks that segment as
    // a gap. A film without another segment would then never end.
    hls.on(Library.Events.BUFFER_APPENDING, (_, { frag }) => {
      const { startPTS = Infinity, partial } = frag.elementaryStreams.video ?? {};
      if (startPTS <= lateStartSeconds && !partial) frag.gap = false;
    });
    hls.on(Library.Events.ERROR, (_, { details, fatal, frag, type }) => {
      const cause = type === Library.ErrorTypes.NETWORK_ERROR ? "connection" : "format";
      if (fatal) this.onFailure(cause, frag?.url);
      // hls.js has loaded the element anew, which pauses it.
      else if (details === Library.ErrorDetails.MEDIA_SOURCE_REQUIRES_RESET) this.start();
    });
    hls.loadSource(this.source);
    hls.attachMedia(video);
  }

  private onTime(): void {
    if (video.readyState < 2) return;
    this.position = video.currentTime;
    // A browser that lacks the picture's codec may play the sound alone, and report nothing.
    const isBlind =
      !!this.status.peek().plan?.picture && video.videoWidth === 0 && !document.hidden;
    if (isBlind && this.position > this.loadedAt + 1) this.onFailure("format");
    if (!this.skippingSeconds) this.save("playing");
  }

  private onPause(): void {
    this.shouldPlay = false;
    this.save();
  }

  private onTick(): void {
    this.settleReceiver();
    this.watchClock();
    if (this.skippingSeconds > 0 && --this.skippingSeconds === 0) this.save();
    if (this.source.startsWith("blob:")) return;
    const isStarved = !video.paused && video.readyState < 3 && this.tries === 0;
    this.starvedSeconds = Math.max(0, this.starvedSeconds + (isStarved ? 1 : -0.1));
    if (this.starvedSeconds < starvedSecondsMax) return;
    this.starvedSeconds = 0;
    void this.fitToHome();
    if (this.choices.peek().quality === "auto") void this.fitToLine();
  }

  /** After a seek, WebKitGTK may stand still and say that it plays. Only a reload ends that. */
  private watchClock(): void {
    const claimsToPlay = !video.paused && !video.seeking && video.readyState >= 3;
    const hasMoved = Math.abs(video.currentTime - this.timeAtTick) >= leastStepSeconds;
    const isFrozen = this.hls && !isChromium && claimsToPlay && !hasMoved;
    this.timeAtTick = video.currentTime;
    this.frozenSeconds = isFrozen ? this.frozenSeconds + 1 : 0;
    if (this.frozenSeconds === frozenSecondsMax) this.onFailure("format");
  }

  /** A new plan has a smaller version if the home converts too slowly, or else says so. */
  private async fitToHome(): Promise<void> {
    const { round } = this;
    const { plan } = this.status.peek();
    if (plan?.picture?.action !== "convert") return;
    const { version, conversionSpeedPercent } = await this.fetchPlan().catch(() => plan);
    if (round !== this.round || plan !== this.status.peek().plan) return;
    if (version !== plan.version) this.play();
    else this.status.value = { ...this.status.peek(), plan: { ...plan, conversionSpeedPercent } };
  }

  /** The sample shares the line with the film, so the quality that fits it has room to spare. */
  private async fitToLine(): Promise<void> {
    const { round, playing: item } = this;
    const kbpsOf = (name: string) => limitNamed(name)?.videoKbps ?? Infinity;
    const fileKbps = ((item.size ?? 0) * 8) / ((item.parts?.[0] ?? item).durationMs ?? Infinity);
    const neededKbps = Math.min(fileKbps, kbpsOf(this.automatic.peek()));
    const lower = Object.keys(qualityNames).filter((name) => kbpsOf(name) < neededKbps);
    const url = urlOf(item, "media");
    const kbps = url && lower.length > 0 ? await measureLine(url, neededKbps) : Infinity;
    if (round !== this.round || kbps === Infinity) return;
    this.automatic.value = lower.find((name) => kbpsOf(name) <= kbps) ?? "low";
    tell(t("The connection is slow, so the quality was lowered."));
    this.play();
  }

  private save(moment: Moment = "halted"): void {
    // An element lands a little beside the place that it was sent to.
    if (moment === "ended" || Math.abs(this.position - this.progress.savedAt) >= 1)
      recordProgress(this.progress, this.playing, this.position, moment);
  }

  /** hls.js has timeouts of its own. */
  private watch(): void {
    if (this.hls || !this.intactUrl || this.tries > 0 || video.paused) return;
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => this.onFailure("connection"), silenceMs);
  }

  private fail(error: Error): void {
    this.unload();
    this.status.value = { plan: this.status.peek().plan, error };
  }

  private waitOrFail(error: ApiError, again: () => Promise<void>): void {
    if (!error.isPassing) return this.fail(error);
    this.status.value = { plan: this.status.peek().plan, delay: error };
    this.timer = window.setTimeout(() => void again(), retryDelay(this.tries++));
  }

  /** The element and hls.js may both report the end of one stream. */
  private onFailure(cause: Cause, url?: string): void {
    if (!this.intactUrl) return;
    this.intactUrl = undefined;
    void this.recover(cause, url);
  }

  private async recover(cause: Cause, url?: string): Promise<void> {
    const round = (this.round += 1);
    const { plan } = this.status.peek();
    if (this.changeWay()) return;
    clearTimeout(this.timer);
    const found = await diagnose(this.item, url ?? (plan ? filmUrl(plan) : ""));
    if (round !== this.round) return;
    // A home that cannot run FFmpeg may still have a file that plays, if not from every place.
    const lacksFfmpeg = "error" in found && [422, 501].includes(found.error.status);
    if (lacksFfmpeg && isChromium && this.choices.peek().needsClosedGops === undefined)
      return this.play({ needsClosedGops: false });
    if ("error" in found)
      return this.waitOrFail(found.error, () => this.recover("connection", url));
    if (!hasSameTracks(this.item, found.item))
      this.choices.value = { ...this.choices.peek(), sound: undefined, subtitle: undefined };
    this.item = found.item;
    this.playing = asVersion(this.item, this.playing.id);
    if (found.verdict === "renewed" || this.tries > 0) return this.load();
    const failure = { cause, seconds: this.position, hasFallback: this.atLeast !== "convert" };
    const { step, delayMs, failures } = recovery(this.failures, failure);
    this.failures = failures;
    const advice = t("This browser cannot play the film. Download it for another player.");
    if (step === "end") return this.fail(new Error(cause === "format" ? advice : messageOf(cause)));
    if (step === "fallback") this.atLeast = plan?.hls ? "convert" : "remux";
    this.timer = window.setTimeout(() => void this.load(), delayMs);
  }
}
