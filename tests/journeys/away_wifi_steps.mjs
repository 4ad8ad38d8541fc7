// What away_wifi.py does in Chromium. Each step returns what it saw, and that script judges it.

import { button, serveSteps, signIn } from "./chromium.mjs";

const go = (page, hash) => page.evaluate((to) => void (location.hash = to), hash);
const onFilm = (page, action, value) => page.locator("video").evaluate(action, value);

/** Answers the browser's question whether this site may use the local network. */
async function permit(page, setting) {
  const { browserContextId } = (
    await (await page.context().newCDPSession(page)).send("Target.getTargetInfo")
  ).targetInfo;
  const browser = await page.context().browser().newBrowserCDPSession();
  const { origin } = new URL(page.url());
  const permission = { name: "local-network" };
  await browser.send("Browser.setPermission", { origin, browserContextId, permission, setting });
}

async function connectionSays(page, path, reason) {
  await go(page, "#/settings/connection");
  for (const text of [path, reason]) await page.locator("dd", { hasText: text }).waitFor();
}

async function open(page, title) {
  await go(page, `#/search?q=${title}`);
  await page.locator("main :is(a, button)", { hasText: title }).first().tap();
}

async function watch(page, title) {
  await open(page, title);
  await page.getByRole("link", { name: "Play", exact: true }).tap();
}

async function listen(page, title) {
  await open(page, title);
  await page.waitForFunction((name) => navigator.mediaSession.metadata?.title === name, title);
}

/** Waits until `seconds` more have played. Tells from where, and how long it stood still. */
function playsOn(page, selector, seconds) {
  return page.evaluate(
    async ([selector, seconds]) => {
      const timeS = () => {
        const media = document.querySelector(selector);
        return media && !media.paused && media.readyState > 2 ? media.currentTime : undefined;
      };
      const end = performance.now() + (seconds + 90) * 1000;
      let first;
      while (performance.now() < end) {
        const [atS, nowS] = [timeS(), performance.now() / 1000];
        if (atS !== undefined) first ??= { atS, nowS };
        if (atS < first?.atS) throw new Error(`it went back from ${first.atS} to ${atS}`);
        if (atS >= first?.atS + seconds)
          return { fromS: first.atS, stalledS: Math.max(0, nowS - first.nowS - (atS - first.atS)) };
        await new Promise((settle) => setTimeout(settle, 100));
      }
      throw new Error(`it did not play on from ${first?.atS}`);
    },
    [selector, seconds],
  );
}

/** Opens a list, and returns the seconds until the app says that the home does not answer. */
async function waitsForHome(page, hash) {
  const began = performance.now();
  await go(page, hash);
  await page.waitForFunction(() => document.body.textContent.includes("Hearth does not answer"));
  return (performance.now() - began) / 1000;
}

async function recovers(page) {
  await page.locator(".virtual a, .empty").first().waitFor();
  await page.getByRole("alert").first().waitFor({ state: "hidden" });
}

/** Opens these screens, one a second, and counts what the page's scripts ask of the home. */
async function countCalls(page, hashes) {
  let made = 0;
  const { origin } = new URL(page.url());
  page.on("request", (call) => {
    if (call.resourceType() === "fetch" && call.url().startsWith(origin)) made += 1;
  });
  const readingMs = 1000; // How long a person looks at each page.
  const began = performance.now();
  for (const hash of hashes) {
    await go(page, hash);
    await page.waitForTimeout(readingMs);
  }
  return { made, seconds: (performance.now() - began) / 1000 };
}

async function takeOffer(page) {
  await page.getByRole("link", { name: "open Hearth on the wifi" }).tap();
  await page.getByRole("heading", { name: "Sign in to Hearth" }).waitFor();
  return page.url();
}

await serveSteps({
  signIn,
  permit,
  connectionSays,
  useWifi: (page) => page.getByLabel("Use the home's wifi").check(),
  watch,
  seek: (page, seconds) => onFilm(page, (film, to) => void (film.currentTime = to), seconds),
  pause: (page) => onFilm(page, (film) => film.pause()),
  resume: (page) => onFilm(page, (film) => film.play()),
  leaveFilm: (page) => go(page, "#/"),
  listen,
  stopMusic: (page) => button(page.locator(".player-bar"), "Pause").tap(),
  playsOn,
  waitsForHome,
  recovers,
  countCalls,
  takeOffer,
});
