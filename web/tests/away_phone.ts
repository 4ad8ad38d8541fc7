// A phone at the public address whose network, clock and store a test can disturb.

import type { Page } from "playwright-core";
import type { Change, Copy, Keep } from "../src/store/database";
import { button, go, heading, open, phone, site, until } from "./browser";

/** Runs in the page. Its switches are in localStorage, so that they outlast a reload. */
function addFaults(): void {
  if (window !== top || !location.host) return;
  const [now, realFetch] = [Date.now, fetch];
  Date.now = () => now() + Number(localStorage.getItem("test-clock"));
  window.fetch = async (url, options) => {
    const isChange = typeof url === "string" && url.includes("changeId=");
    if (isChange && localStorage.getItem("test-line") === "cut") throw new TypeError("cut");
    const answer = await realFetch(url, options);
    // Any other value is a pattern for the change whose answer is lost.
    const fading = localStorage.getItem("test-line");
    if (!isChange || !fading || !new RegExp(fading).test(url)) return answer;
    localStorage.setItem("test-line", "cut");
    throw new TypeError("the answer was lost");
  };
  const put = Reflect.get(IDBObjectStore.prototype, "put");
  IDBObjectStore.prototype.put = function (value: unknown, key) {
    if (value instanceof Blob && localStorage.getItem("test-disk") === "full")
      throw new DOMException("", "QuotaExceededError");
    return put.call(this, value, key);
  };
  const { connection } = navigator as unknown as { connection: object };
  Object.defineProperty(connection, "type", {
    get: () => localStorage.getItem("test-network") ?? undefined,
  });
  // As in WebKit, the document that has lost its connection gets no new one.
  const used = new Set<IDBDatabase>();
  const objectStore = Reflect.get(IDBTransaction.prototype, "objectStore");
  const watch = (inner: typeof window) => {
    inner.IDBTransaction.prototype.objectStore = function (name) {
      if (this.db.onclose) used.add(this.db);
      return objectStore.call(this, name);
    };
  };
  watch(window);
  document.addEventListener(
    "load",
    ({ target }) =>
      target instanceof HTMLIFrameElement && watch(target.contentWindow as typeof window),
    true,
  );
  addEventListener("test-lose-store", () => {
    indexedDB.open = () => {
      throw new DOMException("Connection to Indexed Database server lost", "UnknownError");
    };
    for (const database of used) database.close();
    for (const database of used) database.dispatchEvent(new Event("close"));
    used.clear();
  });
}

export const loseStore = (page: Page) =>
  page.evaluate(() => dispatchEvent(new Event("test-lose-store")));

export const set = (
  page: Page,
  fault: "clock" | "line" | "disk" | "network",
  value: string | number,
) => page.evaluate(([name, to]) => localStorage.setItem(`test-${name}`, `${to}`), [fault, value]);

export async function signIn(page: Page, invitation: string, name: string): Promise<void> {
  await page.goto(invitation);
  await page.getByLabel("Name of this device").fill(name);
  await button(page, "Sign in").click();
  await heading(page, "Home");
}

export async function newPhone(language?: string): Promise<Page> {
  const page = await open("about:blank", phone, false, language);
  await page.context().addInitScript(addFaults);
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
    const opening = IDBFactory.prototype.open.call(
      indexedDB,
      localStorage.getItem("store") ?? "hearth",
    );
    opening.onupgradeneeded = () => opening.transaction?.abort();
    const gone = new Promise<undefined>((settle) => (opening.onerror = () => settle(undefined)));
    const database = await Promise.race([result(opening), gone]);
    if (!database) return undefined;
    const transaction = database.transaction(database.objectStoreNames);
    const all = (name: string) => result(transaction.objectStore(name).getAll());
    const keys = (await result(transaction.objectStore("parts").getAllKeys())) as [
      string,
      number,
    ][];
    const parts = (await all("parts")) as Blob[];
    /** Of each copy's parts together. */
    const sizes: Record<string, number> = {};
    keys.forEach(
      ([key, number], at) =>
        (sizes[key] = (sizes[key] ?? 0) + (number < 0 ? 0 : (parts[at]?.size ?? 0))),
    );
    const found = {
      sizes,
      keeps: (await all("keeps")) as Keep[],
      copies: (await all("copies")) as Copy[],
      outbox: (await all("outbox")) as Change[],
    };
    database.close();
    return found;
  });
