// What a phone keeps through the edge. The tests named kept*.test.ts have a reverse proxy.

import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Homes, Item, LoginInvitation, Page as Items } from "../src/api/types";
import { hasAppCopy, keep, lists, newPhone, set, signIn, stored } from "./away_phone";
import { button, go, heading, inspect, plays, says, site, until } from "./browser";
import { longTest } from "./suite";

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
const invite = async () => (await api<LoginInvitation>(`${home}/logins/invitations`, "POST")).url;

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
      ({ key, share }) => share === 1 && /^\w+( #\d+)?$/.test(key),
    );
    return whole?.map(({ key }) => key.split(" ")[0]).join() === wanted;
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

test("a file that has changed is fetched anew, and one that is gone can be removed", async () => {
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
  await go(own, "#/kept");
  await own.reload();
  await button(own, "Remove the entries that have left the library").click();
  await holds(own, [episode, ebb, flow]);
  await until(
    "the new file is here",
    async () => !!(await stored(own))?.copies.some(({ size }) => size === (flow.size ?? 0) + 1000),
  );
});

longTest("the app's copy is made after a first try has failed, and follows an upgrade", async () => {
  // This front passes the app on with the name of a release in it.
  let release = "first";
  let refusals = 2;
  const pem = readFileSync(site.key);
  const front = createServer({ key: pem, cert: pem }, ({ url = "/" }, response) => {
    response.setHeader("Hearth-Answer", "1");
    if (url.startsWith("/api/")) return void response.end('{"signedIn": false}');
    if (url === "/icon-512.png" && refusals-- > 0) return void response.writeHead(502).end();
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
  } finally {
    await page.context().close();
    front.close().closeAllConnections();
  }
});

test("signing out while offline erases the store, and ends the login at the next contact", async () => {
  await hasAppCopy(own);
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
  await go(page, "#/search?q=t.i.d.e.s");
  await page.locator(".found").getByRole("link", { name: album.title }).waitFor();
});

test("a used sign-in link opens the app while offline", async () => {
  const [page, link] = [await newPhone(), await invite()];
  await signIn(page, link, "Returning");
  await keep(page, album);
  await hasAppCopy(page);
  await setOnline(page, false);
  await page.goto("about:blank");
  await page.goto(link);
  await page.getByRole("link", { name: album.title }).first().waitFor();
});
