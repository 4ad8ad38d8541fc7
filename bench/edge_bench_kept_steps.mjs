// What edge_bench_kept.py measures in Chromium.

import { readFileSync } from "node:fs";
import { button, serveSteps, signIn } from "../tests/journeys/chromium.mjs";

const url = process.argv[2];
/** What the app does after its first screen belongs to its start too. */
const settlingMs = 4000;
const downloadMs = 3_600_000;

/** Returns what tells how much all of the browser's processes have used since. */
async function meter(page) {
  const session = await page.context().browser().newBrowserCDPSession();
  const read = async () =>
    (await session.send("SystemInfo.getProcessInfo")).processInfo.map(({ id, cpuTime }) => ({
      id,
      cpuMs: cpuTime * 1000,
      bytes: Number(readFileSync(`/proc/${id}/io`, "utf8").split(/\s/)[1]),
    }));
  const [before, began] = [await read(), performance.now()];
  return async () => {
    const [ms, now] = [performance.now() - began, await read()];
    const used = (name) =>
      now.reduce(
        (sum, one) => sum + one[name] - (before.find(({ id }) => id === one.id)?.[name] ?? 0),
        0,
      );
    return { ms, cpuMs: used("cpuMs"), bytes: used("bytes") };
  };
}

async function keep(page, items) {
  await page.context().setOffline(false);
  await page.emulateMedia({ reducedMotion: "reduce" });
  for (const { id, title } of items) {
    await page.goto(`${url}/#/item/${id}`);
    // Without a GPU, drawing would take most of the time.
    await page.evaluate(() => (document.documentElement.style.opacity = 0));
    await page.locator(`[aria-label="More for ${title}"]`).first().dispatchEvent("click");
    await page.getByText("Keep on this device").dispatchEvent("click");
    await page.getByLabel("Quality").selectOption("original", { timeout: downloadMs });
    await button(page, "Keep").dispatchEvent("click");
    await page.locator("dialog").waitFor({ state: "hidden" });
  }
  await page.goto(`${url}/#/kept`);
  await page.waitForFunction(
    () => navigator.serviceWorker.controller && document.querySelector(".kept:not(:has(progress))"),
    undefined,
    { polling: 1000, timeout: downloadMs },
  );
}

async function leave(page, isOffline) {
  await page.goto("about:blank");
  await page.context().setOffline(isOffline);
  await page.waitForTimeout(settlingMs);
}

/** Opens the app at `screen`, until that shows a kept album. */
async function start(page, screen, isOffline) {
  await leave(page, isOffline);
  const used = await meter(page);
  await page.goto(`${url}/#/${screen}`, { waitUntil: "commit" });
  const shown = await page.waitForFunction(
    () => document.querySelector("main .title") && performance.now(),
  );
  const ms = await shown.jsonValue();
  await page.waitForTimeout(settlingMs);
  return { ...(await used()), ms };
}

/** A headless page is never hidden, so it is only told that it is. */
async function playHidden(page, album) {
  await page.goto(`${url}/#/item/${album}`);
  await button(page.getByRole("main"), /^(Play|Continue)$/).tap();
  await page.evaluate(() => {
    Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange"));
    document.body.style.display = "none";
  });
  await page.waitForTimeout(settlingMs);
}

async function search(page, words) {
  await page.goto(`${url}/#/search?q=${words}`);
  await page.locator(".found").waitFor();
  await page.waitForTimeout(settlingMs);
}

/** Plays until the third song is being fetched. Returns the milliseconds from the tap to sound. */
async function playAhead(page, album) {
  await page.goto(`${url}/#/item/${album}`);
  await page.waitForTimeout(settlingMs);
  const songs = new Set();
  const isAhead = page.waitForRequest(
    (asked) => asked.url().includes("/media/") && songs.add(asked.url()).size > 2,
  );
  const ms = await button(page.getByRole("main"), /^(Play|Continue)$/).evaluate(async (play) => {
    const began = performance.now();
    play.click();
    await new Promise((go) => addEventListener("playing", go, true));
    return performance.now() - began;
  });
  await isAhead;
  await leave(page, false); // The proxy logs a request when it has ended.
  return ms;
}

/** This screen has no covers, which would be counted too. */
async function loseContact(page) {
  await page.goto(`${url}/#/search`);
  await page.waitForTimeout(settlingMs);
  await page.context().setOffline(true);
  await page.getByText("still plays").waitFor();
  await page.waitForTimeout(settlingMs);
}

async function regainContact(page) {
  const compared = page.waitForResponse(/thumbnail/);
  await page.context().setOffline(false);
  await compared;
  await page.waitForTimeout(settlingMs);
}

/** Stores one of the kept albums `count` more times. Each time, all ids begin with other digits. */
const repeatAlbums = (page, count) =>
  page.evaluate(async (times) => {
    const result = (request) => new Promise((go) => (request.onsuccess = () => go(request.result)));
    const names = ["keeps", "copies", "parts"];
    const transaction = (await result(indexedDB.open("hearth"))).transaction(names, "readwrite");
    const [keeps, copies, parts] = names.map((name) => transaction.objectStore(name));
    const album = (await result(keeps.getAll())).find(({ item }) => item.title !== "Pair");
    const keys = [`${album.item.id} picture`, ...album.lists[album.item.id].map(({ id }) => id)];
    const files = await Promise.all(
      keys.map((key) => Promise.all([copies.get(key), parts.get([key, 0])].map(result))),
    );
    for (let at = 1000; at < 1000 + times; at += 1) {
      const renamed = (value) =>
        JSON.parse(JSON.stringify(value).replace(/\b\w{4}(?=[0-9a-f]{28}\b)/g, at));
      keeps.put({ ...renamed(album), number: at }, renamed(album.item.id));
      for (const [copy, part] of files) {
        copies.put(renamed(copy), renamed(copy.key));
        parts.put(part, [renamed(copy.key), 0]);
      }
    }
    await new Promise((go) => (transaction.oncomplete = go));
  }, count);

/** Runs in the page. Release 0.5 kept films without an index. */
async function removeIndex(key) {
  const result = (request) => new Promise((go) => (request.onsuccess = () => go(request.result)));
  const database = await result(indexedDB.open("hearth"));
  const copies = database.transaction("copies", "readwrite").objectStore("copies");
  await result(copies.put({ ...(await result(copies.get(key))), indexSize: undefined }, key));
}

async function watch(page, film, lacksIndex) {
  const passes = (seconds) =>
    page.waitForFunction((least) => document.querySelector("video")?.currentTime > least, seconds, {
      timeout: downloadMs,
      polling: 50,
    });
  // A film is indexed after its last part has come, and playing it waits for that.
  await page.goto(`${url}/#/watch/${film}?from=0`);
  await passes(0);
  if (lacksIndex) await page.evaluate(removeIndex, film);
  await leave(page, true);
  const untilPicture = await meter(page);
  await page.goto(`${url}/#/watch/${film}?from=0`);
  await passes(0);
  const picture = await untilPicture();
  const untilSeek = await meter(page);
  await page.locator("video").evaluate((video) => (video.currentTime = 5000));
  await passes(5000.01);
  return { "first picture": picture, seek: await untilSeek() };
}

const steps = {
  ...{ signIn, keep, start, playHidden, loseContact, regainContact, repeatAlbums, watch },
  ...{ search, playAhead },
};
await serveSteps(
  steps,
  ["--disable-gpu", "--autoplay-policy=no-user-gesture-required"],
  "Pixel 7",
  false,
  "profile",
);
