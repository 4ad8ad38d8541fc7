// A Chromium, phone-sized by default, that a Python script drives through `browsers.Chromium`.

import { createRequire } from "node:module";
import { createInterface } from "node:readline";

const { chromium, devices } = createRequire(new URL("../../web/", import.meta.url))(
  "playwright-core",
);

export const PATIENCE_MS = 30_000;

/**
 * Starts Chromium with a clean profile and certificate checks on. Each line of stdin is a JSON
 * array of a step's name and arguments, and is answered by one line with its `result` or `error`.
 */
export async function serveSteps(steps, flags = [], device = "Pixel 7", isAudible = false) {
  const browser = await chromium.launch({
    executablePath: "/usr/bin/chromium",
    args: flags,
    ignoreDefaultArgs: isAudible ? ["--mute-audio"] : [],
  });
  const page = await (await browser.newContext(devices[device])).newPage();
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
      const shown = await page.locator("body").ariaSnapshot({ timeout: 2000 }).catch(() => "");
      console.log(JSON.stringify({ error: `${error.stack}\nThe page shows:\n${shown}` }));
    }
  }
  await browser.close();
}

export function button(scope, name) {
  return scope.getByRole("button", { name, exact: true });
}

export async function signIn(page, invitation) {
  await page.goto(invitation);
  await page.getByRole("textbox", { name: "Name of this device" }).fill("Ann's phone");
  await button(page, "Sign in").tap();
  await page.getByRole("navigation", { name: "Main" }).waitFor();
}
