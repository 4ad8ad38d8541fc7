// Who is signed in, and the homes that they can reach.

import { computed, effect, signal } from "@preact/signals";
import type { VNode } from "preact";
import { ApiError, get, refusals, unreachable, withQuery } from "../requests/client";
import { linkSecret } from "../requests/library";
import { isSilent, onReturn } from "../requests/silence";
import type { Ability, Home, Homes, Item, Session } from "../api/types";
import { chosenHome, lastLogin } from "./preferences";
import { route } from "./router";

/** "locked": the local origin wants its login link. */
export const session = signal<Session | "locked" | undefined>(undefined);
export const homes = signal<Home[] | undefined>(undefined);
/** Replaces the app once a first run from another computer has ended without a login. */
export const lastPage = signal<VNode | undefined>(undefined);
export const connectionError = signal<unknown>(undefined);

/** Rises when lists may have changed, so that those on the screen are read again. */
export const revision = signal(0);

export const home = computed(() => {
  const all = homes.value ?? [];
  return all.find(({ id }) => id === chosenHome.value) ?? all.find((one) => one.online) ?? all[0];
});
export const homeId = computed(() => home.value?.id ?? "");
export const isSignedIn = computed(() => session.value !== "locked" && !!session.value?.signedIn);
const hasSeveralHomes = computed(() => (homes.value?.length ?? 0) > 1);

export function signedIn(): Session | undefined {
  return session.value === "locked" ? undefined : session.value;
}

export function can(ability: Ability): boolean {
  return signedIn()?.can?.[ability] === true;
}

/** Such a browser is shown only the links that work in the home's network alone. */
export const isAtLanAddress = (): boolean =>
  location.protocol === "http:" && signedIn()?.role === "home" && signedIn()?.kind !== "local";

export const canPlayOn = (): boolean => can("renderers") || can("screens");

/** The film whose Play was just tapped, so that the player need not fetch it again. */
export const tapped: { item?: Item } = {};

/** The address of a screen that shows one item. */
export function hrefOf(item: Pick<Item, "home" | "id">, screen = "item"): string {
  return withQuery(`#/${screen}/${item.id}`, {
    home: hasSeveralHomes.value ? item.home : undefined,
  });
}

export async function loadSession(): Promise<void> {
  try {
    const fresh = await get<Session>("/session");
    if (fresh.login && fresh.kind) lastLogin.value = fresh.kind;
    session.value = fresh;
    connectionError.value = undefined;
  } catch (error) {
    if (error instanceof ApiError && error.status === 401) session.value = "locked";
    else connectionError.value = error;
  }
}

const loginCheckMs = 2000;

/** What is buffered plays on without a request, so only asking reveals that a login has ended. */
export function watchLogin(): () => void {
  const check = async () => {
    const fresh = await get<Session>("/session").catch(() => undefined);
    if (fresh && !fresh.signedIn) session.value = fresh;
  };
  const timer = setInterval(() => void check(), loginCheckMs);
  return () => clearInterval(timer);
}

export async function loadHomes(): Promise<void> {
  try {
    const fresh = (await get<Homes>("/homes")).homes;
    const hasChanged = JSON.stringify(fresh) !== JSON.stringify(homes.value);
    if (homes.value && (hasChanged || connectionError.value)) revision.value += 1;
    if (hasChanged) homes.value = fresh;
    connectionError.value = undefined;
  } catch (error) {
    connectionError.value = error;
  }
}

/** Polls often while something is about to change, and seldom otherwise. */
function watchHomes(): () => void {
  let timer: number | undefined;
  let isOver = false;
  const poll = async () => {
    if (!document.hidden || !homes.peek()) await loadHomes();
    const shown = home.peek();
    const isSettled = !connectionError.peek() && shown?.online && shown.scan.state === "idle";
    const pause = homes.peek()?.every((one) => one.online) ? 15_000 : 5000;
    clearTimeout(timer);
    if (!isOver) timer = window.setTimeout(wake, isSettled ? pause : 2000);
  };
  const wake = () => void poll();
  addEventListener("online", wake);
  document.addEventListener("visibilitychange", wake);
  queueMicrotask(wake);
  return () => {
    isOver = true;
    clearTimeout(timer);
    removeEventListener("online", wake);
    document.removeEventListener("visibilitychange", wake);
  };
}

if (!linkSecret) {
  isSilent.subscribe((now) => now && (connectionError.value = unreachable()));
  onReturn(() => void (isSignedIn.peek() ? loadHomes() : loadSession()));
  refusals.subscribe(() => void loadSession());
  effect(() => (isSignedIn.value ? watchHomes() : undefined));
  route.subscribe(({ query }) => query.home && (chosenHome.value = query.home));
}
