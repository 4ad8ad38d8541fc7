// What an owner does on a phone. The platforms journey takes these steps against a container, and
// web/tests/manage.test.ts against a plain home.

const button = (scope, name) => scope.getByRole("button", { name, exact: true });

async function openSettings(page, name) {
  await page.goto(new URL("/#/", page.url()).href);
  await page.getByRole("main").getByRole("link", { name: "Settings" }).click();
  await page.getByRole("link", { name: new RegExp(`^${name}`) }).click();
}

/**
 * `names` lead from a root to the folder.
 * @returns {Promise<string>} The sentence that says who will see it.
 */
export async function addFolder(page, ...names) {
  await openSettings(page, "Folders and scan");
  await button(page, "Add a folder …").click();
  const dialog = page.getByRole("dialog");
  for (const name of names) await button(dialog, name).click();
  await dialog.getByText(names.join("/"), { exact: true }).waitFor();
  await button(dialog, "Use this folder").click();
  const audience = await dialog.getByText("is seen by").innerText();
  await button(dialog, "Add").click();
  await button(page, `Remove ${names.join("/")}`).waitFor();
  return audience;
}

/** @returns {Promise<string>} The URL in the person's QR code. */
export async function addPerson(page, name) {
  await openSettings(page, "People");
  await button(page, "Add a person").click();
  await page.getByLabel("Name", { exact: true }).fill(name);
  await page.getByLabel("They see everything").check();
  await button(page.getByRole("dialog"), "Add").click();
  await page.getByRole("img", { name: "QR code that signs a phone in" }).waitFor();
  return page.getByRole("textbox", { name: "Sign-in link" }).inputValue();
}

/** @returns {Promise<number>} How many of the listed backups were made on request. */
export async function backUp(page) {
  await openSettings(page, "Backups");
  await page.getByRole("heading", { name: "Backup folder" }).waitFor();
  await button(page, "Back up now").click();
  await page.getByText("The home is backed up.").waitFor();
  return page.getByText("made on request").count();
}

/** @returns {Promise<string>} What the page says of the home's health. */
export async function checkHealth(page) {
  await openSettings(page, "Health and version");
  await page.getByText(/^This home runs Hearth \d/).waitFor();
  const verdict = page.getByText("All is well.").or(page.getByRole("alert"));
  return verdict.first().innerText();
}
