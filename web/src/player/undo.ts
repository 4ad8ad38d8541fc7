// Brings back the queue that a command has replaced or cleared, on any output.

import { computed, signal } from "@preact/signals";
import type { Item } from "../api/types";
import { removeAll, type Queue } from "../play_rules/queue";
import { notice, offerUndo, tell } from "../state/notices";
import { t } from "../words/words";
import { output } from "./output";
import type { Output } from "./output_interface";
import * as player from "./player";
import { Remote } from "./remote";

interface Snapshot {
  queue: Queue<Item>;
  seconds: number;
  isOn: boolean;
  /** What a TV needs to go on with a film's sound and subtitles. */
  tracks?: object;
}

function tracksOf(source: Output): object | undefined {
  const { soundNumber, subtitleNumber } =
    (source instanceof Remote && source.playback.peek()) || {};
  if (subtitleNumber === undefined) return undefined;
  return {
    sound: soundNumber ? `${soundNumber}` : undefined,
    subtitles: `${subtitleNumber || "off"}`,
  };
}

/** What `source` plays at this moment, without the entries that `fits` refuses. */
export function snapshot(source: Output, fits: (item: Item) => boolean = () => true): Snapshot {
  if (source instanceof Remote) source.tick();
  const whole = source.queue.peek();
  const unfit = whole.entries.filter(({ item }) => item.missing || !fits(item));
  const queue: Queue<Item> = removeAll(whole, unfit);
  const isOn = source.state.peek() !== "paused";
  if (queue.entries[queue.index] !== whole.entries[whole.index]) return { queue, seconds: 0, isOn };
  const seconds = source === player.local ? player.exactPosition() : source.position.peek();
  // The home refuses a place at the end, where a queue that has finished stands.
  const isOver = seconds >= (source.duration.peek() || Infinity);
  return { queue, seconds: isOver ? 0 : seconds, isOn, tracks: tracksOf(source) };
}

const lost = signal<(Snapshot & { on: Output }) | undefined>(undefined);
export const canBringBack = computed(() => lost.value?.on === output.value);

/** Commands that overlap, as those of a double tap do, are undone together. */
let change: { on: Output; commands: number; before?: Snapshot } | undefined;

const idsOf = ({ entries }: Queue<Item>): string =>
  entries.flatMap(({ item }) => (item.missing ? [] : item.id)).join();

/**
 * Runs a command that may replace the queue of `on`, and offers to undo that. On this device it
 * runs at once, because iOS plays only from within the tap.
 */
export async function undoably(command: () => unknown, on = output.peek()): Promise<void> {
  const mine = (change = change?.on === on ? change : { on, commands: 0 });
  const told = notice.peek();
  mine.commands += 1;
  try {
    if (on instanceof Remote) await on.known();
    mine.before ??= snapshot(on);
    await command();
  } finally {
    mine.commands -= 1;
    if (mine.commands === 0 && change === mine) change = undefined;
    if (mine.commands === 0 && mine.before) keep(mine.before, on, notice.peek() !== told);
  }
}

/** `hasTold`: the command has left a message of its own. */
function keep(before: Snapshot, on: Output, hasTold: boolean): void {
  const [was, now] = [idsOf(before.queue), idsOf(on.queue.peek())];
  if (!was || was === now || on !== output.peek()) return;
  lost.value = { ...before, on };
  if (!hasTold) tell(now ? t("The queue was replaced.") : t("The queue was cleared."));
  offerUndo(bringBack);
}

/** The last queue goes on where it was. This can be undone in turn. */
export async function bringBack(): Promise<void> {
  const last = lost.peek();
  if (!last || !canBringBack.peek()) throw new Error(t("That queue was on another device."));
  const { on, queue, seconds, isOn, tracks } = last;
  await undoably(async () => {
    if (on instanceof Remote)
      await on.start(queue, seconds, { ...tracks, ...(!isOn && { paused: true }) });
    else (isOn ? player.start : player.load)(queue, seconds);
    lost.value = undefined;
    tell(t("The last queue is back."));
  });
}
