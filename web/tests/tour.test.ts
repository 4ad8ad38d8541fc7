// Every screen and menu works, fits and is translated, and plays the same on this device and on a
// screen. The quick command tours only an album. tests/system/web/page_tour_test.py has the library.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type {
  Homes,
  Item,
  Link,
  Page as Listed,
  Playback,
  PlaybackQueue,
  Renderers,
  Views,
} from "../src/api/types";
import { ask, button, desktop, makeTransparent, open, phone, site, until } from "./browser";
import { isLong, longTest, sweep } from "./suite";
import { Tour, type Path, type Plan } from "./tour";

async function enter(url: string, isPseudo: boolean): Promise<Page> {
  const page = await open(
    "about:blank",
    isPseudo ? phone : desktop,
    false,
    isPseudo ? "ar-XB" : "en-GB",
  );
  await Tour.install(page);
  if (isPseudo) {
    const tools = await page.context().newCDPSession(page);
    await tools.send("Page.setFontSizes", { fontSizes: { standard: 32, fixed: 26 } });
    await page.emulateMedia({ colorScheme: "dark" });
  }
  await page.goto(url);
  await page.locator("main h1").waitFor();
  return page;
}

const owner = await enter(site.login, false);
const homeId = (await ask<Homes>(owner, "homes")).homes[0]?.id ?? "";
const home = `homes/${homeId}`;

const items = new Map<string, Item>();
const kindOf = ({ audiobook, collection, role, kind, rules }: Item): string =>
  `${audiobook ? "book " : rules ? "smart " : ""}${collection ?? role ?? kind}`;
const some = (kind: string): Item[] => [...items.values()].filter((one) => kindOf(one) === kind);
const pageOf = (item?: Item): string => `#/item/${item?.id}`;

async function learn(list: string): Promise<void> {
  for (const item of (await ask<Listed>(owner, `${home}/${list}`)).items ?? []) {
    const isNew = items.size < items.set(item.id, item).size;
    if (isNew && item.kind === "container") await learn(`items?parent=${item.id}`);
  }
}

await learn("items");
const name = `${site.word} Κυριακή`;
await ask(owner, `${home}/playlists`, "POST", { name, items: [] });
for (const view of (await ask<Views>(owner, `${home}/views`)).views)
  await learn(`views/${view.name}`);
const background = [...items.values()].find(({ title }) => title === site.background);
const isBackground = ({ id }: Item): boolean => id === background?.id || id === background?.albumId;
const album = some("album").find(({ childCount }) => childCount === 3);
const kinds = new Map(
  [...items.values()].flatMap((item) => {
    const kind = isBackground(item) ? "background" : kindOf(item);
    // A title of a letter or a digit would be found in everything.
    return [item.id, item.title]
      .filter(({ length }) => length > 3)
      .map((key) => [key, kind] as const);
  }),
);

/** Fills the lists that a person fills. */
async function furnish(page: Page): Promise<void> {
  const [songs, [film]] = [some("audio").slice(0, 3), some("film")];
  const put = (path: string, body?: object) => ask(page, `${home}/${path}`, "PUT", body);
  await put(`playlists/${some("playlist")[0]?.id}/items`, { items: songs.map(({ id }) => id) });
  for (const item of [...songs, album, film, ...some("image")])
    await put(`items/${item?.id}/favourite`);
  for (const item of [film, some("book audio").find((one) => !isBackground(one))])
    await put(`items/${item?.id}/position`, { positionMs: 90_000 });
  for (const { id } of songs) await ask(page, `${home}/items/${id}/plays`, "POST");
  await page.reload();
  await page.locator("main h1").waitFor({ state: "attached" });
}

async function addScreen(): Promise<string> {
  const tv = await open(new URL("/tv", site.login).href);
  await tv.evaluate(makeTransparent);
  await tv.locator("#code").waitFor();
  await tv.keyboard.press("Enter");
  await owner.evaluate(
    (code) => (location.hash = `#/screens/${code}`),
    await tv.innerText("#code"),
  );
  await owner.getByRole("textbox", { name: "Name" }).fill(screenName);
  await button(owner, "Add the screen").click();
  const added = async () => (await ask<Renderers>(owner, "renderers?search=false")).renderers[0];
  await until("the screen is added", async () => !!(await added()));
  return (await added())?.id ?? "";
}

const screenName = "Σαλόνι";
const screenId = await addScreen();
const screen = `renderers/${encodeURIComponent(screenId)}`;

