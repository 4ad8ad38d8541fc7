// A page shows the home's answer and its own waiting changes, and each change takes effect once.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Homes, Item, Page as Items, Person, Persons } from "../src/api/types";
import { search } from "../src/text/search";
import { stored } from "./away_phone";
import {
  ask,
  button,
  confirm,
  go,
  heading,
  inspect,
  logIn,
  phone,
  playback,
  plays,
  says,
  until,
} from "./browser";

const page = await logIn(phone);
const main = page.getByRole("main");
const dialog = page.getByRole("dialog");
const home = `homes/${(await ask<Homes>(page, "homes")).homes[0]?.id}`;

/** Changes made with this are another device's, because the app knows nothing of them. */
const api = <T>(path: string, method = "GET", body?: object) =>
  ask<T>(page, `${home}/${path}`, method, body);
const list = async (path: string) => (await api<Items>(path)).items;
const views = ["albums", "tracks", "films", "episodes", "series", "artists"];
const library = (await Promise.all(views.map((view) => list(`views/${view}`)))).flat();
const named = (title: string) => library.find((one) => one.title === title)!;
const [album, song] = [named("High Voltage"), named("T.N.T.")];

async function show({ id, title }: Item): Promise<void> {
  await go(page, "#/settings");
  await heading(page, "Settings");
  await go(page, `#/item/${id}`);
  await heading(page, title);
}

/** The app asks every 15 s, and whenever its page is shown again. */
const follow = (what: string, holds: () => Promise<boolean | number>) =>
  until(what, async () => {
    await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
    return !!(await holds());
  });

const pressed = (name: string, scope = main) =>
  scope.getByRole("button", { name, exact: true, pressed: true });

async function choose(title: string, choice: string): Promise<void> {
  await button(page, `More for ${title}`).first().click();
  await button(dialog, choice).click();
}

test("another device's stars and heart replace this one's", async () => {
  await show(album);
  await button(main, "3 stars").click();
  await button(main, "Favourite").click();
  await until("both are saved", async () => !!(await api<Item>(`items/${album.id}`)).favouriteAt);
  await api(`items/${album.id}/rating`, "PUT", { rating: 5 });
  await show(album);
  await pressed("5 stars").waitFor();
  await api(`items/${album.id}/favourite`, "DELETE");
  await follow("the heart is gone", async () => !(await pressed("Favourite").count()));
});

test("an open list follows a later row's stars, and keeps its selection", async () => {
  await button(main, "Select").click();
  await main.getByRole("checkbox").first().click();
  await api(`items/${song.id}/rating`, "PUT", { rating: 2 });
  await follow("the row has stars", () => main.locator(".rating-mark").count());
  await says(page, "1 selected");
});

test("a waiting change shows, also on a page that is opened anew", async () => {
  const film = named("Rain Season");
  await page.route(/changeId=/, (route) => route.abort());
  await show(film);
  await button(main, "Favourite").click();
  await button(main, "Watched").click();
  await says(page, "is marked as watched");
  await page.reload();
  await pressed("Favourite").waitFor();
  await pressed("Watched").waitFor();
  await page.unroute(/changeId=/);
  await page.reload();
  await until("the home has it", async () => !!(await api<Item>(`items/${film.id}`)).playCount);
  await api(`items/${film.id}/watched`, "DELETE");
  await follow("it is unwatched", async () => !(await pressed("Watched").count()));
});

const isChange = /\/(playlists|favourite|rating)\b.*changeId=/;

/** No change of a list reaches the home during `steps`. Afterwards, all do. */
async function whileChangesWait(steps: () => Promise<void>): Promise<void> {
  await page.route(isChange, (route) => route.abort());
  await steps().finally(() => page.unroute(isChange));
  await follow("all are sent", async () => (await stored(page))?.outbox.length === 0);
}

const titlesIn = async (path: string) => (await list(path)).map(({ title }) => title);

async function shows(...titles: string[]): Promise<void> {
  let shown: string[] = [];
  await until("the list is as expected", async () => {
    shown = await main.locator(".row-main .title").allInnerTexts();
    return shown.join() === titles.join();
  }).catch(() => assert.deepEqual(shown, titles));
}

test("waiting hearts and stars show in their lists", async () => {
  const other = named("Simon & Me");
  await api(`items/${other.id}/favourite`, "PUT");
  await api(`items/${named("Rain Season").id}/favourite`, "DELETE");
  await whileChangesWait(async () => {
    await show(album);
    await choose(song.title, "Add to favourites");
    await choose(other.title, "Remove from favourites");
    await button(main, "5 stars").click();
    await go(page, "#/favourites");
    await shows(song.title);
    await page.reload();
    await shows(song.title);
    await go(page, "#/rated");
    await heading(page, "Best rated");
    await shows(song.title);
    assert.deepEqual(await titlesIn("views/favourites"), [other.title]);
  });
  assert.deepEqual(await titlesIn("views/favourites"), [song.title]);
  await api(`items/${song.id}/favourite`, "DELETE");
});

