// One player for this device and a screen. tests/system/web/page_outputs_test.py has the library.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { button, find, go, heading, inspect, logIn, open } from "./browser";
import { playback, plays, says, site, until } from "./browser";
import { longTest } from "./suite";

const page = await logIn();
const tv = await open(new URL("/tv", site.login).href);
const bar = (on = page) => on.getByRole("region", { name: "Player" });
const player = (on = page) => on.getByRole("dialog", { name: "Now playing" });
const slider = (name: string) => bar().getByRole("slider", { name });
const openPlayer = (on = page) => button(bar(on), /^Open the player/).click();
const tvShows = (title: string) =>
  tv.locator(`#photo[alt="${title}"]`).waitFor({ state: "attached" });
const tvPlays = (seconds: number) => plays(tv, seconds, "#media");
const isSilent = async (on: Page, selector?: string) => !(await playback(on, selector)).isPlaying;

async function hasQueue(titles: string, on = page): Promise<void> {
  const shown = player(on).locator(".queue .row .title");
  await until(
    `the queue is ${titles}`,
    async () => (await shown.allTextContents()).join(" ") === titles,
  );
}

async function playOn(name: string, from = bar()): Promise<void> {
  await button(from, "Play on …").click();
  await button(page.getByRole("dialog", { name: "Play on" }), name).click();
}

async function choose(entry: string, choice: string, on = page): Promise<void> {
  await button(on, entry).click();
  await button(on.getByRole("dialog").last(), choice).click();
}

test("the space bar pauses a track that was clicked, and does not start it again", async () => {
  await find(page, "Harbour");
  await button(page.getByRole("main"), /^Anchor/).click();
  await plays(page);
  await slider("Position").fill("60");
  await plays(page, 60);
  await page.getByRole("main").locator(".row-main").first().focus();
  await page.keyboard.press("Space");
  await until("it pauses", () => isSilent(page));
  await slider("Position").focus();
  await page.keyboard.press("Space");
  assert.ok((await plays(page)).time >= 60);
});

test("a song moves to a screen at its place, and the bar drives it there", async () => {
  await tv.locator("#code").waitFor();
  await tv.keyboard.press("Enter");
  await playOn("Add a screen");
  await page.getByLabel("Code").fill(await tv.innerText("#code"));
  await button(page, "Add the screen").click();
  assert.ok((await tvPlays(0.1)).time >= 60);
  await until("this device is silent", () => isSilent(page));
  await button(bar(), "Playing on TV").waitFor();
  await inspect(page, "output-bar");
  await tv.keyboard.press("Enter");
  await button(bar(), "Paused on TV").waitFor();
  await button(bar(), "Resume").click();
  await slider("Position").fill("101");
  await tvPlays(101);
  await slider("Volume").fill("0.5");
  await until("it is quieter", () => tv.$eval("video", ({ volume }) => volume === 0.5));
  await openPlayer();
  await button(player(), "Lyrics").click();
  await player().locator("[aria-current]", { hasText: "Far out" }).waitFor();
  await button(player(), "Lyrics").click();
  await inspect(page, "output-player");
  await button(player(), "Play on …").click();
  await inspect(page, "output-chooser");
  await button(page, "Close").click();
  await button(player(), "Close the player").click();
});

test("the queue is edited while the screen plays on, and a reload shows it", async () => {
  await find(page, "Meadow");
  await choose("More for Meadow", "Add to queue");
  await says(page, "2 tracks added");
  await page.reload();
  await openPlayer();
  await hasQueue("Anchor Buoy Crane Daisy Elder");
  assert.equal(await page.evaluate(() => navigator.mediaSession.metadata?.title), "Anchor");
  await button(player(), "Move Elder").press("ArrowUp");
  await hasQueue("Anchor Buoy Crane Elder Daisy");
  for (const name of ["Shuffle the queue", "Repeat"]) await button(player(), name).click();
  const other = await logIn();
  await openPlayer(other);
  for (const name of ["Shuffle the queue", "Repeat"])
    await player(other).getByRole("button", { name, pressed: true }).waitFor();
  await button(player(other), "Shuffle the queue").click();
  await player().getByRole("button", { name: "Shuffle the queue", pressed: false }).waitFor();
  await hasQueue("Anchor Buoy Crane Elder Daisy");
  assert.ok((await tvPlays(0.1)).time >= 101);
  await other.context().close();
});

