// Makes a plain MP4 file of a fragmented one (ISO/IEC 14496-12) without moving a byte: a new header
// lists every sample, and declares all of the old file to be its data.
//
// Without an index, a browser reads all fragments before the first picture. A `sidx` box lists only
// the fragments that begin with a key frame, and most of the home's do not.

import { find, timescaleOf } from "./aac";
import { ascii, concat, text, u32, uint, zeros, type Bytes } from "./bytes";
import { box } from "./fragments";
import { check } from "./track";

/** A `moof` box of the home is smaller, so one read finds it and the size of the next box. */
const readBytes = 768;
const partsAtOnce = 16;
const movieTimescale = 1000;
const sampleIsNotSync = 0x10000;

/** The optional fields of each box with their flags, in their order. */
const tfhdFields = { description: 0x2, duration: 0x8, size: 0x10, flags: 0x20 };
const trunFields = { offset: 0x1, firstFlags: 0x4 };
const sampleFields = { duration: 0x100, size: 0x200, flags: 0x400, delay: 0x800 };

interface Samples {
  /** In the track's ticks from the film's beginning. */
  decodeTimes: number[];
  end: number;
  /** From decoding to presentation. */
  delays: number[];
  sizes: number[];
  /** They count from 1. */
  keyFrames: number[];
  chunkOffsets: number[];
  chunkLengths: number[];
}

/** The timestamp at which the film begins, in one track of one part. */
export type Origin = (track: number, timescale: number, part: number) => number;

const u64 = (value: number) => [...u32(Math.floor(value / 2 ** 32)), ...u32(value)];

function* boxesIn(bytes: Bytes): Iterable<[type: string, content: Bytes]> {
  for (let at = 0, size: number; at < bytes.length; at += size) {
    size = uint(bytes, at, 4);
    check(size >= 8 && at + size <= bytes.length);
    yield [
      String.fromCharCode(...bytes.subarray(at + 4, at + 8)),
      bytes.subarray(at + 8, at + size),
    ];
  }
}

const allOf = (bytes: Bytes, wanted: string) =>
  [...boxesIn(bytes)].flatMap(([type, content]) => (type === wanted ? [content] : []));

/** The `moov` and `moof` boxes of a part. The media between them is not read. */
async function headersOf(part: Blob): Promise<{ type: string; at: number; content: Bytes }[]> {
  const found = [];
  let [start, held] = [0, zeros(0)];
  const read = async (at: number, length: number) => {
    if (at + length > start + held.length)
      [start, held] = [
        at,
        new Uint8Array(await part.slice(at, at + Math.max(length + 8, readBytes)).arrayBuffer()),
      ];
    return held.subarray(at - start, at - start + length);
  };
  for (let at = 0, size: number; at < part.size; at += size) {
    const head = await read(at, 8);
    const type = text(head, 4, 4);
    size = uint(head, 0, 4);
    check(size >= 8 && at + size <= part.size);
    if (type === "moov" || type === "moof")
      found.push({ type, at, content: await read(at + 8, size - 8) });
  }
  return found;
}

/** Returns what reads the next of those fields that the box's flags announce. */
function fieldReader(bytes: Bytes) {
  const flags = uint(bytes, 1, 3);
  let at = 8;
  return <Name extends string>(fields: Record<Name, number>) => {
    const values: Partial<Record<Name, number>> = {};
    for (const name in fields)
      if (flags & fields[name]) values[name] = uint(bytes, (at += 4) - 4, 4);
    check(at <= bytes.length);
    return values;
  };
}

function addRun(to: Samples, boxes: Map<string, Bytes>, moofAt: number, origin: number): void {
  const [tfhd, tfdt, trun] = ["tfhd", "tfdt", "trun"].map((type) => boxes.get(type));
  check(tfhd && tfdt && trun);
  const usual = fieldReader(tfhd)(tfhdFields);
  const next = fieldReader(trun);
  const { offset = 0, firstFlags } = next(trunFields);
  const count = uint(trun, 4, 4);
  check(count < 2 ** 16);
  if (count === 0) return;
  to.chunkOffsets.push(moofAt + offset);
  to.chunkLengths.push(count);
  to.end = uint(tfdt, 4, tfdt[0] ? 8 : 4) - origin;
  for (let at = 0; at < count; at += 1) {
    const { duration = usual.duration, size = usual.size, flags, delay = 0 } = next(sampleFields);
    // A table can only go forward in time, whereas two segments may overlap by a frame.
    const time = Math.max(to.end, (to.decodeTimes[to.decodeTimes.length - 1] ?? -Infinity) + 1);
    to.decodeTimes.push(time);
    to.delays.push(delay | 0);
    to.sizes.push(size ?? 0);
    if (!((flags ?? (at ? undefined : firstFlags) ?? usual.flags ?? 0) & sampleIsNotSync))
      to.keyFrames.push(to.sizes.length);
    to.end += duration ?? 0;
  }
}

/** A box with a count of entries, each of which is `width` numbers of 32 bits. */
function table(type: string, numbers: number[], width: number, head = u32(0)): Bytes {
  const view = new DataView(new ArrayBuffer(4 * numbers.length));
  numbers.forEach((number, at) => view.setUint32(4 * at, number));
  return box(type, head, u32(numbers.length / width), new Uint8Array(view.buffer));
}

