// Who is signed in, and the homes that they can reach.

import { batch, computed, effect, signal } from "@preact/signals";
import type { VNode } from "preact";
import { stored } from "../browser/storage";
import {
  ApiError,
  get,
  isOffline,
  refusals,
  send,
  unreachable,
  withQuery,
} from "../requests/client";
import { linkSecret } from "../requests/library";
import { isConfirmed, unlessOffline } from "../requests/offline";
import { isSilent, onReturn } from "../requests/silence";
import type { Ability, Home, Homes, Item, Session } from "../api/types";
import { claim, erase, recalled, remember, remembered } from "../store/database";
import { forgetEviction } from "../store/keeps";
import { opensOffline } from "./app_copy";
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

/** Erases all that this browser has stored of the library. */
async function eraseStore(): Promise<void> {
  isConfirmed.value = false;
  await erase();
  forgetEviction();
}

async function endLogin(): Promise<void> {
  await send("DELETE", "/session");
  stored.set("signs-out", "");
}

/** Without a network, the store is erased at once, and the login ends at the next contact. */
export async function signOut(): Promise<void> {
  stored.set("signs-out", "yes");
  await eraseStore();
  await unlessOffline(endLogin()).catch(() => {});
}

/** Some versions of Safari never open the store, and the app must start without it. */
const storePatienceMs = 3000;

async function accept(fresh: Session | "locked"): Promise<void> {
  if (fresh === "locked" || !fresh.signedIn) {
    session.value = fresh;
    return eraseStore();
  }
  const isForeign = claim(fresh.login?.id ?? "local").then(async (isOwn) => {
    if (!isOwn) await eraseStore().then(() => location.reload());
    return !isOwn;
  });
  const isLate = new Promise((settle) => setTimeout(settle, storePatienceMs));
  if (await Promise.race([isForeign, isLate])) return;
  if (fresh.login && fresh.kind) lastLogin.value = fresh.kind;
  batch(() => {
    session.value = fresh;
    isConfirmed.value = true;
  });
}

export async function loadSession(): Promise<void> {
  try {
    if (stored.get("signs-out")) await endLogin();
    await accept(await get<Session>("/session"));
    if (homes.value && connectionError.value) revision.value += 1;
    connectionError.value = undefined;
  } catch (error) {
    if (error instanceof ApiError && error.status === 401) await accept("locked");
    else connectionError.value = error;
  }
}

/** The app opens as it was left, until the home says otherwise. An invitation waits for that. */
async function recallSession(): Promise<void> {
  await recalled;
  const last = remembered.get("session") as [Session, Home[]] | undefined;
  if (last && !session.peek() && route.peek().parts[0] !== "signin")
    batch(() => ([session.value, homes.value] = last));
}

const loginCheckMs = 2000;

/** What is buffered plays on without a request, so only asking reveals that a login has ended. */
export function watchLogin(): () => void {
  const check = async () => {
    const fresh = await get<Session>("/session").catch(() => undefined);
    if (fresh && !fresh.signedIn) await accept(fresh);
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
    if (connectionError.value && !isConfirmed.value) void loadSession();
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
    // With the screen locked, songs are fetched ahead again only once a failure is known to be over.
    const hasFailed = !!connectionError.peek() && !isSilent.peek();
    if (!document.hidden || !homes.peek() || hasFailed) await loadHomes();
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
  effect(() => {
    const error = connectionError.value;
    isOffline.value =
      (error instanceof ApiError && error.isPassing) || home.value?.online === false;
  });
  if (opensOffline) {
    void recallSession();
    effect(() => {
      if (isConfirmed.value && homes.value) void remember("session", [session.value, homes.value]);
    });
  }
  route.subscribe(({ query }) => query.home && (chosenHome.value = query.home));
}
