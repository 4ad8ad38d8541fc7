// Puts each of questions.txt to the built site's search, and fails if one does not find its page.

import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
const scripts = ["search/index.js", "search.js"].map((name) => read(`../../build/manual/${name}`));
const ask = runInNewContext(`${scripts.join(";")}; (question) => search(searchIndex, question)`);

for (const [, name, question] of read("questions.txt").matchAll(/^([^#\s]+) +(.+)$/gm)) {
  const first = ask(question).slice(0, 3);
  if (first.some(({ page }) => page.location === `docs/${name}.html`)) continue;
  const places = first.map(({ entry }) => entry.location).join(", ");
  console.error(`The search for "${question}" should find docs/${name}.md, but finds: ${places}`);
  process.exitCode = 1;
}
