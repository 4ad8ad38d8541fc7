// Notices that something on the screen has changed at the home. The home tells nobody of that, so a
// visible page asks again for what it shows.

import { useEffect, useRef } from "preact/hooks";
import { isGone, isOffline } from "../requests/client";
import { revision } from "../state/session";

const everyMs = 15_000;

/** Asks the home. If the answer differs from what is on the screen, it gives what shows it. */
export type Check = () => Promise<(() => void) | false>;

/** A new URL of the same picture is no news, and would only make it flicker. */
const textOf = (answer: unknown) =>
  JSON.stringify(answer, (key, value: unknown) => (/Url$/.test(key) ? undefined : value));

export const differs = (one: unknown, other: unknown): boolean => textOf(one) !== textOf(other);

const checks = new Set<Check>();

/** A failure needs no message: the next check tries again, and the screen shows a lost connection. */
function checkAll(): void {
  const asked = revision.peek();
  // A menu or the photo viewer names entries by their index, so nothing moves behind a dialog.
  const mayShow = () => revision.peek() === asked && !document.querySelector("dialog[open]");
  for (const check of document.hidden || isOffline.peek() ? [] : checks)
    check()
      .then((show) => show && checks.has(check) && mayShow() && show())
      .catch(() => {});
}

setInterval(checkAll, everyMs);
document.addEventListener("visibilitychange", checkAll);

/** Runs `check` regularly. `reload` has the screen say that what it has shown is gone. */
export function useFollowing(key: unknown, check: Check, reload = (): void => {}): void {
  const latest = useRef(check);
  latest.current = check;
  useEffect(() => {
    const own: Check = () => latest.current().catch((error) => isGone(error) && reload);
    checks.add(own);
    return () => void checks.delete(own);
  }, [key]);
}
