// What edge_bench.py times in Chromium. All times are taken inside the page, in milliseconds.

import { button, serveSteps, signIn } from "../tests/journeys/chromium.mjs";

/** Signs in, and returns the URLs of the app's files that were loaded up to its first screen. */
async function firstLoad(page, invitation) {
  const files = new Set();
  page.on("request", (request) => files.add(request.url()));
  await signIn(page, invitation);
  await page.waitForLoadState("networkidle");
  page.removeAllListeners("request");
  return [...files].filter((url) => !/^\/(api|media|art)\//.test(new URL(url).pathname));
}

/** Returns the album items. Afterwards the browser's cache is off, so that every byte travels. */
async function listAlbums(page, home) {
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.setCacheDisabled", { cacheDisabled: true });
  return page.evaluate(async (path) => {
    const answer = await fetch(path, { headers: { "Hearth-Page": "1" } });
    return (await answer.json()).items;
  }, `/api/v1/homes/${home}/views/albums`);
}

async function cookie(page) {
  const [{ name, value }] = await page.context().cookies();
  return `${name}=${value}`;
}

/** Opens `url`, and leaves its connection idle or closed. */
async function prepare(page, url, isCold) {
  await page.goto("about:blank");
  await page.goto(url, { waitUntil: "networkidle" });
  if (isCold) await page.evaluate(() => chrome.benchmarking.closeConnections());
}

async function tapToSound(page, url, isCold) {
  await prepare(page, url, isCold);
  await page.evaluate(() => {
    const next = (type) =>
      new Promise((resolve) => addEventListener(type, () => resolve(performance.now()), true));
    window.times = Promise.all([next("click"), next("playing")]);
  });
  await button(page.getByRole("main"), "Play").tap();
  const [tapped, sounded] = await page.evaluate(() => window.times);
  await page.evaluate(() => document.querySelectorAll("audio").forEach((each) => each.pause()));
  return sounded - tapped;
}

/** Until the last of `images` has arrived. They are requested at once, as a grid does. */
async function loadImages(page, url, isCold, images) {
  await prepare(page, url, isCold);
  return page.evaluate(async (sources) => {
    const began = performance.now();
    const load = (src) =>
      new Promise((onload, onerror) => Object.assign(new Image(), { onload, onerror, src }));
    await Promise.all(sources.map(load));
    return performance.now() - began;
  }, images);
}

let screen;

/** The screen has a browser context of its own, and so its own connection. */
async function addScreen(page) {
  screen = await page.context().browser().newPage();
  await screen.goto(new URL("/tv", page.url()).href);
  await screen.locator("#code").waitFor();
  await screen.keyboard.press("Enter");
  await page.goto(new URL(`/#/screens/${await screen.innerText("#code")}`, page.url()).href);
  await button(page, "Add the screen").tap();
  await screen.getByRole("heading", { name: "TV" }).waitFor();
}

/** From the tap on the phone's `target` to the event `type` on the screen. */
async function tapToEvent(page, target, type) {
  const watch = (name) => {
    const now = () => performance.timeOrigin + performance.now();
    window.time = new Promise((resolve) => addEventListener(name, () => resolve(now()), true));
  };
  await Promise.all([page.evaluate(watch, "click"), screen.evaluate(watch, type)]);
  await target.tap();
  return (await screen.evaluate(() => window.time)) - (await page.evaluate(() => window.time));
}

async function playAndPause(page, album) {
  await page.goto(new URL(`/#/item/${album}`, page.url()).href);
  await button(page, /^More for Album/).first().tap();
  await button(page, "Play on …").tap();
  const sound = await tapToEvent(page, button(page.getByRole("dialog"), "TV"), "playing");
  await page.waitForTimeout(2000);
  const pause = await tapToEvent(page, button(page.getByRole("main"), "Pause"), "pause");
  const roundTrip = await screen.evaluate(async () => {
    const began = performance.now();
    await fetch("/icon.svg", { cache: "no-store" });
    return performance.now() - began;
  });
  return { sound, pause, roundTrip };
}

const steps = { firstLoad, listAlbums, cookie, tapToSound, loadImages };
await serveSteps({ ...steps, signIn, addScreen, playAndPause }, [
  "--enable-benchmarking",
  "--enable-net-benchmarking",
  `--host-resolver-rules=MAP *.hearth.localhost ${process.argv[2]}`,
]);
