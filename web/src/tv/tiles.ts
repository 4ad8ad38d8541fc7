// How an item looks in the library of the household's TV. All text from the home is set as text.

import type { Item } from "../api/types";
import {
  about,
  clock,
  dayOf,
  episodeNumber,
  facts,
  length,
  listed,
  madeUp,
  monthName,
  timeLeft,
} from "../text/format";
import { make, type Cell } from "./rows";

export const columns = { poster: 7, square: 6, wide: 5, song: 1 };
export type Shape = keyof typeof columns;

const isShow = ({ collection }: Item) => collection === "series" || collection === "season";

export function shapeOf(items: Item[]): Shape {
  if (items.every(({ kind }) => kind === "audio")) return "song";
  if (items.every((item) => item.role === "film" || isShow(item))) return "poster";
  return items.every(({ collection = "month" }) => collection !== "month") ? "square" : "wide";
}

/** A camera's names for its files say nothing, so photos and clips go by their day. */
export function titleOf(item: Item): string {
  const { collection, role, title, takenAt } = item;
  if (collection === "month") return monthName(title);
  if (!takenAt || role === "film" || !/\d{4}/.test(title) || /\s/.test(title))
    return madeUp(title, collection ?? role);
  return dayOf(item);
}

export function factsOf(item: Item): string {
  const { kind, role, durationMs } = item;
  if (kind === "image" && titleOf(item) !== item.title) return item.title;
  return facts(
    about(Object.assign({}, item, { artist: item.artist && madeUp(item.artist) })),
    role === "episode" && length(durationMs),
    kind === "video" && item.genre,
    item.ageRating,
    timeLeft(item),
  ).replace(/; /g, ", ");
}

export const sized = (url: string | undefined, pixels: number): string =>
  url ? `${url}?size=${pixels}` : "";

function markOf(item: Item): string {
  if (isShow(item)) return `${item.unwatchedCount || "✓"}`;
  if (item.role === "clip") return clock((item.durationMs ?? 0) / 1000);
  return item.kind === "video" && item.playCount && !item.positionMs ? "✓" : "";
}

function song(item: Item, isInAlbum: boolean): HTMLElement {
  const element = make("button", "song");
  make("span", "time", timeLeft(item) || clock((item.durationMs ?? 0) / 1000), element);
  const number = isInAlbum && item.track ? `${item.track}.  ` : "";
  make("span", "name", number + facts(item.title, !isInAlbum && listed(item.artist)), element);
  return element;
}

export function tile(
  item: Item,
  shape: Shape,
  isInAlbum: boolean,
): Pick<Cell, "element" | "onNear"> {
  if (shape === "song") return { element: song(item, isInAlbum) };
  const element = make("button", shape);
  const frame = make("span", "picture", Array.from(titleOf(item))[0], element);
  frame.setAttribute("aria-hidden", "true");
  const picture = make("img", "", "", frame) as HTMLImageElement;
  if (markOf(item)) make("span", "mark", markOf(item), frame);
  if (item.positionMs && item.durationMs) {
    make("span", "done", "", frame).style.width = `${(100 * item.positionMs) / item.durationMs}%`;
  }
  make("span", "name", facts(episodeNumber(item), titleOf(item)), element);
  const { posterUrl, thumbnailUrl, backdropUrl } = item;
  const wideUrl = item.role === "film" ? backdropUrl : undefined;
  const url = (shape === "poster" ? posterUrl : wideUrl) ?? thumbnailUrl;
  if (shape === "wide" && item.kind === "audio") picture.style.objectFit = "contain";
  picture.alt = "";
  picture.hidden = true;
  picture.onload = () => (picture.hidden = false);
  const onNear = (isNear: boolean) => {
    if (isNear && url && !picture.src) picture.src = sized(url, shape === "poster" ? 480 : 320);
    if (isNear) return;
    picture.hidden = true;
    picture.removeAttribute("src");
  };
  return { element, onNear };
}
