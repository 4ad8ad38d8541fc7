// An owner looks after a home from a phone. `site.media` has the folders Music and Films.

import assert from "node:assert/strict";
import { readFileSync, renameSync } from "node:fs";
import { test } from "node:test";
import { addFolder, addPerson, backUp, checkHealth } from "../../tests/journeys/owner_steps.mjs";
import type { DlnaStatus, Homes, Page, Setup } from "../src/api/types";
import { ask, button, confirm, go, heading, inspect, open, phone, says, site } from "./browser";

const pc = await open(site.login);
const own = await open("about:blank", phone);

async function signIn(page: typeof pc, link: string): Promise<void> {
  await page.goto(link);
  await button(page, "Sign in").click();
  await page.getByRole("navigation", { name: "Main" }).waitFor();
}

async function save(page: typeof pc): Promise<void> {
  const answered = page.waitForResponse((answer) => answer.request().method() === "PUT");
  await button(page, "Save").click();
  assert.equal((await answered).status(), 200);
}

test("the first run offers the usual roots, and the computer allows another", async () => {
  await pc.getByLabel("type a folder's path").fill(`${site.media}/Music`);
  await button(pc, "Continue").click();
  await pc.getByLabel("Let phones on this wifi play").check();
  await signIn(own, await pc.getByRole("textbox", { name: "Sign-in link" }).inputValue());
  await button(pc, "Continue").click();
  await heading(pc, "From anywhere");
  await button(pc, "Skip for now").click();
  await button(pc, "Open the library").click();
  await pc.getByRole("navigation", { name: "Main" }).waitFor();
  await go(pc, "#/settings/library");
  const usual = pc.getByLabel("Let my phone add folders in /mnt", { exact: true });
  assert.ok(!(await usual.isChecked()), "the first run allows no place unasked");
  await pc.getByLabel("Another place").fill(site.media);
  await button(pc, "Allow these places").click();
  await says(pc, "The places are saved.");
  await inspect(pc, "folders-at-pc");
});

test("the phone adds a person, a second folder and a backup", async () => {
  await go(own, "#/settings");
  await heading(own, "Settings");
  const groups = await own.getByRole("main").getByRole("heading", { level: 2 }).allInnerTexts();
  assert.deepEqual(groups, ["You", "Family", "TVs", "This home"]);
  await inspect(own, "settings-groups");
  const invitation = await addPerson(own, "Mia");
  await inspect(own, "person-code");
  assert.match(await addFolder(own, site.media, "Films"), /you, Mia and/);
  await inspect(own, "folders-at-phone");
  // The computer's page has been open since before that folder was added.
  await save(pc);
  assert.equal((await ask<Setup>(pc, "setup")).folders.length, 2);
  assert.equal(await backUp(own), 1);
  assert.equal(await button(own, /^(Restore|Download)/).count(), 0);
  assert.equal(await checkHealth(own), "All is well.");
  const mia = await open("about:blank", phone);
  await signIn(mia, invitation);
  await says(mia, "Signed in as Mia");
  await says(mia, "Colours in Motion");
  await mia.context().close();
});

test("the phone sees who is playing", async () => {
  await go(own, "#/settings/activity");
  await says(own, "Nobody is playing.");
  const [home] = (await ask<Homes>(pc, "homes")).homes;
  const [track] = (await ask<Page>(pc, `homes/${home?.id}/views/tracks`)).items;
  assert.ok(track?.mediaUrl);
  await pc.evaluate((url) => fetch(url).then((answer) => answer.status), track.mediaUrl);
  await says(own, "This computer or a DLNA device");
  await says(own, track.title);
  await inspect(own, "activity");
});

