// Kim's phone and computer behind the proxy, the household's TV, and what their home says.

import assert from "node:assert/strict";
import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import type { Page } from "playwright-core";
import type { Item, Page as Listed, Screen } from "../src/api/types";
import { desktop, open, site } from "./browser";
import type * as inPage from "./devices_page";
import type { Facts, Shown } from "./devices_page";
import { call, homeId, homePort, keepWhole, named, signedInPhone, type Phone } from "./kept_site";
import { pageScript } from "./page_script";
import { patienceMs } from "./suite";

type InPage = typeof inPage;

const folders = (await call<Listed>(`homes/${homeId}/items`)).items.map(({ id }) => id);
export const addPerson = (name: string) =>
  call(`homes/${homeId}/persons`, "POST", { name, folders });

await addPerson("Kim");
export const [phone, computer] = [await signedInPhone("Kim"), await signedInPhone("Kim")];

const [cookie] = await computer.page.context().cookies();
const headers = {
  host: new URL(site.url).host,
  cookie: `${cookie?.name}=${cookie?.value}`,
  "Hearth-Page": "1",
  "Content-Type": "application/json",
};

/** Asks the home as Kim, past the proxy. */
export async function api<T = Item>(path: string, method = "GET", body?: object): Promise<T> {
  const url = `http://127.0.0.1:${homePort}/api/v1/homes/${homeId}/${path}`;
  const asked = request(url, { method, headers }).end(JSON.stringify(body));
  const [answer] = (await once(asked, "response")) as [IncomingMessage];
  const told = await text(answer);
  assert.ok(Number(answer.statusCode) < 300, `${method} ${path}: ${told}`);
  return JSON.parse(told || "{}") as T;
}

export const view = async (name: string) => (await api<Listed>(`views/${name}`)).items;

const [meadow, harbour] = [await named("Meadow"), await named("Harbour")];
export const film = await named("Salt");
export const book = await named("Voyage");
export const songs = await view("tracks?music=true");

/** The value of every fact of a deleted playlist. */
export const gone = "gone";

/** The addresses of the pages that list songs. `readHome` follows the playlist's. */
export const pages = {
  Meadow: `#/item/${meadow.id}`,
  Harbour: `#/item/${harbour.id}`,
  Tracks: "#/tracks",
  "the playlist": "",
  Voyage: `#/item/${book.id}`,
};
export type PageName = keyof typeof pages;

await keepWhole(phone.page, meadow, harbour, book);
await computer.page.setViewportSize(desktop);
export const script = pageScript("devices");
for (const { page } of [phone, computer]) await page.addInitScript(script);

/** Adds a TV of the household, and returns its page and what stops it. */
export async function addTv(name: string, person: string): Promise<[Page, () => Promise<void>]> {
  // A small window costs little to draw.
  const page = await open(site.tv, { width: 320, height: 180 });
  await page.locator("#code").waitFor();
  const code = await page.innerText("#code");
  const { id } = await call<Screen>("screens", "POST", { code, name, household: true, person });
  const library = page.locator("#library");
  await library.waitFor();
  const stop = async () => {
    if (await library.isHidden()) await call(`renderers/${id}/stop`, "POST");
    await library.waitFor();
  };
  return [page, stop];
}

const [tv, stopTv] = await addTv("TV", "Kim");

/** Calls a function of devices_page.ts. */
export async function inBrowser<Name extends keyof InPage>(
  { page }: Pick<Phone, "page">,
  name: Name,
  ...values: Parameters<InPage[Name]>
): Promise<Awaited<ReturnType<InPage[Name]>>> {
  const called = `devices.${name}(...${JSON.stringify(values)})`;
  const result = page.evaluate<Awaited<ReturnType<InPage[Name]>>>(called);
  let timer: NodeJS.Timeout | undefined;
  const isLate = await Promise.race([
    result.then(() => false),
    new Promise((settle) => (timer = setTimeout(settle, patienceMs, true))),
  ]).finally(() => clearTimeout(timer));
  if (isLate) assert.fail(`${called} waited in vain at:\n${await page.innerText("body")}`);
  return result;
}

export const remoteKeys = { left: 37, right: 39, down: 40, ok: 13, back: 27, next: 176 };

export const pressOnTv = (keyCode: number, page = tv): Promise<unknown> =>
  page.evaluate((code) => dispatchEvent(new KeyboardEvent("keydown", { keyCode: code })), keyCode);

/** The key "down" opens the menu, and Back closes it. Without a menu, Back would stop the film. */
export const chooseOnTv = (title: string, name: string): Promise<void> =>
  tv.evaluate(
    ({ down, back, title, name }) => {
      dispatchEvent(new KeyboardEvent("keydown", { keyCode: down }));
      const rows = [...document.querySelectorAll("#menu .rows > *")];
      const row = rows.find((one) => one.querySelector("h2")?.textContent === title);
      const choices = [...(row?.querySelectorAll("button") ?? [])];
      choices.find((one) => one.textContent.startsWith(name))?.click();
      dispatchEvent(new KeyboardEvent("keydown", { keyCode: back }));
    },
    { ...remoteKeys, title, name },
  );

