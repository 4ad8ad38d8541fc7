// Choices that belong to this browser.

import { effect, signal, type Signal } from "@preact/signals";
import type { Item, Link } from "../api/types";
import { stored } from "../browser/storage";
import { urlOf } from "../requests/client";
import { t } from "../words/words";

function preference(key: string, usual: string): Signal<string> {
  const value = signal(stored.get(key) ?? usual);
  value.subscribe((chosen) => chosen !== (stored.get(key) ?? usual) && stored.set(key, chosen));
  return value;
}

export const theme = preference("theme", "system");
export const volume = preference("volume", "1");
export const levelling = preference("levelling", "auto");
export const showsLyrics = preference("lyrics", "no");
export const bookSpeed = preference("audiobook-speed", "1");
export const subtitleSize = preference("subtitle-size", "100");
export const quality = preference("quality", "original");
export const keptQuality = preference("kept-quality", "high");
export const pausesDownloads = preference("downloads-paused", "no");
export const downloadsOnlyOnWifi = preference("downloads-on-wifi", "yes");
export const limitsOnlyMobileData = preference("quality-on-mobile-data", "no");
/** The TV or speaker that this browser plays on. See player/choice.ts. */
export const chosenOutput = preference("output", "");
export const usesWifi = preference("use-wifi", "no");
/** The origin at which the home serves its own network, as the public address has last told it. */
export const lanAddress = preference("lan-address", "");
/** The links whose files the owner has looked at here, and chosen to leave as they are. */
export const checkedLinks = preference("checked-links", "");
/** What `checkedLinks` holds of a link. It changes when the link withholds other files. */
export const doubtsOf = ({ id, check, withheldCount, withheld }: Link): string =>
  `${[id, check ?? [withheldCount, withheld]].join()};`;
export const chosenHome = preference("home", "");
/** The kind of this browser's last login at the public origin. Signing out clears it. */
export const lastLogin = preference("last-login", "");

effect(() => {
  document.documentElement.dataset.theme = theme.value;
});

export interface Limit {
  audioKbps: number;
  videoKbps: number;
  height: number;
}

const limits: Record<string, Limit> = {
  high: { audioKbps: 256, videoKbps: 6000, height: 1080 },
  medium: { audioKbps: 160, videoKbps: 2500, height: 720 },
  low: { audioKbps: 96, videoKbps: 900, height: 480 },
};

export const qualityNames = {
  original: t("Original"),
  high: t("High"),
  medium: t("Medium"),
  low: t("Low"),
};

/** The bit rate to convert the track to, if it is above the quality limit. */
export function limitedKbps(item: Item, quality = qualityNow()): number | undefined {
  const most = limitNamed(quality)?.audioKbps;
  const rate = item.bitrateKbps ?? ((item.size ?? 0) * 8) / (item.durationMs ?? Infinity);
  return most && urlOf(item, "transcode") && rate > most * 1.1 ? most : undefined;
}

// A pause is meant for the device, and not for one tab.
addEventListener("storage", ({ key, newValue }) => {
  if (key === "downloads-paused") pausesDownloads.value = newValue ?? "no";
  if (key === "downloads-on-wifi") downloadsOnlyOnWifi.value = newValue ?? "yes";
});

type Connection = Partial<EventTarget> & { type?: string; saveData?: boolean };
export const connection = (): Connection | undefined =>
  (navigator as { connection?: Connection }).connection;

export const isOnWifi = (): boolean => ["wifi", "ethernet"].includes(connection()?.type ?? "");

/** Only some browsers, mainly on Android, tell Wi-Fi from mobile data. */
export const knowsNetworkType = connection()?.type !== undefined;

export function limitNamed(name: string): Limit | undefined {
  return limits[name];
}

/** The name of the quality to use on the present network. */
export function qualityNow(): string {
  return limitsOnlyMobileData.value === "yes" && isOnWifi() ? "original" : quality.value;
}
