// Dates what is done here by the home's clock. This device's own may be wrong, and may jump.

import { stored } from "../browser/storage";
import type { Moment } from "../store/database";

/** The most that the API takes, which is 49 days. */
const ageMaxMs = 2 ** 32 - 1;
/** The home's clock is told in whole seconds. */
const clockStepMs = 2000;

/** The home's time at this page's last contact, less the page's own steady time. */
let origin = 0;

export function noteContact({ headers }: Response): void {
  const told = Date.parse(headers.get("Date") ?? "") || Date.now();
  origin = told - performance.now();
  stored.set("contact", `${told}`);
  stored.set("clock-offset", `${told - Date.now()}`);
}

export function momentNow(): Moment {
  const number = (key: string) => Number(stored.get(key) ?? 0);
  return { at: Date.now(), after: number("contact"), offset: number("clock-offset") };
}

/**
 * A clock that has jumped did so before the moment or after it, which gives two ages. The greater
 * of the possible ones counts, so that a jump never undoes another device's later change.
 */
export function ageOf({ at, after, offset }: Moment, homeNow = origin + performance.now()): number {
  const most = homeNow - after + clockStepMs;
  const byClockNow = Date.now() - at;
  const byClockThen = offset === undefined ? byClockNow : homeNow - offset - at;
  const hasJumped = Math.abs(byClockThen - byClockNow) > clockStepMs;
  const ages = (hasJumped ? [byClockNow, byClockThen] : [byClockNow]).filter(
    (age) => age >= -clockStepMs && age <= most,
  );
  return Math.round(Math.min(Math.max(0, ...(ages.length > 0 ? ages : [most])), ageMaxMs));
}
