// The start screen, undo, books and photo albums, and the recorded layout of the main screens.

import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import type { Homes, Item, Page as Listed } from "../src/api/types";
import {
  ask,
  button,
  desktop,
  go,
  inspect,
  open,
  playback,
  plays,
  says,
  screenshot,
  site,
  until,
} from "./browser";
import { checkLayout, layoutChanges } from "./layout";
import { isLong, longTest } from "./suite";
import { Tour } from "./tour";
import { checkTvLayouts } from "./tv_layouts";

const upright = { width: 412, height: 915 };
const sideways = { width: 915, height: 412 };

const page = await Tour.install(await open("about:blank", upright));
await page.goto(site.login);
await button(page, "Sign in").click();
await page.getByRole("navigation", { name: "Main" }).waitFor();
const tv = await open("about:blank");
const main = page.getByRole("main");
const tour = new Tour(page, { kinds: new Map() });
const home = `homes/${(await ask<Homes>(page, "homes")).homes[0]?.id}`;

const view = async (name: string) => (await ask<Listed>(page, `${home}/views/${name}`)).items;
const titlesIn = async (name: string) => (await view(name)).map(({ title }) => title);
const namedViews = ["albums", "tracks", "films", "series", "episodes"];
const items = (await Promise.all(namedViews.map(view))).flat();
const idOf = (name: string) => items.find(({ title }) => title === name)?.id ?? assert.fail(name);
const visit = (hash: string) => tour.follow({ hash, labels: [] });
const pageOf = (title: string) => `#/item/${idOf(title)}`;
const play = (title: string) => ask(page, `${home}/items/${idOf(title)}/plays`, "POST");
const queue = (titles: string[], list?: string) =>
  ask(page, `${home}/queue${list ? `?list=${idOf(list)}` : ""}`, "PUT", {
    items: titles.map(idOf),
  });

for (const title of ["Episode 1", "Episode 1", "Anchor", "Daisy", "Fern"]) await play(title);
for (const title of ["Salt", "Voyage, read aloud", "Episode 2"])
  await ask(page, `${home}/items/${idOf(title)}/position`, "PUT", { positionMs: 120_000 });
await queue(["Daisy"], "Meadow");
await queue(["Anchor", "Buoy"], "Harbour");
await page.reload();
await button(page, /^Open the player/).waitFor();

/** The offer lasts only seconds, so the page itself keeps hold of it. Returns what takes it. */
async function offerOfUndo(act: () => Promise<unknown>): Promise<() => Promise<void>> {
  await page.locator(".notice .icon-button").evaluateAll((all: HTMLElement[]) => all[0]?.click());
  const offered = page.waitForFunction(() =>
    document.querySelector<HTMLElement>(".notice .button"),
  );
  await act();
  const undo = await offered;
  return () => undo.evaluate((one) => one?.click());
}

test("a phone's first screen has the unfinished works with the time left, and music", async () => {
  await visit("#/");
  const entries = main.locator(".continue li");
  const latestFirst = ["Tides", "Voyage", "Salt", "Harbour", "Meadow"];
  assert.deepEqual(await entries.locator(".title").allInnerTexts(), latestFirst);
  assert.equal(await entries.getByText("8 min left").count(), 3);
  assert.ok(((await entries.last().boundingBox())?.y ?? Infinity) < 400);
  await inspect(page, "start");
});

test("an album's tile is removed without any loss, and returns when it is started", async () => {
  const before = await view("history");
  await tour.follow({ hash: "#/", labels: ["More for Meadow", "Remove from the start screen"] });
  await main.locator(".recent-music").getByText("Meadow").waitFor({ state: "detached" });
  assert.deepEqual(await view("history"), before);
  await queue(["Daisy"], "Meadow");
  await queue(["Anchor", "Buoy"], "Harbour");
  await page.reload();
  await main.locator(".recent-music").getByText("Meadow").waitFor();
});

test("the main screens have their recorded layouts", async () => {
  const screens = {
    start: "#/",
    music: "#/music",
    films: "#/films",
    photos: "#/photos",
    album: pageOf("Harbour"),
    book: pageOf("Voyage"),
    film: pageOf("Salt"),
    series: pageOf("Tides"),
  };
  for (const size of [upright, desktop, sideways]) {
    await page.setViewportSize(size);
    for (const [name, hash] of Object.entries(screens)) {
      await visit(hash);
      await checkLayout(page, name);
      await screenshot(page, `layout-${name}`);
    }
    await tour.call("readQueue");
    await checkLayout(page, "player");
    await screenshot(page, "layout-player");
  }
});

