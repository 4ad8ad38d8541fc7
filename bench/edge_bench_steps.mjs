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
  await button(page.getByRole("main"), /^(Play|Continue)$/).tap();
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

/** From the start of the navigation, without a connection, until `selector` is drawn. */
async function reopen(page, url, selector) {
  await page.goto(url);
  await page.waitForTimeout(5000); // The app makes its copy meanwhile.
  await page.goto("about:blank");
  await page.evaluate(() => chrome.benchmarking.closeConnections());
  const tab = await page.context().newPage();
  await tab.addInitScript((wanted) => {
    window.shown = new Promise((resolve) => {
      const look = () =>
        document.querySelector(wanted) && requestAnimationFrame(() => resolve(performance.now()));
      new MutationObserver(look).observe(document, { subtree: true, childList: true });
    });
  }, selector);
  await tab.goto(url);
  return tab.evaluate(() => window.shown).finally(() => tab.close());
}

const activeAudio = "audio[data-active], main audio";

async function playUntil(page, url, seconds) {
  await prepare(page, url, false);
  await button(page.getByRole("main"), /^(Play|Continue)$/).tap();
  await page.waitForFunction(
    ([which, least]) => document.querySelector(which).currentTime > least,
    [activeAudio, seconds],
    { polling: 200, timeout: 30_000 + seconds * 1000 },
  );
}

async function nextToSound(page, url) {
  await playUntil(page, url, 10);
  await page.evaluate(() => {
    const next = (type) =>
      new Promise((resolve) => addEventListener(type, () => resolve(performance.now()), true));
    window.times = Promise.all([next("click"), next("playing")]);
  });
  await button(page, "Next").tap();
  const [tapped, sounded] = await page.evaluate(() => window.times);
  return sounded - tapped;
}

/** Skips to the end of what is buffered again and again, and adds up how far that gets. */
function secondsLeft(page) {
  return page.evaluate(async (which) => {
    let seconds = 0;
    let [audio, source, at] = [];
    for (let idle = 0; idle < 20; idle += 1) {
      await new Promise((resolve) => setTimeout(resolve, 500));
      audio = document.querySelector(which);
      if (audio.src !== source) [source, at] = [audio.src, audio.currentTime];
      if (audio.readyState < 3) continue;
      if (audio.currentTime > at) idle = 0;
      seconds += audio.currentTime - at;
      at = audio.currentTime;
      const end = audio.buffered.end(audio.buffered.length - 1);
      if (end > at + 10) audio.currentTime = Math.min(end - 5, at + 60);
    }
    return seconds;
  }, activeAudio);
}

let screen;

const bar = (page) => page.getByRole("region", { name: "Player" });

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
  await button(page, /^More for Album/)
    .first()
    .tap();
  await button(page, "Play on …").tap();
  const sound = await tapToEvent(page, button(page.getByRole("dialog"), "TV"), "playing");
  await page.waitForTimeout(2000);
  const pause = await tapToEvent(page, button(bar(page), "Pause"), "pause");
  return { sound, pause, roundTrip: await roundTrip() };
}

function roundTrip() {
  return screen.evaluate(async () => {
    const began = performance.now();
    await fetch("/icon.svg", { cache: "no-store" });
    return performance.now() - began;
  });
}

/** Notes in `window.noted` when the next media event `type` comes, and at which place. */
function noteNext(type) {
  window.noted = new Promise((resolve) => {
    const note = ({ target }) =>
      resolve({ at: performance.timeOrigin + performance.now(), ms: target.currentTime * 1000 });
    addEventListener(type, note, { capture: true, once: true });
  });
}

async function chooseOutput(page, name) {
  await button(page, /^(Playing|Paused) on TV|^Play on …/)
    .last()
    .tap();
  await button(page.getByRole("dialog", { name: "Play on" }), name).tap();
}

/** Plays an album on the phone, moves it to the screen, and pauses it with the TV's OK key. */
async function moveAndPause(page, album) {
  await chooseOutput(page, "This device");
  await page.goto(new URL(`/#/item/${album}`, page.url()).href);
  await button(page.getByRole("main"), /^(Play|Continue)$/).tap();
  await page.waitForTimeout(2000);
  await button(page, /^Open the player/).tap();
  // The middle of a song needs more of the file than its start.
  const position = page.getByRole("dialog").getByRole("slider", { name: "Position" });
  const middle = Math.floor((await position.getAttribute("max")) / 3);
  await position.fill(`${middle}`);
  await page.waitForFunction(
    (s) => document.querySelector("[data-active]").currentTime > s,
    middle,
  );
  await Promise.all([page.evaluate(noteNext, "pause"), screen.evaluate(noteNext, "playing")]);
  await chooseOutput(page, "TV");
  const [left, landed] = await Promise.all(
    [page, screen].map((on) => on.evaluate(() => window.noted)),
  );
  await button(page, "Close the player").tap();
  await page.waitForTimeout(2000);
  await screen.evaluate(noteNext, "keydown");
  await page.evaluate(() => {
    const mark = document.querySelector(".player-bar .output-mark");
    window.noted = new Promise((resolve) => {
      const look = () =>
        mark.textContent.includes("Paused") && resolve(performance.timeOrigin + performance.now());
      new MutationObserver(look).observe(mark, {
        subtree: true,
        characterData: true,
        childList: true,
      });
    });
  });
  await screen.keyboard.press("Enter");
  const [shown, pressed] = await Promise.all(
    [page, screen].map((on) => on.evaluate(() => window.noted)),
  );
  return {
    silence: Math.max(0, landed.at - left.at),
    miss: Math.abs(landed.ms - left.ms),
    follow: shown - pressed.at,
    roundTrip: await roundTrip(),
  };
}

const steps = { firstLoad, listAlbums, cookie, tapToSound, loadImages };
const away = { reopen, playUntil, nextToSound, secondsLeft };
await serveSteps({ ...steps, ...away, signIn, addScreen, playAndPause, moveAndPause }, [
  "--enable-benchmarking",
  "--enable-net-benchmarking",
  `--host-resolver-rules=MAP *.hearth.localhost ${process.argv[2]}`,
]);
