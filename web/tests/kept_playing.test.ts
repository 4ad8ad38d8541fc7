// The queue and the place outlast the page, and playing spares the person's data and battery.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Item, Session } from "../src/api/types";
import { choose, hasAppCopy, lists, set, stored } from "./away_phone";
import { ask, button, go, heading, inspect, playback, plays, says, site, until } from "./browser";
import {
  api,
  bar,
  hasSentAll,
  hears,
  keepWhole,
  named,
  passTenMinutes,
  play,
  reload,
  seek,
  setLine,
  show,
  signedInPhone,
  switchLine,
  tap,
  toggle,
} from "./kept_site";

const phone = await signedInPhone();
const { page } = phone;
const titles = ["Tides", "Tunnel", "Voyage", "Leg2", "Day", "Ebb", "Core"];
const [tides, tunnel, book, leg2, day, ebb, core] = (await Promise.all(titles.map(named))) as [
  Item,
  Item,
  Item,
  Item,
  Item,
  Item,
  Item,
];
await hasAppCopy(page);

const copyNamed = async (name: string) =>
  (await stored(page))?.copies.find(({ key, share }) => key === name && share === 1);
const holds = (name: string) =>
  until(`the store holds ${name}`, async () => !!(await copyNamed(name)));
const isAt = (least: number, most = least + 100) =>
  until(`the player is at ${least} s`, async () => {
    const seconds = Number(await page.locator(".player-bar [aria-label=Position]").inputValue());
    return seconds >= least && seconds < most;
  });

