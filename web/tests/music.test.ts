import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import {
  asHome,
  button,
  desktop,
  find,
  go,
  heading,
  inspect,
  logIn,
  playback,
  plays,
  saveData,
  says,
  until,
} from "./browser";

const page = await saveData(await logIn());
const main = page.getByRole("main");
const bar = page.getByRole("region", { name: "Player" });
const player = page.getByRole("dialog", { name: "Now playing" });
const audio = page.locator("audio[data-active]");
const openPlayer = () => bar.getByRole("button", { name: "Open the player" }).click();
const closePlayer = () => button(player, "Close the player").click();
const slider = (scope = bar) => scope.getByRole("slider", { name: "Position" });
const lockScreen = () => page.evaluate(() => navigator.mediaSession.metadata?.title);
const isOn = (title: string) => until(`${title} is on`, async () => (await lockScreen()) === title);
const queued = () => player.locator(".queue .title").allTextContents();
const isBufferedTo = (seconds: number) =>
  until(`${seconds} s are buffered`, () =>
    audio.evaluate(({ buffered }: HTMLAudioElement, s) => buffered.end(0) >= s, seconds),
  );

async function choose(title: string, choice: string): Promise<void> {
  await button(page, `More for ${title}`).last().click();
  await button(page, choice).click();
}

test("an album goes on in one element at its level, and follows a changed queue", async () => {
  await find(page, "Weather");
  await says(page, "Released 12 March 2001 · First released 1994 · Wren Records");
  await button(main, "Play").click();
  const { source } = await plays(page);
  await isBufferedTo(79);
  assert.equal((await audio.evaluate((one: HTMLAudioElement) => one.volume)).toFixed(2), "0.50");
  await openPlayer();
  await button(player, "Move or remove Rain").click();
  await button(page, "Remove from queue").click();
  await closePlayer();
  await isBufferedTo(100);
  await slider().fill("39.5");
  await isOn("Long Thaw");
  assert.equal((await plays(page, 40)).source, source);
  assert.ok(Number(await slider().inputValue()) < 30);
});

test("a joined track seeks beyond its buffer, also while the connection is lost", async () => {
  await page.route("**/media/**", (route) => route.abort());
  await slider().fill("300");
  await says(page, "Connection lost");
  await page.unroute("**/media/**");
  const { time, source } = await plays(page, 300.2);
  assert.ok(time < 340 && source.startsWith("blob:"), `${time} s of ${source}`);
});

test("the sleep timer pauses after a track to which the next is already joined", async () => {
  await find(page, "Weather");
  await button(main, "Play").click();
  await until("it has begun again", async () => (await plays(page)).time < 39);
  await isBufferedTo(79);
  await openPlayer();
  await button(player, "Sleep timer").click();
  await button(page, "End of this track").click();
  await slider(player).fill("39");
  await isOn("Rain");
  assert.equal((await playback(page)).isPlaying, false);
  await player.getByRole("button", { name: "Sleep timer", pressed: false }).waitFor();
  await closePlayer();
});

test("a track that cannot be split into frames plays from its URL", async () => {
  await page.route("**/media/**", (route) =>
    route.request().resourceType() === "fetch"
      ? route.fulfill({ ...asHome, body: "?" })
      : route.fallback(),
  );
  await find(page, "A Tune in the Rain");
  await isOn("A Tune in the Rain");
  assert.match((await plays(page)).source, /\.flac$/);
  await page.unroute("**/media/**");
});

test("the search groups by kind, and an exact title comes first", async () => {
  await go(page, "#/search?q=rain");
  await main.getByRole("heading", { name: "Films" }).waitFor();
  const groups = await main.getByRole("heading", { level: 2 }).allTextContents();
  assert.deepEqual(groups.slice(0, 3), ["Tracks", "Series", "Films"]);
  assert.equal(await main.locator(".title").first().textContent(), "Rain");
  await go(page, "#/search?q=wether");
  await main
    .getByRole("link", { name: /^Weather/ })
    .first()
    .waitFor();
});

test("timed lyrics follow the music, and a rating is kept at the home", async () => {
  await find(page, "Rain");
  await isOn("Rain");
  await openPlayer();
  await button(player, "Pause").click();
  await button(player, "4 stars").click();
  await player.getByRole("button", { name: "4 stars", pressed: true }).waitFor();
  await inspect(page, "music-player");
  await button(player, "Lyrics").click();
  await button(player, "All the doors are open").click();
  assert.equal(await slider(player).inputValue(), "6");
  await button(player, "Resume").click();
  await player.locator("[aria-current]", { hasText: "all the clocks" }).waitFor();
  await button(player, "Pause").click();
  await closePlayer();
  await go(page, "#/rated");
  await main.getByRole("button", { name: /^Rain.*4 stars/ }).waitFor();
});

