// The home's history as rows, one for each work and sitting, for the app and the household's TV.

import type { HistoryEntry } from "../api/types";
import { clock, count, episodeNumber, facts, shownTitle } from "./format";
import { locale, t } from "../words/words";

/** A longer rest, or another day, begins a new sitting. It outlasts all but the longest films. */
const restMs = 4 * 3_600_000;

export interface Sitting {
  /** The id of the film, series, book, album, playlist or other item that the row plays. */
  work: string;
  title: string;
  day: string;
  /** The latest first. */
  entries: [HistoryEntry, ...HistoryEntry[]];
  /** Whether the work has a later sitting. */
  isOvertaken: boolean;
}

/** With `undoes`, all that the entry has overwritten is put back. Otherwise only its place is. */
export interface WayBack {
  text: string;
  entry: HistoryEntry;
  undoes: boolean;
}

function workOf({ kind, item, list }: HistoryEntry): [id: string, title: string] {
  if (item.seriesId) return [item.seriesId, item.series ?? item.title];
  if (item.audiobook && item.albumId) return [item.albumId, item.album ?? item.title];
  const work = (kind === "queue" && item.kind !== "video" && list) || item;
  const title = shownTitle(work);
  // A mix or a choice of songs was started from no list.
  const isMix = kind === "queue" && work.kind === "audio" && !work.audiobook;
  return [work.cardId ?? work.id, isMix ? t("Music starting with “{title}”", { title }) : title];
}

function dayName(time: string): string {
  const [date, today, yesterday] = [new Date(time), new Date(), new Date()];
  yesterday.setDate(today.getDate() - 1);
  if (date.toDateString() === today.toDateString()) return t("Today");
  if (date.toDateString() === yesterday.toDateString()) return t("Yesterday");
  const year = date.getFullYear() === today.getFullYear() ? undefined : "numeric";
  return date.toLocaleDateString(locale, { weekday: "long", day: "numeric", month: "long", year });
}

export function sittingsOf(entries: HistoryEntry[]): Sitting[] {
  const sittings: Sitting[] = [];
  const earliest = new Map<string, [Sitting, number]>();
  // A change that was made offline arrives late.
  const order = ({ at }: HistoryEntry) => Date.parse(at);
  const isLater = (a: HistoryEntry, b: HistoryEntry) =>
    order(b) - order(a) || entries.indexOf(a) - entries.indexOf(b);
  for (const entry of entries.slice().sort(isLater)) {
    const [[work, title], day] = [workOf(entry), dayName(entry.at)];
    const [later, beganAt = 0] = earliest.get(work) ?? [];
    const goesOn = later?.day === day && beganAt - order(entry) < restMs;
    const sitting: Sitting = goesOn
      ? later
      : { work, title, day, entries: [entry], isOvertaken: !!later };
    if (goesOn) sitting.entries.push(entry);
    else sittings.push(sitting);
    earliest.set(work, [sitting, order(entry)]);
  }
  return sittings;
}

/** Nothing for an entry that only tells of playing. */
function markOf({ kind, item, others }: HistoryEntry): string | undefined {
  const marks: Partial<Record<HistoryEntry["kind"], string>> = {
    watched: item.audiobook ? t("Finished") : t("Watched"),
    unwatched: item.audiobook ? t("Marked as not begun") : t("Marked as unwatched"),
    favourite: t("Added to favourites"),
    unfavourite: facts(t("Removed from favourites"), others && count(others + 1, "item")),
    rating: t("Rating changed"),
    hide: t("Hidden from “Next up”"),
    unhide: t("Shown in “Next up”"),
  };
  return marks[kind];
}

/** When the sitting ended, and what was done last. */
export function aboutSitting({ entries: [last] }: Sitting): string {
  const time = new Date(last.at).toLocaleTimeString(locale, { hour: "2-digit", minute: "2-digit" });
  const change = markOf(last);
  const deed = change && last.isUndo ? t("Undone: {change}", { change }) : change;
  return facts(t("At {time}", { time }), episodeNumber(last.item), deed);
}

/** Such as "Go back to 1:10". It names the file if the work has several, or is another one. */
function goingBack({ file, positionMs = 0 }: HistoryEntry, { work }: Sitting): string | undefined {
  if (!file) return undefined;
  const time = clock(positionMs / 1000);
  if ((file.cardId ?? file.id) === work) return t("Go back to {time}", { time });
  const title = episodeNumber(file) || file.title;
  return positionMs < 1000
    ? t("Go back to “{title}”", { title })
    : t("Go back to {time} in “{title}”", { time, title });
}

/** A start overwrites nothing, but the first one of an episode moves its series on. */
function undoingStart(
  { kind, item, file }: HistoryEntry,
  { entries }: Sitting,
): string | undefined {
  const end = entries.filter((each) => each.kind === "watched" && each.item.id === item.id)[0];
  // The way back from skips at the very beginning does the same.
  const isOffered = entries.some(
    (each) => each.kind === "jump" && each.file?.id === item.id && !each.positionMs && !each.isUndo,
  );
  return kind === "start" && item.seriesId && !file && (!end || end.isUndo) && !isOffered
    ? t("Mark {episode} as not begun", { episode: episodeNumber(item) || item.title })
    : undefined;
}

/** One sentence, which names an episode once. */
function undoing(change: string, entry: HistoryEntry, { work }: Sitting): string {
  const { item, file, positionMs = 0 } = entry;
  const episode = episodeNumber(item);
  if (!file)
    return episode
      ? t("Undo “{change}” for {episode}", { change, episode })
      : t("Undo “{change}”", { change });
  const time = clock(positionMs / 1000);
  if ((file.cardId ?? file.id) === work)
    return t("Undo “{change}” and go back to {time}", { change, time });
  const title = episodeNumber(file) || file.title;
  return t("Undo “{change}” and go back to {time} in “{title}”", { change, time, title });
}

/**
 * An older sitting must not take back the marks of later ones. A place to which the undoing of a
 * later mark leads is not offered again.
 */
export function waysBack(sitting: Sitting): WayBack[] {
  const ways: WayBack[] = [];
  // A single skip just after resuming is noted as a start, so that place is offered if no other is.
  const hasWays = sitting.entries.some(({ kind, file }) => kind !== "start" && file);
  const [start] = sitting.entries.filter(({ kind, file }) => kind === "start" && file);
  for (const entry of sitting.entries) {
    const isStart = entry.kind === "start";
    const place = !isStart || (entry === start && !hasWays) ? goingBack(entry, sitting) : undefined;
    const mark = markOf(entry);
    const undo = mark ? undoing(mark, entry, sitting) : undoingStart(entry, sitting);
    const leadsThere = (way: WayBack) =>
      way.undoes && markOf(way.entry) && goingBack(way.entry, sitting) === place;
    if (undo && !sitting.isOvertaken && !entry.isUndo) {
      ways.push({ text: undo, entry, undoes: true });
    } else if (place && (entry.kind === "queue" || !ways.some(leadsThere))) {
      const undoes = entry.kind === "queue" || !(mark || isStart || sitting.isOvertaken);
      ways.push({ text: place, entry, undoes });
    }
  }
  return ways;
}
