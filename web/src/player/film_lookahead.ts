// What a film's page asks for in advance, so that a tap on Play waits only for the first segment.

import type Hls from "hls.js";
import type { HlsConfig, LoaderCallbacks, LoaderConfiguration, LoaderContext } from "hls.js";
import { fetchMedia, filmUrl, send } from "../requests/client";
import { routed } from "../requests/wifi";
import type { PlaybackPlan, PlaybackRequest } from "../api/types";
import { route } from "../state/router";

export const freshMs = 5 * 60_000;

export interface PlanQuestion {
  path: string;
  request: PlaybackRequest;
}

let ahead: { key: string; at: number; plan: Promise<PlaybackPlan> } | undefined;
/** By their URL. Each is used once. */
const playlists = new Map<string, string>();

const ask = ({ path, request }: PlanQuestion) => send<PlaybackPlan>("POST", path, request);

async function keepPlaylist(url: string): Promise<string> {
  const answer = await fetchMedia(url);
  const text = answer.ok ? await answer.text() : "";
  if (text) playlists.set(routed(url), text);
  return text;
}

/** The home starts no conversion for a plan or a playlist. Returns what forgets them. */
export function lookAhead(question: PlanQuestion): () => void {
  const mine = (ahead = { key: JSON.stringify(question), at: Date.now(), plan: ask(question) });
  playlists.clear();
  mine.plan
    .then(async (plan) => {
      const master = new URL(filmUrl(plan), location.href).href;
      const best = plan.hls && /^[^#\n].*/m.exec(await keepPlaylist(master));
      if (best) await keepPlaylist(new URL(best[0], master).href);
    })
    .catch(() => {});
  // The player asks a moment after the page has gone.
  return () => {
    if (ahead === mine && route.peek().parts[0] !== "watch") ahead = undefined;
  };
}

export function askPlan(question: PlanQuestion): Promise<PlaybackPlan> {
  const { key, at = 0, plan } = ahead ?? {};
  ahead = undefined;
  if (plan && key === JSON.stringify(question) && Date.now() - at < freshMs)
    return plan.catch(() => ask(question));
  playlists.clear();
  return ask(question);
}

/** A loader for hls.js that takes the playlists from here if it can. */
export function playlistLoader(Library: typeof Hls) {
  return class extends Library.DefaultConfig.loader {
    override load(
      context: LoaderContext,
      config: LoaderConfiguration,
      callbacks: LoaderCallbacks<LoaderContext>,
    ) {
      const url = new URL(context.url, location.href).href;
      const data = playlists.get(url);
      if (!playlists.delete(url)) return super.load(context, config, callbacks);
      this.context = context;
      // Destroying a loader takes its context away.
      setTimeout(
        () => this.context && callbacks.onSuccess({ url, data }, this.stats, context, null),
      );
    }
  } as HlsConfig["pLoader"];
}
