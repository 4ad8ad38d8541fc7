// Filters, credits, chapters, subtitles and the next episode, on a phone and on a screen.

import assert from "node:assert/strict";
import { test } from "node:test";

import {
  button,
  find,
  go,
  heading,
  inspect,
  open,
  phone,
  playback,
  plays,
  says,
  site,
  until,
} from "./browser";
import { longTest } from "./suite";

const address = "http://127.0.0.1:24378";
const page = await open(site.login, phone, true);
await button(page, "Sign in").click();
await page.getByRole("navigation", { name: "Main" }).waitFor();

const link = (name: string | RegExp) => page.getByRole("link", { name, exact: true });
const seek = (seconds: number) =>
  page.getByRole("slider", { name: "Position" }).last().fill(`${seconds}`);
const isAt = (seconds: number) =>
  until(
    `it is at ${seconds} s`,
    async () => Math.round((await playback(page, "video")).time) === seconds,
  );
const lists = (titles: string) =>
  until(
    `it lists ${titles}`,
    async () => (await page.locator("main .card .title").allInnerTexts()).join() === titles,
  );
const cues = () =>
  page
    .locator("video")
    .evaluate((film: HTMLVideoElement) => film.textTracks[0]?.activeCues?.length);

test("a film's page has its credits, and films are narrowed", async () => {
  await find(page, "Salt");
  for (const text of ["IMDb 7.8/10", "Bo Berg", "Ann Lee as Guide", "PG-13"])
    await says(page, text);
  await page.getByText("4 chapters").click();
  await inspect(page, "film-credits");
  await button(page, "Watched").click();
  await link("Deserts").click();
  await lists("Salt,Sand");
  await button(page, "Unwatched").click();
  await lists("Sand");
  await inspect(page, "film-filters");
  await page.getByLabel("Genre").selectOption("Drama");
  await says(page, "Nothing matches these filters.");
  await page.getByLabel("Collection").selectOption("");
  await lists("Snow");
});

test("a rating has the decimal sign of the person's language", async () => {
  const german = await open("about:blank", phone, true, "de-DE");
  await german.context().addCookies(await page.context().cookies());
  await german.goto(address);
  await find(german, "Salt");
  await says(german, "IMDb 7,8/10");
  await german.context().close();
});

test("an intro is skipped, and a double tap at a side jumps", async () => {
  await find(page, "Tides");
  await link("Play S1 E1").click();
  await plays(page, 0.1, "video");
  await page.keyboard.press("Space");
  await button(page, "Chapters").click();
  await button(page, /Intro/).click();
  await button(page, "Skip intro").click();
  await isAt(40);
  // The taps bring their own times, which a stall cannot move apart.
  const tools = await page.context().newCDPSession(page);
  const [finger, nowS] = [{ x: phone.width - 30, y: phone.height / 2 }, Date.now() / 1000];
  await Promise.all(
    (["touchStart", "touchEnd", "touchStart", "touchEnd"] as const).map((type, at) =>
      tools.send("Input.dispatchTouchEvent", {
        type,
        touchPoints: type === "touchStart" ? [finger] : [],
        timestamp: nowS + at / 100,
      }),
    ),
  );
  await tools.detach();
  await isAt(50);
  assert.equal(await page.evaluate(() => document.fullscreenElement), null);
});

test("subtitles have a size and a delay", async () => {
  await seek(41.1);
  await button(page, "Sound and subtitles").click();
  await page.getByRole("radio", { name: "English" }).check();
  await until("the lines show", async () => (await cues()) === 2);
  const inMenu = page.getByRole("dialog").getByText("Who is there?");
  await inMenu.waitFor();
  await page.getByLabel("Subtitle size").selectOption("Large");
  await button(page, "Show subtitles later").click();
  await until("the lines wait", async () => (await cues()) === 0);
  await inMenu.waitFor({ state: "detached" });
  await inspect(page, "subtitle-style");
  await button(page, "Close").click();
  await seek(45.1);
  await until("the lines stay", async () => (await cues()) === 2);
  await inspect(page, "subtitles");
});

test("the countdown can be cancelled, and otherwise starts the next episode", async () => {
  await page.clock.install();
  await seek(118.5);
  await button(page, "Play").click();
  await button(page, "Cancel").click();
  await page.clock.runFor(15_000);
  await heading(page, "Episode 1");
  await button(page, "Next episode").click();
  await heading(page, "Episode 2");
  await plays(page, 0.1, "video");
  await seek(118.5);
  await page.getByRole("timer").waitFor();
  await inspect(page, "countdown");
  await page.clock.runFor(15_000);
  await heading(page, "Episode 3");
  await plays(page, 0.1, "video");
});

test("the next episode keeps the speed and stays muted, and another film does not", async () => {
  const video = page.locator("video");
  const manner = () => video.evaluate((it: HTMLVideoElement) => [it.muted, it.playbackRate]);
  await go(page, "#/series");
  await link(/Tides/).click();
  await link(/Episode 1/).click();
  await plays(page, 0.1, "video");
  await page.keyboard.press("m");
  await button(page, "Playback").dispatchEvent("click");
  await page.getByRole("dialog").getByLabel("Speed").selectOption("1.5");
  await button(page, "Close").click();
  await button(page, "Next").dispatchEvent("click");
  await heading(page, "Episode 2");
  await plays(page, 0.1, "video");
  assert.deepEqual(await manner(), [true, 1.5]);
  await find(page, "Sand");
  await link("Play").click();
  await plays(page, 0.1, "video");
  assert.deepEqual(await manner(), [false, 1]);
});

