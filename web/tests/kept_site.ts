// A real home behind a reverse proxy that a test can disturb, for each phone by itself.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { constants, createSecureServer, type Http2ServerResponse } from "node:http2";
import type { Socket } from "node:net";
import type { Page } from "playwright-core";
import type { Homes, Item, LoginInvitation, Page as Items } from "../src/api/types";
import { hasAppCopy, keep, lists, newPhone, set, signIn, stored } from "./away_phone";
import { button, go, heading, plays, site, until } from "./browser";

export { order } from "./browser";

export const [proxyPort, homePort] = site.ports.split(" ").map(Number);

/** A number is the status with which the proxy itself answers. A dead line answers nothing. */
export type Line = "open" | "dead" | "flight" | number;

export interface Phone {
  page: Page;
  line: Line;
  clockErrorMs: number;
  /** The requests that have reached the proxy, with the sizes of the answers' bodies. */
  requests: { method: string; url: string; bytes: number }[];
  unanswered: Set<Http2ServerResponse>;
  /** Whether the answer that the home has given is lost. The browser then repeats the request. */
  loses?: (method: string, url: string) => boolean;
}

/** By their languages, which even a service worker's requests name. */
const phones = new Map<string, Phone>();

function answerAsProxy(response: Http2ServerResponse, status: number): void {
  // It comes as close to the home's format as another program could.
  const type = status < 400 ? "application/json" : "application/problem+json";
  response.writeHead(status, {
    "content-type": type,
    "cache-control": "no-store",
    location: "/portal",
  });
  response.end(
    JSON.stringify({ type: "about:blank", signedIn: false, revoked: true, code: "item_gone" }),
  );
}

const pem = readFileSync(site.key);
const proxy = createSecureServer({ key: pem, cert: pem }, (asked, response) => {
  const { method, url } = asked;
  const phone = phones.get(asked.headers["accept-language"]?.slice(0, 5) ?? "");
  const noted = { method, url, bytes: 0 };
  phone?.requests.push(noted);
  phone?.unanswered.add(response);
  response.on("close", () => phone?.unanswered.delete(response));
  if (typeof phone?.line === "number")
    return answerAsProxy(response, url === "/portal" ? 200 : phone.line);
  if (phone && phone.line !== "open") return;
  const fields = Object.entries(asked.headers).filter(([name]) => !name.startsWith(":"));
  const headers = { ...Object.fromEntries(fields), host: asked.authority };
  const passed = request(
    { host: "127.0.0.1", port: homePort, method, path: url, headers, agent: false },
    (answer) => {
      for (const name of ["connection", "keep-alive", "transfer-encoding"])
        delete answer.headers[name];
      if (phone?.loses?.(method, url))
        return response.stream.close(constants.NGHTTP2_REFUSED_STREAM);
      if (response.stream.destroyed || (phone && phone.line !== "open")) return;
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.on("data", ({ length }: Buffer) => (noted.bytes += length)).pipe(response);
    },
  );
  passed.on("error", () => response.destroy());
  response.on("close", () => passed.destroy());
  asked.pipe(passed);
});
proxy.on("connection", (socket: Socket) => socket.unref());
proxy.listen(proxyPort, "127.0.0.1").unref();

export async function setLine(phone: Phone, line: Line): Promise<void> {
  phone.line = line;
  if (line !== "dead") phone.unanswered.forEach((response) => response.destroy());
  await phone.page.context().setOffline(line === "flight");
  // The app would notice by itself within 15 s.
  for (const page of phone.page.context().pages())
    await page.evaluate(() => dispatchEvent(new Event("online")));
}

/** Also waits until the app has noticed. */
export async function switchLine(phone: Phone, line: Line): Promise<void> {
  await setLine(phone, line);
  const banner = phone.page.locator(".banner", { hasText: /still plays|keeps trying/ });
  await banner.waitFor({ state: line === "open" ? "hidden" : "visible" });
}

let aheadMs = 0;

/** Far more than any request takes, so that the order of two edits is never in doubt. */
export async function passTenMinutes(all: Phone[]): Promise<void> {
  aheadMs += 600_000;
  writeFileSync(site.clocks, new BigInt64Array([BigInt(aheadMs)]), { flag: "r+" });
  for (const { page, clockErrorMs } of all) await set(page, "clock", aheadMs + clockErrorMs);
}

export async function call<T>(path: string, method = "GET", body?: object): Promise<T> {
  const token = readFileSync(`${site.data}/token`, "utf8").trim();
  const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/json" };
  const answer = await fetch(`${site.login}/api/v1/${path}`, {
    method,
    headers,
    body: JSON.stringify(body),
  });
  assert.ok(answer.ok, `${method} ${path}: ${answer.status}`);
  return (answer.status === 204 ? undefined : await answer.json()) as T;
}

export const homeId = (await call<Homes>("homes")).homes[0]?.id ?? "";

/** Asks the home as its owner, on another device. */
export const api = <T = Item>(path: string, method?: string, body?: object) =>
  call<T>(`homes/${homeId}/${path}`, method, body);

