import assert from "node:assert/strict";
import { test } from "node:test";
import {
  asHome,
  button,
  find,
  go,
  heading,
  inspect,
  logIn,
  phone,
  playback,
  plays,
  saveData,
  says,
  until,
} from "./browser";
import { longTest } from "./suite";

const page = await saveData(await logIn());
const bar = page.getByRole("region", { name: "Player" });
const seek = (seconds: number) => bar.getByRole("slider", { name: "Position" }).fill(`${seconds}`);
const lockScreen = () => page.evaluate(() => navigator.mediaSession.metadata?.title);
const isOn = (title: string) => until(`${title} is on`, async () => (await lockScreen()) === title);

test("an album plays on through navigation, in one element", async () => {
  await find(page, "First Light");
  await button(page, "Play").click();
  const { source } = await plays(page);
  await isOn("Dawn");
  await page.getByRole("link", { name: "Photos" }).click();
  await until("the next track is loaded", () =>
    page
      .locator("audio[data-active]")
      .evaluate(({ buffered }: HTMLAudioElement) => buffered.end(0) > 25),
  );
  await seek(19);
  await isOn("Sunrise & Dew");
  assert.equal((await plays(page)).source, source);
  await go(page, "#/most-played");
  await page.locator("main").getByText("Dawn").waitFor();
});

test("the queue can be changed, and follows the person to another device", async () => {
  await bar.getByRole("button", { name: "Open the player" }).click();
  const player = page.getByRole("dialog", { name: "Now playing" });
  await button(player, "Pause").click();
  await inspect(page, "player");
  await button(player, "Move or remove Dawn").click();
  await button(page, "Remove from queue").click();
  const saved = page.waitForResponse((answer) =>
    /"positionMs":12000/.test(answer.request().postData() ?? ""),
  );
  await player.getByRole("slider", { name: "Position" }).fill("12");
  await saved;
  await page.keyboard.press("Escape");
  await inspect(page, "player-bar");
  const other = await logIn(phone);
  await other.getByRole("button", { name: /Open the player.*Sunrise & Dew/ }).click();
  await says(other, "1 of 2 tracks");
  await button(other.getByRole("dialog"), "Resume").click();
  assert.ok((await plays(other)).time >= 12);
  await other.context().close();
});

test("a format that the browser lacks is converted, and seeks", async () => {
  await find(page, "Windows Audio");
  await isOn("Windows Audio");
  assert.match((await plays(page)).source, /\/stream\?/);
  await seek(30);
  assert.match((await plays(page)).source, /startMs=30000/);
});

// music.test.ts loses the connection too, in a joined track.
longTest("music resumes at its position after the connection was lost", async () => {
  await find(page, "Uncompressed");
  await isOn("Uncompressed");
  await plays(page);
  await page.route("**/media/**", (route) => route.abort());
  await seek(500);
  await says(page, "Connection lost");
  await page.unroute("**/media/**");
  const { time, source } = await plays(page, 500.2);
  assert.ok(time < 510 && source.endsWith(".wav"), `${time} s of ${source}`);
});

test("a URL that the home no longer accepts is renewed", async () => {
  await page.route("**/search?q=Noon&view=tracks&*", async (route) => {
    const body = (await (await route.fetch()).text()).replace(/\/media\/\w{8}/g, "/media/00000000");
    await route.fulfill({ ...asHome, body, contentType: "application/json" });
  });
  const refused = page.waitForResponse((answer) => answer.status() === 403);
  const served = page.waitForResponse((answer) => answer.ok() && answer.url().endsWith(".mp3"));
  await find(page, "Noon");
  await Promise.all([refused, served]);
  await plays(page);
});

test("the quality limit makes the home convert", async () => {
  await go(page, "#/settings/playback");
  await page.getByLabel("Quality limit").selectOption("low");
  const converted = page.waitForResponse(/format=opus&maxBitrateKbps=96/);
  await find(page, "Dawn");
  await isOn("Dawn");
  assert.ok((await converted).ok());
  assert.match((await plays(page)).source, /^blob:/);
  await go(page, "#/settings/playback");
  await page.getByLabel("Quality limit").selectOption("original");
});

