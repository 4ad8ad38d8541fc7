// The path to a home, in words.

import { locale, t } from "../words/words";

const names = new Map([
  ["lan", t("Direct, on the local network")],
  ["ipv6", t("Direct, over IPv6")],
  ["mapped", t("Direct, through a mapped port")],
  ["relay", t("Through a relay")],
  ["local", t("Served by the home itself")],
]);

export const pathName = (path: string) => names.get(path) ?? path;

function rounded(value: number): string {
  return value.toLocaleString(locale, { maximumFractionDigits: value < 10 ? 1 : 0 });
}

export function roundTrip(ms: number): string {
  return ms < 0.1
    ? t("Under {number} ms", { number: rounded(0.1) })
    : t("{number} ms", { number: rounded(ms) });
}

export function rate(bytesPerSecond: number | null): string {
  if (bytesPerSecond === null) return t("Not measured yet. Play something.");
  const kbit = (bytesPerSecond * 8) / 1000;
  return kbit < 1000
    ? t("{number} kbit/s", { number: rounded(kbit) })
    : t("{number} Mbit/s", { number: rounded(kbit / 1000) });
}