export const view = async (name: string) => (await api<Items>(`views/${name}`)).items;

export async function named(title: string): Promise<Item> {
  const ask = (list: string) => api<Items>(`search?q=${title}&view=${list}`);
  const pages = await Promise.all(["albums", "tracks", "films"].map(ask));
  const found = pages.flatMap(({ items }) => items).find((one) => one.title === title);
  assert.ok(found, title);
  return found;
}

export async function enter({ page }: Phone, person?: string): Promise<void> {
  const holder = person ? { person } : { owner: true };
  const { url } = await api<LoginInvitation>("logins/invitations", "POST", holder);
  await signIn(page, url, "Phone");
}

export async function signedInPhone(person?: string): Promise<Phone> {
  const language = `en-${["GB", "IE", "AU", "NZ"][phones.size]}`;
  const phone: Phone = {
    page: await newPhone(language),
    line: "open",
    clockErrorMs: 0,
    requests: [],
    unanswered: new Set(),
  };
  phones.set(language, phone);
  await enter(phone, person);
  return phone;
}

export async function keepWhole(page: Page, ...items: Item[]): Promise<void> {
  for (const item of items) await keep(page, item);
  for (const item of items) await lists(page, item.title, /^Kept/);
  await hasAppCopy(page);
}

export async function show(page: Page, { id, title }: Item): Promise<void> {
  await go(page, `#/item/${id}`);
  await heading(page, title);
}

export async function reload(page: Page): Promise<void> {
  await page.reload({ waitUntil: "domcontentloaded" });
  await page.getByRole("navigation", { name: "Main" }).waitFor();
}

export const bar = (page: Page) => page.getByRole("region", { name: "Player" });

export async function hears(page: Page, title: string): Promise<void> {
  await bar(page).getByText(title, { exact: true }).waitFor();
  await plays(page);
}

export async function play(page: Page, item: Item, first = item.title): Promise<void> {
  await show(page, item);
  // An album's own button would go on with the song at which it was paused.
  const isAlbum = item.collection === "album" && !item.audiobook;
  const name = isAlbum ? new RegExp(`^${first}`) : /^(Play|Continue)$/;
  await button(page.locator("main"), name).click();
  await hears(page, first);
}

export const tap = (page: Page, name: string) => button(bar(page), name).click();

export async function seek(page: Page, seconds: number): Promise<void> {
  await button(page, /^Open the player/).click();
  await page.getByRole("dialog").getByRole("slider", { name: "Position" }).fill(`${seconds}`);
  await button(page, "Close the player").click();
}

export async function toggle(page: Page, name: string): Promise<boolean> {
  const found = button(page.locator("main"), name).first();
  const isOn = await found.evaluate(
    (one: HTMLElement) => (one.click(), one.ariaPressed !== "true"),
  );
  await found.and(page.locator(`[aria-pressed=${isOn}]`)).waitFor();
  return isOn;
}

export const hasSentAll = (page: Page) =>
  until("the outbox is empty", async () => (await stored(page))?.outbox.length === 0);

export async function lyrics(page: Page, line: string): Promise<void> {
  await button(page, /^Open the player/).click();
  await button(page, "Lyrics").click();
  await page.getByText(line).waitFor();
  await button(page, "Lyrics").click();
  await button(page, "Close the player").click();
}

function colourOf(video: HTMLVideoElement): "red" | "blue" | undefined {
  const canvas = new OffscreenCanvas(1, 1).getContext("2d");
  if (!video.seeking) canvas?.drawImage(video, 0, 0, 1, 1);
  const [red = 0, , blue = 0] = canvas?.getImageData(0, 0, 1, 1).data ?? [];
  if (blue > 128) return "blue";
  return red > 128 ? "red" : undefined;
}

/** Plays the film, which turns from red to blue at 20 s, and returns its subtitles' line. */
export async function watch(page: Page, film: Item, language: string): Promise<string> {
  await go(page, `#/watch/${film.id}?from=0`);
  assert.match((await plays(page, 0.1, "video")).source, /^blob:/);
  await button(page, "Sound and subtitles").dispatchEvent("click");
  await page.getByRole("radio", { name: language }).check();
  await button(page, "Close").click();
  const video = page.locator("video");
  const length = await video.evaluate((it: HTMLVideoElement) => (it.pause(), it.duration));
  assert.equal(Math.round(length), 30);
  for (const seconds of [20.4, 19.8]) {
    await video.evaluate((it: HTMLVideoElement, to) => (it.currentTime = to), seconds);
    // The frame can reach the screen after "seeked".
    await until(
      `it shows the frame at ${seconds} s`,
      async () => (await video.evaluate(colourOf)) === (seconds > 20 ? "blue" : "red"),
    );
  }
  const line = await page.waitForFunction(
    () => (document.querySelector("track")?.track.cues?.[0] as VTTCue | undefined)?.text,
  );
  await go(page, "#/kept");
  return (await line.jsonValue()) ?? "";
}
