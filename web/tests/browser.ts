// Debian's Chromium on the real programs that tests/system/web/page_*test.py have started.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, afterEach } from "node:test";
import type axe from "axe-core";
import type * as playwright from "playwright-core";
import type { BrowserContext, Locator, Page } from "playwright-core";
import { isLong, patienceMs, sweep } from "./suite";

// An `import` of these large scripts would add a CPU-second to every file of tests.
const require = createRequire(import.meta.url);
const { chromium } = require("playwright-core") as typeof playwright;
const axeSource = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");

type SiteKey =
  | "login"
  | "homeLogin"
  | "homeCode"
  | "url"
  | "hostile"
  | "pairing"
  | "pairingLog"
  | "invitation"
  | "media"
  | "later"
  | "key"
  | "token"
  | "clocks"
  | "chromiumFlag"
  | "ports"
  | "orders"
  | "release"
  | "word"
  | "background"
  | "tv"
  | "data";
export const site = JSON.parse(process.env.HEARTH_SITE ?? "{}") as Record<SiteKey, string>;

/** Has the Python side act on the home. `take_orders` of page_site.py says which orders it knows. */
export const order = async (what: string, argument = 0) =>
  (await fetch(`${site.orders}/${what}/${argument}`, { method: "POST" })).text();

/** The headers without which the app takes a made-up answer for a proxy's. */
export const asHome = { headers: { "Hearth-Answer": "1" } };

export const phone = { width: 360, height: 740 };
export const desktop = { width: 1280, height: 800 };

const screenshots = process.env.HEARTH_SCREENSHOTS;

const disabledFeatures = [
  // Even headless, each window renders the address bar's popups, for 1.5 CPU-seconds.
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  "PreloadTopChromeWebUI",
  "SpareRendererForSitePerProcess",
  // This list replaces Playwright's own, so it repeats that.
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "BoundaryEventDispatchTracksNodeRemoval",
  "DestroyProfileOnBrowserClose",
  "DialMediaRouteProvider",
  "GlobalMediaControls",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "OptimizationHints",
  "PaintHolding",
  "RenderDocument",
  "ThirdPartyStoragePartitioning",
  "Translate",
];

const browser = await chromium.launch({
  executablePath: execFileSync("sh", ["-c", "command -v chromium"]).toString().trim(),
  args: [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-software-rasterizer",
    "--mute-audio",
    `--disable-features=${disabledFeatures.join()}`,
    ...(site.chromiumFlag ? [site.chromiumFlag].flat() : []),
  ],
  timeout: patienceMs,
});
after(async () => {
  await Promise.all(browser.contexts().map((context) => context.close()));
  await browser.close();
});

const faults: string[] = [];
afterEach(() => assert.deepEqual(faults.splice(0), [], "script errors or policy violations"));

/** Takes the app from a folder that Vite has built, so that the C++ need not be built again. */
async function serveFrom(context: BrowserContext, folder: string): Promise<void> {
  const isOfApp = ({ pathname }: URL) =>
    /^\/($|s\/[^/]+$|assets\/|language\.js|tv$|tv[-.])/.test(pathname);
  await context.route(isOfApp, async (route) => {
    const { pathname } = new URL(route.request().url());
    const page = pathname === "/tv" ? "tv.html" : "index.html";
    const path = join(folder, /^\/(assets|language|tv[-.])/.test(pathname) ? pathname : page);
    const isThere = route.request().method() === "GET" && existsSync(path);
    await (isThere ? route.fulfill({ path }) : route.fallback());
  });
}

/**
 * Drawing takes most of Chromium's time without a GPU, and a transparent page is not drawn. It is
 * still laid out, plays and takes clicks. Axe would pass over it, so `inspect` makes it opaque.
 */
export function makeTransparent(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("html:not([data-drawn]) { opacity: 0 }");
  document.adoptedStyleSheets = [sheet];
}

