// What tests know of the command that runs them, as in tests/system/suite.py.

import { test } from "node:test";

export const isLong = process.env.HEARTH_LONG === "1";

/** The deadline of every wait. It guards against a hang, and is no check. */
export const patienceMs = 1000 * Number(process.env.HEARTH_PATIENCE ?? 120);

/** A test for `./dev test --long`. Later tests must pass with and without it. */
export function longTest(name: string, steps: () => void | Promise<void>): void {
  if (isLong) test(name, steps);
}

/** How far a sweep goes in this run: a count, or the rows themselves. */
export const sweep = <T>(quick: T, full: T): T => (isLong ? full : quick);
