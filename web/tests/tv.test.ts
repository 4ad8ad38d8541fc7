// The page of a screen, as the household's TV. These steps start the home, since they restart it.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { button, inspect, open, plays, says, screenshot, site, until } from "./browser";

const program = process.env.HEARTH_PROGRAM ?? "";
const work = dirname(site.data);
const env = { PATH: process.env.PATH, HOME: work, XDG_RUNTIME_DIR: join(work, "run") };
const address = "http://127.0.0.1:24378";

const hearth = <T>(...words: string[]) =>
  JSON.parse(execFileSync(program, [...words, "--json"], { env }).toString()) as T;

async function startHome() {
  const flags = ["--media", site.media, "--data", site.data, "--http", "127.0.0.1:0"];
  const started = spawn(program, ["home", "--standalone", "--lan", "lo", ...flags], { env });
  let printed = "";
  for (const stream of [started.stdout, started.stderr]) {
    stream.on("data", (text) => (printed += String(text)));
  }
  await until("the home is up", () => printed.includes("The home is up"));
  return started;
}

let home = await startHome();
async function stopHome(): Promise<void> {
  home.kill();
  await once(home, "exit");
}
after(stopHome);
await until("the scan has ended", () => {
  const { homes } = hearth<{ homes: { scan: { state: string; done: number } }[] }>("homes");
  return homes[0]?.scan.state === "idle" && homes[0].scan.done > 0;
});

const tv = await open(`${address}/tv`, { width: 1280, height: 720 });
const shows = (selector: string, text: string) => tv.locator(selector, { hasText: text }).waitFor();
const status = () => hearth<{ state: string; length: number }>("renderer", "status", "--on", "Den");

async function press(...keys: string[]): Promise<void> {
  for (const key of keys) await tv.keyboard.press(key === "OK" ? "Enter" : `Arrow${key}`);
}

async function pressUntil(key: string, text: string): Promise<void> {
  const hasFocus = async () => (await tv.locator(".focused:visible").innerText()).includes(text);
  for (let presses = 0; !(await hasFocus()); presses += 1) {
    assert.ok(presses < 20, `${key} does not lead to ${text}`);
    await press(key);
  }
}

async function openTab(tab: string): Promise<void> {
  await tv.locator("#library").waitFor();
  await until("a tab has the focus", async () => {
    await press("Up");
    return tv.locator(".tabs .focused").isVisible();
  });
  await pressUntil("Left", "Home");
  await pressUntil("Right", tab);
}

/** Opens a tab, and goes to the tile with this title in its first row. */
async function find(tab: string, title: string): Promise<void> {
  await openTab(tab);
  await tv.locator(".page button", { hasText: title }).first().waitFor();
  await press("Down");
  await pressUntil("Right", title);
}

async function openMusic(list: string): Promise<void> {
  await find("Music", list);
  await press("OK");
  await shows(".page .pill", "Back");
}

async function stop(): Promise<void> {
  await press("Up");
  await pressUntil("Right", "Stop");
  await press("OK");
}

test("the owner makes it the household's TV in the app", async () => {
  await tv.locator("#code").waitFor();
  const phone = await open(hearth<{ url: string }>("login", "invite").url);
  await button(phone, "Sign in").click();
  await phone.getByRole("navigation", { name: "Main" }).waitFor();
  await phone.goto(`${address}/#/screens/${await tv.locator("#code").innerText()}`);
  await phone.getByRole("textbox", { name: "Name" }).fill("Den");
  await phone.getByLabel("For", { exact: true }).selectOption("always");
  await phone.getByRole("checkbox", { name: "Open" }).waitFor();
  await button(phone, "Add the screen").click();
  await says(phone, "Choose the folders that the TV sees");
  await phone.getByRole("checkbox", { name: "Open" }).check();
  await inspect(phone, "add-household-tv");
  await button(phone, "Add the screen").click();
  await shows(".page h2", "New films");
  await phone.goto(`${address}/#/settings/screens`);
  await says(phone, "Browses as Family");
  await inspect(phone, "household-tvs");
  await phone.close();
  assert.doesNotMatch(await tv.locator("#library").innerText(), /Diary/);
});

