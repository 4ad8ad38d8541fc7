// What has to fit on a small phone, the order of a slide show, and the sliders.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import type { Locator } from "playwright-core";
import type { Homes, Item } from "../src/api/types";
import {
  ask,
  button,
  desktop,
  find,
  go,
  inspect,
  open,
  playback,
  plays,
  screenshot,
  site,
  until,
} from "./browser";

const small = { width: 320, height: 568 };
const sideways = { width: 568, height: 320 };
const tvSize = { width: 1920, height: 1080 };

const page = await open(site.login, small, true);
await button(page, "Sign in").click();
await page.getByRole("navigation", { name: "Main" }).waitFor();
const main = page.getByRole("main");
const viewer = page.getByRole("dialog", { name: "Photo viewer" });
const shows = (title: string) => viewer.locator(".title", { hasText: title }).waitFor();
const boxOf = async (part: Locator) => (await part.boundingBox()) ?? assert.fail("it is hidden");

async function photograph(name: string): Promise<void> {
  for (const size of [desktop, tvSize, small]) {
    await page.setViewportSize(size);
    await screenshot(page, name);
  }
}

test("an album's stars share one line, and so do its buttons", async () => {
  await go(page, "#/albums");
  await main.getByRole("link", { name: /Harbour/ }).click();
  await button(main, "Shuffle").waitFor();
  await photograph("fit-album");
  for (const row of [".hero .stars button", ".hero > .buttons button"]) {
    const boxes = await Promise.all((await page.locator(row).all()).map(boxOf));
    assert.equal(new Set(boxes.map(({ y }) => y)).size, 1, row);
    assert.ok(
      boxes.every(({ x, width }) => width >= 24 && x + width <= small.width),
      row,
    );
  }
});

test("the timeline's slide show runs forwards, from its button and from a photo", async () => {
  await go(page, "#/photos");
  await button(main, /^IMG_9999/).waitFor();
  await button(main, "Slide show").click();
  await button(viewer, "Pause the slide show").click();
  await page.keyboard.press("Home");
  for (const title of ["IMG_9999", "DSC_0007", "IMG_0001"]) {
    await shows(title);
    await page.keyboard.press("ArrowRight");
  }
  await button(viewer, "Close").click();
  await button(main, /^DSC_0007/).click();
  await button(viewer, "Start the slide show").click();
  await shows("IMG_0001");
  await button(viewer, "Close").click();
});

test("the viewer shows the whole time, and a caption across the screen", async () => {
  await button(main, /^IMG_0001/).click();
  await photograph("fit-viewer");
  const about = viewer.locator(".about", { hasText: "11:30" });
  assert.ok(await about.evaluate((line) => line.scrollWidth <= line.clientWidth));
  assert.ok((await boxOf(viewer.locator(".caption"))).width > 0.9 * small.width);
  await inspect(page, "viewer-caption");
  await button(viewer, "Close").click();
});

test("a slide show begins in the chosen month, although the page cannot scroll to it", async () => {
  await page.setViewportSize(desktop);
  await main.getByLabel("Go to a month").selectOption({ label: "October 2021" });
  await button(main, "Slide show").click();
  assert.equal(await viewer.locator(".title").innerText(), "IMG_0001");
  await button(viewer, "Close").click();
  await page.setViewportSize(small);
});

test("favourite photos are in order of time, whenever they were marked", async () => {
  for (const title of ["DSC_0007", "IMG_0001", "IMG_9999"]) {
    await button(main, title).click();
    const saved = page.waitForResponse(/\/favourite/);
    await button(viewer, /^Favourite/).click();
    await saved;
    await button(viewer, "Close").click();
  }
  await main.getByRole("link", { name: "Favourites" }).click();
  await button(main, "Slide show").waitFor({ state: "detached" });
  await button(main, "IMG_9999").waitFor();
  await screenshot(page, "fit-favourites");
  assert.deepEqual(
    await main.locator(".tile").evaluateAll((all) => all.map((one) => one.ariaLabel)),
    ["IMG_9999", "DSC_0007", "IMG_0001"],
  );
});

test("a long heading gets the whole width of a phone", async () => {
  const home = `homes/${(await ask<Homes>(page, "homes")).homes[0]?.id}`;
  const name = "Symphony No. 9 in D minor, Op. 125, recorded live at the Festival Hall";
  const { id } = await ask<Item>(page, `${home}/playlists`, "POST", { name, items: [] });
  await go(page, `#/item/${id}`);
  assert.ok((await boxOf(main.getByRole("heading", { name }))).width > 0.85 * small.width);
  await ask(page, `${home}/playlists/${id}`, "DELETE");
});

