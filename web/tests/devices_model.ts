// What the home, two browsers and a TV should show, and the check that they do.

import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { until } from "./browser";
import type { Facts, Shown } from "./devices_page";
import { gone, inBrowser, pages, readHome, readHomeQueue, readTv } from "./devices_site";
import type { PageName } from "./devices_site";
import type { Phone } from "./kept_site";

/** A queue or a film. What the rules leave open is undefined, until a player has shown it. */
export interface Playing extends Omit<Shown, "title" | "seconds" | "isHeard" | "facts"> {
  /** In the order in which they play. A film is alone. */
  titles: string[];
  isFilm?: boolean;
  /** A shuffle has drawn an order of `titles`, which no player has shown yet. */
  isDrawn?: boolean;
  /** The order to which a shuffled queue goes back. */
  unshuffled?: string[];
  /** It was at `seconds` at the time `at`, and may have played on since. */
  place: { seconds: number; at: number };
}

export interface Change {
  /** The fact that it sets, and the value that its own device shows meanwhile. */
  fact?: string;
  value?: string;
  /** Has the model's home take it. Returns false if the home refuses. */
  arrive: () => boolean;
}

export interface Device {
  name: string;
  browser: Phone;
  page?: PageName;
  shown: Facts;
  /** For each fact, the oldest of its versions that this device may still show. */
  oldest: Map<string, number>;
  /** The changes that it has made offline. */
  waiting: Change[];
  /** The step that made the first of them. */
  lateStep?: string;
  /** Its line drops just before the change of this step leaves. */
  isDropping?: boolean;
  /** It has just opened its page, or it has had the time to learn everything. */
  mustKnow?: "page" | "all";
  queue?: Playing;
  film?: Playing;
}

export interface Model {
  step: number;
  devices: Device[];
  /** Whether any step of this seed plays. If none does, the players are read less often. */
  plays: boolean;
  /** The values that each fact has had at the home, and the steps that have set them. */
  versions: Map<string, { value: string; step: number }[]>;
  /** The queue that the home has, and the device from which it came. */
  saved?: { queue: Playing; from?: Device };
  /** The device whose own queue was used last. */
  lastUsed?: Device;
  /** The device that last played or moved the film, by itself or on the TV. */
  lastWatcher?: Device;
  /** The tracks that were chosen last, which the home remembers. */
  chosen?: Pick<Playing, "sound" | "subtitles">;
  tv?: { playing: Playing; from: Device };
  /** Each gives the faults in what only one topic knows of. */
  checks: (() => Promise<string[]>)[];
}

export const isOnline = ({ browser }: Device): boolean => browser.line === "open";

export const atHome = ({ versions }: Model, fact: string): string | undefined =>
  versions.get(fact)?.at(-1)?.value;

/** What the player of this device controls. */
export const playingOn = ({ tv }: Model, device: Device): Playing | undefined =>
  tv?.from === device ? tv.playing : (device.film ?? device.queue);

export const versionsOf = ({ versions }: Model, fact: string) =>
  versions.get(fact) ?? assert.fail(fact);

/** What an edit of the playlist changes. */
export const playlistFacts = ["name", "comment", "songs"].map((part) => `${part} of the playlist`);
export const isOfPlaylist = (fact = ""): boolean => playlistFacts.includes(fact);

/** The home gets a change at once, or when the line is back. */
export function send(model: Model, device: Device, made: Change): void {
  if (!isOnline(device) || device.isDropping) return void device.waiting.push(made);
  assert.ok(made.arrive());
  if (made.fact) device.oldest.set(made.fact, versionsOf(model, made.fact).length - 1);
}

/** Of two changes of one fact, the home keeps the one that was made later. */
export function change(model: Model, device: Device, fact: string, to: unknown): string {
  const [value, versions, { step }] = [String(to), versionsOf(model, fact), model];
  const arrive = () => {
    if (atHome(model, fact) === gone) return false;
    if (versions.every((version) => version.step < step)) versions.push({ value, step });
    return true;
  };
  send(model, device, { fact, value, arrive });
  return `${fact} = ${value}`;
}

/** Notes that `device` has used its own queue, which the home then keeps for the other one. */
export function save(model: Model, device: Device): void {
  model.lastUsed = device;
  if (device.queue && isOnline(device))
    model.saved = { queue: structuredClone(device.queue), from: device };
}

/** Returns whether the home has refused a change. */
export function reconnect(model: Model, device: Device): boolean {
  const refused = device.waiting.splice(0).filter(({ arrive }) => !arrive());
  if (model.lastUsed === device) save(model, device);
  return refused.length > 0;
}

/** A page shows this device's waiting changes, and else a version that is recent enough. */
function checkPage(model: Model, device: Device, hash: string, faults: string[]): void {
  const { name, page, shown, oldest, waiting, mustKnow } = device;
  if (!page) return;
  const isThere = hash === pages[page] && `songs of ${page}` in shown;
  if (!isThere && isOnline(device)) faults.push(`the ${name} does not show ${page}`);
  for (const [fact, value] of Object.entries(shown)) {
    const versions = model.versions.get(fact)?.map((version) => version.value) ?? [];
    const own = waiting.filter((made) => made.fact === fact).pop();
    // What is kept for offline use may be older than anything that this seed has done.
    if (!own && !isOnline(device) && !oldest.has(fact)) continue;
    const from = mustKnow && isOnline(device) ? versions.length - 1 : (oldest.get(fact) ?? 0);
    // Only marks can be changed offline, so a playlist may show as it was until the line is back.
    const former = !own || isOfPlaylist(fact) ? versions.slice(from) : [];
    const allowed = own ? [own.value, ...former] : former;
    if (!allowed.includes(value))
      faults.push(`the ${name} shows ${fact} = ${value}, not ${allowed.join(" or ")}`);
    else if (!own) oldest.set(fact, from + allowed.indexOf(value));
  }
}

