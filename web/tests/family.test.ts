// A home without a server, whose family uses its LAN address. Its data folder is a small disk.

import assert from "node:assert/strict";
import { readFileSync, renameSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Homes, Page as Listed, PersonalFile, Persons, Problem } from "../src/api/types";
import {
  ask,
  button,
  confirm,
  find,
  go,
  heading,
  inspect,
  logIn,
  open,
  phone,
  plays,
  says,
  site,
  until,
} from "./browser";
import { longTest } from "./suite";

const pc = await logIn();
const titles = (page: Page) => page.locator("main .virtual .title").allTextContents();
const shows = (page: Page, wanted: string[]) =>
  until(`the list is ${wanted.join()}`, async () => (await titles(page)).join() === wanted.join());
const valueOf = (page: Page, name: string) =>
  page.getByRole("textbox", { name, exact: true }).inputValue();

const home = `homes/${(await ask<Homes>(pc, "homes")).homes[0]?.id}`;
const viewOf = async (page: Page, view: string) =>
  (await ask<Listed>(page, `${home}/views/${view}`)).items;

async function choose(page: Page, title: string, choice: string): Promise<void> {
  await button(page, `More for ${title}`).click();
  await button(page, choice).click();
}

async function openPlaylist(page: Page, name: string): Promise<void> {
  await go(page, "#/playlists");
  await page.locator(".virtual a", { hasText: name }).click();
  await heading(page, name);
}

async function downloaded(page: Page, name: string, start: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), start()]);
  assert.equal(download.suggestedFilename(), name);
  return readFileSync(await download.path(), "utf8");
}

async function exported(page: Page): Promise<string> {
  await go(page, "#/settings/data");
  return downloaded(page, "hearth-personal-data.json", () =>
    button(page, "Export my data").click(),
  );
}

async function importText(page: Page, text: string): Promise<void> {
  await go(page, "#/settings/data");
  const file = { name: "data.json", mimeType: "application/json", buffer: Buffer.from(text) };
  await page.locator("input[type=file]").setInputFiles(file);
}

async function invite(from: Page, whom: string): Promise<string> {
  await go(from, "#/settings/phone");
  await from.getByLabel("For whom").selectOption({ label: whom });
  await button(from, "Show a QR code").click();
  return valueOf(from, "Sign-in link");
}

async function signIn(page: Page, device: string): Promise<Page> {
  await page.getByLabel("Name of this device").fill(device);
  await button(page, "Sign in").click();
  await page.getByRole("navigation", { name: "Main" }).waitFor();
  return page;
}

const dawn = join(site.media, "Music/The Test Tones/First Light/01 - Dawn.mp3");
const away = join(site.media, "../Dawn.mp3");
const [sunrise, noon] = ["Sunrise & Dew", "Noon <live>"];
const isDawnMissing = async () => (await viewOf(pc, "favourites"))[0]?.missing === true;
let mia: Page;

test("a missing entry is shown, skipped and kept, and returns with its file", async () => {
  await until("the scan has ended", async () => (await viewOf(pc, "tracks")).length === 10);
  await find(pc, "First Light");
  await choose(pc, "Dawn", "Add to favourites");
  await choose(pc, "First Light", "Add to playlist");
  await pc.getByLabel("Name of a new playlist").fill("Sunday");
  await button(pc, "Create playlist").click();
  await says(pc, "Added to “Sunday”");
  renameSync(dawn, away);
  await until("the file is missed", isDawnMissing);
  await pc.reload();
  const failed: string[] = [];
  pc.on("response", (answer) => answer.status() === 410 && failed.push(answer.url()));
  await openPlaylist(pc, "Sunday");
  await says(pc, "Missing · The Test Tones");
  assert.equal(await pc.locator(".row-main:is(a, button)").count(), 2);
  await button(pc, "Play").click();
  await plays(pc);
  const queued = async () => (await viewOf(pc, "queue")).map(({ title }) => title).join();
  await until("the others are queued", async () => (await queued()) === `${sunrise},${noon}`);
  await button(pc, "Pause").click();
  await inspect(pc, "missing");
  await choose(pc, "Sunday", "Download");
  await button(pc, /^Download 2 files/).waitFor();
  await pc.keyboard.press("Escape");
  await button(pc, "More for Dawn").click();
  const choices = await pc.locator(".menu button").allTextContents();
  assert.deepEqual(choices, ["Remove from favourites", "Move down", "Remove from playlist"]);
  await inspect(pc, "missing-menu");
  await pc.keyboard.press("Escape");
  await choose(pc, sunrise, "Move down");
  await shows(pc, ["Dawn", noon, sunrise]);
  assert.deepEqual(failed, []);
  renameSync(away, dawn);
  await until("the file is back", async () => !(await isDawnMissing()));
  await pc.reload();
  await button(pc, /^Dawn/).waitFor();
});

