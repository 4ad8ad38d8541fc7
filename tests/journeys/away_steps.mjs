// What the journey `away` does in Chromium. Each step returns what it saw, and away.py judges that.

import { button, serveSteps, signIn } from "./chromium.mjs";

const main = (page) => page.getByRole("main");
const bar = (page) => page.getByRole("region", { name: "Player" });
const go = (page, hash) => page.evaluate((to) => void (location.hash = to), hash);
const says = (page, text) => page.getByText(text).first().waitFor({ timeout: 90_000 });

async function open(page, title) {
  await go(page, `#/search?q=${encodeURIComponent(title)}`);
  await main(page).getByRole("link", { name: title }).first().tap();
  await page.getByRole("heading", { level: 1, name: title }).waitFor();
}

async function choose(page, title, choice) {
  await button(page, `More for ${title}`).first().tap();
  await button(page, choice).tap();
}

async function keep(page, title, quality) {
  await open(page, title);
  await choose(page, title, "Keep on this device");
  await page.getByLabel("Quality").selectOption(quality);
  await button(page, "Keep").tap();
  await page.getByRole("dialog").waitFor({ state: "hidden" });
}

/** The lines of the page "On this device", once the one of `title` says `text`. */
async function kept(page, title, text) {
  await go(page, "#/kept");
  const lines = main(page).getByRole("listitem");
  await lines.filter({ hasText: title }).getByText(text).waitFor({ timeout: 120_000 });
  return lines.allInnerTexts();
}

/** The records of each object store. It does not create a database that is not there. */
function stored(page) {
  return page.evaluate(async () => {
    const result = (request) => new Promise((go) => (request.onsuccess = () => go(request.result)));
    if ((await indexedDB.databases()).length === 0) return {};
    // The app may erase it meanwhile.
    const opening = indexedDB.open("hearth");
    opening.onupgradeneeded = () => opening.transaction.abort();
    const gone = new Promise((go) => (opening.onerror = () => go(undefined)));
    const database = await Promise.race([result(opening), gone]);
    if (!database) return {};
    const all = (name) => result(database.transaction(name).objectStore(name).getAll());
    const [copies, outbox] = [await all("copies"), await all("outbox")];
    database.close();
    return { copies, outbox };
  });
}

async function playsBeyond(page, selector, seconds) {
  await page.waitForFunction(
    ([which, least]) => {
      const media = document.querySelector(which);
      return media && !media.paused && media.readyState > 2 && media.currentTime > least;
    },
    [selector, seconds],
  );
  return page.locator(selector).evaluate((media) => media.currentTime);
}

async function play(page, title, name = /^(Play|Continue)$/) {
  await open(page, title);
  await button(main(page), name).tap();
  return playsBeyond(page, "audio[data-active]", 0.3);
}

async function seek(page, seconds) {
  await button(page, /^Open the player/).tap();
  await page.getByRole("dialog").getByRole("slider", { name: "Position" }).fill(`${seconds}`);
  await button(page, "Close the player").tap();
}

/** Listens until `title` has played for `seconds`, and counts how often the sound had to wait. */
async function hearUntil(page, title, seconds) {
  await page.waitForFunction(() => document.querySelector("audio[data-active]").readyState > 2);
  await page.evaluate(() => {
    window.waits = 0;
    const audio = document.querySelector("audio[data-active]");
    audio.onwaiting = audio.onemptied = () => (window.waits += 1);
  });
  await page.waitForFunction(
    ([wanted, least]) =>
      navigator.mediaSession.metadata?.title === wanted &&
      document.querySelector(".player-bar [aria-label=Position]").valueAsNumber >= least,
    [title, seconds],
    { timeout: 60_000 },
  );
  return page.evaluate(() => window.waits);
}

async function lyrics(page) {
  await button(page, /^Open the player/).tap();
  await button(page, "Lyrics").tap();
  const text = await page.getByRole("region", { name: "Lyrics" }).getByRole("list").innerText();
  await button(page, "Close the player").tap();
  return text;
}

/** Plays the open film, seeks, and tells what is shown before and after. */
async function watch(page, seconds) {
  const shown = () =>
    page.locator("video").evaluate((video) => {
      const canvas = new OffscreenCanvas(9, 9).getContext("2d");
      canvas.drawImage(video, 0, 0, 9, 9);
      const colour = [...canvas.getImageData(4, 4, 1, 1).data].slice(0, 3);
      const { duration, currentTime, textTracks } = video;
      return { colour, duration, currentTime, line: textTracks[0]?.activeCues?.[0]?.text };
    });
  await page.getByRole("link", { name: "Play", exact: true }).tap();
  await playsBeyond(page, "video", 0.5);
  const before = await shown();
  await button(page, "Sound and subtitles").tap();
  await page.getByRole("radio", { name: "English" }).check();
  await button(page, "Close").tap();
  await page.locator("video").evaluate((video, to) => (video.currentTime = to), seconds);
  // The app saves a place that has moved by a second, and learns of it four times a second.
  await playsBeyond(page, "video", seconds + 2);
  const after = await shown();
  await page.getByRole("button", { name: "Back", exact: true }).dispatchEvent("click");
  await page.getByRole("link", { name: "Start over" }).waitFor();
  return { before, after };
}

const steps = {
  ...{ signIn, open, choose, keep, kept, stored, play, seek, hearUntil, lyrics, watch, says },
  visit: (page, url) => page.goto(url).then(() => {}),
  tap: (page, name) => button(bar(page), name).tap(),
  hasAppCopy: (page) =>
    page.waitForFunction(() => navigator.serviceWorker.controller).then(Boolean),
  hasCover: (page) =>
    page.locator(".hero img").evaluate((image) => image.decode().then(() => image.naturalWidth)),
  loseCookie: (page) => page.context().clearCookies(),
  quit: (page) => page.context().close(),
};
await serveSteps(steps, [], "Pixel 7", false, "profile");
