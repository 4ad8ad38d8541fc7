// The letters that the arrow keys choose, to type a search or to jump within a list.

import { isMirrored, pill, type Cell } from "./rows";

/** The home's search ignores accents. Latin is one press away from Arabic. */
const alphabets = [
  "ابتثجحخدذرزسشصضطظعغفقكلمنهويءةى",
  "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
  "АБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯ",
  "ΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩ",
];
let chosen = isMirrored ? 0 : 1;

export const alphabet = (): string => alphabets[chosen] as string;

export function keys(letters: string, run: (letter: string) => void, marked = ""): Cell[] {
  return letters.split("").map((letter) => {
    const cell = pill(letter, () => run(letter), letter === marked);
    cell.element.classList.add("key");
    return cell;
  });
}

/** Shows the first letters of the next alphabet, and changes to it. */
export function alphabetKey(redraw: () => void): Cell {
  const next = (chosen + 1) % alphabets.length;
  return pill((alphabets[next] as string).slice(0, 3), () => {
    chosen = next;
    redraw();
  });
}

/** The offset of the first name from `letter` on, or of the last, in a list that the home sorted. */
export async function offsetOf(
  letter: string,
  total: number,
  nameAt: (offset: number) => Promise<string>,
): Promise<number> {
  const first = letter === "ا" ? "ء" : letter; // The forms with hamza sort before the bare alif.
  let [low, high] = [0, total - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    // English has the root collation, by which the home sorts for every language.
    if ((await nameAt(middle)).localeCompare(first, "en", { sensitivity: "base" }) < 0)
      low = middle + 1;
    else high = middle;
  }
  return low;
}
