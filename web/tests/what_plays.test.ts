// "Play" plays what the page shows, and what is playing outlasts a reload and the way to a TV.
// tests/system/web/page_outputs_test.py has the library.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Item } from "../src/api/types";
import { ask, button, find, go, heading, inspect, logIn, open } from "./browser";
import { playback, plays, site, until } from "./browser";

const page = await logIn();
const main = page.getByRole("main");
const bar = page.getByRole("region", { name: "Player" });
const player = page.getByRole("dialog", { name: "Now playing" });
const home = `homes/${(await ask<{ homes: Item[] }>(page, "homes")).homes[0]?.id}`;
const view = async (name: string) =>
  (await ask<{ items: Item[] }>(page, `${home}/views/${name}`)).items;
const titlesIn = async (name: string) => (await view(name)).map(({ title }) => title).join(" ");
const items = (await Promise.all(["tracks", "albums", "films"].map(view))).flat();
const idOf = (name: string) => items.find(({ title }) => title === name)?.id;

const isStoredAsSaved = () =>
  page.evaluate(async () => {
    const done = <Value>(request: IDBRequest<Value>) =>
      new Promise<Value>((resolve) => (request.onsuccess = () => resolve(request.result)));
    const opened = await done(indexedDB.open("hearth"));
    const values = opened.transaction("values").objectStore("values");
    const place = (await done<unknown>(values.get("place"))) as { isUnsaved: boolean };
    opened.close();
    return !place.isUnsaved;
  });

const isSaved = (titles: string) =>
  until(`the queue is ${titles}`, async () => (await titlesIn("queue")) === titles);

async function visit(title: string, id = idOf(title)): Promise<void> {
  await go(page, `#/item/${id}`);
  await heading(page, title);
}

async function pause(): Promise<void> {
  await plays(page);
  await button(bar, "Pause").click();
}

test("Play on an album does not resume a longer queue, and Tracks plays no audiobook", async () => {
  await go(page, "#/tracks");
  await heading(page, "Tracks");
  await button(main, /^Anchor/).waitFor();
  await button(main, "Play").click();
  await isSaved("Anchor Buoy Crane Daisy Elder");
  await pause();
  await visit("Harbour");
  await button(main, "Play").click();
  await isSaved("Anchor Buoy Crane");
});

test("a playlist is continued only while it is as it was played", async () => {
  const songs = ["Daisy", "Anchor", "Crane"].map(idOf);
  const { id } = await ask<Item>(page, `${home}/playlists`, "POST", { name: "Car", items: songs });
  await visit("Car", id);
  await button(main, /^Anchor/).click();
  await isSaved("Daisy Anchor Crane");
  await pause();
  await button(main, "Continue").waitFor();
  await inspect(page, "playlist-paused");
  await ask(page, `${home}/playlists/${id}/items`, "PUT", { items: [songs[2], songs[1]] });
  await page.reload();
  await button(bar, /^Open the player.*Anchor/).waitFor();
  await button(main, /^Crane/).waitFor();
  await button(main, "Play").click();
  await isSaved("Crane Anchor");
});

test("shuffle and repeat outlast a reload, and the order comes back", async () => {
  await visit("Harbour");
  await button(main, "Shuffle").click();
  await until("it is saved", async () => (await view("queue")).length === 3);
  await button(bar, "Repeat").click();
  await bar.getByRole("slider", { name: "Position" }).fill("60");
  await plays(page, 60);
  await pause();
  await button(bar, "Resume").waitFor();
  // A page that finds an unsaved queue in the store sends that, and does not ask for the home's.
  await until("the store knows that the home has it", isStoredAsSaved);
  await Promise.all([page.waitForResponse(/views\/queue/), page.reload()]);
  await button(bar, /^Open the player/).click();
  for (const name of ["Shuffle the queue", "Repeat"])
    await player.getByRole("button", { name, pressed: true }).waitFor();
  await button(player, "Resume").click();
  assert.ok((await plays(page)).time >= 60);
  await button(player, "Shuffle the queue").click();
  await isSaved("Anchor Buoy Crane");
  await button(player, "Close the player").click();
});

test("an album whose queue reaches the home only after a reload is recent music", async () => {
  await page.route(/\/queue\?.*list=/, (route) => route.abort());
  await visit("Meadow");
  await button(main, "Play").click();
  await button(main, "Pause: Meadow").waitFor();
  await Promise.all([page.waitForEvent("requestfailed"), pause()]);
  // A request of a page that is being left passes by the route.
  await page.context().setOffline(true);
  await page.goto("about:blank");
  await page.unrouteAll();
  await page.context().setOffline(false);
  await page.goto(new URL("/", site.login).href);
  await isSaved("Daisy Elder");
  assert.match(await titlesIn("continue?music=1"), /Meadow/);
});

test("a film goes to a TV and back with its tracks and its pause", async () => {
  const tv = await open(new URL("/tv", site.login).href);
  const watch = page.locator(".watch");
  const tracks = page.getByRole("dialog", { name: "Sound and subtitles" });
  const second = tracks.getByRole("group", { name: "Sound" }).getByRole("radio").nth(1);
  const french = tracks.getByRole("radio", { name: "French" });
  await find(page, "Twins");
  await page.getByRole("link", { name: "Play", exact: true }).click();
  await plays(page, 0.1, "video");
  await watch.getByRole("slider", { name: "Position" }).fill("40");
  await plays(page, 40, "video");
  await page.keyboard.press("Space");
  await tv.locator("#code").waitFor();
  await tv.keyboard.press("Enter");
  await button(watch, "Play on …").click();
  await button(page, "Add a screen").click();
  await page.getByLabel("Code").fill(await tv.innerText("#code"));
  await button(page, "Add the screen").click();
  await button(bar, "Paused on TV").waitFor();

  await button(bar, "Sound and subtitles").click();
  for (const choice of [second, french])
    await Promise.all([page.waitForResponse(/\/tracks$/), choice.check()]);
  await button(tracks, "Close").click();
  await button(bar, "Paused on TV").click();
  const plan = page.waitForResponse(/\/playback$/);
  await button(page, "This device").click();
  await plan;
  await page.waitForFunction(() => (document.querySelector("video")?.currentTime ?? 0) >= 40);
  for (const isReloaded of [false, true]) {
    if (isReloaded) await page.reload();
    await page.locator("video track").waitFor({ state: "attached" });
    await button(watch, "Sound and subtitles").click();
    assert.deepEqual([await second.isChecked(), await french.isChecked()], [true, true]);
    assert.equal((await playback(page, "video")).isPlaying, false);
    await button(tracks, "Close").click();
  }
});