test("a film's sleep timer ends with a chapter, with the episode, or in the countdown", async () => {
  const sleeps = async (when: string) => {
    await button(page, "Sleep timer").dispatchEvent("click");
    await button(page, when).click();
  };
  const isOver = () => page.locator('[title="Sleep timer"][aria-pressed=false]').waitFor();
  await go(page, "#/series");
  await link(/Tides/).click();
  await link(/Episode 1/).click();
  await plays(page, 0.1, "video");
  await seek(41);
  await sleeps("End of this chapter");
  await seek(79);
  await isOver();
  await isAt(80);
  assert.equal((await playback(page, "video")).isPlaying, false);
  await sleeps("When this has ended");
  await seek(119);
  await button(page, "Play").click();
  await isOver();
  await button(page, "Next episode").waitFor();
  assert.equal(await page.getByRole("timer").count(), 0);
  await seek(119);
  await sleeps("5 minutes");
  await button(page, "Play").click();
  await page.getByRole("timer").waitFor();
  await page.clock.fastForward("05:00");
  await isOver();
  await page.getByRole("timer").waitFor({ state: "detached" });
  assert.equal((await playback(page, "video")).isPlaying, false);
});

test("skipping long credits counts the episode as watched", async () => {
  await go(page, "#/series");
  await link(/Tides/).click();
  await button(page, "More for Tides").click();
  await button(page, "Mark as unwatched").click();
  await link("Play S1 E1").click();
  await plays(page, 0.1, "video");
  await seek(81);
  await button(page, "Skip credits").click();
  await heading(page, "Episode 2");
  await button(page, "Back").press("Enter");
  await says(page, "2 unwatched");
});

// This repeats the evening for another output.
longTest("a screen offers the same, to its own keys and to the phone", async () => {
  const tv = await open(`${address}/tv`, { width: 1280, height: 720 });
  const offers = (text: string) => tv.locator("#offer", { hasText: text }).waitFor();
  await tv.locator("#code").waitFor();
  await tv.mouse.click(5, 5);
  await go(page, `#/screens/${await tv.locator("#code").innerText()}`);
  await page.getByRole("textbox", { name: "Name" }).fill("Den");
  await page.getByLabel("For", { exact: true }).selectOption("always");
  await page.getByRole("checkbox", { name: "TV", exact: true }).check();
  await button(page, "Add the screen").click();
  await tv.locator("#library").waitFor();
  await go(page, "#/series");
  await link(/Tides/).click();
  await button(page, "More for Tides").click();
  await button(page, "Play on …").last().click();
  await button(page.getByRole("dialog").last(), /^Den/).click();
  await plays(tv, 0.1, "#media");
  await button(page, /^Open the player/).click();
  await button(page, /Intro/).click();
  await button(page, "Skip intro").waitFor();
  await offers("Skip intro");
  await inspect(tv, "tv-skip");
  await tv.keyboard.press("Enter");
  await plays(tv, 39.9, "#media");
  await button(page, "Pause").last().click();
  await seek(45.1);
  await button(page, "Sound and subtitles").last().click();
  await page.getByLabel("Subtitle size").selectOption("Large");
  await button(page, "Show subtitles later").click();
  await tv.locator('#subtitles[style*="3.38vw"]', { hasText: "Who is there?" }).waitFor();
  await tv.locator("#signs", { hasText: "HARBOUR OFFICE" }).waitFor();
  await tv.keyboard.press("ArrowUp");
  await button(tv, "Later").click();
  await says(page, "0.5 s later");
  await inspect(tv, "tv-menu");
  await button(page.getByRole("dialog").last(), "Close").click();
  await button(tv, "Credits").click();
  await button(page, "Skip credits").waitFor();
  await tv.keyboard.press("Escape");
  await seek(112);
  await button(page, "Cancel").waitFor();
  await inspect(page, "remote-countdown");
  await button(page, "Resume").last().click();
  await offers("Next episode in");
  await tv.keyboard.press("Escape");
  await seek(118);
  await tv.locator("#caption", { hasText: "Episode 3" }).waitFor();
  await tv.locator("#time", { hasText: "Paused" }).waitFor();
  await tv.close();
});

test("a motion photo moves, and its menu leads to its RAW file", async () => {
  await go(page, "#/photos");
  await button(page, "Waves").click();
  // It moves for so short a time that a poll could miss it.
  await page.evaluate(() =>
    new MutationObserver(() => {
      const film = document.querySelector<HTMLVideoElement>(".stage.moving video");
      if (film && !film.muted) document.body.dataset.moved = "";
    }).observe(document.body, { subtree: true, attributeFilter: ["class"] }),
  );
  await button(page, "Live").click();
  await page.locator("body[data-moved]").waitFor({ state: "attached" });
  await button(page, "More for Waves").click();
  await button(page, "Files of this shot").click();
  await link("Download Waves.dng").waitFor();
});