test("of two edits at once, the later is made again, or its person is told", async () => {
  const other = await logIn();
  await openPlayer(other);
  const race = async (mine: () => Promise<void>, theirs: string): Promise<void> => {
    let release = (): void => {};
    const held = new Promise<void>((settle) => (release = settle));
    await page.route("**/renderers/*/queue", (route) => held.then(() => route.continue()), {
      times: 1,
    });
    await mine();
    const saved = other.waitForResponse(
      (answer) => answer.request().method() === "PUT" && answer.ok(),
    );
    await choose(`Move or remove ${theirs}`, "Remove from queue", other);
    await saved;
    release();
  };
  await race(() => choose("Move or remove Daisy", "Play next"), "Buoy");
  for (const on of [page, other]) await hasQueue("Anchor Daisy Crane Elder", on);
  await race(() => choose("Move or remove Elder", "Move up"), "Elder");
  await says(page, "Your change was not made. The queue was changed elsewhere.");
  await hasQueue("Anchor Daisy Crane");
  await button(page, "Dismiss").click();
  await other.context().close();
});

test("the sleep timer pauses either output, and the music comes back at its place", async () => {
  const sleepsBefore = async (title: string): Promise<void> => {
    await choose("Sleep timer", "End of this track");
    await player().getByRole("slider", { name: "Position" }).fill("238");
    await player().locator(".now-title", { hasText: title }).waitFor();
    await button(player(), "Resume").waitFor();
    await player().getByRole("button", { name: "Sleep timer", pressed: false }).waitFor();
  };
  await sleepsBefore("Daisy");
  await button(player(), "Resume").click();
  await tvShows("Daisy");
  await tvPlays(0.1);
  await player().getByRole("slider", { name: "Position" }).fill("30");
  await tvPlays(30);
  await choose("Sleep timer", "30 minutes");
  await playOn("This device", player());
  assert.ok((await plays(page)).time >= 30);
  await until("the screen is silent", () => isSilent(tv, "#media"));
  await hasQueue("Anchor Daisy Crane");
  await player().getByRole("button", { name: "Sleep timer", pressed: true }).waitFor();
  assert.deepEqual(await page.locator(".notice.failed").allInnerTexts(), []);
  await sleepsBefore("Crane");
  assert.ok(await isSilent(page));
});

/** Undo is offered for ten seconds, which a slow machine may miss, so the page presses it itself. */
async function undoes(told: string, change: () => Promise<void>): Promise<void> {
  const undone = page.waitForFunction(
    (text) => {
      const offer = document.querySelector<HTMLElement>(".notice .button");
      return offer?.previousSibling?.textContent === text && (offer.click(), true);
    },
    told,
    { polling: 50 },
  );
  await Promise.all([undone, change()]);
}

/** The message of an earlier command ends while the next `stop` is under way. */
async function endMessageDuringStop(): Promise<void> {
  const end = () => document.querySelector<HTMLElement>(".notice button:last-child")?.click();
  await page.route(
    "**/renderers/*/stop",
    (held) => page.evaluate(end).then(() => held.continue()),
    {
      times: 1,
    },
  );
}

test("a queue that was replaced or cleared comes back at its place, on either output", async () => {
  await button(player(), "Resume").click();
  await player().getByRole("slider", { name: "Position" }).fill("50");
  for (const output of ["TV", "This device"]) {
    const goesOn = async (): Promise<void> => {
      await button(bar(), /^Open the player.*Crane/).waitFor({ state: "attached" });
      await (output === "TV" ? tvPlays(50) : plays(page, 50));
      if (!(await player().isVisible())) await openPlayer();
      await hasQueue("Anchor Daisy Crane");
    };
    await playOn(output, player());
    await goesOn();
    await button(player(), "Close the player").click();
    await find(page, "Meadow");
    await undoes("The queue was replaced.", () => button(page.getByRole("main"), /^Elder/).click());
    await goesOn();
    for (const titles of ["Daisy Elder", "Anchor Daisy Crane"]) {
      await button(player(), "Bring back the last queue").click();
      await hasQueue(titles);
    }
    await goesOn();
    if (output === "TV") await endMessageDuringStop();
    await undoes("The queue was cleared.", () => button(player(), "Clear").click());
    await goesOn();
  }
  await button(player(), "Pause").click();
});