test("a doubled Pause button is noticed", async () => {
  const toggle = page.locator(".now .toggle");
  const { y, height } = (await toggle.boundingBox()) ?? assert.fail();
  assert.deepEqual([height, y + height <= sideways.height], [64, true]);
  await toggle.evaluate(({ style }) => (style.width = style.height = "128px"));
  assert.match((await layoutChanges(page, "player")).join(), /64 64 .* 128 128 /);
  await page.setViewportSize(upright);
});

test("the household's TV has its recorded layouts", () => checkTvLayouts(page));

test("a tick on a series or a begun film is undone exactly", async () => {
  const progressOf = ({ playCount, playedAt, positionMs }: Item) => [
    playCount,
    playedAt,
    positionMs,
  ];
  const progress = async () =>
    JSON.stringify([...(await view("episodes")), ...(await view("films"))].map(progressOf));
  const before = await progress();
  for (const title of ["Tides", "Salt"]) {
    await visit(pageOf(title));
    const undo = await offerOfUndo(() => button(main, "Watched").click());
    assert.notEqual(await progress(), before);
    await undo();
    await until("the marks are back", async () => (await progress()) === before);
  }
  // After a second tap, Ctrl+Z undoes both.
  await visit(pageOf("Tides"));
  for (const mark of ["watched", "unwatched"]) {
    await button(main, "Watched").click();
    await says(page, `is marked as ${mark}`);
    await tour.call("look");
  }
  await button(page, "Undo").focus();
  const pastTheOfferMs = 11_000; // The offer waits while it has the focus.
  if (isLong) await page.waitForTimeout(pastTheOfferMs);
  await page.keyboard.press("Control+z");
  await until("the marks are back", async () => (await progress()) === before);
});

test("a film that was started over returns to its place", async () => {
  await visit(pageOf("Salt"));
  const undo = await offerOfUndo(() => main.getByRole("link", { name: "Start over" }).click());
  await plays(page, 0.1, "video");
  await undo();
  await plays(page, 120, "video");
});

test("the lists of music have no books or films, unless the API is asked as before", async () => {
  assert.deepEqual(await titlesIn("albums"), ["Harbour", "Meadow", "Voyage", "Wood"]);
  for (const [list, titles] of Object.entries({
    albums: "Harbour,Meadow,Wood",
    artists: "Ann",
  })) {
    await visit(`#/${list}`);
    assert.equal((await main.locator(".title").allInnerTexts()).join(), titles);
  }
  await play("Buoy");
  assert.equal((await titlesIn("history?music=true"))[0], "Buoy");
});

test("an album's button pauses and resumes it, and another album needs no notice", async () => {
  await visit(pageOf("Meadow"));
  await button(main, /^Elder/).click();
  await plays(page);
  // The album before came from another device.
  assert.deepEqual((await tour.call("look")).notices, []);
  await button(main, "Pause: Meadow").click();
  await until("it has paused", async () => !(await playback(page)).isPlaying);
  await button(main, "Continue").click();
  await plays(page);
  await button(page, /^Open the player.*Elder/).waitFor();
  const shown = await tour.follow({ hash: pageOf("Wood"), labels: ["Play"] });
  assert.deepEqual(shown?.notices, []);
});

test("an edited queue that another device replaces can be brought back", async () => {
  await tour.follow({
    hash: pageOf("Harbour"),
    labels: ["More for Buoy", "Add to queue", "Pause"],
  });
  await until("it is saved", async () => (await titlesIn("queue")).join() === "Fern,Buoy");
  // After a reload, no save of this page is on its way.
  await page.reload();
  await button(page, /^Open the player.*Fern/).waitFor();
  await tour.call("look");
  const undo = await offerOfUndo(() => queue(["Daisy"]));
  await undo();
  await until("it is back", async () => (await titlesIn("queue")).join() === "Fern,Buoy");
});

test("entries that were removed from the queue return to their places", async () => {
  await tour.call("readQueue");
  const queued = async () => (await page.locator(".queue .title").allInnerTexts()).join();
  for (const title of ["Buoy", "Fern"]) {
    await tour.press(`Move or remove ${title}`);
    const undo = await offerOfUndo(() => tour.press("Remove from queue"));
    assert.doesNotMatch(await queued(), new RegExp(title));
    await undo();
    await until("it is back", async () => (await queued()) === "Fern,Buoy");
  }
});