/** A screen shows whole seconds, and music moves to it with a lead of two. */
const slackSeconds = 3;

export function isAt({ seconds, at }: Playing["place"], shown = NaN): boolean {
  const ahead = shown - seconds;
  return ahead >= -slackSeconds && ahead <= slackSeconds + (Date.now() - at) / 1000;
}

/** Compares the parts that `shown` has. If all agree, the model learns those that it left open. */
function differences(playing: Playing, shown: Omit<Shown, "facts">): string[] {
  const { title, seconds, isHeard, ...parts } = shown;
  const { place, isDrawn } = playing;
  const sorted = (titles: string[] = []) => [...titles].sort();
  const isOrder = isDrawn && isDeepStrictEqual(sorted(parts.titles), sorted(playing.titles));
  const expected = isOrder ? { ...playing, titles: parts.titles ?? [] } : playing;
  const found = Object.entries(parts).flatMap(([part, value]) => {
    const wanted = expected[part as keyof typeof parts] ?? value ?? "known";
    return isDeepStrictEqual(value, wanted)
      ? []
      : `${part} = ${String(value)}, not ${String(wanted)}`;
  });
  const current = expected.titles[expected.index ?? parts.index ?? 0];
  if (isHeard !== undefined && title !== current) found.push(`${title}, not ${current}`);
  if (!isAt(place, seconds)) found.push(`the place ${seconds}, not ${place.seconds}`);
  if (found.length === 0) Object.assign(playing, parts, isOrder && { isDrawn: false });
  return found;
}

const isSameOrder = (one?: Shown, other?: Shown) => isDeepStrictEqual(one?.titles, other?.titles);

/** A paused player takes the queue that another device has saved, once it knows of that. */
function checkQueue({ saved, lastUsed }: Model, device: Device, shown: Shown): string[] {
  const own = device.queue;
  if (saved && saved.from !== device && isOnline(device)) {
    // The home keeps only the entries and the place.
    const { titles, index, place } = saved.queue;
    const unshuffled = isSameOrder(own, saved.queue) ? own?.unshuffled : undefined;
    const taken = { titles, index, place, unshuffled, isPaused: true };
    const found = differences(taken, shown);
    if (found.length === 0) device.queue = taken;
    if (found.length === 0 || device.mustKnow === "all") return found;
  }
  if (own && (saved || lastUsed)) return differences(own, shown);
  // Once a TV has had the queue, the rules leave open what else a browser holds.
  const { titles, index, isShuffled, repeat, seconds = 0 } = shown;
  const place = { seconds, at: Date.now() };
  device.queue = titles && { titles, index, isShuffled, repeat, place, isPaused: true };
  return [];
}

function checkPlayer(model: Model, device: Device, shown: Shown): string[] {
  const own = playingOn(model, device);
  const found =
    own && own !== device.queue ? differences(own, shown) : checkQueue(model, device, shown);
  const isHeard = model.tv?.from !== device && own?.isPaused === false;
  return shown.isHeard === isHeard ? found : [...found, isHeard ? "no sound" : "a sound"];
}

async function checkBrowser(model: Model, device: Device, faults: string[]): Promise<void> {
  const { hash, facts } = await inBrowser(device.browser, "readPage");
  device.shown = facts;
  checkPage(model, device, hash, faults);
  if (!model.plays && device.mustKnow !== "all") return;
  const { facts: marks = {}, ...shown } = await inBrowser(device.browser, "readPlayer");
  const found = checkPlayer(model, device, shown);
  const mustKnow = device.mustKnow === "all" && isOnline(device);
  for (const [fact, value] of mustKnow ? Object.entries(marks) : [])
    if (value !== atHome(model, fact)) found.push(`${fact} = ${value}, not ${atHome(model, fact)}`);
  faults.push(...found.map((one) => `the player of the ${device.name} has ${one}`));
}

async function checkTv({ tv }: Model, faults: string[]): Promise<void> {
  const shown = await readTv();
  const found = tv ? differences(tv.playing, shown) : [];
  if (shown.isHeard !== (tv?.playing.isPaused === false) || (!tv && shown.title))
    found.push(`${shown.isHeard ? "a" : "no"} sound, and shows ${shown.title}`);
  faults.push(...found.map((one) => `the TV has ${one}`));
}

async function checkHome(model: Model, faults: string[]): Promise<void> {
  for (const [fact, value] of Object.entries(await readHome())) {
    const wanted = atHome(model, fact);
    if (value !== wanted) faults.push(`the home has ${fact} = ${value}, not ${wanted}`);
  }
  if (!model.saved) return;
  const found = differences(model.saved.queue, await readHomeQueue());
  faults.push(...found.map((one) => `the home's queue has ${one}`));
}

/** Waits until `look` finds no fault. */
export async function agree(look: () => Promise<string[]>): Promise<void> {
  let faults: string[] = [];
  await until("all agree", async () => (faults = await look()).length === 0).catch((error: Error) =>
    assert.fail(faults.join("; ") || error),
  );
}

/** Waits until the home, the TV and `devices` agree with the model. No page polls meanwhile. */
export async function check(model: Model, devices: Device[]): Promise<void> {
  await agree(async () => {
    const found: string[] = [];
    for (const device of devices) await checkBrowser(model, device, found);
    await Promise.all([checkTv(model, found), checkHome(model, found)]);
    for (const look of model.checks) found.push(...(await look()));
    return found;
  });
  for (const device of devices) device.mustKnow = undefined;
}
