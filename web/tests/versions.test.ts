// One film is one card: the home or the person picks its version, and its parts play as one film.

import assert from "node:assert/strict";
import { renameSync } from "node:fs";
import { test } from "node:test";
import { button, find, inspect, open, phone, plays, says, site, until } from "./browser";

const page = await open(site.login, phone, true);
await button(page, "Sign in").click();
await page.getByRole("navigation", { name: "Main" }).waitFor();

const play = () => page.getByRole("link", { name: /^(Play|Resume at .*)$/ }).click();
const height = () => page.locator("video").evaluate((film: HTMLVideoElement) => film.videoHeight);
const shows = (lines: number) =>
  until(`it has ${lines} lines`, async () => (await height()) === lines);

test("the home picks the sharpest version, and the player offers the other", async () => {
  await find(page, "Two Cuts");
  await play();
  await shows(180);
  // The controls may have gone to sleep, and then take no taps.
  await button(page, "Playback").press("Enter");
  await says(page, "Now Large");
  await inspect(page, "film-versions-menu");
  await page.getByRole("radio", { name: /^Small/ }).check();
  await shows(90);
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await button(page, "Sound and subtitles").press("Enter");
  await page.getByRole("radio", { name: /^German/ }).check();
  await page.keyboard.press("Escape");
  await until("the sound file plays", async () =>
    ((await page.locator("video").getAttribute("src")) ?? "").startsWith("blob:"),
  );
  await plays(page, 0.5, "video");
  await page.goBack();
});

test("a version is chosen on the film's page", async () => {
  await says(page, "Small.mp4");
  await inspect(page, "film-versions");
  const choice = page.getByLabel("Version");
  await choice.selectOption(await choice.getByText(/^Large/).getAttribute("value"));
  await play();
  await shows(180);
  await page.goBack();
});

test("a film whose sound file is deleted goes on at its place with its own sound", async (t) => {
  const [dub, away] = ["Films/Two Cuts (2016) - Small.de.ac3", "../dub"].map(
    (name) => `${site.media}/${name}`,
  ) as [string, string];
  let release = () => {};
  const deleted = new Promise<void>((resolve) => (release = resolve));
  // The player must not have the later segments yet.
  await page.route(/segment.*startMs=[2-5]\d{4}&/, (route) => deleted.then(() => route.continue()));
  const choice = page.getByLabel("Version");
  await choice.selectOption(await choice.getByText(/^Small/).getAttribute("value"));
  const segment = page.waitForRequest(/segment.*sound=1/);
  await play();
  await segment;
  await plays(page, 0.1, "video");
  await page.getByRole("slider", { name: "Position" }).last().fill("40");
  const refused = page.waitForResponse((answer) => answer.status() === 409);
  renameSync(dub, away);
  t.after(() => renameSync(away, dub));
  release();
  await refused;
  const { time, source } = await plays(page, 40.1, "video");
  assert.ok(time < 50 && !source.startsWith("blob:"), `${source} plays at ${time}`);
  await page.goBack();
});

test("parts play as one film", async () => {
  await find(page, "Long Day");
  await says(page, "2 parts");
  await button(page, "More for Long Day").click();
  await button(page, "Download").click();
  await page.getByRole("link", { name: "Download Long Day (2004) cd2.mp4" }).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "hidden" });
  await play();
  await plays(page, 0.1, "video");
  await page.getByRole("slider", { name: "Position" }).last().fill("18");
  await plays(page, 21.5, "video");
});
