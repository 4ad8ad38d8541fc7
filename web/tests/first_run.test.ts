import assert from "node:assert/strict";
import { test } from "node:test";
import { button, go, heading, inspect, open, says, site } from "./browser";

test("the first run leads from the folders to the phone's QR code", async () => {
  const page = await open(site.login);
  await heading(page, "Where is your media?");
  await page.getByLabel("type a folder's path").fill("/no/such/folder");
  await button(page, "Continue").click();
  assert.match(await page.getByRole("alert").innerText(), /\/no\/such\/folder/);
  await page.getByLabel("type a folder's path").fill("");
  await button(page, "Add a folder …").click();
  await button(page, "Records").click();
  await button(page, "The Test Tones").waitFor();
  await inspect(page, "first-run-browse");
  await button(page, "Use this folder").click();
  await inspect(page, "first-run-1");
  await button(page, "Continue").click();

  await page.getByLabel("Invitation").fill(site.invitation);
  await page.getByLabel("Name of the new account").fill("ann");
  await inspect(page, "first-run-2");
  await button(page, "Join").click();
  await heading(page, "Save your recovery key");
  await inspect(page, "first-run-key");
  assert.equal(await page.locator(".code, input").count(), 1);
  await button(page, "I have saved the key").click();

  const link = await page.getByRole("textbox", { name: "Sign-in link" }).inputValue();
  assert.match(link, /^https:\/\/media\.hearth\.test\/#\/signin\/./);
  await inspect(page, "first-run-3");
  await button(page, "Open the library").click();
  await says(page, "First Light");
  await go(page, "#/settings/phone");
  await page.getByRole("textbox", { name: "Address" }).waitFor();
  await inspect(page, "https");
  await go(page, "#/settings/account");
  await page.getByRole("heading", { name: "ann", exact: true }).waitFor();
});
