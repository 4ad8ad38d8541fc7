// The index of a kept film, as FFmpeg reads it.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { after, test } from "node:test";
import { concat } from "../src/gapless/bytes";
import { movieIndex } from "../src/gapless/movie_index";
import { sweep } from "./suite";

const folder = mkdtempSync(`${tmpdir()}/hearth-index-`);
after(() => rmSync(folder, { recursive: true }));

const run = (program: string, options: string) =>
  execFileSync(program, `-v error ${options}`.split(" "), { cwd: folder, maxBuffer: 2 ** 26 });

const film = new Uint8Array(
  run(
    "ffmpeg",
    "-f lavfi -i testsrc=s=160x90:r=24:d=6,noise=alls=40:allf=t -f lavfi -i sine=d=6 -c:v libx264 -preset superfast -crf 10 -g 48 " +
      "-use_editlist 0 -frag_duration 300000 -movflags empty_moov+default_base_moof+skip_trailer -f mp4 -",
  ),
);

function packetsOf(bytes: Uint8Array, stream: string) {
  writeFileSync(`${folder}/film.mp4`, bytes);
  const shown = run(
    "ffprobe",
    `-select_streams ${stream} -show_data_hash crc32 -show_entries packet=pts_time,flags,data_hash -of json film.mp4`,
  );
  return (JSON.parse(shown.toString()) as { packets: Record<string, string>[] }).packets;
}

test("every packet keeps its bytes and its flags, and its time counts from the origin", async () => {
  for (const originS of [0, 0.02, -2]) {
    const index = await movieIndex([new Blob([film])], (_, timescale) =>
      Math.round(originS * timescale),
    );
    for (const stream of ["v", "a"]) {
      const [before, now] = [packetsOf(film, stream), packetsOf(concat([index, film]), stream)];
      assert.equal(now.length, before.length);
      before.forEach(({ pts_time: time, flags, data_hash: hash }, at) => {
        assert.deepEqual([now[at]?.data_hash, now[at]?.flags?.[0]], [hash, flags?.[0]]);
        assert.ok(
          Math.abs(Number(now[at]?.pts_time) + originS - Number(time)) < 0.002,
          `${stream} ${at} ${originS}`,
        );
      });
    }
  }
});

test("making the index reads none of the media", async () => {
  let bytes = 0;
  const part = new Blob([film]);
  const slice = (from: number, to: number) => ((bytes += to - from), part.slice(from, to));
  await movieIndex([{ size: part.size, slice } as Blob], () => 0);
  assert.ok(bytes < film.length / 50, `${bytes} of ${film.length}`);
});

test("damaged boxes give an error or an index of bounded size", async () => {
  let state = 1;
  const draw = (count: number) => (state = (state * 48271) % 2147483647) % count;
  for (let round = 0; round < sweep(100, 5000); round += 1) {
    const damaged = film.slice();
    for (let flips = 1 + draw(8); flips > 0; flips -= 1) damaged[draw(1700)] = draw(256);
    const index = await movieIndex([new Blob([damaged])], () => 0).catch(() => []);
    assert.ok(index.length < film.length);
  }
});
