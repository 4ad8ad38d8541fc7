// Writes fragmented MP4 with one audio track (ISO/IEC 14496-12), as a SourceBuffer takes it.

import { ascii, concat, u16, u32, zeros, type Bytes } from "./bytes";
import type { Frame } from "./track";

export function box(type: string, ...parts: ArrayLike<number>[]): Bytes {
  const content = concat(parts);
  return concat([u32(content.length + 8), ascii(type), content]);
}

/** A rate above 65,535 Hz does not fit, and is taken from the codec's own box. */
export function sampleEntry(
  type: string,
  { channels, bits, rate }: Record<"channels" | "bits" | "rate", number>,
  codecBox: Bytes,
): Bytes {
  const format = [
    ...u16(channels),
    ...u16(bits),
    ...u32(0),
    ...u16(rate > 0xffff ? 0 : rate),
    0,
    0,
  ];
  return box(type, zeros(6), u16(1), zeros(8), format, codecBox);
}

const one = u32(1);
const unitMatrix = [0x10000, 0, 0, 0, 0x10000, 0, 0, 0, 0x40000000].flatMap(u32);

export function initSegment(entry: Bytes, rate: number): Bytes {
  const times = concat([zeros(12), u32(rate), u32(0)]);
  const emptyTables = ["stts", "stsc", "stco"].map((type) => box(type, zeros(8)));
  const information = box(
    "minf",
    box("smhd", zeros(8)),
    box("dinf", box("dref", zeros(4), one, box("url ", one))),
    box("stbl", box("stsd", zeros(4), one, entry), box("stsz", zeros(12)), ...emptyTables),
  );
  const track = box(
    "trak",
    box("tkhd", u32(3), zeros(8), one, zeros(20), u16(0x100), zeros(2), unitMatrix, zeros(8)),
    box(
      "mdia",
      box("mdhd", times, u16(0x55c4), zeros(2)),
      box("hdlr", zeros(8), ascii("soun"), zeros(13)),
      information,
    ),
  );
  const movie = box(
    "moov",
    box("mvhd", times, u32(0x10000), u16(0x100), zeros(10), unitMatrix, zeros(24), u32(2)),
    track,
    box("mvex", box("trex", zeros(4), one, one, zeros(12))),
  );
  return concat([box("ftyp", ascii("iso5"), zeros(4), ascii("iso5mp41")), movie]);
}

/** The segment begins at time zero. The SourceBuffer's `timestampOffset` puts it in its place. */
export function mediaSegment(frames: Frame[]): Bytes {
  const [baseIsMoof, hasOffsetDurationsAndSizes] = [0x20000, 0x301];
  const table = frames.flatMap(({ data, samples }) => [...u32(samples), ...u32(data.length)]);
  const header = (dataOffset: number): Bytes =>
    box(
      "moof",
      box("mfhd", zeros(4), one),
      box(
        "traf",
        box("tfhd", u32(baseIsMoof), one),
        box("tfdt", zeros(8)),
        box("trun", u32(hasOffsetDurationsAndSizes), u32(frames.length), u32(dataOffset), table),
      ),
    );
  return concat([header(header(0).length + 8), box("mdat", ...frames.map(({ data }) => data))]);
}
