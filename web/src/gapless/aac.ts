// Splits AAC in an MP4 file into frames. The encoder's delay and padding come from iTunes' tag, or
// else from the edit list.

import { text, uint, zeros, type Bytes } from "./bytes";
import type { Reader } from "./reader";
import { check, type Demuxer, type Frame } from "./track";

/** The content of the first box on `path`, or nothing. */
export function find(bytes: Bytes, ...path: string[]): Bytes {
  const [type, ...rest] = path;
  if (!type) return bytes;
  for (let at = 0, size = 8; at + 8 <= bytes.length && size >= 8; at += size) {
    size = uint(bytes, at, 4);
    if (text(bytes, at + 4, 4) === type) return find(bytes.subarray(at + 8, at + size), ...rest);
  }
  return zeros(0);
}

async function readMovie(reader: Reader): Promise<Bytes> {
  for (;;) {
    const head = await reader.peek(16);
    const size = uint(head, 0, 4) === 1 ? uint(head, 8, 8) : uint(head, 0, 4);
    check(size >= 8);
    if (text(head, 4, 4) === "moov") return find(await reader.take(size), "moov");
    reader.moveTo(reader.offset + size);
  }
}

/** The offset in the file and the size of every frame. */
function* placesOf(tables: Bytes): Iterable<[number, number]> {
  const [sizes, runs, chunks] = [find(tables, "stsz"), find(tables, "stsc"), find(tables, "stco")];
  check(chunks.length > 8);
  for (let chunk = 0, run = 0, frame = 0; 8 + 4 * chunk < chunks.length; chunk += 1) {
    if (uint(runs, 8 + 12 * (run + 1), 4) === chunk + 1) run += 1;
    let offset = uint(chunks, 8 + 4 * chunk, 4);
    for (let left = uint(runs, 12 + 12 * run, 4); left > 0; left -= 1, frame += 1) {
      const size = uint(sizes, 4, 4) || uint(sizes, 12 + 4 * frame, 4);
      check(size > 0);
      yield [offset, size];
      offset += size;
    }
  }
}

export function timescaleOf(header: Bytes): number {
  return uint(header, uint(header, 0) === 1 ? 20 : 12, 4);
}

/** The first sample of the music, and the one after its last. */
function rangeOf(movie: Bytes, durations: Bytes, rate: number): [number, number] {
  const tag = /iTunSMPB[^]{16} \w{8} ([\da-f]{8}) \w{8} ([\da-f]{16})/i;
  const tags = find(movie, "udta");
  const [, delay = 0, length = 0] = (tag.exec(text(tags, 0, tags.length)) ?? []).map((digits) =>
    parseInt(digits, 16),
  );
  if (length > 0) return [delay, delay + length];
  let end = 0;
  for (let at = 8; at < durations.length; at += 8) {
    end += uint(durations, at, 4) * uint(durations, at + 4, 4);
  }
  const edits = find(movie, "trak", "edts", "elst");
  if (uint(edits, 0) !== 0 || uint(edits, 4, 4) !== 1) return [0, end];
  // An edit's length is rounded to the movie's clock, so it counts only if it cuts off more.
  const tick = rate / timescaleOf(find(movie, "mvhd"));
  const first = uint(edits, 12, 4);
  const edited = first + uint(edits, 8, 4) * tick;
  return [first, edited > first && edited < end - tick ? Math.round(edited) : end];
}

export const demuxAac: Demuxer = async (reader, seconds) => {
  const movie = await readMovie(reader);
  const tables = find(movie, "trak", "mdia", "minf", "stbl");
  const sampleEntry = find(tables, "stsd").subarray(8);
  const rate = timescaleOf(find(movie, "trak", "mdia", "mdhd"));
  const durations = find(tables, "stts");
  const samples = uint(durations, 12, 4);
  // Every AAC frame has the same length, though the last one may be declared shorter.
  check(text(sampleEntry, 4, 4) === "mp4a" && rate > 0 && samples % 1024 === 0 && samples > 0);
  const [first, end] = rangeOf(movie, durations, rate);
  const padding = Math.max(0, uint(find(tables, "stsz"), 8, 4) * samples - end);
  async function* frames(): AsyncIterable<Frame> {
    let start = -first - samples;
    for (const [offset, size] of placesOf(tables)) {
      start += samples;
      if (start < (seconds - 0.5) * rate) continue;
      reader.moveTo(offset);
      const data = await reader.take(size);
      check(data.length === size);
      yield { data, start, samples };
    }
  }
  return { rate, sampleEntry, padding, frames: frames() };
};
