import assert from "node:assert/strict";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import type { Page } from "playwright-core";
import {
  button,
  find,
  go,
  heading,
  inspect,
  logIn,
  open,
  order,
  plays,
  says,
  site,
  until,
} from "./browser";
import { longTest, sweep } from "./suite";

const page = await logIn({ width: 390, height: 800 });
const main = page.getByRole("main");
const selection = page.getByRole("group", { name: "Selection" });
const titles = () => main.locator(".virtual .title").allTextContents();
const startsWith = (wanted: string[]) =>
  until(`the list starts with ${wanted.join()}`, async () =>
    `${(await titles()).join()},`.startsWith(`${wanted.join()},`),
  );
const entries = (...numbers: number[]) => numbers.map((number) => `Entry ${number}`);
const handle = (number: number) => button(main, `Move Entry ${number}`);

async function middleOf(number: number): Promise<{ x: number; y: number }> {
  const box = await handle(number).boundingBox();
  assert.ok(box);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Runs `edit`, and waits until the home has the playlist in the order that is shown. */
async function saved(edit: () => Promise<unknown>, wanted: string[]): Promise<void> {
  const stored = page.waitForResponse(async (response) => {
    if (!response.url().includes("items?parent=")) return false;
    const { items } = (await response.json()) as { items: { title: string }[] };
    return wanted.every((title, at) => items[at]?.title === title);
  });
  await edit();
  await stored;
  await startsWith(wanted);
}

async function choicesOf(title: string): Promise<string[]> {
  await button(main, `More for ${title}`).click();
  await page.getByRole("dialog", { name: title }).waitFor();
  const choices = await page.locator("dialog .menu button").allTextContents();
  await page.keyboard.press("Escape");
  return choices;
}

test("with only music, the start screen has several shelves, and empty tabs help", async () => {
  await heading(page, "Home");
  for (const name of ["Recently added", "Artists", "Genres"])
    await main.getByRole("heading", { name }).waitFor();
  await inspect(page, "household-start");
  for (const name of ["Films", "Photos"]) {
    await page.getByRole("navigation", { name: "Main" }).getByRole("link", { name }).click();
    await heading(page, name);
    await main.getByRole("link", { name: "add a folder in Settings" }).waitFor();
  }
  await inspect(page, "household-empty");
  await page.getByRole("link", { name: "Music" }).click();
  await main.getByRole("link", { name: "Audiobooks" }).waitFor();
});

test("a shelf has its place again after going back", async () => {
  await go(page, "#/");
  await heading(page, "Home");
  const shelf = main.locator(".shelf ul").first();
  const place = () => shelf.evaluate((row) => row.scrollLeft);
  await shelf.getByRole("link").nth(6).scrollIntoViewIfNeeded();
  const left = await place();
  assert.ok(left > 400);
  await shelf.getByRole("link").nth(6).click();
  await button(main, "Play").waitFor();
  await page.goBack();
  await heading(page, "Home");
  assert.equal(await place(), left);
});

test("long titles are shown whole, and several tracks are played at once", async () => {
  await find(page, "Fifth");
  await says(page, "Classical, Romantic");
  await says(page, "IV. Allegro");
  const isCut = (all: Element[]) =>
    all.some((one) => one.scrollWidth > one.clientWidth || one.scrollHeight > one.clientHeight + 4);
  assert.equal(await main.locator(".row .title").evaluateAll(isCut), false);
  await button(main, "Select").click();
  await main.getByRole("checkbox", { name: "II. Andante" }).click();
  await main.getByRole("checkbox", { name: "IV. Allegro" }).press("Space");
  await says(page, "2 selected");
  await inspect(page, "household-selection");
  await button(selection, "Play").click();
  await plays(page);
  await page.getByRole("button", { name: "Open the player" }).click();
  await says(page, "1 of 2 tracks");
  assert.match((await page.locator(".queue .title").allTextContents()).join(), /Andante.*IV\./);
  await button(page.getByRole("dialog"), "Clear").click();
});

test("a selection reaches rows that were never on the screen", async () => {
  await go(page, "#/folders");
  await main.getByRole("link", { name: /^Music/ }).click();
  await main.getByRole("link", { name: /^Long/ }).click();
  await button(main, /^Entry 2\b/).click({ modifiers: ["Control"] });
  await main
    .getByRole("checkbox", { name: "Entry 4", exact: true })
    .click({ modifiers: ["Shift"] });
  await says(page, "3 selected");
  await button(selection, "Select all").click();
  await button(selection, "Add to playlist").click();
  await page.getByLabel("Name of a new playlist").fill("Drive");
  await button(page, "Create playlist").click();
  await says(page, "Added to “Drive”");
  await go(page, "#/playlists");
  await main.getByRole("link", { name: /^Drive.*130 tracks/ }).click();
  await startsWith(entries(1, 2, 3, 4));
});

test("a playlist is reordered by keys, by the mouse and by a finger", async () => {
  await handle(1).focus();
  await saved(
    async () => {
      for (const key of ["ArrowDown", "ArrowDown", "ArrowDown", "ArrowUp"])
        await page.keyboard.press(key);
    },
    entries(2, 3, 1, 4),
  );
  await says(page, "Entry 1 is now number 3 of 130.");
  assert.ok(await handle(1).evaluate((one) => one === document.activeElement));

  await saved(() => handle(4).dragTo(handle(2)), entries(4, 2, 3, 1));

  const tools = await page.context().newCDPSession(page);
  const [from, to] = [await middleOf(4), await middleOf(3)];
  await saved(
    async () => {
      await tools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [from] });
      await tools.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [to] });
      await main.locator(".drop-below").waitFor();
      await tools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    },
    entries(2, 3, 4, 1),
  );
  await tools.detach();
});

