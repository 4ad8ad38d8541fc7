// The part of devices.test.ts that runs in a browser's page, as `devices`. It taps, reads what the
// page shows, and holds the page's clock.

import { mdiHeart } from "@mdi/js";
import { all, labelOf, rest, scope } from "./tour_page";

/** Values by names such as "stars of Fern". */
export type Facts = Record<string, string>;

/** What a player shows. It leaves out what that player has no place for. */
export interface Shown {
  title?: string;
  titles?: string[];
  index?: number;
  isShuffled?: boolean;
  repeat?: string;
  seconds?: number;
  isPaused?: boolean;
  sound?: string;
  subtitles?: string;
  /** Whether this very device is heard. */
  isHeard?: boolean;
  /** The marks of the current song. */
  facts?: Facts;
}

// Drawing would take most of the test's time. Dialogs lie above the page, and need their own rule.
const unseen = new CSSStyleSheet();
unseen.replaceSync("html, dialog, ::backdrop { opacity: 0 !important }");
document.adoptedStyleSheets = [...document.adoptedStyleSheets, unseen];

const [realTimeout, realInterval, realClear] = [setTimeout, setInterval, clearTimeout];
const pause = () => new Promise((go) => realTimeout(go, 20));

/**
 * Timers of this length, which are the app's polls and time-outs, fire only when the test moves the
 * clock. So a test can wait as long as a slow machine needs, and no poll mends the page meanwhile.
 */
const heldMs = 5000;
/** Shorter timers are left alone. */
const hastenedMs = 200;
const timers = new Map<unknown, { dueMs: number; everyMs: number; run: () => void }>();
let nowMs = 0;

function clear(id: number): void {
  timers.delete(id);
  realClear(id);
}

function setTimer(isRepeated: boolean, handle: (...values: unknown[]) => void, ms = 0) {
  if (isRepeated && ms < heldMs) return realInterval(handle, ms);
  if (ms < hastenedMs) return realTimeout(handle, ms);
  const run = () => {
    if (!isRepeated) clear(id);
    handle();
  };
  const id = Number(realTimeout(ms < heldMs ? run : () => {}, ms));
  timers.set(id, { dueMs: nowMs + ms, everyMs: ms, run });
  return id;
}

const timerThat =
  (isRepeated: boolean) =>
  (handle: (...values: unknown[]) => void, ms?: number, ...values: unknown[]) =>
    setTimer(isRepeated, () => handle(...values), ms);

Object.assign(window, { setTimeout: timerThat(false), setInterval: timerThat(true) });
Object.assign(window, { clearTimeout: clear, clearInterval: clear });

let transactions = 0;
const begin = Reflect.get(IDBDatabase.prototype, "transaction");
IDBDatabase.prototype.transaction = function (...values) {
  const begun = begin.apply(this, values);
  transactions += 1;
  for (const end of ["complete", "abort"]) begun.addEventListener(end, () => (transactions -= 1));
  return begun;
};

async function found<T>(look: () => T | undefined | null | false): Promise<T> {
  for (; ; await pause()) {
    const value = look();
    if (value) return value;
  }
}

/** Waits until the page neither asks the home nor uses its database. */
export async function settle(): Promise<void> {
  do {
    await found(() => transactions === 0);
    await rest();
  } while (transactions > 0);
}

/** Moves the clock from timer to timer. The home has answered each before the next one fires. */
export async function pass(ms: number): Promise<void> {
  const endMs = nowMs + ms;
  for (;;) {
    await settle();
    const [next] = [...timers.values()].sort((one, other) => one.dueMs - other.dueMs);
    nowMs = Math.min(next?.dueMs ?? endMs, endMs);
    if (!next || next.dueMs > endMs) return;
    next.dueMs += next.everyMs;
    next.run();
  }
}

const textOf = (element?: Element | null) =>
  element?.textContent.replace(/[\u2068\u2069]/g, "").trim();
const first = <T extends HTMLElement>(selector: string) => all<T>(selector, scope())[0];

function control(pattern: string, within = "*"): HTMLElement | undefined {
  const matches = (one: HTMLElement) =>
    new RegExp(`^(${pattern})$`).test(textOf(one.querySelector(".title")) ?? labelOf(one));
  return all(":is(button, a):not([aria-disabled=true])", scope()).find(
    (one) => one.closest(within) && matches(one),
  );
}

/** Taps the first control whose label matches. Returns how that looked before. */
export async function tap(pattern: string, within = "*") {
  const tapped = await found(() => control(pattern, within));
  const before = { label: labelOf(tapped), isPressed: tapped.ariaPressed === "true" };
  tapped.click();
  await settle();
  return before;
}

export async function choose(title: string, pattern: string) {
  await tap(`More for ${title}`, "main");
  return tap(pattern, "dialog");
}

export async function fill(name: string, text: string): Promise<void> {
  const field = await found(() => first<HTMLInputElement>(`form [name=${name}]`));
  field.value = text;
  field.dispatchEvent(new Event("input", { bubbles: true }));
  await tap(".*", "form .primary");
}

export async function closeDialogs(): Promise<void> {
  all<HTMLDialogElement>("dialog[open]").forEach((dialog) => dialog.close());
  await found(() => all("dialog").length === 0);
}

/** A page that is open already is left first. */
export async function open(hash: string): Promise<void> {
  for (const next of location.hash === hash ? ["#/genres", hash] : [hash]) {
    const changed = new Promise((go) => addEventListener("hashchange", go, { once: true }));
    location.hash = next;
    await changed;
    await settle();
  }
}

export async function leave(hash: string): Promise<void> {
  await found(() => location.hash !== hash);
}

