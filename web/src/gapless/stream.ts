// Plays tracks without a gap by appending their frames to one Media Source. The first track lies at
// its own times, and each further one begins at the last sample of the one before.

import { withQuery } from "../requests/client";
import type { Item } from "../api/types";
import { retryDelay } from "../requests/diagnosis";
import { openAddress } from "../store/copies";
import { concat, type Bytes } from "./bytes";
import { initSegment, mediaSegment } from "./fragments";
import { Reader } from "./reader";
import { nearestOf, sourceOf, type Source } from "./source";
import { check, type Frame, type Track } from "./track";

/** Browsers also bound the buffer in bytes, which may be less. */
const aheadMaxS = 120;
const segmentS = 0.5;
/** The stream is ended only this shortly before its end, so that a track can still be added. */
const endingS = 1;
/** So many frames are held back until the end is known, because they may be padding. */
const paddingFramesMax = 4;

export interface StreamEvents {
  received(): void;
  /** A connection was lost. The stream goes on trying. */
  interrupted(): void;
  /** The current track was refused, or could not be split into frames. */
  failed(): void;
}

interface Span {
  item: Item;
  source: Source;
  abort: AbortController;
  /** The element's time at the track's beginning. It is set once the track has sound there. */
  origin?: number;
}

interface Opened {
  track: Track;
  /** The seconds that the home has left out at the beginning of a conversion. */
  skipped: number;
}

function once(target: EventTarget, name: string): Promise<unknown> {
  return new Promise((settle) => target.addEventListener(name, settle, { once: true }));
}

export class GaplessStream {
  private readonly media = new MediaSource();
  private buffer!: SourceBuffer;
  private current: Span;
  private next: Span | undefined;
  /** The element's time at the end of the last complete track. */
  private end = 0;
  /** A SourceBuffer does one thing at a time, so all work on it is queued here. */
  private work: Promise<void>;
  private wake = (): void => {};

  constructor(
    private readonly audio: HTMLAudioElement,
    private readonly events: StreamEvents,
    item: Item,
    source: Source,
    position: number,
  ) {
    const span = (this.current = { item, source, abort: new AbortController(), origin: 0 });
    const duration = (item.durationMs ?? 0) / 1000;
    const seconds = Math.max(0, Math.min(position, duration - 0.2));
    const url = (audio.src = URL.createObjectURL(this.media));
    if (seconds > 0) audio.currentTime = seconds;
    this.work = once(this.media, "sourceopen").then(() => URL.revokeObjectURL(url));
    // The source opens only after the page has been drawn anew, and the request need not wait.
    const opened = this.open(span, seconds);
    opened.catch(() => {}); // `load` reports it, unless the stream is closed before.
    this.enqueue(span, async () => {
      this.buffer = this.media.addSourceBuffer(source.type);
      this.media.duration = duration;
      return this.load(span, seconds, await opened);
    });
  }

  get source(): Source {
    return this.current.source;
  }

  /** Seconds into the current track. */
  get position(): number {
    return Math.max(0, this.audio.currentTime - (this.current.origin ?? 0));
  }

  /** Seconds until the next track begins. */
  get untilJoint(): number {
    return (this.next?.origin ?? Infinity) - this.audio.currentTime;
  }

  canJoin(item: Item): boolean {
    // Firefox does not play what is appended after it has read to the end.
    return this.media.readyState !== "ended" && sourceOf(item)?.type === this.source.type;
  }

  /** Sets the track that follows the current one, and takes back what was set before. */
  follow(item: Item | undefined): void {
    const { next } = this;
    this.next = undefined;
    next?.abort.abort();
    this.wake();
    if (next) this.enqueue(this.current, () => this.remove(next));
    const source = item && this.canJoin(item) && sourceOf(item);
    if (!source) return this.enqueue(this.current, () => this.finish());
    const span = (this.next = { item, source, abort: new AbortController() });
    this.enqueue(span, async () => this.load(span, 0, await this.open(span, 0)));
  }

  /** Call this as the element plays. It returns the next track once that has begun. */
  advance(): Item | undefined {
    this.wake();
    if (this.next?.origin === undefined || this.audio.currentTime < this.next.origin) return;
    this.current.abort.abort();
    [this.current, this.next] = [this.next, undefined];
    this.follow(undefined);
    return this.current.item;
  }

