// Every text that a person reads passes through here. The English text is its own key in the
// catalogues, and is shown where there is no translation. The TV's page uses this file too.

/** What the script of a language leaves behind. It has run before any other: see choose.ts. */
export interface Catalogue {
  translate(text: string, context?: string, many?: string, n?: number): string | undefined;
  /** Translates a sentence that the home has put together in English, if it is a known one. */
  recognise(sentence: string): string | undefined;
  isRightToLeft: boolean;
}

declare const hearthCatalogue: Catalogue | undefined;
export const catalogue = typeof hearthCatalogue === "undefined" ? undefined : hearthCatalogue;

export const isRightToLeft = !!catalogue?.isRightToLeft;

/** For dates and numbers. Digits are always 0 to 9, as they are in tags, codes and addresses. */
export const locale = `${typeof document === "undefined" ? "en" : document.documentElement.lang}-u-nu-latn`;

type Names<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Name | Names<Rest>
  : never;
type Value = string | number | undefined;
type Values<Name extends string> = [Name] extends [never] ? [] : [values: Record<Name, Value>];

/** Keeps the direction of a name or a title apart from that of the words around it. */
export function isolated(text: string): string {
  const isMixed = isRightToLeft || /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/.test(text);
  return isMixed && text ? `\u2068${text}\u2069` : text;
}

function filled(text: string, values: Record<string, Value> = {}, n?: number): string {
  return text.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = (name === "n" ? n : undefined) ?? values[name] ?? "";
    return typeof value === "number" ? value.toLocaleString(locale) : isolated(value);
  });
}

const translated = (text: string, context?: string) => catalogue?.translate(text, context) ?? text;

/** A text in the person's language. Numbers are grouped, so pass a year or a port as a string. */
export function t<Text extends string>(text: Text, ...values: Values<Names<Text>>): string;
export function t(text: string, values?: Record<string, Value>): string {
  return filled(translated(text), values);
}

/** For an English word with several meanings, which `context` tells apart. */
export const tAs = (context: string, text: string): string => translated(text, context);

/** What the home has said, translated if home.txt lists it. */
export const homeWords = (text: string): string => catalogue?.recognise(text) ?? text;

/** A text that depends on the number `n`, for which `{n}` stands. */
export function plural<One extends string, Many extends string>(
  n: number,
  one: One,
  many: Many,
  ...values: Values<Exclude<Names<One | Many>, "n">>
): string;
export function plural(n: number, one: string, many: string, values?: Record<string, Value>) {
  return filled(catalogue?.translate(one, undefined, many, n) ?? (n === 1 ? one : many), values, n);
}

/** A sentence with links or other elements in it, as the children of an element. */
export function rich<Text extends string, Part>(
  text: Text,
  parts: Record<Names<Text>, Part>,
): (string | Part)[] {
  return translated(text)
    .split(/\{(\w+)\}/)
    .map((piece, at) => {
      const part = at % 2 ? parts[piece as Names<Text>] : piece;
      return at % 2 && typeof part === "string" ? isolated(part) : part;
    });
}
