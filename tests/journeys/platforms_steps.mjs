// What installations/container.py does in Chromium. With "desktop" it is not phone-sized.

import { button, serveSteps, signIn } from "./chromium.mjs";
import * as owner from "./owner_steps.mjs";

const heading = (page, name) => page.getByRole("heading", { level: 1, name }).waitFor();
const library = (page) => page.getByRole("navigation", { name: "Main" }).waitFor();

/** `place` is where the phone may add folders later. */
async function chooseFolder(page, link, path, place) {
  await page.goto(link);
  await page.getByLabel("type a folder's path").fill(path);
  // A container suggests all of /media, which would leave no second folder to add.
  for (const box of await page.getByRole("checkbox", { name: /^\// }).all()) await box.uncheck();
  if (place) await page.getByLabel(`Let my phone add folders in ${place}`).check();
  await button(page, "Continue").click();
  await heading(page, "Phones on this wifi");
}

/** Returns the URL in the QR code, which the page shows below it. */
async function letPhonesIn(page) {
  await page.getByLabel("Let phones on this wifi play").check();
  await page.getByRole("img", { name: "QR code that signs a phone in" }).waitFor();
  return page.getByRole("textbox", { name: "Sign-in link" }).inputValue();
}

async function move(page, by, title) {
  await button(page, by).click();
  await heading(page, title);
}

/** Returns the recovery key. */
async function createAccount(page, invitation, name) {
  await button(page, "I have an invitation").click();
  await page.getByLabel("Invitation").fill(invitation);
  await page.getByLabel("Name of the new account").fill(name);
  await page.getByText("cross your local network unencrypted").waitFor();
  await move(page, "Join", "Save your recovery key");
  const key = await page.locator(".code").innerText();
  await move(page, "I have saved the key", "From anywhere");
  return key;
}

async function finish(page) {
  await button(page, "Finish").click();
  await library(page);
}

/** Loads the app anew, and returns how far the track gets in the audio element after its start. */
async function play(page, title) {
  await page.goto(new URL(`/#/search?q=${title}`, page.url()).href);
  await page.reload();
  await page.getByRole("main").getByRole("button", { name: new RegExp(`^${title}`) }).click();
  const beyond = async (least) => {
    const reached = await page.waitForFunction((seconds) => {
      const audio = document.querySelector("audio[data-active]");
      return audio && !audio.paused && audio.currentTime > seconds && audio.currentTime;
    }, least);
    return reached.jsonValue();
  };
  const began = await beyond(0);
  const playedS = (await beyond(began + 1)) - began;
  await button(page, "Pause").click();
  return playedS;
}

/** The status of one of the API's routes for this browser, and its answer. */
function ask(page, path) {
  return page.evaluate(async (to) => {
    const headers = { "Hearth-Page": "1", "Hearth-Page-Key": localStorage["page-key"] ?? "" };
    const answer = await fetch(`/api/v1/${to}`, { headers });
    return [answer.status, await answer.json()];
  }, path);
}

await serveSteps(
  {
    ...owner,
    signIn,
    chooseFolder,
    letPhonesIn,
    move,
    createAccount,
    finish,
    play,
    ask,
    statusAt: async (page, url) => (await page.goto(url)).status(),
  },
  [],
  process.argv[2] === "desktop" ? "Desktop Chrome" : undefined,
);
