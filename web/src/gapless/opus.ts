// Splits Opus in Ogg (RFC 7845) into frames.

import { concat, littleEndian, text, u16, u32, uint, type Bytes } from "./bytes";
import { box, sampleEntry } from "./fragments";
import type { Reader } from "./reader";
import { approach, check, search, type Demuxer, type Frame, type Track } from "./track";

const rate = 48_000;
const headerSize = 27;

interface Page {
  /** Those that end on this page. */
  packets: Bytes[];
  /** The number of samples up to the end of these packets. */
  granule: number;
  isLast: boolean;
}

/** `pieces` holds the beginning of a packet that goes on in the next page. */
async function readPage(reader: Reader, pieces: Bytes[]): Promise<Page> {
  const header = await reader.take(headerSize);
  check(text(header, 0, 4) === "OggS");
  const sizes = await reader.take(uint(header, 26));
  let body = await reader.take(sizes.reduce((sum, size) => sum + size, 0));
  const packets: Bytes[] = [];
  for (const size of sizes) {
    pieces.push(body.subarray(0, size));
    body = body.subarray(size);
    if (size < 255) packets.push(concat(pieces.splice(0)));
  }
  return { packets, granule: littleEndian(header, 6, 8), isLast: !(await reader.peek(1)).length };
}

/** By the packet's table of contents (RFC 6716, 3.1). */
function samplesOf(packet: Bytes): number {
  const [config, code] = [uint(packet, 0) >> 3, uint(packet, 0) & 3];
  const silkSize = config % 4 === 3 ? 2880 : 480 << (config % 4);
  const size = config < 12 ? silkSize : config < 16 ? 480 << (config % 2) : 120 << (config % 4);
  return size * (code === 3 ? uint(packet, 1) & 63 : Math.min(code + 1, 2));
}

let tracksOpened = 0;

function entryOf(head: Bytes): Bytes {
  const channels = uint(head, 9);
  // A decoder that keeps the state of the track before makes a click. Browsers reset it only when
  // its configuration changes, so the gain alternates by 1/256 dB.
  const gain = u16(littleEndian(head, 16, 2) + ((tracksOpened += 1) % 2));
  // The pre-skip is left at zero, because the append window cuts it off.
  const codecBox = box("dOps", [0, channels], u16(0), u32(rate), gain, head.subarray(18));
  return sampleEntry("Opus", { channels, bits: 16, rate }, codecBox);
}

export const demuxOpus: Demuxer = async (reader, seconds, duration) => {
  const pieces: Bytes[] = [];
  const [head] = (await readPage(reader, pieces)).packets;
  check(head && text(head, 0, 8) === "OpusHead");
  const preSkip = littleEndian(head, 10, 2);
  while ((await readPage(reader, pieces)).packets.length === 0); // The tags.
  const firstOffset = reader.offset;
  const endsPacket = (bytes: Bytes, at: number): boolean =>
    text(bytes, at, 5) === "OggS\0" && uint(bytes, at + 13) === 0;
  await approach(reader, seconds, duration, async () => {
    const distance = await search(reader, "O".charCodeAt(0), headerSize, endsPacket);
    if (distance === undefined) return undefined;
    reader.moveTo(reader.offset + distance);
    return (littleEndian(await reader.peek(headerSize), 6, 8) - preSkip) / rate;
  });
  async function* frames(): AsyncIterable<Frame> {
    let position = reader.offset > firstOffset ? (await readPage(reader, pieces)).granule : 0;
    for (let isDone = false; !isDone;) {
      const { packets, granule, isLast } = await readPage(reader, pieces);
      for (const data of packets) {
        const samples = samplesOf(data);
        yield { data, start: position - preSkip, samples };
        position += samples;
      }
      // Chained streams, and those cut from a longer one, are left to the browser.
      check(packets.length === 0 || Math.abs(position - granule) < rate);
      if (isLast && packets.length > 0) track.padding = Math.max(0, position - granule);
      isDone = isLast;
    }
  }
  const track: Track = { rate, sampleEntry: entryOf(head), padding: 0, frames: frames() };
  return track;
};
