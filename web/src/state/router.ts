// The address after "#" says which screen is shown. Going back restores the scroll position.

import { signal } from "@preact/signals";
import { parseRoute } from "../lib/route";

export const route = signal(parseRoute(location.hash));

const scrollPositions = new Map<number, number>();
let stopRestoring = () => {};

/** Numbers the entries of this tab's history, from 0 for the one that opened the app. */
function enter(depthOfNew: number): number {
  const known = (history.state as { depth?: number } | null)?.depth;
  if (known !== undefined) return known;
  history.replaceState({ depth: depthOfNew }, "");
  scrollPositions.delete(depthOfNew);
  return depthOfNew;
}

let depth = enter(0);

/** The page may still be growing, so this goes on until it fits or the person takes over. */
function restoreScroll(top: number): void {
  const inputs = ["wheel", "pointerdown", "keydown"];
  const observer = new ResizeObserver(() => scrollTo(0, top));
  const timer = setTimeout(() => stopRestoring(), 15_000);
  const stop = () => {
    observer.disconnect();
    clearTimeout(timer);
    inputs.forEach((name) => removeEventListener(name, stop));
  };
  stopRestoring = stop;
  inputs.forEach((name) => addEventListener(name, stop, { passive: true }));
  observer.observe(document.body);
}

history.scrollRestoration = "manual";
addEventListener("hashchange", () => {
  stopRestoring();
  scrollPositions.set(depth, scrollY);
  depth = enter(depth + 1);
  route.value = parseRoute(location.hash);
  const top = scrollPositions.get(depth);
  if (top) restoreScroll(top);
  else scrollTo(0, 0);
});

export function go(hash: string): void {
  location.hash = hash;
}

/** Changes the address without a new entry in the history. */
export function replace(hash: string): void {
  history.replaceState(history.state, "", hash);
  route.value = parseRoute(hash);
}

export function back(): void {
  if (depth > 0) history.back();
  else replace("#/");
}
