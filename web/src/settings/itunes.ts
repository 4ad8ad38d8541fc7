// The Library.xml of iTunes and Apple Music as a file of personal data. It may have 100 MB, so it
// is read tag by tag, and not as a document. nodes/common/import does the same for the command.

/* eslint-disable hearth/texts -- The keys of Library.xml look like texts. */

import type { ImportedFile, ImportedItem, ImportedPlaylist } from "../api/types";
import { t } from "../words/words";

type Values = Record<string, string | undefined>;

const entriesMax = 10_000;
const playlistsMax = 1000;
const named: Values = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

function unescaped(text: string): string {
  return text.replace(/&(#x?)?(\w{1,7});/g, (all, base: string | undefined, name: string) => {
    const code = base ? parseInt(name, base === "#" ? 10 : 16) : NaN;
    return code > 0 && code <= 0x10ffff ? String.fromCodePoint(code) : (named[name] ?? all);
  });
}

const numberOf = (text?: string) => Math.max(parseInt(text ?? ""), 0) || undefined;
const isSet = (values: Values, ...keys: string[]) => keys.some((key) => values[key] === "true");

/** iTunes counts 20 for a star, and derives ratings between an album and its tracks. */
function starsOf(track: Values, key: string): number | undefined {
  if (isSet(track, `${key} Computed`)) return undefined;
  return Math.min(Math.round((numberOf(track[key]) ?? 0) / 20), 5) || undefined;
}

function itemOf(track: Values): ImportedItem {
  return {
    kind: isSet(track, "Has Video") ? "video" : undefined,
    title: track.Name,
    artist: track.Artist,
    album: track.Album,
    path: track.Location,
    disc: numberOf(track["Disc Number"]),
    track: numberOf(track["Track Number"]),
    durationMs: numberOf(track["Total Time"]),
    size: numberOf(track.Size),
  };
}

/** The track's marks and its album's. "Play Date" is local time, and a date may lack a count. */
function marksOf(track: Values): ImportedItem[] {
  const playedAt = track["Play Date UTC"];
  const artist = isSet(track, "Compilation") ? "Various Artists" : track.Artist;
  const marks: ImportedItem[] = [
    {
      ...itemOf(track),
      playCount: numberOf(track["Play Count"]) ?? (playedAt ? 1 : undefined),
      playedAt,
      rating: starsOf(track, "Rating"),
      favourite: isSet(track, "Loved", "Favorited") || undefined,
    },
    {
      collection: "album",
      title: track.Album,
      artist: track["Album Artist"] ?? artist,
      rating: starsOf(track, "Album Rating"),
      favourite: isSet(track, "Album Loved", "Album Favorited") || undefined,
    },
  ];
  return marks.filter(
    (one) => (one.title ?? one.path) && (one.playCount ?? one.rating ?? one.favourite),
  );
}

/** Calls `take` with each track and playlist. They are at depth 3, and a list's entries at 5. */
function walk(text: string, take: (section: string, values: Values, ids: string[]) => void): void {
  let [depth, section, key, hasTracks, isWhole] = [0, "", "", false, false];
  let values: Values = {};
  let ids: string[] = [];
  const tags = /<([^<>]*)>([^<]*)/g;
  for (let found = tags.exec(text); found; found = tags.exec(text)) {
    const [, tag = "", content = ""] = found;
    if (tag === "dict" || tag === "array") depth += 1;
    else if (tag === "/dict" || tag === "/array") {
      if (depth-- !== 3) continue;
      take(section, values, ids);
      [values, ids] = [{}, []];
    } else if (tag === "key") {
      key = content;
      if (depth === 1) section = key;
      hasTracks ||= section === "Tracks";
    } else if (tag.startsWith("/")) isWhole = tag === "/plist" && depth === 0;
    else if (depth === 5 && key === "Track ID") ids.push(content);
    else if (depth === 3 && !tag.startsWith("!"))
      values[key] = tag.endsWith("/")
        ? /^(true|false)/.exec(tag)?.[0]
        : unescaped(content) || undefined;
  }
  if (!hasTracks)
    throw new Error(
      t("This is no library of iTunes or Music. Choose File, Library, Export Library."),
    );
  if (!isWhole) throw new Error(t("This library is cut off. Export it again."));
}

/** At most 240 bytes without control characters, which leaves room for a number. */
function nameOf(text = ""): string {
  const bytes = new TextEncoder().encode(text.replace(/[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu, "?"));
  const name = new TextDecoder().decode(bytes.slice(0, 240), { stream: true }).trim();
  return name || "Playlist";
}

export function readItunesLibrary(text: string): ImportedFile {
  const tracks = new Map<string | undefined, ImportedItem>();
  const marks: ImportedItem[] = [];
  const albums = new Set<string>();
  const lists: [Values, string[]][] = [];
  walk(text, (section, values, ids) => {
    if (
      section === "Tracks" &&
      values["Track Type"] !== "URL" &&
      (values.Name ?? values.Location)
    ) {
      tracks.set(values["Track ID"], itemOf(values));
      for (const mark of marksOf(values)) {
        if (mark.collection && albums.size === albums.add(JSON.stringify(mark)).size) continue;
        marks.push(mark);
      }
    }
    const isBuiltIn = isSet(values, "Master", "Folder") || values["Distinguished Kind"];
    if (section === "Playlists" && !isBuiltIn && values.Visible !== "false")
      lists.push([values, ids]);
    if (lists.length > playlistsMax)
      throw new Error(t("This library has more than 1,000 playlists. Delete some."));
  });
  const playlists: ImportedPlaylist[] = [];
  const uses = new Map<string, number>();
  for (const [values, ids] of lists) {
    const items = ids.flatMap((id) => tracks.get(id) ?? []);
    const name = nameOf(values.Name);
    do {
      const number = (uses.get(name) ?? 0) + 1;
      uses.set(name, number);
      playlists.push({
        name: number > 1 ? `${name} (${number})` : name,
        comment: values.Description?.slice(0, 1300),
        items: items.splice(0, entriesMax),
      });
    } while (items.length > 0);
  }
  return { playlists, marks };
}
