// Kim's phone and computer behind the proxy, the household's TV, and what their home says.

import assert from "node:assert/strict";
import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import type { Item, Page as Listed, Screen } from "../src/api/types";
import { desktop, open, site } from "./browser";
import type * as inPage from "./devices_page";
import type { Facts, Shown } from "./devices_page";
import { call, homeId, homePort, keepWhole, named, signedInPhone, type Phone } from "./kept_site";
import { pageScript } from "./page_script";
import { patienceMs } from "./suite";

type InPage = typeof inPage;

await call(`homes/${homeId}/persons`, "POST", {
  name: "Kim",
  folders: (await call<Listed>(`homes/${homeId}/items`)).items.map(({ id }) => id),
});
export const [phone, computer] = [await signedInPhone("Kim"), await signedInPhone("Kim")];

const [cookie] = await computer.page.context().cookies();
const headers = {
  host: new URL(site.url).host,
  cookie: `${cookie?.name}=${cookie?.value}`,
  "Hearth-Page": "1",
  "Content-Type": "application/json",
};

/** Asks the home as Kim, past the proxy. */
async function api<T = Item>(path: string, method = "GET", body?: object): Promise<T> {
  const url = `http://127.0.0.1:${homePort}/api/v1/homes/${homeId}/${path}`;
  const asked = request(url, { method, headers }).end(JSON.stringify(body));
  const [answer] = (await once(asked, "response")) as [IncomingMessage];
  const told = await text(answer);
  assert.ok(Number(answer.statusCode) < 300, `${method} ${path}: ${told}`);
  return JSON.parse(told || "{}") as T;
}

const view = async (name: string) => (await api<Listed>(`views/${name}`)).items;

const [meadow, harbour] = [await named("Meadow"), await named("Harbour")];
export const film = await named("Salt");
export const songs = await view("tracks");
const playlist = await api("playlists", "POST", { name: "Morning" });

/** The addresses of the pages that list songs. */
export const pages = {
  Meadow: `#/item/${meadow.id}`,
  Harbour: `#/item/${harbour.id}`,
  Tracks: "#/tracks",
  "the playlist": `#/item/${playlist.id}`,
};
export type PageName = keyof typeof pages;

await keepWhole(phone.page, meadow, harbour);
await computer.page.setViewportSize(desktop);
const script = pageScript("devices");
for (const { page } of [phone, computer]) await page.addInitScript(script);

/** A small window costs little to draw. */
export const tv = await open(site.tv, { width: 320, height: 180 });
await tv.locator("#code").waitFor();
const code = await tv.innerText("#code");
const screen = await call<Screen>("screens", "POST", { code, household: true, person: "Kim" });
await tv.locator("#library").waitFor();

/** Calls a function of devices_page.ts. */
export async function inBrowser<Name extends keyof InPage>(
  { page }: Phone,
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

export const remoteKeys = { down: 40, ok: 13, back: 27, next: 176 };

export const pressOnTv = (keyCode: number): Promise<unknown> =>
  tv.evaluate((code) => dispatchEvent(new KeyboardEvent("keydown", { keyCode: code })), keyCode);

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
export const readTv = (): Promise<Shown> =>
  tv.evaluate(({ down, back }) => {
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
  const [tracks, albums, list, ...lists] = await Promise.all([
    view("tracks"),
    view("albums"),
    api(`items/${playlist.id}`),
    ...[meadow, harbour, playlist].map(childrenOf),
  ]);
  const facts: Facts = {
    "name of the playlist": list.title,
    "comment of the playlist": list.comment ?? "",
    "heart of the playlist": `${!!list.favouriteAt}`,
  };
  for (const { title, rating = 0, favouriteAt } of [...tracks, ...albums]) {
    facts[`stars of ${title}`] = `${rating}`;
    facts[`heart of ${title}`] = `${!!favouriteAt}`;
  }
  for (const [at, name] of ["Meadow", "Harbour", "the playlist", "Tracks"].entries())
    facts[`songs of ${name}`] = titlesOf(lists[at] ?? tracks).join(" ");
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
  if (await tv.locator("#library").isHidden()) await call(`renderers/${screen.id}/stop`, "POST");
  await tv.locator("#library").waitFor();
  const all = [...(await view("tracks")), ...(await view("albums")), playlist];
  await Promise.all([
    ...all.flatMap(({ id, rating }) =>
      rating ? api(`items/${id}/rating`, "PUT", { rating: 0 }) : [],
    ),
    ...all.map(({ id }) => api(`items/${id}/favourite`, "DELETE")),
    api(`playlists/${playlist.id}`, "PATCH", { name: "Morning", comment: "" }),
    api(`playlists/${playlist.id}/items`, "PUT", { items: ["Gull", "Fern", "Daisy"].map(idOf) }),
    api(`items/${film.id}/position`, "PUT", { positionMs: 0 }),
    api("languages", "PUT", {}),
    api("queue", "PUT", {
      items: ["Buoy", "Gull", "Anchor"].map(idOf),
      index: 1,
      positionMs: 100_000,
    }),
  ]);
}
