// Offers the way back when a tap has moved the place in a film or a book, whatever was tapped and
// wherever it plays. It needs no network. Later, and on other devices, the home's history serves.

import { effect, untracked } from "@preact/signals";
import type { Item } from "../api/types";
import { rereadWhenSaved, savePosition } from "../library/changes";
import { offer, setWatched, shownOffer } from "../library/progress";
import { clock } from "../text/format";
import { video } from "./film_element";
import { film } from "./media_session";
import * as player from "./output";
import { t } from "../words/words";

interface Place {
  item: Item;
  seconds: number;
}

/** The buttons that skip move less, and each has an opposite. */
const farSeconds = player.jumpS + 5;
/** A TV, or a film that is converted, may take so long to arrive where a tap has sent it. */
const arrivalMs = 15_000;

const workOf = (item?: Item) => (item?.audiobook && item.albumId) || (item?.cardId ?? item?.id);

/** Nothing while a player is on its way to its place. */
function placeNow(): Place | undefined {
  const shown = film.peek();
  const item = shown ?? player.current.peek();
  const seconds = shown ? video.currentTime : player.position.peek();
  const isThere = shown
    ? seconds > 0 || video.played.length > 0
    : player.state.peek() !== "loading";
  return isThere && item?.resumeFromMs !== undefined ? { item, seconds } : undefined;
}

/** The place that the work of `item` had when it was started. */
function savedPlace(item: Item): Place | undefined {
  const queued = player.isPlaying.peek() ? player.queue.peek().entries : [];
  const [last] = (film.peek() ? [item] : queued.map((entry) => entry.item))
    .filter((file) => workOf(file) === workOf(item) && file.positionMs)
    .sort((one, other) => (other.playedAt ?? "").localeCompare(one.playedAt ?? ""));
  return last && { item: last, seconds: (last.positionMs ?? 0) / 1000 };
}

function isFar(from: Place, to: Place): boolean {
  const rest = ({ item, seconds }: Place) => (item.durationMs ?? 0) / 1000 - seconds;
  const acrossFiles = Math.min(rest(from) + to.seconds, rest(to) + from.seconds);
  const distance = from.item.id === to.item.id ? to.seconds - from.seconds : acrossFiles;
  return Math.abs(distance) > farSeconds;
}

/** Nobody needs help to find the first seconds of a film again. */
const isAtBeginning = ({ item, seconds }: Place) => item.kind === "video" && seconds < farSeconds;

/** Moves whatever plays that work. Otherwise it would soon overwrite the place again. */
export async function movePlayerTo({ item, seconds }: Place): Promise<void> {
  tappedAt = 0;
  const [output, queue] = [player.output.peek(), player.queue.peek()];
  const index = queue.entries.findIndex((entry) => entry.item.id === item.id);
  if (workOf(film.peek()) === workOf(item)) video.currentTime = seconds;
  else if (index < 0 || workOf(player.current.peek()) !== workOf(item)) return;
  else if (index === queue.index) output.seek(seconds);
  else await player.switchTo({ ...queue, index }, seconds);
}

function offerWayBack(place: Place, now: Place): void {
  const key = `place in ${workOf(place.item)}`;
  const shown = shownOffer();
  const undo = async () => {
    await movePlayerTo(place);
    savePosition(place.item, place.seconds);
    rereadWhenSaved();
  };
  const [time, { title }] = [clock(place.seconds), place.item];
  const text =
    place.item.id === now.item.id
      ? t("You were at {time}.", { time })
      : t("You were in “{title}”, at {time}.", { title, time });
  offer(shown?.key === key ? shown : { key, text, undo, covered: shown });
}

/** This file may have been fetched because of a tap. */
let tappedAt = Date.now();
let before: Place | undefined;

function check(): void {
  const now = placeNow();
  if (!now || Date.now() - tappedAt > arrivalMs) return;
  const isSameWork = workOf(before?.item) === workOf(now.item);
  const left = isSameWork ? before : savedPlace(now.item);
  if (left) before = now;
  if (left && isFar(left, now) && !isAtBeginning(left)) offerWayBack(left, now);
}

function onTap({ target }: Event): void {
  check(); // A slider has moved before its click comes.
  if (target instanceof Element && target.closest(".notice")) return;
  tappedAt = Date.now();
  before = placeNow();
}

for (const name of ["click", "change", "keydown"]) addEventListener(name, onTap, { capture: true });
video.addEventListener("timeupdate", check);
effect(() => {
  void [player.position.value, player.queue.value, player.state.value];
  untracked(check);
});

/** `item` is a book or one of its files. */
export function markBook(item: Item, isFinished: boolean): Promise<void> {
  const id = workOf(item) ?? "";
  if (workOf(player.current.peek()) === id) player.pause();
  const book = id === item.id ? undefined : { id, title: item.album ?? item.title };
  return setWatched(book ? { ...item, ...book, kind: "container" } : item, isFinished);
}
