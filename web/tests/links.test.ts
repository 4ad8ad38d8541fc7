// The owner knows what a link gives, and decides about what it withholds.

import assert from "node:assert/strict";
import { appendFileSync, copyFileSync, mkdirSync, readFileSync, renameSync } from "node:fs";
import { test } from "node:test";
import type { Homes, Item, Link, Page as Items, Scan } from "../src/api/types";
import {
  ask,
  button,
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

const page = await logIn(phone);
const dialog = page.getByRole("dialog");
const home = `homes/${(await ask<Homes>(page, "homes")).homes[0]?.id}`;

async function rescan(): Promise<void> {
  const { run } = await ask<Scan>(page, `${home}/rescan`, "POST");
  await until(
    "the scan is over",
    async () => (await ask<Scan>(page, `${home}/scan`)).finished >= run,
  );
}

async function named(title: string): Promise<Item> {
  const { items } = await ask<Items>(page, `${home}/search?q=${title}`);
  return items.find((one) => one.title === title) ?? assert.fail(title);
}

async function choose({ id, title }: Item, choice: string): Promise<void> {
  await go(page, `#/item/${id}`);
  await heading(page, title);
  await button(page, `More for ${title}`).first().click();
  await button(dialog, choice).click();
}

async function createLink(): Promise<string> {
  await button(dialog, "Create link").click();
  const url = await dialog.getByRole("textbox", { name: "Link" }).inputValue();
  await page.keyboard.press("Escape");
  return url;
}

const asGuest = async <T>(link: string, path = "") =>
  (await (await fetch(link.replace("/s/", "/api/v1/shared/") + path)).json()) as T;
const given = async (link: string) =>
  (await asGuest<Items>(link, "/items")).items.filter(({ mediaUrl }) => mediaUrl);
const titlesOf = async (link: string) => (await given(link)).map(({ title }) => title);
const bytesOf = async (item?: Item) =>
  Buffer.from(await (await fetch(item?.mediaUrl ?? "")).arrayBuffer());

await rescan();
const [bay, scan] = [await named("Bay"), await named("Scan")];
const newAlbum = (name: string, ...photos: Item[]) =>
  ask<Item>(page, `${home}/playlists`, "POST", { name, items: photos.map(({ id }) => id) });
const hides = dialog.getByLabel("Hide where photos were taken");

test("a folder of photos goes out without its originals, unless the owner chooses them", async () => {
  const original = readFileSync(`${site.media}/Trip/Bay.jpg`);
  await choose(await named("Trip"), "Share a link");
  await says(page, "whatever is later added to its folders");
  assert.ok(await hides.isChecked());
  await inspect(page, "link-dialog");
  const rendered = await bytesOf((await given(await createLink()))[0]);
  assert.ok(rendered.length > 100 && !rendered.includes("Exif") && original.includes("Exif"));
  await choose(await named("Trip"), "Share a link");
  await hides.uncheck();
  await says(page, "Original photos and videos can carry the place");
  assert.deepEqual(await bytesOf((await given(await createLink()))[0]), original);
});

test("a guest plays a clip of such a link, and downloads its photos", async () => {
  const wish = { item: (await named("Trip")).id, originals: false };
  const guest = await open((await ask<Link>(page, `${home}/links`, "POST", wish)).url, phone);
  await button(guest, "More for Trip").click();
  await button(guest, "Download").click();
  await says(guest, "Cliff.jpg");
  await inspect(guest, "link-downloads");
  const [zip] = await Promise.all([
    guest.waitForEvent("download"),
    button(guest, "Download all files as ZIP").click(),
  ]);
  assert.ok(readFileSync(await zip.path()).includes("Trip/Cliff.jpg"));
  await go(guest, `#/watch/${(await named("Waves")).id}`);
  await plays(guest, 0.1, "video");
  await guest.context().close();
});

test("a link to a song neither offers that choice nor grows", async () => {
  await choose(await named("Dawn"), "Share a link");
  await button(dialog, "Create link").waitFor();
  assert.doesNotMatch(await dialog.innerText(), /photos|also gives/);
  await page.keyboard.press("Escape");
});

test("an album with a link says so, and what is added to it can be taken back", async () => {
  const album = await newAlbum("Holiday", bay);
  await newAlbum("Ours", bay);
  await choose(album, "Share a link");
  await says(page, "whatever you add to it later");
  const link = await createLink();
  await page.getByRole("link", { name: "Shared by a link" }).waitFor();
  await inspect(page, "linked-album");
  await choose(await named("Cliff"), "Add to album");
  await button(dialog, "Ours").waitFor();
  await inspect(page, "linked-album-choice");
  await button(dialog, "Holiday · Shared by a link").click();
  await says(page, "Added to “Holiday”, which is shared by a link.");
  await button(page, "Undo").click();
  await until("the photo is gone", async () => (await titlesOf(link)).join() === "Bay");
});

test("the start screen shows what a link withholds, and a tap allows only that", async () => {
  const { id } = await newAlbum("Papers", bay, scan);
  const { url } = await ask<Link>(page, `${home}/links`, "POST", { item: id, originals: true });
  const file = `${site.media}/Scans/Scan.jpg`;
  copyFileSync(`${site.media}/../Private.jpg`, file);
  await rescan();
  await go(page, "#/");
  await says(page, "Check the link to “Papers”");
  await says(page, "Scans/Scan.jpg");
  await page.locator("img.withheld").evaluate((image: HTMLImageElement) => image.decode());
  await inspect(page, "link-check");
  appendFileSync(file, "Another content, which the owner has not seen.");
  await rescan();
  const allow = await button(page, "Share all of it").elementHandle();
  await allow?.click();
  await says(page, "The files have changed again.");
  assert.deepEqual(await titlesOf(url), ["Bay"]);
  await allow?.waitForElementState("hidden");
  await button(page, "Share all of it").click();
  await page.getByText("Check the link to").waitFor({ state: "hidden" });
  assert.deepEqual(await bytesOf((await given(url))[1]), readFileSync(file));
});

test("only a link that may have photos is listed as hiding their place", async () => {
  const { albumId } = await named("Dawn");
  const { title } = await ask<Link>(page, `${home}/links`, "POST", { item: albumId });
  const asked = page.waitForResponse((answer) => answer.url().includes(`items/${albumId}?`));
  await go(page, "#/settings/links");
  await asked;
  const entry = (name: string) => page.getByRole("listitem").filter({ hasText: name });
  await entry("Holiday").getByText("Hides where photos were taken").waitFor();
  assert.doesNotMatch(await entry(title).innerText(), /Hides/);
});

const tiles = () => page.locator(".tile").evaluateAll((all) => all.map((one) => one.ariaLabel));
const viewed = dialog.locator(".viewer-bar .title");

test("a folder shows a Live Photo once, and the arrow keys outlast a tap on Live", async () => {
  await go(page, `#/item/${(await named("Trip")).id}`);
  await button(page, "IMG_1").click();
  assert.equal((await tiles()).filter((name) => name?.startsWith("IMG_1")).length, 1);
  await button(dialog, "Live").click();
  await page.keyboard.press("ArrowLeft");
  await viewed.getByText("Cliff").waitFor();
  await page.keyboard.press("ArrowLeft");
  await viewed.getByText("Bay").waitFor();
  await button(dialog, "Close").click();
});

test("a heart on the video of a Live Photo is among the favourite photos", async () => {
  const { items } = await ask<Items>(page, `${home}/items?parent=${(await named("Trip")).id}`);
  const motion = items.find(({ role }) => role === "motion");
  await ask(page, `${home}/items/${motion?.id}/favourite`, "PUT");
  await go(page, "#/photos/favourites");
  await button(page, /^IMG_1, Clip/).waitFor();
});

test("a folder of photos is listed with the name of its trip", async () => {
  mkdirSync(`${site.media}/Trip/Day 1`);
  renameSync(`${site.media}/Trip/Bay.jpg`, `${site.media}/Trip/Day 1/Bay.jpg`);
  await rescan();
  await go(page, "#/photos/folders");
  await page.getByRole("link", { name: /^Day 1.*Trip/ }).waitFor();
});
