// What a phone keeps, and what it changes while it is offline.

import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Homes, Item, LoginInvitation, Page as Items, Session } from "../src/api/types";
import { choose, hasAppCopy, keep, lists, newPhone, set, signIn, stored } from "./away_phone";
import { ask, button, go, heading, inspect, plays, says, site, until } from "./browser";
import { longTest, sweep } from "./suite";

const [gateway, token] = site.login.split("/login?token=");

async function api<T>(path: string, method = "GET", body?: object): Promise<T> {
  const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/json" };
  const answer = await fetch(`${gateway}/api/v1/${path}`, {
    method,
    headers,
    body: JSON.stringify(body),
  });
  assert.ok(answer.ok, `${method} ${path}: ${answer.status}`);
  return (answer.status === 204 ? undefined : await answer.json()) as T;
}

const home = `homes/${(await api<Homes>("homes")).homes[0]?.id}`;
const view = async (name: string) => (await api<Items>(`${home}/views/${name}`)).items;
let aheadMs = 0;

/** The home asks its servers for the time, so it learns late that their clocks have leapt. */
async function invite(): Promise<string> {
  const make = () => api<LoginInvitation>(`${home}/logins/invitations`, "POST");
  await until("the home has the servers' time", async () => {
    return Date.now() + aheadMs - Date.parse((await make()).createdAt) < 300_000;
  });
  return (await make()).url;
}

const [album, episode] = [...(await view("albums")), ...(await view("episodes"))] as [Item, Item];
const [calm, ebb, flow] = (await view("tracks")) as [Item, Item, Item];

const own = await newPhone();
await signIn(own, await invite(), "Own");

async function holds(page: Page, files: Item[]): Promise<void> {
  const wanted = files
    .map(({ id }) => id)
    .sort()
    .join();
  await until(`the store holds ${files.map(({ title }) => title).join()}`, async () => {
    const whole = (await stored(page))?.copies.filter(
      ({ key, share }) => share === 1 && !key.includes(" "),
    );
    return whole?.map(({ key }) => key).join() === wanted;
  });
}

async function setOnline(page: Page, isOnline: boolean): Promise<void> {
  await page.context().setOffline(!isOnline);
  await page
    .getByText(/This device is offline/)
    .first()
    .waitFor({ state: isOnline ? "hidden" : "visible" });
}

test("the queue's songs are fetched ahead, and play beyond the buffer while offline", async () => {
  await go(own, `#/item/${album.id}`);
  await button(own, "Play").click();
  await holds(own, [calm, ebb, flow]);
  await setOnline(own, false);
  await button(own, /^Open the player/).click();
  await button(own.getByRole("dialog"), "Next").click();
  await button(own.getByRole("dialog"), "Next").click();
  await says(own, "3 of 3 tracks");
  await plays(own);
  await button(own.getByRole("dialog"), "Clear").click();
  await own.keyboard.press("Escape");
  await own.locator("main").getByText("Ebb").waitFor();
  await setOnline(own, true);
});

test("a full store says so, counts nothing as kept, and goes on when there is room", async () => {
  await set(own, "disk", "full");
  await keep(own, episode);
  await lists(own, "Arrival", /^Waiting: 0 of 1 file/);
  await own.locator("main").getByText("This device has no room left").waitFor();
  await inspect(own, "kept");
  await set(own, "disk", "");
  await button(own, "Try again").click();
  await lists(own, "Arrival", /^Kept/);
  await holds(own, [episode]);
});

test("a kept playlist follows its entries, and is removed with its playlist", async () => {
  const playlist = await api<Item>(`${home}/playlists`, "POST", { name: "Train", items: [ebb.id] });
  await keep(own, playlist);
  await holds(own, [episode, ebb]);
  await api(`${home}/playlists/${playlist.id}/items`, "PUT", { items: [flow.id] });
  await own.reload();
  await holds(own, [episode, flow]);
  await api(`${home}/playlists/${playlist.id}`, "DELETE");
  await setOnline(own, false);
  await setOnline(own, true);
  await holds(own, [episode]);
});

test("a file that has changed is fetched anew, and one that is gone is dropped", async () => {
  await keep(own, album);
  await holds(own, [episode, calm, ebb, flow]);
  const changed = `${site.media}/Tides/2.flac`;
  writeFileSync(changed, Buffer.alloc(1000), { flag: "a" });
  rmSync(`${site.media}/Tides/3.flac`);
  await api(`${home}/rescan`, "POST");
  await until("the home has noticed", async () => {
    const sizes = (await view("tracks")).map(({ size }) => size);
    return sizes.join() === `${ebb.size},${(flow.size ?? 0) + 1000}`;
  });
  await own.reload();
  await holds(own, [episode, ebb, flow]);
  await until(
    "the new file is here",
    async () => !!(await stored(own))?.copies.some(({ size }) => size === (flow.size ?? 0) + 1000),
  );
});