test("removed favourites return with their dates", async () => {
  for (const [at, title] of ["Fern", "Buoy", "Daisy"].entries()) {
    const favouriteAt = `202${at}-01-01T00:00:00Z`;
    await ask(page, `${home}/items/${idOf(title)}/favourite`, "PUT", { favouriteAt });
  }
  const years = async () =>
    (await view("favourites")).map((one) => one.favouriteAt?.slice(0, 4)).join();
  await tour.follow({ hash: "#/favourites", labels: ["Select", "Select all"] });
  const undo = await offerOfUndo(() => button(main, "Remove").click());
  assert.equal(await years(), "");
  await undo();
  await until("they are back", async () => (await years()) === "2022,2021,2020");
});

test("a book lists its chapters, and a jump to one can be undone", async () => {
  await visit(pageOf("Voyage"));
  await says(page, "8 min left");
  await inspect(page, "book");
  const undo = await offerOfUndo(() => main.locator(".chapters button").first().click());
  assert.ok((await plays(page)).time < 120);
  await undo();
  await plays(page, 120);
});

test("a book that was marked as finished gets its place back from the history", async () => {
  await button(page.locator(".player-bar"), "Pause").click(); // Playing on would begin it again.
  await tour.follow({ hash: pageOf("Voyage"), labels: ["More for Voyage", "Mark as finished"] });
  await says(page, "You have finished this book.");
  await visit("#/");
  await main.getByRole("link", { name: "History" }).click();
  await main.getByRole("heading", { name: "Today" }).waitFor();
  await inspect(page, "history");
  await button(main, "More for Voyage").click();
  await button(page.getByRole("dialog"), /^Undo “Finished” and go back to 2:/).click();
  await until("it is begun", async () => (await titlesIn("resume")).includes("Voyage, read aloud"));
});

test("a row of the history is removed, and then all, and the places stay", async () => {
  await tour.follow({ hash: "#/undo", labels: ["More for Salt", "Remove from history"] });
  await button(main, "More for Salt").waitFor({ state: "detached" });
  await button(main, "Clear history").click();
  await button(page.getByRole("dialog"), "Clear history").click();
  await says(page, "What you play or mark will appear here.");
  assert.ok((await titlesIn("resume")).includes("Salt"));
  await visit("#/").then(async () => assert.doesNotMatch(await main.innerText(), /Recent m|Fern/));
});

test("cast music comes from URLs that need no login, also after the first song", async () => {
  // No receiver is here, so the browser's list is replaced by one that accepts.
  await page.evaluate(() => void (RemotePlayback.prototype.prompt = () => Promise.resolve()));
  await tour.follow({ hash: pageOf("Harbour"), labels: ["Play"] });
  await tour.call("readQueue");
  await button(page.getByRole("dialog"), "Play on …").click();
  await button(page, "Chromecast or AirPlay").click();
  for (const title of ["Anchor", "Buoy"]) {
    await button(page.locator(".queue"), new RegExp(`^${title}`)).click();
    const isCast = new RegExp(`/cast/media/.*${idOf(title)}`);
    await until(`${title} is cast`, async () => isCast.test((await playback(page)).source));
    const answer = await fetch((await plays(page)).source);
    assert.equal(answer.status, 200);
    await answer.body?.cancel();
  }
  await tour.press("Pause");
});

test("eight taps make a link to five photos, whose guest gets no others", async () => {
  const five = [1, 2, 3, 5, 7].map((number) => `IMG_${number}`);
  await visit("#/photos");
  await button(main, "Select").click();
  for (const name of five) await main.getByRole("checkbox", { name }).click();
  await inspect(page, "photo-selection");
  await button(main, "Share a link").click();
  await says(page, "This link will work only in the home's network");
  await button(page, "Create link").click();
  const link = await page.getByRole("textbox", { name: "Link" }).inputValue();
  const guest = await open(link);
  await button(guest, "Slide show").waitFor();
  await button(guest, "IMG_7").waitFor();
  assert.deepEqual(
    await guest.locator(".tile").evaluateAll((all) => all.map((one) => one.ariaLabel)),
    five,
  );
  await guest.context().close();
  for (const { id, title } of await view("photos")) {
    const { status } = await fetch(`${link.replace("/s/", "/api/v1/shared/")}/items/${id}`);
    assert.equal(status, five.includes(title) ? 200 : 404, title);
  }
});

