// At an HTTPS address the app opens from the copy that worker/main.ts keeps of it.

import { isOffline } from "../requests/client";
import { catalogue, locale } from "../words/words";

export const opensOffline = location.protocol === "https:" && "serviceWorker" in navigator;

/** The copy includes the film player, whose download must not slow the first screen. */
const firstCopyAfterMs = 3000;

/** The copy has one catalogue. Another address makes the browser install the worker anew. */
const workerUrl = catalogue ? `/worker.js?language=${locale.split("-")[0]}` : "/worker.js";

/** Keeps the copy current. After an upgrade the page loads anew, but never while `isBusy`. */
export function keepAppCopy(isBusy: () => boolean): void {
  const workers = navigator.serviceWorker;
  let controller = workers.controller;
  let isTouched = false;
  const touch = () => (isTouched = true);
  const reload = () => !isBusy() && location.reload();
  const update = () => {
    if (document.hidden || isOffline.peek()) return;
    workers
      .register(workerUrl)
      .then((registration) => registration.update())
      .catch(() => {});
  };
  // A cut line ends a copy, and may be back before the page has noticed it.
  const tryAgain = (afterMs: number) =>
    setTimeout(() => {
      if (workers.controller) return;
      update();
      tryAgain(2 * afterMs);
    }, afterMs);
  addEventListener("pointerdown", touch, { once: true });
  addEventListener("keydown", touch, { once: true });
  workers.addEventListener("controllerchange", () => {
    if (controller) addEventListener("hashchange", reload);
    if (controller && !isTouched) reload();
    controller = workers.controller;
  });
  setTimeout(() => isOffline.subscribe(update), controller ? 0 : firstCopyAfterMs);
  tryAgain(2 * firstCopyAfterMs);
  document.addEventListener("visibilitychange", update);
}
