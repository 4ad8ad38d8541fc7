// Only the person or the home's word erases what is kept, and it follows the library.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { renameSync, rmSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import type { Item, Session } from "../src/api/types";
import { hasAppCopy, lists, loseStore, stored } from "./away_phone";
import { ask, button, confirm, go, heading, inspect, plays, says, site, until } from "./browser";
import {
  api,
  enter,
  hasSentAll,
  hears,
  homeId,
  keepWhole,
  lyrics,
  named,
  order,
  play,
  reload,
  seek,
  setLine,
  show,
  signedInPhone,
  switchLine,
  tap,
  toggle,
  watch,
} from "./kept_site";
import { sweep } from "./suite";

const phone = await signedInPhone();
const { page } = phone;
let [album, film] = [await named("Tides"), await named("Salt")];
const filmStem = `${site.media}/Films/Salt (2020)/Salt (2020)`;
await keepWhole(page, album, film);

const ffmpeg = (from: string, options: string, to: string) =>
  execFileSync("ffmpeg", ["-v", "error", "-y", "-i", from, ...options.split(" "), to]);

function retag(tag: string): void {
  for (const file of [1, 2].map((number) => `${site.media}/Tides/${number}.mp3`)) {
    ffmpeg(file, `-c copy -metadata ${tag}`, `${site.media}/../tagged.mp3`);
    renameSync(`${site.media}/../tagged.mp3`, file);
  }
}

/** Gives the phone a contact, until one of its kept items is as the home has it after a scan. */
async function learns(isKnown: (item: Item) => unknown): Promise<void> {
  await order("rescan");
  await switchLine(phone, "flight");
  await switchLine(phone, "open");
  await until(
    "the phone has followed",
    async () =>
      !!(await stored(page))?.keeps.some(({ item, lists }) =>
        [item, ...Object.values(lists).flat()].some(isKnown),
      ),
  );
}

const holds = (key: RegExp, count = 1) =>
  until(
    `the store holds ${count} of ${key}`,
    async () =>
      (await stored(page))?.copies.filter((copy) => key.test(copy.key) && copy.share === 1)
        .length === count,
  );

async function pauseDownloads(isPaused: boolean): Promise<void> {
  await go(page, "#/kept");
  await page.getByLabel("Pause downloads").setChecked(isPaused);
}

async function playsAlbum(): Promise<void> {
  await play(page, album, "Ebb");
  await tap(page, "Next");
  await hears(page, "Flow");
  await tap(page, "Pause");
}

async function changeOffline(): Promise<() => Promise<void>> {
  await switchLine(phone, "flight");
  await show(page, album);
  const isOn = await toggle(page, "Favourite");
  return async () => {
    await hasSentAll(page);
    assert.equal(!!(await api(`items/${album.id}`)).favouriteAt, isOn);
  };
}

test("no answer of a proxy drops a change, a file or the app's copy", async () => {
  await show(page, album);
  await setLine(phone, 404);
  const isOn = await toggle(page, "Favourite");
  for (const status of sweep(
    [404, 401, 200],
    [200, 204, 302, 304, 400, 401, 403, 404, 410, 501, 511],
  )) {
    await setLine(phone, status);
    await reload(page);
    await says(page, "still plays");
    await heading(page, "Tides");
  }
  await setLine(phone, "flight");
  await reload(page);
  await playsAlbum();
  await switchLine(phone, "open");
  await hasSentAll(page);
  assert.equal(!!(await named("Tides")).favouriteAt, isOn);
});

test("a proxy's login is offered beside kept items, or else a reload reaches it", async () => {
  await setLine(phone, 302);
  await reload(page);
  await says(page, "The proxy in front of Hearth wants you to sign in.");
  await page.getByRole("link", { name: "Sign in at the proxy" }).click();
  await page.waitForURL("**/portal");
  phone.line = "open";
  await page.goto(`${site.url}/?network`);
  await page.waitForURL(({ search }) => !search);
  await page.getByRole("navigation", { name: "Main" }).waitFor();

  const bare = await signedInPhone();
  await hasAppCopy(bare.page);
  bare.line = 302;
  await bare.page.reload({ waitUntil: "commit" });
  await bare.page.waitForURL("**/portal");
  await bare.page.context().close();
});

test("on a dead line, kept albums and their artists show before the line is given up", async () => {
  await setLine(phone, "dead");
  await go(page, "#/albums");
  await page.addInitScript(() => {
    const look = () => {
      if (!document.querySelector("main .title")) return;
      document.body.dataset.first ??= document.querySelector(".banner") ? "verdict" : "albums";
    };
    new MutationObserver(look).observe(document, { subtree: true, childList: true });
  });
  await reload(page);
  assert.equal(await page.locator("body[data-first]").getAttribute("data-first"), "albums");
  await switchLine(phone, "flight");
  await go(page, "#/artists");
  await page.getByRole("link", { name: "CleoTides" }).click();
  await heading(page, "CleoTides");
  // The queue was started from the album, so the artist's button begins anew.
  await button(page.locator("main"), "Play").click();
  await hears(page, "Ebb");
  await tap(page, "Pause");
});