/** A page in a profile of its own. The phone journey checks certificates; these tests do not. */
export async function open(
  url: string,
  viewport = desktop,
  hasTouch = false,
  locale = "en-GB",
): Promise<Page> {
  const context = await browser.newContext({
    viewport,
    hasTouch,
    ignoreHTTPSErrors: true,
    locale,
    // Without a GPU, every frame of a spinner is drawn by the CPU.
    reducedMotion: sweep("reduce", "no-preference"),
  });
  context.setDefaultTimeout(patienceMs);
  if (!isLong && !screenshots) await context.addInitScript(makeTransparent);
  if (process.env.HEARTH_WEB_DIST) await serveFrom(context, process.env.HEARTH_WEB_DIST);
  const page = await context.newPage();
  page.on("pageerror", (error) => faults.push(String(error.stack)));
  page.on("dialog", (dialog) => faults.push(`a script opened a dialog: ${dialog.message()}`));
  page.on(
    "console",
    (line) => /Content.Security.Policy/i.test(line.text()) && faults.push(line.text()),
  );
  await page.goto(url);
  return page;
}

/** The app fetches no song ahead then, so a test of streaming has the network to itself. */
export async function saveData(page: Page): Promise<Page> {
  const wish = () =>
    void Object.defineProperty(navigator, "connection", { value: { saveData: true } });
  await Promise.all([page.addInitScript(wish), page.evaluate(wish)]);
  return page;
}

export async function logIn(viewport = desktop): Promise<Page> {
  const page = await open(site.login, viewport);
  await page.getByRole("navigation", { name: "Main" }).waitFor();
  return page;
}

export async function go(page: Page, hash: string): Promise<void> {
  await page.evaluate((to) => void (location.hash = to), hash);
}

export const button = (scope: Page | Locator, name: string | RegExp) =>
  scope.getByRole("button", { name, exact: true });

export const heading = (page: Page, name: string | RegExp) =>
  page.getByRole("heading", { level: 1, name, exact: true }).waitFor();

export const says = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();

export async function confirm(page: Page, yes: string): Promise<void> {
  await button(page.getByRole("dialog").last(), yes).click();
}

/** Searches for a title, and opens or plays the first result that has it. */
export async function find(page: Page, title: string): Promise<void> {
  await go(page, `#/search?q=${encodeURIComponent(title)}`);
  await page.locator("main :is(a, button)", { hasText: title }).first().click();
  // The results outlast the address by a moment, and may have the texts that the next step awaits.
  await until("the screen follows the address", () =>
    page.evaluate(() => location.hash.startsWith("#/search") || !document.querySelector(".found")),
  );
}

/** Asks the API as the page's login. */
export const ask = <T>(page: Page, path: string, method = "GET", json?: object) =>
  page.evaluate(
    async ({ path, method, body }) => {
      const headers = {
        "Hearth-Page": "1",
        "Hearth-Page-Key": localStorage.getItem("page-key") ?? "",
        ...(body && { "Content-Type": "application/json" }),
      };
      const answer = await fetch(`/api/v1/${path}`, { method, headers, body });
      return (answer.status === 204 ? undefined : answer.json()) as Promise<T>;
    },
    { path, method, body: JSON.stringify(json) },
  );

/** It asks ever more seldom, so what it waits for has to last. */
export async function until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  const end = Date.now() + patienceMs;
  for (let pauseMs = 50; !(await holds()); pauseMs = Math.min(1.2 * pauseMs, 400)) {
    assert.ok(Date.now() < end, `waited in vain until ${what}`);
    await new Promise((settle) => setTimeout(settle, pauseMs));
  }
}

export const closes = (url: string) =>
  until(`${url} is closed`, () =>
    fetch(url).then(
      () => false,
      () => true,
    ),
  );

export interface Playback {
  time: number;
  source: string;
  isPlaying: boolean;
}

const activeAudio = "audio[data-active]";