const starsIn = (mark?: HTMLElement) => `${parseInt(mark?.ariaLabel ?? "0")}`;

/** The marks of an album or a playlist, and the songs that the page lists. */
export function readPage(): { hash: string; facts: Facts } {
  const facts: Facts = {};
  const title = textOf(first("main h1"));
  const isPlaylist = textOf(first(".hero .about")) === "Playlist";
  const subject = isPlaylist ? "the playlist" : title;
  const rows = all("main .row-main");
  const titles = rows.map((row) => textOf(row.querySelector(".title")));
  if (rows[0]) facts[`songs of ${subject}`] = titles.join(" ");
  rows.forEach((row, at) => {
    facts[`stars of ${titles[at]}`] = starsIn(all(".rating-mark", row)[0]);
    facts[`heart of ${titles[at]}`] = `${!!row.querySelector(`[d="${mdiHeart}"]`)}`;
  });
  const heart = first(".hero [aria-label=Favourite]");
  if (heart) facts[`heart of ${subject}`] = `${heart.ariaPressed}`;
  if (first(".hero .stars"))
    facts[`stars of ${subject}`] = starsIn(first(".hero .stars [aria-pressed=true]"));
  if (isPlaylist) {
    facts["name of the playlist"] = title ?? "";
    facts["comment of the playlist"] = textOf(first(".hero-words > .about[dir]")) ?? "";
  }
  return { hash: location.hash, facts };
}

/** Opens the full player, unless a film's own is on the screen. Returns whether there is one. */
export async function openPlayer(): Promise<boolean> {
  if (first(".watch")) return true;
  first(".player-bar .row-main")?.click();
  await found(() => !all(".player-bar")[0] || all(".full-player")[0]);
  return all(".full-player").length > 0;
}

const seekBar = () => first<HTMLInputElement>("[aria-label=Position]");

export async function seek(seconds: number): Promise<void> {
  const bar = await found(seekBar);
  bar.valueAsNumber = seconds;
  for (const name of ["input", "change"]) bar.dispatchEvent(new Event(name));
}

/** Waits until the player plays something other than `former`, and returns where it is. */
export async function hear(former?: string) {
  await found(() => first(".player-bar, .now-title"));
  await openPlayer();
  const title = () => textOf(first(".now-title .title"));
  await found(() => first(".transport .is-playing") && title() !== former);
  return { title: title(), seconds: seekBar()?.valueAsNumber };
}

/** Waits until the player has played beyond `seconds`. */
export async function reach(seconds: number): Promise<void> {
  await found(() => Number(seekBar()?.valueAsNumber) > seconds);
}

/** Dismisses the notice of a failure, and returns its text. */
export function dismiss(): string | undefined {
  const text = textOf(first(".notice.failed p"));
  first(".notice.failed > :last-child")?.click();
  return text;
}

const isSounding = () =>
  all<HTMLMediaElement>("audio, video").some(
    (one) => !one.paused && !one.muted && one.readyState > 2,
  );

/** What a link's page gives its guest. */
export const readLink = () => ({
  heading: textOf(all("main h1")[0]),
  viewed: textOf(all(".viewer-bar .title")[0]),
  dialogs: all("dialog[open]").length,
  isHeard: isSounding(),
});

function tracksOf(kind: "Sound" | "Subtitles"): HTMLElement[] {
  const list = all("dialog fieldset").find((one) => textOf(one.firstElementChild) === kind);
  return list ? all("label", list) : [];
}

const trackName = (label?: HTMLElement) => textOf(label?.querySelector(".words > *"));

export async function chooseTrack(kind: "Sound" | "Subtitles", name: string): Promise<void> {
  await tap("Sound and subtitles");
  (await found(() => tracksOf(kind).find((one) => trackName(one) === name))).click();
  await settle();
}

async function readTracks(): Promise<Shown> {
  const chosen = (all: HTMLElement[]) =>
    trackName(all.find((one) => one.matches(":has(:checked)")));
  await tap("Sound and subtitles");
  await found(() => first(".sheet-body"));
  return { sound: chosen(tracksOf("Sound")), subtitles: chosen(tracksOf("Subtitles")) };
}

async function readQueue(): Promise<Shown> {
  first(".queue > .button")?.click();
  await settle();
  // Rows far below the screen are not drawn.
  first(".queue")?.scrollIntoView();
  const drawn = () => all(".queue li", scope());
  await found(() => drawn().length === Number(drawn()[0]?.ariaSetSize));
  const rows = all(".queue .row", scope());
  const repeat = control("Repeat|Repeat this track");
  const mode = repeat?.ariaLabel === "Repeat" ? "all" : "one";
  const title = textOf(first(".now-title .title"));
  return {
    facts: {
      [`heart of ${title}`]: `${control("Favourite")?.ariaPressed}`,
      [`stars of ${title}`]: starsIn(first(".stars [aria-pressed=true]")),
    },
    titles: rows.map((row) => textOf(row.querySelector(".title")) ?? ""),
    index: rows.findIndex((row) => row.ariaCurrent),
    isShuffled: control("Shuffle the queue")?.ariaPressed === "true",
    repeat: repeat?.ariaPressed === "true" ? mode : "off",
  };
}

export async function readPlayer(): Promise<Shown> {
  const isHeard = isSounding();
  if (!(await openPlayer())) return { isHeard };
  const shown = {
    isHeard,
    title: textOf(first(".now-title .title, .watch h1")),
    seconds: seekBar()?.valueAsNumber,
    isPaused: first(".transport .toggle, .watch .toggle")?.ariaLabel !== "Pause",
    ...(await (control("Sound and subtitles") ? readTracks() : readQueue())),
  };
  await closeDialogs();
  return shown;
}
