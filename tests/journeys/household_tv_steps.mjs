// What the household's TV does in the screen journey. It has the arrow keys and OK, and no others.

import { serveSteps } from "./chromium.mjs";

const pressesMax = 20;
let secret = "";

const focused = (page) => page.locator("#library .focused").innerText();

async function showCode(page, address) {
  await page.goto(address);
  await page.locator("#code").waitFor();
  return page.locator("#code").innerText();
}

/** Each time, the page must have signed in anew. */
async function seesLibrary(page) {
  await page.waitForFunction((old) => (sessionStorage.getItem("screen") ?? old) !== old, secret);
  secret = await page.evaluate(() => sessionStorage.getItem("screen"));
  await page.locator("#library .page .focused").waitFor();
}

async function pressUntil(page, key, text) {
  for (let presses = 0; !(await focused(page)).includes(text); presses += 1) {
    if (presses === pressesMax) throw new Error(`${key} does not lead to ${text}`);
    await page.keyboard.press(key);
  }
}

/** Returns the titles of all films that the TV offers. */
async function findFilm(page, title) {
  await pressUntil(page, "ArrowUp", "Home");
  await pressUntil(page, "ArrowRight", "Films");
  const titles = page.locator("#library .page:not(:has(h2)) .poster .name");
  await titles.first().waitFor();
  await page.keyboard.press("ArrowDown");
  await pressUntil(page, "ArrowRight", title);
  return titles.allInnerTexts();
}

/** Returns the title of what plays. */
async function watch(page) {
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => {
    const media = document.querySelector("video");
    return media.currentTime > 1 && media.webkitDecodedFrameCount > 0;
  });
  await page.locator("#library").waitFor({ state: "hidden" });
  return page.locator("#caption").textContent();
}

await serveSteps(
  {
    showCode,
    seesLibrary,
    findFilm,
    watch,
    picture: async (page, path) => void (await page.screenshot({ path })),
  },
  ["--autoplay-policy=document-user-activation-required"],
  "Desktop Chrome",
);
