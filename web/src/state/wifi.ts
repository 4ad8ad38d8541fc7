// Keeps media on the home's wifi for as long as the home itself answers at its LAN address.

import { computed, effect, signal } from "@preact/signals";
import type { WifiWay } from "../api/types";
import { fetchMedia, get } from "../requests/client";
import { closeWifi, openWifi, wifiDemand, wifiOrigin } from "../requests/wifi";
import { lanAddress, usesWifi } from "./preferences";
import { signedIn } from "./session";

/** Why the last check has failed. "absent": somebody else answers, or nobody. */
export const wifiObstacle = signal<"denied" | "absent" | undefined>(undefined);

/** Whether this is a login at the public address. */
export const mayUseWifi = computed(() => location.protocol === "https:" && !!signedIn()?.login);

/** A wifi that fades is left within the sum of these, which a player's buffer outlasts. */
const heartbeatMs = 2000;
const patienceMs = 3000;
/** The browser holds the request back while it asks the person for the permission. */
const promptPatienceMs = 60_000;
/** After a miss it asks again at once, since a busy phone misses too, and then ever more seldom. */
const searchMaxMs = 15_000;
const ticketMs = 5 * 60_000;

const idleMs = 30_000;

const isIdle = () =>
  document.hidden &&
  performance.now() - wifiDemand.at > idleMs &&
  ![...document.querySelectorAll<HTMLMediaElement>("audio, video")].some(
    ({ paused, src }) => !paused && src.startsWith("http:"),
  );

type Ticket = WifiWay & { challenge: string };

/** Learns the LAN address, and what the home will answer there. */
export async function fetchTicket(): Promise<Ticket> {
  const challenge = crypto.randomUUID().replaceAll("-", "");
  const way = await get<WifiWay>(`/wifi?challenge=${challenge}`);
  lanAddress.value = way.url ?? "";
  return { ...way, challenge };
}

/** Older versions of Chromium know it by the second name. */
async function permission(): Promise<PermissionState | undefined> {
  const query = (name: string) => navigator.permissions.query({ name } as PermissionDescriptor);
  const status = await query("local-network")
    .catch(() => query("local-network-access"))
    .catch(() => undefined);
  return status?.state;
}

/** Another wifi may have a stranger at the same address, who cannot know the proof. */
async function isHomeThere({ url, challenge, proof }: Ticket, waitMs: number): Promise<boolean> {
  try {
    const options = { cache: "no-store", signal: AbortSignal.timeout(waitMs) } as const;
    const answer = await fetchMedia(`${url}/cast/proof/${challenge}`, options);
    return ((await answer.json()) as WifiWay).proof === proof;
  } catch {
    return false;
  }
}

function watchWifi(): () => void {
  let ticket: Ticket | undefined;
  let [askedAt, provenAt, round, misses] = [0, 0, 0, 0];
  let timer: number | undefined;
  const renew = async () => {
    askedAt = Date.now();
    ticket = await fetchTicket().catch(() => ticket);
  };
  const check = async (): Promise<void> => {
    const mine = (round += 1);
    clearTimeout(timer);
    wifiDemand.wake = undefined;
    if (isIdle()) return rest();
    // The page was frozen, and the phone may be in another network by now.
    if (Date.now() - provenAt > 2 * (heartbeatMs + patienceMs)) closeWifi();
    // The way must outlast a loss of the internet, so only the first ticket is waited for.
    if (!ticket?.url) await renew();
    else if (Math.abs(Date.now() - askedAt) > ticketMs) void renew();
    const [held, state] = [ticket, await permission()];
    const waitMs = state === "prompt" && !wifiOrigin.peek() ? promptPatienceMs : patienceMs;
    const isThere = !!held?.url && (await isHomeThere(held, waitMs));
    if (mine !== round) return;
    if (isThere && held.url && held.key) {
      provenAt = Date.now();
      openWifi(held.url, held.key);
    } else {
      closeWifi();
    }
    wifiObstacle.value = isThere ? undefined : state === "denied" ? "denied" : "absent";
    const pauseMs = isThere ? heartbeatMs : Math.min(misses * heartbeatMs, searchMaxMs);
    misses = isThere ? 0 : misses + 1;
    timer = window.setTimeout(wake, pauseMs);
  };
  // Only a phone that was on the wifi lets its next fetch wait for the check.
  const rest = (): void => {
    closeWifi();
    wifiDemand.wake = misses === 0 ? check : () => Promise.resolve(wake());
  };
  const wake = () => void check();
  const listeners = new AbortController();
  const { signal } = listeners;
  const { connection } = navigator as { connection?: EventTarget };
  addEventListener("online", wake, { signal });
  document.addEventListener("visibilitychange", wake, { signal });
  connection?.addEventListener("change", wake, { signal });
  queueMicrotask(wake);
  return () => {
    round += 1;
    clearTimeout(timer);
    wifiDemand.wake = undefined;
    listeners.abort();
    closeWifi();
    wifiObstacle.value = undefined;
  };
}

/** Without the person's consent, it only notes the LAN address for a day without internet. */
export function keepWifiChecked(): void {
  effect(() => {
    if (mayUseWifi.value && usesWifi.value === "yes") return watchWifi();
    if (mayUseWifi.value) fetchTicket().catch(() => {});
  });
}
