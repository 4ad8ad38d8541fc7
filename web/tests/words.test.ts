// The catalogues of src/words. tests/languages.test.ts tries them in a browser.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import Tannin from "tannin";
import { poOf, translated } from "../tools/words";

const marksOf = (text: string) => [...new Set(text.match(/\{\w+\}|<\/?\w+>/g))].sort();

test("the catalogues have the texts of the sources, and no others", () => {
  execFileSync("node", ["tools/extract.js", "--check"], { stdio: "inherit" });
});

test("a translation has the placeholders of its English text", () => {
  for (const language of translated) {
    for (const { msgid, msgid_plural: many, msgstr } of poOf(language).items) {
      // A plural form may say its number in words, as the Arabic dual does.
      const needed = (text: string) => marksOf(text).filter((mark) => !many || mark !== "{n}");
      for (const text of msgstr.filter(Boolean))
        assert.deepEqual(needed(text), needed(msgid), `${language}: ${text}`);
    }
  }
});

test("each plural rule tells apart the numbers that Unicode's does, and has all its forms", () => {
  for (const language of translated) {
    const { headers, items } = poOf(language);
    const tannin = new Tannin({ all: { "": { plural_forms: headers["Plural-Forms"] } } });
    const numbers = Array.from({ length: 1200 }, (_, n) => n);
    const forms = numbers.map((n) => tannin.getPluralForm("all", n));
    assert.deepEqual(forms.slice(200), forms.slice(100, -100), `${language} repeats every 100`);
    const unicode = new Intl.PluralRules(language);
    const pairs = numbers.map((n) => `${forms[n]} ${unicode.select(n)}`);
    const { size } = new Set(forms);
    assert.equal(new Set(pairs).size, size, language);
    for (const { msgid, msgid_plural: many, msgstr } of items)
      assert.equal(msgstr.length, many ? size : 1, `${language}: ${msgid}`);
  }
});

const homeLines = poOf("de").items.flatMap(({ msgctxt, msgid }) =>
  msgctxt === "home" ? msgid : [],
);
/** A C++ source in which string literals that follow each other are joined. */
const sourceOf = (file: string) => readFileSync(file, "utf8").replace(/"\s+"|\\(?=")/g, "");

test("the home still says what home.txt lists", () => {
  const find = ["../nodes", "../actors", "../messages", "-name", "*.[ch]pp"];
  const files = execFileSync("find", find).toString().trim().split("\n");
  const said = files.map(sourceOf).join();
  const isSaid = (line: string) =>
    line.split(/\{\w+\}/).every((piece) => said.includes(piece.replace(/^\W+|\W+$/g, "")));
  assert.deepEqual(
    homeLines.filter((line) => !isSaid(line)),
    [],
  );
});

test("home.txt lists the summary of every health finding", () => {
  const summaries =
    sourceOf("../nodes/home/setup/health_routes.cpp").match(/(?<=")[A-Z][^"\n]*\.(?=")/g) ?? [];
  assert.ok(summaries.length > 10);
  assert.deepEqual(
    summaries.filter((one) => !homeLines.includes(one)),
    [],
  );
});
