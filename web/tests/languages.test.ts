// The choice of a language, and what follows it. tests/tour.test.ts tries every screen.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { hasAppCopy } from "./away_phone";
import { ask, button, find, go, heading, open, phone, says, site } from "./browser";

const cataloguesIn = (urls: string[]) =>
  urls.flatMap((url) => /\/words-\w+\/(\w+-[\w-]+)\.js$/.exec(url)?.[1] ?? []);
const loaded = async (page: Page) =>
  cataloguesIn(await page.evaluate(() => performance.getEntries().map(({ name }) => name)));

const page = await open(new URL(site.login).origin, phone, false, "de-AT");

test("the locked page and the app speak the browser's language, and load only that", async () => {
  await heading(page, "Diese Mediathek ist gesperrt");
  await says(page, "Führe hearth open auf dem Computer aus");
  assert.equal(await page.getByRole("link", { name: "melde dich an" }).getAttribute("href"), "/");
  await page.goto(site.login);
  await heading(page, "Start");
  assert.equal(await page.locator("html").getAttribute("lang"), "de-AT");
  assert.deepEqual(await loaded(page), ["app-de"]);
});

test("the home's errors follow, with the values that are in them", async () => {
  await go(page, "#/settings/library");
  await page.getByLabel("Oder gib den Pfad eines Ordners ein").fill("/no/such (folder)");
  await button(page, "Speichern").click();
  await says(page, /\/no\/such \(folder\).* gibt es nicht\. Prüfe die Schreibweise/);
});

test("a text that the catalogue lacks is English, and so is all without a catalogue", async () => {
  await page.route("**/app-de.js", async (route) => {
    const body = (await (await route.fetch()).text()).replace('"Quality limit":', "lacking:");
    await route.fulfill({ body, contentType: "text/javascript; charset=utf-8" });
  });
  await go(page, "#/settings/playback");
  await page.reload();
  await heading(page, "Wiedergabe und Aussehen");
  await page.getByLabel("Quality limit").waitFor();
  await page.route("**/app-de.js", (route) => route.abort());
  await page.reload();
  await heading(page, "Playback and appearance");
  await page.unrouteAll();
});

test("Arabic can be chosen, has its plurals and months, and leaves titles their direction", async () => {
  await page.getByLabel("Language").selectOption("ar");
  await heading(page, "التشغيل والمظهر");
  await find(page, "Tide Tables");
  await says(page, "حلقتان");
  const directionOf = (selector: string) =>
    page.locator(selector).evaluate((element) => getComputedStyle(element).direction);
  assert.deepEqual([await directionOf("main"), await directionOf("h1")], ["rtl", "ltr"]);
  await button(page, /^الموسم .1.$/).waitFor();
  await go(page, "#/photos");
  await page
    .getByRole("heading", { level: 2, name: /^\p{sc=Arabic}+ 20\d\d$/u })
    .first()
    .waitFor();
  await go(page, "#/settings/playback");
  await page.getByLabel("اللغة").selectOption("en");
  await heading(page, "Playback and appearance");
  assert.deepEqual(await loaded(page), []);
});

test("the app's copy has the chosen catalogue alone, and opens offline in it", async () => {
  const { homes } = await ask<{ homes: { id: string }[] }>(page, "homes");
  const path = `homes/${homes[0]?.id}/logins/invitations`;
  const { url } = await ask<{ url: string }>(page, path, "POST");
  const away = await open(url, phone, false, "fr-FR");
  await heading(away, "Se connecter à Hearth");
  await hasAppCopy(away);
  const kept = await away.evaluate(async () => {
    const cache = await caches.open((await caches.keys())[0] ?? "");
    return (await cache.keys()).map((request) => request.url);
  });
  assert.deepEqual(cataloguesIn(kept), ["app-fr"]);
  await away.context().setOffline(true);
  await away.reload();
  await says(away, "Cet appareil est hors ligne.");
});