test("a playlist is exported as M3U", async () => {
  const m3u = await downloaded(pc, "Sunday.m3u8", () => choose(pc, "Sunday", "Export as M3U"));
  assert.deepEqual(m3u.split("\n").slice(0, 3), [
    "#EXTM3U",
    "#EXTINF:20,The Test Tones - Dawn",
    dawn,
  ]);
});

test("a new person is invited, sees only their folders, and manages nothing", async () => {
  await go(pc, "#/settings/phone");
  await pc.getByLabel("For whom").selectOption("new");
  await pc.keyboard.press("Escape");
  await until("the choice is undone", async () => !(await pc.getByLabel("For whom").inputValue()));
  await pc.getByLabel("For whom").selectOption("new");
  await pc.getByLabel("Name", { exact: true }).fill("Mia");
  await button(pc, "Open Music").click();
  await pc.getByRole("checkbox", { name: "Märchen" }).check();
  await inspect(pc, "person-new");
  await confirm(pc, "Add");
  await button(pc, "Show a QR code").click();
  await says(pc, "gets into your library as Mia. The phone");
  await inspect(pc, "person-invitation");
  mia = await signIn(await open(await valueOf(pc, "Sign-in link"), phone), "Tablet");
  await says(pc, "For Mia · Home network only");
  await says(mia, "Signed in as Mia");
  await inspect(mia, "person-start");
  await go(mia, "#/tracks");
  await shows(
    mia,
    (await viewOf(pc, "tracks")).map(({ title }) => title).filter((title) => /Kapitel/.test(title)),
  );
  await go(mia, "#/playlists");
  await says(mia, "There is no playlist yet");
  await go(mia, "#/settings");
  await says(mia, "Signed in as Mia on Tablet");
  const offered = await mia.locator(".links .title").allTextContents();
  assert.deepEqual(offered, [
    "Playback and appearance",
    "Your data",
    "Connection",
    "Scrobbling",
    "Help",
    "Screens",
  ]);
  await inspect(mia, "person-settings");
  await go(mia, "#/settings/persons");
  await says(mia, "Ask the home's owner.");
});

test("an import names what is not in the library, which can then be removed", async () => {
  const text = await exported(pc);
  await importText(mia, text.slice(0, 100));
  await says(mia, "it is cut off");
  await importText(mia, "{}");
  await says(mia, "not a file of Hearth's personal data");
  await importText(mia, `\uFEFF${text}`);
  await says(mia, /Imported 1 playlist and \d favourite or played item/);
  assert.deepEqual(await mia.locator(".entries .title").allTextContents(), ["Dawn", noon, sunrise]);
  await inspect(mia, "data");
  await go(mia, "#/favourites");
  await choose(mia, "Dawn", "Remove from favourites");
  await says(mia, "Mark a track");
  await openPlaylist(mia, "Sunday");
  await choose(mia, noon, "Remove from playlist");
  await shows(mia, ["Dawn", sunrise]);
});

// This is the import above with a large volume.
longTest(
  "a large file is imported in pieces, and editing its long playlist loses nothing",
  async () => {
    const names = Array.from({ length: 1200 }, (_, at) => `Song ${at}`);
    const items = names.map((title) => ({
      title,
      artist: "歌".repeat(80),
      album: "é".repeat(120),
    }));
    const file = {
      format: "hearth personal data",
      version: 1,
      playlists: [{ name: "Long", items }],
    };
    const text = JSON.stringify(file);
    assert.ok(Buffer.byteLength(text) > 512 * 1024);
    await importText(pc, text);
    await says(pc, "1,000 more items did not fit here.");
    await openPlaylist(pc, "Long");
    await choose(pc, "Song 1", "Remove from playlist");
    await button(pc, "More for Song 1").waitFor({ state: "hidden" });
    const { playlists } = JSON.parse(await exported(pc)) as PersonalFile;
    const kept = playlists?.find(({ name }) => name === "Long")?.items?.map(({ title }) => title);
    assert.deepEqual(kept, ["Song 0", ...names.slice(2)]);
  },
);

