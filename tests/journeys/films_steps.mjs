// Gives films.py the same few commands in Chromium that webkit.py gives it in WebKitGTK.

import { serveSteps } from "./chromium.mjs";

process.env.PULSE_SERVER = process.argv[2];
const steps = {
  open: async (page, url) => void (await page.goto(url)),
  click: (page, xpath) => page.locator(`xpath=${xpath}`).first().tap(),
  press: (page, key) => page.keyboard.press(key),
  evaluate: (page, expression) => page.evaluate(expression),
};
await serveSteps(steps, [], "Pixel 7", true);