test("the editor of a smart playlist can ask for audiobooks", async () => {
  await go(page, "#/playlists");
  await button(page, "New playlist").click();
  await page.getByLabel(/^Smart playlist/).check();
  await page.getByLabel("Field").selectOption("Audiobook");
  await page.getByRole("textbox", { name: "Name" }).fill("   ");
  await button(page, "Create").click();
  await page.getByText("The name is empty").waitFor();
  await photograph("fit-rule");
  await page.getByRole("textbox", { name: "Name" }).fill("Books");
  await button(page, "Create").click();
  await main.getByRole("link", { name: /Books/ }).waitFor();
});

/** The brightest pixel of the film in each line of the screen, from 0 to 255. */
async function brightestByLine(size: typeof small): Promise<number[]> {
  await page.evaluate(() => document.documentElement.toggleAttribute("data-drawn", true));
  const input = await page.screenshot();
  const gray = execFileSync("ffmpeg", "-v error -i - -pix_fmt gray -f rawvideo -".split(" "), {
    input,
  });
  return Array.from({ length: size.height }, (_, y) =>
    Math.max(...gray.subarray(y * size.width, (y + 1) * size.width)),
  );
}

test("a subtitle stands clear of the controls", async () => {
  await find(page, "Salt");
  await main.getByRole("link", { name: "Play", exact: true }).click();
  await plays(page, 0.1, "video");
  await page.keyboard.press("Space");
  await button(page, "Sound and subtitles").click();
  await page.getByRole("radio", { name: "English" }).check();
  await button(page, "Close").click();
  const slider = page.getByRole("slider", { name: "Position" });
  for (const size of [desktop, tvSize, sideways, small]) {
    await page.setViewportSize(size);
    // Chromium places a line only when it appears.
    for (const [seconds, cues] of [
      [30, 0],
      [42, 2],
    ]) {
      await slider.fill(`${seconds}`);
      await page.waitForFunction(
        (count) => document.querySelector("video")?.textTracks[0]?.activeCues?.length === count,
        cues,
      );
    }
    await screenshot(page, "fit-subtitles");
    if (size.width > sideways.width) continue;
    const bar = Math.floor((await boxOf(page.locator(".theatre-bar.bottom"))).y);
    const lines = await brightestByLine(size);
    assert.ok(Math.max(...lines.slice(bar - 30, bar)) > 200, "it is above the bar");
    assert.ok(Math.max(...lines.slice(bar, bar + 12)) < 150, "nothing of it is within the bar");
  }
});

test("an arrow key skips 10 seconds also on the seek bar", async () => {
  await page.setViewportSize(desktop);
  const saved: number[] = [];
  page.on("request", (request) => {
    if (request.url().includes("/position"))
      saved.push((request.postDataJSON() as { positionMs: number }).positionMs);
  });
  await page.getByRole("slider", { name: "Position" }).press("ArrowRight");
  await until("it has skipped", async () => (await playback(page, "video")).time !== 42);
  assert.equal((await playback(page, "video")).time, 52);
  await until("the place is saved", () => saved.includes(52_000));
});

test("no volume slider shows where the browser takes the volume back", async () => {
  const volume = page.getByRole("slider", { name: "Volume" });
  await volume.waitFor();
  await page.addInitScript(() => {
    let level = 1;
    Object.defineProperty(HTMLMediaElement.prototype, "volume", {
      get: () => level,
      set: (wanted: number) => {
        level = wanted;
        setTimeout(() => (level = 1));
      },
    });
  });
  await page.reload();
  await button(page, "Mute").waitFor();
  await volume.waitFor({ state: "detached" });
  await find(page, "Anchor");
  await button(page, "Show the queue").waitFor();
  assert.equal(await volume.count(), 0);
});

test("a TV shows the timeline forwards, with each photo's date and caption", async () => {
  const tv = await open(new URL("/tv", site.login).href, tvSize);
  await tv.locator("#code").waitFor();
  await tv.keyboard.press("Enter");
  await go(page, "#/photos");
  await button(main, /^IMG_9999/).waitFor();
  await button(main, "Play on …").click();
  await button(page, "Add a screen").click();
  await page.getByLabel("Code").fill(await tv.innerText("#code"));
  await button(page, "Add the screen").click();
  await tv.locator("#label", { hasText: /28 September 2021.*on the quay/ }).waitFor();
  await screenshot(tv, "fit-tv-photo");
  await tv.locator("#label", { hasText: "29 September 2021" }).waitFor();
});
