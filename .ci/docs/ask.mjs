// Puts each of questions.txt to the built site's search, and fails if one does not find its page.

import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
const scripts = ["search/index.js", "search.js"].map((name) => read(`../../build/manual/${name}`));
const ask = runInNewContext(`${scripts.join(";")}; (question) => search(searchIndex, question)`);

const lines = read("questions.txt").matchAll(/^([^#\s]+)(#\S+)? +(.+)$/gm);
for (const [, name, section = "", question] of lines) {
  const first = ask(question).slice(0, 3);
  const wanted = `docs/${name}.html${section}`;
  const isFound = section
    ? first[0]?.entry.location === wanted
    : first.some(({ page }) => page.location === wanted);
  if (isFound) continue;
  const places = first.map(({ entry }) => entry.location).join(", ");
  console.error(`The search for "${question}" should find ${wanted}, but finds: ${places}`);
  process.exitCode = 1;
}
