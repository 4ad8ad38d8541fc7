// What every output offers: this device (player.ts), and a TV or speaker (remote.ts).

import type { ReadonlySignal } from "@preact/signals";
import type { Item } from "../api/types";
import type { DeckState } from "./deck";
import type { Playing } from "../play_rules/playing";
import type { Entry, Queue, Repeat } from "../play_rules/queue";

/** When the sleep timer pauses: at a time as `Date.now()` counts it, or when that has ended. */
export type Sleep = number | "chapter" | "track" | undefined;

export type Change = (last: Queue<Item>) => Queue<Item>;

/** Commands that return nothing show their own failures. Times are in seconds. */
export interface Output {
  queue: ReadonlySignal<Queue<Item>>;
  repeat: ReadonlySignal<Repeat>;
  state: ReadonlySignal<DeckState | "gone">;
  position: ReadonlySignal<number>;
  duration: ReadonlySignal<number>;
  speed: ReadonlySignal<number>;
  isConverted: ReadonlySignal<boolean>;
  /** Rises with every jump of the position. */
  seeks: ReadonlySignal<number>;
  /** From 0 to 1, where it is known. */
  volume: ReadonlySignal<number | undefined>;
  sleep: ReadonlySignal<Sleep>;
  /** Replaces the queue, and plays its current entry. */
  start(queue: Queue<Item>, seconds?: number): void | Promise<void>;
  /** What it plays at this moment. */
  playing(): Playing;
  /** Replaces all that it plays. */
  take(playing: Playing): void | Promise<void>;
  /**
   * Changes the queue. Playback is interrupted only if the current entry has gone. `change` is
   * called again if somebody else was faster, so it must name entries, and not their indices.
   */
  edit(change: Change): void | Promise<void>;
  jump(entry: Entry<Item>): void;
  resume(): void;
  pause(): void;
  seek(seconds: number): void;
  setRepeat(repeat: Repeat): void;
  setVolume(level: number): void;
  setSleep(sleep: Sleep): void;
}
