// An entry of the home's history in words, for the app and for the household's TV.

import type { HistoryEntry } from "../api/types";
import { clock, count, episodeNumber, facts, shownTitle, when } from "./format";
import { t } from "../words/words";

export function titleOfEntry({ kind, item, list }: HistoryEntry): string {
  if (kind === "queue" && list) return shownTitle(list);
  return item.role === "episode" ? facts(item.series, episodeNumber(item)) : item.title;
}

function deedOf({ kind, item, isUndo, file }: HistoryEntry): string {
  const deed = {
    start: file ? t("Played again") : t("Started"),
    jump: t("Left a place"),
    queue: t("New queue"),
    watched: item.audiobook ? t("Marked as finished") : t("Marked as watched"),
    unwatched: item.audiobook ? t("Marked as not begun") : t("Marked as unwatched"),
    favourite: t("Added to favourites"),
    unfavourite: t("Removed from favourites"),
    rating: t("Rating changed"),
    hide: t("Hidden from “Next up”"),
    unhide: t("Shown in “Next up”"),
  }[kind];
  return isUndo ? t("Undone: {change}", { change: deed }) : deed;
}

/** What was done and when, and the place to which an undo leads, if there is one. */
export function linesOfEntry(entry: HistoryEntry): [deed: string, place: string] {
  const { at, item, others, file, positionMs = 0 } = entry;
  const deed = facts(deedOf(entry), others && count(others + 1, "item"), when(at));
  const time = clock(positionMs / 1000);
  if (!file) return [deed, ""];
  if (file.id === item.id) return [deed, t("You were at {time}.", { time })];
  return [deed, t("You were in “{title}”, at {time}.", { title: file.title, time })];
}