/** Has this device play something that no menu will, so that any change of the queue shows. */
async function playBackground(tour: Tour): Promise<void> {
  await tour.call("useOutput", "here");
  await tour.call("visit", pageOf(background));
  for (const wanted of [/^\W*Pause\b/, /^\W*(Play|Continue)\b/]) {
    const [primary = ""] = (await tour.call("look")).primaries;
    if (wanted.test(primary)) await tour.press(primary);
  }
  // The queue then counts as edited, so a notice tells when it has been replaced.
  await tour.page.evaluate(() => localStorage.removeItem("started-queue"));
}

/** The queue, or only the title of the film or photo that this device shows, as it has no queue. */
interface Played {
  titles?: (string | null | undefined)[];
  current?: string | null;
}

async function playedHere(tour: Tour, act: () => Promise<unknown>): Promise<Played | undefined> {
  await playBackground(tour);
  if (!(await act())) return undefined;
  const { shown } = await tour.until(
    "it plays",
    (view) => view.shown || view.notices[0] || view.failures[0],
  );
  if (shown) return { current: shown };
  const { titles, index, isEndless } = await tour.call("readQueue");
  // A mix is drawn at random.
  return isEndless ? {} : { titles, current: titles[index] };
}

async function playedOnScreen(tour: Tour, path: Path, like: Played): Promise<Played> {
  await ask(owner, `${screen}/play`, "POST", { home: homeId, item: background?.id, paused: true });
  const isChosen = path.labels.at(-1) === screenName;
  if (isChosen) await playBackground(tour);
  else await tour.call("useOutput", JSON.stringify({ id: screenId, name: screenName }));
  // A slide show moves on, so the first answer tells where it has begun.
  const answer = owner.waitForResponse(
    (one) => /renderers\/.*\/(play|queue)$/.test(one.url()) && one.request().method() !== "GET",
  );
  const view = await tour.follow(path);
  assert.deepEqual(view?.failures, [], `${path.hash} ${path.labels.join(" › ")}`);
  const { item } = (await (await answer).json()) as Playback;
  await until("the queue is whole", async () => !(await ask<Playback>(owner, screen)).collecting);
  const queue = await ask<PlaybackQueue>(owner, `${screen}/queue`);
  await ask(owner, `${screen}/stop`, "POST");
  // A silent page would take over the screen's queue within 10 s, and say so after any entry.
  await playBackground(tour);
  const titles = queue.items.map(({ title }) => title);
  return { ...(like.titles && { titles }), ...(like.current && { current: item?.title }) };
}

let comparisons = 0;

function compare(tour: Tour, path: Path, what: string, one?: Played, other?: Played): void {
  const [wanted, found] = [one, other].map((played) => JSON.stringify(played));
  comparisons += 1;
  if (wanted !== found) tour.note(path, [`${what} plays ${found}, and not ${wanted}`]);
}

async function comparePlayOn(tour: Tour, path: Path): Promise<void> {
  const on = (output: string): Path => ({ ...path, labels: [...path.labels, "Play on …", output] });
  const here = await playedHere(tour, () => tour.follow(on("This device")));
  const tapped = await playedHere(tour, async () => {
    await tour.follow({ ...path, labels: path.labels.slice(0, -1) });
    return tour.call("tapBeside", path.labels.at(-1) ?? "");
  });
  if (tapped) compare(tour, path, "“Play on …”", tapped, here);
  if (here)
    compare(
      tour,
      on(screenName),
      "the screen",
      here,
      await playedOnScreen(tour, on(screenName), here),
    );
}

async function compareEntry(tour: Tour, path: Path): Promise<void> {
  const here = await playedHere(tour, () => tour.follow(path));
  if (here) compare(tour, path, "the screen", here, await playedOnScreen(tour, path, here));
}

/** A photo's menu is in the viewer. */
const isOfItem = (kind: string, isInDialog: boolean): boolean =>
  isInDialog || /^(<image>|<clip>|More for (?!<background>))/.test(kind);
const everywhere = ["#/", `#/search?q=${site.word}`];
const starts = sweep([pageOf(album)], everywhere);

function ownersTour(page: Page, plan: Partial<Plan>): Tour {
  const tour: Tour = new Tour(page, {
    kinds,
    inspects: true,
    visits: (kind) => sweep(kind === "#/item/<album>", !kind.includes("<background>")),
    presses: (kind) =>
      sweep(/^(More for <audio>|Play next)$/.test(kind), !kind.startsWith("More for <background>")),
    refurnish: () => furnish(page),
    play: () => playBackground(tour),
    ...plan,
  });
  return tour;
}

