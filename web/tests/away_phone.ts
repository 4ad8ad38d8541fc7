// A phone at the public address whose network, clock and store a test can disturb.

import type { Page } from "playwright-core";
import type { Change, Copy } from "../src/store/database";
import { button, go, heading, open, phone, site, until } from "./browser";

/** Runs in the page. Its switches are in localStorage, so that they outlast a reload. */
function addFaults(): void {
  const [now, realFetch] = [Date.now, fetch];
  Date.now = () => now() + Number(localStorage.getItem("test-clock"));
  window.fetch = async (url, options) => {
    const isChange = typeof url === "string" && url.includes("changeId=");
    if (isChange && localStorage.getItem("test-line") === "cut") throw new TypeError("cut");
    const answer = await realFetch(url, options);
    if (!isChange || localStorage.getItem("test-line") !== "fading") return answer;
    localStorage.setItem("test-line", "cut");
    throw new TypeError("the answer was lost");
  };
  const put = Reflect.get(IDBObjectStore.prototype, "put");
  IDBObjectStore.prototype.put = function (value: unknown, key) {
    if (value instanceof Blob && localStorage.getItem("test-disk") === "full")
      throw new DOMException("", "QuotaExceededError");
    return put.call(this, value, key);
  };
}

export const set = (page: Page, fault: "clock" | "line" | "disk", value: string | number) =>
  page.evaluate(([name, to]) => localStorage.setItem(`test-${name}`, `${to}`), [fault, value]);

export async function signIn(page: Page, invitation: string, name: string): Promise<void> {
  await page.goto(invitation);
  await page.getByLabel("Name of this device").fill(name);
  await button(page, "Sign in").click();
  await heading(page, "Home");
}

export async function newPhone(): Promise<Page> {
  const page = await open("about:blank", phone);
  await page.addInitScript(addFaults);
  return page;
}

export async function choose(page: Page, title: string, choice: string | RegExp): Promise<void> {
  await button(page, `More for ${title}`).first().click();
  await button(page.getByRole("dialog"), choice).click();
}

export async function keep(page: Page, { id, title }: { id: string; title: string }) {
  await page.goto(`${site.url}/#/item/${id}`);
  await heading(page, title);
  await choose(page, title, "Keep on this device");
  await button(page, "Keep").click();
  await page.getByRole("dialog").waitFor({ state: "hidden" });
}

export async function lists(page: Page, title: string, text: RegExp): Promise<void> {
  await go(page, "#/kept");
  await page.locator(".kept li", { hasText: title }).getByText(text).waitFor();
}

export const hasAppCopy = (page: Page) =>
  until("the app has a copy", () => page.evaluate(() => !!navigator.serviceWorker.controller));

/** What is in the store, or nothing if there is none. */
export const stored = (page: Page) =>
  page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((settle) => (request.onsuccess = () => settle(request.result)));
    if ((await indexedDB.databases()).length === 0) return undefined;
    const opening = indexedDB.open("hearth");
    opening.onupgradeneeded = () => opening.transaction?.abort();
    const gone = new Promise<undefined>((settle) => (opening.onerror = () => settle(undefined)));
    const database = await Promise.race([result(opening), gone]);
    if (!database) return undefined;
    const all = (name: string) => result(database.transaction(name).objectStore(name).getAll());
    const found = {
      copies: (await all("copies")) as Copy[],
      outbox: (await all("outbox")) as Change[],
    };
    database.close();
    return found;
  });
