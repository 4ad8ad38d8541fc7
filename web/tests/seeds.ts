// The seeds of a drawn test, and the numbers that follow from one.

import { sweep } from "./suite";

/** HEARTH_SEED replaces `first`, and HEARTH_ROUNDS the number of seeds. */
export function seeds(first: number, quick: number, full: number): number[] {
  const length = Number(process.env.HEARTH_ROUNDS ?? sweep(quick, full));
  return Array.from({ length }, (_, at) => Number(process.env.HEARTH_SEED ?? first) + at);
}

let state = 0;

export function sow(seed: number): void {
  state = seed;
}

/** A number below 1, from Mulberry32, whose neighbouring seeds give unrelated numbers. */
export function draw(): number {
  state = (state + 0x6d2b79f5) | 0;
  let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
  mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
  return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
}

export const pick = <T>(options: readonly T[]): T =>
  options[Math.floor(draw() * options.length)] as T;