test("after a lost connection to the store, songs play and changes are stored", async () => {
  await reload(page);
  await show(page, album);
  await loseStore(page);
  await playsAlbum();
  await loseStore(page);
  const arrives = await changeOffline();
  await reload(page);
  await switchLine(phone, "open");
  await arrives();
});

test("after a lost cookie the store waits for its person, and another sees none of it", async () => {
  const arrives = await changeOffline();
  await page.context().clearCookies();
  await setLine(phone, "open");
  await says(page, "is locked");
  await inspect(page, "locked-store");
  await setLine(phone, "flight");
  await page.reload();
  await says(page, /This device is offline|does not answer/);
  assert.equal(await page.getByText("Tides").count(), 0);
  await setLine(phone, "open");
  await api("persons", "POST", { name: "Ben", everything: true });
  await enter(phone, "Ben");
  await go(page, "#/kept");
  await says(page, "is locked");
  assert.equal(await page.locator(".kept li, .player-bar").count(), 0);
  await keepWhole(page, await named("Portal"));
  await page.context().clearCookies();
  await page.reload();
  await enter(phone);
  await lists(page, "Tides", /^Kept/);
  await arrives();
});

test("anybody can free the room of a locked store", async () => {
  await button(page, "Free the room").click();
  await confirm(page, "Free the room");
  await page.getByText("is locked").waitFor({ state: "hidden" });
  assert.deepEqual(await page.evaluate(() => indexedDB.databases()), [
    { name: "hearth", version: 1 },
  ]);
});

test("after a restore onto a new disk, signing in brings everything back", async () => {
  const arrives = await changeOffline();
  await order("restore");
  await setLine(phone, "open");
  await says(page, "is locked");
  phone.requests = [];
  await enter(phone);
  await arrives();
  for (const { title } of [album, film]) await lists(page, title, /^Kept/);
  assert.deepEqual(
    phone.requests.filter(({ url }) => /\.(mp3|m4s)/.test(url)),
    [],
  );
});

