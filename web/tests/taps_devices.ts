// How a drawn tap is made on the phone and on the TV, and how the history leads back.
// The controls are whatever the screen shows at that moment.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { History, HistoryEntry } from "../src/api/types";
import { button, until } from "./browser";
import { api, itemNamed, phone, tv } from "./taps_site";
import { Tour } from "./tour";

export interface Device {
  name: string;
  page: Page;
  /** Shows the item's own screen, or without a title the start screen. */
  show(title?: string): Promise<void>;
  /** Takes two numbers below 1. Returns the control's label, or nothing if it has led astray. */
  tap(drawn: [number, number]): Promise<string | undefined>;
  /** The history as this device gets it. */
  history(): Promise<HistoryEntry[]>;
  /** Takes one of the ways back that a row of the history offers. */
  goBack(row: number, way: number): Promise<void>;
}

const tour = new Tour(phone, { kinds: new Map() });
export const calm = (): Promise<unknown> => tour.call("look");

/** It runs in the page. A dialog that asks something is a confirmation, and is declined. */
function tapOnPhone([which, where]: [number, number]): string | undefined {
  const dialog = [...document.querySelectorAll<HTMLDialogElement>("dialog[open]")].pop();
  if (dialog?.matches(".sheet") && dialog.querySelector("form, .primary"))
    return void dialog.close();
  if (!/^#\/($|item|watch)/.test(location.hash)) return undefined;
  const scope = dialog ?? document.querySelector(".theatre") ?? document.body;
  // The bar joins in once the song with which each pair begins has left it.
  const isIdle = document.querySelector(".dock")?.textContent.includes("Daisy");
  const others = `.shell > header, .notice${isIdle ? ", .dock" : ""}`;
  const controls = [
    ...scope.querySelectorAll<HTMLElement>('button, summary, [type=range], a[href^="#/"]'),
  ].filter((one) => one.checkVisibility() && !one.closest(others));
  const control = controls[Math.floor(which * controls.length)];
  if (control instanceof HTMLInputElement) {
    control.valueAsNumber = where * Number(control.max);
    for (const name of ["input", "change"]) control.dispatchEvent(new Event(name));
  } else control?.click();
  return control?.ariaLabel ?? control?.textContent;
}

export const onPhone: Device = {
  name: "phone",
  page: phone,
  show: async (title) =>
    void (await tour.call("visit", title ? `#/item/${itemNamed(title).id}` : "#/")),
  tap: (drawn) => phone.evaluate(tapOnPhone, drawn).finally(calm),
  history: async () => (await api<History>("history?limit=200")).entries,
  async goBack(row, way) {
    await this.show();
    const link = phone.getByRole("link", { name: "History" });
    await link.dispatchEvent("click");
    await calm();
    await button(phone.locator(".history"), /^More for/)
      .nth(row)
      .dispatchEvent("click");
    await phone.locator("dialog .menu button").nth(way).dispatchEvent("click");
    await phone.getByText(/That is undone|You are back/).waitFor();
  },
};

const pending = new Set<unknown>();
tv.on("request", (asked) => asked.resourceType() === "fetch" && pending.add(asked));
for (const end of ["requestfinished", "requestfailed"])
  tv.on(end as "requestfailed", (asked) => pending.delete(asked));

export async function calmTv(): Promise<void> {
  let quiet = 0;
  await until("the TV is calm", () => (quiet = pending.size > 0 ? 0 : quiet + 1) > 2);
}

const backKey = 27;
export const remoteKeys = { left: 37, up: 38, right: 39, next: 176, previous: 177, stop: 413 };

export async function pressOnTv(keyCode: number): Promise<void> {
  await tv.evaluate((code) => {
    dispatchEvent(new KeyboardEvent("keydown", { keyCode: code }));
  }, keyCode);
  await calmTv();
}

async function pressPill(scope: string, text: string): Promise<void> {
  await tv.locator(`${scope} button`, { hasText: text }).first().dispatchEvent("click");
  await calmTv();
}

export async function stopTv(): Promise<void> {
  await until("the TV has stopped", async () => {
    if (await tv.locator("#library").isHidden()) await pressOnTv(remoteKeys.stop);
    else if (await button(tv, "Now playing").isVisible()) await pressPill(".tabs", "Now playing");
    else return true;
    return false;
  });
}

/** The tab, and the list in it, that lead to each kind of item. */
function wayOnTv(title: string): string[] {
  const { audiobook, role, collection } = itemNamed(title);
  if (audiobook) return ["Music", "Audiobooks", title];
  if (role === "episode") return ["Series", "Tides"];
  const lists = {
    album: ["Music", "Albums"],
    playlist: ["Music", "Playlists"],
    series: ["Series"],
  };
  return [...(lists[collection as keyof typeof lists] ?? ["Films"]), title];
}

export const onTv: Device = {
  name: "TV",
  page: tv,
  async show(title) {
    const [tab = "Home", ...rest] = title ? wayOnTv(title) : [];
    await stopTv();
    await pressPill(".tabs", tab);
    for (const text of rest) await pressPill(".page", text);
  },
  async tap([which]) {
    // The languages would change the words by which this test finds its way.
    const controls = tv.locator(
      ":is(#menu, .page) .rows > :not(:has(h2:text-is('Language'))) button:visible",
    );
    const labels = await controls.allInnerTexts();
    if (labels.length === 0) {
      const keys = Object.entries(remoteKeys);
      const [name, code] = keys[Math.floor(which * keys.length)] ?? assert.fail();
      await pressOnTv(code);
      return name;
    }
    const at = Math.floor(which * labels.length);
    await controls.evaluateAll((all: HTMLElement[], index) => all[index]?.click(), at);
    await calmTv();
    return labels[at]?.replace(/\s+/g, " ");
  },
  async history() {
    // Back closes a menu, stops a film, and leaves a book in the player.
    await until("the library is open", async () => {
      if (await tv.locator("#library").isHidden()) await pressOnTv(backKey);
      return tv.locator("#library").isVisible();
    });
    const listed = tv.waitForResponse(/\/history\?limit=200/);
    await pressPill(".tabs", "History");
    return ((await (await listed).json()) as History).entries;
  },
  async goBack(row, way) {
    const cells = tv.locator(".page .cells:has(.sitting)").nth(row);
    await cells.locator(".pill").nth(way).dispatchEvent("click");
    await calmTv();
  },
};
