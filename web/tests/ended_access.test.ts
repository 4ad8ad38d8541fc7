// What is loaded stops when its link is revoked or its folder is taken away.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Homes, Item, Link, LoginInvitation, Page as Items, Scan } from "../src/api/types";
import { ask, button, go, heading, inspect, logIn, open, phone } from "./browser";
import { playback, plays, says, site, until } from "./browser";

const owner = await logIn();
const home = `homes/${(await ask<Homes>(owner, "homes")).homes[0]?.id}`;

async function named(title: string): Promise<Item> {
  const { items } = await ask<Items>(owner, `${home}/search?q=${title}`);
  return items.find((one) => one.title === title) ?? assert.fail(title);
}

await until("the scan is over", async () => {
  return (await ask<Scan>(owner, `${home}/scan`)).finished > 0;
});
const [song, film, other] = [await named("Drone"), await named("Reel"), await named("Other")];

/** Both are long, and so small that they are loaded whole. */
async function start(page: Page, item: Item): Promise<void> {
  if (item === film) return go(page, `#/watch/${film.id}`);
  await go(page, `#/item/${song.id}`);
  await button(page.getByRole("main"), "Play").click();
  await plays(page, 1);
}

const hide = (page: Page) =>
  page.evaluate(() => {
    Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange"));
  });

const isSilent = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll<HTMLMediaElement>("audio, video")].every(({ paused }) => paused),
  );

const give = (...folders: (string | undefined)[]) =>
  ask(owner, `${home}/persons`, "POST", { name: "Kim", folders });

async function child(): Promise<Page> {
  await give(song.parent, film.parent, other.parent);
  const wish = { person: "Kim", lan: true };
  const { url } = await ask<LoginInvitation>(owner, `${home}/logins/invitations`, "POST", wish);
  const page = await open(url, phone);
  await button(page, "Sign in").click();
  await page.getByRole("navigation", { name: "Main" }).waitFor();
  return page;
}

for (const item of [song, film]) {
  const element = item === film ? "video" : undefined;

  test(`a friend's hidden page stops ${item.title} when the link is revoked`, async (t) => {
    const link = await ask<Link>(owner, `${home}/links`, "POST", { item: item.id });
    const friend = await open(link.url, phone);
    await start(friend, item);
    await plays(friend, 2, element);
    await hide(friend);
    const began = Date.now();
    await ask(owner, `${home}/links/${link.id}`, "DELETE");
    await heading(friend, "This link does not work");
    await until("it is silent", () => isSilent(friend));
    t.diagnostic(`it stopped after ${Date.now() - began} ms`);
    await friend.context().close();
  });

  test(`a child's hidden page stops ${item.title} only when its folder is taken`, async (t) => {
    const page = await child();
    await start(page, item);
    await plays(page, 2, element);
    await hide(page);
    const checked = page.waitForResponse(new RegExp(`items/${item.id}\\?`));
    await give(item.parent);
    await checked;
    await plays(page, (await playback(page, element)).time + 1, element);
    const began = Date.now();
    await give(other.parent);
    await says(page, "This is not in the library");
    await until("it is silent", () => isSilent(page));
    t.diagnostic(`it stopped after ${Date.now() - began} ms`);
    await inspect(page, `taken-${item.title}`);
    await page.context().close();
  });
}

test("an open photo closes when its link is revoked or its folder is taken", async () => {
  const photo = await named("Dune");
  const link = await ask<Link>(owner, `${home}/links`, "POST", { item: photo.parent });
  const [friend, kim] = [await open(link.url, phone), await child()];
  await give(photo.parent);
  await go(kim, `#/item/${photo.parent}`);
  for (const page of [friend, kim]) {
    const waiting = page.waitForRequest(/wait=1/);
    await button(page, /^Dune/).click();
    await waiting;
  }
  await ask(owner, `${home}/links/${link.id}`, "DELETE");
  await give(other.parent);
  await heading(friend, "This link does not work");
  await says(kim, "This is not in the library");
  for (const page of [friend, kim]) {
    await page.getByRole("dialog", { name: "Photo viewer" }).waitFor({ state: "detached" });
    await page.context().close();
  }
});

test("a friend's gateway stops a song when its share is revoked", async (t) => {
  const account = (await ask<{ id: string }>(owner, "accounts/ben")).id;
  const wish = { home: home.slice("homes/".length), account, everything: true };
  const { event } = await ask<{ event: number }>(owner, "shares", "POST", wish);
  const friend = await open(site.url);
  await until("the share is there", async () => {
    return !!(await ask<Partial<Item>>(friend, `${home}/items/${song.id}`)).id;
  });
  await friend.reload();
  await start(friend, song);
  const began = Date.now();
  await ask(owner, `shares/${event}`, "DELETE");
  await until("it is silent", () => isSilent(friend));
  t.diagnostic(`it stopped after ${Date.now() - began} ms`);
  await friend.context().close();
});

test("a proxy's 404 stops nothing", async () => {
  const link = await ask<Link>(owner, `${home}/links`, "POST", { item: song.id });
  const friend = await open(link.url, phone);
  await friend.route(/wait=1/, (route) => route.fulfill({ status: 404, body: "" }));
  await start(friend, song);
  await plays(friend, 3);
  await says(friend, "Shared with you");
});
