import type { Home, Item } from "../api/types";
import { folded } from "./typed";
import { catalogue, homeWords, isolated, locale, plural, t } from "../words/words";

export function clock(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds));
  const two = (number: number) => `0${number}`.slice(-2); // TVs lack padStart.
  const [hours, minutes] = [Math.floor(whole / 3600), Math.floor(whole / 60) % 60];
  return `${hours ? `${hours}:${two(minutes)}` : minutes}:${two(whole % 60)}`;
}

export function length(ms: number | undefined): string {
  if (!ms) return "";
  const minutes = Math.round(ms / 60_000);
  if (ms < 60_000) return t("{seconds} s", { seconds: Math.ceil(ms / 1000) });
  if (minutes < 60) return t("{minutes} min", { minutes });
  return t("{hours} h {minutes} min", { hours: Math.floor(minutes / 60), minutes: minutes % 60 });
}

const counts = {
  album: (n: number) => plural(n, "{n} album", "{n} albums"),
  episode: (n: number) => plural(n, "{n} episode", "{n} episodes"),
  item: (n: number) => plural(n, "{n} item", "{n} items"),
  photo: (n: number) => plural(n, "{n} photo", "{n} photos"),
  track: (n: number) => plural(n, "{n} track", "{n} tracks"),
  version: (n: number) => plural(n, "{n} version", "{n} versions"),
};

/** A count that stands alone. A sentence needs a `plural` of its own. */
export const count = (n: number, noun: keyof typeof counts): string => counts[noun](n);

export function bytes(number: number): string {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(number, 1)) / 3));
  const unit = ["byte", "kilobyte", "megabyte", "gigabyte", "terabyte"][power];
  const style = { style: "unit", unit, maximumFractionDigits: 1 } as const;
  return power
    ? (number / 1000 ** power).toLocaleString(locale, style)
    : t("{number} B", { number });
}

export function when(time: string): string {
  return new Date(time).toLocaleString(locale, { dateStyle: "medium", timeStyle: "short" });
}

/** The time on the camera's clock, wherever the picture is looked at. */
export function takenAt(item: Item): string {
  if (!item.takenAt) return "";
  const local = new Date(Date.parse(item.takenAt) + (item.takenOffsetMinutes ?? 0) * 60_000);
  return local.toLocaleString(locale, {
    dateStyle: "long",
    timeStyle: "short",
    timeZone: "UTC",
  });
}

/** The day on the camera's clock. TVs lack `dateStyle`. */
export function dayOf({
  takenAt,
  takenOffsetMinutes = 0,
}: Pick<Item, "takenAt" | "takenOffsetMinutes">): string {
  if (!takenAt) return "";
  const local = new Date(Date.parse(takenAt) + takenOffsetMinutes * 60_000);
  const parts = { day: "numeric", month: "long", year: "numeric", timeZone: "UTC" } as const;
  return local.toLocaleDateString(locale, parts);
}

/** Of what has been begun. */
export function timeLeft({ positionMs = 0, durationMs = 0 }: Partial<Item>): string {
  const isBegun = positionMs > 0 && durationMs > positionMs;
  return isBegun ? t("{time} left", { time: length(durationMs - positionMs) }) : "";
}

/** "2024-07" as "July 2024". */
export function monthName(title: string, language = locale): string {
  const date = new Date(`${title}-01T00:00:00Z`);
  if (Number.isNaN(date.getTime())) return title;
  return date.toLocaleDateString(language, { month: "long", year: "numeric", timeZone: "UTC" });
}

/** Whether each word begins the month's name, in English or the app's language, or is its year. */
export function namesMonth(words: string, month: string): boolean {
  const split = (text: string) => folded(text).match(/\p{L}+|\d+/gu) ?? [];
  const own = split(`${monthName(month)} ${monthName(month, "en")} ${month}`);
  const fits = (word: string) =>
    own.some((one) =>
      /\d/.test(word) ? +one === +word : one === word || (word.length > 2 && one.startsWith(word)),
    );
  const typed = split(words);
  return typed.every(fits) && typed.some((word) => word.length > 2);
}

