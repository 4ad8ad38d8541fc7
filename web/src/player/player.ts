// The music player. It lives outside the screens, so it plays on while the person navigates.
// Of its two decks one plays. The other preloads the next track, unless the first can join it.

import { batch, computed, effect, signal } from "@preact/signals";
import { ApiError } from "../api/client";
import type { Item } from "../api/types";
import { countPlay, savePosition } from "../library/changes";
import { complain, tell } from "../state/notices";
import { bookSpeed, levelling, limitedKbps, volume } from "../state/preferences";
import { chaptersOf, indexAt } from "./chapters";
import { Deck, type DeckEvents, type DeckState } from "./deck";
import { loudnessFactor } from "./loudness";
import { following, queueOf, type Entry, type Queue, type Repeat } from "./queue";

export const queue = signal<Queue<Item>>(queueOf([]));
export const repeat = signal<Repeat>("off");
export const state = signal<DeckState>("paused");
export const position = signal(0);
export const duration = signal(0);
export const isConverted = signal(false);
/** Rises with every jump of the position. */
export const seeks = signal(0);

export const current = computed(() => queue.value.entries[queue.value.index]?.item);
export const isPlaying = computed(() => state.value !== "paused");
export const speed = computed(() => (current.value?.audiobook && Number(bookSpeed.value)) || 1);
export const chapters = computed(() => chaptersOf(current.value));
export const chapter = computed(
  () => chapters.value[indexAt(current.value?.chapters ?? [], position.value)],
);

/** Audiobooks and podcasts keep a position of their own. */
export const isLong = (item: Item) => item.audiobook || (item.durationMs ?? 0) > 20 * 60_000;

const failuresInRowMax = 5;
let failuresInRow = 0;
let isCounted = false;
let preloaded: Entry<Item> | undefined;
/** The entry that the active deck goes on into. */
let joined: Entry<Item> | undefined;
/** Cleared where a browser, such as Safari on iOS, lets only the tapped element play. */
let maySwapDecks = true;
let hasSwapped = false;

const events: DeckEvents = {
  changed(deck) {
    if (deck !== active) return;
    batch(() => {
      state.value = deck.state;
      position.value = deck.position;
      duration.value = deck.duration;
      isConverted.value = deck.isConverted;
    });
    adjust();
    if (deck.state !== "playing" || !deck.item) return;
    failuresInRow = 0;
    hasSwapped = false;
    if (!isLong(deck.item) && deck.position > Math.min(deck.duration / 2, 240)) count(deck.item);
    preloadNext();
  },
  ended(deck) {
    if (deck !== active || !deck.item) return;
    count(deck.item);
    const index = following(queue.value, repeat.value);
    if (index === undefined) load({ ...queue.value, index: 0 }, 0);
    else jump(index, 0);
  },
  advanced() {
    const left = current.peek();
    if (left) count(left);
    const index = queue.value.entries.findIndex((entry) => entry === joined);
    isCounted = false;
    joined = undefined;
    batch(() => {
      queue.value = { ...queue.value, index };
      position.value = active.position;
      seeks.value += 1;
    });
  },
  failed(deck, error) {
    const isRefused = error instanceof ApiError && [401, 403, 429].includes(error.status);
    const index = following(queue.value, "off");
    complain(`“${deck.item?.title}” cannot be played. ${error.message}`);
    if (!isRefused && index !== undefined && (failuresInRow += 1) < failuresInRowMax) jump(index);
  },
  delayed: ({ message }) => tell(`The music is waiting. ${message}`),
  blocked() {
    if (!hasSwapped) return;
    maySwapDecks = hasSwapped = false;
    swap();
    jump(queue.value.index);
  },
};

let active = new Deck(events);
let spare = new Deck(events);
active.audio.dataset.active = "";
effect(() => {
  if (joined && joined !== upcoming()) join(undefined);
  void [repeat.value, queue.value, volume.value, levelling.value, speed.value];
  adjust();
});

function upcoming(): Entry<Item> | undefined {
  return queue.value.entries[following(queue.value, repeat.value) ?? -1];
}

function join(entry: Entry<Item> | undefined): void {
  joined = entry;
  active.follow(entry?.item);
}

