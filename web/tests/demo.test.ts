// The tour of the demo, from the link that plain `hearth up` prints. If HEARTH_PICTURES names a
// folder, the README's pictures are saved there.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { places } from "../src/pages/places";
import { ask, button, go, inspect, open, phone, picture, playback, plays } from "./browser";
import { says, screenshot, site } from "./browser";

const page = await open(site.login, { width: 1280, height: 900 });
const region = (name: string) => page.getByRole("group", { name: `Region ${name}` });

async function windowOf(label: string, size: { width: number; height: number }): Promise<Page> {
  const [opened] = await Promise.all([
    page.context().waitForEvent("page"),
    button(page, label).click(),
  ]);
  await opened.setViewportSize(size);
  return opened;
}

async function playAlbum(player: Page, title: string): Promise<void> {
  await go(player, "#/albums");
  await player.getByRole("link", { name: title }).first().click();
  await button(player.getByRole("main"), "Play").click();
  await plays(player, 1);
}

test("the player plays a song, has no empty section, and refuses no link of its help", async () => {
  const player = await windowOf("Open the player", { width: 1040, height: 800 });
  await player.getByRole("navigation", { name: "Main" }).waitFor();
  const { homes } = await ask<{ homes: { id: string }[] }>(player, "homes");
  for (const { name } of places.filter(({ name }) => name !== "folders")) {
    const view = await ask<{ items: unknown[] }>(player, `homes/${homes[0]?.id}/views/${name}`);
    assert.ok(view.items.length > 0, `${name} is empty`);
  }
  await says(player, "Night Train");
  await screenshot(player, "player");
  await go(player, "#/settings/help");
  const links = player.getByRole("main").locator('a[href^="#/settings/"]');
  await links.nth(5).waitFor();
  for (const hash of await links.evaluateAll((all) => all.map((a) => a.getAttribute("href")))) {
    await go(player, hash ?? "");
    await player.getByRole("heading", { level: 1, name: /^(?!Help)/ }).waitFor();
    assert.equal(await player.getByText("This login cannot do that").count(), 0, `${hash}`);
    await go(player, "#/settings/help");
    await links.first().waitFor();
  }
  await playAlbum(player, "Tides");
  await go(player, "#/albums");
  await says(player, "Signal");
  await picture("desktop", player);
  await player.close();
});

test("a phone signs in, and plays on the TV", async () => {
  const tv = await windowOf("Open a TV", { width: 960, height: 540 });
  await tv.locator("#code", { hasText: /\w/ }).waitFor();
  await tv.keyboard.press("Enter");
  await page.getByLabel("The TV's code").fill("wrong");
  await button(page, "Approve").click();
  await page.locator("#home-error", { hasText: /code/ }).waitFor();
  await page.getByLabel("The TV's code").fill(await tv.innerText("#code"));
  await button(page, "Approve").click();
  await says(tv, "A Day in the Hills");
  await screenshot(tv, "tv library");

  const own = await windowOf("Open a phone", phone);
  await button(own, "Sign in").click();
  await own.getByRole("navigation", { name: "Main" }).waitFor();
  await playAlbum(own, "First Light");
  await button(own, /^Open the player/).click();
  await own.emulateMedia({ colorScheme: "dark" });
  await picture("phone", own);
  await button(own, "Play on …").last().click();
  await button(own, /Demo TV/).click();
  await plays(tv, 3, "#media");
  await picture("tv", tv);
  await Promise.all([own.close(), tv.close()]);
});

test("the film plays on when its region is lost, and the findings clear afterwards", async (t) => {
  await page.reload(); // The film begins again, however long the steps above took.
  await plays(page, 1, "#film");
  await says(page, "finds nothing wrong");
  await inspect(page, "demo");
  const lose = button(page, /^Lose the region/);
  const lost = (await lose.innerText()).split(" ").at(-1) ?? "";
  await region(lost).getByText("1 stream to players").waitFor();
  const began = Date.now();
  await lose.click();
  await region(lost).getByText(`${lost} is down`).waitFor();
  t.diagnostic(`the picture followed after ${Date.now() - began} ms`);
  await says(page, "Other directories took over the accounts within");
  await says(page, /The film (did not pause|paused for (?!0\.0))/);
  await says(page, new RegExp(`The stream moved to the region (?!${lost})`));
  await says(page, new RegExp(`directory ${lost} .* does not answer`));
  await page.getByText("Runbook: HearthServerDown").first().click();
  await says(page, "Read the log of the process, and restart it");
  await says(page, "hearth drill run region-loss-hard");
  await page.getByText("Runbook: HearthServerDown").first().click();
  await picture("cluster", page, page.locator(".stage"));
  await inspect(page, "demo with a lost region");

  // What the browser had read ahead proves nothing, so the film has to play beyond that.
  const beyond = await page.locator("#film").evaluate((film: HTMLVideoElement) => {
    const { buffered, duration } = film;
    const end = buffered.end(buffered.length - 1);
    film.playbackRate = 4;
    return { end, duration };
  });
  assert.ok(beyond.end < beyond.duration - 10, "the film was read ahead whole");
  t.diagnostic((await page.innerText("#measured")).replace(/\s+/g, " "));
  await plays(page, beyond.end + 1, "#film");
  assert.ok((await playback(page, "#film")).time > beyond.end);

  await button(page, "Bring everything back").click();
  await says(page, "finds nothing wrong");
  assert.equal(await page.innerText("#verdict"), "Healthy");
});

test("one server is killed and started", async () => {
  await region("ap").getByText("ap super-peer", { exact: true }).waitFor();
  await button(page, "Kill ap/super-peer/1").click();
  await region("ap").getByText("down", { exact: true }).waitFor();
  await says(page, "hearth drill run superpeer-crash-midstream");
  await button(page, "Start ap/super-peer/1").click();
  await region("ap").getByText("down", { exact: true }).waitFor({ state: "hidden" });
});

