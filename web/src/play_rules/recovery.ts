// What a player does when it has stopped with a failure. The app's two players and the TV share it.

import { t } from "../words/words";

/** The bytes did not arrive, or the browser could not play them. */
export type Cause = "connection" | "format";

export interface Failure {
  cause: Cause;
  /** The place in the track. */
  seconds: number;
  /** There is another form of the track to try, such as a conversion. */
  hasFallback: boolean;
}

/** The failures in a row of each cause, and the place of the last one. */
export interface Failures extends Record<Cause, number> {
  seconds: number;
}

export interface Recovery {
  step: "reload" | "fallback" | "end";
  delayMs: number;
  failures: Failures;
}

export const noFailures: Failures = { connection: 0, format: 0, seconds: 0 };

/** After so much play, or a seek so far, a failure has nothing to do with the earlier ones. */
const nearSeconds = 5;
/** With their pauses, these tries outlast a router that drops its connections for ten seconds. */
const connectionTries = 6;
/** A decoder may be lost once without a fault of the file, as when a phone's screen goes off. */
const formatTries = 2;

/** The pauses stay short, because somebody is waiting for sound. */
export const backoffMs = (tries: number): number => Math.min(500 * 2 ** tries, 4000);

export function recovery(before: Failures, { cause, seconds, hasFallback }: Failure): Recovery {
  const past = Math.abs(seconds - before.seconds) > nearSeconds ? noFailures : before;
  const count = past[cause] + 1;
  const failures = Object.assign({}, past, { [cause]: count, seconds });
  if (cause === "format" && hasFallback && count >= formatTries)
    return { step: "fallback", delayMs: 0, failures: noFailures };
  if (count > (cause === "format" ? formatTries : connectionTries))
    return { step: "end", delayMs: 0, failures: noFailures };
  return { step: "reload", delayMs: count === 1 ? 0 : backoffMs(count - 2), failures };
}

export const messageOf = (cause: Cause): string =>
  cause === "format"
    ? t("This browser cannot play the file.")
    : t("The connection to the home keeps breaking.");