test("a person's folders are changed, and their name cannot be added twice", async () => {
  await go(pc, "#/settings/persons");
  await button(pc, "Add a person").click();
  await pc.getByLabel("Name", { exact: true }).fill("mia");
  await confirm(pc, "Add");
  await says(pc, "Choose at least one folder, or the whole library.");
  await pc.getByLabel("They see everything").check();
  await confirm(pc, "Add");
  await says(pc, "There is a person of this name already.");
  await pc.getByLabel("Name", { exact: true }).fill("Ben");
  await confirm(pc, "Add");
  await says(pc, "Sees the whole library");
  await says(pc, "Sees only Music/Märchen");
  await inspect(pc, "persons");
  await button(pc, "Choose the folders of Mia").click();
  await pc.getByRole("checkbox", { name: "Music/Märchen" }).waitFor();
  await pc.getByRole("checkbox", { name: "Films" }).check();
  await inspect(pc, "person-folders");
  await pc.getByRole("checkbox", { name: "Music/Märchen" }).click();
  await confirm(pc, "Save");
  await says(pc, "Sees only Films");
  assert.deepEqual(
    [(await viewOf(mia, "tracks")).length, (await viewOf(mia, "films")).length],
    [0, 2],
  );
});

test("a name that is nearly another person's is confirmed first", async () => {
  await button(pc, "Add a person").click();
  await pc.getByLabel("Name", { exact: true }).fill("Benn");
  await pc.getByLabel("They see everything").check();
  await confirm(pc, "Add");
  await says(pc, "Did you mean Ben?");
  await confirm(pc, "Cancel");
  await pc.getByText("Did you mean Ben?").waitFor({ state: "hidden" });
  await confirm(pc, "Close");
  assert.equal((await ask<Persons>(pc, `${home}/persons`)).persons.length, 2);
});

test("clearing a person's last folder does not give them everything", async () => {
  await button(pc, "Choose the folders of Mia").click();
  await pc.getByRole("checkbox", { name: "Films" }).uncheck();
  await confirm(pc, "Save");
  await says(pc, "Choose at least one folder, or the whole library.");
  await confirm(pc, "Close");
});

test("the owner erases a person's data", async () => {
  assert.notDeepEqual(await viewOf(mia, "playlists"), []);
  await go(pc, "#/settings/persons");
  await button(pc, "Erase the data of Mia").click();
  await inspect(pc, "person-erase");
  await confirm(pc, "Erase");
  await says(pc, "The data of Mia is erased.");
  assert.deepEqual(await viewOf(mia, "playlists"), []);
});

test("with a family, each sign-in asks for whom it is, and says what they see", async () => {
  const whom = pc.getByLabel("For whom");
  for (const [page, code] of [
    ["tv-apps", "Code on the TV"],
    ["phone", "enter the code"],
  ] as const) {
    await go(pc, `#/settings/${page}`);
    await whom.getByRole("option", { name: "Mia" }).waitFor({ state: "attached" });
    await pc.getByLabel(code).fill("ABCDEF");
    await button(pc, "Approve").click();
    await says(pc, "Choose for whom it is.");
  }
  assert.equal(await button(pc, "Show a QR code").getAttribute("aria-disabled"), "true");
  await whom.selectOption({ label: "Mia" });
  await says(pc, "Sees only Films");
  await whom.selectOption({ label: "Me" });
  await says(pc, "has your rights");
  await inspect(pc, "for-whom");
});

