// The path to a home, in words.

const names = new Map([
  ["lan", "Direct, on the local network"],
  ["ipv6", "Direct, over IPv6"],
  ["mapped", "Direct, through a mapped port"],
  ["relay", "Through a relay"],
  ["local", "Served by the home itself"],
]);

export const pathName = (path: string) => names.get(path) ?? path;

function rounded(value: number): string {
  return value.toLocaleString(undefined, { maximumFractionDigits: value < 10 ? 1 : 0 });
}

export function roundTrip(ms: number): string {
  return ms < 0.1 ? `Under ${rounded(0.1)} ms` : `${rounded(ms)} ms`;
}

export function rate(bytesPerSecond: number | null): string {
  if (bytesPerSecond === null) return "Not measured yet. Play something.";
  const kbit = (bytesPerSecond * 8) / 1000;
  return kbit < 1000 ? `${rounded(kbit)} kbit/s` : `${rounded(kbit / 1000)} Mbit/s`;
}
