import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ask, button, confirm, go, heading, inspect, logIn, says, site, until } from "./browser";

const page = await logIn();

test("a link with other keys cannot let a device in", async () => {
  await page.goto(site.pairing.replace(/[0-9a-f]{32}$/, "0".repeat(32)));
  await says(page, "Its keys are not those of the link.");
  assert.equal(await button(page, "Let it in").count(), 0);
});

test("a device is let in by its link, renamed and revoked", async () => {
  const log = () => readFileSync(site.pairingLog, "utf8");
  const waiting = log();
  await page.goto(site.pairing);
  await says(page, "Its keys are those of the link.");
  await inspect(page, "pairing");
  await button(page, "Let it in").click();
  await says(page, "phone is in.");
  await until("the device has heard it", () => log() !== waiting);
  await button(page, "Rename phone").click();
  await page.getByLabel("Name", { exact: true }).fill("Ann's phone");
  await confirm(page, "Rename");
  await button(page, "Revoke Ann's phone").click();
  await confirm(page, "Revoke");
  await says(page, "Confirmed by");
  await button(page, "Revoke Ann's phone").waitFor({ state: "hidden" });
});

test("a picture is chosen, shown and removed", async () => {
  const choose = (name: string, buffer: Buffer) =>
    page.locator("input[type=file]").setInputFiles({ name, mimeType: "image/png", buffer });
  await choose("notes.png", Buffer.from("not a picture"));
  await says(page, "This is not a picture that can be read.");
  await choose("me.png", await page.screenshot());
  await says(page, "The picture is saved.");
  const picture = page.getByRole("img", { name: /^Picture of / });
  const width = () => picture.evaluate((image: HTMLImageElement) => image.naturalWidth);
  await until("the picture is decoded", async () => (await width()) === 256);
  await inspect(page, "avatar");
  await button(page, "Remove picture").click();
  await picture.waitFor({ state: "hidden" });
});

test("a folder is shared with another account, and taken back", async () => {
  await page.getByLabel("Folder", { exact: true }).fill("Music");
  await page.getByLabel("Name of the other account").fill("nobody");
  await button(page, "Share").click();
  await page.getByRole("alert").waitFor();
  await page.getByLabel("Name of the other account").fill("ben");
  await button(page, "Share").click();
  await confirm(page, "Share");
  await says(page, "With ben, without an end");
  await says(page, "shared: Demo home with ben");
  await inspect(page, "account");
  await button(page, /^Revoke .*Music for ben$/).click();
  await confirm(page, "Revoke");
  await says(page, "The share is revoked. Confirmed by");
  await says(page, "Nothing is shared.");
});

test("a blank folder shares nothing, and everything is a choice of its own", async () => {
  await page.getByLabel("Name of the other account").fill("ben");
  await button(page, "Share").click();
  await says(page, "Name a folder, or choose Everything.");
  await page.getByRole("checkbox", { name: "Everything" }).check();
  await button(page, "Share").click();
  await confirm(page, "Share");
  await button(page, /^Revoke .*everything for ben$/).click();
  await confirm(page, "Revoke");
  await says(page, "The share is revoked. Confirmed by");
  await says(page, "Nothing is shared.");
});

test("a second home is let in by its code, and can be chosen", async () => {
  await page.getByLabel("Code or link").fill(site.homeCode);
  await button(page, "Look it up").click();
  await button(page, "Let it in").click();
  await says(page, "Barn is in.");
  await go(page, "#/films");
  const chooser = page.getByRole("combobox", { name: "Library" });
  await until("the gateway lists the home", async () => {
    if (!JSON.stringify(await ask(page, "homes")).includes('"Barn"')) return false;
    await page.reload();
    await heading(page, "Films");
    return (await chooser.getByRole("option", { name: "Barn", exact: true }).count()) === 1;
  });
  await chooser.selectOption({ label: "Demo home" });
  await says(page, "Colours in Motion");
  await chooser.selectOption({ label: "Barn" });
  await says(page, "No film has been found");
  await go(page, "#/");
  await heading(page, "Barn");
  await inspect(page, "two-homes");
});
