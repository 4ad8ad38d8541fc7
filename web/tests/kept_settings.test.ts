import { test } from "node:test";
import { button, go, inspect, open, says, site } from "./browser";

test("the computer keeps what a flag has set, and saves the address of a proxy", async () => {
  const page = await open(site.login);
  await go(page, "#/settings/library");
  await page.getByRole("checkbox", { name: "Follow symbolic links", checked: true }).waitFor();
  const hint = page.getByText("Save it to keep it for every start.");
  await hint.waitFor();
  await inspect(page, "linked-folders");
  await button(page, "Save and restart").click();
  await hint.waitFor({ state: "hidden" });

  await go(page, "#/settings/phone");
  const address = page.getByRole("textbox", { name: "Address of your proxy" });
  await address.fill("https://music.example.org");
  await inspect(page, "proxy");
  await button(page, "Save and restart").click();
  await says(page, "Sign in a phone"); // The home has restarted, and has an address now.
});