/** Translates the names that the home makes up. An album "Specials" or a playlist keeps its own. */
export function madeUp(name: string, kind = "artist"): string {
  const isMadeUp =
    /^(season (Season \d+|Specials)|episode Episode \d+|\w+ (Unknown a\w+|Various Artists))$/;
  return kind !== "playlist" && isMadeUp.test(`${kind} ${name}`) ? homeWords(name) : name;
}

/** The home names its views in English, and all but one as the app does. */
export function shownTitle({ title, collection }: Pick<Item, "title" | "collection">): string {
  if (collection !== "view") return title;
  return title === "Rated" ? t("Best rated") : (catalogue?.translate(title) ?? title);
}

/** The API joins the values of a tag with "; ". */
export const listed = (values?: string) => values?.replace(/; /g, ", ");

export function facts(...parts: (string | number | false | undefined)[]): string {
  // Facts within facts have no direction of their own, and would run left to right if isolated.
  const apart = (part: string) => (part[0] === "\u2068" ? part : isolated(part));
  return parts.filter(Boolean).map(String).map(apart).join(" · ");
}

/** Of what the view "continue" lists: whether it is no film, episode or book. */
export const isMusic = ({ kind, audiobook }: Item): boolean => kind !== "video" && !audiobook;

export function homeName(home: Home | undefined): string {
  const name = home?.name || "A home";
  return home?.owner
    ? t("{home} of {owner}", { home: name, owner: home.owner.name || t("another account") })
    : name;
}

/** Such as "S1 E2", or nothing for what is no episode. */
export function episodeNumber({ season, episode, lastEpisode }: Partial<Item>): string {
  if (!episode) return "";
  const numbers = lastEpisode ? `${episode}–${lastEpisode}` : `${episode}`;
  return season
    ? t("S{season} E{episode}", { season: `${season}`, episode: numbers })
    : t("Special {episode}", { episode: numbers });
}

function aboutVideo(item: Item): string {
  const time = length(item.durationMs);
  if (item.role === "episode") return facts(episodeNumber(item), item.series);
  if (item.role === "extra") return facts(t("Extra"), time);
  if (item.role === "clip" || item.role === "motion") return facts(t("Clip"), time);
  const versions = !item.cardId && item.versions && count(item.versions.length, "version");
  return facts(item.year ?? t("Film"), versions || item.edition, time);
}

/** The series of an audiobook, with its number in that. */
export const seriesOf = ({ tags: { series, seriespart } = {} }: Item): string | undefined =>
  series && seriespart ? `${series} #${seriespart}` : series;

/** The line below an item's title. */
export function about(item: Item): string {
  if (item.missing) return facts(t("Missing"), item.artist, item.album);
  if (item.available === false) return t("Drive not connected");
  if (item.kind === "audio") return facts(item.artist, item.album ?? item.albumTitle);
  if (item.kind === "image")
    return dayOf(item) || facts(t("Photo"), item.width && `${item.width} × ${item.height}`);
  if (item.kind === "video") return aboutVideo(item);
  const children = item.childCount ?? 0;
  switch (item.collection) {
    case "album":
      return facts(item.audiobook && (seriesOf(item) ?? t("Audiobook")), item.artist, item.year);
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
        item.collection === "playlistFile" && t("File"),
        item.sharedBy === undefined
          ? item.shared && t("Family")
          : item.sharedBy
            ? t("From {person}", { person: item.sharedBy })
            : t("From the owner"),
        item.rules && (item.problem ? t("Check its rules") : t("Smart")),
        count(children, item.photoAlbum ? "photo" : "track"),
        item.missingCount && plural(item.missingCount, "{n} missing", "{n} missing"),
        !item.photoAlbum && length(item.durationMs),
      );
    default:
      return facts(t("Folder"), children && count(children, "item"));
  }
}
