// What the phones of the journey tv-apps do in Chromium.

import { button, serveSteps, signIn } from "../../journeys/chromium.mjs";

const go = (page, hash) => page.evaluate((to) => (location.hash = to), hash);

async function approve(page, code, person) {
  await go(page, "#/settings/tv-apps");
  await page.getByLabel("For whom").selectOption({ label: person });
  await page.getByLabel("Code on the TV").fill(code);
  await button(page, "Approve").tap();
  return page.getByText(`For ${person} ·`).textContent();
}

async function revoke(page, name) {
  await button(page, `Revoke ${name}`).tap();
  await button(page.getByRole("dialog"), "Revoke").tap();
  await page.getByText("is revoked").waitFor();
}

/** Returns the second at which the film begins. */
async function watch(page, id) {
  await go(page, `#/watch/${id}`);
  await page.waitForFunction(() => document.querySelector("video")?.played.length > 0);
  return page.locator("video").evaluate((video) => video.played.start(0));
}

function pauseAt(page, seconds) {
  return page.locator("video").evaluate((video, time) => {
    video.pause();
    video.currentTime = time;
  }, seconds);
}

const warning = (page) => page.locator(".film-warning").textContent({ timeout: 300_000 });

await serveSteps({ signIn, approve, revoke, watch, pauseAt, warning });
