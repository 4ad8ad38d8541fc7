// The family's own TV in devices.test.ts. The family and Kim take turns on it, and a film's place
// must be saved for whoever is watching, and for nobody else.

import assert from "node:assert/strict";
import type { Item } from "../src/api/types";
import { until } from "./browser";
import { agree } from "./devices_model";
import { addPerson, addTv, api, film, inBrowser, phone, pressOnTv } from "./devices_site";
import { readTv, remoteKeys } from "./devices_site";
import type { Scene } from "./devices_steps";
import { named } from "./kept_site";
import { pick } from "./seeds";

interface Viewing {
  film: Item;
  watcher: "Kim" | "the family";
}

const films = [film, await named("Pepper")];
await addPerson("Family");
const [den, stopDen] = await addTv("Den", "Family");
const address = den.url();
await den.goto("about:blank");

/** What the TV plays, and what Kim's phone has replaced. */
let now: Viewing | undefined;
let replaced: Viewing | undefined;
/** In seconds. What Kim sends may also be saved for the family, whose place is then unknown. */
const places = new Map<string, number>();
const nameOf = ({ film, watcher }: Viewing) => `the place of ${watcher} in ${film.title}`;

async function readPlace({ film: { id }, watcher }: Viewing): Promise<number> {
  const askAsTv = (id: string) =>
    fetch(`/tv/${sessionStorage.getItem("screen")}/items/${id}`).then((one) => one.json());
  const item = watcher === "Kim" ? api(`items/${id}`) : den.evaluate<Item, string>(askAsTv, id);
  return ((await item).positionMs ?? 0) / 1000;
}

const viewings = films.flatMap((film): Viewing[] => [
  { film, watcher: "Kim" },
  { film, watcher: "the family" },
]);

async function check(): Promise<string[]> {
  const faults: string[] = [];
  for (const viewing of viewings) {
    const [name, seconds] = [nameOf(viewing), await readPlace(viewing)];
    const wanted = places.get(name) ?? seconds;
    if (Math.abs(seconds - wanted) > 3) faults.push(`${name} is ${seconds}, not ${wanted}`);
  }
  return faults;
}

const shows = (title: string, isPaused?: boolean) =>
  agree(async () => {
    const shown = await readTv(den);
    const isReady = await den.evaluate(() => Number(document.querySelector("video")?.readyState));
    const isRight = shown.title === title && (isPaused ?? shown.isPaused) === shown.isPaused;
    return isRight && isReady > 2 ? [] : [`the TV shows ${JSON.stringify(shown)}, not ${title}`];
  });

const secondsOnTv = () =>
  den.locator("video").evaluate((video: HTMLVideoElement) => video.currentTime);

/** A skip of 30 s stands for the time that passes. It keeps clear of the film's end. */
async function skip(): Promise<void> {
  const from = (await readTv(den)).seconds ?? 0;
  await pressOnTv(from < 300 ? remoteKeys.right : remoteKeys.left, den);
  await until("the film has skipped", async () => Math.abs((await secondsOnTv()) - from) > 20);
}

/** The TV plays on to another place, and is paused there. */
async function watchOn(viewing: Viewing): Promise<string> {
  const { film, watcher } = (now = viewing);
  await shows(film.title);
  if ((await readTv(den)).isPaused) await pressOnTv(remoteKeys.ok, den);
  await shows(film.title, false);
  await skip();
  await shows(film.title, false);
  await pressOnTv(remoteKeys.ok, den);
  await shows(film.title, true);
  const seconds = Math.round(await secondsOnTv());
  if (watcher === "Kim") places.delete(nameOf({ film, watcher: "the family" }));
  places.set(nameOf(viewing), seconds);
  return `${watcher} watches ${film.title} up to ${seconds}`;
}

const clickOnTv = (selector: string, hasText: RegExp) =>
  den.locator(`#library ${selector}`, { hasText }).first().dispatchEvent("click");

const onPhone = (label: string, within: string) => inBrowser(phone, "tap", label, within);

export const family: Scene = {
  check,
  async begin(reset) {
    await reset();
    now = replaced = undefined;
    await den.goto(address);
    await den.locator("#library").waitFor();
    for (const viewing of viewings) places.set(nameOf(viewing), await readPlace(viewing));
  },
  end: () => stopDen().then(() => den.goto("about:blank")),
  steps: {
    "The family starts a film": () =>
      now?.watcher !== "the family" &&
      (async () => {
        const film = pick(films);
        if (now) await pressOnTv(remoteKeys.back, den);
        await den.locator("#library").waitFor();
        await clickOnTv(".tabs button", /^Films$/);
        await clickOnTv(".poster", new RegExp(film.title));
        await clickOnTv(".page .pill", /^(Play|Continue at)/);
        replaced = undefined;
        return watchOn({ film, watcher: "the family" });
      }),
    "The film plays on": () => !!now && (() => watchOn(now ?? assert.fail())),
    "Kim sends another film to the TV": () => async () => {
      const film = pick(films.filter((one) => one !== now?.film));
      await inBrowser(phone, "open", `#/item/${film.id}`);
      await inBrowser(phone, "choose", film.title, "Play on …");
      await onPhone("Den", ".outputs");
      replaced = now;
      return watchOn({ film, watcher: "Kim" });
    },
    "Kim undoes that": () => {
      const back = replaced;
      if (!back) return false;
      return async () => {
        if (await phone.page.locator(".notice .button").count()) await onPhone("Undo", ".notice");
        else {
          await inBrowser(phone, "openPlayer");
          await onPhone("Bring back the last queue", ".queue");
        }
        await inBrowser(phone, "closeDialogs");
        replaced = now;
        return watchOn(back);
      };
    },
  },
};