  /** Returns false if that part of the track is not buffered. */
  seek(seconds: number): boolean {
    const { buffered } = this.audio;
    const time = (this.current.origin ?? 0) + seconds;
    const last = buffered.length - 1;
    const isBuffered = last >= 0 && time >= buffered.start(last) && time < buffered.end(last);
    if (isBuffered) this.audio.currentTime = time;
    this.wake();
    return isBuffered;
  }

  close(): void {
    this.current.abort.abort();
    this.next?.abort.abort();
    this.wake();
  }

  /** If the next track fails, the current one ends the stream, and the player tries it alone. */
  private enqueue(span: Span, task: () => Promise<void>): void {
    const { signal } = span.abort;
    this.work = this.work
      .then(() => (signal.aborted ? undefined : task()))
      .catch(() => {
        if (signal.aborted) return;
        if (span === this.next) this.follow(undefined);
        else this.events.failed();
        span.abort.abort();
      });
  }

  private async open(span: Span, seconds: number): Promise<Opened> {
    const { item, source, abort } = span;
    const startMs = source.isConverted && seconds > 0 ? Math.floor(seconds * 1000) : undefined;
    const skipped = (startMs ?? 0) / 1000;
    const url = () => {
      if (startMs === undefined) span.source = nearestOf(item, span.source);
      return withQuery(span.source.url, { startMs });
    };
    const reader = new Reader(url, abort.signal, (tries) => this.pause(span, tries), openAddress);
    const track = await source.demux(reader, seconds - skipped, (item.durationMs ?? 0) / 1000);
    return { track, skipped };
  }

  private async load(span: Span, seconds: number, { track, skipped }: Opened): Promise<void> {
    const origin = this.end;
    const { rate, sampleEntry } = track;
    if (sampleEntry) await this.append(span, initSegment(sampleEntry, rate), () => {});
    const frames: Frame[] = [];
    for await (const frame of track.frames) {
      if (frame.start + frame.samples < (seconds - skipped - 0.5) * rate) continue;
      frames.push(frame);
      if ((frames.length - paddingFramesMax) * frame.samples < segmentS * rate) continue;
      const segment = frames.splice(0, frames.length - paddingFramesMax);
      await this.appendFrames(span, track, segment, [origin + skipped, Infinity]);
    }
    const last = frames[frames.length - 1];
    check(last);
    const end = origin + skipped + (last.start + last.samples - track.padding) / rate;
    await this.appendFrames(span, track, frames, [origin + skipped, end]);
    this.end = end;
  }

  private async finish(): Promise<void> {
    while (!this.next && this.media.readyState === "open") {
      if (this.end - this.audio.currentTime < endingS) this.media.endOfStream();
      else await this.playback();
    }
  }

  /** Whatever lies outside `window` is the encoder's, and is cut off to the sample. */
  private async appendFrames(
    span: Span,
    { rate, sampleEntry }: Track,
    frames: Frame[],
    [from, to]: [number, number],
  ): Promise<void> {
    const bytes = sampleEntry ? mediaSegment(frames) : concat(frames.map(({ data }) => data));
    await this.append(span, bytes, () => {
      this.buffer.appendWindowEnd = Infinity;
      this.buffer.appendWindowStart = from;
      this.buffer.appendWindowEnd = to;
      this.buffer.timestampOffset = from + (frames[0]?.start ?? 0) / rate;
      span.origin ??= from;
    });
    this.events.received();
  }

  /** Waits until playback has made room. */
  private async append(span: Span, bytes: Bytes, prepare: () => void): Promise<void> {
    for (;;) {
      check(!span.abort.signal.aborted);
      const { buffered, currentTime } = this.audio;
      if (!buffered.length || buffered.end(buffered.length - 1) < currentTime + aheadMaxS) {
        try {
          prepare();
          this.buffer.appendBuffer(bytes);
          await once(this.buffer, "updateend");
          return;
        } catch (error) {
          if ((error as Error).name !== "QuotaExceededError") throw error;
        }
      }
      await this.playback();
    }
  }

  private async remove({ origin }: Span): Promise<void> {
    if (origin !== undefined && origin < this.media.duration) {
      this.buffer.remove(origin, Infinity);
      await once(this.buffer, "updateend");
      this.end = origin;
    }
  }

  /** Settles when the element has played on, or the tracks have changed. */
  private playback(): Promise<void> {
    return new Promise((settle) => (this.wake = settle));
  }

  private async pause(span: Span, tries: number): Promise<void> {
    this.events.interrupted();
    await new Promise((settle) => setTimeout(settle, retryDelay(tries)));
    if (this.audio.paused && !span.abort.signal.aborted) await this.playback();
  }
}
