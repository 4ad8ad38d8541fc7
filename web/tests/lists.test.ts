// The order of an album, a selection that follows its rows, and what a person types.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { HistoryEntry, Item } from "../src/api/types";
import { changedSight, withTicks } from "../src/household/ticks";
import { byTime, withCover, withMoved, withPhotos } from "../src/library/album_order";
import { laterPartsMs } from "../src/play_rules/chapters";
import { queueOf } from "../src/play_rules/queue";
import { namesMonth } from "../src/text/format";
import { sittingsOf, waysBack } from "../src/text/history";
import { folded, latinDigits } from "../src/text/typed";
import { followed } from "../src/ui/selection";

/** A digit is a photo of that hour, a letter a scan without a date, and "?" a missing photo. */
function photo(id: string): Item {
  const takenAt = /\d/.test(id) ? `2021-05-01T0${id}:00:00Z` : undefined;
  return { home: "", id, title: id, kind: "image", takenAt, missing: id === "?" };
}

const photos = (ids: string) => [...ids].map(photo);
const idsOf = (items: Item[]) => items.map(({ id }) => id).join("");

test("an album runs from morning to evening, and then has its scans by name", () => {
  assert.equal(idsOf(byTime(photos("b93a1"))), "139ab");
});

test("the photos of one second keep the camera's numbers", () => {
  const burst = ["IMG_10", "IMG_9"].map((title) => ({ ...photo("1"), title }));
  assert.equal(byTime(burst)[0]?.title, "IMG_9");
});

test("new photos take their places in time, behind a cover and after an order by hand", () => {
  for (const [album = "", added = "", wanted] of [
    ["", "31", "13"],
    ["26", "941", "12469"],
    ["2?6a", "97", "2?679a"],
    ["826", "941", "812469"],
    ["862", "41", "86214"],
  ])
    assert.equal(idsOf(withPhotos(photos(album), photos(added))), wanted, album);
});

test("a former cover returns to its place in time, and an order by hand stays", () => {
  for (const [album = "", cover = "", wanted] of [
    ["1234", "3", "3124"],
    ["3124", "4", "4123"],
    ["3124", "1", "1234"],
    ["54321", "2", "25431"],
  ])
    assert.equal(idsOf(withCover(photos(album), photo(cover))), wanted, album);
});

test("moved photos go before the chosen one or to the end, and none is lost", () => {
  const moved = (ids: string, next?: string) =>
    idsOf(withMoved(photos("12?45"), photos(ids), next ? photo(next) : undefined));
  assert.deepEqual(
    [moved("25", "1"), moved("1"), moved("14", "4"), moved("9", "2")],
    ["251?4", "2?451", "2?145", "12?45"],
  );
});

/** Selects `indices` of `before`, and lists them in `after`, where "_" has not been fetched. */
function follow(before: string, indices: number[], after: string): string {
  const total = before.length;
  const picks = indices.map((index) => ({ item: photo(before[index] ?? ""), index, total }));
  const itemAt = (at: number) => photos(after).map((it) => (it.id === "_" ? undefined : it))[at];
  const found = followed(picks, { total: after.length, itemAt });
  return found.map(({ item, index }) => item.id + index).join();
}

test("a selection follows its rows when others come, go or move", () => {
  assert.equal(follow("abcd", [0, 1, 3], "xabcd"), "a1,b2,d4");
  assert.equal(follow("abcd", [2, 3], "cd"), "c0,d1");
  assert.equal(follow("abcd", [0, 1], "bcda"), "b0,a3");
});

test("a row that has left is not selected, and neither is the one in its place", () => {
  assert.equal(follow("abcd", [1, 3], "acd"), "d2");
  assert.equal(follow("abcd", [1], "axcd"), "");
});

test("a row that has not been fetched again stays selected as the same item", () => {
  assert.equal(follow("abcd", [1, 3], "xa___"), "b1,d3");
});

test("of a song that a playlist has twice, one selected row stays one", () => {
  assert.equal(follow("aba", [2], "aba"), "a2");
  assert.equal(follow("aba", [2], "xaba"), "a3");
  assert.equal(follow("aba", [0, 2], "xaba"), "a1,a3");
});

test("the digits of every script are read", () => {
  for (const system of ["arab", "arabext", "deva", "beng", "thai", "fullwide", "mathsans"]) {
    const typed = (1234567890).toLocaleString(`en-u-nu-${system}`, { useGrouping: false });
    assert.equal(latinDigits(`Ü ${typed}`), "Ü 1234567890", system);
  }
  assert.equal(folded("Été ٢٠٢٣"), "ete 2023");
  assert.ok(namesMonth("٢٠٢٣", "2023-08") && !namesMonth("٢٠٢٢", "2023-08"));
});

test("the rest of a book has its later files, and no other entry of the queue", () => {
  const files = [..."bbbx"].map((albumId) => ({ ...photo("a"), albumId, durationMs: 60_000 }));
  assert.deepEqual(
    [0, 1, 2].map((index) => laterPartsMs(queueOf(files, index))),
    [120_000, 60_000, 0],
  );
});

/** The title and the ways back of the sitting with these entries, the latest first. */
function rowOf(item: Item, ...steps: [HistoryEntry["kind"], number?][]): string[] {
  const [sitting = assert.fail()] = sittingsOf(
    steps.map(([kind, positionMs], at) => ({
      ...{ id: `${at}`, at: "2027-01-04T12:00:00Z", kind, item, positionMs },
      file: positionMs === undefined ? undefined : item,
    })),
  );
  return [sitting.title, ...waysBack(sitting).map(({ text }) => text)];
}

test("a row of the history offers each place once, in a sentence", () => {
  const film: Item = { home: "", id: "a", title: "Salt", kind: "video" };
  const episode = { ...film, seriesId: "s", series: "Tides", season: 1, episode: 2 };
  for (const row of [
    rowOf(film, ["jump", 700_000], ["start", 700_000]),
    rowOf(film, ["start", 700_000]),
  ])
    assert.deepEqual(row, ["Salt", "Go back to 11:40"]);
  assert.deepEqual(rowOf(episode, ["watched", 100_000]), [
    "Tides",
    "Undo “Watched” and go back to 1:40 in “S1 E2”",
  ]);
  assert.deepEqual(rowOf(film, ["watched", 100_000], ["jump", 100_000]), [
    "Salt",
    "Undo “Watched” and go back to 1:40",
  ]);
  assert.deepEqual(rowOf(episode, ["jump", 0], ["start"]), ["Tides", "Go back to “S1 E2”"]);
  assert.deepEqual(rowOf(episode, ["jump", 100_000], ["start"]), [
    "Tides",
    "Go back to 1:40 in “S1 E2”",
    "Mark S1 E2 as not begun",
  ]);
  assert.deepEqual(rowOf({ ...film, kind: "audio" }, ["queue"]), ["Music starting with “Salt”"]);
});

test("a form of folders applies only the person's ticks to what the home has now", () => {
  assert.deepEqual(withTicks(["a", "b", "c"], ["a", "c", "d"], ["a", "b", "e"]), ["a", "e", "d"]);
  const all = { everything: true, folders: [] };
  const only = (...folders: string[]) => ({ everything: false, folders });
  assert.deepEqual(changedSight(all, all, only("a")), only("a"));
  assert.deepEqual(changedSight(only("a", "b"), only("a", "b", "c"), only("a")), only("a", "c"));
  assert.deepEqual(changedSight(only("a"), only("a", "b"), all), only("a", "b"));
  assert.deepEqual(changedSight(only("a"), all, only("b")), all);
  assert.deepEqual(changedSight({}, only("a"), {}), only("a"));
});
