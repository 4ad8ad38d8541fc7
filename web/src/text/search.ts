// Searches what is kept by the rules of the home's search. They are in actors/library:
// names/text_folding.cpp, indexes/search_index.cpp and indexes/search_rank.cpp.

import type { Item } from "../api/types";
import { latinDigits } from "./typed";

/** Letters that Unicode does not decompose. */
const spellings = new Map(
  "æae œoe øo łl ıi đd ðd þth ħh ŧt ßss ςσ".split(" ").map((one) => [one[0], one.slice(1)]),
);

/** The marks of kana, Thai and Indic scripts are not among the accents, as they tell words apart. */
const accents = /(?=[ -\u06ff\u1a00-\u2100])\p{M}|\p{DI}/gu;
const punctuation = /[!-%'-/:-@[-`{-~]/g;
const unsearchedTags =
  /^(musicbrainz|replaygain|total|release(country|status|type)|movement(number|total)|(original|release)?date$|bpm|key$|explicit|showmovement|albumartists)/;

const fold = (text: string) =>
  latinDigits(text.replace(/[´ʻʼ]/g, "'"))
    .normalize("NFKD")
    .toLowerCase()
    .replace(accents, "")
    .replace(/[^ -~]/gu, (one) => spellings.get(one) ?? (/\p{P}/u.test(one) ? "-" : one))
    .replace(/[ァ-ヶ]/g, (one) => String.fromCharCode(one.charCodeAt(0) - 0x60));

const letters = (folded: string) => folded.replace(/&/g, "and").replace(punctuation, "");

const romans = Array.from(
  { length: 40 },
  (_, n) => "x".repeat(n / 10) + ",i,ii,iii,iv,v,vi,vii,viii,ix".split(",")[n % 10],
);

/** "2" for "ii" and back. */
function otherNumeral(word: string): string | false | undefined {
  if (/^[1-9]\d?$/.test(word)) return romans[Number(word)];
  return word.length > 1 && romans.includes(word) && `${romans.indexOf(word)}`;
}

function textsOf(item: Item) {
  const [, stem, extension] = /^(.*?)(?:\.([^.]*))?$/s.exec(fold(item.fileName ?? "")) ?? [];
  const tags = Object.entries(item.tags ?? {}).filter(([name]) =>
    item.kind === "container" ? /(sort|version)$/.test(name) : !unsearchedTags.test(name),
  );
  const fields = [
    ...[item.title, item.artist, item.album, item.albumArtist, item.genre, item.composer],
    ...[item.series, item.sortName, item.filmCollection, stem, item.directors],
    ...[item.cast?.map(({ name }) => name), tags.map(([, value]) => value)],
  ];
  const all = fold(fields.flat().join("\n"));
  const title = letters(fold(item.title));
  return { all, title, text: `${letters(all)}\n`, wholes: [`${item.year ?? ""}`, extension] };
}

type Texts = ReturnType<typeof textsOf>;

/** "jay-z" also finds "jayz" and "jay z", and "rock and roll" finds "Rock'n'Roll". */
function matcherOf(word: string, at: number, words: string[]): (texts: Texts) => boolean {
  const numeral = otherNumeral(word);
  const spaced = word.replace(/&/g, " and ").replace(punctuation, " ").trim().replace(/ +/g, " ");
  const isAnd = letters(word) === "and" && words[at - 1] && words[at + 1];
  const forms = [
    ...[letters(word), spaced],
    ...(numeral ? [` ${numeral} `, ` ${numeral}\n`] : []),
    ...(isAnd ? [" n ", letters(`${words[at - 1]}n${words[at + 1]}`)] : []),
  ];
  return ({ all, text, wholes }) =>
    spaced
      ? wholes.includes(word) || forms.some((form) => text.includes(form))
      : all.includes(word);
}

/** A word's beginning, or with four letters or more, whole words with one typo that is no digit. */
function resemblerOf(word: string): (texts: Texts) => boolean {
  const typed = [...letters(word)];
  const any = "[^\\s\\d]";
  const typos = [...typed, ""].flatMap((letter, at) => {
    if (typed.length < 4 || /\d/.test(letter)) return [];
    const [next = "", ...rest] = typed.slice(at + 1);
    const middles = [[next], [any, next], [any, letter, next], [next, letter]];
    return middles.map((middle) => [...typed.slice(0, at), ...middle, ...rest].filter(Boolean));
  });
  const forms = [typed.join(" ?"), ...typos.map((one) => `${one.join(" ?")}\\s`)];
  const pattern = new RegExp(`(^|\\s)(${forms.join("|")})`, "u");
  return ({ text }) => typed.length > 0 && pattern.test(text);
}

/** The `items` that `query` finds, the best first. Typos count if it finds nothing in `everything`. */
export function search(query: string, items: Item[], everything: Item[]): Item[] {
  const typed = fold(query).split(/\s+/).filter(Boolean);
  const words = typed.some(letters) ? typed.filter(letters) : typed;
  const exact = words.map(matcherOf);
  const found = (among: Item[], tests: typeof exact) =>
    among
      .map((item) => ({ item, ...textsOf(item) }))
      .filter((texts) => tests.every((test) => test(texts)));
  const rankOf = ({ title }: Texts) =>
    (title === letters(words.join(" ")) ? 100 : 0) +
    words
      .map(letters)
      .flatMap((word) => [` ${word} `, ` ${word}`, word])
      .filter((form) => ` ${title} `.includes(form)).length;
  const matches = found(items, exact);
  const forgives = !matches[0] && items[0] && !found(everything, exact)[0];
  return (forgives ? found(items, words.map(resemblerOf)) : matches)
    .sort((one, other) => rankOf(other) - rankOf(one))
    .map(({ item }) => item);
}
