import assert from "node:assert/strict";
import { test } from "node:test";
import {
  button,
  confirm,
  find,
  go,
  heading,
  inspect,
  logIn,
  open,
  says,
  site,
  until,
} from "./browser";

const origin = new URL(site.login).origin;
const page = await logIn();
const titles = () => page.locator("main .virtual .title").allTextContents();
const shows = (wanted: string[]) =>
  until(`the list is ${wanted.join()}`, async () => (await titles()).join() === wanted.join());

test("the app is locked until the link is followed, also from another site", async () => {
  const stranger = await open(origin.replace("127.0.0.1", "localhost"));
  await heading(stranger, "This library is locked");
  await inspect(stranger, "locked");
  await stranger.evaluate((link) => void (location.href = link), site.login);
  await stranger.getByRole("navigation", { name: "Main" }).waitFor();
  assert.equal(await stranger.evaluate(async () => (await fetch("/api/v1/homes")).status), 401);
  assert.equal(await stranger.evaluate(async () => (await fetch("/page.js")).status), 200);
  assert.equal((await fetch(`${origin}/page.js`)).status, 401);
  await stranger.context().close();
});

test("the first load is at most 100 kB, and its files are cached for good", async (context) => {
  await page.getByRole("heading", { name: "Recently added" }).waitFor();
  const files = await page.evaluate(() =>
    (performance.getEntries() as PerformanceResourceTiming[])
      .filter(({ name, encodedBodySize }) => encodedBodySize && !/\/(api|art|media)\//.test(name))
      .map(({ name, encodedBodySize }) => ({ name, encodedBodySize })),
  );
  const bytes = files.reduce((sum, file) => sum + file.encodedBodySize, 0);
  context.diagnostic(`first load: ${bytes} bytes in ${files.length} files`);
  assert.ok(bytes > 10_000 && bytes <= 100_000, `${bytes} bytes`);
  const script = files.find(({ name }) => name.endsWith(".js"))?.name ?? "";
  const { headers } = await fetch(script);
  assert.equal(headers.get("content-encoding"), "gzip");
  assert.match(headers.get("cache-control") ?? "", /immutable/);
  const again = await fetch(script, { headers: { "If-None-Match": headers.get("etag") ?? "" } });
  assert.equal(again.status, 304);
  const plain = await fetch(script, { headers: { "Accept-Encoding": "gzip;q=0" } });
  assert.equal(plain.headers.get("content-encoding"), null);
});

test("Chromium finds nothing wrong with the manifest and its icons", async () => {
  const tools = await page.context().newCDPSession(page);
  const { installabilityErrors } = await tools.send("Page.getInstallabilityErrors");
  await tools.detach();
  assert.deepEqual(
    installabilityErrors.filter(({ errorId }) => errorId !== "in-incognito"),
    [],
  );
});

test("a folder leads down and up again", async () => {
  await go(page, "#/folders");
  for (const name of ["Music", "The Test Tones", "First Light"]) {
    await page.locator(".virtual a", { hasText: name }).click();
    await heading(page, name);
  }
  await shows(["Dawn", "Sunrise & Dew", "Noon <live>"]);
  await page.getByRole("navigation", { name: "Folders above" }).getByText("Music").click();
  await heading(page, "Music");
});

test("only folders with music below them can be played", async () => {
  await button(page, "Shuffle").waitFor();
  await go(page, "#/folders");
  await page.locator(".virtual a", { hasText: /^(Photos|Pictures)/ }).click();
  await heading(page, /^(Photos|Pictures)$/);
  assert.equal(await button(page, /^(Play|Shuffle)$/).count(), 0);
});

test("a long list renders a screenful, reaches its end, and keeps its place", async () => {
  await find(page, "Long");
  await says(page, "Entry 1");
  // The key scrolls smoothly, and that must be over before the place is chosen.
  const atRest = page.evaluate(
    () => new Promise((settle) => addEventListener("scrollend", () => settle(0))),
  );
  await page.keyboard.press("End");
  await atRest;
  await says(page, "Entry 450");
  assert.ok((await titles()).length < 40);
  await page.evaluate(() => scrollTo(0, 12_345));
  await says(page, "Entry 205");
  const place = await page.evaluate(() => scrollY);
  await page.getByRole("link", { name: "Albums" }).click();
  await heading(page, "Albums");
  await page.goBack();
  await until("the place is restored", async () => (await page.evaluate(() => scrollY)) === place);
  await says(page, "Entry 205");
});

test("the search looks for exactly what is typed, and titles stay text", async () => {
  await go(page, "#/search");
  for (const words of ["%41x", "why? a/b #1 & ü+"]) {
    await page.getByRole("searchbox").fill(words);
    await says(page, `Nothing was found for “${words}”`);
  }
  await page.getByRole("searchbox").fill("onerror");
  await says(page, site.hostile);
  await page.getByRole("button", { name: `More for ${site.hostile}` }).click();
  assert.equal(await page.locator("img[src=x]").count(), 0);
  await page.keyboard.press("Escape");
  await page.getByRole("searchbox").fill("test tones");
  await page.getByRole("heading", { name: "Albums" }).waitFor();
});

test("a track's menu leads to its details, which show a tag once and as text", async () => {
  await go(page, "#/search?q=onerror");
  await page.getByRole("button", { name: `More for ${site.hostile}` }).click();
  await button(page, "Details").click();
  const details = page.getByRole("dialog", { name: "Details of" });
  await details.waitFor();
  const composers = details.locator('dt:text-is("Composer") + dd');
  assert.deepEqual(await composers.allTextContents(), ["<b>Bach</b>"]);
  await inspect(page, "details");
  await page.keyboard.press("Escape");
});

test("the keyboard alone finds an album, moves in it and opens a menu", async () => {
  const focused = () =>
    page.evaluate(
      () => document.activeElement?.ariaLabel ?? document.activeElement?.textContent ?? "",
    );
  const tabTo = (start: string) =>
    until(`Tab reaches ${start}`, async () => {
      await page.keyboard.press("Tab");
      return (await focused()).startsWith(start);
    });
  await go(page, "#/albums");
  await heading(page, "Albums");
  await page.keyboard.press("/");
  await page.locator("[type=search]:focus").waitFor();
  await page.keyboard.type("first light");
  await page.getByRole("heading", { name: "Albums" }).waitFor();
  await tabTo("First Light");
  await page.keyboard.press("Enter");
  await heading(page, "First Light");
  await page.locator("main:focus").waitFor();
  await tabTo("1Dawn");
  await page.keyboard.press("ArrowDown");
  await tabTo("More for");
  await page.keyboard.press("Enter");
  await page.getByRole("dialog", { name: "Sunrise & Dew" }).waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await focused(), "More for Sunrise & Dew");
});

