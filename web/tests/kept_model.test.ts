// Two phones take seeded random steps. After each, the home has the edits that could reach it, in
// the order of their making. The others wait on their phone, and everything that was kept is whole.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Item, Session } from "../src/api/types";
import { choose, keep, loseStore, set, stored } from "./away_phone";
import { ask, button, go, plays, says, site, until } from "./browser";
import {
  api,
  enter,
  keepWhole,
  named,
  order,
  passTenMinutes,
  reload,
  setLine,
  show,
  signedInPhone,
  switchLine,
  toggle,
  view,
  type Line,
  type Phone,
} from "./kept_site";
import { seeds } from "./seeds";

interface Marks {
  isFavourite: boolean;
  rating: number;
  plays: number;
}

interface Edit {
  id: string;
  apply(marks: Marks): void;
}

interface Device extends Phone {
  login?: string;
  waiting: Edit[];
  keptCount: number;
  /** Of a clock that jumps twice without a contact, nobody can tell when it did. */
  hasJumped?: boolean;
}

const files = [await named("Ebb"), await named("Salt")];
const statuses = [
  200,
  201,
  204,
  206,
  301,
  302,
  304,
  307,
  ...Array.from({ length: 32 }, (_, at) => 400 + at),
  451,
  ...Array.from({ length: 12 }, (_, at) => 500 + at),
];
let edits: Edit[] = [];
let state = 1;

const draw = (count: number) => (state = (state * 48271) % 2147483647) % count;
const pick = <T>(options: T[]) => options[draw(options.length || 1)] as T;

async function marksAtHome(): Promise<Marks[]> {
  const items = await Promise.all(files.map(({ id }) => api(`items/${id}`)));
  return items.map(({ favouriteAt, rating = 0, playCount = 0 }) => ({
    isFavourite: !!favouriteAt,
    rating,
    plays: playCount,
  }));
}

/** Makes one edit in the app. What a toggle does depends on what that device shows. */
async function edit(page: Page): Promise<Edit> {
  const [file, what] = [pick(files), draw(3)];
  const { id, title, kind } = file;
  const dialog = page.getByRole("dialog");
  await show(page, file);
  if (what === 0 && kind === "audio") {
    await button(page, /^(Play|Continue)$/).click();
    await plays(page);
    await button(page, /^Open the player/).click();
    await dialog.getByRole("slider", { name: "Position" }).fill("21");
    await plays(page, 21.4);
    await button(dialog, "Clear").click();
    await page.keyboard.press("Escape");
    return { id, apply: (marks) => (marks.plays += 1) };
  }
  if (what === 1) {
    await choose(page, title, "Rate");
    const rating = 1 + draw(5);
    const clears = await dialog
      .getByLabel(`${rating} star`)
      .evaluate((one: HTMLElement) => (one.click(), one.ariaPressed === "true"));
    await dialog.waitFor({ state: "hidden" });
    return { id, apply: (marks) => (marks.rating = clears ? 0 : rating) };
  }
  const isOn = await toggle(page, what === 0 ? "Watched" : "Favourite");
  return {
    id,
    apply: (marks) => (what === 0 ? (marks.plays = +isOn) : (marks.isFavourite = isOn)),
  };
}

async function editIn(device: Device, page = device.page): Promise<void> {
  edits.push(await edit(page));
  if (device.line !== "open") device.waiting.push(...edits.slice(-1));
}

/** The titles of the kept files that have no whole copy. */
async function lacking(page: Page): Promise<string[]> {
  const { keeps = [], copies = [], sizes = {} } = (await stored(page)) ?? {};
  const whole = copies.filter(({ key, share, size }) => share === 1 && sizes[key] === size);
  const names = whole.flatMap(({ key, heirs = [] }) => [key.split(" #")[0], ...heirs]);
  return keeps.filter(({ item }) => !names.includes(item.id)).map(({ item }) => item.title);
}

/** Keeps the edited files, and a song, a film and an episode that the library's model changes. */
async function equip(device: Device): Promise<void> {
  const isOfModel = ({ artist, title }: Item) => !artist?.startsWith("Cleo") && title !== "Salt";
  const lists = await Promise.all(["tracks", "films", "episodes"].map(view));
  const works = lists.flatMap((items) => pick(items.filter(isOfModel)) ?? []);
  for (const item of works) await keep(device.page, item);
  await keepWhole(device.page, ...files);
  await until("all is whole", async () => (await lacking(device.page)).length === 0);
  device.keptCount = works.length + files.length;
}

async function leave(device: Device, line: Line): Promise<string> {
  const { page, clockErrorMs } = device;
  device.login = (await ask<Session>(page, "session")).login?.id;
  // Both clocks have just leapt, and a contact in between would have compared them wrongly.
  await page.evaluate(() => dispatchEvent(new Event("online")));
  await page.waitForFunction(
    (ms) => Math.abs(Number(localStorage.getItem("clock-offset")) + ms) < 200_000,
    clockErrorMs,
    { polling: 50 },
  );
  device.hasJumped = false;
  await setLine(device, line);
  return `${line}`;
}

