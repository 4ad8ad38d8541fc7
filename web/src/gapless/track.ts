// What the demuxers have in common. Positions and lengths count samples.

import { text, uint, type Bytes } from "./bytes";
import type { Reader } from "./reader";
import { t } from "../words/words";

export interface Frame {
  data: Bytes;
  /** Negative within the encoder's delay. */
  start: number;
  samples: number;
}

export interface Track {
  rate: number;
  /** Describes the codec in an MP4 file. Without it, the frames need no container. */
  sampleEntry?: Bytes;
  /** What the encoder added at the end. It is final once the last frame has been given. */
  padding: number;
  frames: AsyncIterable<Frame>;
}

/** Opens a file so that its frames begin at or shortly before `seconds` of its `duration`. */
export type Demuxer = (reader: Reader, seconds: number, duration: number) => Promise<Track>;

export function check(isValid: unknown): asserts isValid {
  if (!isValid) throw new Error(t("The file cannot be split into frames."));
}

export async function skipId3(reader: Reader): Promise<void> {
  for (let tag = await reader.peek(10); text(tag, 0, 3) === "ID3"; tag = await reader.peek(10)) {
    const size = [6, 7, 8, 9].reduce((sum, at) => sum * 128 + uint(tag, at), 0);
    reader.moveTo(reader.offset + size + (uint(tag, 5) & 0x10 ? 20 : 10));
  }
}

const searchMax = 4 * 1024 * 1024;

/**
 * The distance from the reader's offset to the first byte `mark` at which `matches` holds, if the
 * file has one. `matches` may look `reach` bytes ahead.
 */
export async function search(
  reader: Reader,
  mark: number,
  reach: number,
  matches: (bytes: Bytes, at: number) => unknown,
): Promise<number | undefined> {
  for (let from = 0; ;) {
    check(from < searchMax);
    const bytes = await reader.peek(from + reach + 1);
    const isLast = bytes.length <= from + reach;
    const end = isLast ? bytes.length : bytes.length - reach;
    let at = bytes.indexOf(mark, from);
    for (; at >= 0 && at < end; at = bytes.indexOf(mark, at + 1)) if (matches(bytes, at)) return at;
    if (isLast) return undefined;
    from = end;
  }
}

/**
 * An interpolation search for formats whose frames state their time. It moves the reader from the
 * first frame to one shortly before `seconds`. `synchronize` moves to the next frame and gives its
 * time in seconds.
 */
export async function approach(
  reader: Reader,
  seconds: number,
  duration: number,
  synchronize: () => Promise<number | undefined>,
): Promise<void> {
  let low = { offset: reader.offset, time: 0 };
  let high = { offset: reader.size ?? 0, time: Math.max(duration, seconds) };
  for (let tries = 0; tries < 8 && seconds - low.time > 4 && high.offset > low.offset; tries += 1) {
    const share = (seconds - 1.5 - low.time) / (high.time - low.time);
    const guess = low.offset + Math.floor(share * (high.offset - low.offset));
    reader.moveTo(guess);
    const time = await synchronize();
    if (time !== undefined && time <= seconds) low = { offset: reader.offset, time };
    else high = { offset: guess, time: time ?? high.time };
  }
  reader.moveTo(low.offset);
}
