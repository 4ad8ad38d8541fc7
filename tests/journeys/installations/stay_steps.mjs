// The phones of stay.py. Each has a browser of its own, which is closed between two steps.

import { button, devices, PATIENCE_MS, serveSteps } from "../chromium.mjs";

const phones = new Map();

async function open(first, storageState) {
  const page = await first.context().browser().newPage({ ...devices["Pixel 7"], storageState });
  page.setDefaultTimeout(PATIENCE_MS);
  return page;
}

/** Returns the origin at which the phone has ended up. A known phone has lost only its cookies. */
async function signIn(first, name, invitation) {
  const page = await open(first, phones.get(name)?.stored);
  await page.context().clearCookies();
  await page.goto(invitation);
  await page.getByRole("textbox", { name: "Name of this device" }).fill("Ann & Bo's phone");
  await button(page, "Sign in").tap();
  await page.getByRole("navigation", { name: "Main" }).waitFor();
  const { origin } = new URL(page.url());
  await page.goto(`${origin}/#/settings`);
  await page.getByText("Ann & Bo's phone").waitFor();
  phones.set(name, { origin, stored: await page.context().storageState() });
  await page.close();
  return origin;
}

async function seeWarningAndPlay(first, name) {
  const { origin, stored } = phones.get(name);
  const page = await open(first, stored);
  await page.goto(origin);
  await page.getByText("address on the wifi has changed").waitFor();
  await page.getByRole("link", { name: "Linked" }).first().tap();
  await button(page.getByRole("main"), "Play").tap();
  await page.waitForFunction(() =>
    [...document.querySelectorAll("audio")].some((one) => one.played.length > 0),
  );
  await page.close();
}

await serveSteps({ signIn, seeWarningAndPlay });
