// What a phone lists and offers without its home, and downloads that a browser gets in the way of.

import assert from "node:assert/strict";
import { test } from "node:test";
import { choose, keep, lists } from "./away_phone";
import { button, go, heading, plays, says, site, until } from "./browser";
import {
  api,
  hears,
  keepWhole,
  named,
  reload,
  setLine,
  signedInPhone,
  switchLine,
  tap,
  view,
} from "./kept_site";

const phone = await signedInPhone();
const { page } = phone;
const main = page.getByRole("main");
const items = (await Promise.all(["Day", "Ebb", "Portal"].map(named))).map(({ id }) => id);
const [series] = await view("series");
const [first, second] = await view("episodes");
assert.ok(series && first && second);
await keepWhole(page, await api("playlists", "POST", { name: "Train", items }), series);

const showsTitles = (titles: string) =>
  until(
    `it lists ${titles}`,
    async () => (await main.locator(".title").allInnerTexts()).join() === titles,
  );

test("a search on a dead line shows what is kept before the line is given up", async () => {
  await setLine(phone, "dead");
  await go(page, "#/search?q=portal");
  await button(main, /^Portal/).waitFor();
  assert.equal(await page.locator(".banner").count(), 0);
});

test("the albums and genres of a kept playlist are listed, and play", async () => {
  await switchLine(phone, "flight");
  await go(page, "#/albums");
  await reload(page);
  await showsTitles("Tides,Tunnel");
  await main.getByRole("link", { name: /^Tunnel/ }).click();
  await showsTitles("Portal,Day");
  await go(page, "#/genres");
  await showsTitles("Blues,Shanty");
  await main.getByRole("link", { name: /^Blues/ }).click();
  await heading(page, "Blues");
  await showsTitles("Tunnel");
  await button(main, "Play").click();
  await hears(page, "Portal");
  await tap(page, "Pause");
});

test("the lists of photos do not claim that the library has none", async () => {
  for (const part of ["", "/albums", "/folders", "/favourites"]) {
    await go(page, `#/photos${part}`);
    await says(page, "Nothing of this kind is kept on this device.");
  }
});

test("the episode after one that was watched offline is offered", async () => {
  await go(page, `#/item/${series.id}`);
  await choose(page, first.title, "Mark as watched");
  await main.getByRole("link", { name: "Play S1 E2" }).waitFor();
  await go(page, "#/");
  await main.locator(".continue").getByText("S1 E2").waitFor();
});

test("a sound track that was not kept cannot be chosen offline", async () => {
  await go(page, `#/watch/${second.id}`);
  await plays(page, 0.1, "video");
  await button(page, "Sound and subtitles").dispatchEvent("click");
  await page.getByRole("radio", { name: /^English/, checked: true, disabled: false }).waitFor();
  await page.getByRole("radio", { name: /^French.*Not on this device/, disabled: true }).waitFor();
});

test("the subtitles that were chosen offline outlast a reload", async () => {
  await page.getByRole("radio", { name: /^German/ }).check();
  await page.locator("video track").waitFor({ state: "attached" });
  await page.reload();
  await page.locator("video track").waitFor({ state: "attached" });
  await go(page, "#/kept");
  await switchLine(phone, "open");
});

test("a visible tab takes over from a suspended one, and a tap gets the screen's lock", async () => {
  const [flow, other] = [await named("Flow"), await page.context().newPage()];
  await other.goto(site.url);
  await other.route(new RegExp(`media/.*${flow.id}`), () => {});
  await page.goto("about:blank");
  await keep(other, flow);
  const holdsLock = async () => (await navigator.locks.query()).held?.map(({ name }) => name);
  await until("it fetches", async () => !!(await other.evaluate(holdsLock))?.includes(flow.id));
  const debugging = await other.context().newCDPSession(other);
  await debugging.send("Debugger.enable");
  await debugging.send("Debugger.pause");
  // As in WebKit, only a tap brings the lock. The song waits until the test has seen that.
  await page.addInitScript(() => {
    const release = () => {};
    const grant = () => ((document.body.dataset.lock = "held"), Promise.resolve({ release }));
    const request = () => (window.event?.type === "click" ? grant() : Promise.reject(new Error()));
    Object.assign(navigator.wakeLock ?? {}, { request });
  });
  await page.route(new RegExp(`media/.*${flow.id}`), async (route) => {
    await page.locator("[data-lock=held]").waitFor();
    await route.fallback();
  });
  await page.goto(`${site.url}/#/kept`);
  await main.getByText("Tap anywhere").click();
  await lists(page, "Flow", /^Kept/);
});
