// The first script of every page. It finds the person's language, and loads that catalogue alone.

import { chosenLanguage, languages } from "./languages";

/** The folder of the catalogues. Set by tools/words.ts. */
declare const FOLDER: string;

/** The tag of the pseudo-language for tests, as on Android. */
const pseudo = "ar-XB";

// Only the language and the region count, as Intl throws on a tag such as "en-US@posix".
const wishes = (navigator.languages || [navigator.language]).map(
  (tag) => /^[a-z]{2,3}(-([a-z]{2}|\d{3})\b)?/i.exec(tag)?.[0] ?? "",
);
const languageOf = (tag: string) => tag.replace(/-.*/, "").toLowerCase();
const language =
  [chosenLanguage(), ...wishes].map(languageOf).find((one) => one in languages) ?? "en";
// The browser's region decides how dates and numbers are written.
const tag = wishes.find((one) => languageOf(one) === language) ?? language;

if (language === "en") {
  document.documentElement.lang = tag;
} else {
  const part = document.currentScript?.dataset.part ?? "app";
  const source = `${FOLDER}/${part}-${tag === pseudo ? tag : language}.js`;
  // Only a script that is written into the page is sure to run before the page's own.
  document.write(`<script src="${source}" data-tag="${tag}"></script>`);
}