test("after the home and the TV have restarted, the arrow keys find a film", async () => {
  await stopHome();
  home = await startHome();
  await tv.evaluate(() => sessionStorage.clear());
  await tv.reload();
  await shows(".page h2", "New films");
  await find("Films", "Ferry");
  await press("OK");
  await shows(".page p", "Cast: Ada Lind");
  await shows(".page p", "the last crossing");
  await shows(".hero .facts", "PG");
  await screenshot(tv, "tv-film");
  await press("OK");
  await plays(tv, 0.1, "#media");
});

test("subtitles are fetched again after a lost connection", async () => {
  await tv.route(/subtitle\.vtt/, (route) => route.abort("connectionreset"), { times: 1 });
  await press("Up", "Down");
  assert.doesNotMatch(await tv.innerText("#menu"), /Previous|Next/);
  await pressUntil("Right", "English");
  await press("OK");
  await shows("#subtitles i", "the second");
});

test("a pause reaches the home, and leaves the subtitles above the bar", async () => {
  await plays(tv, 0.1, "#media");
  await press("Right");
  await plays(tv, 30, "#media");
  await press("OK");
  await until("the home knows of the pause", () => status().state === "paused");
  const box = async (selector: string) =>
    (await tv.locator(selector).boundingBox()) ?? assert.fail();
  const [lines, bar] = [await box("#subtitles"), await box("#bar")];
  assert.ok(
    lines.height > 80 && lines.y + lines.height <= bar.y && bar.y + bar.height <= 0.95 * 720,
  );
});

test("quick presses add up, and a held key goes further", async () => {
  const seekTo = async (seconds: number) => {
    hearth("renderer", "seek", `${seconds}`, "--on", "Den");
    await reaches(seconds);
  };
  const reaches = (seconds: number) =>
    tv.waitForFunction((to) => document.querySelector("video")?.currentTime === to, seconds);
  // All come in one task, so the home answers none of them in between.
  const keys = (heldMs: number[]) =>
    tv.evaluate((all) => {
      for (const value of all) {
        const event = new KeyboardEvent("keydown", { keyCode: 39, repeat: value > 0 });
        dispatchEvent(Object.defineProperty(event, "timeStamp", { value }));
      }
    }, heldMs);
  await seekTo(1);
  await keys([0, 0, 0]);
  await reaches(91);
  await seekTo(2);
  await keys([0, 500, 1000, 1500]);
  await reaches(77);
  await seekTo(30);
});

test("a film that was stopped can be continued", async () => {
  await stop();
  await find("Home", "Ferry");
  await shows(".hero", "left");
  await press("OK");
  await plays(tv, 0.1, "#media").then(({ time }) => assert.ok(time > 29, `it is at ${time} s`));
  await stop();
});

test("the focus follows a film that moves to the front", async () => {
  hearth("play", "Anchor", "--on", "Den");
  hearth("renderer", "seek", "0:40", "--on", "Den");
  await plays(tv, 39, "#media");
  await press("Up");
  await shows("#menu .focused", "Stop");
  assert.equal(await button(tv, "Next").count(), 0, "a lone film has no next one");
  await press("OK");
  await shows(".page .rows > :first-child .wide:first-child", "Anchor");
  await shows(".focused", "Ferry");
});

test("a film that was started over still offers its earlier place", async () => {
  await find("Films", "Anchor");
  await press("OK");
  await shows(".focused", "Continue at");
  const offer = await tv.innerText(".page .focused");
  await press("Right", "OK");
  await plays(tv, 0.1, "#media");
  for (const command of [["pause"], ["seek", "0:12"], ["stop"]])
    hearth("renderer", ...command, "--on", "Den");
  await shows(".page .pill:nth-child(2)", offer);
  await button(tv, offer).dispatchEvent("click");
  await plays(tv, 0.1, "#media").then(({ time }) => assert.ok(time > 39, `it is at ${time} s`));
  await stop();
});