const link = (name: string | RegExp) => page.getByRole("link", { name, exact: true });
const seekInFilm = (seconds: number) =>
  page.locator(".watch").getByRole("slider", { name: "Position" }).fill(`${seconds}`);
const cue = () =>
  page
    .locator("video")
    .evaluate(
      (film: HTMLVideoElement) => (film.textTracks[0]?.activeCues?.[0] as VTTCue | undefined)?.text,
    );

test("a film silences the music, seeks, and resumes where it was left", async () => {
  // On a slow machine, the film of 20 s would count as watched before Back is clicked.
  const slowness = await page.evaluateHandle(() => {
    const end = new AbortController();
    const slowDown = ({ target }: Event) => {
      if (target instanceof HTMLVideoElement) target.playbackRate = 0.125;
    };
    document.addEventListener("playing", slowDown, { capture: true, signal: end.signal });
    return end;
  });
  await find(page, "Colours in Motion");
  await link("Play").click();
  assert.match((await plays(page, 0.1, "video")).source, /\.mp4$/);
  assert.equal((await playback(page)).isPlaying, false);
  await seekInFilm(8);
  await plays(page, 8.1, "video");
  await button(page, "Back").click();
  await link(/^Resume at/).waitFor();
  await link(/^Resume at/).click();
  assert.ok((await plays(page, 0.1, "video")).time >= 8);
  await button(page, "Back").click();
  await link("Start over").click();
  assert.ok((await plays(page, 0.1, "video")).time < 8);
  await slowness.evaluate((end) => end.abort());
});

// evening.test.ts goes through a series too.
longTest("a series marks what is watched, and offers the next episode", async () => {
  await go(page, "#/series");
  await link(/Tide Tables/).click();
  await link("Play S1 E1").click();
  await plays(page, 0.1, "video");
  await seekInFilm(29);
  await button(page, "Next episode").click();
  await heading(page, "Episode 2");
  await plays(page, 0.1, "video");
  await page.keyboard.press("Space");
  await button(page, "Play").waitFor();
  await button(page, "Back").click();
  await link(/ S1 E2$/).waitFor();
  await button(page, "Watched: Episode 1").click();
  await link("Play S1 E1").waitFor();
});

test("a film in an old codec plays by HLS, with subtitles, and says why", async () => {
  await find(page, "Old Codec");
  await link("Play").click();
  assert.match((await plays(page, 0.1, "video")).source, /^blob:/);
  await button(page, "Sound and subtitles").click();
  await page.getByRole("radio", { name: "English" }).check();
  await button(page, "Close").click();
  await seekInFilm(45);
  await plays(page, 45.2, "video");
  await until("the subtitle shows", async () => (await cue()) === "Hello");
  await inspect(page, "film");
  await button(page, "Playback").click();
  assert.match((await page.locator(".plan dd").first().textContent()) ?? "", /^Converted\. \w/);
});

test("a film keeps its place through a change of quality and a lost connection", async () => {
  await page.route("**/media/**", (route) => route.abort());
  await page.getByRole("radio", { name: "Low 480p" }).check();
  await button(page, "Close").click();
  await says(page, "Trying again");
  const limited = page.waitForRequest(/segment.*maxHeight=/);
  await page.unroute("**/media/**");
  await limited;
  assert.ok((await plays(page, 0.1, "video")).time > 45);
});

async function chooseSubtitlesAgain() {
  // On a slow machine, the film would end during these tests.
  await page.locator("video").evaluate((film: HTMLVideoElement) => film.pause());
  await button(page, "Sound and subtitles").click();
  await page.getByRole("radio", { name: "Off" }).check();
  await page.locator("track").waitFor({ state: "detached" });
  await page.getByRole("radio", { name: "English" }).check();
  await button(page, "Close").click();
}