async function comeBack(device: Device): Promise<void> {
  await switchLine(device, "open");
  device.waiting = [];
}

type Step = (device: Device) => Promise<unknown>;

const anywhere: Record<string, Step> = {
  edit: (device) => editIn(device),
  reload: ({ page }) => reload(page),
  "lose the store": ({ page }) => loseStore(page),
  "change the library": () => order("change", draw(1e9)),
  async "edit in a second tab"(device) {
    const second = await device.page.context().newPage();
    await second.goto(`${site.url}/#/kept`, { waitUntil: "domcontentloaded" });
    await editIn(device, second);
    await second.close();
  },
  async "play a work"({ page }) {
    const { keeps = [] } = (await stored(page)) ?? {};
    const works = keeps.sort((one, other) => one.number - other.number).slice(0, -files.length);
    const { id, kind, title } = pick(works)?.item ?? {};
    if (!id) return;
    // These files are so short that only an event is sure to see them play.
    await page.evaluate(() => {
      delete document.body.dataset.heard;
      const note = ({ target }: Event) =>
        (document.body.dataset.heard = (target as HTMLMediaElement).src);
      addEventListener("playing", note, { capture: true, once: true });
    });
    await go(page, "#/kept");
    await page.locator(".kept").waitFor();
    await go(page, kind === "audio" ? `#/item/${id}` : `#/watch/${id}?from=0`);
    if (kind === "audio") await button(page.locator("main"), /^(Play|Continue)$/).click();
    await page.locator("[data-heard]").waitFor({ state: "attached" });
    await go(page, "#/kept");
    return title;
  },
};

const online: Record<string, Step> = {
  fly: (device) => leave(device, "flight"),
  "enter a tunnel": (device) => leave(device, "dead"),
  "meet a proxy": (device) => leave(device, pick(statuses)),
  async "lose an answer"(device) {
    await set(device.page, "line", files.map(({ id }) => id).join("|"));
    await editIn(device);
    await device.page.waitForFunction(() => localStorage.getItem("test-line") === "cut");
    await leave(device, "flight");
    await set(device.page, "line", "");
  },
};

const offline: Record<string, Step> = {
  return: comeBack,
  "edit offline": (device) => editIn(device),
  "meet another proxy": (device) => setLine(device, pick(statuses)),
  async "set the clock"(device) {
    if (!device.hasJumped) device.clockErrorMs += pick([-3, 3]) * 86_400_000;
    device.hasJumped = true;
    await passTenMinutes(devices);
  },
  async "lose the cookie"(device) {
    await device.page.context().clearCookies();
    await setLine(device, "open");
    await says(device.page, "is locked");
    await enter(device);
    await api(`logins/${device.login}`, "DELETE");
    device.waiting = [];
  },
  async "be revoked"(device) {
    await api(`logins/${device.login}`, "DELETE");
    await setLine(device, "open");
    await says(device.page, "its login was revoked");
    await until("the store is erased", async () => !(await stored(device.page)));
    edits = edits.filter((one) => !device.waiting.includes(one));
    device.waiting = [];
    await enter(device);
    await equip(device);
  },
};

async function check({ page, line, waiting, keptCount }: Device): Promise<void> {
  await until("the outbox has what waits, and an open line has emptied it", async () => {
    const unsent = (await stored(page))?.outbox.filter(({ path }) =>
      files.some(({ id }) => path.includes(id)),
    );
    return !!unsent && (line === "open" ? unsent.length === 0 : unsent.length >= waiting.length);
  });
  assert.equal((await stored(page))?.keeps.length, keptCount);
  assert.deepEqual(await lacking(page), []);
}

async function runModel(steps: number, story: string[]): Promise<void> {
  const first = await marksAtHome();
  edits = [];
  for (let step = 0; step < steps + devices.length; step += 1) {
    const device = devices[step < steps ? draw(2) : step - steps] as Device;
    const choices = Object.entries({ ...anywhere, ...(device.line === "open" ? online : offline) });
    const [name, act] = step < steps ? pick(choices) : ["return", comeBack];
    story.push(`${devices.indexOf(device)} ${name}`);
    await passTenMinutes(devices);
    const told = await act(device);
    if (typeof told === "string") story.push(`(${told})`);
    for (const each of devices) await check(each);
    const expected = structuredClone(first);
    for (const one of edits.filter(
      (each) => !devices.some(({ waiting }) => waiting.includes(each)),
    ))
      one.apply(expected[files.findIndex(({ id }) => id === one.id)] as Marks);
    assert.deepEqual(await marksAtHome(), expected);
  }
}

const devices: Device[] = [];

test("no unsent change and no kept item is lost, unless the login is revoked", async () => {
  await order("stock");
  for (const clockErrorMs of [0, -86_400_000])
    devices.push(Object.assign(await signedInPhone(), { clockErrorMs, waiting: [], keptCount: 0 }));
  for (const device of devices) await equip(device);
  for (const seed of seeds(1, 1, 10)) {
    const story: string[] = [];
    state = seed * 7919;
    await runModel(12, story).finally(() => console.log(`seed ${seed}: ${story.join(", ")}`));
  }
});
