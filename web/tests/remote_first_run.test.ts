import assert from "node:assert/strict";
import { test } from "node:test";
import type { Problem } from "../src/api/types";
import { ask, button, closes, heading, inspect, open, says, site } from "./browser";

test("a first run from another computer that turns nothing on ends on a last page", async () => {
  const page = await open(site.login);
  await button(page, "I have a backup").click();
  await says(page, /^hearth backup restore FILE --data '\/.+'$/);
  assert.equal(await page.getByRole("textbox").count(), 0);
  await inspect(page, "remote-restore");
  assert.equal((await ask<Problem>(page, "manage/restore", "POST", { path: "/" })).status, 403);
  await button(page, "Back").click();
  await page.getByLabel("type a folder's path").fill("~/Records");
  await button(page, "Continue").click();
  await button(page, "Skip for now").click();
  await button(page, "I have an invitation").click();
  await says(page, "recovery key will cross your local network unencrypted");
  await inspect(page, "remote-3");
  await button(page, "Skip for now").click();
  await says(page, "Finishing ends this setup link.");
  await inspect(page, "remote-4");
  await button(page, "Finish").click();
  await heading(page, "Hearth is set up");
  await closes(site.login);
  assert.match(await page.getByRole("main").innerText(), /hearth home --lan auto/);
  await inspect(page, "remote-end");
});
