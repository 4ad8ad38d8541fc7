// Which output is chosen, and how playback moves from one to another.

import { batch, effect, untracked } from "@preact/signals";
import { get, withQuery, type Query } from "../requests/client";
import type { Item, Playback } from "../api/types";
import { stored } from "../browser/storage";
import { isSlide } from "../library/contents";
import { sequenceOf } from "../library/paged_list";
import { only, type Playing } from "../play_rules/playing";
import { complain, tell } from "../state/notices";
import { chosenOutput } from "../state/preferences";
import { go, replace, route } from "../state/router";
import { canPlayOn, hrefOf, isSignedIn, session } from "../state/session";
import { closeDialogs } from "../ui/dialog";
import { unlockVideo } from "./film_element";
import { current, isPlaying, output, remote, state } from "./output";
import * as player from "./player";
import type { Output } from "./output_interface";
import { Remote, type Target } from "./remote";
import { openViewer } from "./slide_viewer";
import { undoably } from "./undo";
import { t } from "../words/words";

/** In `chosenOutput`: the person has left an output playing, and does not want to follow it. */
const onlyHere = "here";
/** A screen needs several round trips to find a place in a song. This device plays on meanwhile. */
const cueMs = 2000;
/** No output sounds sooner after its order. */
const orderMs = 100;
/** A clip up to this length starts again within its slide show. A longer one keeps its place. */
const shortClipMs = 60_000;

function open(target: Target): Remote {
  const opened: Remote = new Remote(target, () => {
    if (remote.peek() !== opened) return;
    use(undefined);
    tell(t("{name} is gone, so Hearth plays on this device.", { name: target.name }));
  });
  return opened;
}

function use(next: Remote | undefined, choice = ""): void {
  remote.peek()?.close();
  remote.value = next;
  const { id, name } = next?.target ?? {};
  chosenOutput.value = next ? JSON.stringify({ id, name }) : choice;
}

/** An output that is gone cannot be stopped, and need not be. */
function release(source: Remote): void {
  const isGone = source.state.peek() === "gone";
  source.stop().catch((error: unknown) => isGone || complain(error));
}

/** The home ends the timer of an output that is released, and refuses one where nothing plays. */
function moveSleep(from: Output, to: Output): void {
  const sleep = from.sleep.peek();
  if (!sleep) return;
  if (to === player.local || to.queue.peek().entries.length > 0) to.setSleep(sleep);
  if (from === player.local) from.setSleep(undefined);
}

/** If the target does not play, the source goes on. */
async function move(source: Output, target: Remote): Promise<void> {
  const home = current.peek()?.home;
  const playing = only(source.playing(), (item) => item.home === home);
  const { queue, seconds } = playing;
  const wasPlaying = isPlaying.peek();
  const isHeardHere = source === player.local && state.peek() === "playing";
  const cues =
    isHeardHere && target.target.kind === "screen" && source.duration.peek() - seconds > 4;
  const handOver = (): void => void (remote.peek() && source.pause());
  const timer = cues ? setTimeout(handOver, cueMs) : undefined;
  if (wasPlaying && !cues) source.pause();
  const later = { ...playing, seconds: seconds + (source.speed.peek() * cueMs) / 1000 };
  const started = cues
    ? target.startLater(later, cueMs - orderMs)
    : queue.entries.length > 0 && target.take(playing);
  use(target);
  try {
    await started;
  } catch (error) {
    clearTimeout(timer);
    if (remote.peek() !== target) throw error;
    use(source instanceof Remote ? open(source.target) : undefined);
    if (wasPlaying) output.peek().resume();
    throw error;
  }
  moveSleep(source, target);
  if (source instanceof Remote) release(source);
}

async function isBusy({ id }: Target): Promise<boolean> {
  const { state } = await get<Playback>(`/renderers/${encodeURIComponent(id)}?after=0`);
  return state === "playing" || state === "starting";
}

/**
 * Chooses a TV or speaker, and lets `play` play on it. Without `play`, playback moves there, unless
 * the person has nothing playing and the output has: then this page only follows it.
 */
