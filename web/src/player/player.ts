// This device as an output. It lives outside the screens, so music plays on while they change.
// Of its two decks one plays. The other preloads the next track, unless the first can join it.

import { batch, computed, effect, signal } from "@preact/signals";
import { ApiError, isOffline } from "../requests/client";
import type { Item } from "../api/types";
import { recordProgress } from "../library/changes";
import { isPlayedAt, progressFrom, type Moment } from "../play_rules/progress";
import { complain, tell } from "../state/notices";
import { bookSpeed, levelling, limitedKbps, volume } from "../state/preferences";
import { copyOf, openCopy } from "../store/copies";
import { Deck, type DeckEvents, type DeckState } from "./deck";
import { isOtherPart } from "../play_rules/chapters";
import { loudnessFactor } from "../play_rules/loudness";
import type { Change, Output } from "./output_interface";
import type { Playing } from "../play_rules/playing";
import { following, queueOf, type Entry, type Queue, type Repeat } from "../play_rules/queue";
import { chapterEndPassed, fallAsleep, isAsleep, sleep, sleepsAtEnd } from "./sleep";
import { t } from "../words/words";

export const queue = signal<Queue<Item>>(queueOf([]));
export const repeat = signal<Repeat>("off");
export const state = signal<DeckState>("paused");
export const position = signal(0);
const duration = signal(0);
const isConverted = signal(false);
export const seeks = signal(0);

export const current = computed(() => queue.value.entries[queue.value.index]?.item);
export const isPlaying = computed(() => state.value !== "paused");
const isWaiting = computed(() => isPlaying.value && state.value !== "playing");
const speed = computed(() => (current.value?.audiobook && Number(bookSpeed.value)) || 1);

/** A song that is only seeking in its buffer goes on within this time. */
const skipAfterMs = 1000;
const failuresInRowMax = 5;
let failuresInRow = 0;
let isCounted = false;
let preloaded: Entry<Item> | undefined;
let preloadedCopy: string | undefined;
/** The entry that the active deck goes on into. */
let joined: Entry<Item> | undefined;
/** Cleared where a browser, such as Safari on iOS, lets only the tapped element play. */
let maySwapDecks = true;
let hasSwapped = false;

const events: DeckEvents = {
  changed(deck) {
    if (deck !== active) return;
    const heard = deck.state === "playing" && deck.item;
    const end = heard ? chapterEndPassed(heard, position.peek(), deck.position) : undefined;
    if (end !== undefined) {
      fallAsleep();
      return local.seek(end);
    }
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
    if (isPlayedAt(deck.item, deck.position)) note(deck.item, "playing");
    preloadNext();
  },
  ended(deck) {
    if (deck !== active || !deck.item) return;
    note(deck.item, "ended");
    const index = following(queue.value, repeat.value);
    const sleepsNow = sleepsAtEnd.value;
    if (sleepsNow) sleep.value = undefined;
    if (index === undefined) load({ ...queue.value, index: 0 }, 0);
    else if (sleepsNow) load(movedTo(index));
    else jump(index, index === queue.value.index ? 0 : undefined);
  },
  advanced() {
    const left = current.peek();
    if (left) note(left, "ended");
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
    complain(`${t("“{title}” cannot be played.", { title: deck.item?.title })} ${error.message}`);
    if (!isRefused && index !== undefined && (failuresInRow += 1) < failuresInRowMax) jump(index);
  },
  delayed: ({ message }) => tell(`${t("The music is waiting.")} ${message}`),
  blocked() {
    if (!hasSwapped) return;
    maySwapDecks = hasSwapped = false;
    swap();
    jump(queue.value.index);
  },
};

let active = new Deck(events);
let spare = new Deck(events);
markDecks();
effect(() => {
  if (joined && joined !== upcoming()) join(undefined);
  void [repeat.value, queue.value, volume.value, levelling.value, speed.value, sleep.value];
  adjust();
});

isAsleep.subscribe((isOver) => {
  if (!isOver) return;
  active.pause();
  document.querySelector("video")?.pause();
});

