// A book of three chapters in devices.test.ts, which the phone keeps. Each step that plays checks
// where the book goes on, and then leaves it paused at a place that no other step has.

import assert from "node:assert/strict";
import { atHome, change, isAt, isOnline, versionsOf } from "./devices_model";
import type { Device, Model, Playing } from "./devices_model";
import { api, book, inBrowser, phone } from "./devices_site";
import { openPage, placeAt, play, tap, type Step, type Topic } from "./devices_steps";
import { switchLine } from "./kept_site";
import { pick } from "./seeds";
import type { Page as Listed } from "../src/api/types";

/** Its value is a chapter and the seconds, or is empty until the book is begun. */
const fact = "place in the book";
const files = (await api<Listed>(`items?parent=${book.id}`)).items;
const titles = files.map(({ title }) => title);
const chapterSeconds = (files[0]?.durationMs ?? 0) / 1000;

/** Where the book may go on. Offline, that is where this device left it, or saw it last. */
function placesFor(model: Model, device: Device): string[] {
  const own = device.waiting.filter((made) => made.fact === fact).pop();
  const versions = versionsOf(model, fact).map(({ value }) => value);
  const from = isOnline(device) ? -1 : (device.oldest.get(fact) ?? 0);
  return own?.value ? [own.value] : versions.slice(from).map((one) => one || `${titles[0]} 0`);
}

/** `start` must make the player leave `former`, and go on at one of `places`, if given. */
async function listen(
  model: Model,
  device: Device,
  start: () => Promise<unknown>,
  { places, former }: { places?: string[]; former?: string },
): Promise<string> {
  const at = Date.now();
  await start();
  const { title = "", seconds } = await inBrowser(device.browser, "hear", former);
  const isRight = ([chapter, from]: string[]) =>
    chapter === title && isAt({ seconds: Number(from), at }, seconds);
  assert.ok(
    places?.some((one) => isRight(one.split(" "))) ?? true,
    `the book goes on at ${title} ${seconds}, not at ${places?.join(" or ")}`,
  );
  await tap(device, "Pause", ".transport");
  const place = placeAt(80 + 20 * model.step);
  await inBrowser(device.browser, "seek", place.seconds);
  play(model, device, { titles, index: titles.indexOf(title), place, isPaused: true }, true);
  return change(model, device, fact, `${title} ${place.seconds}`);
}

/** A step in a player that stands where the book was left. `by` is how many chapters it moves. */
const inChapter =
  (by: number, start: (device: Device, next: string) => Promise<unknown>): Step =>
  (model, device) => {
    const { titles: queued = [], index = 0, place }: Partial<Playing> = device.queue ?? {};
    const [former, next] = [queued[index], titles[index + by]];
    const isThere = placesFor(model, device).at(-1) === `${former} ${place?.seconds}`;
    if (!isThere || !next) return false;
    return async () => {
      await inBrowser(device.browser, "openPlayer");
      // A book has one place, so a chapter that follows another begins at its start.
      const places = by > 0 ? [`${next} 0`] : undefined;
      return listen(model, device, () => start(device, next), { places, former });
    };
  };

const goesOn: Step = (model, device) => async () => {
  await openPage(device, "Voyage");
  const start = () => tap(device, "Play|Continue", "main .buttons .primary");
  return listen(model, device, start, { places: placesFor(model, device) });
};

export const books: Topic = {
  pages: ["Voyage"],
  plays: true,
  async furnish() {
    const file = pick([undefined, ...files.slice(1, 2)]);
    if (file) await api(`items/${file.id}/position`, "PUT", { positionMs: 70_000 });
  },
  steps: {
    "goes on with the book": goesOn,
    "goes back a chapter": inChapter(-1, (device, next) => tap(device, next, ".queue .row-main")),
    "skips to the next chapter": inChapter(1, (device) => tap(device, "Next", ".transport")),
    "hears the chapter to its end": inChapter(1, async (device) => {
      await inBrowser(device.browser, "seek", chapterSeconds - 2);
      await tap(device, "Resume", ".transport");
    }),
    "shows the book's place, and loses the line": (model, device) =>
      device.browser === phone &&
      model.lastUsed !== device &&
      isOnline(device) &&
      (async () => {
        const isOnStart = pick([true, false]);
        if (isOnStart) await inBrowser(phone, "open", "#/");
        else await openPage(device, "Voyage");
        if (isOnStart) device.page = undefined;
        device.oldest.set(fact, versionsOf(model, fact).length - 1);
        await switchLine(phone, pick(["flight", 502] as const));
        const where = isOnStart ? "on the start screen" : "on its page";
        return `${where}, ${atHome(model, fact) || "not begun"}`;
      }),
  },
};
