import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import {
  asHome,
  button,
  closes,
  find,
  go,
  heading,
  inspect,
  open,
  phone,
  plays,
  says,
  site,
} from "./browser";

const page = await open(site.login);
const own = await open("about:blank", phone);

const valueOf = (shown: Page, name: string) =>
  shown.getByRole("textbox", { name, exact: true }).inputValue();

test("the first run leads from the folders to sound on a phone, without a server", async () => {
  await heading(page, "Where is your media?");
  await page.getByLabel("type a folder's path").fill("/no/such/folder");
  await button(page, "Continue").click();
  assert.match(await page.getByRole("alert").innerText(), /\/no\/such\/folder/);
  await page.getByLabel("type a folder's path").fill("");
  await button(page, "Add a folder …").click();
  await button(page, "Records").click();
  await button(page, "The Test Tones").waitFor();
  await inspect(page, "first-run-browse");
  await button(page, "Use this folder").click();
  await inspect(page, "first-run-1");
  await button(page, "Continue").click();

  await heading(page, "Phones on this wifi");
  await says(page, "plain HTTP");
  await inspect(page, "first-run-2-off");
  await page.getByLabel("Let phones on this wifi play").check();
  const link = await valueOf(page, "Sign-in link");
  assert.ok(link.startsWith(`${site.url}/#/signin/`), link);
  await inspect(page, "first-run-2");
  await own.goto(link);
  assert.equal(await own.evaluate(() => isSecureContext), false);
  // A first run from another computer leaves its page key at this origin.
  await own.evaluate(() => localStorage.setItem("page-key", "stale"));
  await own.getByLabel("Name of this device").fill("Ann's phone");
  await button(own, "Sign in").click();
  await says(page, "Ann's phone is signed in.");
  await own.getByRole("navigation", { name: "Main" }).waitFor();
  await find(own, "Голос");
  await plays(own);
});

test("a link fills in its invitation and names the service, but joins nothing", async () => {
  const linked = await open(`${site.login}#/join/${encodeURIComponent(site.invitation)}`);
  await says(linked, `is for the server at ${new URL(site.invitation).hostname}.`);
  assert.equal(await valueOf(linked, "Invitation"), site.invitation);
  assert.equal(new URL(linked.url()).hash, "#/");
  await button(linked, "Join").waitFor();
  await inspect(linked, "first-run-invited");
  await linked.close();
});

test("it goes on to a server, and the phone stays signed in", async () => {
  await button(page, "Continue").click();
  await says(page, "hearth serve --public HOST --domain DOMAIN");
  await page.reload();
  await heading(page, "From anywhere");
  await inspect(page, "first-run-3");
  await button(page, "I have an invitation").click();
  await page.getByLabel("Invitation").fill(site.invitation);
  await page.getByLabel("Name of the new account").fill("ann");
  await inspect(page, "first-run-3-join");
  await button(page, "Join").click();
  await heading(page, "Save your recovery key");
  await page.reload();
  await heading(page, "Save your recovery key");
  await inspect(page, "first-run-key");
  assert.equal(await page.locator(".code, input").count(), 1);
  await button(page, "I have saved the key").click();

  assert.match(await valueOf(page, "Sign-in link"), /^https:\/\/media\.hearth\.test\/#\/signin\/./);
  await inspect(page, "first-run-3-ready");
  await button(page, "Continue").click();
  await heading(page, "Keep it running");
  await inspect(page, "first-run-4");
  await button(page, "Open the library").click();
  await says(page, "First Light");
  await go(page, "#/settings/account");
  await page.getByRole("heading", { name: "ann", exact: true }).waitFor();
  await own.reload();
  await find(own, "Песня");
  await plays(own);
});

test("the computer invites a phone to either address, and the phone only to its own", async () => {
  await go(page, "#/settings/phone");
  assert.equal(await valueOf(page, "Address on this wifi"), site.url);
  await says(page, "Home network only");
  await button(page, "Show a QR code").click();
  assert.match(await valueOf(page, "Sign-in link"), /^https:/);
  await page.getByLabel("The phone plays").selectOption("Only on the home's wifi");
  await says(page, "The phone must be in the home's network.");
  assert.ok((await valueOf(page, "Sign-in link")).startsWith(site.url));
  await inspect(page, "addresses");
  await go(own, "#/settings/phone");
  await button(own, "Show a QR code").click();
  assert.ok((await valueOf(own, "Sign-in link")).startsWith(site.url));
  assert.equal(await own.getByLabel("The phone plays").count(), 0);
});

test("links and app passwords of the phone say where they work, and can be copied", async () => {
  await find(own, "First Light");
  await button(own, "More for First Light").click();
  await button(own, "Share a link").click();
  await says(own, "A link that you create here will work only in the home's network.");
  const elsewhere = own.getByRole("link", { name: "Open at the public address" });
  assert.match(`${await elsewhere.getAttribute("href")}`, /^https:..media.hearth.test.#.item.\w+$/);
  await inspect(own, "link-dialog-lan");
  await button(own, "Create link").click();
  await says(own, "It works only in the home's network.");
  const link = await valueOf(own, "Link");
  await button(own, "Copy link").click();
  await says(own, "Link copied.");
  await go(own, "#/settings/links");
  await says(own, "Home network only");
  await go(own, "#/settings/apps");
  const name = own.getByLabel("Name of the app or phone");
  await name.press("Control+V");
  assert.equal(await name.inputValue(), link.slice(0, 64));
  await name.fill("Car");
  await button(own, "Create password").click();
  assert.equal(await valueOf(own, "Server"), site.url);
  await says(own, "It works only in the home's network.");
  await inspect(own, "app-password-lan");
  await own.keyboard.press("Escape");
  await says(own, /^Home network only · User/);
  await go(own, "#/settings/connection");
  await says(own, "Direct, on the local network");
  const friend = await open(link, phone);
  await button(friend, "Play").click();
  await plays(friend);
  await friend.context().close();
});

test("the switch in the settings closes the LAN address", async () => {
  await page.getByLabel("Let phones on this wifi play").uncheck();
  await page.getByLabel("The phone plays").waitFor({ state: "hidden" });
  await closes(site.url);
  await go(own, "#/albums");
  await says(own, "Check that you are in the home's network");
});

test("the autostart switch shows what the home answers", async () => {
  // The real switch would install a unit on the machine of the tests, so the answers are made up.
  const answers = [
    { status: 500, json: { detail: "systemctl failed" } },
    { json: { autostart: "at-login" } },
  ];
  await page.route("**/api/v1/setup", (route) =>
    route.fulfill({ ...asHome, json: { autostart: answers.length ? "off" : "at-login" } }),
  );
  await page.route("**/api/v1/setup/autostart", (route) => {
    assert.deepEqual(route.request().postDataJSON(), { enabled: true });
    return route.fulfill({ ...asHome, ...answers.shift() });
  });
  await go(page, "#/settings/autostart");
  const box = page.getByLabel("Start Hearth with the computer");
  await box.click();
  await says(page, "Systemctl failed.");
  assert.equal(await box.isChecked(), false);
  await box.click();
  await says(page, "only when you log in");
  assert.equal(await box.isChecked(), true);
  await inspect(page, "autostart");
});

test("the app on the computer stops the home", async () => {
  await go(page, "#/settings");
  await button(page, "Stop Hearth").click();
  await button(page.getByRole("dialog"), "Stop Hearth").click();
  await heading(page, "Hearth has stopped");
});