/** Sets the volume and the speed for the current track. */
function adjust(): void {
  const { audio, duration, position } = active;
  const now = queue.peek();
  const factorAt = (index: number) => loudnessFactor(now, index, levelling.peek());
  // The volume cannot change at an exact sample, so the lower one holds around a joint.
  const isAtJoint = joined && duration - position < 0.5;
  const next = isAtJoint ? factorAt(following(now, repeat.peek()) ?? now.index) : Infinity;
  audio.volume = Math.min(1, (Number(volume.peek()) || 0) * Math.min(factorAt(now.index), next));
  const rate = speed.peek();
  if (audio.playbackRate !== rate) audio.playbackRate = audio.defaultPlaybackRate = rate;
}

function count(item: Item): void {
  if (!isCounted) countPlay(item);
  isCounted = true;
}

function swap(): void {
  [active, spare] = [spare, active];
  active.audio.dataset.active = "";
  delete spare.audio.dataset.active;
  spare.cue(undefined);
  preloaded = undefined;
}

function startOf(item: Item): number {
  return isLong(item) ? (item.positionMs ?? 0) / 1000 : 0;
}

/** Waits until the playing track no longer needs the bandwidth, or the home's converter. */
function preloadNext(): void {
  const entry = upcoming();
  if (entry && active.canJoin(entry.item)) return entry === joined ? undefined : join(entry);
  if (!entry || entry === preloaded || !maySwapDecks) return;
  const { buffered, currentTime } = active.audio;
  const ahead = buffered.length ? buffered.end(buffered.length - 1) - currentTime : 0;
  const isNearEnd = active.duration - active.position < 20;
  if (!isNearEnd && (ahead < 10 || limitedKbps(entry.item))) return;
  preloaded = entry;
  spare.cue(entry.item, startOf(entry.item));
  spare.preload();
}

export function saveLongPosition(): void {
  const item = current.peek();
  if (!item || !isLong(item) || isCounted || active.position < 1) return;
  item.positionMs = active.position * 1000;
  savePosition(item, active.position);
}

/** Takes `next` as the queue, paused at `seconds` of its current entry. */
export function load(next: Queue<Item>, seconds?: number): void {
  if (isPlaying.peek()) saveLongPosition();
  const entry = next.entries[next.index];
  isCounted = false;
  joined = undefined;
  batch(() => {
    queue.value = next;
    if (entry && entry === preloaded && maySwapDecks) {
      swap();
      hasSwapped = true;
      events.changed(active);
    } else {
      active.cue(entry?.item, entry ? (seconds ?? startOf(entry.item)) : 0);
    }
    if (!entry) spare.cue((preloaded = undefined));
  });
}

export function start(next: Queue<Item>, seconds?: number): void {
  batch(() => {
    load(next, seconds);
    active.play();
  });
}

export function jump(index: number, seconds?: number): void {
  start({ ...queue.value, index }, seconds);
}

/** Changes the queue. Playback is interrupted only if the current entry has gone. */
export function edit(change: (last: Queue<Item>) => Queue<Item>): void {
  const last = queue.value;
  const next = change(last);
  if (next.entries[next.index] === last.entries[last.index]) queue.value = next;
  else if (isPlaying.value) start(next);
  else load(next);
}

/** Call this in a tap whose tracks are still to be fetched: iOS then lets them play. */
export function prepare(): void {
  if (!active.audio.getAttribute("src")) active.audio.load();
}

export const resume = () => active.play();
export const pause = () => active.pause();
export const toggle = () => (isPlaying.value ? pause() : resume());

export function seek(seconds: number): void {
  active.seek(seconds);
  seeks.value += 1;
}

/** Of an audiobook's jumps, in seconds. */
export const jumpS = 30;

export const skip = (seconds: number) => seek(active.position + seconds);

const nextIndex = computed(() => following(queue.value, repeat.value === "off" ? "off" : "all"));
const nextChapter = computed(() => chapters.value[(chapter.value?.index ?? -1) + 1]);
export const hasNext = computed(() => !!nextChapter.value || nextIndex.value !== undefined);

export function next(): void {
  if (nextChapter.value) seek(nextChapter.value.start);
  else if (nextIndex.value !== undefined) jump(nextIndex.value);
}

export function previous(): void {
  const { index = 0, start = 0 } = chapter.value ?? {};
  const earlier = chapters.value[index - 1];
  if (active.position > start + 3) seek(start);
  else if (earlier || queue.value.index === 0) seek(earlier?.start ?? 0);
  else jump(queue.value.index - 1);
}
