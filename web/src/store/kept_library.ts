// Answers the library's questions from what is kept, while the home cannot.

import { computed, signal } from "@preact/signals";
import type { Item } from "../api/types";
import { indexLeftAt } from "../play_rules/chapters";
import type { search } from "../text/search";
import { copyOf } from "./copies";
import { recalled, remembered } from "./database";
import { keeps, keptChildren, keptFiles, keptItems, withMarks } from "./keeps";

export interface Question {
  home: string;
  view?: string;
  parent?: string;
  words?: string;
}

let find: typeof search | undefined;

/** The search page brings the code that searches, which keeps it out of the first load. */
export const connectSearch = (given: typeof search): void => void (find = given);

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
  series: ({ collection }) => collection === "series",
  episodes: ({ role }) => role === "episode",
  clips: ({ role }) => role === "clip",
  favourites: ({ favouriteAt }) => favouriteAt,
  rated: ({ rating }) => rating,
  "most-played": (item) => isAudio(item) && item.playCount,
  resume: ({ positionMs }) => positionMs,
  continue: ({ positionMs }) => positionMs,
};

const byLastPlay = (one: Item, other: Item) =>
  Date.parse(other.playedAt ?? "1970") - Date.parse(one.playedAt ?? "1970");

/** The episode that was watched last, and as at the home the one after it. */
function progressIn(episodes: Item[]): { last?: Item; next?: Item } {
  const regular = episodes.map(withMarks).filter(({ season }) => season !== 0);
  const watched = regular.filter(({ playCount }) => playCount);
  const [last] = watched.reverse().sort(byLastPlay);
  // An episode that was ticked on this device has no time yet.
  const later = last ? regular.slice(regular.indexOf(last) + 1) : [];
  return { last, next: later.find(({ playCount, playedAt }) => !playCount || playedAt) };
}

function shown(item: Item): Item {
  if (!item.episodeCount) return withMarks(item);
  const unwatched = filesHere(item).filter((episode) => !withMarks(episode).playCount);
  const first = unwatched.find(({ season }) => season !== 0) ?? unwatched[0];
  const { next = first } = progressIn(filesHere(item));
  return { ...withMarks(item), unwatchedCount: unwatched.length, nextId: next?.id };
}

/** Where no watched episode of a series is kept, the home's last list says what is next. */
function nextUp(home: string): Item[] {
  const episodes = [...keptItems.peek().values()]
    .filter((item) => item.role === "episode" && item.home === home)
    .sort((a, b) => (a.season ?? 0) - (b.season ?? 0) || (a.episode ?? 0) - (b.episode ?? 0));
  const listed = (remembered.get(JSON.stringify({ home, view: "next-up" })) ?? []) as Item[];
  return [...new Set(episodes.map(({ seriesId }) => seriesId ?? ""))]
    .filter((series) => !keptItems.peek().get(series)?.hiddenFromNextUp)
    .map((series) => episodes.filter(({ seriesId }) => seriesId === series))
    .flatMap((own) => {
      const { last, next } = progressIn(own);
      const due = last ? next : own.find(({ id }) => listed.some((one) => one.id === id));
      return due ? { due, last: last ?? due } : [];
    })
    .sort((one, other) => byLastPlay(one.last, other.last))
    .map(({ due }) => withMarks(due));
}

/** The role of the groups that each of these views lists. */
const groupViews: Record<string, string> = {
  "album-artists": "albumartist",
  artists: "artist",
  composers: "composer",
  genres: "genre",
};

/** Songs name their genres without an id, so keeping/main.ts stores the home's list of them. */
export const genres = signal<Item[]>([]);
void recalled.then(() => (genres.value = (remembered.get("genres") ?? []) as Item[]));

export const genreNames = ({ genre }: Item): string[] => genre?.toLowerCase().split(", ") ?? [];

