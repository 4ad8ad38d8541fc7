// The address after "#" says which screen is shown. Going back restores the scroll positions.
//
// Each open dialog has an entry in the history, so that Back closes it. The entry stays when the
// dialog is closed in another way, and is reused or skipped later. Removing it would take an
// asynchronous step back, which could undo a navigation that follows at once.

import { signal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { parseRoute } from "./route";
import { isRightToLeft } from "../words/words";

export const route = signal(parseRoute(location.hash));

interface Entry {
  depth: number;
  /** 0 or absent for a screen, and from 1 for the dialogs above it. */
  level?: number;
}

const entry = () => history.state as Entry | null;

const scrollPositions = new Map<number, number>();
/** For each depth, how far the rows with each name are scrolled sideways. */
const sidewaysPositions = new Map<number, Map<string, number>>();
let stopRestoring = () => {};

/** Numbers the screens in this tab's history, from 0 for the one that opened the app. */
function enter(depthOfNew: number): number {
  const known = entry()?.depth;
  if (known !== undefined) return known;
  history.replaceState({ depth: depthOfNew }, "");
  scrollPositions.delete(depthOfNew);
  sidewaysPositions.delete(depthOfNew);
  return depthOfNew;
}

let depth = enter(0);
let level = entry()?.level ?? 0;
let address = location.href;
let isRevisit = performance
  .getEntriesByType("navigation")
  .some((load) => (load as PerformanceNavigationTiming).type !== "navigate");

/** Whether Back, Forward or a reload has led to this screen. */
export const isRevisited = () => isRevisit;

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
  if (entry()?.depth === depth) return;
  stopRestoring();
  scrollPositions.set(depth, scrollY);
  isRevisit = entry() !== null;
  depth = enter(depth + 1);
  level = entry()?.level ?? 0;
  address = location.href;
  route.value = parseRoute(location.hash);
  const top = scrollPositions.get(depth);
  if (top) restoreScroll(top);
  else scrollTo(0, 0);
});

/** The ref of an element that scrolls sideways, and has its place again after going back. */
export function useKeptScroll<T extends HTMLElement>(name: string) {
  const element = useRef<T>(null);
  useLayoutEffect(() => {
    const row = element.current;
    const positions = sidewaysPositions.get(depth) ?? new Map<string, number>();
    sidewaysPositions.set(depth, positions);
    if (!row) return;
    const chosen = row.querySelector<HTMLElement>('[aria-current="page"], [aria-pressed="true"]');
    const { left = 32, right = 0 } = chosen?.getBoundingClientRect() ?? {};
    const toChosen = isRightToLeft ? left - 32 : right + 32 - innerWidth;
    row.scrollLeft = positions.get(name) ?? toChosen;
    const keep = () => positions.set(name, row.scrollLeft);
    row.addEventListener("scroll", keep, { passive: true });
    return () => row.removeEventListener("scroll", keep);
  }, [name]);
  return element;
}

/** Makes sure that the history has an entry for each of `count` open dialogs. */
export function enterDialogs(count: number): void {
  while (level < count) history.pushState({ depth, level: (level += 1) }, "");
}

/** Has Back call `keep` with the number of dialogs that stay open. */
export function closeDialogsOnBack(countOpen: () => number, keep: (count: number) => void): void {
  addEventListener("popstate", () => {
    // A link to the present address wipes the entry's state.
    if (!entry() && location.href === address) return history.replaceState({ depth, level }, "");
    if (entry()?.depth !== depth) return;
    const [from, open] = [level, countOpen()];
    level = entry()?.level ?? 0;
    history.replaceState(history.state, "", address); // `replace` has changed only one entry.
    if (level > from) history.forward();
    else if (level < open) keep(level);
    else if (level < from) history.go(open - 1 - level);
  });
}

export function go(hash: string): void {
  location.hash = hash;
}

/** Changes the address without a new entry in the history. */
export function replace(hash: string): void {
  history.replaceState(history.state, "", hash);
  address = location.href;
  route.value = parseRoute(hash);
}

export function back(): void {
  if (depth > 0) history.back();
  else replace("#/");
}
