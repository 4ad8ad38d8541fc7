import assert from "node:assert/strict";
import { test } from "node:test";
import { button, go, heading, inspect, open, says, site } from "./browser";

test("the first run restores a lost home, and the browser stays signed in", async () => {
  const page = await open(site.login);
  await button(page, "I have a backup").waitFor();
  await inspect(page, "first-run-offer");
  await button(page, "I have a backup").click();
  await page.getByLabel("Path of the backup").fill("~");
  await button(page, "Restore").click();
  await says(page, "There is no good backup in");
  await inspect(page, "first-run-restore");
  await button(page, "Choose a folder …").click();
  await button(page, "usb").click();
  await button(page, /^home-/).waitFor();
  await button(page, "Use this folder").click();
  await button(page, "Restore").click();

  await heading(page, "Backups");
  await says(page, "is restored with");
  assert.doesNotMatch(await page.getByRole("main").innerText(), /has moved/);
  assert.doesNotMatch(page.url(), /token/);
  await inspect(page, "first-run-restored");
  await page.reload();
  await go(page, "#/playlists");
  await says(page, "Early");
});
