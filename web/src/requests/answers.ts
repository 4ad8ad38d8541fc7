// What a page shows of personal data: the home's latest answer, plus the changes of this device that
// the home has not taken yet. Nothing else overrides an answer.

import { computed, signal } from "@preact/signals";
import type { Item } from "../api/types";
import type { Change } from "../store/database";
import { isKeptFile, keptChildren, keptItems, markKept, withMarks } from "../store/keeps";

/** The changes that wait, in their order. library/outbox.ts stores and sends them. */
export const outbox = signal<Change[]>([]);

/** The queue, a dialog and a list may each hold an item of another age, so these go by its id. */
const answers = new Map<string, Partial<Item> & { turn: number }>();
const answersMax = 20_000;
const news = signal(0);
let turns = 0;

/** Call this before asking, because a slow answer must not replace that to a later question. */
export const nextTurn = (): number => (turns += 1);

/** Gives a kept item the marks of `answer`, so that it also goes on at the right place offline. */
function updateKept(kept: Item, answer: Item, taken?: Change): void {
  const { id, albumId, seasonId, seriesId, favouriteAt, rating } = answer;
  if (kept.favouriteAt !== favouriteAt || kept.rating !== rating)
    markKept(kept, { favouriteAt, rating });
  const { positionMs, playCount, playedAt } = answer;
  const isSame =
    kept.positionMs === positionMs && kept.playCount === playCount && kept.playedAt === playedAt;
  // The kept file already shows the changes that wait, which the answer lacks.
  const concernsIt = (change: Change) =>
    change.id !== taken?.id && [id, albumId, seasonId, seriesId].includes(subjectOf(change));
  if (isSame || !isKeptFile(answer) || outbox.peek().some(concernsIt)) return;
  markKept(kept, { positionMs, playCount, playedAt });
  // A book has one place, and the answer may not list the file that had it before.
  const book = (kept.audiobook && positionMs && keptChildren(albumId ?? "")) || [];
  for (const other of book.map(withMarks)) {
    const isLater = Date.parse(other.playedAt ?? "") > Date.parse(playedAt ?? "");
    if (other.id !== id && other.positionMs && !isLater) markKept(other, { positionMs: undefined });
  }
}

/** `taken` is the change that `items` answer. */
export function noteAnswers(items: Item[], turn = nextTurn(), taken?: Change): void {
  for (const item of items) {
    const { home, id, kind, favouriteAt, rating } = item;
    if ((answers.get(home + id)?.turn ?? 0) > turn) continue;
    answers.delete(home + id);
    answers.set(home + id, { kind, favouriteAt, rating, turn });
    const kept = keptItems.peek().get(id);
    if (kept?.home === home) updateKept(withMarks(kept), item, taken);
  }
  for (const key of answers.keys()) {
    if (answers.size <= answersMax) break;
    answers.delete(key);
  }
  news.value += 1;
}

/** The item or playlist that a change is about. */
export const subjectOf = ({ path }: Change): string => path.split("/")[1] ?? "";

/** It may be applied twice, since the home may have a change whose answer was lost. */
function applied(item: Item, change: Change): Item {
  const [, id, what = change.method] = change.path.split("/");
  const body = change.body as Partial<Item> & { name?: string };
  const isOn = change.method !== "DELETE";
  const played = { playCount: isOn ? item.playCount || 1 : undefined, positionMs: undefined };
  const since = item.favouriteAt ?? body?.favouriteAt ?? new Date(change.at).toISOString();
  const effects: Record<string, Partial<Item>> = {
    favourite: { favouriteAt: isOn ? since : undefined },
    rating: body,
    position: body,
    plays: played,
    watched: { ...played, unwatchedCount: item.episodeCount && (isOn ? 0 : item.episodeCount) },
    hidden: { hiddenFromNextUp: isOn },
    PATCH: { ...body, title: body?.name ?? item.title },
  };
  return id === item.id || what === "watched" ? { ...item, ...effects[what] } : item;
}

/** The home has the change now. Its `answer` may be about another item, or have gone to another tab. */
export function noteTaken(change: Change, answer?: Item): void {
  const item = { home: change.home, id: subjectOf(change) };
  const known = answers.get(item.home + item.id);
  if (answer?.id === item.id) return noteAnswers([{ ...answer, ...item }], nextTurn(), change);
  if (!known) return;
  // Without an answer, a kept file stays at the place that it has.
  const kept = keptItems.peek().get(item.id);
  const { favouriteAt, rating } = applied({ ...known, ...item } as Item, change);
  noteAnswers([{ ...(kept && withMarks(kept)), ...known, ...item, favouriteAt, rating } as Item]);
}

/** The waiting changes by their subject, except those that a later one undoes. */
const waiting = computed(() => {
  const undone = new Set(outbox.value.map(({ body }) => (body as { change?: string })?.change));
  const all = new Map<string, Change[]>();
  for (const change of outbox.value.filter(({ id }) => !undone.has(id))) {
    const key = change.home + subjectOf(change);
    all.set(key, [...(all.get(key) ?? []), change]);
  }
  return all;
});

/** An answer of the home, as it will be once the home has the waiting changes. */
export const withWaiting = (item: Item): Item =>
  [item.seriesId, item.seasonId, item.albumId, item.id]
    .flatMap((id) => (id && waiting.value.get(item.home + id)) || [])
    .sort((one, other) => (one.id < other.id ? -1 : 1))
    .reduce(applied, item);

/** The item's favourite mark and rating as they are now, however old `item` is. */
export function marksOf(item: Item): Pick<Item, "favouriteAt" | "rating"> {
  void news.value;
  return withWaiting({ ...item, ...answers.get(item.home + item.id) });
}

export const isKnownContainer = (home: string, id: string): boolean =>
  answers.get(home + id)?.kind === "container";
