import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import type { Item } from "../src/api/types";
import { subtitleName } from "../src/text/film_format";
import { about, namesMonth } from "../src/text/format";
import { movementTitle, taggedDate, workAt } from "../src/text/music";
import { pathName, rate, roundTrip } from "../src/text/path";
import { parseRoute } from "../src/state/route";
import {
  cellTop,
  elementOffset,
  heightMax,
  listOffset,
  sectionTops,
  visibleSections,
} from "../src/ui/windowing";
import { zoomed } from "../src/items/zoom";
import { indexLeftAt, placeInBook } from "../src/play_rules/chapters";
import { untouchedEpisodesMax } from "../src/play_rules/evening";
import { advance, progressFrom, type Moment } from "../src/play_rules/progress";
import { nextPlace, previousPlace } from "../src/play_rules/steps";
import { noFailures, recovery, type Cause } from "../src/play_rules/recovery";
import { loudnessFactor } from "../src/play_rules/loudness";
import {
  following,
  insert,
  matched,
  move,
  moveBeside,
  moveNext,
  queueOf,
  removeAll,
  shuffle,
  shuffled,
  unshuffle,
  type Entry,
  type Queue,
} from "../src/play_rules/queue";

const remove = <T>(queue: Queue<T>, at: number) =>
  removeAll(queue, queue.entries.slice(at, at + 1));

/** A seeded linear congruential generator. */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => (state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32;
}

const itemsOf = <T>(queue: Queue<T>) => queue.entries.map(({ item }) => item);
const currentOf = <T>(queue: Queue<T>) => queue.entries[queue.index];

test("edits keep the current entry, and unshuffling keeps every entry", () => {
  const random = randomFrom(1);
  const below = (bound: number) => Math.floor(random() * bound);
  let queue = queueOf([1, 1, 2, 3, 4], 2);
  for (let step = 0; step < 5000; step += 1) {
    const [before, at] = [queue, below(queue.entries.length)];
    const edits = [
      () => shuffle(before, random),
      () => unshuffle(before),
      () => insert(before, [below(3)], (["first", "next", "last"] as const)[below(3)] ?? "last"),
      () => (at === before.index ? before : remove(before, at)),
      () => move(before, at, below(before.entries.length)),
    ];
    queue = edits[below(edits.length)]?.() ?? before;
    assert.equal(currentOf(queue), currentOf(before));
    assert.deepEqual(new Set(unshuffle(queue).entries), new Set(queue.entries));
  }
});

test("unshuffling restores the order, with what was added meanwhile", () => {
  const mixed = shuffle(queueOf([..."abcdef"], 2), randomFrom(2));
  assert.equal(itemsOf(mixed)[0], "c");
  assert.equal(itemsOf(unshuffle(insert(mixed, ["x"], "next"))).join(""), "abcxdef");
});

test("all orders of a shuffle are equally likely", () => {
  const random = randomFrom(3);
  const counts = new Map<string, number>();
  for (let draw = 0; draw < 60_000; draw += 1) {
    const order = shuffled([..."abc"], random).join("");
    counts.set(order, (counts.get(order) ?? 0) + 1);
  }
  assert.equal(counts.size, 6);
  counts.forEach((count) => assert.ok(Math.abs(count - 10_000) < 400, `${count}`));
});

test("removing the current entry passes on to the next, or at the end to the one before", () => {
  assert.equal(currentOf(remove(queueOf([..."abc"], 1), 1))?.item, "c");
  assert.equal(currentOf(remove(queueOf([..."abc"], 2), 2))?.item, "b");
  assert.equal(currentOf(remove(queueOf(["a"]), 0)), undefined);
});

test("an edit that is made again on another person's queue means the same entries", () => {
  const mine = queueOf([..."abcab"], 1);
  const [, , c, a, b] = mine.entries as [
    unknown,
    unknown,
    Entry<string>,
    Entry<string>,
    Entry<string>,
  ];
  const theirs = (items: string, index: number) => ({
    entries: matched([...items], mine.entries, (item) => item),
    index,
  });
  const text = (queue: Queue<string>) => `${itemsOf(queue).join("")} ${queue.index}`;
  assert.equal(text(removeAll(theirs("xabcyab", 2), [c, a])), "xabyb 2");
  assert.equal(text(removeAll(theirs("abab", 1), [c])), "abab 1");
  assert.equal(text(moveBeside(theirs("xabcyab", 2), b, "before", c)), "xabbcya 2");
  assert.equal(text(moveBeside(theirs("xabcyab", 2), c, "after", a)), "xabyacb 2");
  assert.equal(text(moveNext(theirs("cxabab", 3), [c, b])), "xabcba 2");
  assert.throws(() => moveBeside(theirs("abab", 1), c, "after", a), /changed elsewhere/);
});