for (const losses of [1, 3]) {
  test(`subtitles come after ${losses} of their requests were lost`, async () => {
    let requests = 0;
    await page.route(/subtitle\.vtt/, (route) =>
      ++requests <= losses ? route.abort() : route.continue(),
    );
    await chooseSubtitlesAgain();
    await until("the subtitle shows", async () => (await cue()) === "Hello");
    await page.unroute(/subtitle\.vtt/);
    assert.ok(requests > losses);
    assert.equal(await page.locator(".notice.failed").count(), 0);
  });
}

test("damaged subtitles get a notice, and a notice covers no button of the photo viewer", async () => {
  await page.route(/subtitle\.vtt/, (route) => route.fulfill({ ...asHome, body: "no subtitles" }));
  await chooseSubtitlesAgain();
  await says(page, "These subtitles could not be read");
  await page.unroute(/subtitle\.vtt/);
  await go(page, "#/photos");
  await button(page, "IMG_0002").click();
  const refusal = { ...asHome, status: 507, json: { detail: "the disk is full" } };
  await page.route(/\/favourite/, (route) => route.fulfill(refusal), { times: 1 });
  await button(page.getByRole("dialog"), "Favourite").click();
  await says(page, "The disk is full");
  await inspect(page, "viewer-notice");
  await button(page, "Dismiss").click();
  await button(page, "Close").click();
});

test("photos turn by key and by swipe, and HEIC is shown upright", async () => {
  const size = (name: string) =>
    page.getByRole("img", { name }).evaluate(async (image: HTMLImageElement) => {
      await image.decode();
      return [image.naturalWidth, image.naturalHeight];
    });
  await go(page, "#/photos");
  await page.getByRole("heading", { level: 2, name: /2021/ }).first().waitFor();
  await button(page, "IMG_0002").click();
  await size("IMG_0002");
  await inspect(page, "viewer");
  await page.keyboard.press("ArrowRight");
  await size("IMG_0001");
  await page.mouse.move(300, 400);
  await page.mouse.down();
  await page.mouse.move(600, 400);
  await page.mouse.up();
  await size("IMG_0002");
  await page.keyboard.press("Escape");
  await find(page, "Lawn");
  assert.deepEqual(await size("Lawn"), [64, 96]);
});

test("Back closes one dialog at a time, skips closed ones, and starts no film", async () => {
  const dialogs = (count: number) =>
    until(
      `${count} dialogs are open`,
      async () => (await page.locator("dialog").count()) === count,
    );
  const back = () => page.evaluate(() => history.back());
  await find(page, "Colours in Motion");
  await page.locator(".feature .primary").click();
  await plays(page, 0.1, "video");
  await go(page, "#/photos");
  await page.getByRole("link", { name: "Photos" }).click();
  await button(page, "IMG_0002").click();
  await button(page, "More for IMG_0002").click();
  await dialogs(2);
  await back();
  await dialogs(1);
  await button(page, "More for IMG_0002").click();
  await page.keyboard.press("Escape");
  await dialogs(1);
  await back();
  await dialogs(0);
  await bar.getByRole("button", { name: "Open the player" }).click();
  await dialogs(1);
  await back();
  await dialogs(0);
  assert.match(page.url(), /#\/photos$/);
  await button(page, "IMG_0002").click();
  await button(page, "Close").click();
  await back();
  await heading(page, "Colours in Motion");
  const video = page.locator("video");
  await until("the film is loaded", () =>
    video.evaluate((film: HTMLVideoElement) => film.readyState > 0),
  );
  assert.ok(await video.evaluate((film: HTMLVideoElement) => film.paused));
  await page.goForward();
  await heading(page, "Photos");
});

test("the connection page tells the path, its reason, the round trip and the rate", async () => {
  await find(page, "Uncompressed");
  await plays(page);
  await go(page, "#/settings");
  await page.getByRole("link", { name: /^Connection/ }).click();
  await says(page, "Through a relay");
  await says(page, /turned off at the home/);
  await says(page, /\d ms$/);
  await says(page, /\d [kM]bit\/s$/);
  await inspect(page, "connection");
});
