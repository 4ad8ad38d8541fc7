// What music_playback.py does in Chromium, whose sound goes to the PulseAudio server in argv[2].

import { button, serveSteps } from "./chromium.mjs";

async function logIn(page, link) {
  await page.goto(link);
  await page.getByRole("navigation", { name: "Main" }).waitFor();
}

async function go(page, hash) {
  await page.goto(new URL(`/${hash}`, page.url()).href);
}

async function openAlbum(page, title) {
  await go(page, `#/search?q=${encodeURIComponent(title)}`);
  await page.getByRole("main").getByRole("link", { name: new RegExp(`^${title}`) }).first().tap();
  await page.getByRole("heading", { level: 1, name: title }).waitFor();
}

/** Plays the open album to its end, and returns the titles that the lock screen has shown. */
async function playToEnd(page) {
  await button(page.getByRole("main"), "Play").tap();
  return page.evaluate(
    () =>
      new Promise((resolve, reject) => {
        const titles = new Set();
        setTimeout(() => reject(new Error(`the album did not end: ${[...titles]}`)), 30_000);
        const timer = setInterval(() => {
          const { playbackState, metadata } = navigator.mediaSession;
          if (playbackState === "playing") titles.add(metadata.title);
          if (playbackState === "playing" || titles.size === 0) return;
          clearInterval(timer);
          resolve([...titles]);
        }, 100);
      }),
  );
}

async function chooseLevelling(page, label) {
  await go(page, "#/settings/playback");
  await page.getByLabel("Level the loudness").selectOption({ label });
}

process.env.PULSE_SERVER = process.argv[2];
// The larger buffer keeps a busy machine from dropping sound.
const flags = ["--audio-buffer-size=4096"];
await serveSteps({ logIn, openAlbum, playToEnd, chooseLevelling }, flags, "Pixel 7", true);
