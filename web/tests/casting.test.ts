// A phone that has signed in at the computer's name casts a series. No receiver is here, so the
// browser's list is replaced, and this process fetches as one does: without a name or a cookie.

import assert from "node:assert/strict";
import { isIPv4 } from "node:net";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { button, find, heading, open, phone, playback, plays, site, until } from "./browser";

const named = "http://attic.local:24378";

declare global {
  interface Window {
    accepts: boolean;
    setReceiver(state: RemotePlaybackState): void;
  }
}

function addReceiver(): void {
  let state: RemotePlaybackState = "disconnected";
  Object.defineProperty(RemotePlayback.prototype, "state", { get: () => state });
  window.setReceiver = (next) => {
    state = next;
    const name = next === "connected" ? "connect" : "disconnect";
    document.querySelector("video")?.remote.dispatchEvent(new Event(name));
  };
  RemotePlayback.prototype.prompt = () =>
    window.accepts
      ? Promise.resolve(window.setReceiver("connected"))
      : Promise.reject(new DOMException("", "NotAllowedError"));
}

const page = await open("about:blank", phone, true);
await page.context().addInitScript(addReceiver);
await page.goto(named + new URL(site.login).pathname + new URL(site.login).hash);
await button(page, "Sign in").click();
await page.getByRole("navigation", { name: "Main" }).waitFor();

async function fetchAsReceiver(url: string): Promise<string> {
  assert.ok(isIPv4(new URL(url).hostname), url);
  const answer = await fetch(url);
  assert.equal(answer.status, 200, url);
  return answer.text();
}

/** Fetches the first piece of the picture and of the default subtitles, and returns the latter. */
async function playAsReceiver(master: string): Promise<string> {
  const follow = async (base: string, text: string, line = /^([^#\n].*)/m) => {
    const url = new URL(line.exec(text)?.[1] ?? assert.fail(text), base).href;
    return [url, await fetchAsReceiver(url)] as const;
  };
  const variants = await fetchAsReceiver(master);
  await follow(...(await follow(master, variants)));
  const chosen = /TYPE=SUBTITLES.*DEFAULT=YES.*URI="(.*)"/;
  return (await follow(...(await follow(master, variants, chosen))))[1];
}

async function sourceWhen(on: Page, what: string, fits: (url: string) => boolean): Promise<string> {
  const source = () => on.locator("video").evaluate((film: HTMLVideoElement) => film.src);
  await until(what, async () => fits(await source()));
  return source();
}

const isForReceiver = (url: string) => url.includes("/cast/") && !url.startsWith(named);

async function cast(accepts: boolean): Promise<void> {
  await page.evaluate((is) => void (window.accepts = is), accepts);
  await button(page, "Play on …").dispatchEvent("click");
  await button(page, "Chromecast or AirPlay").click();
}

test("a list that is closed without a choice leaves the film on the phone", async () => {
  await find(page, "Tides");
  await page.locator(".episode a").first().click();
  const { source } = await plays(page, 0.1, "video");
  await button(page, "Sound and subtitles").dispatchEvent("click");
  await page.getByRole("radio", { name: "English" }).check();
  await button(page, "Close").click();
  const planned = page.waitForResponse((answer) => isForReceiver(answer.url()));
  await cast(false);
  await planned;
  await sourceWhen(page, "it is back", (url) => url === source);
});

test("a receiver fetches two episodes with their subtitles, and then gives way", async () => {
  await cast(true);
  const first = await sourceWhen(page, "it is cast", isForReceiver);
  assert.match(await playAsReceiver(first), /Who is there/);
  await until("it is connected", () =>
    page.locator("video").evaluate((film: HTMLVideoElement) => film.remote.state === "connected"),
  );
  await button(page, "Next").dispatchEvent("click");
  await heading(page, "Episode 2");
  const second = await sourceWhen(page, "it goes on", (url) => !!url && url !== first);
  assert.match(await playAsReceiver(second), /Who is there/);
  await plays(page, 0.1, "video");
  await page.evaluate(() => window.setReceiver("disconnected"));
  await until("it is back", async () => (await playback(page, "video")).source.startsWith(named));
  await page.goto("about:blank");
});

test("Safari keeps its own origin, and gets the subtitles in a playlist for AirPlay", async () => {
  await page.addInitScript("HTMLVideoElement.prototype.webkitSetPresentationMode = () => {}");
  await page.goto(named);
  await find(page, "Tides");
  await page.locator(".episode a", { hasText: "Episode 3" }).click();
  await sourceWhen(page, "it plays", (url) => url.startsWith(`${named}/cast/`));
  await page.evaluate(() => window.setReceiver("connected"));
  assert.match(await playAsReceiver(await sourceWhen(page, "it is sent", isForReceiver)), /Who/);
});

test("the disconnection that WebKit reports for a new source does not end AirPlay", async () => {
  await page.evaluate(() => window.setReceiver("disconnected"));
  await sourceWhen(page, "it is back", (url) => url.startsWith(`${named}/cast/`));
  const plans: string[] = [];
  page.on("request", (request) => request.url().includes("/playback") && plans.push(request.url()));
  await page.locator("video").evaluate((film: HTMLVideoElement) => {
    film.addEventListener("emptied", () => window.setReceiver("disconnected"));
    film.addEventListener(
      "loadedmetadata",
      () => window.accepts && window.setReceiver("connected"),
    );
    window.accepts = true;
    window.setReceiver("connected");
  });
  await sourceWhen(page, "it is sent", isForReceiver);
  await plays(page, (await playback(page, "video")).time + 1, "video");
  assert.equal(plans.length, 1);
});

test("a receiver that has left during a reload gives the film back", async () => {
  await page.evaluate(() => {
    window.accepts = false;
    document.querySelector("video")?.dispatchEvent(new Event("error"));
  });
  await sourceWhen(page, "it is back", (url) => url.startsWith(`${named}/cast/`));
});
