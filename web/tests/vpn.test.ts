import assert from "node:assert/strict";
import { test } from "node:test";
import { button, closes, go, inspect, open, phone, says, site } from "./browser";

test("the computer turns a VPN on, signs a phone in there, and turns it off", async () => {
  const page = await open(site.login);
  const valueOf = (name: string) => page.getByRole("textbox", { name, exact: true }).inputValue();
  await go(page, "#/settings/phone");
  const vpn = page.getByLabel("Let phones in the VPN tailscale0 play");
  await vpn.check();
  assert.equal(await valueOf("Address in the VPN"), site.url);
  await page.getByLabel("The phone plays").selectOption("Through the VPN");
  await button(page, "Show a QR code").click();
  await says(page, "The phone must be in the VPN.");
  await inspect(page, "vpn");
  const link = await valueOf("Sign-in link");
  assert.ok(link.startsWith(site.url));
  const away = await open(link, phone);
  await button(away, "Sign in").click();
  await says(page, "is signed in.");
  await away.context().close();
  await vpn.uncheck();
  await page.getByLabel("The phone plays").waitFor({ state: "hidden" });
  await closes(site.url);
});
