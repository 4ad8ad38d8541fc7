// A Vite plugin that builds the .po files of src/words into one script for each language, for the
// app and for the TV's page, and language.js, which chooses among them.

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import PO from "pofile";
import Tannin from "tannin";
import type { Plugin } from "vite";
import { languages } from "../src/words/languages";
import { classicScript, tvSources } from "./tv";

export type Entry = PO["items"][number];

export const translated = Object.keys(languages).filter((language) => language !== "en");
const rightToLeft = ["ar", "ar-XB"];

export const poOf = (language: string): PO =>
  PO.parse(readFileSync(`src/words/${language}.po`, "utf8"));

export const keyOf = ({ msgctxt, msgid }: Entry): string =>
  msgctxt ? `${msgctxt}\u0004${msgid}` : msgid;

/** Without the mark, a sentence that begins with a Latin name would run from left to right. */
const marked = (text: string) => (/^\p{sc=Arabic}/u.test(text) ? text : `\u200f${text}`);

function catalogueScript(language: string, isWanted: (entry: Entry) => boolean): string {
  const isPseudo = !translated.includes(language);
  const isRightToLeft = rightToLeft.includes(language);
  const { headers, items } = poOf(isPseudo ? "ar" : language);
  const isDone = ({ msgstr, flags, obsolete }: Entry) =>
    msgstr.every(Boolean) && !flags.fuzzy && !obsolete;
  // The pseudo-language needs to know only which of the home's sentences are translated.
  const entries = items
    .filter((entry) => isWanted(entry) && (isPseudo ? entry.msgctxt === "home" : isDone(entry)))
    .map((entry) => [
      keyOf(entry),
      isPseudo ? [] : entry.msgstr.map(isRightToLeft ? marked : String),
    ]);
  // The rule is worked out here, because its interpreter would cost a TV 2 kB.
  const tannin = new Tannin({ all: { "": { plural_forms: headers["Plural-Forms"] } } });
  const forms = Array.from({ length: 200 }, (_, n) => tannin.getPluralForm("all", n));
  return classicScript("src/words/catalogue.ts", {
    MESSAGES: JSON.stringify(Object.fromEntries(entries)),
    PLURAL_FORMS: JSON.stringify(forms.join("")),
    IS_RIGHT_TO_LEFT: `${isRightToLeft}`,
    IS_PSEUDO: `${isPseudo}`,
  });
}

/** The TV's catalogue has the texts that are left in its scripts, and some of the home's. */
function isOnTv(): (entry: Entry) => boolean {
  const scripts = tvSources().join();
  return ({ msgid, references, extractedComments }) =>
    scripts.includes(JSON.stringify(msgid)) ||
    references.includes("public/tv.html") ||
    extractedComments.includes("TV");
}

export function catalogues(): Plugin {
  let chooser = "";
  return {
    name: "hearth-words",
    apply: "build",
    buildStart() {
      const scripts = Object.entries({ app: () => true, tv: isOnTv() }).flatMap(
        ([part, isWanted]) =>
          [...translated, "ar-XB"].map((language) => ({
            name: `${part}-${language}.js`,
            source: catalogueScript(language, isWanted),
          })),
      );
      const script = (folder: string) =>
        classicScript("src/words/choose.ts", { FOLDER: JSON.stringify(`/${folder}`) });
      const hash = createHash("sha256").update(JSON.stringify([scripts, script("")]));
      const folder = `assets/words-${hash.digest("hex").slice(0, 8)}`;
      for (const { name, source } of scripts) {
        this.emitFile({ type: "asset", fileName: `${folder}/${name}`, source });
      }
      // The app takes the copy that is cached for good, and the pages in public/ the other one.
      chooser = `${folder}/language.js`;
      for (const fileName of [chooser, "language.js"]) {
        this.emitFile({ type: "asset", fileName, source: script(folder) });
      }
    },
    transformIndexHtml: () => [{ tag: "script", attrs: { src: `/${chooser}` }, injectTo: "head" }],
  };
}
