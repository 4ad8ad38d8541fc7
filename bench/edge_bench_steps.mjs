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

await serveSteps({ firstLoad, listAlbums, cookie, tapToSound, loadImages }, [
  "--enable-benchmarking",
  "--enable-net-benchmarking",
  `--host-resolver-rules=MAP *.hearth.localhost ${process.argv[2]}`,
]);
