// The steps of the manual's guides, by the labels that they name. If HEARTH_PICTURES names a
// folder, the manual's pictures are saved there.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { button, confirm, heading, open, phone, picture, plays, says, site } from "./browser";

const pc = await open(site.login, { width: 1040, height: 1200 });
const own = await open("about:blank", phone);
const dialog = pc.getByRole("dialog").last();

async function follow(page: Page, ...links: string[]): Promise<void> {
  for (const name of links) await page.getByRole("link", { name }).first().click();
}

/** Does what scanning the QR code on the PC does. */
async function signIn(page: Page, name: string): Promise<void> {
  await page.goto(await pc.getByRole("textbox", { name: "Sign-in link" }).inputValue());
  await page.getByLabel("Name of this device").fill(name);
  await button(page, "Sign in").click();
  await page.getByRole("navigation", { name: "Main" }).waitFor();
}

test("getting started ends with sound on a phone", async () => {
  for (const name of ["Add a folder …", "Music"]) await button(pc, name).click();
  await button(pc, "Jazz").waitFor();
  await button(pc, "Use this folder").click();
  await button(pc, "Continue").click();
  await pc.getByLabel("Let phones on this wifi play").check();
  await says(pc, "Scan it with the phone's camera.");
  await picture("first_run_phone", pc, pc.getByRole("main"));
  await signIn(own, "My phone");
  for (const name of ["Continue", "Skip for now", "Open the library"])
    await button(pc, name).click();
  await follow(own, "Music", "First Light");
  await button(own.getByRole("main"), "Play").click();
  await plays(own, 2);
  await button(own, /^Open the player/).click();
});

test("the phone plays on a borrowed TV", async () => {
  const tv = await open(new URL("/tv", own.url()).href, { width: 960, height: 540 });
  await tv.locator("#code").waitFor();
  await tv.keyboard.press("Enter");
  await button(own, "Play on …").last().click();
  await button(own, "Add a screen").click();
  await own.getByLabel("Code").fill(await tv.innerText("#code"));
  await button(own, "Add the screen").click();
  await plays(tv, 3, "#media");
});

test("a smart playlist has the songs that were played", async () => {
  await follow(pc, "Albums", "Tides");
  await button(pc.getByRole("main"), "Play").click();
  await plays(pc);
  await pc.getByRole("slider", { name: "Position" }).fill("100");
  await plays(pc, 101);
  await follow(pc, "Playlists");
  await button(pc, "New playlist").click();
  await dialog.getByLabel("Name", { exact: true }).fill("Top 50");
  await dialog.getByLabel("Smart playlist: rules choose its songs").check();
  const choices = { Field: "Plays", Test: "is more than", "Sort by": "Plays", Order: "Descending" };
  for (const [label, option] of Object.entries(choices))
    await dialog.getByLabel(label).selectOption(option);
  await dialog.getByLabel("Value").fill("0");
  await dialog.getByLabel("At most so many songs").fill("50");
  await picture("smart_playlist", pc, dialog);
  await confirm(pc, "Create");
  await follow(pc, "Top 50");
  await heading(pc, "Top 50");
  await pc.getByRole("main").getByText("Slack Water").first().waitFor();
});

test("a friend plays a link without an account", async () => {
  await follow(pc, "Albums", "Embers");
  for (const name of ["More for Embers", "Share a link", "Create link"])
    await button(pc, name).click();
  const friend = await open(await dialog.getByRole("textbox").inputValue(), phone);
  await pc.keyboard.press("Escape");
  await says(friend, "Shared with you");
  await button(friend, "Play").click();
  await plays(friend);
});

test("a child sees only the allowed folder", async () => {
  await follow(pc, "Settings", "People");
  await button(pc, "Add a person").click();
  await dialog.getByLabel("Name").fill("Ben");
  await dialog.getByRole("checkbox", { name: "Children" }).check();
  await picture("person", pc, dialog);
  await confirm(pc, "Add");
  const child = await open("about:blank", phone);
  await signIn(child, "Ben's phone");
  await pc.keyboard.press("Escape");
  await says(child, "Blue Hour");
  assert.equal(await child.getByText("Embers").count(), 0);
});

test("a lost phone is signed out", async () => {
  await follow(pc, "Settings", "Phones and browsers");
  await button(pc, "Revoke My phone").click();
  await confirm(pc, "Revoke");
  await says(own, "This browser is no longer signed in");
});
