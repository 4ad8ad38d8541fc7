// Kim's phone and TV, the places and marks with which each pair of taps begins, and what is lost.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { Homes, Item, Page as Listed } from "../src/api/types";
import { ask, button, open, site } from "./browser";
import { Tour } from "./tour";

async function signIn(page: Page, link: string): Promise<Page> {
  await page.goto(link);
  await button(page, "Sign in").click();
  await page.getByRole("navigation", { name: "Main" }).waitFor();
  return page;
}

const blank = () => open("about:blank", { width: 412, height: 915 });
export const phone = await signIn(await Tour.install(await blank()), site.login);
export const tv = await open(new URL("/tv", site.login).href, { width: 1280, height: 720 });

const owner = await signIn(await blank(), site.homeLogin);
await tv.locator("#code").waitFor();
const code = await tv.innerText("#code");
await ask(owner, "screens", "POST", { code, household: true, person: "Kim" });
await owner.context().close();

/** A page of Kim's without the app, which would save places of its own. */
const probe = await phone.context().newPage();
await probe.goto(new URL("/icon.svg", site.login).href);
const home = `homes/${(await ask<Homes>(probe, "homes")).homes[0]?.id}`;
export const api = <T>(path: string, method?: string, json?: object): Promise<T> =>
  ask<T>(probe, `${home}/${path}`, method, json);

export const view = async (name: string): Promise<Item[]> =>
  (await api<Listed>(`views/${name}`)).items;
const readAll = async () =>
  (await Promise.all("albums tracks films series episodes playlists".split(" ").map(view))).flat();

await api("playlists", "POST", { name: "Morning" });
const library = await readAll();
export const itemNamed = (name: string): Item =>
  library.find(({ title }) => title === name) ?? assert.fail(name);
export const change = (title: string, what: string, json?: object, method = "PUT") =>
  api(`items/${itemNamed(title).id}/${what}`, method, json);

const songs = ["Fern", "Daisy", "Anchor"].map((title) => itemNamed(title).id);
const places = { Salt: 200, "Episode 2": 150, "Part 3": 120, "Voyage, read aloud": 400 };

/** Everything was begun at `playedAt`, and is liked. */
export async function furnish(playedAt: string): Promise<void> {
  const progressOf = ({ id, title }: Item) => {
    const positionMs = 1000 * (places[title as keyof typeof places] ?? 0);
    const playCount = +/^(Episode 1|Part [12])$/.test(title);
    const at = new Date(Date.parse(playedAt) - (positionMs ? 0 : 1000)).toISOString();
    return { id, positionMs, playCount, ...(positionMs + playCount > 0 && { playedAt: at }) };
  };
  const files = library.filter(({ resumeFromMs }) => resumeFromMs).map(progressOf);
  const works = ["Salt", "Tides", "Saga", "Voyage"];
  await Promise.all([
    ...works.map((title) => change(title, "progress", { files })),
    ...[...works, "Meadow", "Morning"].map((title) => change(title, "favourite")),
    ...[...works, "Meadow", "Daisy"].map((title) => change(title, "rating", { rating: 4 })),
    change("Tides", "hidden", undefined, "DELETE"),
    api(`playlists/${itemNamed("Morning").id}/items`, "PUT", { items: songs }),
    api("queue", "PUT", { items: songs, index: 1, positionMs: 100_000 }),
  ]);
}

/** What the home has for Kim. */
export interface Holdings {
  at: number;
  /** In seconds. A book's is counted through all its files. */
  places: Map<string, number>;
  marks: Set<string>;
}

export async function holdings(): Promise<Holdings> {
  const [all, queue] = await Promise.all([readAll(), view("queue")]);
  const held: Holdings = { at: Date.now(), places: new Map(), marks: new Set() };
  const note = (isSo: unknown, mark: string) => isSo && held.marks.add(mark);
  for (const item of all) {
    const { title, positionMs, rating, audiobook, album = title, track = 1 } = item;
    const earlierMs = audiobook ? (track - 1) * (item.durationMs ?? 0) : 0;
    if (positionMs) held.places.set(audiobook ? album : title, (earlierMs + positionMs) / 1000);
    note(item.favouriteAt, `${title} is a favourite`);
    note(rating, `${title} has ${rating} stars`);
    note(item.resumeFromMs, `${title} is ${item.playCount ? "played" : "unplayed"}`);
    note(item.episodeCount && !item.hiddenFromNextUp, `${title} goes on at ${item.nextId}`);
  }
  const isLeftSong = ({ id }: Item) => id === songs[1];
  note(queue.some(isLeftSong), "the queue has the song at which it was left");
  return held;
}

/** Two of the smallest skips lose no place, and neither does playing on at the highest speed. */
export async function lossesSince(before: Holdings, furnishedAt: number): Promise<string[]> {
  const now = await holdings();
  const playable = (2.5 * (now.at - furnishedAt)) / 1000;
  const isKept = ([work, seconds]: [string, number]) => {
    const moved = (now.places.get(work) ?? 0) - seconds;
    return moved >= -30 && moved <= 30 + playable;
  };
  return [
    ...[...before.places].filter((place) => !isKept(place)).map((place) => place.join(" at ")),
    ...[...before.marks].filter((mark) => !now.marks.has(mark)),
  ];
}