test("playlists that wait to be created, renamed and deleted show so", async () => {
  const before = await titlesIn("views/playlists");
  const create = (name: string) => api<Item>("playlists", "POST", { name, items: [song.id] });
  await Promise.all(["Zoo", "Zebra"].map(create));
  await whileChangesWait(async () => {
    await go(page, "#/playlists");
    await button(main, "New playlist").click();
    await page.getByLabel("Name", { exact: true }).fill("A new one");
    await confirm(page, "Create");
    await choose("Zebra", "Delete");
    await confirm(page, "Delete");
    await choose("Zoo", "Rename");
    await page.getByLabel("Name", { exact: true }).fill("Zulu");
    await confirm(page, "Rename");
    await shows("A new one", ...before, "Zulu");
    await page.reload();
    await shows("A new one", ...before, "Zulu");
    await main.getByText("Waiting", { exact: true }).waitFor();
    await inspect(page, "playlists-waiting");
  });
  await go(page, "#/playlists");
  await main.getByRole("link", { name: /^A new one/ }).waitFor();
  await shows("A new one", ...before, "Zulu");
});

test("a playlist shows and plays its waiting edits, and the home gets them all", async () => {
  const [one, two, three] = ["Simon & Me", "!!!", "カタカナ"] as const;
  const items = [one, two, three].map((title) => named(title).id);
  const playlist = await api<Item>("playlists", "POST", { name: "Tunnel", items });
  const expected = [three, two, song.title];
  await whileChangesWait(async () => {
    await show(playlist);
    await choose(three, "Move up");
    await shows(one, three, two);
    await choose(one, "Remove from playlist");
    await shows(three, two);
    await show(album);
    await choose(song.title, "Add to playlist");
    await button(dialog, /^Tunnel/).click();
    await says(page, "Added to “Tunnel”");
    await page.reload();
    await show(playlist);
    await shows(...expected);
    await button(main, "Play").click();
    await until(
      "it is queued",
      async () => (await titlesIn("views/queue")).join() === expected.join(),
    );
    assert.deepEqual(await titlesIn(`items?parent=${playlist.id}`), [one, two, three]);
  });
  assert.deepEqual(await titlesIn(`items?parent=${playlist.id}`), expected);
});

test("a waiting edit that the home will refuse does not hide another device's", async () => {
  const [one, two, three] = ["Simon & Me", "!!!", "カタカナ"] as const;
  const items = [one, two].map((title) => named(title).id);
  const playlist = await api<Item>("playlists", "POST", { name: "Bridge", items });
  await whileChangesWait(async () => {
    await show(playlist);
    await Promise.all([page.waitForEvent("requestfailed"), choose(two, "Move up")]);
    await api(`playlists/${playlist.id}/items`, "POST", { items: [named(three).id] });
    await show(playlist);
    await shows(one, two, three);
  });
  await says(page, "A change to “Bridge” could not be saved.");
});

test("a late rename gives way, and a late Delete of an edited playlist is refused", async () => {
  const playlist = await api<Item>("playlists", "POST", { name: "Ferry" });
  await whileChangesWait(async () => {
    await show(playlist);
    await choose("Ferry", "Rename");
    await page.getByLabel("Name", { exact: true }).fill("Barge");
    await confirm(page, "Rename");
    await choose("Barge", "Delete");
    await confirm(page, "Delete");
    await says(page, "“Barge” is deleted.");
    const clearlyLaterMs = 1000; // An age is only as exact as its request is fast.
    await page.waitForTimeout(clearlyLaterMs);
    await api(`playlists/${playlist.id}`, "PATCH", { name: "Yacht" });
  });
  await says(page, "“Barge” was not deleted, because it has been changed on another device.");
  assert.equal((await api<Item>(`items/${playlist.id}`)).title, "Yacht");
});

test("the history follows another device", async () => {
  await go(page, "#/history");
  await says(page, "Rain Season");
  await api("history", "DELETE");
  await follow("it is empty", () => page.getByText("What you play or mark").count());
});

test("a comment leaves another device's rename alone, and a deleted playlist goes", async () => {
  const playlist = await api<Item>("playlists", "POST", { name: "Old", items: [song.id] });
  await show(playlist);
  await choose("Old", "Edit");
  await api(`playlists/${playlist.id}`, "PATCH", { name: "New" });
  await page.getByLabel("Comment").fill("For the road");
  await confirm(page, "Save");
  await says(page, "For the road");
  await heading(page, "New");
  await api(`playlists/${playlist.id}`, "DELETE");
  await follow("it is gone", () => page.getByText("This cannot be opened").count());
});

