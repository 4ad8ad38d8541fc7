// At the public address, media can take the home's wifi. The app knows each file by its usual URL,
// and turns that into one of the LAN address only when it fetches. state/wifi.ts opens the way.

import { computed, signal } from "@preact/signals";

interface Way {
  origin: string;
  key: string;
}

const way = signal<Way | undefined>(undefined);
let fetches = new AbortController();

/** The LAN address, for as long as media is fetched from there. */
export const wifiOrigin = computed(() => way.value?.origin);

export function openWifi(origin: string, key: string): void {
  way.value = { origin, key };
}

/** A wifi that fades gives no error, so this also ends the fetches that are under way on it. */
export function closeWifi(): void {
  const ended = fetches;
  fetches = new AbortController();
  way.value = undefined;
  ended.abort();
}

/** Aborts when `signal` does, and when the way closes. */
export function untilWifiCloses(signal?: AbortSignal | null): AbortSignal {
  return signal ? AbortSignal.any([signal, fetches.signal]) : fetches.signal;
}

const mediaPath = /^https:\/\/[^/]+\/media\/\w+\/(.*)/;

/** A hidden page checks the way only while media is fetched. `wake` is set while it does not. */
export const wifiDemand: { at: number; wake?: () => Promise<void> } = { at: -Infinity };

/** Call this before `url` is fetched. */
export async function wakeWifi(url: string): Promise<void> {
  if (!mediaPath.test(url)) return;
  wifiDemand.at = performance.now();
  await wifiDemand.wake?.();
}

/** The URL at which to fetch a URL of media now. */
export function routed(url: string): string {
  void wakeWifi(url);
  const { origin, key } = way.peek() ?? {};
  const [, rest] = mediaPath.exec(url) ?? [];
  return origin && rest ? `${origin}/cast/media/${key}/${rest}` : url;
}

/** Whether a media element's source is on a way that has closed. It must be loaded anew then. */
export function isStranded(source: string): boolean {
  const isOnWifi = location.protocol === "https:" && source.startsWith("http:");
  return isOnWifi && !source.startsWith(`${wifiOrigin.peek()}/`);
}
