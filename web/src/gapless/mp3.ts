// Splits MP3 into frames, and reads the encoder's delay and padding from the LAME header.

import { text, uint, type Bytes } from "./bytes";
import type { Reader } from "./reader";
import { check, search, skipId3, type Demuxer, type Frame } from "./track";

interface Header {
  size: number;
  rate: number;
  samples: number;
  /** The size of the header with its side information. */
  dataOffset: number;
}

const mpeg1Kbps = [0, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320];
const mpeg2Kbps = [0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160];
const frameSizeMax = 1441;

function headerAt(bytes: Bytes, at: number): Header | undefined {
  const word = uint(bytes, at, 4);
  const version = (word >> 19) & 3;
  const isMpeg1 = version === 3;
  const kbps = (isMpeg1 ? mpeg1Kbps : mpeg2Kbps)[(word >> 12) & 15];
  const rate = ([44_100, 48_000, 32_000][(word >> 10) & 3] ?? 0) * ([0.25, 0, 0.5][version] ?? 1);
  const isLayer3 = ((word >>> 16) & 0xffe6) === 0xffe2;
  if (!isLayer3 || !kbps || !rate) return undefined;
  const samples = isMpeg1 ? 1152 : 576;
  const isMono = ((word >> 6) & 3) === 3;
  const dataOffset = isMpeg1 ? (isMono ? 21 : 36) : isMono ? 13 : 21;
  const size = Math.floor((samples * kbps * 125) / rate) + ((word >> 9) & 1);
  return { size, rate, samples, dataOffset };
}

/** Tags and sound can look like a header, but hardly like three in a row. */
function beginsFrames(bytes: Bytes, at: number): boolean {
  const first = headerAt(bytes, at);
  const second = first && headerAt(bytes, at + first.size);
  return !!second && headerAt(bytes, at + first.size + second.size)?.rate === first.rate;
}

async function synchronize(reader: Reader): Promise<Header | undefined> {
  const distance = await search(reader, 0xff, 2 * frameSizeMax + 4, beginsFrames);
  if (distance === undefined) return undefined;
  reader.moveTo(reader.offset + distance);
  return headerAt(await reader.peek(4), 0);
}

async function* framesOf(reader: Reader, first: number): AsyncIterable<Frame> {
  let header = await synchronize(reader);
  for (let start = first; header;) {
    const data = await reader.take(header.size);
    if (data.length < header.size) return;
    yield { data, start, samples: header.samples };
    start += header.samples;
    header = headerAt(await reader.peek(4), 0) ?? (await synchronize(reader));
  }
}

interface Xing {
  /** For each percent of the time, the position in 256ths of the file. */
  contents?: Bytes;
  size?: number;
  delay: number;
  padding: number;
}

function xingOf(frame: Bytes, offset: number): Xing | undefined {
  const name = text(frame, offset, 4);
  if (name !== "Xing" && name !== "Info") return undefined;
  const flags = uint(frame, offset + 4, 4);
  const sizeAt = offset + 8 + (flags & 1 ? 4 : 0);
  const contentsAt = sizeAt + (flags & 2 ? 4 : 0);
  const lameAt = contentsAt + (flags & 4 ? 100 : 0) + (flags & 8 ? 4 : 0);
  const trims = /^(LAME|Lav[cf])/.test(text(frame, lameAt, 4)) ? uint(frame, lameAt + 21, 3) : 0;
  return {
    contents: name === "Xing" && flags & 4 ? frame.slice(contentsAt, contentsAt + 100) : undefined,
    size: flags & 2 ? uint(frame, sizeAt, 4) : undefined,
    delay: trims >> 12,
    padding: trims & 0xfff,
  };
}

/** The share of the file that holds the first `share` of its time. */
function shareOfBytes(share: number, contents?: Bytes): number {
  if (!contents) return share;
  const percent = Math.floor(share * 100);
  const [from = 256, to = 256] = contents.subarray(percent);
  return (from + (to - from) * (share * 100 - percent)) / 256;
}

export const demuxMp3: Demuxer = async (reader, seconds, duration) => {
  await skipId3(reader);
  const header = await synchronize(reader);
  check(header);
  const { rate } = header;
  const xing = xingOf(await reader.peek(header.size), header.dataOffset);
  const size = xing?.size || (reader.size ?? 0) - reader.offset;
  let first = -(xing?.delay ?? 0);
  if (seconds > 4 && size > 0) {
    // Frames do not state their time, so a seek is only as exact as the table of contents.
    const share = shareOfBytes((seconds - 0.5) / duration, xing?.contents);
    reader.moveTo(reader.offset + Math.floor(share * size));
    first = Math.round((seconds - 0.5) * rate);
  } else if (xing) {
    reader.moveTo(reader.offset + header.size);
  }
  return { rate, padding: xing?.padding ?? 0, frames: framesOf(reader, first) };
};
