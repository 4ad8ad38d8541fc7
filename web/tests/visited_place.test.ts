// A LAN with a real renderer, which is called Kitchen.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, find, go, heading, inspect, logIn, playback, plays, says } from "./browser";

const page = await logIn();

test("a renderer takes over the queue, and is controlled from the page", async () => {
  await find(page, "First Light");
  await button(page, /^Sunrise & Dew/).click();
  await plays(page);
  await button(page, "Play on …").click();
  await button(page, "Kitchen").waitFor();
  await inspect(page, "play-on");
  await button(page, "Kitchen").click();
  await heading(page, "Kitchen");
  await says(page, "Playing · 2 of 3");
  assert.equal((await playback(page)).isPlaying, false);
  await button(page.getByRole("main"), "Next").click();
  await says(page, "Playing · 3 of 3");
  await button(page.getByRole("main"), "Pause").click();
  await says(page, "Paused · 3 of 3");
  await inspect(page, "remote");
});

test("a visit shows the chosen folder, until it is ended", async () => {
  await go(page, "#/settings/visit");
  await button(page, "Open Music").click();
  await page.getByRole("checkbox", { name: "Märchen" }).check();
  await inspect(page, "visit-start");
  await button(page, "Start the visit").click();
  await says(page, /It shows .*Music\/Märchen until/);
  await inspect(page, "visit");
  await button(page, "End the visit").click();
  await button(page, "Start the visit").waitFor();
});