test("a day becomes an album, which is among the photos and not among the playlists", async () => {
  await tour.follow({ hash: "#/photos", labels: ["Select", "IMG_2", "Whole day", "Add to album"] });
  await page.getByLabel("Name of a new album").fill("Beach");
  await button(page, "Create album").click();
  await main.getByRole("link", { name: "Albums" }).click();
  await inspect(page, "photo-albums");
  await main.getByRole("link", { name: /^Beach.*3 photos/ }).click();
  await button(main, "Select").click();
  await main.getByRole("checkbox", { name: "IMG_2" }).click();
  const undo = await offerOfUndo(() => button(main, "Remove").click());
  await says(page, "2 photos");
  await undo();
  await says(page, "3 photos");
  await go(page, "#/playlists");
  await says(page, "There is no playlist yet.");
});

const showsTiles = (numbers: string) =>
  until(`the tiles are ${numbers}`, async () => {
    const tiles = await main.locator(".tile").evaluateAll((all) => all.map((one) => one.ariaLabel));
    return tiles.map((name) => name?.slice(-1) ?? "?").join("") === numbers;
  });
const beach = async () => (await view("playlists")).find(({ title }) => title === "Beach");
const openBeach = async () => visit(`#/item/${(await beach())?.id}`);
const dialog = page.getByRole("dialog").last();

test("an album is in order of time, also with a cover and further photos", async () => {
  await openBeach();
  await showsTiles("123");
  await button(main, "IMG_2").click();
  await button(dialog, "More for IMG_2").click();
  await button(dialog, "Use as cover").click();
  await showsTiles("213");
  const cover = (await view("photos")).find(({ title }) => title === "IMG_2");
  assert.ok((await beach())?.thumbnailUrl?.includes(cover?.id ?? "none"));
  const labels = ["Select", "IMG_6", "IMG_5", "IMG_3", "Add to album", "Beach"];
  const shown = await tour.follow({ hash: "#/photos", labels });
  assert.match(shown?.notices.join() ?? "", /1 photo was in the album already/);
  await openBeach();
  await showsTiles("21356");
});

test("an album is ordered by hand, and by time again", async () => {
  await button(main, "Select").click();
  for (const name of ["IMG_3", "IMG_6"]) await main.getByRole("checkbox", { name }).click();
  await button(main, "Move").click();
  await button(dialog, "Before IMG_1").waitFor();
  await inspect(page, "photo-move");
  await button(dialog, "Before IMG_1").click();
  await showsTiles("23615");
  await button(main, "More for Beach").click();
  const undo = await offerOfUndo(() => button(dialog, "Sort by time").click());
  await showsTiles("12356");
  await undo();
  await showsTiles("23615");
});

test("a playlist that was played leads the row of music", async () => {
  const items = ["Fern", "Daisy"].map(idOf);
  const { id } = await ask<Item>(page, `${home}/playlists`, "POST", { name: "Morning", items });
  await tour.follow({ hash: `#/item/${id}`, labels: ["Play"] });
  await until("it is saved", async () => (await titlesIn("continue")).includes("Morning"));
  await tour.follow({ hash: "#/", labels: ["Pause"] });
  assert.equal(await main.locator(".recent-music .title").first().innerText(), "Morning");
  await ask(page, `${home}/playlists/${id}`, "DELETE");
});

test("a photo's caption is its day, or else its folder", async () => {
  await visit("#/");
  await button(main, /IMG_7.*2 May 2021/).waitFor();
  await button(main, /Scan.*Shoebox/).waitFor();
});

test("the Photos tab leads to folders and favourites", async () => {
  await ask(page, `${home}/items/${(await view("photos"))[0]?.id}/favourite`, "PUT");
  await visit("#/photos/folders");
  assert.deepEqual(await main.locator(".title").allInnerTexts(), ["Portugal", "Shoebox"]);
  await inspect(page, "photo-folders");
  await main.getByRole("link", { name: "Favourites" }).click();
  await button(main, "IMG_7").waitFor();
});

async function rescan(): Promise<void> {
  await ask(page, `${home}/rescan`, "POST");
  // The app would ask by itself within 15 s.
  await page.evaluate(() => {
    const timer = setInterval(() => document.dispatchEvent(new Event("visibilitychange")), 300);
    addEventListener("hashchange", () => clearInterval(timer));
  });
}

