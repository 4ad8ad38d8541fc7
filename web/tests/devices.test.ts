// A phone, a computer and a TV take seeded steps through the real pages, with reloads, lost answers
// and a cut line. After each step, what they show and what the home has must follow four rules:
//
// - "Play" plays what the page shows, in that order.
// - A page shows the home's answer, plus this device's changes that the home has not yet taken. It
//   shows another device's change when it is opened, or else within 20 s.
// - A change says only what the person changed, and takes effect once.
// - What is playing survives a cut line and the way to a TV and back. A reload only pauses it.

import { test } from "node:test";
import { site, until } from "./browser";
import { check, isOnline, reconnect, type Device, type Model } from "./devices_model";
import {
  computer,
  furnish,
  inBrowser,
  pages,
  phone,
  readFilmPlace,
  readHome,
  readHomeQueue,
} from "./devices_site";
import type { PageName } from "./devices_site";
import { films, marks, music, openPage, playlists, type Deed, type Step } from "./devices_steps";
import { passTenMinutes, setLine, switchLine } from "./kept_site";
import { draw, pick, seeds, sow } from "./seeds";

const stepsPerSeed = 20;
const followMs = 20_000;
/** After each step, so that what the app saves with a short delay is saved before the next one. */
const stepMs = 600;

interface Topic {
  steps: Record<string, Step>;
  pages: PageName[];
}

/** A seed keeps to one topic, or two, so that its steps meet each other. */
const topics: Topic[] = [
  { steps: marks, pages: ["Meadow", "Tracks"] },
  { steps: playlists, pages: ["the playlist", "Meadow"] },
  { steps: music, pages: ["Meadow", "Harbour", "Tracks", "the playlist"] },
  { steps: films, pages: [] },
];

/** The clocks leap while a line is cut, so that the order of two changes is never in doubt. */
const leap = () => passTenMinutes([phone, computer]);

/** As after a sleep, the page asks the TV, whose clock has not leapt, where it is. */
async function wake({ browser }: Device): Promise<void> {
  const reported = browser.page.waitForResponse(/\/renderers\/\w+\?after=0$/);
  await browser.page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await (await reported).finished();
}

async function wait(model: Model): Promise<void> {
  // The device that plays saves its place first.
  const { devices, lastUsed } = model;
  for (const device of lastUsed === devices[1] ? [...devices].reverse() : devices) {
    await inBrowser(device.browser, "pass", followMs);
    device.mustKnow = "all";
  }
}

async function comeBack(model: Model, device: Device): Promise<void> {
  await switchLine(device.browser, "open");
  reconnect(model, device);
  await inBrowser(device.browser, "pass", followMs);
  device.mustKnow = "all";
}

/** Only the phone leaves the network. A film is not kept, and the TV is told nothing from there. */
const mayLeave = (model: Model, device: Device) =>
  device.browser === phone && isOnline(device) && !device.film && !model.tv;

const commonSteps = (openable: PageName[]): Record<string, Step> => ({
  ...Object.fromEntries(
    openable.map((page): [string, Step] => [
      `opens ${page}`,
      (_, device) => () => openPage(device, page),
    ]),
  ),
  reloads: (model, device) => async () => {
    const before = await readFilmPlace();
    await device.browser.page.reload({ waitUntil: "domcontentloaded" });
    await device.browser.page.locator(".shell").waitFor({ state: "attached" });
    for (const playing of [device.queue, device.film]) if (playing) playing.isPaused = true;
    if (device.film) Object.assign(device.film, model.chosen);
    if (device.film && model.lastWatcher !== device) {
      // The page shows the home's place, which the other player may have saved anew meanwhile.
      const after = await readFilmPlace();
      const at = Date.now() - 1000 * Math.abs(after - before);
      device.film.place = { seconds: Math.min(before, after), at };
    }
    device.mustKnow = "all";
  },
  "waits 20 s": (model, device) => device.browser === phone && (() => wait(model)),
  "loses the line": (model, device) =>
    mayLeave(model, device) && (() => switchLine(device.browser, pick(["flight", 502] as const))),
  "comes back": (model, device) => !isOnline(device) && (() => comeBack(model, device)),
});