function assertFound({ done }: Tour, ...wanted: string[]): void {
  assert.deepEqual(
    wanted.filter((kind) => !done.has(kind)),
    [],
    "what the tour has not found",
  );
}

test("every entry of every menu works, and queues the same here and on a screen", async () => {
  await furnish(owner);
  const tour: Tour = ownersTour(owner, {
    inspects: isLong,
    // The other buttons are pressed in the pseudo-language.
    ...(isLong && { presses: isOfItem }),
    async onMenu(path, { buttons }) {
      if (buttons.includes("Play on …")) await comparePlayOn(tour, path);
    },
    async onEntry(path, { notices }) {
      if (notices.some((text) => text.includes("queue"))) await compareEntry(tour, path);
    },
  });
  assert.deepEqual(await tour.run(...starts), []);
  const all = [
    "audio",
    "album",
    "artist",
    "genre",
    "playlist",
    "playlistFile",
    "container",
    "book album",
    "book audio",
    "film",
    "series",
    "season",
    "episode",
    "clip",
    "image",
  ];
  assertFound(
    tour,
    "More for <audio> › Play next",
    ...sweep([], all).map((kind) => `More for <${kind}> › Play on …`),
  );
  assert.ok(comparisons >= sweep(3, 40), `${comparisons} comparisons`);
  await owner.reload(); // It falls silent.
  await tour.call("visit", "#/settings/help");
});

test("long texts from right to left, at 200 %, fit and are all translated", async () => {
  const page = await enter(site.login, true);
  const size = await page.evaluate(() => getComputedStyle(document.documentElement).fontSize);
  assert.deepEqual([size, await page.getAttribute("html", "dir")], ["32px", "rtl"]);
  await furnish(page);
  const tour = ownersTour(page, { isPseudo: true });
  assert.deepEqual(await tour.run(...starts), []);
  assertFound(
    tour,
    "More for <audio> › Play next",
    ...sweep([], ["#/settings/health", "dialog Now playing"]),
  );
  await page.context().close();
});

longTest("a limited person is offered only what works, also offline", async () => {
  // An invitation expires sooner than the tours above end.
  const wish = { person: "Νίκος" };
  const { url } = await ask<{ url: string }>(owner, `${home}/logins/invitations`, "POST", wish);
  const page = await enter(url, true);
  await page.locator("form input").fill("Κινητό");
  await page.locator("form .primary").click();
  await page.getByRole("navigation").first().waitFor();
  const tour = new Tour(page, { kinds, isPseudo: true, presses: isOfItem });
  assert.deepEqual(await tour.run(...everywhere), []);
  assertFound(tour, "More for <audio> › Go to artist", "More for <film> › Keep on this device");

  for (const item of [album, ...some("film")]) {
    const press = async (name: RegExp) =>
      tour.press((await tour.call("look")).buttons.filter((one) => name.test(one))[0] ?? "");
    await tour.call("visit", pageOf(item));
    for (const name of [/More for/, /Keep on this device/, /Keep/]) await press(name);
    await tour.call("visit", "#/kept");
    await page.locator(".kept li", { hasText: item?.title }).getByText("Kept").waitFor();
  }
  // Below the banner, an album's rows would be too far down to be rendered.
  await page.setViewportSize({ ...phone, height: 2000 });
  await page.context().setOffline(true);
  await page.locator('.banner a[href="#/kept"]').waitFor();
  const offline = new Tour(page, {
    kinds,
    isPseudo: true,
    visits: (kind) => /^#\/(kept|item\/<(album|film)>)$/.test(kind),
    presses: (kind, isInDialog) => isOfItem(kind, isInDialog) && kind !== "Remove from this device",
  });
  assert.deepEqual(await offline.run("#/kept"), []);
  assertFound(offline, "More for <audio> › Details", "More for <film> › Mark as watched");
  await page.context().close();
});

longTest("the guest of a link is offered only what works", async () => {
  for (const item of [album, some("series")[0], some("image")[0], some("playlist")[0]]) {
    const { url } = await ask<Link>(owner, `${home}/links`, "POST", { item: item?.id });
    const page = await enter(url, true);
    const tour = new Tour(page, { kinds, isPseudo: true, inspects: item === album });
    assert.deepEqual(await tour.run("#/"), []);
    assertFound(tour, `More for <${item && kindOf(item)}> › Download`);
    await page.context().close();
  }
});