test("several tracks of the queue are removed at once", async () => {
  await button(player(), "Select").click();
  for (const name of ["Anchor", "Daisy"]) await player().getByRole("checkbox", { name }).click();
  await inspect(page, "queue-selection");
  await button(player(), "Remove from queue").click();
  await hasQueue("Crane");
  await button(player(), "Close the player").click();
});

// A song moves both ways above, and a clip plays on the screen below.
longTest("a film moves to the screen, where every Play then goes, and back", async () => {
  await go(page, "#/series");
  await page.getByRole("link", { name: /Tide Tables/ }).click();
  await page.getByRole("link", { name: "Play S1 E1" }).click();
  await plays(page, 0.1, "video");
  await page.locator(".watch").getByRole("slider", { name: "Position" }).fill("40");
  await plays(page, 40, "video");
  await page.mouse.move(200, 200);
  await playOn("TV", page.locator(".watch"));
  await heading(page, "Tide Tables");
  assert.ok((await tvPlays(0.1)).time >= 40);
  await button(bar(), "Sound and subtitles").click();
  await page.getByRole("radio", { name: "English" }).check();
  await tv.locator("track").waitFor({ state: "attached" });
  await button(page, "Close").click();
  await page.getByRole("link", { name: /Episode 3/ }).click();
  await tvShows("Episode 3");
  await tvPlays(0.1);
  await slider("Position").fill("50");
  await tvPlays(50);
  await openPlayer();
  await inspect(page, "output-film");
  await playOn("This device", player());
  await heading(page, "Episode 3");
  assert.ok((await plays(page, 0.1, "video")).time >= 50);
  await page.goBack();
});

