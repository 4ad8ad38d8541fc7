// The home's HLS fragments count from 1.4 s, which hls.js takes off. A file made of them needs that
// done to its decoding times, or positions and subtitles would be out by as much. An edit list
// does not serve, because Chromium adds it to the duration.

import { find, timescaleOf } from "../gapless/aac";
import { text, uint, type Bytes } from "../gapless/bytes";

const timelineStartS = 1.4;

/** The contents of all boxes on `path`. They share their bytes with `bytes`. */
function findAll(bytes: Bytes, ...[type, ...rest]: string[]): Bytes[] {
  if (!type) return [bytes];
  const found: Bytes[] = [];
  for (let at = 0, size = 8; at + 8 <= bytes.length && size >= 8; at += size) {
    size = uint(bytes, at, 4);
    if (text(bytes, at + 4, 4) === type)
      found.push(...findAll(bytes.subarray(at + 8, at + size), ...rest));
  }
  return found;
}

/** The home numbers its tracks from 1, and writes times of 64 bits. */
function timesIn(fragment: Bytes) {
  return findAll(fragment, "moof", "traf").map((traf) => {
    const field = find(traf, "tfdt").subarray(4);
    return { track: uint(find(traf, "tfhd"), 4, 4) - 1, ticks: uint(field, 0, 8), field };
  });
}

/** How many ticks to take off each track. Decoding begins a little before the first picture. */
export function shiftsOf(header: Bytes, firstFragment: Bytes): number[] {
  const scales = findAll(header, "moov", "trak", "mdia", "mdhd").map(timescaleOf);
  const starts = timesIn(firstFragment).map(({ track, ticks }) => ticks / (scales[track] ?? 1));
  const seconds = Math.min(timelineStartS, ...starts);
  return scales.map((scale) => Math.round(seconds * scale));
}

export function shift(fragment: Bytes, shifts: number[]): void {
  for (const { track, ticks, field } of timesIn(fragment)) {
    const shifted = Math.max(0, ticks - (shifts[track] ?? 0));
    new DataView(field.buffer, field.byteOffset, 8).setBigUint64(0, BigInt(shifted));
  }
}
