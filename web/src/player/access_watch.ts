// What is loaded plays on without a request. So while something plays or a photo is looked at,
// one request waits at the home for the end of the link, of the login, or of a person's folder.

import { computed, effect, signal } from "@preact/signals";
import type { Item, Session } from "../api/types";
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
import { slide } from "./slide_viewer";

/** The home answers a waiting request after 50 s. */
const patienceMs = 60_000;
/** A gateway cannot wait for the end of a friend's share, so its page asks this often. */
const shareCheckMs = 2000;

const song = computed(() => player.queue.value.entries[player.queue.value.index]?.item);
const isVisible = signal(!document.hidden);
document.addEventListener("visibilitychange", () => (isVisible.value = !document.hidden));

const heard = computed(() => (player.isPlaying.value ? song.value : undefined));
const seen = computed(() => film.value ?? (isVisible.value ? slide.value : undefined));
const playing = computed(() => [heard.value, seen.value].filter((item) => !!item));
const plays = computed(() => playing.value.length > 0);

/**
 * Call this when access to media has ended. It stops the `pictures` on the screen, and empties the
 * queue of `music`, because a media key could otherwise play the rest of the buffer.
 */
export function endMedia({ music, pictures } = { music: true, pictures: true }): void {
  if (music) player.load(queueOf([]));
  if (!pictures) return;
  video.pause();
  closeDialogs();
}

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
async function check(item: Item): Promise<void> {
  await fetchItem(item.home, item.id, true).catch((error: ApiError) => {
    if (error.isPassing) throw error;
    const isRefused = /^(item_unknown|home_unknown|not_allowed)$/.test(error.code);
    if (!isRefused || !playing.peek().includes(item)) return;
    const music = item === heard.peek();
    endMedia({ music, pictures: !music });
    if (!music) replace("#/");
    complain(error);
  });
}

const checkPlaying = () => Promise.all(playing.peek().map(check));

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
  const isShared = ({ home }: Item) =>
    !homes.peek()?.some(({ id, owner }) => id === home && !owner);
  if (!document.hidden) await Promise.all(playing.peek().filter(isShared).map(check));
}

export function watchAccess(): void {
  const kind = computed(() => (signedIn()?.login ? "login" : signedIn()?.role));
  effect(() => {
    if (kind.value === "login") return watchLogin();
    return kind.value === "gateway" ? whilePlaying(checkShare, shareCheckMs) : undefined;
  });
}
