// A phone, a computer and a TV take seeded steps through the real pages, with reloads, lost answers
// and a cut line. After each step, what they show and what the home has must follow these rules:
//
// - "Play" plays what the page shows, in that order.
// - A page shows the home's answer, plus this device's changes that the home has not yet taken. It
//   shows another device's change when it is opened, or else within 20 s.
// - A change says only what the person changed, and takes effect once.
// - A late change leaves alone what another device did afterwards. An addition always applies, and
//   a refusal is shown.
// - What is playing survives a cut line and the way to a TV and back. A reload only pauses it.
// - A book goes on where its listener left it, online or not.
// - A place belongs to the person who watched.
// - A revoked link shows and plays nothing more.

import { test } from "node:test";
import { set, stored } from "./away_phone";
import { site, until } from "./browser";
import { books } from "./devices_books";
import { family } from "./devices_family";
import { forgetting, history } from "./devices_history";
import { link } from "./devices_link";
import { agree, check, isOnline, reconnect, type Device, type Model } from "./devices_model";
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
import { films, hasPlaylist, marks, music, openPage, playlists } from "./devices_steps";
import type { Deed, Scene, Step, Topic } from "./devices_steps";
import { passTenMinutes, setLine, switchLine } from "./kept_site";
import { draw, pick, seeds, sow } from "./seeds";
import { sweep } from "./suite";

const stepsPerSeed = sweep(12, 20);
const followMs = 20_000;
/** After each step, so that what the app saves with a short delay is saved before the next one. */
const stepMs = 600;

const opens =
  (page: PageName): Step =>
  (model, device) =>
    (page !== "the playlist" || hasPlaylist(model)) && (() => openPage(device, page));

const turnsToPlaylist: Step = (model, device) =>
  isOnline(device) && device.page !== "the playlist" && opens("the playlist")(model, device);

/** A seed keeps to one topic, or two, so that its steps meet each other. */
const topics: Topic[] = [
  { ...history, steps: { ...marks, ...history.steps } },
  {
    steps: { ...playlists, "turns to the playlist": turnsToPlaylist },
    pages: ["the playlist", "Meadow"],
    mixes: true,
  },
  {
    steps: music,
    pages: ["Meadow", "Harbour", "Tracks", "the playlist"],
    plays: true,
    mixes: true,
  },
  { steps: films, pages: [], plays: true, mixes: true },
  books,
];
/** These share the seed that follows those of the topics. */
const scenes = {
  "a place belongs to whoever watched": family,
  "a revoked link gives nothing more": link,
};

/** The steps that change personal data through the outbox. */
const changes = { ...marks, ...playlists, ...forgetting };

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
  await inBrowser(device.browser, "dismiss");
  await switchLine(device.browser, "open");
  const isRefused = reconnect(model, device);
  await inBrowser(device.browser, "pass", followMs);
  const isSaid = async () =>
    /could not be saved|was not deleted/.test(`${await inBrowser(device.browser, "dismiss")}`);
  if (isRefused) await until("the phone says that a change was refused", isSaid);
  device.mustKnow = "all";
}

/** Only the phone leaves the network. A film is not kept, and the TV is told nothing from there. */
const mayLeave = (model: Model, device: Device) =>
  device.browser === phone && isOnline(device) && !device.film && !model.tv;

const commonSteps = (openable: PageName[]): Record<string, Step> => ({
  ...Object.fromEntries(openable.map((page) => [`opens ${page}`, opens(page)])),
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
    const isChange = method !== "GET" && /\/(playlists|rating|favourite|history)/.test(url);
    return isChange && (lost += 1) <= count;
  };
  const told = (await deed()) ?? "it is confirmed";
  await until("an answer is lost", () => lost > 0);
  await inBrowser(browser, "settle");
  if (count === Infinity) await switchLine(browser, "flight");
  browser.loses = undefined;
  if (count < Infinity) await inBrowser(browser, "pass", followMs);
  // Only marks can be changed offline, so a playlist may show as it was until the line is back.
  else if (/^(name|comment|songs)/.test(told)) device.oldest = before;
  return `${told}, losing ${count < Infinity ? `${count} of its answers` : "its answer and the line"}`;
}

/** The page still offers what needs the home, but the line drops before the change has left. */
async function dropLine(device: Device, deed: Deed) {
  const { page } = device.browser;
  await set(page, "line", "cut");
  device.isDropping = true;
  const told = await deed();
  device.isDropping = false;
  await until("the change waits", async () => !!(await stored(page))?.outbox.length);
  await switchLine(device.browser, pick(["flight", 502] as const));
  await set(page, "line", "");
  return `${told ?? "it is confirmed"}, as the line drops`;
}

/** Draws what the line does to a change. */
function disturbed(model: Model, device: Device, deed: Deed): ReturnType<Deed> {
  if (mayLeave(model, device) && draw() < 0.5) return dropLine(device, deed);
  return isOnline(device) && draw() < 0.3 ? loseAnswers(model, device, deed) : deed();
}

