// A TV or speaker as an output. The home plays on it and keeps its queue, so the phone may sleep.
// This class sends the person's commands, and hears of every change by a long poll.

import { batch, signal } from "@preact/signals";
import { ApiError, get, request, send } from "../requests/client";
import type { Item, Playback, Renderer, SubtitleStyle, Volume } from "../api/types";
import { rereadWhenSaved } from "../library/changes";
import { complain } from "../state/notices";
import type { DeckState } from "./deck";
import type { Change, Output, Sleep } from "./output_interface";
import type { Playing, Tracks } from "../play_rules/playing";
import { placeOf, type Entry, type Queue, type Repeat } from "../play_rules/queue";
import { fieldsOf, isStale, RemoteQueue, triesMax } from "./remote_queue";

export type Target = Pick<Renderer, "id" | "name"> & Partial<Pick<Renderer, "kind">>;

/** The home answers a long poll after 5 s at the latest. */
const pollPatienceMs = 9000;
const retryMs = 2000;
const tickMs = 250;

const states: Partial<Record<Playback["state"], DeckState | "gone">> = {
  starting: "loading",
  playing: "playing",
  gone: "gone",
};

const inMs = (seconds: number): number => Math.round(seconds * 1000);

/** The home's routes for outputs count tracks from 1. */
const numbersOf = ({ sound, subtitle, forcedOnly }: Tracks = {}) => ({
  sound: sound === undefined ? undefined : `${sound + 1}`,
  subtitles: forcedOnly ? "off" : subtitle === undefined ? undefined : `${subtitle + 1}`,
});

/** What the home's route that plays needs, beside a queue. */
export const wishFor = ({ seconds, isPaused, tracks }: Omit<Playing, "queue" | "repeat">) => ({
  positionMs: inMs(seconds),
  ...numbersOf(tracks),
  ...(isPaused && { paused: true }),
});

export class Remote implements Output {
  /** The home's last report. */
  readonly playback = signal<Playback | undefined>(undefined);
  readonly repeat = signal<Repeat>("off");
  readonly state = signal<DeckState | "gone">("paused");
  readonly position = signal(0);
  readonly duration = signal(0);
  readonly speed = signal(1);
  readonly isConverted = signal(false);
  readonly seeks = signal(0);
  readonly volume = signal<number | undefined>(undefined);
  readonly sleep = signal<Sleep>(undefined);
  readonly queue: Output["queue"];

  private readonly path: string;
  private readonly copy: RemoteQueue;
  /** `position` was `seconds` at the time `at`. */
  private clock = { seconds: 0, at: 0 };
  private reportedAt = 0;
  /** While commands are on their way, what they will do is shown, and not the reports. */
  private orders = 0;
  /** Rises when a poll is given up, so that its answer is dropped. */
  private round = 0;
  private timer: number | undefined;
  private readonly ticker = window.setInterval(() => this.tick(), tickMs);
  private readonly listeners = new AbortController();
  private readonly firstPoll: Promise<void>;

  /** `onUnknown` is called if the home has no such output, and has never reported on it. */
  constructor(
    readonly target: Target,
    private readonly onUnknown: () => void,
  ) {
    this.path = `/renderers/${encodeURIComponent(target.id)}`;
    this.copy = new RemoteQueue(this.path);
    this.queue = this.copy.shown;
    // A phone that has slept may hold a connection that neither delivers nor fails.
    const wake = (): void => void (document.hidden || this.poll(0));
    document.addEventListener("visibilitychange", wake, { signal: this.listeners.signal });
    addEventListener("online", wake, { signal: this.listeners.signal });
    this.firstPoll = this.poll(0);
  }

  /** Settles when `queue` is what the home has reported, or when that could not be fetched. */
  async known(): Promise<void> {
    await this.firstPoll;
    await this.copy.settled();
  }

  /** Whether another login has started the queue. */
  get isOfAnother(): boolean {
    return this.playback.peek()?.own === false;
  }

  /** Whether it plays or is paused. A queue that has stopped or finished only lies there. */
  get isInUse(): boolean {
    return ["starting", "playing", "paused"].includes(this.playback.peek()?.state ?? "");
  }

  /** Stops following the output, which plays on. */
  close(): void {
    this.round += 1;
    clearTimeout(this.timer);
    clearInterval(this.ticker);
    this.listeners.abort();
  }

  /** Brings `position` up to this moment. */
  tick(): void {
    const { seconds, at } = this.clock;
    const elapsed = this.state.peek() === "playing" ? (Date.now() - at) / 1000 : 0;
    this.position.value = Math.min(seconds + elapsed, this.duration.peek() || Infinity);
  }

