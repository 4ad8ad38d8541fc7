// After any two taps that move a place or change marks, the person can get back to where they were,
// on that device and on their phone. Each seed draws a pair for the phone and one for the TV, on one kind of item.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { sittingsOf, waysBack } from "../src/text/history";
import { site } from "./browser";
import { draw, seeds, sow } from "./seeds";
import { calm, calmTv, onPhone, onTv, pressOnTv, stopTv, type Device } from "./taps_devices";
import { furnish, holdings, lossesSince, phone, tv } from "./taps_site";

/** A book in parts, a series, a film, a book in one file, an episode, an album and a playlist. */
const titles = ["Saga", "Tides", "Salt", "Voyage", "Episode 2", "Meadow", "Morning"];
/** Most controls only lead to others. A pair that is not complete after so many stays as it is. */
const pressesMax = 16;
const pauseKey = 19;

/** How often a page has changed something at the home, or has started or moved its player. */
let effects = 0;
for (const page of [phone, tv]) {
  page.on("request", (asked) => {
    const isChange = asked.method() !== "GET" && !/\/(queue|position|report)\b/.test(asked.url());
    effects += +(isChange || /"key"/.test(asked.postData() ?? ""));
  });
}
await phone.exposeFunction("noteEffect", () => (effects += 1));
await phone.addInitScript(
  `for (const name of ["play", "seeking"]) addEventListener(name, () => noteEffect(), true)`,
);

/** Lets whatever plays go on for so many tenths of a second. Returns whether anything does. */
function playsOn(page: Page, tenths: number): Promise<boolean> {
  return page.evaluate(async (wanted) => {
    const all = [...document.querySelectorAll<HTMLMediaElement>("audio[data-active], video")];
    const media = all.find(({ paused }) => !paused);
    for (let heard = 0; media && !media.paused && heard < wanted; heard += +(media.readyState > 2))
      await new Promise((go) => setTimeout(go, 100));
    return !!media;
  }, tenths);
}

/** Pauses both devices, as a headset's button would, and waits for what they save. */
async function settle(): Promise<void> {
  // The first second of a book is no place yet.
  const [, isTvOn] = await Promise.all([playsOn(phone, 11), playsOn(tv, 11)]);
  if (isTvOn) await pressOnTv(pauseKey);
  await phone.evaluate(async () => {
    document.querySelectorAll<HTMLMediaElement>("audio, video").forEach((media) => media.pause());
    const queueSavedMs = 600; // The queue is saved after half a second.
    await new Promise((go) => setTimeout(go, queueSavedMs));
  });
  await Promise.all([calm(), calmTv()]);
}

async function tapTwice(device: Device, title: string, story: string[]): Promise<void> {
  await device.show(draw() < 0.2 ? undefined : title);
  for (let [presses, taps] = [0, 0]; presses < pressesMax && taps < 2; presses += 1) {
    const known = effects;
    const label = await device.tap([draw(), draw()]);
    if (label === undefined) await device.show(title);
    if (label === undefined || effects === known) continue;
    taps += 1;
    story.push(`“${label}”`);
    await playsOn(device.page, 1);
  }
}

async function takeOffer(): Promise<boolean> {
  const isTaken = await phone.evaluate(() => {
    const offer = document.querySelector<HTMLElement>(".notice .button");
    offer?.click();
    return !!offer;
  });
  if (isTaken) await calm().then(settle);
  return isTaken;
}

/** Goes back through what the history has gained, the latest first, until nothing is lost. */
async function getBack(device: Device, known: Set<string>, losses: () => Promise<string[]>) {
  const due = (await onPhone.history()).filter(({ id, isUndo }) => !known.has(id) && !isUndo);
  for (const { id } of due) {
    if ((await losses()).length === 0) return;
    known.add(id);
    const ways = sittingsOf(await device.history()).map((sitting) =>
      waysBack(sitting).findIndex(({ entry }) => entry.id === id),
    );
    const row = ways.findIndex((way) => way >= 0);
    if (row >= 0) await device.goBack(row, ways[row] ?? 0);
    await settle();
  }
}

const tally = { pairs: 0, withLoss: 0, byHistory: 0 };

async function tryPair(device: Device, title: string, story: string[]): Promise<void> {
  await phone.evaluate(() => localStorage.removeItem("output"));
  await Promise.all([phone.goto("about:blank"), stopTv()]);
  const furnishedAt = Date.now();
  await furnish(new Date(furnishedAt - (draw() < 0.5 ? 0 : 86_400_000)).toISOString());
  const [before, entries] = await Promise.all([holdings(), onPhone.history()]);
  const losses = () => lossesSince(before, furnishedAt);
  await phone.goto(new URL("/#/", site.login).href);
  await phone.getByRole("button", { name: /^Open the player.*Daisy/ }).waitFor();

  story.push(`on the ${device.name}:`);
  // A TV knows only what was done on it.
  const [isOfferTaken, helper] = [draw() < 0.5, draw() < 0.5 ? onPhone : device];
  await tapTwice(device, title, story);
  await settle();
  const lost = await losses();
  tally.pairs += 1;
  if (lost.length === 0) return;
  tally.withLoss += 1;
  story.push(`lost ${lost.join(", ")};`);
  while (isOfferTaken && (await losses())[0] && (await takeOffer())) story.push("Undo;");
  if ((await losses()).length === 0) return;
  tally.byHistory += 1;
  story.push(`history on the ${helper.name};`);
  const known = new Set(entries.map(({ id }) => id));
  // A TV plays from the place to which it goes back, and a book that it plays replaces the queue.
  for (let round = 0; round < 2; round += 1) await getBack(helper, known, losses);
  assert.deepEqual(await losses(), [], story.join(" "));
}

const tried = seeds(0, 3, 50);
for (const seed of tried) {
  const title = titles[seed % titles.length] ?? "";
  test(`seed ${seed}: no two taps on ${title} lose anything for good`, async (context) => {
    const story: string[] = [];
    for (const [at, device] of [onPhone, onTv].entries()) {
      sow(2 * seed + at);
      await tryPair(device, title, story);
    }
    context.diagnostic(story.join(" "));
  });
}

test("some of the taps have lost something, so the way back was tried", (context) => {
  context.diagnostic(JSON.stringify(tally));
  assert.ok(tally.withLoss > 0 || tried.length < 3);
});
