// This device obeys tests/data/player_rules.json, as screens and renderers do in the system tests.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import type { Request } from "playwright-core";
import type { Homes, Item, Page, PlaybackPlan } from "../src/api/types";
import { button, go, heading, logIn, playback, plays, until } from "./browser";
import { stored } from "./away_phone";
import { sweep } from "./suite";

interface Rules {
  progress: { name: string; file: string; leftAtS: number; played: boolean; placeS: number }[];
  queues: {
    name: string;
    play: string;
    watched?: string[];
    places?: Record<string, number>;
    titles: string[];
    index: number;
    positionS?: number;
  }[];
  languages: {
    name: string;
    file: string;
    languages: object;
    soundNumber: number;
    subtitleNumber: number;
  }[];
}

const rules = JSON.parse(readFileSync("../tests/data/player_rules.json", "utf8")) as Rules;

/** The quick command takes only the named rows of a table. */
const rowsOf = <Row extends { name: string }>(table: Row[], ...names: string[]): Row[] =>
  sweep(
    names.map((name) => table.find((row) => row.name === name) ?? assert.fail(name)),
    table,
  );

const page = await logIn();
const bar = page.getByRole("region", { name: "Player" });

const unanswered = new Set<Request>();
page.on("request", (request) => request.method() !== "GET" && unanswered.add(request));
page.on("requestfinished", (request) => unanswered.delete(request));
page.on("requestfailed", (request) => unanswered.delete(request));

function api<T>(path: string, method = "GET", body?: object): Promise<T> {
  const call = async (wish: { path: string; method: string; body?: string }): Promise<T> => {
    const key = localStorage.getItem("page-key") ?? "";
    const headers = {
      "Hearth-Page": "1",
      "Hearth-Page-Key": key,
      "Content-Type": "application/json",
    };
    const answer = await fetch(`/api/v1/${wish.path}`, { ...wish, headers });
    if (!answer.ok) throw new Error(`${wish.path}: ${await answer.text()}`);
    return (answer.status === 204 ? undefined : await answer.json()) as T;
  };
  return page.evaluate(call, { path, method, body: JSON.stringify(body) });
}

const home = `homes/${(await api<Homes>("homes")).homes[0]?.id}`;
const known = new Map<string, Item>();
async function learn(list: string): Promise<Item[]> {
  const { items } = await api<Page>(`${home}/${list}`);
  for (const item of items) {
    if (!known.has(item.title)) known.set(item.title, item);
    if (item.kind === "container") await learn(`items?parent=${item.id}`);
  }
  return items;
}
const roots = await learn("items");
for (const view of ["albums", "audiobooks", "series"]) {
  for (const item of await learn(`views/${view}`)) known.set(item.title, item);
}
const pathOf = (title: string): string => `${home}/items/${known.get(title)?.id}`;

/** Leaves what plays, and waits until the home has heard of that. */
async function leave(): Promise<void> {
  await go(page, "#/library");
  await page.locator("video").waitFor({ state: "detached" });
  if ((await playback(page)).isPlaying) {
    const saved = page.waitForResponse(
      (answer) => answer.request().method() === "PUT" && /\/queue\b/.test(answer.url()),
    );
    await button(bar, "Pause").click();
    await saved;
  }
  await api("homes");
  await until(
    "all changes are saved",
    async () => !(await stored(page))?.outbox.length && unanswered.size === 0,
  );
}

async function forgetProgress(): Promise<void> {
  await leave();
  for (const { id } of roots) await api(`${home}/items/${id}/watched`, "DELETE");
}

async function playHere(title: string): Promise<void> {
  await go(page, `#/item/${known.get(title)?.id}`);
  await heading(page, title);
  await button(page, `More for ${title}`).first().click();
  await button(page.getByRole("dialog"), "Play on …").click();
  await button(page, "This device").click();
}

const progress = rowsOf(
  rules.progress,
  "a film is left in its credits",
  "a song is left after its middle",
);

for (const { name, file, leftAtS, played, placeS } of progress) {
  test(name, async () => {
    await forgetProgress();
    const { kind, playCount = 0 } = await api<Item>(pathOf(file));
    const media = kind === "video" ? "video" : undefined;
    await playHere(file);
    await plays(page, 0, media);
    await (media ? page.locator(".watch") : bar)
      .getByRole("slider", { name: "Position" })
      .fill(`${leftAtS}`);
    await plays(page, leftAtS + 0.3, media);
    await leave();
    const left = await api<Item>(pathOf(file));
    assert.equal((left.playCount ?? 0) - playCount, played ? 1 : 0);
    const beyondS = (left.positionMs ?? 0) / 1000 - placeS;
    assert.ok(beyondS >= 0 && beyondS <= (placeS && 20), `${left.positionMs} ms`);
  });
}

// This device shows photos in the viewer, which has no queue.
const isSlideShow = ({ titles }: { titles: string[] }): boolean =>
  titles.some((title) => known.get(title)?.kind === "image");

const queues = rowsOf(
  rules.queues,
  "a series in an unfinished episode",
  "a film in two parts", // Its stills once went by in a moment.
);

for (const row of queues.filter((one) => !isSlideShow(one))) {
  test(`Play on ${row.name}`, async () => {
    const { titles, index, positionS = 0 } = row;
    await forgetProgress();
    for (const title of row.watched ?? []) await api(`${pathOf(title)}/watched`, "PUT");
    for (const [title, seconds] of Object.entries(row.places ?? {}))
      await api(`${pathOf(title)}/position`, "PUT", { positionMs: seconds * 1000 });
    await playHere(row.play);
    const isFilm = known.get(titles[index] ?? "")?.kind === "video";
    const { time } = await plays(page, 0, isFilm ? "video" : undefined);
    assert.ok(time >= positionS && time < positionS + 20, `${time} s`);
    if (isFilm) {
      await plays(page, positionS + 1, "video");
      for (const [at, title] of titles.slice(index).entries()) {
        const url = page.url();
        if (at > 0) await button(page.locator(".watch"), "Next").dispatchEvent("click");
        await until("the next begins", () => at === 0 || page.url() !== url);
        await page.locator(".watch h1", { hasText: title }).waitFor({ state: "attached" });
      }
      return;
    }
    await button(bar, /^Open the player/).click();
    await page.getByText(`${index + 1} of ${titles.length} tracks`).waitFor();
    assert.deepEqual(await page.locator(".queue .row .title").allTextContents(), titles);
  });
}

test("who leaves just as the next episode appears is not brought back to it", async () => {
  await forgetProgress();
  await playHere("Calm");
  await plays(page, 0, "video");
  await page.evaluate(() => {
    const observer = new MutationObserver(() => {
      if (document.querySelector(".watch h1")?.textContent !== "Return") return;
      observer.disconnect();
      setTimeout(() => (location.hash = "#/library"));
    });
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  });
  await button(page.locator(".watch"), "Next").dispatchEvent("click");
  await until("the library is shown", () => page.url().endsWith("#/library"));
  await page.locator("video").waitFor({ state: "detached" });
});

const choices = rowsOf(rules.languages, "German sound, and not its commentary");

for (const { name, file, languages, soundNumber, subtitleNumber } of choices) {
  test(name, async () => {
    await forgetProgress();
    await api(`${home}/languages`, "PUT", languages);
    const answer = page.waitForResponse(/\/playback$/);
    await playHere(file);
    const { sound, subtitles } = (await (await answer).json()) as PlaybackPlan;
    assert.deepEqual(
      [(sound?.track ?? -1) + 1, (subtitles?.track ?? -1) + 1],
      [soundNumber, subtitleNumber],
    );
  });
}