test("favourites and playlists are kept at the home", async () => {
  const choose = async (title: string, choice: string) => {
    await button(page, `More for ${title}`).click();
    await button(page, choice).click();
  };
  await find(page, "First Light");
  await choose("Noon <live>", "Add to favourites");
  await choose("First Light", "Add to playlist");
  await page.getByLabel("Name of a new playlist").fill("Sunday");
  await button(page, "Create playlist").click();
  await says(page, "Added to “Sunday”");
  await go(page, "#/favourites");
  await page.reload();
  await shows(["Noon <live>"]);
  await go(page, "#/playlists");
  await page.locator(".virtual a", { hasText: "Sunday" }).click();
  await choose("Noon <live>", "Move up");
  await shows(["Dawn", "Noon <live>", "Sunrise & Dew"]);
  await choose("Dawn", "Remove from playlist");
  await shows(["Noon <live>", "Sunrise & Dew"]);
  await choose("Sunday", "Rename");
  await page.getByLabel("Name", { exact: true }).fill("Monday");
  await confirm(page, "Rename");
  await heading(page, "Monday");
  await choose("Monday", "Delete");
  await confirm(page, "Delete");
  await says(page, "There is no playlist yet");
});

test("a file is downloaded under its own name", async () => {
  await find(page, "First Light");
  await button(page, "More for First Light").click();
  await button(page, "Download").click();
  await button(page, /^Download 3 files/).waitFor();
  const download = page.waitForEvent("download");
  await page.getByRole("link", { name: "Download 01 - Dawn.mp3" }).click();
  assert.equal((await download).suggestedFilename(), "01 - Dawn.mp3");
  assert.equal(await (await download).failure(), null);
});

test("the scan names what it has skipped", async () => {
  await go(page, "#/settings/library");
  await says(page, "Damaged.mp3");
  await inspect(page, "scan");
});

test("a failure says what happened, and can be tried again", async () => {
  await go(page, `#/item/${"f".repeat(32)}`);
  await says(page, "This is not in the library");
  await page.route("**/views/genres*", (route) => route.abort(), { times: 1 });
  await go(page, "#/genres");
  await says(page, /Hearth does not answer|This device is offline/);
  await inspect(page, "failure");
  await button(page, "Try again").click();
  await button(page, "Try again").waitFor({ state: "hidden" });
  await page.locator(".virtual a, .empty").first().waitFor();
});

test("a home that does not answer is named, and the list loads by itself when it is back", async () => {
  const isOfHome = ({ pathname }: URL) => /^\/(api|healthz)/.test(pathname);
  // As on a connection that a sleep has broken, these requests are never answered.
  let isAsleep = true;
  await page.route(isOfHome, (route) => (isAsleep ? undefined : route.fallback()));
  await go(page, "#/artists");
  await says(page, /(Hearth does not answer|This device is offline).*keeps trying/);
  isAsleep = false;
  await page.locator(".virtual a").first().waitFor();
  await page.getByRole("alert").waitFor({ state: "hidden" });
});
