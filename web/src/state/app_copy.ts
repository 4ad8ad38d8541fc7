// At an HTTPS address the app opens from the copy that worker/main.ts keeps of it.

import { uncachedApp } from "../api/sender";
import { isOffline, wantsProxyLogin } from "../requests/client";
import { isConfirmed } from "../requests/offline";
import { keeps, keepsLoaded } from "../store/keeps";
import { replace } from "./router";
import { catalogue, locale } from "../words/words";

export const opensOffline = location.protocol === "https:" && "serviceWorker" in navigator;

/** The copy includes the film player, whose download must not slow the first screen. */
const firstCopyAfterMs = 3000;

/** The copy has one catalogue. Another address makes the browser install the worker anew. */
const workerUrl = catalogue ? `/worker.js?language=${locale.split("-")[0]}` : "/worker.js";

/**
 * A page that has just been opened goes to a proxy's login, as it would without a copy. Kept
 * items must play without that login, so a page that has any only offers the way there.
 */
function followProxyLogin(isInUse: () => boolean): void {
  if (location.pathname + location.search === uncachedApp) return replace(`/${location.hash}`);
  const follow = () => {
    const isNeeded = isInUse() || isConfirmed.peek() || keeps.peek().length > 0;
    if (!isNeeded) location.replace(uncachedApp);
  };
  wantsProxyLogin.subscribe((isWanted) => isWanted && void keepsLoaded.then(follow));
}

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
  followProxyLogin(() => isTouched || isBusy());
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