async function begin(chosen: Topic[]): Promise<Model> {
  const devices = Object.entries({ phone, computer }).map(([name, browser]): Device => ({
    name,
    browser,
    shown: {},
    oldest: new Map(),
    waiting: [],
  }));
  for (const { browser } of devices) {
    await set(browser.page, "line", "");
    // What the seed before has left playing saves its place now, and not when the page closes.
    await browser.page.evaluate(() =>
      document.querySelectorAll("audio").forEach((one) => one.pause()),
    );
    await setLine(browser, "open");
    await browser.page.evaluate(() => localStorage.removeItem("output"));
  }
  await leap();
  await Promise.all(devices.map(({ browser }) => browser.page.goto("about:blank")));
  await furnish();
  for (const topic of chosen) await topic.furnish?.();
  const facts = Object.entries(await readHome());
  for (const device of devices) {
    device.page = pick(chosen.flatMap((topic) => topic.pages)) ?? "Meadow";
    await device.browser.page.goto(`${site.url}/${pages[device.page]}`);
    await device.browser.page.locator(".shell").waitFor();
  }
  const versions = new Map(facts.map(([fact, value]) => [fact, [{ value, step: 0 }]]));
  const { titles = [], index, seconds = 0 } = await readHomeQueue();
  const queue = { titles, index, place: { seconds, at: Date.now() } };
  const plays = chosen.some((topic) => topic.plays);
  const checks = chosen.flatMap(({ check }) => (check ? () => check(model) : []));
  const model: Model = { step: 0, devices, plays, versions, saved: { queue }, checks };
  return model;
}

/** How often a possible step is in the draw. The weights lead to where devices meet. */
function weightOf({ devices, lastUsed }: Model, device: Device, name: string): number {
  // The other device does the same as the one whose change is late.
  if (devices.some((one) => one !== device && one.waiting[0] && one.lateStep === name)) return 5;
  // A phone without a line does something before that returns.
  if (!isOnline(device) && (name === "comes back") === !!device.waiting[0]) return 4;
  // A device catches up with what the other one has done.
  if (/^(turns to|shows)/.test(name)) return lastUsed ? 8 : 3;
  // Many steps must come before one with the TV.
  return name.includes("TV") ? 2 : 1;
}

const possible = (model: Model, steps: [string, Step][]) =>
  model.devices.flatMap((device) =>
    steps.flatMap(([name, step]) => {
      const deed = step(model, device);
      const length = deed ? weightOf(model, device, name) : 0;
      return Array.from({ length }, () => ({ device, name, deed: deed as Deed }));
    }),
  );

async function runScene({ steps, ...scene }: Scene, story: string[]): Promise<void> {
  await scene.begin(() => begin([]));
  try {
    for (let number = 1; number <= stepsPerSeed / 2; number += 1) {
      const deeds = Object.entries(steps).flatMap(([name, step]) => {
        const deed = step();
        return deed ? { name, deed } : [];
      });
      const { name, deed } = pick(deeds);
      story.push(`${number}. ${name}`);
      const told = await deed();
      if (told) story.push(`${story.pop()}: ${told}`);
      await agree(scene.check);
    }
  } finally {
    await scene.end();
  }
}

async function run(main: Topic, story: string[]): Promise<void> {
  const chosen = topics.filter((one) => one === main || (main.mixes && one.mixes && draw() < 0.1));
  const openable = chosen.flatMap((topic) => topic.pages);
  const own = chosen.flatMap(({ steps }) => Object.entries(steps));
  // A fault that every reload meets would hide all others, so some seeds go without.
  const common = Object.entries(commonSteps(openable)).filter(
    ([name]) => name !== "reloads" || draw() < 0.7,
  );
  const model = await begin(chosen);
  await wait(model);
  await check(model, model.devices);
  for (model.step = 1; model.step <= stepsPerSeed; model.step += 1) {
    const some = draw() < 0.65 ? possible(model, own) : [];
    const { device, name, deed } = pick(some.length > 0 ? some : possible(model, common));
    story.push(`${model.step}. The ${device.name} ${name}`);
    if (!model.devices.every(isOnline)) {
      await leap();
      if (model.tv) await wake(model.tv.from);
    }
    const told = await (name in changes ? disturbed(model, device, deed) : deed());
    if (told) story.push(`${story.pop()}: ${told}`);
    if (device.waiting.length === 1 && name in changes) device.lateStep = name;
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

function testSeed(seed: number, name: string, take: (story: string[]) => Promise<void>): void {
  test(`seed ${seed}: ${name}`, async () => {
    const story: string[] = [];
    sow(seed);
    await take(story).catch((cause: Error) => {
      throw new Error(`seed ${seed}:\n${story.join("\n")}\nThen ${cause.message}`, { cause });
    });
  });
}

for (const seed of seeds(0, topics.length + 1, 60)) {
  const topic = topics[seed % (topics.length + 1)];
  if (topic) testSeed(seed, "two browsers and a TV follow the rules", (story) => run(topic, story));
  for (const [name, scene] of topic ? [] : Object.entries(scenes))
    testSeed(seed, name, (story) => runScene(scene, story));
}