test("later subtitles, edited lyrics and another cover follow", async () => {
  writeFileSync(`${filmStem} - 720p.en.srt`, "1\n00:00:00,000 --> 00:00:29,000\nSome salt\n");
  writeFileSync(`${site.media}/Tides/1.lrc`, "[00:00.00]Out it goes again\n");
  ffmpeg(`${filmStem} - 720p.mkv`, "-ss 25 -frames 1", `${site.media}/Tides/cover.jpg`);
  await learns(({ subtitles }) => subtitles?.length === 2);
  for (const key of [/subtitles en/, /lyrics #1/, new RegExp(`${album.id} picture #`)])
    await holds(key);
  await switchLine(phone, "flight");
  assert.equal(await watch(page, film, "English"), "Some salt");
  assert.equal(await watch(page, film, "French"), "Du sel");
  await play(page, album, "Ebb");
  await tap(page, "Pause");
  await lyrics(page, "Out it goes again");
});

test("an album plays while the home's disk is unplugged", async () => {
  renameSync(site.media, `${site.media}-away`);
  await learns(({ title, available }) => title === "Ebb" && available === false);
  await playsAlbum();
  await switchLine(phone, "flight");
  await playsAlbum();
  renameSync(`${site.media}-away`, site.media);
  await learns(({ title, available }) => title === "Ebb" && available !== false);
});

test("an album with a corrected title stays, and its copies play until the new ones are whole", async () => {
  await pauseDownloads(true);
  retag("album=Tidings");
  await learns(({ title }) => title === "Tidings");
  album = await named("Tidings");
  await switchLine(phone, "flight");
  await playsAlbum();
  await holds(/^\w+ #1$/, 0);
  await switchLine(phone, "open");
  await pauseDownloads(false);
  await holds(/^\w+ #1$/, 2);
  await holds(/^\w+$/, 1);
});

test("a film whose file has left plays on, and then follows its better file", async () => {
  await pauseDownloads(true);
  ffmpeg(
    `${filmStem} - 720p.mkv`,
    "-s 96x54 -c:v libx264 -g 20 -c:a copy",
    `${site.media}/../better.mkv`,
  );
  rmSync(`${filmStem} - 720p.mkv`);
  await learns(() => true);
  await lists(page, "Salt", /removed from the library/);
  assert.equal(await watch(page, film, "French"), "Du sel");
  renameSync(`${site.media}/../better.mkv`, `${filmStem} - 1080p.mkv`);
  renameSync(`${filmStem} - 720p.fr.srt`, `${filmStem} - 1080p.fr.srt`);
  await learns(({ width }) => width === 96);
  const former = film.id;
  film = await named("Salt");
  await switchLine(phone, "flight");
  assert.equal(await watch(page, film, "French"), "Du sel");
  await switchLine(phone, "open");
  await pauseDownloads(false);
  await holds(new RegExp(`^${film.id}$`));
  await holds(new RegExp(`^${former}$`), 0);
  await hasSentAll(page);
});

test("a song that is ripped again plays meanwhile, and its offline play reaches the new file", async () => {
  const flow = await named("Flow");
  await switchLine(phone, "flight");
  await play(page, flow);
  await seek(page, 30);
  await plays(page, 30.3);
  await tap(page, "Pause");
  ffmpeg(`${site.media}/Tides/2.mp3`, "-c:a flac", `${site.media}/../2.flac`);
  rmSync(`${site.media}/Tides/2.mp3`);
  await learns(({ hasLeft }) => hasLeft);
  await switchLine(phone, "flight");
  await playsAlbum();
  renameSync(`${site.media}/../2.flac`, `${site.media}/Tides/2.flac`);
  await learns(({ audioCodec }) => audioCodec === "flac");
  await hasSentAll(page);
  assert.equal((await named("Flow")).playCount, (flow.playCount ?? 0) + 1);
});

test("a revocation erases a store that is locked for want of its cookie", async () => {
  const { login } = await ask<Session>(page, "session");
  await page.context().clearCookies();
  await page.reload();
  await says(page, "is locked");
  await api(`logins/${login?.id}`, "DELETE");
  await page.reload();
  await until("the store is erased", async () => !(await stored(page)));
});

test("what a person may no longer see leaves their phone", async () => {
  const portal = await named("Portal");
  await api("persons", "POST", { name: "Kid", everything: true });
  await enter(phone, "Kid");
  await keepWhole(page, album, portal);
  await api("persons", "POST", { name: "Kid", folders: [portal.parent] });
  await reload(page);
  await until(
    "only one song is left",
    async () => (await stored(page))?.copies.map(({ key }) => key).join() === portal.id,
  );
});

/** Gives the phone a contact after a scan, until exactly these copies are locked. */
async function hasLocked(...items: Item[]): Promise<void> {
  const locked = async () =>
    (await stored(page))?.copies.flatMap(({ key, isLocked }) => (isLocked ? key : [])).join();
  await learns(() => true);
  await until(
    "the locks are right",
    async () => (await locked()) === items.map(({ id }) => id).join(),
  );
}

test("a film that is taken from a child is locked, and returns without a download", async () => {
  const [given, taken] = [`${site.media}/Tunnel/Salt (2020)`, `${site.media}/Films/Salt (2020)`];
  renameSync(taken, given);
  await order("rescan");
  film = await named("Salt");
  await keepWhole(page, film);
  renameSync(given, taken);
  await hasLocked(film);
  await lists(page, "Salt", /1 file is locked/);
  await inspect(page, "kept-locked");
  await switchLine(phone, "flight");
  await reload(page);
  await go(page, `#/watch/${film.id}?from=0`);
  await says(page, "This is locked");
  await go(page, "#/kept");
  await pauseDownloads(true);
  renameSync(taken, given);
  await switchLine(phone, "open");
  await hasLocked();
  assert.equal(await watch(page, film, "French"), "Du sel");
  await pauseDownloads(false);
});

test("an unplugged drive locks nothing", async () => {
  const portal = await named("Portal");
  renameSync(site.media, `${site.media}-away`);
  await learns(({ id, available }) => id === portal.id && available === false);
  await hasLocked();
  await play(page, portal);
  await tap(page, "Pause");
  renameSync(`${site.media}-away`, site.media);
  await learns(({ id, available }) => id === portal.id && available !== false);
});

test("a song that is taken from a child's kept playlist is locked, and not erased", async () => {
  const [dark, day] = [await named("Dark"), await named("Day")];
  const wish = { name: "Mine", items: [dark.id, day.id] };
  await keepWhole(page, await ask<Item>(page, `homes/${homeId}/playlists`, "POST", wish));
  renameSync(`${site.media}/Tunnel/2.mp3`, `${site.media}/Films/2.mp3`);
  await hasLocked(dark);
  await lists(page, "Mine", /1 file is locked/);
  await switchLine(phone, "flight");
  await go(page, "#/kept");
  await page.locator(".kept a", { hasText: "Mine" }).click();
  await button(page.locator("main"), "Play").click();
  await hears(page, "Day");
  await tap(page, "Pause");
  await holds(new RegExp(`^${dark.id}$`));
  await switchLine(phone, "open");
});

test("the copy of a person without limits plays on while its file is away", async () => {
  const ebb = await named("Ebb");
  await api("persons", "POST", { name: "Kid", everything: true });
  await hasLocked();
  await keepWhole(page, ebb);
  rmSync(`${site.media}/Tides/1.mp3`);
  await learns(() => true);
  await lists(page, "Ebb", /removed from the library/);
  await play(page, ebb);
});
