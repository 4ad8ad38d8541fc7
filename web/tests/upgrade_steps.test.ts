import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { heading, inspect, open, site } from "./browser";

test("the notice of a release leads to its download, and gives a command", async () => {
  const page = await open(site.login);
  await page.getByRole("link", { name: "Hearth 9.9.9 is available." }).click();
  await heading(page, "Health and version");
  const [service] = await Promise.all([
    page.context().waitForEvent("page"),
    page.getByRole("link", { name: "homes.hearth.test" }).click(),
  ]);
  const [download] = await Promise.all([
    service.waitForEvent("download"),
    service.getByRole("link", { name: "Download for" }).click(),
  ]);
  await download.saveAs(`${site.media}/${download.suggestedFilename()}`);
  writeFileSync(`${site.media}/steps`, await page.getByText("sudo apt").innerText());
  await inspect(page, "release-notice");
});
