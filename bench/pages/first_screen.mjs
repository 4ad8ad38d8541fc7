// Prints the milliseconds of two visits to Photos, until all tiles on a phone's screen have come.
// The browser's cache is off. The argument is the link that signs in.

import { chromium, devices } from "../../tests/journeys/chromium.mjs";

const login = process.argv[2];
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium" });
const phone = await browser.newContext({ ...devices["Pixel 7"], serviceWorkers: "block" });
const page = await phone.newPage();
const devTools = await phone.newCDPSession(page);
await devTools.send("Network.enable");
await devTools.send("Network.setCacheDisabled", { cacheDisabled: true });

function openPhotos() {
  const began = performance.now();
  location.hash = "#/photos";
  return new Promise((resolve, reject) => {
    setTimeout(reject, 60_000, "the tiles have not come");
    const look = () => {
      const shown = [...document.querySelectorAll("main img")].filter(
        (tile) => tile.getBoundingClientRect().top < innerHeight,
      );
      if (shown.length > 10 && shown.every((tile) => tile.naturalWidth > 0)) {
        resolve(performance.now() - began);
      } else {
        setTimeout(look, 2);
      }
    };
    look();
  });
}

async function visit() {
  await page.goto("about:blank");
  await page.goto(new URL("/#/settings", login).href, { waitUntil: "networkidle" });
  return page.evaluate(openPhotos);
}

// The start screen must not make the home prepare tiles.
const withoutTiles = (route) =>
  route.request().resourceType() === "image" ? route.abort() : route.continue();
await page.route("**", withoutTiles);
await page.goto(login, { waitUntil: "networkidle" });
await page.goto("about:blank");
await page.unroute("**", withoutTiles);
console.log(JSON.stringify([await visit(), await visit()]));
await browser.close();