test("a song that is fetched ahead is not named until the queue has reached it", async () => {
  const [home] = (await ask<Homes>(pc, "homes")).homes;
  const songs = (await ask<Page>(pc, `homes/${home?.id}/views/tracks`)).items.slice(1, 4);
  const fetchSong = (at: number) =>
    pc.evaluate((url) => fetch(url!).then((answer) => answer.status), songs[at]?.mediaUrl);
  const named = async () =>
    (await ask<{ plays: { item?: { id: string } }[] }>(pc, `homes/${home?.id}/activity`)).plays.map(
      ({ item }) => songs.findIndex(({ id }) => id === item?.id),
    );
  await fetchSong(0);
  await fetchSong(1);
  for (const index of [0, 1]) {
    await ask(pc, `homes/${home?.id}/queue`, "PUT", { items: songs.map(({ id }) => id), index });
    await fetchSong(2);
    assert.deepEqual(await named(), [index]);
  }
  await ask(pc, `homes/${home?.id}/queue`, "PUT", { items: [], index: 0 });
});

test("the phone switches DLNA, and chooses what the family sees there", async () => {
  await go(own, "#/settings/dlna");
  await own.getByLabel("Show the library to TVs").check();
  await says(own, "DLNA shows nothing");
  await inspect(own, "dlna");
  await own.getByLabel("They see everything").check();
  const answered = own.waitForResponse((answer) => answer.request().method() === "PUT");
  await button(own, "Save").click();
  assert.deepEqual(await (await answered).json(), { enabled: true, everything: true, folders: [] });
});

test("saving DLNA's folders leaves another device's switch and folders alone", async () => {
  const dlna = (body?: object) => ask<DlnaStatus>(pc, "manage/dlna", body && "PUT", body);
  const [home] = (await ask<Homes>(pc, "homes")).homes;
  const { items } = await ask<Page>(pc, `homes/${home?.id}/items`);
  const [films, music] = ["Films", "Music"].map((name) => items.find((one) => one.title === name));
  await own.getByLabel("They see everything").uncheck();
  await own.getByLabel("Music", { exact: true }).check();
  await save(own);
  // The page asks every few seconds, so the switch is turned when its request has left.
  await own.route("**/manage/dlna", async (route) => {
    if (route.request().method() === "PUT") await dlna({ enabled: false });
    await route.fallback();
  });
  await dlna({ folders: [music?.id, films?.id] });
  await save(own);
  await own.unrouteAll({ behavior: "wait" });
  const { enabled, folders = [] } = await dlna();
  assert.deepEqual([enabled, folders.sort()], [false, [music?.id, films?.id].sort()]);
});

test("the computer chooses the backup folder, and downloads and restores a backup", async () => {
  await go(pc, "#/settings/backups");
  await pc.getByLabel("type the backup folder's path").fill(`${site.media}/Backups`);
  await button(pc, "Back up there").click();
  await pc.getByText("made on request").nth(1).waitFor();
  const download = pc.waitForEvent("download");
  await button(pc, /^Download ./)
    .first()
    .click();
  await confirm(pc, "Download");
  const folder = await pc.locator(".path").innerText();
  const saved = await download;
  assert.deepEqual(
    readFileSync(await saved.path()),
    readFileSync(`${folder}/${saved.suggestedFilename()}`),
  );
  await button(pc, /^Restore \d/)
    .first()
    .click();
  await confirm(pc, "Restore");
  await says(pc, "Logins, links and app passwords stay as they were.");
  await inspect(pc, "backups");
});

test("a failing backup and a missing disk show on the owner's start screen", async () => {
  for (const name of ["Backups", "Films"])
    renameSync(`${site.media}/${name}`, `${site.media}/${name} unplugged`);
  await go(own, "#/settings/backups");
  await says(own, "This folder is missing.");
  await button(own, "Back up now").click();
  await says(own, "The last backup has failed.");
  await go(own, "#/settings/library");
  await button(own, "Scan again").click();
  await own
    .getByRole("listitem")
    .filter({ hasText: /Films.*Missing\..*when it is back/ })
    .waitFor();
  assert.equal(await own.getByText("Cannot be opened").count(), 0);
  await go(own, "#/");
  await says(own, "Backups are failing.");
  await says(own, "A disk with your media is missing.");
  await inspect(own, "start-alerts");
  assert.match(await checkHealth(own), /^Backups are failing/);
  await inspect(own, "health");
  await go(own, "#/settings/help");
});
