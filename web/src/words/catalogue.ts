// The script of one language, which tools/words.ts builds for each. If it cannot be fetched, the
// page stays English.

import type { Catalogue } from "./words";

/** Set by tools/words.ts. */
declare const MESSAGES: Record<string, string[]>;
/** A digit for the plural form of each number below 200. The second hundred repeats for ever. */
declare const PLURAL_FORMS: string;
declare const IS_RIGHT_TO_LEFT: boolean;
declare const IS_PSEUDO: boolean;

const ofHome = "home\u0004";

function translate(text: string, context?: string, many?: string, n?: number): string | undefined {
  if (IS_PSEUDO) {
    const english = many && n !== 1 ? many : text;
    return `\u200f⟦${english}${" نص".repeat(Math.ceil(english.length / 8))}⟧`;
  }
  const form = n === undefined ? 0 : +PLURAL_FORMS.charAt(n < 100 ? n : 100 + (n % 100));
  return MESSAGES[context ? `${context}\u0004${text}` : text]?.[form];
}

function recognise(sentence: string): string | undefined {
  const keys = Object.keys(MESSAGES).filter((one) => one.startsWith(ofHome));
  // A long template says more than a short one that matches too.
  for (const key of keys.sort((one, other) => other.length - one.length)) {
    const template = key.slice(ofHome.length);
    const names: string[] = template.match(/\{\w+\}/g) ?? [];
    const pattern = template.replace(/[$()*+.?[\\\]^|]/g, "\\$&").replace(/\{\w+\}/g, "(.+?)");
    const values = new RegExp(`^${pattern}$`).exec(sentence);
    if (!values) continue;
    const valueOf = (name: string) => values[names.indexOf(name) + 1] ?? "";
    return translate(template, "home")?.replace(
      /\{\w+\}/g,
      (name) => `\u2068${valueOf(name)}\u2069`,
    );
  }
}

/** The key of an element is its text, with the tags of its children: "Run <code>this</code>." */
function translateElement(element: Element): void {
  const children = Array.from(element.children);
  const key = Array.from(element.childNodes, ({ nodeName, textContent }) => {
    const tag = nodeName.toLowerCase();
    return tag === "#text" ? textContent : `<${tag}>${textContent}</${tag}>`;
  });
  const text = translate(key.join("").trim().replace(/\s+/g, " "));
  if (!text) return;
  element.textContent = "";
  text.split(/<\/?\w+>/).forEach((piece, at) => {
    const child = at % 2 ? children.shift() : undefined;
    if (child) child.textContent = piece;
    element.append(child ?? piece);
  });
}

const hearthCatalogue: Catalogue = { translate, recognise, isRightToLeft: IS_RIGHT_TO_LEFT };
Object.assign(window, { hearthCatalogue });
document.documentElement.lang = document.currentScript?.dataset.tag ?? "";
document.dir = IS_RIGHT_TO_LEFT ? "rtl" : "ltr";
document.addEventListener(
  "readystatechange",
  () => Array.from(document.querySelectorAll("[data-text]"), translateElement),
  { once: true },
);
