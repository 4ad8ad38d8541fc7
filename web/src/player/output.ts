// The player as the rest of the app sees it. Its signals and commands are those of the chosen
// output: this device (player.ts), or a TV or speaker that the home plays on (remote.ts).

import { computed, signal } from "@preact/signals";
import type { Item } from "../api/types";
import { chaptersOf, indexAt, placeInBook } from "../play_rules/chapters";
import type { Change, Output } from "./output_interface";
import { local } from "./player";
import { following, type Queue } from "../play_rules/queue";
import { nextPlace, previousPlace } from "../play_rules/steps";
import { complain } from "../state/notices";
import type { Remote } from "./remote";

/** The chosen TV or speaker. Only choice.ts sets it. */
export const remote = signal<Remote | undefined>(undefined);
export const isRemote = computed(() => remote.value !== undefined);
export const output = computed((): Output => remote.value ?? local);

export const queue = computed(() => output.value.queue.value);
export const repeat = computed(() => output.value.repeat.value);
export const state = computed(() => output.value.state.value);
export const position = computed(() => output.value.position.value);
export const duration = computed(() => output.value.duration.value);
export const speed = computed(() => output.value.speed.value);

export const current = computed(() => queue.value.entries[queue.value.index]?.item);
export const isPlaying = computed(() => state.value !== "paused" && state.value !== "gone");
export const chapters = computed(() => chaptersOf(current.value));
export const chapter = computed(
  () => chapters.value[indexAt(current.value?.chapters ?? [], position.value)],
);

export const start = async (next: Queue<Item>): Promise<void> => output.value.start(next);
/** Goes on at `seconds` of another queue, and keeps the rest of what is playing. */
export async function switchTo(queue: Queue<Item>, seconds = 0): Promise<void> {
  const isPaused = !isPlaying.peek() || queue.entries.length === 0;
  await output.peek().take({ queue, repeat: repeat.peek(), seconds, isPaused });
}
export const edit = async (change: Change): Promise<void> => output.value.edit(change);
export const resume = (): void => output.value.resume();
export const pause = (): void => output.value.pause();
export const toggle = (): void => (isPlaying.value ? pause() : resume());
export const seek = (seconds: number): void => output.value.seek(seconds);

/** Of the jumps in an audiobook or a film, in seconds. */
export const jumpS = 30;

export function skip(by: number): void {
  const { index, seconds } = placeInBook(queue.value, position.value + by);
  if (index === queue.value.index) seek(seconds);
  else switchTo({ ...queue.value, index }, seconds).catch(complain);
}

export function jump(index: number): void {
  const entry = queue.value.entries[index];
  if (entry) output.value.jump(entry);
}

const nextIndex = computed(() => following(queue.value, repeat.value === "off" ? "off" : "all"));
const nextChapterS = computed(() => nextPlace(current.value ?? {}, position.value));
export const hasNext = computed(
  () => nextChapterS.value !== undefined || nextIndex.value !== undefined,
);

export function next(): void {
  if (nextChapterS.value !== undefined) seek(nextChapterS.value);
  else if (nextIndex.value !== undefined) jump(nextIndex.value);
}

export function previous(): void {
  const place = previousPlace(current.value ?? {}, position.value);
  const { index } = queue.value;
  if (place === undefined && (index > 0 || current.value?.kind === "image")) jump(index - 1);
  else seek(place ?? 0);
}
