// Gives films.py the same few commands in Chromium that webkit.py gives it in WebKitGTK.

import { serveSteps } from "./chromium.mjs";

await serveSteps({
  open: async (page, url) => void (await page.goto(url)),
  click: (page, xpath) => page.locator(`xpath=${xpath}`).first().tap(),
  press: (page, key) => page.keyboard.press(key),
  evaluate: (page, expression) => page.evaluate(expression),
});