test("the last entry is followed as the repeat mode says", () => {
  const modes = ["off", "all", "one"] as const;
  assert.deepEqual(
    modes.map((mode) => following(queueOf([{}, {}, {}], 2), mode)),
    [undefined, 0, 2],
  );
});

test("a range shows exactly the cells that touch it", () => {
  const random = randomFrom(4);
  const below = (bound: number) => Math.floor(random() * bound);
  for (let round = 0; round < 500; round += 1) {
    const counts = Array.from({ length: 1 + below(5) }, () => below(30));
    const grid = {
      counts,
      columns: 1 + below(5),
      rowHeight: 20 + below(80),
      headerHeight: below(50),
    };
    const height = sectionTops(grid)[counts.length] ?? 0;
    const cellsIn = (from: number, to: number) =>
      visibleSections(grid, from, to).flatMap(({ cells }) => cells);
    const all = cellsIn(0, height);
    const total = counts.reduce((sum, count) => sum + count);
    assert.deepEqual(
      all.map(({ index }) => index),
      [...Array(total).keys()],
    );
    const from = below(height + 200) - 100;
    const touching = all.filter(({ top }) => top + grid.rowHeight > from && top < from + 300);
    assert.deepEqual(cellsIn(from, from + 300), touching);
  }
});

test("every row of 200,000 can be scrolled to, and the ends move one to one", () => {
  const height = 200_000 * 60;
  for (let offset = 0; offset <= height; offset += 9973) {
    const inElement = elementOffset(offset, height);
    assert.ok(inElement <= heightMax && Math.abs(listOffset(inElement, height) - offset) <= 2);
  }
  assert.equal(listOffset(1234, height), 1234);
  assert.equal(listOffset(heightMax - 800, height), height - 800);
});

test("addresses are read as typed, and those of earlier versions still lead somewhere", () => {
  const home = "a".repeat(64);
  assert.deepEqual(parseRoute("#/search?q=100%").query, { q: "100%" });
  assert.deepEqual(parseRoute("#/search?q=a%26b=c+d").query, { q: "a&b=c+d" });
  assert.deepEqual(parseRoute(`#/${home}/12`), { parts: ["item", "12"], query: { home } });
  assert.deepEqual(parseRoute(`#/${home}?why?`), { parts: ["search"], query: { home, q: "why?" } });
  assert.deepEqual(parseRoute("#/account").parts, ["settings", "account"]);
});

test("a path is told in plain words and in bits a second", () => {
  assert.equal(pathName("lan"), "Direct, on the local network");
  assert.equal(pathName("constructor"), "constructor");
  assert.equal(roundTrip(82.4), "82 ms");
  assert.match(roundTrip(0.04), /^Under 0.1 ms$/);
  assert.equal(rate(40_000), "320 kbit/s");
  assert.equal(rate(12_500_000), "100 Mbit/s");
  assert.match(rate(null), /^Not measured/);
});

test("a shuffled queue keeps the files of a book in order, behind the songs", () => {
  const mixed = shuffle(queueOf([1, 11, 2, 12, 3, 13]), randomFrom(1), (item) => item > 10);
  assert.deepEqual(itemsOf(mixed).slice(3), [11, 12, 13]);
});

test("a book or a film ignores the repeat mode that music has left", () => {
  for (const item of [{ audiobook: true }, { kind: "video", resumeFromMs: 5000 } as const])
    for (const mode of ["all", "one"] as const)
      assert.deepEqual(
        [0, 1].map((index) => following(queueOf([item, item], index), mode)),
        [1, undefined],
      );
});

