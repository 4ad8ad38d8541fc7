// What the phone journey does in Chromium. Each step returns what it saw, and phone.py judges that.

import { button, saveData, serveSteps, signIn } from "./chromium.mjs";

const startingWith = (title) => new RegExp(`^${title}`);

async function search(page, words) {
  await page.getByRole("navigation", { name: "Main" }).getByRole("link", { name: "Search" }).tap();
  await page.getByText("Type any words").waitFor(); // The tap clears an earlier search.
  await page.getByRole("searchbox", { name: "Search" }).fill(words);
}

async function findAndOpen(page, title, role = "link") {
  await search(page, title);
  await page.getByRole("main").getByRole(role, { name: startingWith(title) }).first().tap();
}

async function openAlbum(page, title) {
  await findAndOpen(page, title);
  await page.getByRole("heading", { level: 1, name: title }).waitFor();
}

/** Taps "Play", and returns the first track's URL. `window.heard` notes how each track played. */
async function play(page) {
  // The end of the previous album must not count as the first track of this one.
  await page.waitForFunction(() => document.querySelector("audio[data-active]")?.paused ?? true);
  await page.evaluate(() => {
    window.heard = [];
    window.listening ??= setInterval(() => {
      const audio = document.querySelector("audio[data-active]");
      if (!audio || audio.paused || audio.currentTime === 0) return;
      const nowS = performance.now() / 1000;
      const title = navigator.mediaSession.metadata?.title;
      // The element's own time runs on from one track of an album into the next.
      const playedS = document.querySelector(".player-bar [aria-label=Position]").valueAsNumber;
      if (window.heard.at(-1)?.title !== title) {
        window.heard.push({ title, beganS: nowS - playedS });
      }
      const track = window.heard.at(-1);
      track.playedS = playedS;
      track.stalledS = nowS - track.beganS - playedS;
      track.decodedBytes = audio.webkitAudioDecodedByteCount;
    }, 50);
  });
  const fetched = page.waitForRequest(/\/media\/.*\.(mp3|wav)$/);
  await button(page.getByRole("main"), "Play").tap();
  return (await fetched).url();
}

async function heardUntil(page, tracks, seconds) {
  await page.waitForFunction(
    ([count, least]) => window.heard[count - 1]?.playedS >= least,
    [tracks, seconds],
    { timeout: 90_000 },
  );
  return page.evaluate(() => window.heard);
}

/** The red, green and blue of the middle of a video or an image. */
function colourOf(locator) {
  return locator.evaluate((picture) => {
    const canvas = new OffscreenCanvas(9, 9).getContext("2d");
    canvas.drawImage(picture, 0, 0, 9, 9);
    return [...canvas.getImageData(4, 4, 1, 1).data].slice(0, 3);
  });
}

async function seekInFilm(page, title, seconds) {
  await findAndOpen(page, title);
  await page.getByRole("link", { name: "Play", exact: true }).tap();
  const video = page.locator("video");
  const playsBeyond = (least) =>
    page.waitForFunction((time) => document.querySelector("video")?.currentTime > time, least);
  await playsBeyond(0.5);
  const before = await colourOf(video);
  const bufferedS = await video.evaluate((film, time) => {
    const end = film.buffered.end(0);
    film.currentTime = time;
    return end;
  }, seconds);
  await playsBeyond(seconds + 1);
  const after = await colourOf(video);
  await page.goBack(); // A film's screen has no navigation.
  return { before, bufferedS, after };
}

async function viewPhoto(page, title) {
  await findAndOpen(page, title, "button");
  const viewer = page.getByRole("dialog", { name: "Photo viewer" });
  const photo = viewer.getByRole("img", { name: title });
  const size = await photo.evaluate(async (image) => {
    await image.decode();
    return [image.naturalWidth, image.naturalHeight];
  });
  const colour = await colourOf(photo);
  await page.keyboard.press("Escape");
  await viewer.waitFor({ state: "hidden" });
  return { size, colour };
}

async function shareAlbum(page, title) {
  await openAlbum(page, title);
  await button(page, `More for ${title}`).tap();
  return createLink(page);
}

async function sharePhotos(page, titles) {
  await page.getByRole("navigation", { name: "Main" }).getByRole("link", { name: "Photos" }).tap();
  await button(page, "Select").tap();
  for (const name of titles) await page.getByRole("checkbox", { name }).tap();
  return createLink(page);
}

/** Returns their titles, once the first has been drawn. */
async function photosOfLink(page, link) {
  await page.goto(link);
  await page.locator(".tile img").first().evaluate((image) => image.decode());
  return page.locator(".tile").evaluateAll((all) => all.map((tile) => tile.ariaLabel));
}

async function createLink(page) {
  await button(page, "Share a link").tap();
  await button(page, "Create link").tap();
  const link = await page.getByRole("textbox", { name: "Link" }).inputValue();
  await page.keyboard.press("Escape");
  return link;
}

async function revokeLink(page, title) {
  await page.goto(new URL("/#/settings/links", page.url()).href);
  await button(page, `Revoke ${title}`).tap();
  await button(page.getByRole("dialog"), "Revoke").tap();
  await button(page, `Revoke ${title}`).waitFor({ state: "hidden" });
}

/** Returns the status of the page, once it shows `heading`. */
async function openLink(page, link, heading) {
  const response = await page.goto(link);
  await page.getByRole("heading", { name: heading }).waitFor();
  return response.status();
}

/** Waits until the open page gets an answer from the home again. */
function awaitHome(page) {
  return page.evaluate(async () => {
    const end = Date.now() + 300_000;
    while (Date.now() < end) {
      const answer = await fetch("/api/v1/session", { cache: "no-store" }).catch(() => null);
      if (answer?.ok) return;
      await new Promise((resolve) => setTimeout(resolve, 1000));
    }
    throw new Error("the home has not answered for five minutes");
  });
}

await serveSteps({
  awaitHome,
  secondsAhead: (page) =>
    page.locator("audio[data-active]").evaluate(({ buffered, currentTime }) =>
      buffered.end(buffered.length - 1) - currentTime),
  // These journeys disturb a stream, which a song that was fetched ahead would not notice.
  signIn: (page, invitation) => saveData(page).then(() => signIn(page, invitation)),
  openAlbum,
  play,
  heardUntil,
  seekInFilm,
  viewPhoto,
  shareAlbum,
  sharePhotos,
  photosOfLink,
  revokeLink,
  openLink,
  statusOf: (page, url) =>
    page.evaluate(async (to) => (await fetch(to, { cache: "no-store" })).status, url),
  failureAt: (page, url) => page.goto(url).then(() => "", String),
});
