import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { test } from "node:test";
import { button, go, heading, inspect, logIn, phone, says, site, until } from "./browser";

const page = await logIn(phone);
const main = page.getByRole("main");
const shows = (wanted: string[]) =>
  until(
    `the list is ${wanted.join()}`,
    async () => (await main.locator(".virtual .title").allTextContents()).join() === wanted.join(),
  );

async function previewLibrary(): Promise<void> {
  await page.locator("input[type=file]").setInputFiles(site.data);
  await says(page, "that is 5 items: 3 matched, 1 ambiguous, 1 missing");
}

test("an iTunes library is previewed, and then imported for the chosen person", async () => {
  await go(page, "#/settings/data");
  await page.getByLabel("For whom").selectOption("Ben");
  await previewLibrary();
  assert.deepEqual(await page.locator(".entries .title").allTextContents(), ["Tide", "Gone"]);
  await says(page, "not in the folders that Ben sees");
  await inspect(page, "import-preview");
  await button(page, "Import now").click();
  await says(page, /Imported 1 playlist and 2 .* for Ben/);
  await go(page, "#/playlists");
  await shows(["Old", "Wrong"]);
  await says(page, "File · 1 track · 1 missing");
  await go(page, "#/settings/data");
  await previewLibrary();
  await button(page, "Import now").click();
  await says(page, "Imported 1 playlist");
  await go(page, "#/playlists");
  await main.getByText("R&B").click();
  await shows(["Tide", "Anchor & Rope"]);
});

test("a preview names the playlist that an import would extend", async () => {
  const buffer = Buffer.from('{"playlists": [{"name": "R&B", "items": [{"title": "Reef"}]}]}');
  const file = { name: "lists.json", mimeType: "application/json", buffer };
  await go(page, "#/settings/data");
  await page.locator("input[type=file]").setInputFiles(file);
  await says(page, 'The playlist "R&B" exists already');
});

test("an error is scrolled into view", async () => {
  await page.setViewportSize({ ...phone, height: 480 });
  await go(page, "#/settings/data");
  const buffer = Buffer.from('[{"title": "Tide", "rating": 8}]');
  const file = { name: "ten.json", mimeType: "application/json", buffer };
  await page.locator("input[type=file]").setInputFiles(file);
  await says(page, "must be 0 to 5");
  await until("the error is on the screen", async () => {
    const box = await main.getByRole("alert").boundingBox();
    return box !== null && box.y >= 0 && box.y + box.height <= 480;
  });
  await page.setViewportSize(phone);
});

test("what the scan says of playlist files is explained", async () => {
  await go(page, "#/settings/library");
  await says(page, "Named in a playlist file, but not in the library");
  await says(page, "hearth playlist create NAME --rules FILE");
  await says(page, "the words of lyrics cannot be searched");
  await inspect(page, "skipped-playlists");
  await go(page, "#/playlists");
  await says(page, "Check its rules");
  await main.getByText("Wrong").click();
  await heading(page, "Wrong");
  await says(page, "the words of lyrics cannot be searched");
});

test("a database that is given as a file is pointed to its own import", async () => {
  const buffer = Buffer.from("SQLite format 3\0");
  const file = { name: "jellyfin.db", mimeType: "application/octet-stream", buffer };
  await go(page, "#/settings/data");
  await page.locator("input[type=file]").setInputFiles(file);
  await says(page, "This is a database.");
});

test("a server that does not answer is named", async () => {
  await go(page, "#/settings/data");
  await button(page, "From a server").click();
  await page.getByLabel("Address").fill(new URL(site.login).origin + "/nothing");
  await page.getByLabel("User name").fill("ann");
  await page.getByLabel("Password").fill("secret");
  await button(page, "Read the server").click();
  await says(page, "no answer of a Subsonic server");
  await inspect(page, "import-server");
  const mute = createServer((socket) => socket.destroy());
  await once(mute.listen(0, "127.0.0.1").unref(), "listening");
  const address = `http://127.0.0.1:${(mute.address() as AddressInfo).port}`;
  await page.getByLabel("Address").fill(address);
  await button(page, "Read the server").click();
  const problem = await page.getByRole("dialog").getByText(address).innerText();
  assert.ok(problem.startsWith(address), problem);
  await button(page, "Close").click();
});

