import assert from "node:assert/strict";
import { test } from "node:test";
import { button, go, heading, inspect, open, says, site } from "./browser";

test("the first run restores a lost home, and the browser stays signed in", async () => {
  const page = await open(site.login);
  await button(page, "I have a backup").waitFor();
  // The browser still has a queue that the lost home never got.
  await page.evaluate(async () => {
    const opening = indexedDB.open("hearth");
    await new Promise((opened) => (opening.onsuccess = opened));
    const change = opening.result.transaction("values", "readwrite");
    const home = "ab".repeat(32);
    const song = { home, id: "cd".repeat(16), kind: "audio", title: "Early" };
    const changed = { at: Date.now(), after: 0 };
    const place = { home, changed, isUnsaved: true, list: 1, index: 0, seconds: 0 };
    change.objectStore("values").put({ items: [song] }, "queue");
    change.objectStore("values").put(place, "place");
    await new Promise((done) => (change.oncomplete = done));
  });
  const saved = page.waitForResponse((answer) => answer.request().method() === "PUT");
  await page.reload();
  assert.equal(((await (await saved).json()) as { code: string }).code, "home_unknown");
  await button(page, "I have a backup").waitFor();
  await inspect(page, "first-run-offer");
  assert.equal(await page.locator(".notice").count(), 0);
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
