import type { Page } from "playwright-core";
import { ask, button, open, site } from "./browser";
import { checkLayout } from "./layout";

/** Approves a TV from the owner's `page`, and compares its tabs with their records. */
export async function checkTvLayouts(page: Page): Promise<void> {
  const tv = await open(new URL("/tv", site.login).href, { width: 1920, height: 1080 });
  await tv.locator("#code").waitFor();
  await ask(page, "screens", "POST", {
    code: await tv.innerText("#code"),
    household: true,
    everything: true,
  });
  for (const [tab, awaited] of Object.entries({
    Home: "Language",
    Search: "Space",
    Films: "Unwatched",
    Music: "Composers",
  })) {
    await button(tv.locator(".tabs"), tab).click();
    await tv.locator(".page", { hasText: awaited }).waitFor();
    await checkLayout(tv, `tv-${tab.toLowerCase()}`);
  }
  await tv.context().close();
}