test("a tab that is left open does not pass its queue to the next person", async () => {
  const first = await signIn(await open(await invite(pc, "Me")), "Laptop");
  await find(first, "Kapitel 10");
  await plays(first);
  await button(first, "Pause").click();
  await button(pc, "Revoke Laptop").waitFor();
  assert.equal(await pc.getByLabel("For whom").inputValue(), "", "the next code is nobody's yet");
  const invitation = await invite(pc, "Ben");
  const second = await first.context().newPage();
  await second.goto(invitation);
  await says(second, "This browser is signed in already.");
  await go(second, "#/settings");
  // The first tab is asleep, as on a phone, so it does not notice that its login ends.
  await first.evaluate(
    () => void Object.defineProperty(document, "hidden", { value: true, configurable: true }),
  );
  await first.route("**/api/**", (route) => route.abort());
  await button(second, "Sign out").click();
  await confirm(second, "Sign out");
  await heading(second, "Sign in to Hearth");
  await second.goto(invitation);
  await signIn(second, "Laptop");
  await first.unroute("**/api/**");
  const reloaded = first.waitForEvent("load");
  await first.evaluate(() => {
    Reflect.deleteProperty(document, "hidden");
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await reloaded;
  await go(first, "#/");
  await says(first, "Signed in as Ben");
  assert.equal(await first.getByRole("region", { name: "Player" }).count(), 0);
  assert.deepEqual(await viewOf(second, "queue"), []);
  await go(second, "#/settings");
  await button(second, "Sign out").click();
  await confirm(second, "Sign out");
  await heading(second, "Sign in to Hearth");
  await first.context().close();
});

test("a login is revoked first, and then the app asks about what it has created", async () => {
  const lost = await signIn(await open(await invite(pc, "Me"), phone), "Lost phone");
  const other = await open(site.url);
  await other.getByLabel("Name of this device").fill("Television");
  await button(other, "Show a code").click();
  await go(lost, "#/settings/phone");
  await lost.getByLabel("For whom").selectOption({ label: "Ben" });
  await lost.getByLabel("enter the code").fill(await other.getByTestId("code").innerText());
  await button(lost, "Approve").click();
  await says(other, "Signed in as Ben");
  await go(lost, "#/settings/apps");
  await lost.getByLabel("Name of the app or phone").fill("Car");
  await lost.getByLabel("For whom").selectOption({ label: "Mia" });
  await button(lost, "Create password").click();
  await valueOf(lost, "Password");
  await lost.keyboard.press("Escape");
  await says(lost, /For Mia · .* User/);
  await inspect(lost, "person-apps");
  await find(lost, "First Light");
  await choose(lost, "First Light", "Share a link");
  await button(lost, "Create link").click();
  const link = await valueOf(lost, "Link");
  await button(pc, "Revoke Lost phone").click();
  await confirm(pc, "Revoke");
  await button(pc, "Keep them").waitFor();
  await lost.reload();
  await says(lost, "its login was revoked");
  const named = pc.getByRole("dialog").locator(".entries .title");
  assert.deepEqual(await named.allTextContents(), ["Television", "First Light", "Car"]);
  assert.equal(await pc.locator("dialog .primary, dialog button:focus").count(), 0);
  await inspect(pc, "revoke-created");
  await confirm(pc, "Revoke these too, as for a lost phone");
  await says(pc, "Lost phone and all that it created are revoked.");
  await other.reload();
  await says(other, "its login was revoked");
  await other.goto(link);
  await heading(other, "This link does not work");
  assert.deepEqual((await ask<{ appPasswords: [] }>(pc, `${home}/app-passwords`)).appPasswords, []);
  await Promise.all([lost, other].map((page) => page.context().close()));
});

test("removing a person signs their phone out", async () => {
  await ask(mia, `${home}/playlists`, "POST", { name: "Mine" });
  await go(pc, "#/settings/persons");
  await button(pc, "Remove Mia").click();
  await confirm(pc, "Remove");
  await says(pc, "Mia is removed.");
  await mia.reload();
  await says(mia, "its login was revoked");
  await mia.context().close();
});

test("a removed person's data goes only to somebody who is said to be the same", async () => {
  const addMia = async (answer: string) => {
    await button(pc, "Add a person").click();
    await pc.getByLabel("Name", { exact: true }).fill("Mia");
    await pc.getByLabel("They see everything").check();
    await confirm(pc, "Add");
    await says(pc, "Is this the same Mia?");
    await inspect(pc, "person-same");
    await button(pc, answer).click();
    const page = await signIn(await open(await valueOf(pc, "Sign-in link"), phone), "Phone");
    const names = (await viewOf(page, "playlists")).map(({ title }) => title);
    await page.context().close();
    await button(pc, "Remove Mia").click();
    await confirm(pc, "Remove");
    await button(pc, "Remove Mia").waitFor({ state: "hidden" });
    return names;
  };
  assert.deepEqual(await addMia("Yes, give them back"), ["Mine"]);
  assert.deepEqual(await addMia("No, erase them"), []);
});

test("with a full disk the music plays on, says so once, and saves its queue later", async () => {
  const filler = join(site.data, "filler");
  const refused = () => pc.waitForResponse((answer) => answer.status() === 507);
  await find(pc, "First Light");
  const { bavail, bsize } = statfsSync(site.data);
  writeFileSync(filler, Buffer.alloc(bavail * bsize - 2 ** 20));
  const mark = `${home}/items/${(await viewOf(pc, "films"))[0]?.id}/favourite`;
  await until(
    "the home refuses changes",
    async () => (await ask<Problem>(pc, mark, "DELETE")).code === "disk_full",
  );
  await button(pc, "Play").click();
  await says(pc, /queue could not be saved.* disk is full/);
  await inspect(pc, "disk-full");
  await button(pc, "Dismiss").click();
  await Promise.all([refused(), button(pc, "Next").click()]);
  await plays(pc, 1);
  assert.equal(await pc.locator(".notice").count(), 0);
  await choose(pc, noon, "Add to favourites");
  await says(pc, /^The home's disk is full, so nothing was changed/);
  await Promise.all([refused(), button(pc, "Pause").click()]);
  rmSync(filler);
  await until("the queue is saved", async () => (await viewOf(pc, "queue"))[0]?.title === "Dawn");
});
