// Chooses between the home's answer and what is kept on this device.

import { signal } from "@preact/signals";
import type { Item } from "../api/types";
import { copyOf, copyUrl } from "../store/copies";
import { keeps, keepsLoaded } from "../store/keeps";
import { filesHere } from "../store/kept_library";
import { ApiError, isOffline } from "./client";
import { t } from "../words/words";

/** Whether the home has said that this browser's login is the one whose store this is. */
export const isConfirmed = signal(false);

/** A tunnel is noticed only after seconds, and what is kept need not wait for that. */
const keptAfterMs = 1500;
/** After a failure, it takes so long to learn whether the home is gone or only one request. */
const verdictMs = 2000;

const hasKeeps = () => keepsLoaded.then(() => keeps.peek().length > 0);

/** Whether this device has the item's file, or one of those below it. */
export const isHere = (item: Item): boolean => filesHere(item).some(copyOf);

/** Also true from the app's start until the home's first answer, for which nothing kept waits. */
export const isUnreached = (): boolean => isOffline.value || !isConfirmed.value;

/** The URL of a stored picture. While the home answers, its own may be newer. */
export const offlineUrl = (name: string): string | undefined =>
  isUnreached() ? copyUrl(name) : undefined;

/** Settles as `work` does, or with nothing as soon as the home is out of reach. */
export function unlessOffline<T>(work: Promise<T>): Promise<T | undefined> {
  let stop = (): void => {};
  const offline = new Promise<undefined>((settle) => {
    stop = isOffline.subscribe((now) => now && settle(undefined));
  });
  return Promise.race([work, offline]).finally(() => stop());
}

/** `isComplete`: if `kept` has an answer, that is the one which the home gave last. */
export async function orKept<T>(
  ask: () => Promise<T>,
  kept: () => T | undefined,
  isComplete: () => boolean,
): Promise<T> {
  if (!isOffline.peek()) {
    const asked = ask();
    const isAnswered = await unlessOffline(
      new Promise<boolean>((settle) => {
        const fail = (error: unknown) => {
          const mayBeOffline = error instanceof ApiError && error.isPassing && keeps.peek()[0];
          setTimeout(settle, mayBeOffline ? verdictMs : 0, true);
        };
        asked.then(() => settle(true), fail);
        const takeKept = () => void keepsLoaded.then(() => isComplete() && kept() && settle(false));
        setTimeout(takeKept, isConfirmed.peek() ? keptAfterMs : 0);
      }),
    );
    // What has left the library stays on this device until keeping/main.ts says otherwise.
    const orLast = (error: ApiError) =>
      (([404, 410].includes(error.status) || error.code === "item_unavailable") &&
        isComplete() &&
        kept()) ||
      Promise.reject(error);
    if (isAnswered || !(await hasKeeps()))
      return asked.catch((error: ApiError) => keepsLoaded.then(() => orLast(error)));
  } else if (!(await hasKeeps())) {
    return ask();
  }
  return kept() ?? Promise.reject(new ApiError(t("This is not kept on this device."), 0));
}
