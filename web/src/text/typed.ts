// What a person has typed, in the form in which it is compared.

const isDigit = (point: number) => /\p{Nd}/u.test(String.fromCodePoint(point));

/** Turns the digits of any script into 0 to 9. Unicode has each script's in a row, from zero. */
export const latinDigits = (text: string): string =>
  text.replace(/\p{Nd}/gu, (digit) => {
    let steps = 0;
    while (isDigit((digit.codePointAt(0) ?? 0) - steps - 1)) steps += 1;
    return `${steps % 10}`;
  });

export const folded = (text: string): string =>
  latinDigits(text).normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
