// Starting and seeking films whose picture is copied into HLS.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Route } from "playwright-core";
import { find, logIn, says } from "./browser";

const page = await logIn();
const requests: string[] = [];
page.on("request", (request) => requests.push(`${request.url()} ${request.postData() ?? ""}`));

const passes = (seconds: number) =>
  page.waitForFunction((least) => {
    const video = document.querySelector("video");
    return video && video.readyState > 1 && !video.seeking && video.currentTime > least;
  }, seconds);

const seek = (seconds: number) =>
  page
    .locator("video")
    .evaluate((video: HTMLVideoElement, to) => (video.currentTime = to), seconds);

async function play(title: string): Promise<void> {
  const playlist = page.waitForEvent("requestfinished", (one) => one.url().includes("index.m3u8"));
  await find(page, title);
  await playlist;
  requests.length = 0;
  await page.getByRole("main").getByRole("link", { name: "Play", exact: true }).click();
  await passes(0.1);
}

test("a film's page has fetched the plan and the playlists before Play", async () => {
  await play("OpenGop");
  assert.deepEqual(
    requests.filter((request) => /\/playback |\.m3u8/.test(request)),
    [],
  );
});

test("a seek in an open GOP neither fails nor converts the picture", async () => {
  await seek(95);
  await passes(96);
  assert.deepEqual(
    requests.filter((request) => /\/playback |copy=(none|sound)/.test(request)),
    [],
  );
});

test("seeks within what is loaded do not fail either", async () => {
  const places = await page.locator("video").evaluateHandle((video: HTMLVideoElement) => {
    const all: number[] = [];
    video.addEventListener("seeking", () => all.push(Math.round(video.currentTime)));
    return all;
  });
  for (const seconds of [111, 125, 107]) {
    await seek(seconds);
    await passes(seconds + 0.5);
  }
  assert.deepEqual([...new Set(await places.jsonValue())], [111, 125, 107]);
  assert.deepEqual(
    requests.filter((request) => /\/playback |copy=(none|sound)/.test(request)),
    [],
  );
});

test("a film plays on after hls.js has reset the element", async () => {
  const seen = await page.locator("video").evaluateHandle((video) => {
    // hls.js does that if it learns of an error before the app does.
    const reset = new AbortController();
    const { signal } = reset;
    addEventListener("error", (event) => event.stopPropagation(), { capture: true, signal });
    video.addEventListener("emptied", () => reset.abort());
    const appendBuffer = Reflect.get(SourceBuffer.prototype, "appendBuffer");
    SourceBuffer.prototype.appendBuffer = function () {
      SourceBuffer.prototype.appendBuffer = appendBuffer;
      this.appendBuffer(new TextEncoder().encode("\0\0\0\x02moof"));
    };
    return signal;
  });
  await seek(210);
  await page.waitForFunction(({ aborted }) => aborted, seen);
  await passes(211);
});

test("one failure that is reported twice does not convert the picture", async () => {
  await play("ShortPicture");
  const report = () => page.locator("video").dispatchEvent("error", { bubbles: false });
  // The failed stream stays in the element until the new plan has come.
  const held = new Promise<Route>((hold) => void page.route("**/playback", hold, { times: 1 }));
  const source = await page
    .locator("video")
    .evaluate((video: HTMLVideoElement) => video.currentSrc);
  await report();
  const route = await held;
  await report();
  await route.continue();
  await page.waitForFunction((old) => document.querySelector("video")?.currentSrc !== old, source);
  await passes(0.1);
  assert.deepEqual(
    requests.filter((request) => request.includes("atLeast")),
    [],
  );
});

test("a film plays on after its picture has ended", async () => {
  await seek(27);
  await passes(28);
});

test("a clip of one segment ends", async () => {
  await play("Brief");
  await page.waitForFunction(() => document.querySelector("video")?.ended);
});

test("a film whose segments all break ends with the reason", async () => {
  // With only a loopback interface, hls.js would wait for the browser to come online.
  await page.evaluate(() => void Object.defineProperty(navigator, "onLine", { value: true }));
  await page.route("**/segment.*", (route) =>
    route.request().headers().range === "bytes=0-0" ? route.continue() : route.abort(),
  );
  await find(page, "OpenGop");
  await page
    .getByRole("main")
    .getByRole("link", { name: /^(Play|Continue|Resume)/ })
    .first()
    .click();
  await says(page, "The connection to the home keeps breaking.");
});
