// A LAN with a real renderer, which is called Kitchen.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Playback } from "../src/api/types";
import { button, find, go, inspect, logIn, playback, plays, says, until } from "./browser";
import { longTest } from "./suite";

const page = await logIn();

// outputs.test.ts does this with a screen.
longTest("a renderer takes over the queue, and is controlled from the page", async () => {
  await find(page, "First Light");
  await button(page, /^Sunrise & Dew/).click();
  await plays(page);
  await button(page, "Play on …").click();
  await button(page, "Kitchen").waitFor();
  await inspect(page, "play-on");
  await button(page, "Kitchen").click();
  await button(page, "Playing on Kitchen").waitFor();
  await until("this device is silent", async () => !(await playback(page)).isPlaying);
  await button(page, /^Open the player/).click();
  const player = page.getByRole("dialog", { name: "Now playing" });
  await says(page, "2 of 3 tracks");
  await button(player, "Next").click();
  const paused = page.waitForResponse(/\/pause$/);
  await player.locator(".toggle.is-playing").click();
  assert.deepEqual(
    await (await paused).json().then(({ state, index }: Playback) => [state, index]),
    ["paused", 2],
  );
  await button(player, "Paused on Kitchen").waitFor();
  await inspect(page, "remote");
});

test("a visit shows the chosen folder, until it is ended", async () => {
  await go(page, "#/settings/visit");
  await button(page, "Start the visit").click();
  await says(page, "Choose at least one folder, or the whole library.");
  await button(page, "Open Music").click();
  await page.getByRole("checkbox", { name: "Märchen" }).check();
  await inspect(page, "visit-start");
  await button(page, "Start the visit").click();
  await says(page, /It shows .*Music\/Märchen until/);
  await inspect(page, "visit");
  await button(page, "End the visit").click();
  await button(page, "Start the visit").waitFor();
});