test("a selection stays when a newer photo arrives", async () => {
  await tour.follow({ hash: "#/photos", labels: ["Select", "IMG_7", "IMG_5", "IMG_1"] });
  const scan = readFileSync(`${site.media}/Shoebox/Scan.jpg`);
  writeFileSync(`${site.media}/Shoebox/IMG_20220101.jpg`, Buffer.concat([scan, Buffer.alloc(8)]));
  await rescan();
  await main.getByRole("checkbox", { name: "IMG_20220101", checked: false }).waitFor();
  for (const name of ["IMG_7", "IMG_5", "IMG_1"])
    await main.getByRole("checkbox", { name, checked: true }).waitFor();
  await says(page, "3 selected");
});

test("a selection stays when its dialog is cancelled", async () => {
  for (const name of ["Add to album", "Download"]) {
    await button(main, name).click();
    await button(dialog, "Close").click();
    await says(page, "3 selected");
  }
});

test("an album with a deleted photo stays a grid", async () => {
  await openBeach();
  rmSync(`${site.media}/Portugal/IMG_6.jpg`);
  await rescan();
  await showsTiles("23?15");
  await inspect(page, "photo-missing");
  await button(main, "More for IMG_6").click();
  await button(dialog, "Remove from album").click();
  await showsTiles("2315");
});

test("the button of an artist who is playing pauses", async () => {
  await tour.follow({ hash: `#/item/${(await view("artists?music=1"))[0]?.id}`, labels: ["Play"] });
  await plays(page).then(() => button(main, "Pause: Ann").click());
  await button(main, "Continue").waitFor();
});

test("a song that a playlist has already is added with a word", async () => {
  const list = await ask<Item>(page, `${home}/playlists`, "POST", {
    name: "Car",
    items: [idOf("Anchor")],
  });
  for (const [title, again] of [
    ["Buoy", ""],
    ["Anchor", " 1 track is now in it more than once."],
  ]) {
    const labels = [`More for ${title}`, "Add to playlist", "Car"];
    const shown = await tour.follow({ hash: pageOf("Harbour"), labels });
    assert.equal(shown?.notices.join().replace(/\s*Undo$/, ""), `Added to “Car”.${again}`);
  }
  await ask(page, `${home}/playlists/${list.id}`, "DELETE");
});

test("a year that is typed in Arabic digits finds its film", async () => {
  await go(page, `#/search?q=${encodeURIComponent("٢٠١٠")}`);
  await main.getByRole("link", { name: /Salt/ }).first().waitFor();
});

test("a year in a rule can be typed in Arabic digits", async () => {
  await tour.follow({ hash: "#/playlists", labels: ["New playlist"] });
  await dialog.getByLabel(/^Smart playlist/).check();
  await dialog.getByLabel("Field").selectOption("year");
  await dialog.getByLabel("Value").pressSequentially("٢٠١٠");
  assert.equal(await dialog.getByLabel("Value").inputValue(), "2010");
  await page.keyboard.press("Escape");
});

test("a film that is sent again from an older page keeps the TV's later place", async () => {
  await tv.goto(new URL("/tv", site.login).href);
  await tv.locator("#code").waitFor();
  await tv.keyboard.press("Enter");
  await page.setViewportSize(desktop);
  await visit(pageOf("Salt"));
  await button(main, "More for Salt").click();
  await button(dialog, "Play on …").click();
  await button(page, "Add a screen").click();
  await page.getByLabel("Code").fill(await tv.innerText("#code"));
  await page.getByRole("textbox", { name: "Name" }).fill("Den");
  await button(page, "Add the screen").click();
  await plays(tv, 120, "#media");
  await page.getByRole("slider", { name: "Position" }).fill("400");
  const { source } = await plays(tv, 400, "#media");
  await tour.press("Pause");
  await main.getByRole("link", { name: /^Resume at/ }).click();
  assert.equal((await plays(tv, 401, "#media")).source, source, "it goes on without a new start");
  await go(page, `#/watch/${idOf("Salt")}?from=130`);
  await plays(page, 130, "video");
  await button(main, "Play on …").dispatchEvent("click");
  await button(dialog, "Den").click();
  await until("it is sent", async () => (await playback(tv, "#media")).source !== source);
  assert.ok((await plays(tv, 120, "#media")).time > 390);
});

longTest(
  "a film that was started over on a TV returns to the place that it had there",
  async () => {
    await visit(pageOf("Salt"));
    const undo = await offerOfUndo(() => main.getByRole("link", { name: "Start over" }).click());
    await until("it starts over", async () => (await playback(tv, "#media")).time < 120);
    await undo();
    assert.ok((await plays(tv, 120, "#media")).time > 390);
  },
);
