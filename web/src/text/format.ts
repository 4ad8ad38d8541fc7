import type { Home, Item } from "../api/types";

export function clock(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds));
  const two = (number: number) => `0${number}`.slice(-2); // TVs lack padStart.
  const [hours, minutes] = [Math.floor(whole / 3600), Math.floor(whole / 60) % 60];
  return `${hours ? `${hours}:${two(minutes)}` : minutes}:${two(whole % 60)}`;
}

export function length(ms: number | undefined): string {
  if (!ms) return "";
  const minutes = Math.round(ms / 60_000);
  if (ms < 60_000) return `${Math.ceil(ms / 1000)} s`;
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

export function count(number: number, noun: string): string {
  return `${number.toLocaleString()} ${noun}${number === 1 ? "" : "s"}`;
}

export function bytes(number: number): string {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(number, 1)) / 3));
  const value = (number / 1000 ** power).toLocaleString(undefined, { maximumFractionDigits: 1 });
  return `${value} ${["B", "kB", "MB", "GB", "TB"][power]}`;
}

export function when(time: string): string {
  return new Date(time).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
}

/** The time on the camera's clock, wherever the picture is looked at. */
export function takenAt(item: Item): string {
  if (!item.takenAt) return "";
  const local = new Date(Date.parse(item.takenAt) + (item.takenOffsetMinutes ?? 0) * 60_000);
  return local.toLocaleString(undefined, {
    dateStyle: "long",
    timeStyle: "short",
    timeZone: "UTC",
  });
}

/** "2024-07" as "July 2024". */
export function monthName(title: string, locale?: string): string {
  const date = new Date(`${title}-01T00:00:00Z`);
  if (Number.isNaN(date.getTime())) return title;
  return date.toLocaleDateString(locale, { month: "long", year: "numeric", timeZone: "UTC" });
}

/** Whether each word begins the month's name, in English or the browser's language, or is its year. */
export function namesMonth(words: string, month: string): boolean {
  const split = (text: string) =>
    text
      .normalize("NFD")
      .replace(/\p{M}/gu, "")
      .toLowerCase()
      .match(/\p{L}+|\d+/gu) ?? [];
  const own = split(`${monthName(month)} ${monthName(month, "en")} ${month}`);
  const fits = (word: string) =>
    own.some((one) =>
      /\d/.test(word) ? +one === +word : one === word || (word.length > 2 && one.startsWith(word)),
    );
  const typed = split(words);
  return typed.every(fits) && typed.some((word) => word.length > 2);
}

/** The API joins the values of a tag with "; ". */
export const listed = (values?: string) => values?.replace(/; /g, ", ");

export function facts(...parts: (string | number | false | undefined)[]): string {
  return parts.filter(Boolean).join(" · ");
}

export function homeName(home: Home | undefined): string {
  const name = home?.name || "A home";
  return home?.owner ? `${name} of ${home.owner.name || "another account"}` : name;
}

/** Such as "S1 E2", or nothing for what is no episode. */
export function episodeNumber({ season, episode, lastEpisode }: Item): string {
  if (!episode) return "";
  const numbers = lastEpisode ? `${episode}–${lastEpisode}` : episode;
  return season ? `S${season} E${numbers}` : `Special ${numbers}`;
}

function aboutVideo(item: Item): string {
  const time = length(item.durationMs);
  if (item.role === "episode") return facts(episodeNumber(item), item.series);
  if (item.role === "extra") return facts("Extra", time);
  if (item.role === "clip" || item.role === "motion") return facts("Clip", time);
  const versions = !item.cardId && item.versions && count(item.versions.length, "version");
  return facts(item.year ?? "Film", versions || item.edition, time);
}

/** The line below an item's title. */
export function about(item: Item): string {
  if (item.missing) return facts("Missing", item.artist, item.album);
  if (item.available === false) return "Drive not connected";
  if (item.kind === "audio") return facts(item.artist, item.album ?? item.albumTitle);
  if (item.kind === "image") return facts("Photo", item.width && `${item.width} × ${item.height}`);
  if (item.kind === "video") return aboutVideo(item);
  const children = item.childCount ?? 0;
  switch (item.collection) {
    case "album":
      return facts(item.audiobook && "Audiobook", item.artist, item.year);
    case "artist":
    case "genre":
      return count(children, "album");
    case "month":
      return count(children, "photo");
    case "series":
      return facts(item.year, count(item.episodeCount ?? 0, "episode"));
    case "season":
      return facts(item.series, count(item.episodeCount ?? 0, "episode"));
    case "playlist":
    case "playlistFile":
      return facts(
        item.collection === "playlistFile" && "File",
        item.sharedBy === undefined
          ? item.shared && "Family"
          : `From ${item.sharedBy || "the owner"}`,
        item.rules && "Smart",
        count(children, "track"),
        item.missingCount && `${item.missingCount} missing`,
        length(item.durationMs),
      );
    default:
      return facts("Folder", children && count(children, "item"));
  }
}
