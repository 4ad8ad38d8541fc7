// Splits native FLAC (RFC 9639) into frames. A frame does not state its size, so it ends where the
// header of its successor is found.

import { text, uint, zeros, type Bytes } from "./bytes";
import { box, sampleEntry } from "./fragments";
import type { Reader } from "./reader";
import { approach, check, search, skipId3, type Demuxer, type Frame } from "./track";

const headerSizeMax = 16;
const streamInfoSize = 34;
const id3v1Size = 128;

function crc8(bytes: Bytes): number {
  let crc = 0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = ((crc << 1) ^ (crc & 0x80 ? 7 : 0)) & 255;
  }
  return crc;
}

function headerAt(bytes: Bytes, at: number, blockSize: number): Omit<Frame, "data"> | undefined {
  if (uint(bytes, at, 2) >> 1 !== 0x7ffc) return undefined;
  const [sizeCode, rateCode] = [uint(bytes, at + 2) >> 4, uint(bytes, at + 2) & 15];
  // The number of the frame, or of its first sample, is coded like a character of UTF-8.
  const leadingOnes = Math.clz32(~uint(bytes, at + 4) << 24);
  let number = uint(bytes, at + 4) & (0x7f >> leadingOnes);
  let end = at + 5;
  for (; end < at + 4 + leadingOnes; end += 1) number = number * 64 + (uint(bytes, end) & 63);
  let samples = sizeCode === 1 ? 192 : sizeCode < 6 ? 144 << sizeCode : 1 << sizeCode;
  if (sizeCode === 6 || sizeCode === 7) {
    samples = uint(bytes, end, sizeCode - 5) + 1;
    end += sizeCode - 5;
  }
  if (rateCode >= 12) end += rateCode === 12 ? 1 : 2;
  if (crc8(bytes.subarray(at, end)) !== bytes[end]) return undefined;
  return { start: uint(bytes, at + 1) & 1 ? number : number * blockSize, samples };
}

async function* framesOf(reader: Reader, blockSize: number, first: number): AsyncIterable<Frame> {
  for (;;) {
    const header = headerAt(await reader.peek(headerSizeMax), 0, blockSize);
    check(header);
    const { start, samples } = header;
    const isNext = (bytes: Bytes, at: number): boolean =>
      headerAt(bytes, at, blockSize)?.start === start + samples;
    const size = await search(reader, 0xff, headerSizeMax, isNext);
    let data = await reader.take(size ?? Infinity);
    if (!size && text(data.subarray(-id3v1Size), 0, 3) === "TAG") data = data.slice(0, -id3v1Size);
    // Eight channels of 32 bits need no more. A longer rest follows a damaged frame.
    check(data.length < 32 * blockSize + 1024);
    yield { data, start: start - first, samples };
    if (!size) return;
  }
}

export const demuxFlac: Demuxer = async (reader, seconds, duration) => {
  await skipId3(reader);
  const head = await reader.peek(8 + streamInfoSize);
  check(text(head, 0, 4) === "fLaC");
  const info = head.slice(8, 8 + streamInfoSize);
  reader.moveTo(reader.offset + 4);
  for (let isLast = false; !isLast;) {
    const block = await reader.take(4);
    isLast = block.length < 4 || uint(block, 0) >= 0x80;
    reader.moveTo(reader.offset + uint(block, 1, 3));
  }
  const [blockSize, rate] = [uint(info, 2, 2), uint(info, 10, 3) >> 4];
  const channels = ((uint(info, 12) >> 1) & 7) + 1;
  const bits = ((uint(info, 12, 2) >> 4) & 31) + 1;
  const opening = await reader.peek(headerSizeMax);
  const first = headerAt(opening, 0, blockSize)?.start ?? 0;
  // The rate and the depth are the same in every header, which rules out most chance matches.
  const formatAt = (bytes: Bytes, at: number): number => uint(bytes, at + 1, 3) & 0xff0f0f;
  const isFrame = (bytes: Bytes, at: number): unknown =>
    formatAt(bytes, at) === formatAt(opening, 0) && headerAt(bytes, at, blockSize);
  await approach(reader, seconds, duration, async () => {
    const distance = await search(reader, 0xff, headerSizeMax, isFrame);
    reader.moveTo(reader.offset + (distance ?? 0));
    const header = headerAt(await reader.peek(headerSizeMax), 0, blockSize);
    return header && (header.start - first) / rate;
  });
  const codecBox = box("dfLa", zeros(4), [0x80, 0, 0, streamInfoSize], info);
  return {
    rate,
    sampleEntry: sampleEntry("fLaC", { channels, bits, rate }, codecBox),
    padding: 0,
    frames: framesOf(reader, blockSize, first),
  };
};