test("a jump back reaches into a book's earlier files, and into nothing else", () => {
  const files = [..."xbbb"].map(
    (albumId, at) => ({ id: `${at}`, albumId, audiobook: true, durationMs: 20_000 }) as Item,
  );
  assert.deepEqual(
    [5, -5, -25, -45].map((seconds) => Object.values(placeInBook(queueOf(files, 3), seconds))),
    [
      [3, 5],
      [2, 15],
      [1, 15],
      [1, 0],
    ],
  );
});

test("a book begins at its first file, and goes on where it was left", () => {
  const leftAt = (...files: Partial<Item>[]) => indexLeftAt(files as Item[]);
  const [monday, tuesday] = [{ playedAt: "2026-01-05" }, { playedAt: "2026-01-06" }];
  assert.equal(leftAt({}, {}, {}), 0);
  assert.equal(leftAt({}, { ...tuesday, positionMs: 5000 }, monday), 1);
  assert.equal(leftAt(tuesday, monday, {}), 1);
  assert.equal(leftAt(monday, monday, monday), 0, "it was marked as finished");
  assert.equal(leftAt({ playCount: 1 }, {}, {}), 1, "the history was cleared");
  assert.equal(leftAt({}, { positionMs: 5000 }, { playCount: 1 }), 1, "the history was cleared");
});

test("loudness follows the album within an album, and the track elsewhere", () => {
  const replayGain = { trackGain: -20, albumGain: -40 };
  const queue = queueOf(["a", "a", "b"].map((albumId) => ({ albumId, replayGain })));
  const factors = (levelling: string, of = queue) =>
    [0, 1, 2].map((index) => loudnessFactor(of, index, levelling));
  assert.deepEqual(factors("auto"), [0.01, 0.01, 0.1]);
  assert.deepEqual(factors("auto", shuffle(queue)), [0.1, 0.1, 0.1]);
  assert.deepEqual(factors("album"), [0.01, 0.01, 0.01]);
  assert.deepEqual(factors("off"), [1, 1, 1]);
  const alone = (tags?: object) => loudnessFactor(queueOf([{ replayGain: tags }]), 0, "album");
  assert.deepEqual(
    [undefined, { trackGain: -20 }, { albumGain: 20, albumPeak: 0.5 }].map(alone),
    [1, 0.1, 2],
  );
});

test("dates are as exact as their tags, and only real works get a heading", () => {
  const dates = ["1994", "1994-03", "1994-03-12T10:00", "1994-13", "spring"];
  assert.deepEqual(
    dates.map((date) => taggedDate(date, "en-GB")),
    ["1994", "March 1994", "12 March 1994", "1994-13", "spring"],
  );
  const tracks = ["Song", "Suite", "Suite"].map((work) => ({
    title: `${work}: A`,
    tags: { work },
  }));
  assert.deepEqual(
    tracks.map((_, at) => workAt(tracks, at)),
    [undefined, "Suite", "Suite"],
  );
  assert.deepEqual(tracks.map(movementTitle), ["A", "A", "A"]);
});

test("a cell is found behind the headers and the rows of earlier sections", () => {
  const grid = { counts: [4, 0, 7], columns: 3, rowHeight: 100, headerHeight: 10 };
  assert.deepEqual(
    [0, 3, 4, 10].map((index) => cellTop(grid, index)),
    [10, 110, 230, 430],
  );
});

test("zooming keeps the spot under the finger, and the picture in its frame", () => {
  const [picture, frame] = [
    { x: 4000, y: 1000 },
    { x: 400, y: 800 },
  ];
  const at = { x: 100, y: 0 };
  const change = (factor: number, to = at) =>
    zoomed({ scale: 1, x: 0, y: 0 }, { factor, from: at, to }, picture, frame);
  assert.deepEqual(change(2), { scale: 2, x: -100, y: 0 });
  assert.deepEqual(change(2, { x: 900, y: 300 }), { scale: 2, x: 200, y: 0 });
  assert.deepEqual([change(0.1).scale, change(99).scale], [1, 20]);
});

test("a month is named by its year, its name or both, as people type them", () => {
  for (const words of [
    "August 2023",
    "2023 aug",
    "AUGUST",
    "2023",
    "2023-08",
    "8/2023",
    "Aug. 2023",
  ])
    assert.ok(namesMonth(words, "2023-08"), words);
  for (const words of ["August 2022", "July 2023", "au", "8", "202", "August Rush", "!!!", ""])
    assert.ok(!namesMonth(words, "2023-08"), words);
});