// It takes seconds to scroll that far.
longTest("a drag scrolls to the end of a long playlist, and Escape cancels one", async () => {
  const { x, y } = await middleOf(2);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x, y + 120);
  await main.locator(".drop-below").waitFor();
  await page.keyboard.press("Escape");
  await page.mouse.up();
  await startsWith(entries(2, 3, 4, 1));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x, 795);
  await main.locator(".drop-below", { hasText: "Entry 130" }).waitFor();
  const stored = page.waitForResponse("**/playlists/*/items?*");
  await page.mouse.up();
  await stored;
  await until("it is last", async () => (await titles()).slice(-2).join() === "Entry 130,Entry 2");
  await page.evaluate(() => scrollTo(0, 0));
  await startsWith(entries(3, 4, 1, 5));
});

test("several entries are removed, and an edit of a stale list is refused", async () => {
  const other = await logIn();
  await go(other, new URL(page.url()).hash);
  await button(other, "Move Entry 3").waitFor();
  // It must not notice the change by itself.
  await other.route(/&limit=1$/, () => {});
  await button(main, "Select").click();
  for (const name of entries(3, 1)) await main.getByRole("checkbox", { name, exact: true }).click();
  await inspect(page, "household-playlist-selection");
  // In the long command, the drag has taken Entry 2 to the end.
  const left = sweep(entries(2, 4, 5), entries(4, 5, 6));
  await saved(() => button(selection, "Remove").click(), left);
  await button(other, "Move Entry 3").press("ArrowDown");
  await says(other, "The playlist was changed elsewhere");
  await button(other, "Move Entry 3").waitFor({ state: "hidden" });
  await other.context().close();
});

test("films are filed without their article, and show no raw text", async () => {
  renameSync(site.later, `${site.media}/Later`);
  await go(page, "#/settings/library");
  const asked = page.waitForResponse(/\/rescan$/);
  await button(main, /^Scan/).first().click();
  await order("settle", ((await (await asked).json()) as { run: number }).run);
  await go(page, "#/films");
  await page.reload();
  await until(
    "both films are listed without a banner",
    async () => (await titles()).length === 2 && (await page.locator(".banner").count()) === 0,
  );
  await startsWith(["The Glass Orchard", "Salt"]);
  await main.getByRole("link", { name: /^Salt/ }).click();
  await says(page, "Drama, Mystery");
  await says(page, "Salt – Trailer");
});

test("a menu offers the queue only where there is music", async () => {
  await go(page, "#/folders");
  assert.ok((await choicesOf("Music")).includes("Play next"));
  await main.getByRole("link", { name: /^Later/ }).click();
  assert.ok((await choicesOf("Mixed")).includes("Play next"));
  for (const folder of ["Photos", "Films"]) {
    const choices = await choicesOf(folder);
    assert.ok(choices.includes("Download"), folder);
    assert.deepEqual(
      choices.filter((text) => /next|queue|playlist|mix/.test(text)),
      [],
      folder,
    );
  }
});

test("a month is found by its name, and a photo's details have its date and camera", async () => {
  await go(page, "#/search?q=August%202023");
  await main.getByRole("heading", { name: "August 2023" }).waitFor();
  assert.equal(await main.getByText("Snow").count(), 0);
  await inspect(page, "household-month-search");
  await main.getByRole("link", { name: "Show all: August 2023" }).click();
  await heading(page, "August 2023");
  await button(main, "1 Beach").click();
  await button(page, "More for 1 Beach").click();
  await button(page, "Details").click();
  const details = page.getByRole("dialog", { name: "Details of" });
  await details.getByText(/^1 August 2023.*09:30$/).waitFor();
  await details.getByText("Canon EOS R6", { exact: true }).waitFor();
});

