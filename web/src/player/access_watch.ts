// What is loaded plays on without a request. So while something plays, one request waits at the home
// for the end of the link, of the login, or of a person's folder.

import { computed, effect } from "@preact/signals";
import type { Session } from "../api/types";
import { queueOf } from "../play_rules/queue";
import { answer, request, withQuery, type ApiError } from "../requests/client";
import { fetchItem } from "../requests/library";
import { pauseUntilNews } from "../requests/silence";
import { complain } from "../state/notices";
import { replace } from "../state/router";
import { connectionError, homes, loadHomes, loadSession, signedIn } from "../state/session";
import { closeDialogs } from "../ui/dialog";
import { video } from "./film_element";
import { film } from "./media_session";
import * as player from "./player";

/** The home answers a waiting request after 50 s. */
const patienceMs = 60_000;
/** A gateway cannot wait for the end of a friend's share, so its page asks this often. */
const shareCheckMs = 2000;

const song = computed(() => player.queue.value.entries[player.queue.value.index]?.item);
const playing = computed(() => film.value ?? (player.isPlaying.value ? song.value : undefined));
const plays = computed(() => !!playing.value);

type Ask = (wait: (path: string) => Promise<unknown>) => Promise<unknown>;

/** Repeats `ask` while something plays. After a failure, a hidden page asks ever more seldom. */
export function whilePlaying(ask: Ask, everyMs = 1000): () => void {
  const repeat = async (waitsUntil: AbortSignal) => {
    const wait = (path: string) =>
      request(withQuery(path, { wait: 1 }), { waitsUntil, patienceMs }).then(answer);
    for (let pauseMs = everyMs; !waitsUntil.aborted;) {
      const pause = pauseUntilNews(pauseMs);
      const isSlowed = await ask(wait).then(
        () => false,
        () => document.hidden,
      );
      pauseMs = isSlowed ? Math.min(2 * pauseMs, patienceMs) : everyMs;
      await pause;
    }
  };
  return effect(() => {
    if (!plays.value) return;
    const abort = new AbortController();
    queueMicrotask(() => void repeat(abort.signal));
    return () => abort.abort();
  });
}

/** Only the home's word that the item is out of reach stops it. Nothing that is stored changes. */
async function checkPlaying(): Promise<void> {
  const item = playing.peek();
  if (!item) return;
  await fetchItem(item.home, item.id, true).catch((error: ApiError) => {
    if (error.isPassing) throw error;
    if (item !== playing.peek() || !/^(item_unknown|home_unknown|not_allowed)$/.test(error.code))
      return;
    if (film.peek()) {
      video.pause();
      closeDialogs();
      replace("#/");
    } else player.load(queueOf([]));
    complain(error);
  });
}

function watchLogin(): () => void {
  let scope = "";
  let hasChanged = false;
  const stop = whilePlaying(async (wait) => {
    // With the screen locked, only this finds out that a failure is over.
    if (document.hidden && connectionError.peek()) await loadHomes();
    if (connectionError.peek()) throw connectionError.peek();
    const query = signedIn()?.login?.person ? { scope } : {};
    const fresh = (await wait(withQuery("/session", query))) as Session;
    if (!fresh.signedIn) return loadSession();
    if (!fresh.scope || fresh.scope === scope) return;
    hasChanged ||= !!scope;
    await checkPlaying();
    scope = fresh.scope;
  });
  // The songs that follow may have been fetched ahead.
  const stopChecking = playing.subscribe(() => hasChanged && void checkPlaying().catch(() => {}));
  return () => (stop(), stopChecking());
}

async function checkShare(): Promise<void> {
  const isOwn = homes.peek()?.some(({ id, owner }) => id === playing.peek()?.home && !owner);
  if (!isOwn && !document.hidden) await checkPlaying();
}

export function watchAccess(): void {
  const kind = computed(() => (signedIn()?.login ? "login" : signedIn()?.role));
  effect(() => {
    if (kind.value === "login") return watchLogin();
    return kind.value === "gateway" ? whilePlaying(checkShare, shareCheckMs) : undefined;
  });
}