test("the queue and the songs ahead outlast a second tab and a reload in a tunnel", async () => {
  const fetched: string[] = [];
  page.on("request", (asked) => /\/media\//.test(asked.url()) && fetched.push(asked.url()));
  await play(page, tunnel, "Portal");
  await holds(day.id);
  const first = await named("Portal");
  assert.equal(fetched.filter((url) => url.includes(first.id)).length, 1, "it is fetched once");
  await tap(page, "Pause");
  const second = await page.context().newPage();
  await second.goto(site.url);
  await bar(second).getByText("Portal").waitFor();
  // Keeping something sweeps the store.
  await keepWhole(second, tides);
  await second.close();
  await switchLine(phone, "flight");
  await reload(page);
  await tap(page, "Resume");
  for (const title of ["Dark", "Day"]) {
    await tap(page, "Next");
    await hears(page, title);
  }
});

test("the song that has just played is still there in a tunnel", async () => {
  await tap(page, "Pause");
  await switchLine(phone, "open");
  // Keeping something sweeps the store.
  await keepWhole(page, await named("Salt"));
  await until(
    "an earlier song has left",
    async () => !(await copyNamed((await named("Portal")).id)),
  );
  await switchLine(phone, "flight");
  await button(page, /^Open the player/).click();
  await page.getByRole("dialog").getByRole("slider", { name: "Position" }).fill("0");
  await button(page.getByRole("dialog"), "Previous").click();
  await button(page, "Close the player").click();
  await hears(page, "Dark");
  await tap(page, "Next");
  await hears(page, "Day");
});

test("only the deck that plays is unmuted, so that an iPhone's lock screen follows it", async () => {
  const decks = await page
    .locator("body > audio")
    .evaluateAll((all: HTMLAudioElement[]) =>
      all.map((one) => `${one.hasAttribute("data-active")} ${one.muted}`),
    );
  assert.deepEqual(decks.sort(), ["false true", "true false"]);
  await tap(page, "Pause");
});

test("the queue goes on with what is here", async () => {
  await switchLine(phone, "open");
  const list = await api("playlists", "POST", { name: "Train", items: [core.id, core.id, ebb.id] });
  await show(page, list);
  await choose(page, "Train", "Add to queue");
  await says(page, "3 tracks added");
  await switchLine(phone, "flight");
  await tap(page, "Resume");
  await tap(page, "Next");
  await hears(page, "Ebb");
  await tap(page, "Pause");
  await switchLine(phone, "open");
});

test("a book is fetched ahead from its place, and plays from there offline", async () => {
  await api(`items/${leg2.id}/position`, "PUT", { positionMs: 760_000 });
  await play(page, book, "Leg2");
  await holds(`${leg2.id} rest`);
  await tap(page, "Pause");
  assert.ok(((await copyNamed(`${leg2.id} rest`))?.size ?? 0) < (leg2.size ?? 0) / 4);
  assert.equal(await copyNamed(leg2.id), undefined);
  await switchLine(phone, "flight");
  await reload(page);
  await tap(page, "Resume");
  assert.match((await plays(page, 60)).source, /^blob:/);
  await tap(page, "Pause");
  await isAt(760);
  await switchLine(phone, "open");
});

test("a book resumes in the file and at the place that were reached on a dead line", async () => {
  await keepWhole(page, book);
  await play(page, await named("Leg1"));
  await seek(page, 60);
  await tap(page, "Pause");
  await button(page, /^Open the player/).click();
  await page.getByRole("dialog").getByText("29 min left").waitFor();
  await button(page, "Close the player").click();
  await until("the home has that place", async () => (await api("queue")).index === 0);
  await setLine(phone, "dead");
  await button(page, /^Open the player/).click();
  await page.getByRole("dialog").getByText("Leg2", { exact: true }).click();
  await button(page, "Close the player").click();
  await hears(page, "Leg2");
  await seek(page, 600);
  await isAt(601);
  await tap(page, "Pause");
  const pausedMs = 1000 * Math.floor((await playback(page)).time - 0.5);
  await page.goto("about:blank");
  await setLine(phone, "open");
  await page.goto(site.url);
  await bar(page).getByText("Leg2").waitFor();
  await isAt(600);
  await until("the home has the place", async () => {
    const places = [await api("queue"), await named("Leg2")];
    return places.every(({ positionMs = 0 }) => positionMs >= pausedMs && positionMs < 700_000);
  });
});

test("a place that another device has reached later wins over one that waited", async () => {
  await switchLine(phone, "flight");
  await seek(page, 300);
  await until("the place waits", async () => !!(await stored(page))?.outbox.length);
  await page.goto(`${site.url}/icon.svg`);
  await passTenMinutes([phone]);
  await api("queue", "PUT", { items: [leg2.id], positionMs: 450_000 });
  await api(`items/${leg2.id}/position`, "PUT", { positionMs: 450_000 });
  await setLine(phone, "open");
  await page.goto(site.url);
  await isAt(450);
  await hasSentAll(page);
  assert.equal((await named("Leg2")).positionMs, 450_000);
});

test("a book jumps back into its earlier file, and goes on at the next one's start", async () => {
  await play(page, await named("Leg2"));
  await seek(page, 10);
  await button(page, /^Open the player/).click();
  const player = page.getByRole("dialog");
  await button(player, "Back 30 seconds").click();
  await bar(page).getByText("Leg1").waitFor();
  assert.ok((await plays(page, 880)).time < 895);
  await player.getByRole("slider", { name: "Position" }).fill("899");
  await bar(page).getByText("Leg2").waitFor();
  assert.ok((await plays(page)).time < 9);
  await button(page, "Close the player").click();
  await tap(page, "Pause");
});

test("a clock that is set back does not undo another device's later change", async () => {
  await switchLine(phone, "flight");
  await show(page, ebb);
  await toggle(page, "Favourite");
  phone.clockErrorMs = -3_600_000;
  await passTenMinutes([phone]);
  for (const method of ["PUT", "DELETE"]) await api(`items/${ebb.id}/favourite`, method);
  await switchLine(phone, "open");
  await hasSentAll(page);
  assert.equal((await named("Ebb")).favouriteAt, undefined);
});

test("the favourites are kept after their size is named, on wifi, with the screen on", async () => {
  await api(`items/${core.id}/favourite`, "PUT");
  await set(page, "network", "cellular");
  await go(page, "#/favourites");
  await reload(page);
  await button(page, "Keep on this device").click();
  await page.getByLabel("Quality").selectOption({ label: "Original · about 2.6 MB" });
  await button(page, "Keep").click();
  await page.getByRole("dialog").waitFor({ state: "hidden" });
  await lists(page, "Favourites", /^Waiting: 0 of 1/);
  await page.locator("main").getByText("Downloads wait for wifi.").waitFor();
  await inspect(page, "kept-waiting");
  await page.evaluate(() => {
    const release = () => void (document.body.dataset.locks += " released");
    const request = () => ((document.body.dataset.locks = "held"), Promise.resolve({ release }));
    Object.assign(navigator.wakeLock, { request });
    localStorage.setItem("test-network", "wifi");
    (navigator as unknown as { connection: EventTarget }).connection.dispatchEvent(
      new Event("change"),
    );
  });
  await lists(page, "Favourites", /^Kept/);
  await page.locator("[data-locks='held released']").waitFor();
});

test("the original of a lossless file that the browser cannot play is kept without loss", async () => {
  assert.equal((await copyNamed(core.id))?.type, "audio/flac");
  await play(page, core);
  await tap(page, "Pause");
  await button(page, /^Open the player/).click();
  await says(page, "Converted by the home");
  await button(page, "Close the player").click();
});

test("a contact with an unchanged library fetches no list", async () => {
  await go(page, "#/kept");
  for (let contact = 0; contact < 2; contact += 1) {
    await hasSentAll(page);
    await switchLine(phone, "flight");
    phone.requests = [];
    await switchLine(phone, "open");
    await until("the comparison is over", () =>
      phone.requests.some(({ url }) => url.includes("lyrics")),
    );
  }
  assert.deepEqual(
    phone.requests.filter(({ url }) => url.includes("/items")),
    [],
  );
});

test("a hidden page that plays asks nothing, and still learns of its revocation", async () => {
  /** Longer than the period of every poll of a visible page. */
  const quietS = 16;
  const { login } = await ask<Session>(page, "session");
  await play(page, book, "Leg2");
  await page.evaluate(() => {
    Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await until("only one request waits", () => phone.unanswered.size === 1);
  const { time } = await plays(page, (await playback(page)).time + 2);
  phone.requests = [];
  await plays(page, time + quietS);
  const asked = phone.requests.filter(({ method }) => method !== "PUT").map(({ url }) => url);
  assert.match(asked.join(), /^(\/api\/v1\/session\?wait=1)?$/);
  await api(`logins/${login?.id}`, "DELETE");
  await heading(page, "Sign in to Hearth");
  await until("the store is erased", async () => !(await stored(page)));
});