/** Starts a slide show, hurries its photos, and waits until it has shown `wanted` and stopped. */
async function shows(shown: Page, wanted: string[]): Promise<void> {
  await shown.clock.install();
  await button(shown, "Slide show").click();
  const viewer = shown.getByRole("dialog", { name: "Photo viewer" });
  await button(viewer, "Pause the slide show").waitFor();
  // A poll could miss the short clip.
  const seen = await viewer.evaluateHandle((dialog) => {
    const all = new Set<string>();
    const note = () => {
      const title = dialog.querySelector(".title")?.textContent;
      if (title) all.add(title);
    };
    const changes = { subtree: true, childList: true, characterData: true };
    new MutationObserver(note).observe(dialog, changes);
    note();
    return all;
  });
  await until("the slide show has ended", async () => {
    if ((await viewer.locator("video").count()) === 0) await shown.clock.fastForward(4000);
    return button(viewer, "Start the slide show").isVisible();
  });
  assert.deepEqual(await seen.evaluate((all) => [...all]), wanted);
}

const holiday = ["1 Beach", "2 Waves", "3 Harbour"];

test("the photos and clips of a folder play as one slide show", async () => {
  await find(page, "Holiday");
  await heading(page, "Holiday");
  await shows(page, holiday);
  await inspect(page, "household-slide-show");
});

test("the timeline has a clip among its photos", async () => {
  await go(page, "#/photos");
  await button(page, "2 Waves, Clip, 0:02").waitFor();
});

test("a list keeps its order", async () => {
  await go(page, "#/films");
  await page.getByLabel("Order").selectOption("By year");
  await go(page, "#/albums");
  await heading(page, "Albums");
  assert.equal(await page.getByLabel("Order").inputValue(), "");
  await page.reload();
  await go(page, "#/films");
  await startsWith(["The Glass Orchard", "Salt"]);
  assert.equal(await page.getByLabel("Order").inputValue(), "-date");
});

test("an open list follows the library, and its rows stay where they are", async () => {
  await go(page, "#/tracks");
  await says(page, "Entry 1");
  await page.evaluate(() => scrollTo(0, 3000));
  const row = main.locator(".virtual li", { hasText: "Entry 50" });
  const [box, total] = [await row.boundingBox(), Number(await row.getAttribute("aria-setsize"))];
  const sound = readFileSync(`${site.media}/Music/Long/Entry 1.mp3`);
  for (const name of ["Air", "Aria"])
    writeFileSync(
      `${site.media}/Music/Long/${name}.mp3`,
      Buffer.concat([sound, Buffer.from(name)]),
    );
  await until("both are listed", async () => {
    // The app also looks by itself, every 15 seconds.
    await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
    return (await row.getAttribute("aria-setsize")) === `${total + 2}`;
  });
  await until("the rows have moved", async () => (await page.evaluate(() => scrollY)) === 3120);
  assert.deepEqual(await row.boundingBox(), box);

  const path = (title: string) => `${site.media}/Music/Long/${title}.mp3`;
  for (const [from, to] of [
    ["Entry 51", "Entry 51 (live)"],
    ["Entry 51 (live)", "Entry 51"],
  ] as const) {
    renameSync(path(from), path(to));
    await until("the title changes in its place", async () => {
      await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
      return (await titles()).includes(to);
    });
  }
});

longTest("a link and the timeline play as slide shows too", async () => {
  await find(page, "Holiday");
  await button(main, "More for Holiday").click();
  await button(page, "Share a link").click();
  await button(page, "Create link").click();
  const link = await page.getByRole("textbox", { name: "Link" }).inputValue();
  await shows(await open(link), holiday);
  const timeline = await logIn();
  await go(timeline, "#/photos");
  await button(timeline, "2 Waves, Clip, 0:02").waitFor();
  await shows(timeline, ["Snow", ...holiday]);
});

// outputs.test.ts plays photos and a clip on a screen, from their folders.
longTest("the timeline plays on a screen", async () => {
  const [phone, tv] = [await logIn(), await open(new URL("/tv", site.login).href)];
  await tv.locator("#code").waitFor();
  await tv.keyboard.press("Enter");
  await go(phone, "#/photos");
  await button(phone.getByRole("main"), "Play on …").click();
  await button(phone, "Add a screen").click();
  await phone.getByLabel("Code").fill(await tv.innerText("#code"));
  await button(phone, "Add the screen").click();
  await tv.locator('#photo[alt="Snow"]').waitFor();
  await button(phone, /^Open the player/).click();
  await phone.locator(".queue .row", { hasText: "Snow" }).waitFor();
  const queued = await phone.locator(".queue .row .title").allTextContents();
  assert.deepEqual(queued, ["Snow", ...holiday]);
  await button(phone, "Close the player").click();
  const ordered = phone.waitForResponse(/\/renderers\/.*\/play$/);
  await button(phone.getByRole("main"), /^2 Waves, Clip/).click();
  assert.ok((await ordered).ok());
  assert.equal(await phone.locator("video").count(), 0);
  await find(phone, "Holiday");
  await button(phone.getByRole("main"), "More for Holiday").click();
  await button(phone.getByRole("dialog"), "Play on …").click();
  await button(phone, "This device").click();
  await button(phone, "Pause the slide show").waitFor();
});
