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
import type { Ability, Home, Homes, Item, LoginRevocation, Session } from "../api/types";
import {
  claim,
  erase,
  eraseLocked,
  holdsAnything,
  lockedStores,
  recalled,
  remember,
  remembered,
} from "../store/database";
import { forgetEviction, keeps } from "../store/keeps";
import { opensOffline } from "./app_copy";
import { chosenHome, lastLogin } from "./preferences";
import { route } from "./router";

/** "locked": the local origin wants its login link. */
export const session = signal<Session | "locked" | undefined>(undefined);
export const homes = signal<Home[] | undefined>(undefined);
/** Replaces the app once a first run from another computer has ended without a login. */
export const lastPage = signal<VNode | undefined>(undefined);
export const connectionError = signal<unknown>(undefined);

/** Whether kept items or unsent changes wait for the person whose login has ended. */
export const isStoreLocked = signal(false);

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
export async function eraseStore(): Promise<void> {
  isConfirmed.value = false;
  await erase();
  isStoreLocked.value = false;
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

/** Many requests fail at once when a login ends, and the home takes each question for a guess. */
const openQuestions = new Map<unknown, Promise<LoginRevocation>>();

/** The local origin has no logins. */
async function isRevoked(login: unknown): Promise<boolean> {
  if (!login || login === "local") return false;
  const asked =
    openQuestions.get(login) ??
    send<LoginRevocation>("POST", "/session/revocation", { login }).finally(() =>
      openQuestions.delete(login),
    );
  openQuestions.set(login, asked);
  return asked.then(
    ({ revoked }) => revoked,
    (error: ApiError) => error.isPassing && Promise.reject(error),
  );
}

/** An expiry, a lost cookie or a restored home ends a login too, but nobody has wished for that. */
async function lockOrErase(): Promise<void> {
  if (!(await recalled)) return;
  remembered.delete("session");
  await remember("session", undefined);
  if (await isRevoked(remembered.get("owner"))) await eraseStore();
  else isStoreLocked.value = await holdsAnything().catch(() => false);
}

async function eraseRevokedStores(): Promise<void> {
  for (const [user, { login }] of Object.entries(lockedStores.peek()))
    if (await isRevoked(login)) await eraseLocked(user);
}

async function accept(fresh: Session | "locked"): Promise<void> {
  eraseRevokedStores().catch(() => {});
  if (fresh === "locked" || !fresh.signedIn) {
    batch(() => ([session.value, isConfirmed.value] = [fresh, false]));
    return lockOrErase();
  }
  const { id = "local", user = id } = fresh.login ?? {};
  const isForeign = claim(id, user).then((isOwn) => {
    if (!isOwn) forgetEviction();
    if (!isOwn) location.reload();
    return !isOwn;
  });
  const isLate = new Promise((settle) => setTimeout(settle, storePatienceMs));
  if (await Promise.race([isForeign, isLate])) return;
  if (fresh.login && fresh.kind) lastLogin.value = fresh.kind;
  batch(() => {
    // Until now, what is kept has answered in the home's place.
    if (session.peek() && !isConfirmed.peek() && keeps.peek()[0]) revision.value += 1;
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
    if (error instanceof ApiError && error.status === 401 && error.code)
      await accept("locked").catch(() => {});
    else connectionError.value = error;
  }
}

/** The app opens as it was left, until the home says otherwise. */
async function recallSession(): Promise<void> {
  await recalled;
  // An invitation waits for the home's word, unless the home is out of reach.
  if (route.peek().parts[0] === "signin") await unlessOffline(new Promise(() => {}));
  const last = remembered.get("session") as [Session, Home[]] | undefined;
  if (last && !session.peek()) batch(() => ([session.value, homes.value] = last));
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
    if (document.hidden && homes.peek()) return;
    await loadHomes();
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
