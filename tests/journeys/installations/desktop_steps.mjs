// What desktop.py does on the phone or, with the argument "pc", in the desktop's own Chromium.

import { button, chromium, saveData, serveSteps, serveStepsOn } from "../chromium.mjs";

const patienceMs = 1000 * Number(process.argv[3]);
const clicks = [];
/** The tab that the desktop has opened last. */
let app;

async function click(target) {
  clicks.push((await target.innerText()).split("\n")[0] || "a field");
  await target.click();
}

async function download(site, link) {
  site.context().setDefaultTimeout(patienceMs);
  // Playwright would save it outside the root.
  const browser = await site.context().browser().newBrowserCDPSession();
  await browser.send("Browser.setDownloadBehavior", { behavior: "default" });
  await site.bringToFront();
  await site.goto(link);
  await site.reload();
  await click(site.locator("a.button"));
}

/** Waits for a new tab with that text, and closes the one before it. */
async function newTab(site, text) {
  const tabs = site.context().pages();
  const opened =
    tabs.find((tab) => tab !== site && tab !== app) ?? (await site.context().waitForEvent("page"));
  await app?.close();
  app = opened;
  await app.getByText(text).first().waitFor();
}

async function followInvitation(site, text) {
  await click(button(site, "Open Hearth with this invitation"));
  await newTab(site, text);
}

/** Returns the sentence that names the service. */
async function chooseFolders() {
  await app.getByRole("checkbox", { name: "/home/ann/Music", checked: true }).waitFor();
  await click(button(app, "Continue"));
  return app.getByText("This invitation is for").innerText();
}

/** Returns the link in the QR code. */
async function join() {
  await app.locator("[name=account]:focus").pressSequentially("ann");
  for (const name of ["Join", "I have saved the key", "Turn on access from anywhere"])
    await click(button(app, name));
  return app.getByRole("textbox", { name: "Sign-in link" }).inputValue();
}

async function finish() {
  for (const name of ["Continue", "Skip for now", "Open the library"])
    await button(app, name).click();
  await app.getByRole("navigation", { name: "Main" }).waitFor();
}

async function see(_site, hash, text) {
  await app.bringToFront();
  await app.evaluate((to) => (location.hash = to), hash);
  await app.getByText(text).first().waitFor();
}

async function stop(site) {
  await see(site, "#/settings", "Stop Hearth");
  await button(app, "Stop Hearth").click();
  await button(app.getByRole("dialog"), "Stop Hearth").click();
  await app.getByText("Hearth has stopped").waitFor();
}

async function play(page, link, album) {
  page.setDefaultTimeout(patienceMs);
  await saveData(page);
  await page.goto(link);
  await click(button(page, "Sign in"));
  await click(page.getByRole("link", { name: album }).first());
  await playAlbum(page);
}

async function playAlbum(page) {
  await click(button(page.getByRole("main"), "Play"));
  await page.waitForFunction(() => document.querySelector("audio[data-active]")?.currentTime > 1);
  await page.evaluate(() => {
    const audio = document.querySelector("audio[data-active]");
    audio.addEventListener("timeupdate", () => {
      if (audio.played.length > 0) window.heardS = Math.max(window.heardS ?? 0, audio.played.end(0));
    });
  });
}

/** Waits for the end, and returns how many seconds were played without a gap. */
async function hearRest(page) {
  const audio = await page.locator("audio[data-active]").elementHandle();
  if (await audio.evaluate((one) => one.paused)) throw new Error("the song is over already");
  await page.waitForFunction((one) => one.paused, audio);
  return page.evaluate(() => window.heardS);
}

if (process.argv[2] === "pc") {
  const [desktop] = (await chromium.connectOverCDP("http://127.0.0.1:9222")).contexts();
  const steps = { download, newTab, followInvitation, chooseFolders, join, finish, see, stop };
  await serveStepsOn(desktop.pages()[0], { ...steps, clicks: () => clicks });
} else {
  const playAgain = (page) => page.reload().then(() => playAlbum(page));
  await serveSteps({ play, playAgain, hearRest, address: (page) => page.url(), clicks: () => clicks });
}
