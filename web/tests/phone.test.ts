// The public origin, through the edge.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Homes, LoginInvitation } from "../src/api/types";
import {
  asHome,
  ask,
  button,
  confirm,
  find,
  go,
  heading,
  inspect,
  logIn,
  open,
  phone,
  playback,
  plays,
  says,
  site,
} from "./browser";
import { longTest } from "./suite";

const pc = await logIn();
await go(pc, "#/settings/phone");
await button(pc, "Show a QR code").click();
const invitation = await pc.getByRole("textbox", { name: "Sign-in link" }).inputValue();
const own = await open(invitation, phone);

test("a QR code signs one browser in, once", async () => {
  await inspect(pc, "phones");
  await own.getByLabel("Name of this device").fill("Ann's phone");
  await inspect(own, "sign-in");
  await Promise.all([says(pc, "Ann's phone is signed in."), button(own, "Sign in").click()]);
  await own.getByRole("heading", { name: "Recently added" }).waitFor();
  assert.equal(own.url(), `${site.url}/#/`);
  const late = await open(invitation, phone);
  await button(late, "Sign in").click();
  await late.getByRole("alert").waitFor();
  await inspect(late, "sign-in-refused");
  await late.context().close();
});

test("a QR code stays while another device signs in", async () => {
  await button(pc, "Show a QR code").click();
  const code = pc.getByRole("textbox", { name: "Sign-in link" });
  const shown = await code.inputValue();
  const logins = `homes/${(await ask<Homes>(pc, "homes")).homes[0]?.id}/logins`;
  const { url } = await ask<LoginInvitation>(pc, `${logins}/invitations`, "POST", {});
  const other = await open(url, phone);
  await other.getByLabel("Name of this device").fill("Other");
  await button(other, "Sign in").click();
  await other.getByRole("navigation", { name: "Main" }).waitFor();
  await other.context().close();
  await button(pc, "Revoke Other").click();
  await confirm(pc, "Revoke");
  await says(pc, "Other is revoked.");
  assert.equal(await code.inputValue(), shown);
});

// family.test.ts approves a code and revokes its login at the LAN address.
longTest("a short code is approved on the phone, and revoking it stops the music", async () => {
  const tablet = await open(site.url);
  await tablet.getByLabel("Name of this device").fill("Tablet");
  await button(tablet, "Show a code").click();
  const code = await tablet.getByTestId("code").innerText();
  await inspect(tablet, "code");
  await go(own, "#/settings/phone");
  await own.getByLabel("enter the code").fill(` ${code.toLowerCase()}`);
  await button(own, "Approve").click();
  await tablet.getByRole("navigation", { name: "Main" }).waitFor();
  await find(tablet, "Uncompressed");
  await plays(tablet);
  await button(own, "Revoke Tablet").click();
  await confirm(own, "Revoke");
  await says(own, "Tablet is revoked.");
  await says(tablet, "its login was revoked");
  assert.equal((await playback(tablet)).isPlaying, false);
  assert.equal(await tablet.locator("audio[src]").count(), 0);
  await tablet.reload();
  await says(tablet, "its login was revoked");
  await inspect(tablet, "revoked");
  await tablet.context().close();
});

// first_run.test.ts and family.test.ts play and end links at the LAN address.
longTest("a share link plays without a login, until it is revoked", async () => {
  await find(own, "First Light");
  await button(own, "More for First Light").click();
  await button(own, "Share a link").click();
  await button(own, "Create link").click();
  const link = await own.getByRole("textbox", { name: "Link" }).inputValue();
  const friend = await open(link, phone);
  await heading(friend, "First Light");
  await button(friend, "Play").click();
  await plays(friend);
  await inspect(friend, "shared");
  await go(own, "#/settings/links");
  await button(own, "Revoke First Light").waitFor();
  await inspect(own, "links");
  await button(own, "Revoke First Light").click();
  await confirm(own, "Revoke");
  await says(own, "There are no links.");
  await friend.reload();
  await heading(friend, "This link does not work");
  await inspect(friend, "link-over");
  await friend.context().close();
});