/** A film's tracks are read in the menu, which is closed again. */
export const readTv = (page = tv): Promise<Shown> =>
  page.evaluate(({ down, back }) => {
    const text = (selector: string, root: ParentNode = document) =>
      root.querySelector(selector)?.textContent.replace(/[\u2068\u2069]/g, "");
    const media = document.querySelector("video") as HTMLVideoElement;
    const isHeard = !media.paused && media.readyState > 2;
    if (document.querySelector("#library")?.checkVisibility()) return { isHeard };
    const [, minutes, seconds] = /(\d+):(\d+)/.exec(text("#time") ?? "") ?? [];
    const isPaused = text("#time")?.includes("Paused");
    const shown = { isHeard, isPaused, seconds: 60 * Number(minutes) + Number(seconds) };
    if (document.querySelector("#card")?.checkVisibility())
      return { ...shown, title: text("#title") };
    dispatchEvent(new KeyboardEvent("keydown", { keyCode: down }));
    const rows = [...document.querySelectorAll("#menu .rows > *")];
    const [sound, subtitles] = ["Sound", "Subtitles"].map((title) => {
      const row = rows.find((one) => text("h2", one) === title);
      return row && /\w+/.exec(text(".chosen", row) ?? "")?.[0];
    });
    if (rows[0]) dispatchEvent(new KeyboardEvent("keydown", { keyCode: back }));
    return { ...shown, title: text("#caption"), sound, subtitles };
  }, remoteKeys);

const childrenOf = async ({ id }: Item) => (await api<Listed>(`items?parent=${id}`)).items;
const titlesOf = (items: Item[]) => items.map(({ title }) => title);

export async function readHome(): Promise<Facts> {
  const [tracks, albums, [list], ...lists] = await Promise.all([
    view("tracks"),
    view("albums"),
    view("playlists"),
    ...[meadow, harbour, book].map(childrenOf),
  ]);
  if (list) pages["the playlist"] = `#/item/${list.id}`;
  const left = tracks.filter(({ audiobook, positionMs }) => audiobook && positionMs);
  const places = left.map(({ title, positionMs = 0 }) => `${title} ${positionMs / 1000}`);
  const facts: Facts = {
    "name of the playlist": list?.title ?? gone,
    "comment of the playlist": list ? (list.comment ?? "") : gone,
    "heart of the playlist": list ? `${!!list.favouriteAt}` : gone,
    "songs of the playlist": list ? titlesOf(await childrenOf(list)).join(" ") : gone,
    "songs of Tracks": titlesOf(tracks.filter(({ audiobook }) => !audiobook)).join(" "),
    "place in the book": places.join(" and "),
  };
  for (const { title, rating = 0, favouriteAt } of [...tracks, ...albums]) {
    facts[`stars of ${title}`] = `${rating}`;
    facts[`heart of ${title}`] = `${!!favouriteAt}`;
  }
  for (const [at, name] of ["Meadow", "Harbour", "Voyage"].entries())
    facts[`songs of ${name}`] = titlesOf(lists[at] ?? []).join(" ");
  return facts;
}

export async function readHomeQueue(): Promise<Shown> {
  const [{ index = 0, positionMs = 0 }, items] = await Promise.all([api("queue"), view("queue")]);
  return { titles: titlesOf(items), index, seconds: positionMs / 1000 };
}

export const readFilmPlace = async (): Promise<number> =>
  ((await api(`items/${film.id}`)).positionMs ?? 0) / 1000;

/** Gives the home and the TV the state with which every seed begins. */
export async function furnish(): Promise<void> {
  const idOf = (title: string) => songs.find((one) => one.title === title)?.id ?? assert.fail();
  await stopTv();
  const [playlist = await api("playlists", "POST", { name: "Morning" })] = await view("playlists");
  const all = [...(await view("tracks")), ...(await view("albums")), playlist];
  await Promise.all([
    ...all.flatMap(({ id, rating }) =>
      rating ? api(`items/${id}/rating`, "PUT", { rating: 0 }) : [],
    ),
    ...all.map(({ id }) => api(`items/${id}/favourite`, "DELETE")),
    api(`playlists/${playlist.id}`, "PATCH", { name: "Morning", comment: "" }),
    api(`playlists/${playlist.id}/items`, "PUT", { items: ["Gull", "Fern", "Daisy"].map(idOf) }),
    api(`items/${film.id}/position`, "PUT", { positionMs: 0 }),
    api(`items/${book.id}/watched`, "DELETE"),
    api("languages", "PUT", {}),
    api("queue", "PUT", {
      items: ["Buoy", "Gull", "Anchor"].map(idOf),
      index: 1,
      positionMs: 100_000,
    }),
  ]);
}
