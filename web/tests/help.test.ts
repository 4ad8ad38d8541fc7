import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, button, go, heading, inspect, open, says, site } from "./browser";

const height = 760;
const page = await open(site.login, { width: 1280, height });

test("the first step offers a disk without choosing it, and shows how to go on", async () => {
  await heading(page, "Where is your media?");
  assert.equal(await page.getByLabel(site.media).isChecked(), false);
  const next = await button(page, "Continue").boundingBox();
  assert.ok(next && next.y + next.height <= height, JSON.stringify(next));
  await inspect(page, "first-run-disk");
});

test("a network share gets advice", async () => {
  await page.getByLabel("type a folder's path").fill("smb://nas/music");
  await button(page, "Continue").click();
  await says(page, "network share: mount it");
  await page.getByLabel("type a folder's path").fill("");
});

test("the picker has a shortcut to the disk", async () => {
  await button(page, "Add a folder …").click();
  await button(page, site.media).click();
  await button(page, "Songs").click();
  await says(page, `${site.media}/Songs`);
  await button(page, "Use this folder").click();
  assert.ok(await page.getByLabel(`${site.media}/Songs`).isChecked());
  await button(page, "Continue").click();
  await heading(page, "Phones on this wifi");
});

test("Help opens the manual, whose search answers a question", async () => {
  await ask(page, "setup/finish", "POST");
  await page.reload();
  await go(page, "#/settings/help");
  const [manual] = await Promise.all([
    page.context().waitForEvent("page"),
    page.getByRole("link", { name: "Open the manual" }).click(),
  ]);
  await manual.getByRole("searchbox").fill("Where are the log files?");
  await manual.keyboard.press("Enter");
  await manual.locator("#results a").first().click();
  await says(manual, "journalctl");
});