test("an app password opens the Subsonic API, until it is revoked", async () => {
  await go(own, "#/settings/apps");
  await own.getByLabel("Name of the app or phone").fill("Car");
  await button(own, "Create password").click();
  const value = (name: string) => own.getByRole("textbox", { name, exact: true }).inputValue();
  const query = new URLSearchParams({
    u: await value("User"),
    p: await value("Password"),
    v: "1.16.1",
    c: "test",
  });
  const url = `${await value("Server")}/rest/ping?${query.toString()}`;
  const ping = () => own.evaluate(async (to) => (await fetch(to)).text(), url);
  await inspect(own, "app-password");
  assert.match(await ping(), /status="ok"/);
  await own.keyboard.press("Escape");
  await inspect(own, "apps");
  await button(own, "Revoke Car").click();
  await confirm(own, "Revoke");
  await says(own, "There are none.");
  assert.match(await ping(), /status="failed"/);
});

// family.test.ts does this on the page of the home itself.
longTest("a gateway gives a new person an app password for the home's own address", async () => {
  await go(pc, "#/settings/apps");
  await pc.getByLabel("For whom").selectOption("new");
  await pc.getByLabel("Name", { exact: true }).fill("Mia");
  await pc.getByRole("checkbox", { name: "Odd" }).check();
  await confirm(pc, "Add");
  await pc.getByRole("dialog").waitFor({ state: "hidden" });
  await pc.getByLabel("Name of the app or phone").fill("Radio");
  await button(pc, "Create password").click();
  assert.equal(await pc.getByRole("textbox", { name: "Server" }).inputValue(), site.url);
  await says(pc, /^For Mia · User/);
  await go(pc, "#/settings/persons");
  await says(pc, "Sees only Odd");
  await go(pc, "#/settings/phone");
});

test("the connection page does not call the way through the edge local", async () => {
  await go(own, "#/settings/connection");
  await says(own, "Over the home's web address");
  await says(own, /\d ms$/);
});

test("signing out leads back to the sign-in screen", async () => {
  await go(own, "#/settings");
  await button(own, "Sign out").click();
  await confirm(own, "Sign out");
  await heading(own, "Sign in to Hearth");
  assert.equal(await own.getByRole("alert").count(), 0);
  await says(pc, "No phone or browser is signed in.");
});

test("the home's own page shows the short address", async () => {
  const home = await open(site.homeLogin);
  await home.getByRole("link", { name: "Settings" }).click();
  await home.getByRole("link", { name: "Screens" }).click();
  await home.getByLabel("Short address").click();
  await says(home, /^hearth\.localhost:\d+\/demo$/);
});

test("the home's own page turns access from anywhere off and on", async () => {
  const home = await open(site.homeLogin);
  await home.getByRole("link", { name: "Settings" }).click();
  await home.getByRole("link", { name: "Phones and browsers" }).click();
  await button(home, "Turn off").click();
  await confirm(home, "Turn off");
  await says(home, "Access from anywhere is off.");
  await says(home, /accepts the terms .* Certificate Transparency logs/);
  await button(home, "Turn on access from anywhere").click();
  assert.equal(await home.getByRole("textbox", { name: "Address" }).inputValue(), site.url);
  // The cluster's certificate authority does not fail on request, so the answer is made up.
  const problem = "the authority cannot be reached (dial tcp (IPv4): refused)";
  await home.route("**/api/v1/https", (route) =>
    route.fulfill({ ...asHome, json: { enabled: true, mode: "edge", state: "failing", problem } }),
  );
  assert.equal(await home.getByRole("alert").innerText(), "The authority cannot be reached.");
  const detail = home.getByText("dial tcp (IPv4): refused", { exact: true });
  assert.ok(await detail.isHidden());
  await home.getByText("Technical details").click();
  await detail.waitFor();
  await inspect(home, "https-failing");
});
