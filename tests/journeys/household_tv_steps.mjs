// What the household's TV does in the screen journey. It has the arrow keys and OK, and no others.

import { serveSteps, signIn } from "./chromium.mjs";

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

async function openTab(page, name) {
  await page.locator("#library .focused").waitFor();
  while (!(await page.locator(".tabs .focused").isVisible())) await page.keyboard.press("ArrowUp");
  await pressUntil(page, "ArrowLeft", "Home");
  await pressUntil(page, "ArrowRight", name);
}

/** Returns the titles of all films that the TV offers. */
async function findFilm(page, title) {
  await openTab(page, "Films");
  const titles = page.locator("#library .page:not(:has(h2)) .poster .name");
  await titles.first().waitFor();
  await page.keyboard.press("ArrowDown");
  await pressUntil(page, "ArrowRight", title);
  return titles.allInnerTexts();
}

/** Returns the title of what plays. */
async function watch(page) {
  await page.keyboard.press("Enter");
  await page.locator(".pill.focused", { hasText: "Play" }).waitFor();
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => {
    const media = document.querySelector("video");
    return media.currentTime > 1 && media.webkitDecodedFrameCount > 0;
  });
  await page.locator("#library").waitFor({ state: "hidden" });
  return page.locator("#caption").textContent();
}

const passes = (page, seconds) =>
  page.waitForFunction((least) => document.querySelector("video").currentTime > least, seconds);

/** The film is too long to get there by playing. */
async function jump(page, presses) {
  for (let press = 0; press < presses; press += 1) await page.keyboard.press("ArrowRight");
  await passes(page, 30 * presses + 1);
}

/** OK plays something from `seconds` on. */
async function reaches(page, seconds) {
  await page.keyboard.press("Enter");
  await passes(page, seconds + 0.5);
}

async function jumpTo(page, list, letter, title) {
  await openTab(page, "Music");
  await page.locator(".page .pill", { hasText: list }).waitFor();
  await page.keyboard.press("ArrowDown");
  await pressUntil(page, "ArrowRight", list);
  await page.keyboard.press("Enter");
  await page.locator(".key.focused").waitFor();
  await pressUntil(page, "ArrowRight", letter);
  await page.keyboard.press("Enter");
  await page.locator(".page .rows > :nth-child(3)", { hasText: title }).waitFor();
}

/** Types letters of the keyboard's first row, and plays the series that it finds. */
async function search(page, letters, title) {
  await openTab(page, "Search");
  await page.locator(".key").first().waitFor();
  await page.keyboard.press("ArrowDown");
  for (const letter of letters) {
    await pressUntil(page, (await focused(page)) < letter ? "ArrowRight" : "ArrowLeft", letter);
    await page.keyboard.press("Enter");
  }
  await page.locator(".page .poster", { hasText: title }).waitFor();
  await pressUntil(page, "ArrowDown", title);
  await page.keyboard.press("Enter");
  await page.locator(".focused", { hasText: "Play" }).waitFor();
  await page.keyboard.press("Enter");
}

const phones = {};

/** Somebody signs in their own phone, and lets the TV use their history. */
async function allow(page, name, invitation) {
  const options = { hasTouch: true, viewport: { width: 412, height: 915 } };
  const phone = (phones[name] = await page.context().browser().newPage(options));
  await signIn(phone, invitation);
  await phone.goto(new URL("/#/settings/screens", invitation).href);
  const allowed = phone.waitForResponse((answer) => answer.request().method() === "PUT");
  await phone.getByLabel("Watch as myself on Den").check();
  await allowed;
}

/** The TV is turned on, and asks. Returns all that its start page then says. */
async function watchAs(page, name) {
  await page.reload();
  await page.getByText("Who is watching?").waitFor();
  await pressUntil(page, "ArrowRight", name);
  await page.keyboard.press("Enter");
  await page.locator(".page .chosen", { hasText: name }).waitFor();
  return page.locator("#library").innerText();
}

/** Plays what a search finds, or else continues. Returns the start screen, title and first second. */
async function watchOnPhone(_, name, words) {
  const phone = phones[name];
  await phone.goto(new URL(words ? `/#/search?q=${words}` : "/#/", phone.url()).href);
  await phone.reload();
  const link = phone.locator('main a[href^="#/item"], main a[href^="#/watch"]').first();
  await link.waitFor();
  const shown = await phone.getByRole("main").innerText();
  await link.tap();
  if (words) await phone.getByRole("link", { name: "Play", exact: true }).tap();
  await phone.locator("video").waitFor();
  await passes(phone, 0.5);
  const title = await phone.locator("h1").textContent();
  const seconds = await phone.locator("video").evaluate((video) => video.currentTime);
  const isLater = (request) =>
    request.url().includes("/position") &&
    request.postDataJSON().positionMs > (seconds + 59) * 1000;
  const saved = phone.waitForResponse((answer) => isLater(answer.request()));
  await phone.locator("video").evaluate((video) => (video.currentTime += 60));
  await passes(phone, seconds + 60.5);
  await phone.goBack();
  await saved;
  return [shown, title, seconds];
}

await serveSteps(
  {
    allow,
    watchAs,
    watchOnPhone,
    showCode,
    seesLibrary,
    findFilm,
    watch,
    jump,
    reaches,
    jumpTo,
    search,
    shelf: (page, title) =>
      page.locator(`.rows > :has(h2:text-is("${title}")) .name`).allInnerTexts(),
    awaitQuestion: (page) => page.locator("#offer", { hasText: "?" }).innerText(),
    picture: async (page, path) => void (await page.screenshot({ path })),
  },
  ["--autoplay-policy=document-user-activation-required"],
  "Desktop Chrome",
);