test("the rules of a smart playlist are edited", async () => {
  await go(page, "#/playlists");
  await button(page, "New playlist").click();
  await page.getByLabel("Name", { exact: true }).fill("Best");
  await page.getByLabel("Show it to the family").check();
  await page.getByLabel("Smart playlist").check();
  await page.getByLabel("Field").selectOption("Album");
  assert.equal(await page.getByLabel("Value").and(page.locator(":invalid")).count(), 1);
  await page.getByLabel("Value").fill("shore");
  await button(page, "Create").click();
  await main.getByText("Best").click();
  await heading(page, "Best");
  await shows(["Anchor & Rope", "Tide"]);
  await button(main, "More for Best").click();
  await button(page, "Edit").click();
  await button(page, "Add a rule").click();
  const second = page.getByRole("group", { name: "Rule 2" });
  await second.getByLabel("Field").selectOption("Last played");
  await second.getByLabel("Test").selectOption("not in the last");
  await second.getByText("days", { exact: true }).waitFor();
  await inspect(page, "smart-days");
  await second.getByLabel("Field").selectOption("Rating");
  await second.getByLabel("Test").selectOption("is more than");
  await second.getByLabel("Value").fill("3");
  await inspect(page, "smart-rules");
  await button(page, "Save").click();
  await shows(["Anchor & Rope"]);
  await says(page, "Family · Smart · 1 track");
});

test("the suggested database is read, and its users are matched to people", async () => {
  await go(page, "#/settings/data");
  await button(page, "From Plex or Jellyfin").click();
  const path = page.getByLabel("The database, or its folder");
  await until("a database is suggested", async () => (await path.inputValue()).endsWith(".db"));
  await inspect(page, "import-database");
  await path.fill(site.data);
  await button(page, "Read the database").click();
  await says(page, "is no database of Plex or Jellyfin");
  await path.fill("~/.local/share/jellyfin");
  await button(page, "Read the database").click();
  await says(page, "each user of Jellyfin");
  await inspect(page, "import-users");
  await button(page, "Show the preview").click();
  await says(page, /ann · This would import 2 playlists and 6 favourite or played items\./);
  await says(page, /ben · This would import 1 playlist and 3 .* for Ben/);
  await says(page, 'The playlist "Fresh" is left out');
  await inspect(page, "import-database-preview");
  await button(page, "Import now").click();
  await says(page, /ben · Imported 1 playlist and 3 .* for Ben/);
  await go(page, "#/playlists");
  await shows(["Best", "Old", "R&B", "Sunday", "Sunday (2)", "Wrong"]);
});

test("a rule chooses among the playlists, and a low rating is not a missing one", async () => {
  await go(page, "#/playlists");
  await button(page, "New playlist").click();
  await page.getByLabel("Name", { exact: true }).fill("Rated");
  await page.getByLabel("Smart playlist").check();
  await page.getByLabel("Field").selectOption("Playlist");
  assert.equal(await page.getByLabel("Value").and(page.locator(":invalid")).count(), 1);
  await page.getByLabel("Value").selectOption("R&B");
  await inspect(page, "smart-playlist");
  await button(page, "Add a rule").click();
  const second = page.getByRole("group", { name: "Rule 2" });
  await second.getByLabel("Field").selectOption("Rating");
  await second.getByLabel("Test").selectOption("is less than");
  await second.getByLabel("Value").fill("6");
  await button(page, "Create").click();
  await main.getByText("Rated", { exact: true }).click();
  await heading(page, "Rated");
  await shows(["Anchor & Rope"]);
});
