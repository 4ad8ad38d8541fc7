// The store that the app of a release wrote: tests/golden/browser/README.md.

import assert from "node:assert/strict";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync, gzipSync } from "node:zlib";
import type { Item, Session } from "../src/api/types";
import { hasAppCopy, lists, stored } from "./away_phone";
import { ask, go, plays, site, until } from "./browser";
import {
  api,
  bar,
  hasSentAll,
  homeId,
  keepWhole,
  lyrics,
  named,
  order,
  play,
  seek,
  setLine,
  show,
  signedInPhone,
  switchLine,
  tap,
  toggle,
  view,
  watch,
} from "./kept_site";

interface Golden {
  /** The ids that the home had given. */
  ids: string[];
  localStorage: Record<string, string>;
  /** The values of `parts` are in base64. */
  stores: Record<string, [key: string | [string, number], value: unknown][]>;
}

const file = `../tests/golden/browser/${site.release}.json.gz`;
const version = { "221f6e1e": 1, cb2f41ca: 2 }[site.release] ?? 3;
const [album, ebb, flow, film, day] = await Promise.all([
  named("Tides"),
  named("Ebb"),
  named("Flow"),
  named("Salt"),
  named("Day"),
]);
// Only a limited person's copies are ever locked, so the store of version 3 is a child's.
const folders = [ebb, film, day].map(({ parent }) => parent ?? "");
const person = version >= 3 ? "Kid" : undefined;
if (person) await api("persons", "POST", { name: person, folders });
const phone = await signedInPhone(person);
const { page } = phone;
const genres = (await view("genres")).filter(({ title }) => /^(Blues|Shanty)$/.test(title));
const { id: login = "", user = "" } = (await ask<Session>(page, "session")).login ?? {};
const ids = [homeId, login, ...[album, ebb, flow, film, day].map(({ id }) => id), user];
ids.push(...folders, ...genres.map(({ id }) => id));

/** Runs in the page. It replaces the store by `golden`, if that is given, and returns the store. */
async function exchange(golden?: Golden): Promise<Omit<Golden, "ids">> {
  const result = <T>(request: IDBRequest<T>) =>
    new Promise<T>((settle) => (request.onsuccess = () => settle(request.result)));
  if (golden) await result(indexedDB.deleteDatabase("hearth"));
  if (golden) localStorage.clear();
  Object.assign(localStorage, golden?.localStorage);
  const opening = indexedDB.open("hearth", 1);
  opening.onupgradeneeded = () => {
    const blobOf = (text: string) =>
      new Blob([Uint8Array.from(atob(text), (one) => one.charCodeAt(0))]);
    for (const [name, records] of Object.entries(golden?.stores ?? {})) {
      const store = opening.result.createObjectStore(name);
      for (const [key, value] of records)
        store.put(name === "parts" ? blobOf(value as string) : value, key);
    }
  };
  const database = await result(opening);
  const plain = async (value: unknown) =>
    value instanceof Blob
      ? btoa(
          Array.from(new Uint8Array(await value.arrayBuffer()), (one) =>
            String.fromCharCode(one),
          ).join(""),
        )
      : value;
  const stores: Golden["stores"] = {};
  for (const name of database.objectStoreNames) {
    const store = database.transaction(name).objectStore(name);
    const keys = (await result(store.getAllKeys())) as string[];
    const values = await Promise.all((await result(store.getAll())).map(plain));
    stores[name] = keys.map((key, at) => [key, values[at]]);
  }
  database.close();
  return { localStorage: { ...localStorage }, stores };
}

if (process.env.HEARTH_WRITE_GOLDEN && !existsSync(file)) {
  await keepWhole(page, album, film, day);
  const [given, taken] = [`${site.media}/Tunnel/3.mp3`, `${site.media}-3.mp3`];
  renameSync(given, taken);
  await order("rescan");
  await switchLine(phone, "flight");
  await switchLine(phone, "open");
  await lists(page, day.title, person ? /1 file is locked/ : /removed from the library/);
  await switchLine(phone, "flight");
  await play(page, flow);
  await seek(page, 30);
  await plays(page, 30.3);
  await tap(page, "Pause");
  await toggle(page, "Favourite");
  await show(page, film);
  await toggle(page, "Favourite");
  await until("three changes wait", async () => (await stored(page))?.outbox.length === 3);
  writeFileSync(
    file,
    gzipSync(JSON.stringify({ ids, ...(await page.evaluate(exchange, undefined)) })),
  );
  renameSync(taken, given);
  await order("rescan");
}

let text = gunzipSync(readFileSync(file)).toString();
(JSON.parse(text) as Golden).ids.forEach((id, at) => (text = text.replaceAll(id, ids[at] ?? "")));
await hasAppCopy(page);
await page.goto(`${site.url}/icon.svg`);
await setLine(phone, "flight");
await page.evaluate(exchange, JSON.parse(text) as Golden);
await page.goto(site.url);

if (version >= 2) {
  test("its queue is at the place where it was paused", async () => {
    await bar(page).getByText(flow.title, { exact: true }).waitFor();
    const position = page.locator(".player-bar [aria-label=Position]");
    await until("it is past 30 s", async () => Number(await position.inputValue()) >= 30);
  });
}

if (version === 2) {
  test("a song that has left the library still plays", async () => {
    await lists(page, day.title, /removed from the library/);
    await play(page, day);
    await tap(page, "Pause");
  });
}

if (version >= 3) {
  test("a song that was taken from the child stays locked", async () => {
    await lists(page, day.title, /1 file is locked/);
  });

  test("the genre of its album is listed without the home", async () => {
    await go(page, "#/genres");
    await page.getByRole("link", { name: /^Shanty/ }).click();
    await page.locator("main .title", { hasText: album.title }).waitFor();
  });
}

test("its album, cover, lyrics, remuxed film and subtitles play without the home", async () => {
  for (const { title } of [album, film]) await lists(page, title, /^Kept/);
  // The test of version 2 has played another song, so the stored queue waits for the history too.
  await page.getByText(`Waiting for the home: ${version === 2 ? 4 : 3} changes.`).waitFor();
  await play(page, album, "Ebb");
  await tap(page, "Pause");
  await page
    .locator(".hero img[src^='blob:']")
    .evaluate((image: HTMLImageElement) => image.decode());
  await lyrics(page, "Out it goes");
  assert.equal(await watch(page, film, "French"), "Du sel");
  assert.ok((await stored(page))?.copies.find(({ key }) => key === film.id)?.indexSize);
});

test("its unsent changes reach the home", async () => {
  await switchLine(phone, "open");
  await hasSentAll(page);
  const seen = ({ id }: Item) => ask<Item>(page, `homes/${homeId}/items/${id}`);
  const [song, salt] = await Promise.all([seen(flow), seen(film)]);
  assert.deepEqual([song.playCount, !!song.favouriteAt, !!salt.favouriteAt], [1, true, true]);
});

if (version >= 3) {
  test("the locked song plays again once the home has shown it to the child", async () => {
    const copy = async () => (await stored(page))?.copies.find(({ key }) => key === day.id);
    await until("its copy is unlocked", async () => (await copy())?.isLocked === false);
    await switchLine(phone, "flight");
    await play(page, day);
  });
}