/** Pairs of a count and the value that is repeated so often. */
function runLengths(values: number[]): number[] {
  const pairs: number[] = [];
  for (let at = 0, from = 0; at < values.length; at += 1) {
    if (values[at + 1] === values[at]) continue;
    pairs.push(at + 1 - from, values[at] ?? 0);
    from = at + 1;
  }
  return pairs;
}

const version1 = [1, 0, 0, 0];

function tablesOf(samples: Samples, dataAt: number): Bytes[] {
  const { decodeTimes, end, delays, sizes, keyFrames, chunkOffsets, chunkLengths } = samples;
  const durations = decodeTimes.map((time, at) => Math.max(1, (decodeTimes[at + 1] ?? end) - time));
  const lengths = chunkLengths.flatMap((length, at) =>
    length === chunkLengths[at - 1] ? [] : [at + 1, length, 1],
  );
  const offsets = chunkOffsets.flatMap((at) => [Math.floor((dataAt + at) / 2 ** 32), dataAt + at]);
  return [
    table("stts", runLengths(durations), 2),
    delays.some(Boolean)
      ? table("ctts", runLengths(delays), 2, delays.some((one) => one < 0) ? version1 : undefined)
      : zeros(0),
    keyFrames.length < sizes.length ? table("stss", keyFrames, 1) : zeros(0),
    table("stsc", lengths, 3),
    table("stsz", sizes, 1, u64(0)),
    table("co64", offsets, 2),
  ];
}

/** A `mvhd`, `mdhd` or `tkhd` box with other `fields` between its dates and its duration. */
function timed(type: string, parent: Bytes, fields: number[], duration: number): Bytes {
  const old = find(parent, type);
  const rest = old.subarray(4 + fields.length + (old[0] ? 24 : 12));
  return box(type, [1], old.subarray(1, 4), zeros(16), fields, u64(duration), rest);
}

function trackOf(trak: Bytes, id: number, samples: Samples, dataAt: number): Bytes {
  const mdia = find(trak, "mdia");
  const timescale = timescaleOf(find(mdia, "mdhd"));
  const inMovie = (ticks: number) => Math.round((ticks * movieTimescale) / timescale);
  const [first = 0, delay = 0] = [samples.decodeTimes[0], samples.delays[0]];
  const [shownFrom, shownUntil] = [Math.max(0, first + delay), samples.end + delay];
  const [nothing, usualRate] = [-1, 0x10000];
  const pause = inMovie(shownFrom) > 0 ? [inMovie(shownFrom), nothing, usualRate] : [];
  const edits = [
    ...pause,
    inMovie(shownUntil - shownFrom),
    Math.max(0, shownFrom - first),
    usualRate,
  ];
  const information = [...boxesIn(find(mdia, "minf"))].map(([type, content]) =>
    type === "stbl"
      ? box(type, box("stsd", find(content, "stsd")), ...tablesOf(samples, dataAt))
      : box(type, content),
  );
  return box(
    "trak",
    timed("tkhd", trak, [...u32(id), ...u32(0)], inMovie(shownUntil)),
    box("edts", table("elst", edits, 3)),
    box(
      "mdia",
      timed("mdhd", mdia, u32(timescale), samples.end - first),
      box("hdlr", find(mdia, "hdlr")),
      box("minf", ...information),
    ),
  );
}

/** The bytes to put in front of `parts`, each of which is whole boxes. It fails on any others. */
export async function movieIndex(parts: Blob[], origin: Origin): Promise<Bytes> {
  const headers = [];
  for (let at = 0; at < parts.length; at += partsAtOnce)
    headers.push(...(await Promise.all(parts.slice(at, at + partsAtOnce).map(headersOf))));
  const moov = headers[0]?.find(({ type }) => type === "moov")?.content;
  check(moov);
  const tracks = allOf(moov, "trak").map((trak) => {
    const samples: Samples = {
      decodeTimes: [],
      end: 0,
      delays: [],
      sizes: [],
      keyFrames: [],
      chunkOffsets: [],
      chunkLengths: [],
    };
    return { trak, samples, timescale: timescaleOf(find(trak, "mdia", "mdhd")) };
  });
  let size = 0;
  headers.forEach((found, part) => {
    for (const { at, content } of found) {
      for (const traf of allOf(content, "traf")) {
        const boxes = new Map(boxesIn(traf));
        // The home numbers its tracks from 1.
        const index = uint(boxes.get("tfhd") ?? zeros(0), 4, 4) - 1;
        const track = tracks[index];
        check(track);
        addRun(track.samples, boxes, size + at, origin(index, track.timescale, part));
      }
    }
    size += parts[part]?.size ?? 0;
  });
  const seconds = Math.max(
    ...tracks.map(({ samples, timescale }) => (samples.end + (samples.delays[0] ?? 0)) / timescale),
  );
  const hasLongSize = u32(1);
  const header = (dataAt: number) =>
    concat([
      box("ftyp", ascii("isom"), zeros(4), ascii("isomiso4mp41")),
      box(
        "moov",
        timed("mvhd", moov, u32(movieTimescale), Math.round(seconds * movieTimescale)),
        ...tracks.map(({ trak, samples }, at) => trackOf(trak, at + 1, samples, dataAt)),
      ),
      [...hasLongSize, ...ascii("mdat"), ...u64(16 + size)],
    ]);
  return header(header(0).length);
}