  /** Its place in this film, in seconds, if it holds that. The saved place lags behind. */
  async placeIn(film: Pick<Item, "id" | "cardId">): Promise<number | undefined> {
    await this.known();
    const { item, state = "" } = this.playback.peek() ?? {};
    const isSame = item?.kind === "video" && (item.cardId ?? item.id) === (film.cardId ?? film.id);
    this.tick();
    return isSame && /^(playing|paused)$/.test(state) ? this.position.peek() : undefined;
  }

  /** `wish` is the body of the home's route. It settles when the output sounds. */
  async play(wish: object, next?: Queue<Item>, seconds = 0): Promise<void> {
    const body = { repeat: this.repeat.peek(), ...wish };
    const post = (): Promise<Playback> => send("POST", `${this.path}/play`, body);
    if (next) this.duration.value = (next.entries[next.index]?.item.durationMs ?? 0) / 1000;
    this.expect("paused" in wish ? "paused" : "loading", seconds);
    await this.order(this.copy.replace(post, next));
  }

  async start(next: Queue<Item>, seconds?: number, more?: object): Promise<void> {
    const item = next.entries[next.index]?.item;
    const place = seconds === undefined ? { resume: true } : { positionMs: inMs(seconds) };
    const isFromStart = seconds === undefined && item?.resumeFromMs === undefined;
    const wish = { home: item?.home, ...fieldsOf(next), ...(!isFromStart && place), ...more };
    await this.play({ ...wish, list: next.list }, next, seconds);
  }

  /** Has the output fetch its place while it is paused, and resumes it after `delayMs`. */
  async startLater(next: Playing, delayMs: number): Promise<void> {
    const due = new Promise((go) => setTimeout(go, delayMs));
    const cued = this.take({ ...next, isPaused: true });
    this.expect("loading");
    const resume = (): Promise<Playback> => {
      // The person may have paused meanwhile, or have chosen another output.
      const isWanted = this.state.peek() !== "paused" && !this.listeners.signal.aborted;
      return isWanted ? send("POST", `${this.path}/resume`) : get(`${this.path}?after=0`);
    };
    await this.order(Promise.all([cued, due]).then(resume));
  }

  playing(): Playing {
    this.tick();
    const { soundNumber, subtitleNumber } = this.playback.peek() ?? {};
    const position = this.position.peek();
    return {
      queue: this.queue.peek(),
      repeat: this.repeat.peek(),
      // The home refuses a place at the end, where a queue that has finished stands.
      seconds: position >= (this.duration.peek() || Infinity) ? 0 : position,
      isPaused: this.state.peek() === "paused",
      tracks: {
        sound: soundNumber ? soundNumber - 1 : undefined,
        subtitle: subtitleNumber ? subtitleNumber - 1 : undefined,
        forcedOnly: subtitleNumber === 0 || undefined,
      },
    };
  }

  take(next: Playing): Promise<void> {
    this.repeat.value = next.repeat;
    const goesOn = next.queue.entries === this.queue.peek().entries;
    const forStarter = next.forStarter || (goesOn && this.isOfAnother) || undefined;
    return next.queue.entries[0]
      ? this.start(next.queue, next.seconds, { ...wishFor(next), forStarter })
      : this.stop();
  }

  async edit(change: Change): Promise<void> {
    // An empty queue is replaced, not edited. Somebody else may fill it at any moment.
    const isEmpty = (): boolean => this.queue.peek().entries.length === 0;
    for (let tries = 1; isEmpty(); tries += 1) {
      const found = await get<Playback>(`${this.path}?after=0`);
      this.report(found);
      if (found.length > 0 || !isEmpty()) break;
      const next = change(this.queue.peek());
      if (next.entries.length === 0) return;
      try {
        return await this.start(next, undefined, { paused: true, revision: found.revision });
      } catch (error) {
        if (!isStale(error) || tries === triesMax) throw error;
      }
    }
    await this.order(this.copy.edit(change));
  }

  jump(entry: Entry<Item>): void {
    const go: Change = (queue) => ({ ...queue, index: placeOf(queue, entry) });
    this.expect("loading", 0);
    this.order(this.copy.edit(go, ({ index }) => ({ index }))).catch(complain);
  }

  resume(): void {
    this.expect("loading");
    this.tell("POST", "resume");
  }

  pause(): void {
    this.expect("paused");
    this.tell("POST", "pause");
  }

  seek(seconds: number): void {
    // The home refuses a place at or past the end.
    const place = Math.max(0, Math.min(seconds, (this.duration.peek() || Infinity) - 1));
    this.expect(this.state.peek(), place);
    this.tell("POST", "seek", { positionMs: inMs(place) });
  }

  /** Empties the queue. */
  stop(): Promise<void> {
    return this.order(send("POST", `${this.path}/stop`));
  }

  setRepeat(repeat: Repeat): void {
    this.repeat.value = repeat;
    if (this.queue.peek().entries.length === 0) return;
    const same: Change = (queue) => queue;
    this.order(this.copy.edit(same, () => ({ repeat }))).catch(complain);
  }

