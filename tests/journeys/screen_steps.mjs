// What the screen journey does in Chromium, as the phone or, with the argument "tv", as the TV.

import { button, serveSteps, signIn } from "./chromium.mjs";

const isTv = process.argv[2] === "tv";

async function picture(page, path) {
  await page.screenshot({ path });
}

/** `window.heard` notes how far each track has played. */
async function typeAddress(page, address) {
  await page.goto(address);
  await page.locator("#code").waitFor();
  await page.keyboard.press("Enter");
  await page.evaluate(() => {
    const media = document.querySelector("video");
    window.heard = [];
    media.addEventListener("timeupdate", () => {
      const title = document.querySelector("h1").textContent;
      if (media.currentTime === 0) return;
      if (window.heard.at(-1)?.title !== title) window.heard.push({ title, url: media.currentSrc });
      window.heard.at(-1).playedS = media.currentTime;
      window.heard.at(-1).decodedBytes = media.webkitAudioDecodedByteCount;
    });
  });
  return page.url();
}

/** What a person in front of the TV sees and hears. */
function tvState(page) {
  return page.evaluate(() => {
    const [media, photo] = [document.querySelector("video"), document.querySelector("#photo")];
    const canvas = new OffscreenCanvas(9, 9).getContext("2d");
    canvas.drawImage(photo.naturalWidth ? photo : media, 0, 0, 9, 9);
    const cues = [...(media.querySelector("track")?.track.activeCues ?? [])];
    return {
      heard: window.heard,
      text: document.body.innerText,
      title: photo.alt,
      isSounding: !media.paused && media.readyState > 2,
      seconds: media.currentTime,
      isPaused: media.paused,
      volume: media.volume,
      lines: cues.map(({ text }) => text),
      colour: [...canvas.getImageData(4, 4, 1, 1).data].slice(0, 3),
      secret: sessionStorage.getItem("screen"),
    };
  });
}

async function scan(page, url, name) {
  await page.goto(url);
  await page.getByRole("textbox", { name: "Name" }).fill(name);
}

async function playOn(page, item, title, name) {
  await page.goto(new URL(`/#/item/${item}`, page.url()).href);
  await button(page, `More for ${title}`).first().tap();
  await button(page, "Play on …").tap();
  const started = page.waitForResponse(/\/renderers\/.*\/play$/);
  await button(page.getByRole("dialog"), name).tap();
  await started;
  await button(page, `Playing on ${name}`).waitFor();
}

/** Makes a step that opens the full player, does `use` in it, and closes it. */
const inPlayer =
  (use) =>
  async (page, ...values) => {
    const player = page.getByRole("dialog", { name: "Now playing" });
    await button(page, /^Open the player/).tap();
    const result = await use(player, ...values);
    await button(player, "Close the player").tap();
    return result;
  };

const slide = (player, name, value) => player.getByRole("slider", { name }).fill(`${value}`);

const playerSteps = {
  seek: inPlayer((player, seconds) => slide(player, "Position", seconds)),
  jumpTo: inPlayer((player, title) => player.locator(".queue .row-main", { hasText: title }).tap()),
  moveTo: inPlayer(async (player, name) => {
    await button(player, "Play on …").tap();
    await button(player.page().getByRole("dialog", { name: "Play on" }), name).tap();
  }),
  queueOf: inPlayer(async (player, length) => {
    await player.getByText(`of ${length} tracks`).scrollIntoViewIfNeeded();
    await player
      .locator(".queue .row")
      .nth(length - 1)
      .waitFor();
    return player.locator(".queue .row .title").allTextContents();
  }),
  chooseSubtitles: inPlayer(async (player, name) => {
    await button(player, "Sound and subtitles").tap();
    await player.page().getByRole("radio", { name }).check();
    await button(player.page(), "Close").tap();
  }),
  pauseAtVolume: inPlayer(async (player, level) => {
    await slide(player, "Volume", level);
    await button(player, "Pause").tap();
  }),
};

/** Waits until the phone itself plays beyond `least` seconds. */
async function hears(page, least) {
  const heard = await page.waitForFunction((from) => {
    const { paused, readyState, currentTime } = document.querySelector("audio[data-active]");
    const title = document.querySelector(".player-bar .title")?.textContent;
    return !paused && readyState > 2 && currentTime > from && { title, seconds: currentTime };
  }, least);
  return heard.jsonValue();
}

async function find(page, title) {
  await page.goto(new URL(`/#/search?q=${title}`, page.url()).href);
  await page.locator("main a", { hasText: title }).first().tap();
  await page.getByRole("heading", { level: 1, name: title }).waitFor();
}

async function menu(page, title, choice) {
  await button(page, `More for ${title}`).first().tap();
  await button(page.getByRole("dialog"), choice).tap();
}

/** Closes the app, and returns its address. */
async function leave(page) {
  const { origin } = new URL(page.url());
  await page.goto("about:blank");
  return origin;
}

/** Returns the URL that the browser would hand to a receiver. */
async function cast(page, item) {
  await page.goto(new URL(`/#/watch/${item}?from=0`, page.url()).href);
  await button(page.locator(".watch"), "Play on …").tap();
  await button(page, "Chromecast or AirPlay").tap();
  await page.waitForFunction(() => document.querySelector("video").src.includes("/cast/"));
  return page.evaluate(() => document.querySelector("video").src);
}

await serveSteps(
  {
    signIn,
    picture,
    typeAddress,
    tvState,
    scan,
    playOn,
    cast,
    ...playerSteps,
    hears,
    find,
    menu,
    leave,
    isSilent: (page) => page.$$eval("audio, video", (all) => all.every(({ paused }) => paused)),
    lastSecond: (page) => page.$eval("audio[data-active]", ({ currentTime }) => currentTime),
    follow: (page, name) => page.getByRole("link", { name, exact: true }).tap(),
    seesLink: (page, text) => page.locator("a.primary", { hasText: text }).waitFor(),
    textOf: (page, selector) => page.innerText(selector),
    open: async (page, url) => void (await page.goto(url)),
    tap: (page, name) => button(page.getByRole("main"), name).tap(),
    press: (page, key) => page.keyboard.press(key),
    sees: (page, text) => page.getByText(text).first().waitFor(),
    cookies: (page) => page.context().cookies(),
    addCookies: (page, cookies) => page.context().addCookies(cookies),
    statusOf: (page, url) =>
      page.evaluate(async (to) => (await fetch(to, { cache: "no-store" })).status, url),
  },
  isTv ? ["--autoplay-policy=document-user-activation-required"] : [],
  isTv ? "Desktop Chrome" : "Pixel 7",
);
