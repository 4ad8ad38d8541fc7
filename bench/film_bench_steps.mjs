// What film_bench.py times in Chromium. All times are taken inside the page, in milliseconds.

import { serveSteps, signIn } from "../tests/journeys/chromium.mjs";

/** `position` is the API's path of the film's saved place, which is cleared first. */
async function tapToPicture(page, url, position) {
  await page.goto(url.replace(/#.*/, "#/settings"), { waitUntil: "networkidle" });
  await page.evaluate(async (path) => {
    const headers = { "Hearth-Page": "1", "Content-Type": "application/json" };
    await fetch(path, { method: "PUT", headers, body: JSON.stringify({ positionMs: 0 }) });
  }, position);
  await page.goto("about:blank");
  await page.goto(url, { waitUntil: "networkidle" });
  await page.evaluate(() => {
    const next = (type) => new Promise((resolve) => addEventListener(type, resolve, true));
    window.times = Promise.all([
      next("click").then(() => performance.now()),
      next("loadeddata").then(() => performance.now()),
    ]);
  });
  await page.getByRole("main").getByRole("link", { name: "Play", exact: true }).tap();
  const [tapped, shown] = await page.evaluate(() => window.times);
  return shown - tapped;
}

/** Lets the film play for two seconds, and then jumps to `seconds`. */
async function seek(page, seconds) {
  await page.waitForFunction(() => document.querySelector("video").currentTime > 2);
  return page.evaluate(async (target) => {
    const video = document.querySelector("video");
    const began = performance.now();
    video.currentTime = target;
    await new Promise((resolve) => video.addEventListener("seeked", resolve, { once: true }));
    const took = performance.now() - began;
    video.pause();
    return took;
  }, seconds);
}

await serveSteps({ signIn, tapToPicture, seek }, [
  `--host-resolver-rules=MAP *.hearth.localhost ${process.argv[2]}`,
]);
