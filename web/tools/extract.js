// npm run words: brings the .po files of src/words up to date with the texts in the sources.
// With --check it changes nothing, and fails if one of them lacks a text or has one too many.

import { GettextExtractor, HtmlExtractors, JsExtractors } from "gettext-extractor";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import PO from "pofile";

function extract() {
  const extractor = new GettextExtractor();
  const call = (name, places) =>
    JsExtractors.callExpression(name, {
      arguments: places,
      comments: { otherLineLeading: true, regex: /^Translators: (.*)/ },
    });
  extractor
    .createJsParser([
      call(["t", "rich"], { text: 0 }),
      call("tAs", { context: 0, text: 1 }),
      call("plural", { text: 1, textPlural: 2 }),
    ])
    .parseFilesGlob("src/**/*.@(ts|tsx)");
  const html = HtmlExtractors.elementContent("[data-text]", { content: { replaceNewLines: " " } });
  const withoutAttributes = (node, file, add) =>
    html(node, file, (found) =>
      add({ ...found, text: found.text.replace(/<(\w+) .*?>/g, "<$1>") }),
    );
  extractor.createHtmlParser([withoutAttributes]).parseFilesGlob("public/*.html");
  for (const line of readFileSync("src/words/home.txt", "utf8").match(/^[^#\n].*/gm)) {
    const text = line.replace(/^TV: /, "");
    extractor.addMessage({ text, context: "home", comments: text === line ? [] : ["TV"] });
  }
  return extractor.getMessages();
}

const keyOf = ({ msgctxt, msgid, msgid_plural }) => [msgctxt, msgid, msgid_plural].join("|");

function entryOf({ text, textPlural, context, references, comments }, forms) {
  return Object.assign(new PO.Item(), {
    msgid: text,
    msgid_plural: textPlural,
    msgctxt: context,
    msgstr: Array(textPlural ? forms : 1).fill(""),
    // Without line numbers, an edit of a source leaves the catalogues as they are.
    references: [...new Set(references.map((place) => place.replace(/:\d+$/, "")))].sort(),
    extractedComments: comments,
  });
}

const messages = extract();
for (const name of readdirSync("src/words").filter((one) => one.endsWith(".po"))) {
  const path = `src/words/${name}`;
  const po = PO.parse(readFileSync(path, "utf8"));
  const forms = Number(PO.parsePluralForms(po.headers["Plural-Forms"]).nplurals);
  const old = new Map(po.items.filter((one) => !one.obsolete).map((one) => [keyOf(one), one]));
  const added = [];
  po.items = messages.map((message) => {
    const entry = entryOf(message, forms);
    const { msgstr, flags, comments } = old.get(keyOf(entry)) ?? entry;
    if (!old.delete(keyOf(entry))) added.push(keyOf(entry));
    return Object.assign(entry, { msgstr, flags, comments });
  });
  if (!process.argv.includes("--check")) {
    writeFileSync(path, po.toString());
    const missing = po.items.filter(({ msgstr }) => !msgstr.every(Boolean)).length;
    console.log(`${path}: ${po.items.length} texts, ${missing} without a translation`);
  } else if (added.length + old.size > 0) {
    console.error(`${path} is out of date: run \`npm run words\`.`, {
      added,
      gone: [...old.keys()],
    });
    process.exitCode = 1;
  }
}