const filmTime = async () => (await playback(page, "#film")).time;
const focused = () => page.evaluate(() => document.activeElement?.ariaLabel);

test("a button keeps the focus", async () => {
  await button(page, "Kill ap/directory/1").focus();
  for (const next of ["Start", "Kill"]) {
    await page.keyboard.press("Enter");
    await button(page, `${next} ap/directory/1`).waitFor();
    assert.equal(await focused(), `${next} ap/directory/1`);
  }
  await region("ap").getByText("down", { exact: true }).waitFor({ state: "hidden" });
});

test("a film that the visitor has paused is not said to have played on", async () => {
  await plays(page, 1, "#film");
  await page.locator("#film").evaluate((film: HTMLVideoElement) => film.pause());
  await button(page, /^Lose (the|a) region/).click();
  await says(page, "The film was not playing");
  assert.doesNotMatch(await page.innerText("#measured"), /did not pause/);
  await button(page, "Bring everything back").click();
  await says(page, "finds nothing wrong");
});

test("a film that waits in a seek is said to have paused", async () => {
  await page.reload();
  await plays(page, 1, "#film");
  await page.route(/\?start=/, () => {});
  await button(page, "Kill ap/directory/1").click();
  await page
    .locator("#film")
    .evaluate((film: HTMLVideoElement) => (film.currentTime = film.duration - 5));
  await says(page, "The film paused for");
  await page.unrouteAll();
  await button(page, "Bring everything back").click();
  await page.reload();
  await says(page, "finds nothing wrong");
});

test("all regions are shown as down, also after a reload, and the film returns with them", async () => {
  for (const name of ["eu", "us", "ap"]) await button(page, `Lose ${name}`).click();
  for (const step of ["lost", "reloaded"]) {
    await says(page, "No directory is running");
    for (const name of ["eu", "us", "ap"]) await says(page, `${name} is down`);
    assert.equal(await page.innerText("#verdict"), "6 down");
    assert.doesNotMatch(await page.innerText("main"), /follows|\.sock|\/overview/);
    await inspect(page, `demo with all regions ${step}`);
    if (step === "lost") await page.reload();
  }
  await says(page, "does not play");
  assert.equal(await filmTime(), 0);
  await button(page, "Bring everything back").click();
  await plays(page, 1, "#film");
  assert.ok(await page.locator("#film-error").isHidden());
});

test("a finding names no groups, and an ended demo says nothing of its film", async () => {
  const ending = await open(site.login);
  await says(ending, "The film streams through");
  const findings = [{ text: "group 1, 2, 3: no leader", alert: "", runbook: "" }];
  await ending.route("**/api/cluster", async (route) => {
    const shown = (await (await route.fetch()).json()) as object;
    await route.fulfill({ json: { ...shown, findings } });
  });
  await says(ending, "For some accounts: no leader");
  await ending.route("**/api/**", (route) => route.abort());
  await says(ending, "has ended");
  assert.doesNotMatch(await ending.innerText("main"), /The film streams|Lose the region/);
  await screenshot(ending, "demo ended");
  await ending.unrouteAll({ behavior: "ignoreErrors" });
  await ending.close();
});

test("a visitor learns what Hearth is, and a phone keeps the film in view", async () => {
  const narrow = await open(site.login, phone);
  await says(narrow, "Hearth plays the music, films and photos");
  await narrow.locator("#edges-about").waitFor({ state: "hidden" });
  await narrow.locator(".hcp-tile").first().waitFor();
  await narrow.locator("#picture").evaluate((all) => all.scrollIntoView({ block: "end" }));
  await screenshot(narrow, "demo scrolled");
  const film = await narrow.locator("#film").boundingBox();
  assert.ok(film && film.y >= 0 && film.y + film.height < phone.height / 2, JSON.stringify(film));
  await narrow.close();
});

test("without its token, the page says what to open", async () => {
  const stranger = await open(new URL("/", site.login).href);
  await says(stranger, "This page is locked");
  assert.equal(await stranger.getByRole("button").count(), 0);
});

test("75 servers stay readable, and names stay text", async () => {
  const large = await open(new URL("/", site.login).href);
  const regions = ["eu", "us", "ap", "sa", "<img src=x onerror=alert(1)>"];
  const servers = Array.from({ length: 75 }, (_, at) => {
    const role = ["directory", "edge", "super-peer", "super-peer", "super-peer"][(at % 15) % 5];
    const counts = { leads: at % 3, homes: 41_000 + 137 * at, streams: 900 + 11 * at };
    const id = (0x1a2b3c4d + at * 0x1f3a7b1).toString(16);
    return { id, role, region: regions[Math.floor(at / 15)], up: at !== 17, ...counts };
  });
  const findings = [{ text: `${servers[33]?.id} is <b>late</b>`, alert: "", runbook: "" }];
  await large.route("**/api/cluster", (route) => route.fulfill({ json: { servers, findings } }));
  await says(large, "is <b>late</b>");
  await says(large, "<img src=x");
  assert.equal(await large.locator(".hcp-tile").count(), 75);
  assert.equal(await large.locator(".hcp-troubled").count(), 1);
  await inspect(large, "75 servers");
});

if (site.url)
  test("a drill's report shows the lost region at its time", async () => {
    const report = await open(site.url, { width: 1000, height: 820 });
    await says(report, "region-loss-hard");
    await picture("report", report);
    const cluster = report.locator("#cluster");
    await report.getByRole("slider").fill("40");
    assert.match(await cluster.innerText(), /us is down/);
    await report.getByRole("slider").fill("10");
    assert.doesNotMatch(await cluster.innerText(), /down/);
  });