test("films are narrowed to a genre, and sorted", async () => {
  const lists = (titles: string) =>
    until(
      titles,
      async () => (await tv.locator(".poster .name").allInnerTexts()).join() === titles,
    );
  await find("Films", "Anchor");
  await press("Up");
  await pressUntil("Right", "By title");
  await press("OK");
  await shows(".page .pill", "By year");
  await press("Right", "OK");
  await lists("Ferry,Anchor");
  await screenshot(tv, "tv-filters");
  await press("Left", "OK");
  await shows(".page .pill", "Drama");
  await press("Right", "OK");
  await lists("Ferry");
});

test("a search finds a folder", async () => {
  await find("Search", "A");
  for (const letter of "TRIP") await button(tv, letter).dispatchEvent("click");
  await shows('.rows > :has(h2:text-is("Folders"))', "Trip");
});

test("a keyboard types into the search", async () => {
  for (let letters = 4; letters > 0; letters -= 1) await tv.keyboard.press("Backspace");
  await tv.keyboard.type("the ferry");
  await shows(".hero h1", "the ferry");
  for (let letters = 9; letters > 0; letters -= 1) await tv.keyboard.press("Backspace");
  await tv.keyboard.type("ferry");
  await shows('.rows > :has(h2:text-is("Films"))', "Ferry");
});

test("an idle TV dims, and a key wakes it", async () => {
  const hasOpacity = (wanted: string) =>
    tv.waitForFunction((value) => getComputedStyle(document.body).opacity === value, wanted);
  await tv.evaluate(() => {
    const now = Date.now.bind(Date);
    Date.now = () => now() + 6 * 60_000;
  });
  await hasOpacity("0.25");
  await press("Up");
  await hasOpacity("1");
});

test("a series offers its next episode", async () => {
  await find("Series", "Shore");
  await press("OK");
  await shows(".focused", "Play S1 E1");
  await press("OK");
  await plays(tv, 0.1, "#media");
  assert.equal(status().length, 2);
  await stop();
});

test("a song is levelled within its album, and has its cover and timed lyrics", async () => {
  await openMusic("Albums");
  await pressUntil("Right", "Nights");
  await press("OK");
  await shows(".focused", "Play");
  await press("Left");
  await shows(".focused", "Play");
  await press("Up");
  await shows(".hero h1", "Nights");
  await press("Down");
  await pressUntil("Down", "<b>Dusk</b>");
  await press("OK");
  await shows("#lines [aria-current]", "Early");
  await plays(tv, 0.1, "#media");
  const volume = await tv.locator("#media").evaluate((media: HTMLMediaElement) => media.volume);
  assert.equal(volume.toFixed(2), "0.50");
  await tv.waitForFunction(() => document.querySelector<HTMLImageElement>("#cover")?.naturalWidth);
  hearth("renderer", "seek", "0:30", "--on", "Den");
  await shows("#lines [aria-current]", "Late");
  await stop();
});

test("the start page offers the song that was left", async () => {
  await openTab("Home");
  await shows(".page", "Recent music");
  await pressUntil("Down", "<b>Dusk</b>");
  await press("OK");
  await plays(tv, 0.1, "#media").then(({ time }) => assert.ok(time > 29, `it is at ${time} s`));
  await stop();
});

test("the arrow keys jump to a letter, open a playlist, and search", async () => {
  const startsWith = (title: string) =>
    until(title, async () => (await tv.locator(".song .name").first().innerText()) === title);
  await openMusic("Tracks");
  for (const letter of ["M", "O"]) {
    await pressUntil("Right", letter);
    await press("OK");
    await startsWith(`${letter.replace("O", "Ö")} minor`);
  }
  await openMusic("Playlists");
  await shows(".focused", "Supper");
  await find("Search", "D");
  await press("OK", "Right", "Right", "Right", "Right", "Right", "OK");
  await shows(".hero h1", "DI");
  await says(tv, "Nothing was found."); // Diary is private.
  await press("Down", "Down", "OK", "Up", "Up");
  await pressUntil("Left", "A");
  await press("OK");
  await shows(".page .square", "Dawn");
  await tv.locator(".square", { hasText: "Dusk" }).waitFor({ state: "detached" }); // D finds both.
  await pressUntil("Down", "Dawn");
  await press("OK");
  await shows("#title", "Dawn");
  await stop();
});