test("a subtitle's title is shown only if it adds to its name", () => {
  const named = (title: string) =>
    subtitleName(
      { url: "", languageTag: "de", forced: true, title } as Parameters<typeof subtitleName>[0],
      0,
    );
  assert.deepEqual(named("forced"), ["German (forced)", ""]);
  assert.deepEqual(named("German [Forced]"), ["German (forced)", ""]);
  assert.deepEqual(named("Signs"), ["German (forced)", "Signs"]);
});

test("a playlist says whose it is", () => {
  const line = (sharedBy?: string) =>
    about({ kind: "container", collection: "playlist", shared: true, sharedBy } as Item);
  assert.match(line(), /^Family ·/);
  assert.match(line("Ben"), /^From Ben ·/);
  assert.match(line(""), /^From the owner ·/);
});

interface PlayerRules {
  untouchedEpisodesMax: number;
  stepFiles: Record<string, { kind: Item["kind"]; durationS: number; chaptersS: number[] }>;
  steps: { name: string; file: string; atS: number; key: string; to: number | "track" }[];
}

test("Previous, Next and the number of untouched episodes are those of the home's player", () => {
  const rules = JSON.parse(readFileSync("../tests/data/player_rules.json", "utf8")) as PlayerRules;
  for (const { name, file, atS, key, to } of rules.steps) {
    const { kind, durationS, chaptersS } = rules.stepFiles[file] ?? assert.fail(file);
    const chapters = chaptersS.map((start) => ({ title: "", startMs: start * 1000 }));
    const place = key === "next" ? nextPlace : previousPlace;
    assert.equal(place({ kind, chapters, durationMs: durationS * 1000 }, atS) ?? "track", to, name);
  }
  assert.equal(untouchedEpisodesMax, rules.untouchedEpisodesMax);
});

const recoveries: [name: string, failures: [Cause, number][], hasFallback: boolean, string][] = [
  ["a format is tried twice before its fallback", repeated("format", 2), true, "0 fallback"],
  ["a format without a fallback ends", repeated("format", 3), false, "0 500 end"],
  [
    "a connection that keeps breaking backs off, converts nothing and ends",
    repeated("connection", 7),
    true,
    "0 500 1000 2000 4000 4000 end",
  ],
  ["good play forgets failures", repeated("connection", 8, 900), true, "0 0 0 0 0 0 0 0"],
  ["so does a seek back", repeated("format", 3, -10), true, "0 0 0"],
  ["a few seconds of play do not", repeated("format", 3, 4), false, "0 500 end"],
  [
    "a broken connection is not held against the format",
    [...repeated("connection", 2), ...repeated("format", 2)],
    true,
    "0 500 0 fallback",
  ],
  ["a fallback begins without failures", repeated("format", 3), true, "0 fallback 0"],
];

function repeated(cause: Cause, count: number, secondsBetween = 0): [Cause, number][] {
  return Array.from({ length: count }, (_, index) => [cause, 100 + index * secondsBetween]);
}

for (const [name, failures, hasFallback, expected] of recoveries) {
  test(`recovery: ${name}`, () => {
    let past = noFailures;
    const steps = failures.map(([cause, seconds]) => {
      const next = recovery(past, { cause, seconds, hasFallback });
      past = next.failures;
      return next.step === "reload" ? next.delayMs : next.step;
    });
    assert.equal(steps.join(" "), expected);
  });
}

const progressTable = JSON.parse(readFileSync("../tests/data/play_progress.json", "utf8")) as {
  items: Record<string, Item>;
  playbacks: {
    name: string;
    item: string;
    placeS: number;
    fromS: number;
    steps: [number, Moment, "play" | number | null][];
  }[];
};

for (const row of progressTable.playbacks) {
  test(`progress: ${row.name}`, () => {
    const item = { ...progressTable.items[row.item], positionMs: row.placeS * 1000 };
    const progress = progressFrom(item, row.fromS);
    for (const [seconds, moment, recorded] of row.steps)
      assert.equal(advance(progress, item, seconds, moment) ?? null, recorded, `at ${seconds} s`);
  });
}
