// The store that the app of a release wrote: tests/golden/browser/README.md.

import assert from "node:assert/strict";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync, gzipSync } from "node:zlib";
import type { Session } from "../src/api/types";
import { hasAppCopy, lists, stored } from "./away_phone";
import { ask, plays, site, until } from "./browser";
import {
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
const hasVersion2 = site.release !== "221f6e1e";
const phone = await signedInPhone();
const { page } = phone;
const [album, ebb, flow, film, day] = await Promise.all([
  named("Tides"),
  named("Ebb"),
  named("Flow"),
  named("Salt"),
  named("Day"),
]);
const { id: login = "", user = "" } = (await ask<Session>(page, "session")).login ?? {};
const ids = [homeId, login, ...[album, ebb, flow, film, day].map(({ id }) => id), user];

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
  rmSync(`${site.media}/Tunnel/3.mp3`);
  await order("rescan");
  await switchLine(phone, "flight");
  await switchLine(phone, "open");
  await lists(page, day.title, /removed from the library/);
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
}

let text = gunzipSync(readFileSync(file)).toString();
(JSON.parse(text) as Golden).ids.forEach((id, at) => (text = text.replaceAll(id, ids[at] ?? "")));
await hasAppCopy(page);
await page.goto(`${site.url}/icon.svg`);
await setLine(phone, "flight");
await page.evaluate(exchange, JSON.parse(text) as Golden);
await page.goto(site.url);

if (hasVersion2) {
  test("its queue is at the place where it was paused", async () => {
    await bar(page).getByText(flow.title, { exact: true }).waitFor();
    const position = page.locator(".player-bar [aria-label=Position]");
    await until("it is past 30 s", async () => Number(await position.inputValue()) >= 30);
  });

  test("a song that has left the library still plays", async () => {
    await lists(page, day.title, /removed from the library/);
    await play(page, day);
    await tap(page, "Pause");
  });
}

test("its album, cover, lyrics, remuxed film and subtitles play without the home", async () => {
  for (const { title } of [album, film]) await lists(page, title, /^Kept/);
  await page.getByText("Waiting for the home: 3 changes.").waitFor();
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
  const [song, salt] = await Promise.all([named("Flow"), named("Salt")]);
  assert.deepEqual([song.playCount, !!song.favouriteAt, !!salt.favouriteAt], [1, true, true]);
});
