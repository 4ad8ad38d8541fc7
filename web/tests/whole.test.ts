// An action takes all that was chosen or refuses, and signing out loses nothing unasked.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Item, Page as Items } from "../src/api/types";
import { choose } from "./away_phone";
import { button, confirm, go, heading, says, until } from "./browser";
import { api, bar, enter, named, show, signedInPhone, switchLine, toggle } from "./kept_site";

const phone = await signedInPhone();
const { page } = phone;
const tides = await named("Tides");

async function crowdedFolder(): Promise<[parent: Item, folder: Item]> {
  const found = await api<Items>("search?q=Crowd");
  const folder = found.items.find(({ title }) => title === "Crowd");
  assert.ok(folder);
  return [await api(`items/${folder.parent}`), folder];
}

test("a folder with too many tracks for the queue is refused, and none is queued", async () => {
  const [parent] = await crowdedFolder();
  await show(page, parent);
  await choose(page, "Crowd", "Add to queue");
  await says(page, "At most 2,000 tracks can be queued at once.");
  assert.equal(await bar(page).count(), 0);
});

test("a playlist takes all tracks of that folder", async () => {
  const [parent, folder] = await crowdedFolder();
  await show(page, parent);
  await choose(page, "Crowd", "Add to playlist");
  await page.getByLabel("Name of a new playlist").fill("All");
  await button(page, "Create playlist").click();
  const made = async () => (await api<Items>("views/playlists")).items.find(isAll);
  const isAll = ({ title }: Item) => title === "All";
  await until("the playlist is there", async () => !!(await made()));
  assert.deepEqual([(await made())?.childCount, folder.childCount], [2001, 2001]);
});

/** The home fails to take the change, so the app waits ten seconds before it tries again. */
async function changeThatWaits(): Promise<boolean> {
  await show(page, tides);
  await page.route("**/favourite?*", (route) =>
    route.fulfill({ status: 500, headers: { "Hearth-Answer": "1" }, json: {} }),
  );
  const refused = page.waitForResponse("**/favourite?*");
  const isOn = await toggle(page, "Favourite");
  await refused;
  await go(page, "#/settings");
  return isOn;
}

const isFavourite = async () => !!(await api(`items/${tides.id}`)).favouriteAt;

test("signing out first sends the changes that wait", async () => {
  const isOn = await changeThatWaits();
  await page.unroute("**/favourite?*");
  await button(page, "Sign out").click();
  await confirm(page, "Sign out");
  await heading(page, "Sign in to Hearth");
  assert.equal(await isFavourite(), isOn);
});

test("it asks if they cannot be sent, and keeps them for a later try", async () => {
  await enter(phone);
  await switchLine(phone, "open");
  const isOn = await changeThatWaits();
  await button(page, "Sign out").click();
  await says(page, "Changes that the home lacks are lost.");
  await confirm(page, "Cancel");
  await page.unroute("**/favourite?*");
  await button(page, "Sign out").click();
  await page.getByRole("dialog").waitFor();
  assert.equal(await page.getByText("Changes that the home lacks").count(), 0);
  assert.equal(await isFavourite(), isOn);
});
