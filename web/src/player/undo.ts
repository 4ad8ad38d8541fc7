// Brings back the queue that a command has replaced or cleared, on any output.

import { computed, signal } from "@preact/signals";
import type { Item } from "../api/types";
import { stored } from "../browser/storage";
import { only, type Playing } from "../play_rules/playing";
import type { Queue } from "../play_rules/queue";
import { notice, offerUndo, tell } from "../state/notices";
import { t } from "../words/words";
import { output } from "./output";
import type { Output } from "./output_interface";
import * as player from "./player";
import { Remote } from "./remote";

const lost = signal<(Playing & { on: Output }) | undefined>(undefined);
export const canBringBack = computed(() => lost.value?.on === output.value);

/** Commands that overlap, as those of a double tap do, are undone together. */
let change: { on: Output; commands: number; before?: Playing; wasIdle?: boolean } | undefined;

const idsOf = ({ entries }: Queue<Item>): string =>
  entries.flatMap(({ item }) => (item.missing ? [] : item.id)).join();

/** A checksum of the entries, which a shuffle leaves as it is. */
function sumOf(queue: Queue<Item>): string {
  let sum = 0;
  for (const letter of idsOf({ ...queue, entries: queue.unshuffled ?? queue.entries }))
    sum = (31 * sum + letter.charCodeAt(0)) | 0;
  return `${sum}`;
}

/** Whether the queue is still as one tap has made it, so that nobody will miss it. */
const isUnedited = (queue: Queue<Item>) => stored.get("started-queue") === sumOf(queue);

/**
 * Runs a command that may replace the queue of `on`, and offers to undo that. On this device it
 * runs at once, because iOS plays only from within the tap. Give `to` if the command only moves
 * a queue there, which may have been edited.
 */
export async function undoably(command: () => unknown, to?: Output): Promise<void> {
  const on = to ?? output.peek();
  const mine = (change = change?.on === on ? change : { on, commands: 0 });
  const told = notice.peek();
  mine.commands += 1;
  try {
    const remote = on instanceof Remote ? on : undefined;
    if (remote) await remote.known();
    mine.before ??= { ...only(on.playing()), forStarter: remote?.isOfAnother };
    mine.wasIdle ??= !!remote && !remote.isInUse;
    await command();
  } finally {
    mine.commands -= 1;
    if (mine.commands === 0 && change === mine) change = undefined;
    if (mine.commands === 0 && mine.before) {
      const now = on.queue.peek();
      const isMissed = !now.entries[0] || !(mine.wasIdle || isUnedited(mine.before.queue));
      const hasTold = !!notice.peek() && notice.peek() !== told;
      if (keep(mine.before, on) && isMissed) announce(now, hasTold);
      if (!to && idsOf(now) !== idsOf(mine.before.queue)) stored.set("started-queue", sumOf(now));
    }
  }
}

/** Keeps `before` for `bringBack` if it has been replaced, and returns whether. */
function keep(before: Playing, on: Output): boolean {
  const was = idsOf(before.queue);
  if (!was || was === idsOf(on.queue.peek()) || on !== output.peek()) return false;
  lost.value = { ...before, on };
  return true;
}

/** `hasTold`: the command has left a message of its own. */
function announce({ entries }: Queue<Item>, hasTold = false): void {
  if (!hasTold) tell(entries[0] ? t("The queue was replaced.") : t("The queue was cleared."));
  offerUndo(bringBack);
}

/** `take` loads another device's queue. A page that merely follows that device stays silent. */
export function adoptUndoably(take: () => void): void {
  const before = only(player.playing());
  const isOwn = stored.get("adopted-queue") !== sumOf(before.queue);
  take();
  const now = player.queue.peek();
  const isNew = idsOf(now) !== idsOf(before.queue);
  if (before.queue.entries[0] && isNew) stored.set("adopted-queue", sumOf(now));
  if ((isOwn || !lost.peek()) && keep(before, player.local) && isOwn && !isUnedited(before.queue))
    announce(now);
  // The other device does not say whether it has edited its queue, but a plain album shows it.
  const album = now.entries[0]?.item.albumId;
  const isAlbum = now.entries.every(
    ({ item }, at) => item.albumId === album && item.track === at + 1,
  );
  if (isAlbum && isNew) stored.set("started-queue", sumOf(now));
}

/** The last queue goes on where it was. This can be undone in turn. */
export async function bringBack(): Promise<void> {
  const last = lost.peek();
  if (!last || !canBringBack.peek()) throw new Error(t("That queue was on another device."));
  await undoably(async () => {
    await last.on.take(last);
    lost.value = undefined;
    tell(t("The last queue is back."));
  }, last.on);
}