longTest("the app's copy follows an upgrade, and a return to a release without one", async () => {
  // This front passes the app on with the name of a release in it. The release "old" has no worker.
  let release = "first";
  const pem = readFileSync(site.key);
  const front = createServer({ key: pem, cert: pem }, ({ url = "/" }, response) => {
    if (url.startsWith("/api/")) return void response.end('{"signedIn": false}');
    if (url === "/worker.js" && release === "old") return void response.writeHead(404).end();
    void fetch(gateway + url, { headers: { Authorization: `Bearer ${token}` } }).then(
      async (file) => {
        response.writeHead(file.status, { "Content-Type": file.headers.get("Content-Type") ?? "" });
        const text = (await file.text()).replace("<html", `<html data-release="${release}"`);
        response.end(url === "/worker.js" ? text.replace('version:"', `$&${release}`) : text);
      },
    );
  });
  await new Promise<void>((settle) => front.listen(0, "127.0.0.1", settle));
  const page = await newPhone();
  const shows = () => page.locator(`html[data-release=${release}]`);
  try {
    await page.goto(`https://127.0.0.1:${(front.address() as AddressInfo).port}/`);
    await hasAppCopy(page);
    release = "second";
    await page.reload();
    await shows().waitFor({ state: "attached" });
    release = "old";
    await until("the old release shows", async () =>
      page.reload().then(async () => (await shows().count()) > 0),
    );
  } finally {
    await page.context().close();
    front.close().closeAllConnections();
  }
});

const files = [ebb, episode];

interface Edit {
  id: string;
  apply(marks: Marks): void;
}

interface Marks {
  isFavourite: boolean;
  rating: number;
  plays: number;
}

interface Device {
  page: Page;
  isOnline: boolean;
  /** How far its clock is wrong. */
  errorMs: number;
  waiting: Edit[];
}

async function marksAtHome(): Promise<Marks[]> {
  const items = await Promise.all(files.map(({ id }) => api<Item>(`${home}/items/${id}`)));
  return items.map(({ favouriteAt, rating = 0, playCount = 0 }) => ({
    isFavourite: !!favouriteAt,
    rating,
    plays: playCount,
  }));
}

/** Far more than any request takes, so that the order of two edits is never in doubt. */
async function passTenMinutes(devices: Device[]): Promise<void> {
  aheadMs += 600_000;
  writeFileSync(site.clocks, new BigInt64Array([BigInt(aheadMs)]), { flag: "r+" });
  for (const { page, errorMs } of devices) await set(page, "clock", aheadMs + errorMs);
}

/** Makes one edit in the app. What a toggle does depends on what that device shows. */
async function edit(page: Page, draw: (count: number) => number): Promise<Edit> {
  const { id, title, kind } = files[draw(files.length)] ?? ebb;
  const what = draw(3);
  const dialog = page.getByRole("dialog");
  await go(page, `#/item/${id}`);
  await heading(page, title);
  if (what === 0 && kind === "audio") {
    await button(page, "Play").click();
    await plays(page);
    await button(page, /^Open the player/).click();
    await dialog.getByRole("slider", { name: "Position" }).fill("150");
    await plays(page, 150.2);
    await button(dialog, "Clear").click();
    await page.keyboard.press("Escape");
    return { id, apply: (marks) => (marks.plays += 1) };
  }
  if (what === 1) {
    await choose(page, title, "Rate");
    const rating = 1 + draw(5);
    const stars = dialog.getByLabel(`${rating} star`);
    const clears = (await stars.getAttribute("aria-pressed")) === "true";
    await stars.click();
    await dialog.waitFor({ state: "hidden" });
    return { id, apply: (marks) => (marks.rating = clears ? 0 : rating) };
  }
  const toggle = button(page, what === 0 ? "Watched" : "Favourite").first();
  const isOn = await toggle.evaluate(
    (one: HTMLElement) => (one.click(), one.ariaPressed !== "true"),
  );
  await toggle.and(page.locator(`[aria-pressed=${isOn}]`)).waitFor();
  return {
    id,
    apply: (marks) => (what === 0 ? (marks.plays = +isOn) : (marks.isFavourite = isOn)),
  };
}