function upcoming(): Entry<Item> | undefined {
  if (sleepsAtEnd.value) return undefined;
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

/** It compares with the item's own place, so that a start at a chapter is saved too. */
function note(item: Item, moment: Moment): void {
  if (isCounted) return;
  const progress = { ...progressFrom(item, startOf(item)), isCounted };
  const change = recordProgress(progress, item, active.position, moment);
  isCounted = change === "play";
  if (change !== undefined) item.positionMs = change === "play" ? undefined : change * 1000;
}

/** An iPhone's lock screen follows the element that was loaded last, unless that is muted. */
function markDecks(): void {
  for (const deck of [active, spare]) {
    deck.audio.toggleAttribute("data-active", deck === active);
    deck.audio.muted = deck !== active;
  }
}

/** The next entry that this device has. A book waits instead, because a part would be missed. */
function nextHere(): number | undefined {
  const { entries, index } = queue.peek();
  const count = repeat.peek() === "all" ? entries.length : entries.length - index;
  for (let step = 1; step < count && !current.peek()?.audiobook; step += 1) {
    const at = (index + step) % entries.length;
    if (entries[at] && copyOf(entries[at].item)) return at;
  }
  return undefined;
}

function skipAbsent(): void {
  const index = active.copy ? undefined : nextHere();
  if (index === undefined) return;
  tell(t("Songs that are not on this device were skipped."));
  jump(index);
}

effect(() => {
  if (!isWaiting.value || !isOffline.value || !current.value) return;
  const timer = setTimeout(skipAbsent, skipAfterMs);
  return () => clearTimeout(timer);
});

function swap(): void {
  [active, spare] = [spare, active];
  markDecks();
  spare.cue(undefined);
  preloaded = undefined;
}

function startOf(item: Item): number {
  return item.resumeFromMs === undefined ? 0 : (item.positionMs ?? 0) / 1000;
}

/** The queue at `index`, whose entry forgets its place if the book has been elsewhere since. */
function movedTo(index: number): Queue<Item> {
  const item = queue.value.entries[index]?.item;
  if (item && isOtherPart(item, current.peek())) item.positionMs = undefined;
  return { ...queue.value, index };
}

/**
 * Waits until the playing track no longer needs the bandwidth, or the home's converter. A copy on
 * this device needs neither, and is loaded even if it is joined, so that Next starts at once.
 */
function preloadNext(): void {
  if (active.urlForReceiver) return;
  const entry = upcoming();
  const from = !entry || isOtherPart(entry.item, current.peek()) ? 0 : startOf(entry.item);
  const joins = entry && from === 0 && active.canJoin(entry.item);
  if (joins && entry !== joined) join(entry);
  const copy = entry && copyOf(entry.item);
  // With one deck too, the next song must start in the event that ends this one.
  if (copy) void openCopy(copy);
  if (!entry || (entry === preloaded && copy?.key === preloadedCopy) || !maySwapDecks) return;
  const { buffered, currentTime } = active.audio;
  const ahead = buffered.length ? buffered.end(buffered.length - 1) - currentTime : 0;
  const isNearEnd = active.duration - active.position < 20;
  if (!copy && (joins || (!isNearEnd && (ahead < 10 || limitedKbps(entry.item))))) return;
  [preloaded, preloadedCopy] = [entry, copy?.key];
  spare.cue(entry.item, from);
  spare.preload();
}

export function savePlace(): void {
  const item = current.peek();
  if (item?.resumeFromMs !== undefined && active.position >= 1) note(item, "halted");
}

/** Takes `next` as the queue, paused at `seconds` of its current entry. */
export function load(next: Queue<Item>, seconds?: number): void {
  if (isPlaying.peek()) savePlace();
  const entry = next.entries[next.index];
  // Whoever has played it so far has counted it.
  isCounted = !!entry && isPlayedAt(entry.item, seconds ?? 0);
  joined = undefined;
  batch(() => {
    queue.value = next;
    if (entry && entry === preloaded && maySwapDecks && !seconds) {
      swap();
      hasSwapped = true;
      events.changed(active);
    } else {
      active.cue(entry?.item, entry ? (seconds ?? startOf(entry.item)) : 0);
    }
    if (!entry) spare.cue((preloaded = undefined));
  });
}

function start(next: Queue<Item>, seconds?: number): void {
  batch(() => {
    load(next, seconds);
    active.play();
  });
}

function jump(index: number, seconds?: number): void {
  start(movedTo(index), seconds);
}

function edit(change: Change): void {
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

/** A receiver belongs to one element, so the deck that is returned plays all until it is given back. */
export function deckForReceiver(): Deck {
  join(undefined);
  spare.cue((preloaded = undefined));
  return active;
}

export const pause = () => active.pause();

export function playing(): Playing {
  const seconds = position.peek() >= (duration.peek() || Infinity) ? 0 : position.peek();
  return { queue: queue.peek(), repeat: repeat.peek(), seconds, isPaused: !isPlaying.peek() };
}

export function take(next: Playing): void {
  batch(() => {
    repeat.value = next.repeat;
    (next.isPaused ? load : start)(next.queue, next.seconds);
  });
}

export const local: Output = {
  ...{ queue, repeat, state, position, duration, speed, isConverted, seeks, sleep },
  ...{ start, take, edit, pause },
  playing() {
    // The signal `position` is up to a quarter of a second behind the element.
    active.readTime();
    return playing();
  },
  volume: computed(() => Number(volume.value) || 0),
  jump: (entry) => jump(queue.value.entries.indexOf(entry)),
  resume: () => active.play(),
  seek(seconds) {
    // A seek into another chapter is not the end of one.
    position.value = seconds;
    active.seek(seconds);
    seeks.value += 1;
  },
  setRepeat: (mode) => void (repeat.value = mode),
  setVolume: (level) => void (volume.value = `${level}`),
  setSleep: (when) => void (sleep.value = when),
};