export function playback(page: Page, selector = activeAudio): Promise<Playback> {
  return page.locator(selector).evaluate((media: HTMLMediaElement) => ({
    time: media.currentTime,
    source: media.currentSrc,
    isPlaying: !media.paused && media.readyState > 2,
  }));
}

/** Waits until the element plays and has passed `seconds`. */
export async function plays(page: Page, seconds = 0.1, selector = activeAudio): Promise<Playback> {
  await page.waitForFunction(
    ({ seconds, selector }) => {
      const media = document.querySelector<HTMLMediaElement>(selector);
      return !!media && !media.paused && media.readyState > 2 && media.currentTime > seconds;
    },
    { seconds, selector },
    { polling: 50 },
  );
  return playback(page, selector);
}

export async function findings(page: Page, part = "html"): Promise<string[]> {
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axeSource);
  return page.evaluate(async (part) => {
    document.documentElement.toggleAttribute("data-drawn", true);
    const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(part, {
      resultTypes: ["violations"],
      preload: false,
      rules: { "target-size": { enabled: true }, "label-content-name-mismatch": { enabled: true } },
    });
    document.documentElement.toggleAttribute("data-drawn", false);
    return violations.flatMap(({ id, nodes }) =>
      nodes.map(({ html }) => `${id}: ${html.slice(0, 200)}`),
    );
  }, part);
}

/** Saves a picture in the folder that HEARTH_SCREENSHOTS names, if it names one. */
export async function screenshot(page: Page, name: string): Promise<void> {
  const file = `${name.replace(/\W+/g, "-")}-${page.viewportSize()?.width}.png`;
  if (screenshots) await page.screenshot({ path: join(screenshots, file) });
}

/** Saves one of the manual's pictures in the folder that HEARTH_PICTURES names, if it names one. */
export async function picture(
  name: string,
  page: Page,
  part: Page | Locator = page,
): Promise<void> {
  const pictures = process.env.HEARTH_PICTURES;
  if (!pictures) return;
  await page.mouse.move(0, 0);
  await page.waitForFunction(() => [...document.images].every((image) => image.complete));
  const input = await part.screenshot({ animations: "disabled" });
  // With a palette, a picture takes a third of the room in the repository.
  const palette = "split[a][b];[a]palettegen[colours];[b][colours]paletteuse=dither=none";
  const file = join(pictures, `${name}.png`);
  execFileSync("ffmpeg", ["-v", "error", "-y", "-i", "-", "-vf", palette, file], { input });
}

const scrollsSideways = (page: Page) =>
  page.evaluate(async () => {
    await new Promise((settle) => requestAnimationFrame(() => requestAnimationFrame(settle)));
    return [document.documentElement, ...document.querySelectorAll("dialog")].some(
      (box) => box.scrollWidth > box.clientWidth,
    );
  });

/**
 * Checks the screen as it is for overflow and with axe, at 360 px in the dark theme and on a
 * desktop in the light one. The quick command runs axe only at the size nearest to the page's own.
 */
export async function inspect(page: Page, name: string): Promise<void> {
  const viewport = page.viewportSize() ?? desktop;
  const [other, own] = viewport.width < 2 * phone.width ? [desktop, phone] : [phone, desktop];
  await page.getByText("Loading …").first().waitFor({ state: "hidden" });
  // What an offer to undo covers, and whether it is still there, depends on the machine's speed.
  await page.evaluate(() => document.querySelector<HTMLElement>(".notice .button + *")?.click());
  const found: string[] = [];
  for (const size of [other, own]) {
    const isThorough = size === own || isLong || !!screenshots;
    await page.setViewportSize(size);
    if (isThorough) await page.emulateMedia({ colorScheme: size === phone ? "dark" : "light" });
    if (await scrollsSideways(page)) found.push(`it scrolls sideways at ${size.width} px`);
    if (isThorough) found.push(...(await findings(page)));
    await screenshot(page, name);
  }
  await page.setViewportSize(viewport);
  assert.deepEqual(found, [], name);
}
