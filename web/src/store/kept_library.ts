// Answers the library's questions from what is kept, while the home cannot.

import { computed } from "@preact/signals";
import type { Item } from "../api/types";
import { copyOf } from "./copies";
import { keeps, keptChildren, keptFiles, keptItems, withMarks } from "./keeps";

export interface Question {
  home: string;
  view?: string;
  parent?: string;
  words?: string;
}

const isAlbum = ({ collection }: Item) => collection === "album";
const isAudio = ({ kind }: Item) => kind === "audio";

/** The home's views that have a meaning here. All others are empty. */
const views: Record<string, (item: Item) => unknown> = {
  albums: isAlbum,
  "recent-albums": isAlbum,
  audiobooks: (item) => isAlbum(item) && item.audiobook,
  tracks: isAudio,
  playlists: ({ collection }) => collection?.startsWith("playlist"),
  films: ({ role }) => role === "film",
  series: ({ collection }) => collection === "series" || collection === "season",
  episodes: ({ role }) => role === "episode",
  clips: ({ role }) => role === "clip",
  favourites: ({ favouriteAt }) => favouriteAt,
  rated: ({ rating }) => rating,
  history: (item) => isAudio(item) && item.playedAt,
  "most-played": (item) => isAudio(item) && item.playCount,
  resume: ({ positionMs }) => positionMs,
};

const byLastPlay = (one: Item, other: Item) =>
  Date.parse(other.playedAt ?? "1970") - Date.parse(one.playedAt ?? "1970");

const folded = (text: string) => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();

function shown(item: Item): Item {
  if (!item.episodeCount) return withMarks(item);
  const unwatched = keptFiles(item).filter((episode) => !withMarks(episode).playCount);
  const next = unwatched.find(({ season }) => season !== 0) ?? unwatched[0];
  return { ...withMarks(item), unwatchedCount: unwatched.length, nextId: next?.id };
}

/** The role of the artists that each of these views lists. */
const artistViews: Record<string, string> = {
  "album-artists": "albumartist",
  artists: "artist",
  composers: "composer",
};

/** The artists of the kept songs, each with their kept albums and their other kept songs. */
const artists = computed(() => {
  const found = new Map<string, { item: Item; roles: Set<string>; works: Set<Item> }>();
  for (const song of keptItems.value.values()) {
    for (const { id, name, role } of (isAudio(song) && !song.audiobook && song.artists) || []) {
      if (!id) continue;
      const item: Item = {
        home: song.home,
        id,
        title: name,
        kind: "container",
        collection: "artist",
      };
      const artist = found.get(id) ?? { item, roles: new Set(), works: new Set() };
      artist.roles.add(role);
      artist.works.add(keptItems.value.get(song.albumId ?? "") ?? song);
      found.set(id, artist);
    }
  }
  return found;
});

/** Like `keptFiles`, but also for an artist of whom only some songs are kept. */
export function filesHere(item: Item): Item[] {
  const artist =
    item.collection === "artist" && !keptChildren(item.id) && artists.value.get(item.id);
  return artist ? [...artist.works].flatMap(keptFiles) : keptFiles(item);
}

export function keptItem(id: string): Item | undefined {
  const item = keptItems.peek().get(id) ?? (id ? artists.peek().get(id)?.item : undefined);
  return item && shown(item);
}

/** The view "kept", and the root folder, list what the person has chosen. */
export function keptList({ home, view, parent, words }: Question): Item[] | undefined {
  if (parent) {
    const entries = keptChildren(parent) ?? artists.peek().get(parent)?.works;
    return entries && [...entries].map(shown);
  }
  if (view === "queue" || view === "mix") return undefined;
  const isChosen = !words && (!view || view === "kept");
  const role = artistViews[view ?? ""];
  const isListed = isChosen || !view || role ? () => true : views[view];
  if (!isListed) return [];
  const roots = role
    ? [...artists.peek().values()].filter(({ roles }) => roles.has(role))
    : keeps.peek();
  const all = isChosen || role ? roots.map(({ item }) => item) : [...keptItems.peek().values()];
  const wanted = folded(words ?? "").split(/\s+/);
  const fits = (item: Item) => {
    const text = folded([item.title, item.artist, item.album, item.series].join(" "));
    return wanted.every((word) => text.includes(word));
  };
  // As at the home, only a search finds audiobooks among the music.
  const isMusic =
    !words && ["albums", "recent-albums", "tracks", "history", "most-played"].includes(view ?? "");
  const found = all
    .filter((item) => isListed(withMarks(item)))
    .filter((item) => item.home === home && !item.missing && !(isMusic && item.audiobook))
    .filter((item) => !words || fits(item))
    .map(shown);
  if (view === "resume" || view === "history") return found.sort(byLastPlay);
  if (view === "most-played")
    return found.sort((one, other) => (other.playCount ?? 0) - (one.playCount ?? 0));
  return isChosen ? found : found.sort((one, other) => one.title.localeCompare(other.title));
}

/** Follows media/play_rule.cpp: a book goes on where it was left, and a series at its next episode. */
function startIn(root: Item | undefined, files: Item[]): number {
  if (!root?.audiobook)
    return Math.max(
      0,
      files.findIndex(({ id }) => id === root?.nextId),
    );
  const [last] = [...files].sort(byLastPlay);
  const wasFinished = !!last?.playedAt && !last.positionMs;
  return last ? (files.indexOf(last) + (wasFinished ? 1 : 0)) % files.length : 0;
}

export function keptQueue(
  question: Question,
  { kind, from, limit }: Record<string, unknown>,
): { items: Item[]; index: number } | undefined {
  const asked = keptItem(question.parent ?? "");
  const book = asked?.audiobook && isAudio(asked) ? keptItem(asked.albumId ?? "") : undefined;
  const root = book ?? asked;
  const items = (root ? [root] : (keptList(question) ?? []))
    .flatMap(filesHere)
    .filter((file) => (!kind || file.kind === kind) && copyOf(file))
    .map(withMarks);
  const first = from ?? (book && asked?.id);
  const index = first ? items.findIndex(({ id }) => id === first) : startIn(root, items);
  if (!items[index]) return undefined;
  return limit === 1 ? { items: [items[index]], index: 0 } : { items, index };
}