  setVolume(level: number): void {
    this.volume.value = level;
    send("PUT", `${this.path}/volume`, { volume: Math.round(level * 100) }).catch((error) => {
      complain(error);
      this.readVolume();
    });
  }

  /** Some renderers cannot tell their volume, and then have no slider. */
  readVolume(): void {
    get<Volume>(`${this.path}/volume`).then(
      ({ volume }) => (this.volume.value = volume / 100),
      () => (this.volume.value = undefined),
    );
  }

  setSleep(sleep: Sleep): void {
    this.sleep.value = sleep;
    const afterMs = typeof sleep === "number" ? Math.max(1, sleep - Date.now()) : undefined;
    const [afterChapter, afterTrack] = ["chapter", "track"].map(
      (end) => sleep === end || undefined,
    );
    this.tell("PUT", "sleep", { afterMs, afterChapter, afterTrack });
  }

  /** The home also remembers the choice. */
  chooseTracks(tracks: Tracks): void {
    this.tell("POST", "tracks", numbersOf(tracks));
  }

  setSubtitleStyle(style: SubtitleStyle): Promise<void> {
    return this.order(send("PUT", `${this.path}/subtitle-style`, style));
  }

  private tell(method: string, verb: string, body?: object): void {
    this.order(send(method, `${this.path}/${verb}`, body)).catch(complain);
  }

  private async order(answer: Promise<Playback>): Promise<void> {
    this.orders += 1;
    try {
      this.report(await answer);
    } finally {
      this.orders -= 1;
      this.show();
    }
  }

  private expect(state: DeckState | "gone", seconds?: number): void {
    this.tick();
    batch(() => {
      this.clock = { seconds: seconds ?? this.position.peek(), at: Date.now() };
      if (this.state.peek() !== "gone") this.state.value = state;
      this.seeks.value += 1;
      this.tick();
    });
  }

  /** Answers overtake each other. One to a question `askedAt` after the last report is newer. */
  private report(playback: Playback, askedAt = 0): void {
    const last = this.playback.peek();
    if (last && playback.version < last.version && askedAt < this.reportedAt) return;
    this.reportedAt = Date.now();
    this.playback.value = playback;
    if (playback.state !== "gone" && (!last || last.state === "gone")) this.readVolume();
    // Watched marks and places of films are on the screens.
    const isLeft = last?.item?.id !== playback.item?.id || last?.state !== playback.state;
    if (isLeft && last?.item?.kind === "video") rereadWhenSaved();
    this.show();
  }

  private show(): void {
    const playback = this.playback.peek();
    if (!playback || (this.orders > 0 && playback.state !== "gone")) {
      if (!playback && this.orders === 0) this.state.value = "paused";
      return;
    }
    const { sleep, positionMs = 0, durationMs = 0 } = playback;
    batch(() => {
      this.copy.follow(playback);
      this.state.value = states[playback.state] ?? "paused";
      if (playback.length > 0) this.repeat.value = playback.repeat ?? "off";
      this.duration.value = durationMs / 1000;
      this.isConverted.value = !!playback.transcoded;
      if (sleep?.afterMs) this.sleep.value = this.reportedAt + sleep.afterMs;
      else
        this.sleep.value = sleep?.afterChapter
          ? "chapter"
          : sleep?.afterTrack
            ? "track"
            : undefined;
      this.clock = { seconds: positionMs / 1000, at: this.reportedAt };
      this.seeks.value += 1;
      this.tick();
    });
  }

  /** A hidden page asks only for the lock screen's sake. */
  private get isWatched(): boolean {
    return !document.hidden || this.isInUse;
  }

  private async poll(after: number): Promise<void> {
    const [round, askedAt] = [(this.round += 1), Date.now()];
    clearTimeout(this.timer);
    try {
      const wait = { patienceMs: pollPatienceMs, waitsUntil: this.listeners.signal };
      const answer = await request(`${this.path}?after=${after}`, wait);
      const playback = (await answer.json()) as Playback;
      if (round !== this.round) return;
      this.report(playback, askedAt);
      if (this.isWatched) void this.poll(playback.version);
    } catch (error) {
      if (round !== this.round) return;
      const isRefused = error instanceof ApiError && [400, 403, 404].includes(error.status);
      if (isRefused) this.lose();
      else if (this.state.peek() !== "paused") this.expect("reconnecting");
      if (round === this.round && this.isWatched)
        this.timer = window.setTimeout(() => void this.poll(0), retryMs);
    }
  }

  /** The home has forgotten the output. What it played stays here, to be continued elsewhere. */
  private lose(): void {
    const last = this.playback.peek();
    if (!last) return this.onUnknown();
    this.tick();
    this.playback.value = { ...last, state: "gone", positionMs: inMs(this.position.peek()) };
    this.show();
  }
}