/** The albums, artists and genres of the kept songs and the series of the kept seasons. */
const groups = computed(() => {
  const found = new Map<string, { item: Item; roles: Set<string>; works: Set<Item> }>();
  const add = (item: Item, role: string, work: Item) => {
    const group = found.get(item.id) ?? { item: { ...item }, roles: new Set(), works: new Set() };
    group.roles.add(role);
    group.item.childCount = group.works.add(work).size;
    found.set(item.id, group);
    return group.item;
  };
  const genreNamed = new Map(genres.value.map((one) => [one.home + one.title.toLowerCase(), one]));
  const songs = [...keptItems.value.values()]
    .filter((item) => isAudio(item) && !item.audiobook && !item.missing)
    .sort((a, b) => (a.disc ?? 1) - (b.disc ?? 1) || (a.track ?? 0) - (b.track ?? 0));
  for (const song of songs) {
    const { home, albumId = "", albumArtist, year, genre } = song;
    const group = (collection: Item["collection"], id: string, title = ""): Item => ({
      ...{ home, id, title, collection },
      kind: "container",
    });
    const album = { ...group("album", albumId, song.albumTitle ?? song.album), year, genre };
    const work =
      keptItems.value.get(albumId) ??
      (albumId ? add({ ...album, artist: albumArtist ?? song.artist }, "album", song) : song);
    for (const { id, name, role } of song.artists ?? [])
      if (id) add(group("artist", id, name), role, work);
    for (const named of genreNames(song).flatMap((name) => genreNamed.get(home + name) ?? []))
      add(named, "genre", work);
  }
  for (const season of keptItems.value.values()) {
    const { home, collection, seriesId: id, series: title = "", episodeCount = 0 } = season;
    if (collection !== "season" || !id || keptItems.value.has(id)) continue;
    const series = add(
      { home, id, title, kind: "container", collection: "series" },
      "series",
      season,
    );
    series.episodeCount = (series.episodeCount ?? 0) + episodeCount;
  }
  return found;
});

/** Like `keptFiles`, but also for an album, an artist or a genre of which some songs are kept. */
export function filesHere(item: Item): Item[] {
  const group = item.kind === "container" && !keptChildren(item.id) && groups.value.get(item.id);
  return group ? [...group.works].flatMap(filesHere) : keptFiles(item);
}

export function keptItem(id: string): Item | undefined {
  const item = keptItems.peek().get(id) ?? (id ? groups.peek().get(id)?.item : undefined);
  return item && shown(item);
}

/** The view "kept", and the root folder, list what the person has chosen. */
export function keptList({ home, view, parent, words }: Question): Item[] | undefined {
  if (parent) {
    const entries = keptChildren(parent) ?? groups.peek().get(parent)?.works;
    return entries && [...entries].map(shown);
  }
  if (view === "queue" || view === "mix") return undefined;
  if (view === "next-up") return nextUp(home);
  const isChosen = !words && (!view || view === "kept");
  const role = groupViews[view ?? ""];
  const isListed = isChosen || !view || role ? () => true : views[view];
  if (!isListed) return [];
  const groupRole = role ?? (view === "series" ? view : "album");
  const grouped = [...groups.peek().values()].filter(({ roles }) => roles.has(groupRole));
  const roots = (isChosen ? keeps.peek() : grouped).map(({ item }) => item);
  const all = isChosen || role ? roots : [...keptItems.peek().values(), ...roots];
  // As at the home, only a search finds audiobooks among the music.
  const isMusic =
    !words && ["albums", "recent-albums", "tracks", "most-played"].includes(view ?? "");
  const found = all
    .filter((item) => isListed(withMarks(item)))
    .filter((item) => item.home === home && !item.missing && !(isMusic && item.audiobook))
    .map(shown);
  if (/^(continue|resume)$/.test(view ?? "")) return found.sort(byLastPlay);
  if (view === "rated") return found.sort((one, other) => (other.rating ?? 0) - (one.rating ?? 0));
  if (view === "most-played")
    return found.sort((one, other) => (other.playCount ?? 0) - (one.playCount ?? 0));
  if (!isChosen) found.sort((one, other) => one.title.localeCompare(other.title));
  return words ? find?.(words, found, [...keptItems.peek().values()]) : found;
}

/** Follows media/play_rule.cpp: a book goes on where it was left, and a series at its next episode. */
function startIn(root: Item | undefined, files: Item[]): number {
  const next = files.findIndex(({ id }) => id === root?.nextId);
  return root?.audiobook ? indexLeftAt(files) : Math.max(0, next);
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
