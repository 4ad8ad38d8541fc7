// Answers the library's questions from what is kept, while the home cannot.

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

export function keptItem(id: string): Item | undefined {
  const item = keptItems.peek().get(id);
  return item && shown(item);
}

/** The view "kept", and the root folder, list what the person has chosen. */
export function keptList({ home, view, parent, words }: Question): Item[] | undefined {
  if (parent) return keptChildren(parent)?.map(shown);
  if (view === "queue" || view === "mix") return undefined;
  const isChosen = !words && (!view || view === "kept");
  const all = isChosen ? keeps.peek().map(({ item }) => item) : [...keptItems.peek().values()];
  const wanted = folded(words ?? "").split(/\s+/);
  const fits = (item: Item) => {
    const text = folded([item.title, item.artist, item.album, item.series].join(" "));
    return wanted.every((word) => text.includes(word));
  };
  // As at the home, only a search finds audiobooks among the music.
  const isMusic = !words && ["albums", "recent-albums", "tracks"].includes(view ?? "");
  const found = all
    .filter((item) => item.home === home && !item.missing && !(isMusic && item.audiobook))
    .map(shown)
    .filter((item) => (isChosen || !view || views[view]?.(item)) && (!words || fits(item)));
  if (view === "resume" || view === "history") return found.sort(byLastPlay);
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
    .flatMap(keptFiles)
    .filter((file) => (!kind || file.kind === kind) && copyOf(file))
    .map(withMarks);
  const first = from ?? (book && asked?.id);
  const index = first ? items.findIndex(({ id }) => id === first) : startIn(root, items);
  if (!items[index]) return undefined;
  return limit === 1 ? { items: [items[index]], index: 0 } : { items, index };
}