export async function playOn(target: Target, play?: () => unknown): Promise<void> {
  const source = output.peek();
  if (remote.peek()?.target.id === target.id) return void (await play?.());
  const isIdle = state.peek() === "paused";
  const moves = !play && current.peek() && !(isIdle && (await isBusy(target)));
  const next = open(target);
  if (moves) return undoably(() => move(source, next), next);
  const isOwn = !(source instanceof Remote) || source.playback.peek()?.own;
  if (isPlaying.peek() && isOwn) source.pause();
  use(next);
  await play?.();
  if (play && isOwn) moveSleep(source, next);
}

/** Chooses this device, as `playOn` does. Call it in the tap, or iOS keeps silent. */
export async function playHere(play?: () => unknown): Promise<void> {
  const [source, item] = [remote.peek(), current.peek()];
  if (!source) return void (await play?.());
  const playing = source.playing();
  const moves = !play && item && !item.missing;
  const takesOver = moves || (item && source.playback.peek()?.own);
  if (takesOver) release(source);
  batch(() => {
    use(undefined);
    if (moves && item.kind === "audio") player.take(only(playing, ({ kind }) => kind === "audio"));
  });
  if (takesOver) moveSleep(source, player.local);
  if (moves && item.kind !== "audio") continueShowing(playing, item);
  await play?.();
}

/** Goes on here with the film or the slide show that is `playing`, whose current entry is `item`. */
function continueShowing(playing: Playing, item: Item): void {
  const { seconds, isPaused, tracks } = playing;
  const { queue } = only(playing, isSlide);
  const slides = queue.entries.map((entry) => entry.item);
  const isShortClip = item.role === "clip" && (item.durationMs ?? 0) <= shortClipMs;
  const isShow = item.kind === "image" || (isShortClip && slides.length > 1);
  closeDialogs();
  // A track's number holds for one version. The home knows the choice for whichever plays here.
  const start = { from: seconds, paused: isPaused || undefined, ...(!item.versions && tracks) };
  if (isShow) openViewer(sequenceOf(slides), queue.index, !isPaused);
  else show(item, start);
}

/** Opens a film or a photo on this device. `start` is the query of the film's player. */
export function show(item: Item, start: Query = {}): void {
  unlockVideo();
  go(item.kind === "video" ? withQuery(hrefOf(item, "watch"), start) : hrefOf(item));
}

/** Chooses this device, and lets the output play on. */
export const disconnect = (): void => use(undefined, onlyHere);

function storedTarget(): Target | undefined {
  try {
    const target = JSON.parse(chosenOutput.peek()) as Partial<Target> | null;
    return target?.id && target.name ? { id: target.id, name: target.name } : undefined;
  } catch {
    return undefined;
  }
}

/** Follows the output `id`, if this login plays on it or the person has `asked` for it. */
async function follow(id: string, isAsked: boolean): Promise<void> {
  const path = `/renderers/${encodeURIComponent(id)}?after=0&optional=true`;
  const found = await get<Playback | undefined>(path);
  if (!found) return;
  const isInUse = found.own && ["starting", "playing", "paused"].includes(found.state);
  if (isAsked || (isInUse && !remote.peek() && !isPlaying.peek())) use(open(found.renderer));
}

/** Takes the choice that another tab of this browser has made. */
function followOtherTab(): void {
  const choice = (chosenOutput.value = stored.get("output") ?? "");
  const target = storedTarget();
  if (target?.id === remote.peek()?.target.id) return;
  // The bar is about to show the output, so nothing could pause this device any more.
  if (!remote.peek() && isPlaying.peek()) player.pause();
  use(target && open(target), choice);
}

/** Restores the choice after a reload, and forgets it when the person signs out. */
export function keepOutputChosen(): void {
  let isRestored = false;
  effect(() => {
    if (session.value === undefined || isRestored === (isSignedIn.value && canPlayOn())) return;
    isRestored = !isRestored;
    untracked(() => {
      const target = storedTarget();
      if (!isRestored) use(undefined);
      else if (target) use(open(target));
      else if (chosenOutput.peek() !== onlyHere) follow("current", false).catch(() => {});
    });
  });
  addEventListener("storage", ({ key }) => {
    if (key === "output" && isRestored) followOtherTab();
  });
  // People have bookmarked the page of a remote control.
  effect(() => {
    const [name, id = "current"] = route.value.parts;
    if (name !== "renderer" || !isSignedIn.value) return;
    replace("#/");
    follow(id, true).catch(() => {});
  });
}
