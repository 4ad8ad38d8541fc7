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
  await button(page.getByRole("dialog"), name).tap();
  await page.getByRole("heading", { level: 1, name }).waitFor();
}

/** Returns the URL that the browser would hand to a receiver. */
async function cast(page, item) {
  await page.goto(new URL(`/#/watch/${item}?from=0`, page.url()).href);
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
    open: async (page, url) => void (await page.goto(url)),
    tap: (page, name) => button(page.getByRole("main"), name).tap(),
    choose: (page, label, option) => page.getByLabel(label).selectOption({ label: option }),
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
