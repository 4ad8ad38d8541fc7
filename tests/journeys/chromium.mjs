// A Chromium, phone-sized by default, that a Python script drives through `browsers.Chromium`.

import { createRequire } from "node:module";
import { createInterface } from "node:readline";

export const { chromium, devices } = createRequire(new URL("../../web/", import.meta.url))(
  "playwright-core",
);

export const PATIENCE_MS = 30_000;

/**
 * Starts Chromium with a clean profile and certificate checks on. Each line of stdin is a JSON
 * array of a step's name and arguments, and is answered by one line with its `result` or `error`.
 * With a folder in `profile`, the profile outlasts the browser.
 */
export async function serveSteps(
  steps,
  flags = [],
  device = "Pixel 7",
  isAudible = false,
  profile = "",
) {
  const options = {
    executablePath: "/usr/bin/chromium",
    args: flags,
    ignoreDefaultArgs: isAudible ? ["--mute-audio"] : [],
  };
  const context = profile
    ? await chromium.launchPersistentContext(profile, { ...options, ...devices[device] })
    : await (await chromium.launch(options)).newContext(devices[device]);
  await serveStepsOn(await context.newPage(), steps);
}

/** Likewise for a page of a browser that runs already. */
export async function serveStepsOn(page, steps) {
  page.setDefaultTimeout(PATIENCE_MS);
  const uncaught = [];
  page.on("pageerror", (error) => uncaught.push(error));
  for await (const line of createInterface({ input: process.stdin })) {
    const [name, ...values] = JSON.parse(line);
    try {
      const result = await steps[name](page, ...values);
      if (uncaught.length > 0) throw uncaught[0];
      console.log(JSON.stringify({ result: result ?? null }));
    } catch (error) {
      const shown = await page
        .locator("body")
        .ariaSnapshot({ timeout: 2000 })
        .catch(() => "");
      console.log(JSON.stringify({ error: `${error.stack}\nThe page shows:\n${shown}` }));
    }
  }
  await page.context().browser().close();
}

export function button(scope, name) {
  return scope.getByRole("button", { name, exact: true });
}

/** From the next page on, the app fetches no song ahead, so that all music is streamed. */
export function saveData(page) {
  const wish = () =>
    Object.defineProperty(NetworkInformation.prototype, "saveData", { value: true });
  return page.addInitScript(wish).then(() => {});
}

export async function signIn(page, invitation) {
  await page.goto(invitation);
  await page.getByRole("textbox", { name: "Name of this device" }).fill("Ann's phone");
  await button(page, "Sign in").tap();
  await page.getByRole("navigation", { name: "Main" }).waitFor();
}