test("a folder of photos plays on the screen, and the old address leads to the start", async () => {
  await find(page, "Holiday");
  await choose("More for Holiday", "Play on …");
  await button(page.getByRole("dialog"), "TV").click();
  await button(bar(), /^Open the player.*IMG_000/).waitFor();
  await go(page, "#/renderer/current");
  await page.waitForURL(/#\/$/);
});

test("a slide show says that it is on the screen, and goes on when it is taken back", async () => {
  await find(page, "Holiday");
  await button(page, "Slide show").click();
  await says(page, "The slide show has started on TV.");
  await openPlayer();
  await playOn("This device", player());
  await button(page, "Pause the slide show").click();
  await button(page, "Close").click();
  await find(page, "Holiday");
  await choose("More for Holiday", "Play on …");
  await button(page.getByRole("dialog"), "TV").click();
  await button(bar(), /^Open the player.*IMG_000/).waitFor();
});

test("what the TV has stopped is not called paused, and can be resumed", async () => {
  await button(bar(), "Playing on TV").waitFor();
  await tv.evaluate(() => dispatchEvent(new KeyboardEvent("keydown", { keyCode: 413 })));
  await button(bar(), "Connected to TV").waitFor();
  await button(bar(), "Resume").click();
  await button(bar(), "Playing on TV").waitFor();
});

test("a queue that the TV has stopped is replaced without a notice", async () => {
  await tv.evaluate(() => dispatchEvent(new KeyboardEvent("keydown", { keyCode: 413 })));
  await button(bar(), "Connected to TV").waitFor();
  // As on a phone that has not started this queue.
  await page.evaluate(() => localStorage.removeItem("started-queue"));
  await find(page, "Meadow");
  await button(page.getByRole("main"), "Play").click();
  await openPlayer();
  await button(player(), "Bring back the last queue").waitFor();
  await hasQueue("Daisy Elder");
  await button(player(), "Pause").waitFor();
  assert.equal(await page.getByText("The queue was replaced.").count(), 0);
  await button(player(), "Close the player").click();
});

test("a phone that has missed a start adds to that queue, and does not replace it", async () => {
  const other = await logIn();
  await bar(other).waitFor();
  await find(other, "Meadow");
  await openPlayer();
  await button(player(), "Clear").click();
  await button(other, "Connected to TV").waitFor();
  await find(page, "Harbour");
  // Its next long poll is never answered, as on a connection that a sleep has broken.
  await other.route("**/renderers/*?after=0", () => {}, { times: 1 });
  await other.evaluate(() => dispatchEvent(new Event("online")));
  await button(page.getByRole("main"), "Play").click();
  await tvShows("Anchor");
  await choose("More for Meadow", "Add to queue", other);
  await openPlayer();
  await hasQueue("Anchor Buoy Crane Daisy Elder");
  await button(player(), "Close the player").click();
  await other.context().close();
});

test("of two phones that add to an empty queue at once, neither is lost", async () => {
  const other = await logIn();
  await bar(other).waitFor();
  await find(other, "Meadow");
  await openPlayer();
  await button(player(), "Clear").click();
  await button(other, "Connected to TV").waitFor();
  await find(page, "Harbour");
  let release = (): void => {};
  const held = new Promise<void>((settle) => (release = settle));
  await other.route("**/renderers/*/play", (route) => held.then(() => route.continue()), {
    times: 1,
  });
  const asked = other.waitForRequest("**/renderers/*/play");
  await choose("More for Meadow", "Add to queue", other);
  await asked;
  await choose("More for Harbour", "Add to queue");
  await says(page, "3 tracks added");
  release();
  await openPlayer();
  await hasQueue("Anchor Buoy Crane Daisy Elder");
  await button(player(), "Close the player").click();
  await other.context().close();
});

test("a second tab follows the choice of the first", async () => {
  const first = await logIn();
  await button(bar(first), /on TV$/).waitFor();
  const second = await first.context().newPage();
  await second.goto(first.url());
  await button(bar(second), /on TV$/).waitFor();
  const choice = await first.evaluate(() => localStorage.getItem("output") ?? "");
  await first.evaluate(() => localStorage.setItem("output", "here"));
  await button(bar(second), /on TV$/).waitFor({ state: "detached" });
  await first.evaluate((chosen) => localStorage.setItem("output", chosen), choice);
  await button(bar(second), /on TV$/).waitFor();
  await first.context().close();
});

test("a clip that is swiped to waits to be played on the chosen screen", async () => {
  await find(page, "Outing");
  await button(page.getByRole("main"), /^IMG_2023/).click();
  await button(page, "Next photo").click();
  await button(page, "Play on TV").click();
  await tvPlays(0.1);
  assert.equal(await page.locator(".viewer video").count(), 0);
  await button(page, "Close").click();
});

test("a screen names a book's chapter, and its keys go by chapter", async () => {
  await find(page, "Voyage");
  await button(page.getByRole("main"), "Play").click();
  await tvShows("Voyage");
  await tvPlays(0.1);
  await says(tv, "The Harbour");
  await tv.keyboard.press("ArrowRight");
  await says(tv, "Open Water");
});

test("a screen that vanishes is shown as gone, and this device goes on from its place", async () => {
  await find(page, "Meadow");
  await button(page.getByRole("main"), "Play").click();
  await tvShows("Daisy");
  await tvPlays(0.1);
  await slider("Position").fill("90");
  await tvPlays(92);
  await tv.close();
  await button(bar(), "TV is gone").waitFor();
  await inspect(page, "output-gone");
  await button(bar(), "Continue here").click();
  const { time } = await plays(page);
  assert.ok(time >= 90 && time < 120, `${time}`);
  await openPlayer();
  await hasQueue("Daisy Elder");
});

test("after three episodes that nobody has touched, the fourth waits for an answer", async () => {
  const watcher = await logIn();
  await watcher.clock.install();
  await go(watcher, "#/series");
  await watcher.getByRole("link", { name: /Tide Tables/ }).click();
  await watcher.getByRole("link", { name: /Episode 1/ }).click();
  for (const episode of ["Episode 1", "Episode 2", "Episode 3"]) {
    await until(`${episode} begins`, async () => {
      await watcher.clock.runFor(1000);
      return watcher.locator(".watch h1", { hasText: episode }).isVisible();
    });
    await plays(watcher, 0.1, "video");
    await watcher.$eval("video", (film) => (film.currentTime = film.duration - 0.5));
  }
  await says(watcher, "Are you still watching?");
  assert.equal(await watcher.getByRole("timer").count(), 0);
  await button(watcher, "Next episode").click();
  await heading(watcher, "Episode 4");
  await plays(watcher, 0.1, "video");
  await watcher.context().close();
});
