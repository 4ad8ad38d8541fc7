/* eslint-disable hearth/texts -- A language is named in itself. */

import { stored } from "../browser/storage";

/** Each language under its own name. All but English have a catalogue in this folder. */
export const languages = {
  en: "English",
  de: "Deutsch",
  es: "Español",
  fr: "Français",
  ar: "العربية",
};

/** One of `languages`, or "" while the browser decides. */
export const chosenLanguage = (): string => stored.get("language") ?? "";

/** Loads the page anew, since texts are translated only once. */
export function chooseLanguage(language: string): void {
  stored.set("language", language);
  location.reload();
}