test("photos and clips are one slide show", async () => {
  await find("Photos", "August 2023");
  await press("OK");
  await shows(".focused", "Slide show");
  await press("OK");
  const first = await tv.locator("#photo[src]:visible").getAttribute("alt");
  await press("Right");
  await tv.locator(`#photo[src]:visible:not([alt="${first}"])`).waitFor();
  assert.equal(status().length, 3);
  await stop();
});

test("the start page offers a book by its own title and length", async () => {
  hearth("play", "Part1", "--on", "Den");
  await plays(tv, 0.1, "#media");
  for (const command of [["seek", "2:00"], ["stop"]]) hearth("renderer", ...command, "--on", "Den");
  await openTab("Home");
  await shows(".page .wide", "Saga");
  await press("Down");
  await button(tv.locator(".page"), "Saga").first().waitFor();
  await pressUntil("Left", "Saga");
  await shows(".hero .facts", "18 min left");
  await screenshot(tv, "tv-book");
});

test("the history has one way back from a run of skips", async () => {
  hearth("play", "Shore S01E02", "--on", "Den");
  await plays(tv, 0.1, "#media");
  for (const place of ["0:35", "1:05", "0:40", "1:10"]) {
    hearth("renderer", "seek", place, "--on", "Den");
    await plays(tv, 0.1, "#media");
  }
  hearth("renderer", "stop", "--on", "Den");
  await openTab("History");
  const row = tv.locator(".cells:has(.sitting)").first();
  await row.getByText("Shore", { exact: true }).waitFor();
  assert.equal(await row.locator(".pill", { hasText: /^Go back/ }).count(), 1);
  await press("Down");
  await row.locator("img:visible").waitFor();
  await tv.locator(".backdrop:visible").waitFor();
  await screenshot(tv, "tv-history");
});

test("it asks who is watching once two people have allowed that", async () => {
  for (const person of [[], ["--person", "Kim"]]) {
    if (person[1]) hearth("person", "add", person[1], "--folder", "Open/Shore");
    const phone = await open(hearth<{ url: string }>("login", "invite", ...person).url);
    await button(phone, "Sign in").click();
    await phone.getByRole("navigation", { name: "Main" }).waitFor();
    await phone.goto(`${address}/#/settings/screens`);
    const allowed = phone.waitForResponse((one) => one.request().method() === "PUT");
    await phone.getByLabel("Watch as myself on Den").check();
    await allowed;
    await phone.close();
    await tv.reload();
    await (person[1] ? shows(".hero h1", "Who is watching?") : shows(".page .chosen", "Owner"));
    assert.doesNotMatch(await tv.innerText("#library"), /Diary/);
    await screenshot(tv, `tv-viewers-${person.length}`);
  }
  await press("Right", "OK");
  await shows(".focused", "Shore");
  assert.doesNotMatch(await tv.innerText("#library"), /Ferry/);
});

test("in Arabic, the rows and the arrow keys are mirrored", async () => {
  await openTab("Home");
  await shows(".page h2", "Language");
  await pressUntil("Down", "English");
  await pressUntil("Right", "العربية");
  await press("OK");
  await tv.locator('[dir="rtl"] .page .focused').waitFor();
  const left = async () => (await tv.locator(".focused").boundingBox())?.x ?? assert.fail();
  await press("Up");
  const first = await left();
  await press("Left");
  assert.ok(first > 640 && (await left()) < first);
});

test("a TV that is removed shows a code again", async () => {
  hearth("screen", "end", "Den");
  await tv.locator("#code").waitFor();
  assert.ok(await tv.locator("#library").isHidden());
});
