// The owner turns on posters and scrobbling, and corrects two matches.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, confirm, find, go, heading, inspect, logIn, says, site } from "./browser";
import { longTest } from "./suite";

const page = await logIn();
const dialog = page.getByRole("dialog");

test("the switch says what is sent, and bare films get their posters", async () => {
  await go(page, "#/settings/posters");
  await says(page, "sends their titles, years and season numbers to TMDB");
  await says(page, "Your own videos count as films");
  await page.getByLabel("TMDB key").fill("wrong");
  await button(page, "Turn on").click();
  await says(page, "TMDB refuses this key");
  await page.getByLabel("TMDB key").fill(site.key);
  await button(page, "Turn on").click();
  await says(page, "It has found 2 titles.");
  await says(page, "Twins (1999)");
  await inspect(page, "posters");
});

test("a wrong match is undone and corrected on the film's page", async () => {
  await find(page, "Red Desert");
  await says(page, "Sand & <wind>.");
  await inspect(page, "film-match");
  await button(page, "Change the match").click();
  await button(dialog, "Undo the match").click();
  await says(page, "You have undone the match");
  await page.getByText("Sand & <wind>.").waitFor({ state: "hidden" });
  await button(page, "Pick a match").click();
  await button(dialog, "Pick Red Desert (1964)").waitFor();
  await inspect(page, "pick-match");
  await button(dialog, "Pick Red Desert (1964)").click();
  await page.locator(".plot", { hasText: "Fog over a factory." }).waitFor();
});

// This repeats the correction for a series.
longTest("the page follows a series that gets another title", async () => {
  await go(page, "#/series");
  await page.locator("main a", { hasText: "Harbour Lights" }).first().click();
  await button(page, "Change the match").click();
  await dialog.getByLabel("Title").fill("https://www.themoviedb.org/tv/52-harbour-nights");
  await button(dialog, "Search").click();
  await button(dialog, "Pick Harbour Nights (2018)").click();
  await heading(page, "Harbour Nights");
});

test("a token turns scrobbling on, and is not shown again", async () => {
  await go(page, "#/settings/scrobbling");
  await says(page, /track number, length and MusicBrainz ids .* IP address/);
  await page.getByLabel("User token").fill(site.token);
  await button(page, "Turn on").click();
  await says(page, "Scrobbling is on, as ann.");
  assert.equal(await page.getByLabel("Another token").inputValue(), "");
  await inspect(page, "scrobbling");
  await button(page, "Turn off").click();
  await confirm(page, "Turn off");
  await page.getByLabel("User token").waitFor();
});