/** The home takes the step's change, but its answers are lost: a few, or all until the line goes. */
async function loseAnswers(model: Model, device: Device, deed: Deed) {
  const { browser } = device;
  const count = pick(mayLeave(model, device) ? [1, 2, 3, Infinity, Infinity] : [1, 2, 3]);
  const before = new Map(device.oldest);
  let lost = 0;
  browser.loses = (method, url) => {
    const isChange = method !== "GET" && /\/(playlists|rating|favourite)/.test(url);
    return isChange && (lost += 1) <= count;
  };
  const told = String(await deed());
  await until("an answer is lost", () => lost > 0);
  await inBrowser(browser, "settle");
  if (count === Infinity) await switchLine(browser, "flight");
  browser.loses = undefined;
  if (count < Infinity) await inBrowser(browser, "pass", followMs);
  // Only marks can be changed offline, so a playlist may show as it was until the line is back.
  else if (/^(name|comment|songs)/.test(told)) device.oldest = before;
  return `${told}, losing ${count < Infinity ? `${count} of its answers` : "its answer and the line"}`;
}

async function begin(openable: PageName[], plays: boolean): Promise<Model> {
  const devices = Object.entries({ phone, computer }).map(([name, browser]): Device => ({
    name,
    browser,
    shown: {},
    oldest: new Map(),
    waiting: [],
  }));
  for (const { browser } of devices) {
    await setLine(browser, "open");
    await browser.page.evaluate(() => localStorage.removeItem("output"));
  }
  await leap();
  await Promise.all(devices.map(({ browser }) => browser.page.goto("about:blank")));
  await furnish();
  const facts = Object.entries(await readHome());
  for (const device of devices) {
    device.page = pick(openable) ?? "Meadow";
    await device.browser.page.goto(`${site.url}/${pages[device.page]}`);
    await device.browser.page.locator(".shell").waitFor();
  }
  const versions = new Map(facts.map(([fact, value]) => [fact, [{ value, step: 0 }]]));
  const { titles = [], index, seconds = 0 } = await readHomeQueue();
  const queue = { titles, index, place: { seconds, at: Date.now() } };
  return { step: 0, devices, plays, versions, saved: { queue } };
}

const possible = (model: Model, steps: [string, Step][]) =>
  model.devices.flatMap((device) =>
    steps.flatMap(([name, step]) => {
      const deed = step(model, device);
      // Many steps must come before one with the TV, so that counts twice.
      const count = deed ? 1 + Number(name.includes("TV")) : 0;
      return Array.from({ length: count }, () => ({ device, name, deed: deed as Deed }));
    }),
  );

async function run(seed: number, story: string[]): Promise<void> {
  sow(seed);
  const chosen = topics.filter((_, at) => at === seed % topics.length || draw() < 0.15);
  const openable = chosen.flatMap((topic) => topic.pages);
  const own = chosen.flatMap(({ steps }) => Object.entries(steps));
  // A fault that every reload meets would hide all others, so some seeds go without.
  const common = Object.entries(commonSteps(openable)).filter(
    ([name]) => name !== "reloads" || draw() < 0.7,
  );
  const plays = chosen.some(({ steps }) => steps === music || steps === films);
  const model = await begin(openable, plays);
  await wait(model);
  await check(model, model.devices);
  for (model.step = 1; model.step <= stepsPerSeed; model.step += 1) {
    const some = draw() < 0.65 ? possible(model, own) : [];
    const { device, name, deed } = pick(some.length > 0 ? some : possible(model, common));
    const loses = (name in marks || name in playlists) && isOnline(device) && draw() < 0.3;
    story.push(`${model.step}. The ${device.name} ${name}`);
    if (!model.devices.every(isOnline)) {
      await leap();
      if (model.tv) await wake(model.tv.from);
    }
    const told = await (loses ? loseAnswers(model, device, deed) : deed());
    if (told) story.push(`${story.pop()}: ${told}`);
    await inBrowser(device.browser, "closeDialogs");
    await inBrowser(device.browser, "pass", stepMs);
    await check(
      model,
      model.devices.filter((one) => one === device || one.mustKnow),
    );
  }
  story.push("Every line returns, and 20 s pass");
  for (const device of model.devices) if (!isOnline(device)) await comeBack(model, device);
  await wait(model);
  await check(model, model.devices);
}

for (const seed of seeds(0, 4, 60)) {
  test(`seed ${seed}: two browsers and a TV follow the rules`, async () => {
    const story: string[] = [];
    await run(seed, story).catch((cause: Error) => {
      throw new Error(`seed ${seed}:\n${story.join("\n")}\nThen ${cause.message}`, { cause });
    });
  });
}