test("the full player fits a phone on its side", async () => {
  await page.setViewportSize({ width: 844, height: 390 });
  await openPlayer();
  for (const name of ["Close the player", "Resume", "Repeat", "Rain, stay a little longer"]) {
    const box = await button(player, name).boundingBox();
    assert.ok(box && box.y >= 0 && box.y + box.height <= 390, name);
  }
  await closePlayer();
  await page.setViewportSize(desktop);
});

test("an album shows its discs, works and credits, and downloads as a ZIP", async () => {
  await find(page, "An Evening");
  await says(page, "II. Adagio");
  assert.deepEqual(await main.getByRole("heading", { level: 2 }).allTextContents(), [
    "Disc 1: Before",
    "Sonata in G Clara Stein",
    "Disc 2: After",
  ]);
  await inspect(page, "music-album");
  await choose("An Evening", "Download");
  const download = page.waitForEvent("download");
  await button(page, /^Download 3 files as ZIP/).click();
  assert.equal(readFileSync(await (await download).path(), "latin1").slice(0, 2), "PK");
  await page.keyboard.press("Escape");
  await choose("Encore", "Credits");
  await page.getByRole("dialog").getByRole("link", { name: "Clara Stein" }).click();
  await heading(page, "Clara Stein");
  await main.getByText("Composer", { exact: true }).waitFor();
});

test("album artists are listed apart, and an artist has top songs and an endless mix", async () => {
  await go(page, "#/artists");
  await says(page, "Town Orchestra");
  assert.equal(await main.getByText("Guest 1").count(), 0);
  await page.getByLabel("Show", { exact: true }).selectOption("artists");
  await says(page, "Guest 1");
  await main.getByRole("link", { name: /The Birches/ }).click();
  await main.getByRole("heading", { name: "Top songs" }).waitFor();
  await choose("Rain", "Similar songs");
  await says(page, "Encore");
  await button(main, "Mix").click();
  await plays(page);
  await openPlayer();
  for (let track = 1; track < 8; track += 1) {
    await until("the mix is filled", async () => (await queued()).length > track);
    await button(player, "Next").click();
  }
  assert.ok(!(await queued()).includes("The Voyage"));
  await closePlayer();
});

test("an audiobook has chapters, jumps and a speed, and continues", async () => {
  await go(page, "#/audiobooks");
  await main.getByRole("link", { name: /The Voyage/ }).click();
  await button(main, "Play").click();
  await isOn("The Harbour");
  await openPlayer();
  await player.getByLabel("Speed").selectOption("1.5");
  await button(player, "Next").click();
  await isOn("Open Water");
  await button(player, "Forward 30 seconds").click();
  assert.ok((await plays(page, 130)).time < 160);
  assert.equal(await audio.evaluate((one: HTMLAudioElement) => one.playbackRate), 1.5);
  const saved = page.waitForResponse("**/position?*");
  await button(player, "Pause").click();
  await saved;
  await inspect(page, "music-audiobook");
  await closePlayer();
  await page.reload();
  await button(main, "Continue").waitFor();
});

test("the sleep timer waits for the end of the chapter, and a seek is not that", async () => {
  await button(main, "Continue").click();
  await openPlayer();
  await button(player, "Sleep timer").click();
  await button(page, "End of this chapter").click();
  await player.getByRole("button", { name: /^1 ?The Harbour/ }).click();
  await button(player, "Next").click();
  await plays(page, 100.2);
  await player.getByRole("slider", { name: "Position" }).fill("99");
  await player.getByRole("button", { name: "Sleep timer", pressed: false }).waitFor();
  await isOn("Landfall");
  const { time, isPlaying } = await playback(page);
  assert.deepEqual([Math.round(time), isPlaying], [200, false]);
  await closePlayer();
});

test("a shuffle leaves out books, and plays where only a tapped element may", async () => {
  // As on iOS, an element may play once a tap has loaded or started it.
  await page.addInitScript(() => {
    const tapped = new WeakSet<HTMLMediaElement>();
    for (const name of ["load", "play"] as const) {
      const real = Reflect.get(HTMLMediaElement.prototype, name) as () => Promise<void>;
      HTMLMediaElement.prototype[name] = function (this: HTMLMediaElement) {
        if (window.event?.type === "click") tapped.add(this);
        if (name === "load" || tapped.has(this)) return real.call(this);
        return Promise.reject(new DOMException("", "NotAllowedError"));
      };
    }
  });
  await go(page, "#/tracks");
  await page.reload();
  await bar.waitFor();
  assert.equal((await playback(page)).isPlaying, false);
  await button(main, "Shuffle").click();
  await plays(page);
  assert.equal(await audio.evaluate((one: HTMLAudioElement) => one.playbackRate), 1);
  await openPlayer();
  await says(page, "of 6 tracks");
  assert.ok(!(await queued()).includes("The Voyage"));
});
