// The demuxers of gapless playback, on files that FFmpeg has made from one sound.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { after, test } from "node:test";
import { demuxAac } from "../src/gapless/aac";
import { demuxFlac } from "../src/gapless/flac";
import { demuxMp3 } from "../src/gapless/mp3";
import { demuxOpus } from "../src/gapless/opus";
import { Reader } from "../src/gapless/reader";
import type { Demuxer, Frame } from "../src/gapless/track";
import { patienceMs } from "./suite";

const { media } = JSON.parse(process.env.HEARTH_SITE ?? "{}") as { media: string };
const [rate, duration] = [48_000, 30.01];
const demuxers = { flac: demuxFlac, mp3: demuxMp3, m4a: demuxAac, opus: demuxOpus };

let served = { file: Buffer.alloc(0) as Buffer, bytesMax: Infinity, hasRanges: true };

const server = createServer(({ headers }, response) => {
  const { file, bytesMax, hasRanges } = served;
  const from = Number((hasRanges && /\d+/.exec(headers.range ?? "")?.[0]) ?? 0);
  response.writeHead(from ? 206 : 200, { "Content-Length": file.length - from });
  if (file.length - from <= bytesMax) response.end(file.subarray(from));
  else response.write(file.subarray(from, from + bytesMax), () => response.socket?.end());
});
await new Promise<void>((settle) => server.listen(0, "127.0.0.1", settle));
after(() => server.close().closeAllConnections());
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
// The server stands for the home's wifi, from which media is fetched without pings.
Object.assign(globalThis, { location: new URL("https://music.example") });

async function split(demux: Demuxer, file: Buffer, seconds = 0, line = {}) {
  served = { file, bytesMax: Infinity, hasRanges: true, ...line };
  let breaks = 0;
  const pause = () => Promise.resolve(void (breaks += 1));
  const track = await demux(
    new Reader(() => url, AbortSignal.timeout(patienceMs), pause),
    seconds,
    duration,
  );
  const frames: Frame[] = [];
  for await (const frame of track.frames) frames.push(frame);
  const { start = 0, samples = 0 } = frames.at(-1) ?? {};
  return { frames, breaks, end: start + samples - track.padding };
}

const fileOf = (extension: string) => readFileSync(`${media}/noise.${extension}`);

for (const [extension, demux] of Object.entries(demuxers)) {
  const file = fileOf(extension);

  test(`${extension}: exactly the sound lies between delay and padding`, async () => {
    const { frames, end } = await split(demux, file);
    assert.equal(end, Math.round(duration * rate));
    assert.ok((frames[0]?.start ?? 1) <= 0);
  });

  test(`${extension}: a seek gives the frames from shortly before its target on`, async () => {
    const whole = (await split(demux, file)).frames;
    for (const seconds of [12, 29.8]) {
      for (const hasRanges of [true, false]) {
        const { frames } = await split(demux, file, seconds, { hasRanges });
        const [first, same] = [frames[0], whole.at(-frames.length)];
        assert.ok(first && same && first.start <= seconds * rate);
        assert.ok(first.start >= (seconds - 4) * rate, `${first.start / rate} s`);
        assert.deepEqual(first.data, same.data);
        // MP3's table of contents has steps of 1/256 of the file.
        assert.ok(Math.abs(first.start - same.start) <= (extension === "mp3" ? 0.5 * rate : 0));
      }
    }
  });

  test(`${extension}: broken connections lose nothing`, async () => {
    const broken = await split(demux, file, 0, { bytesMax: 50_000 });
    assert.ok(broken.breaks > 0);
    assert.deepEqual(broken.frames, (await split(demux, file)).frames);
  });

  test(`${extension}: another kind of file is refused`, async () => {
    for (const other of [Buffer.alloc(0), Buffer.from("not sound".repeat(100))]) {
      await assert.rejects(split(demux, other), /cannot be split/);
    }
  });
}

test("ID3 tags around FLAC and MP3 are not taken for sound", async () => {
  const front = Buffer.concat([Buffer.from("ID3\x04\0\0\0\0\x01\0"), Buffer.alloc(128, 0xff)]);
  const back = Buffer.from("TAG".padEnd(128));
  for (const extension of ["flac", "mp3"] as const) {
    const [demux, file] = [demuxers[extension], fileOf(extension)];
    const tagged = await split(demux, Buffer.concat([front, file, back]));
    assert.deepEqual(tagged, await split(demux, file));
  }
});