test("a song is added once, however often its answer is lost", async () => {
  const playlist = await api<Item>("playlists", "POST", { name: "Drive" });
  const isAddition = /playlists\/\w+\/items/;
  await page.route(isAddition, async (route) => {
    await route.fetch();
    await route.fetch();
    await route.abort();
  });
  await show(album);
  await choose(song.title, "Add to playlist");
  await button(dialog, /^Drive/).click();
  await says(page, "Added to “Drive”");
  await show(playlist);
  await shows(song.title);
  await page.unroute(isAddition);
  await Promise.all([page.waitForResponse(isAddition), page.reload()]);
  assert.equal((await list(`items?parent=${playlist.id}`)).length, 1);
});

test("a book's page follows this device and another", async () => {
  const book = (await list("views/audiobooks"))[0]!;
  const [file] = await list(`items?parent=${book.id}`);
  await show(book);
  await button(main, /Open Water/).click();
  await plays(page, 100.1);
  await button(main, /^Pause/).click();
  await button(main, "Continue").waitFor();
  await until("the pause is saved", async () => {
    const saved = await Promise.all([api<Item>("queue"), api<Item>(`items/${file?.id}`)]);
    const heardMs = Math.round(1000 * (await playback(page)).time);
    return saved.every(({ positionMs = 0 }) => Math.abs(positionMs - heardMs) <= 1);
  });
  await api(`items/${file?.id}/position`, "PUT", { positionMs: 235_000 });
  await follow("less is left", () => main.getByText(/^(1|2) min left/).count());
});

test("opening the app and a film's page provokes no error", async () => {
  const refused: string[] = [];
  const other = await logIn(phone);
  other.on("response", (answer) => answer.status() >= 400 && refused.push(answer.url()));
  await Promise.all([other.waitForResponse(/renderers\/current/), other.reload()]);
  await go(other, `#/item/${named("Rain Season").id}`);
  await heading(other, "Rain Season");
  await other.context().close();
  assert.deepEqual(refused, []);
});

test("queueing several albums names one that is gone", async () => {
  const gone = await api<Item>("playlists", "POST", { name: "Gone", items: [song.id] });
  for (const { id } of [gone, song]) await api(`items/${id}/favourite`, "PUT");
  await go(page, "#/favourites");
  await main.getByText("Gone").waitFor();
  await page.route(`**/items/${gone.id}/queue*`, async (route) => {
    await api(`playlists/${gone.id}`, "DELETE");
    await route.continue();
  });
  await button(main, "Select").click();
  await button(main, "Select all").click();
  await button(main, "Add to queue").click();
  await says(page, "This is not in the library");
});

test("a namesake who has returned meanwhile is not erased", async () => {
  const add = (more = {}) =>
    api<Person>("persons", "POST", { name: "Mia", everything: true, ...more });
  const { id } = await add();
  await api("personal?person=Mia", "POST", { playlists: [{ name: "Mine", items: [] }] });
  await api(`persons/${id}`, "DELETE");
  await go(page, "#/settings/persons");
  await button(page, "Add a person").click();
  await page.getByLabel("Name", { exact: true }).fill("Mia");
  await page.getByLabel("They see everything").check();
  await confirm(page, "Add");
  await says(page, "Is this the same Mia?");
  await add({ samePerson: true });
  await button(page, "No, erase them").click();
  await says(page, "There is a person of this name already");
  assert.equal((await api<Persons>("persons")).persons.length, 1);
});

test("saving the folders of a person who was removed meanwhile does not add them", async () => {
  const { id } = await api<Person>("persons", "POST", { name: "Tom", everything: true });
  await page.reload();
  await button(page, "Choose the folders of Tom").click();
  await api(`persons/${id}`, "DELETE");
  await confirm(page, "Save");
  await says(page, "Tom has been removed meanwhile.");
  assert.ok((await api<Persons>("persons")).persons.every(({ name }) => name !== "Tom"));
});

test("the search of what is kept finds what the home finds", async () => {
  const queries =
    "acdc,ac/dc,tnt,t.n.t,hard rock,1976,197,voltgae,high volt,HIGH-VOLTAGE,rock and roll," +
    "strasse,aether,part 2,simon and,!!!,かたかな,clara,wren,flac,fla,rain,rian season,nothing";
  for (const view of ["tracks", "albums", "films"]) {
    const all = await list(`views/${view}?limit=500`);
    for (const query of queries.split(",")) {
      const found = await list(`search?view=${view}&q=${encodeURIComponent(query)}`);
      const titles = (items: Item[]) => items.map(({ title }) => title).sort();
      assert.deepEqual(titles(search(query, all, library)), titles(found), `${query} in ${view}`);
    }
  }
});