async function equip(page: Page): Promise<void> {
  await signIn(page, await invite(), "Phone");
  for (const item of [album, episode]) await keep(page, item);
  await holds(page, [...files, flow]);
  await hasAppCopy(page);
}

async function revoke({ page }: Device, login: string): Promise<void> {
  await api(`${home}/logins/${login}`, "DELETE");
  await set(page, "line", "");
  await page.context().setOffline(false);
  await says(page, "its login was revoked");
  await until("the store is erased", async () => !(await stored(page)));
  await equip(page);
}

/** The model: the home has the edits that could reach it, applied in the order of their making. */
async function runModel(seed: number, steps: number, devices: Device[]): Promise<void> {
  let state = seed * 7919;
  const draw = (count: number) => (state = (state * 48271) % 2147483647) % count;
  const first = await marksAtHome();
  const logins = new Map<Device, string>();
  const story: string[] = [];
  let edits: Edit[] = [];
  for (let step = 0; step < steps + devices.length; step += 1) {
    const device = devices[step < steps ? draw(2) : step - steps] as Device;
    const { page } = device;
    const choices = [
      "edit",
      "edit",
      "edit",
      "edit",
      "switch",
      "reload",
      device.isOnline ? "fade" : "edit",
      device.isOnline ? "switch" : "revoke",
    ];
    const action = step < steps ? choices[draw(choices.length)] : device.isOnline || "switch";
    story.push(`${devices.indexOf(device)} ${action}`);
    if (device.isOnline) logins.set(device, (await ask<Session>(page, "session")).login?.id ?? "");
    await passTenMinutes(devices);
    if (action === "fade") await set(page, "line", "fading");
    if (action === "edit" || action === "fade") edits.push(await edit(page, draw));
    if (action === "edit" && !device.isOnline) device.waiting.push(...edits.slice(-1));
    if (action === "fade")
      await page.waitForFunction(() => localStorage.getItem("test-line") === "cut");
    if (action === "reload")
      await page.reload().then(() => page.getByRole("navigation", { name: "Main" }).waitFor());
    if (action === "revoke") {
      await revoke(device, logins.get(device) ?? "");
      edits = edits.filter((one) => !device.waiting.includes(one));
    }
    if (action === "switch" || action === "fade" || action === "revoke") {
      await set(page, "line", "");
      device.isOnline = !device.isOnline;
      await setOnline(page, device.isOnline);
      device.waiting = [];
    }
    if (device.isOnline)
      await until("the outbox is empty", async () => (await stored(page))?.outbox.length === 0);
    const expected = structuredClone(first);
    for (const one of edits.filter(
      (each) => !devices.some(({ waiting }) => waiting.includes(each)),
    ))
      one.apply(expected[files.findIndex(({ id }) => id === one.id)] as Marks);
    assert.deepEqual(await marksAtHome(), expected, `seed ${seed}: ${story.join(", ")}`);
  }
}

test("edits on two devices that go offline, reload and are revoked follow the model", async () => {
  const other = await newPhone();
  await Promise.all([equip(other), hasAppCopy(own)]);
  const devices = [own, other].map((page, at): Device => ({
    page,
    isOnline: true,
    errorMs: at * -86_400_000,
    waiting: [],
  }));
  // This seed has a play whose answer is lost, a conflict, and a reload and a revocation with
  // changes that wait.
  const first = Number(process.env.HEARTH_SEED ?? 652);
  for (let seed = first; seed < first + sweep(1, 3); seed += 1)
    await runModel(seed, sweep(12, 40), devices);
});

test("signing out while offline erases the store, and ends the login at the next contact", async () => {
  await go(own, "#/settings");
  await button(own, "Sign out").waitFor();
  await setOnline(own, false);
  await button(own, "Sign out").click();
  await button(own.getByRole("dialog"), "Sign out").click();
  await heading(own, "Hearth");
  assert.deepEqual((await stored(own))?.copies ?? [], []);
  await own.context().setOffline(false);
  await heading(own, "Sign in to Hearth");
});

test("what is kept shows and plays in a tunnel that comes before the app has its copy", async () => {
  const page = await newPhone();
  await page.addInitScript(() => (navigator.serviceWorker.register = () => new Promise(() => {})));
  await signIn(page, await invite(), "Hasty");
  await keep(page, album);
  await holds(page, [ebb, flow]);
  await setOnline(page, false);
  await lists(page, album.title, /^Kept/);
  await page.getByRole("link", { name: album.title }).click();
  await button(page, "Play").click();
  await plays(page);
});
