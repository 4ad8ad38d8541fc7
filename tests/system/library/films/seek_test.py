"""A strict decoder can begin at every listed segment of a copied picture.

HEARTH_SEED is the first seed, and HEARTH_ROUNDS the number of seeds.
"""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from library.films.awkward_check import listed, without_copied_keys
from library.films.awkward_site import APPLE, FIRST_SEED, AwkwardSite
from library.films.gop_films import CASES, gop_film_of
from suite import PATIENCE, sweep

SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("HEARTH_ROUNDS", sweep(4, 80))))
ROUNDING_S = 0.002
# The last frames before a key frame of HEVC are decoded after it, and are in the next segment.
LEADING_S = 9 / 24


def decode_strictly(streams, is_h264):
    """Returns the decoder's complaints, and for each stream its frames' times and hashes, and the
    times of those key frames of H.264 that are no IDR frames. For hls.js, a sequence parameter set
    marks a key frame too."""
    with tempfile.TemporaryDirectory(prefix="hearth-") as work:
        inputs, outputs = "", ""
        for index, data in enumerate(streams):
            Path(work, str(index)).write_bytes(data)
            # FFmpeg's parser flags every recovery point, also one that lies frames ahead. So the
            # key frames of MPEG-TS are the decoder's, and those of MP4 are the container's.
            is_ts = data.startswith(b"G")
            inputs += " -fflags +noparse+nofillin" if index and is_h264 and not is_ts else ""
            inputs += f" -threads 1 -err_detect explode -i {index}"
            picture = f" -map {index}:v -f framemd5"
            outputs += (f"{picture} -fps_mode passthrough -enc_time_base 1/90000 -threads 1"
                        f" {index}.frames")
            if is_h264:
                keys = ("-vf select=key -fps_mode passthrough -enc_time_base 1/90000" if is_ts
                        else "-c copy -bsf:v noise=amount=0:drop=not(key)")
                outputs += (f"{picture} {keys} {index}.keys"
                            f"{picture} -c copy -bsf:v filter_units=pass_types=7 {index}.sps"
                            f"{picture} -c copy -bsf:v filter_units=pass_types=5 {index}.idr")
        command = f"ffmpeg -v error -copyts -filter_threads 1{inputs}{outputs}"
        ended = subprocess.run(command.split(), cwd=work, capture_output=True, text=True,
                               timeout=PATIENCE, check=False)
        if complaints := ended.stderr or ended.returncode:
            return complaints, []

        def rows(index, kind):
            path = Path(work, f"{index}.{kind}")
            return [(time, digest) for time, _, digest in listed(path)] if path.exists() else []

        return "", [(without_copied_keys(rows(index, "frames")),
                     dict(rows(index, "keys") + rows(index, "sps")).keys()
                     - dict(rows(index, "idr")).keys())
                    for index in range(len(streams))]


class SeekTest(AwkwardSite):
    films = (*CASES, *map(gop_film_of, SEEDS))

    def segments(self, film, is_mp4):
        """The header, the cuts, and the segments: each from a process of its own, and from one."""
        item = self.find(film)
        url = self.plan(item, APPLE)["url"] if is_mp4 else item["hlsUrl"]
        header, cuts, urls = self.playlist(url)
        self.assertEqual(bool(header), is_mp4)
        self.assertRegex(urls[-1], "copy=(picture|both)")
        fresh = [self.get(url) for url in reversed(urls)][::-1]
        return header, cuts, fresh, [self.get(url) for url in urls]

    def assert_frames(self, shown, due, zero):
        self.assertEqual([digest for _, digest in shown], [digest for _, digest in due])
        for (time, _), (due_time, _) in zip(shown, due, strict=True):
            self.assertAlmostEqual(time - zero, due_time, delta=ROUNDING_S)

    def check(self, film, is_mp4):
        header, cuts, fresh, in_a_row = self.segments(film, is_mp4)
        is_h264, has_entries = film.encoder == "x264", film.name != "Refreshing"
        alone = [(number, data) for number, both in enumerate(zip(fresh, in_a_row, strict=True))
                 for data in set(both) if has_entries]
        streams = [b"".join(fresh), b"".join(in_a_row), *(data for _, data in alone)]
        complaints, decoded = decode_strictly(
            [self.paths[film].read_bytes(), *(header + data for data in streams)], is_h264)
        self.assertEqual(complaints, "")
        original = decoded[0][0]
        self.assertEqual(len(original), 24 * film.length)
        zero = decoded[1][0][0][0] - original[0][0]
        for frames, _ in decoded[1:3]:
            self.assert_frames(frames, original, zero)
        for (number, _), (frames, open_keys) in zip(alone, decoded[3:], strict=True):
            start, end = (original[0][0] + cut for cut in cuts[number:number + 2])
            self.assertAlmostEqual(frames[0][0] - zero, start, delta=0.05, msg=number)
            self.assertEqual(open_keys, set(), "a player may begin at these too")
            due = [frame for frame in original if frame[0] > frames[0][0] - zero - ROUNDING_S]
            self.assertGreater(frames[-1][0] - zero, end - LEADING_S - 0.1)
            # Without the next segment, the copy of its key frame is the last frame.
            self.assert_frames(frames, due[:len(frames)], zero)

    def test_a_strict_decoder_begins_at_every_segment(self):
        for film in self.films:
            # A copy of HEVC or of AC-3 comes in fragmented MP4, and only H.264 in MPEG-TS.
            formats = [True] if film.encoder == "x265" else {False, film.sound == "ac3"}
            for is_mp4 in formats:
                with self.subTest(film=film, is_mp4=is_mp4):
                    self.check(film, is_mp4)


if __name__ == "__main__":
    unittest.main(verbosity=2)
