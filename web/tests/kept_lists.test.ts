// What a phone lists and offers without its home, and downloads that a browser gets in the way of.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { HistoryEntry } from "../src/api/types";
import { choose, keep, lists, stored } from "./away_phone";
import { button, go, heading, plays, says, site, until } from "./browser";
import {
  api,
  hasSentAll,
  hears,
  keepWhole,
  named,
  play,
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

test("offline, the best rated song is first", async () => {
  for (const [at, id] of items.entries())
    await api(`items/${id}/rating`, "PUT", { rating: at + 1 });
  await go(page, "#/rated");
  await showsTitles("Portal,Ebb,Day");
  await switchLine(phone, "flight");
  await reload(page);
  await showsTitles("Portal,Ebb,Day");
  await switchLine(phone, "open");
});

test("a kept book goes on offline at the place that another device has reached", async () => {
  const [book, leg1, leg2] = [await named("Voyage"), await named("Leg1"), await named("Leg2")];
  await api(`items/${leg1.id}/position`, "PUT", { positionMs: 100_000 });
  await keepWhole(page, book);
  await api(`items/${leg2.id}/position`, "PUT", { positionMs: 600_000 });
  await go(page, "#/");
  await main.locator(".continue").getByText("5 min left").waitFor();
  await switchLine(phone, "flight");
  await play(page, book, "Leg2");
  await plays(page, 590);
  await tap(page, "Pause");
  await switchLine(phone, "open");
  await hasSentAll(page);
});

test("albums that were played offline reach the history, after another device's", async () => {
  const [tides, tunnel, flow] = [await named("Tides"), await named("Tunnel"), await named("Flow")];
  await api("history", "DELETE");
  await switchLine(phone, "flight");
  await play(page, tides, "Ebb");
  const untilSavedMs = 600; // A queue is saved half a second after its last change.
  await page.waitForTimeout(untilSavedMs);
  await play(page, tunnel, "Portal");
  await tap(page, "Pause");
  await until(
    "the first album waits",
    async () => !!(await stored(page))?.outbox.some(({ path }) => path.includes(tides.id)),
  );
  const untilLateMs = 2100; // A save that is younger than two seconds has no age.
  await page.waitForTimeout(untilLateMs);
  await api("queue", "PUT", { items: [flow.id] });
  await switchLine(phone, "open");
  await until("the history has all three", async () => {
    const { entries } = await api<{ entries: HistoryEntry[] }>("history");
    const titles = entries.map(({ item }) => item.title);
    return ["Ebb", "Flow", "Portal"].every((title) => titles.includes(title));
  });
  assert.deepEqual(
    (await view("queue")).map(({ title }) => title),
    ["Flow"],
  );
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
