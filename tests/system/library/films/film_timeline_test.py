"""HLS segments come from one process, and fit together when they come from several."""

import collections
import concurrent.futures
import unittest

from ffmpeg_tools import make, output_of, probe, tone
from library.films.awkward_films import CASES, Film
from library.films.awkward_site import AwkwardSite
from library.films.film_streams import frame_sums, readers_of
from suite import sweep


class TimelineTest(AwkwardSite):
    # AAC is copied, which costs much less, and its tests look only at pictures and packets.
    films = (Film("Plain", sound=sweep("aac", "ac3"), length=44), CASES["OpenGop"])

    @classmethod
    def make_media(cls, media):
        count = super().make_media(media)
        # Its output is far larger than a pipe, so its process is still there between requests.
        clip = make(cls.work / "clip.mkv", ["color=s=160x90:d=2,noise=alls=99:allf=t"],
                    "-preset ultrafast -b:v 2500k")
        output_of(["ffmpeg", "-stream_loop", "29", "-i", clip, "-c", "copy", media / "Heavy.mkv"])
        # The first part is large enough to be sampled, and the second has other channels.
        parts = [output_of(["ffmpeg", "-stream_loop", "-1", "-i", clip, "-f", "lavfi", "-i",
                            tone(440, 60), "-t", seconds, "-c:v", "copy", "-c:a", "ac3", "-ac",
                            channels, "-output_ts_offset", start, "-f", "mpegts", "-"])
                 for seconds, channels, start in (("58", "2", "1000"), ("6", "2", "1320"),
                                                  ("6", "6", "20"))]
        (media / "Recording.ts").write_bytes(b"".join(parts))
        return count + 2

    def segments(self, name, container="mkv"):
        header, _, urls = self.playlist(self.find(Film(name, container))["hlsUrl"])
        return header, urls

    def test_one_process_makes_the_segments_until_a_seek(self):
        film = self.home.media / "Heavy.mkv"
        _, urls = self.segments("Heavy")
        self.get(urls[0])
        (first,) = readers_of(film)
        for url in urls[1:3]:
            self.get(url)
        self.assertEqual(readers_of(film), {first})
        self.get(urls[5])
        (second,) = readers_of(film)
        self.assertNotEqual(second, first)

    def test_segments_that_are_asked_for_at_once_are_whole(self):
        _, urls = self.segments("Plain")
        with concurrent.futures.ThreadPoolExecutor(3) as pool:
            film = b"".join(pool.map(self.get, urls))
        self.assertEqual(frame_sums(film), frame_sums(self.paths[self.films[0]].read_bytes()))

    def test_continuity_counters_run_on_through_segments_of_different_processes(self):
        _, urls = self.segments("Plain")
        film = b"".join([self.get(url) for url in reversed(urls)][::-1])
        counters = collections.defaultdict(list)
        for at in range(0, len(film), 188):
            counters[int.from_bytes(film[at + 1:at + 3]) & 0x1FFF].append(film[at + 3] & 15)
        self.assertEqual(len(counters), 4)
        for pid, values in counters.items():
            self.assertEqual(values, [number % 16 for number in range(len(values))], pid)

    def test_only_closed_gops_are_called_independent(self):
        for film, expected in zip(self.films, (True, False), strict=True):
            with self.subTest(film.name):
                self.assertEqual(b"INDEPENDENT" in self.get(self.find(film)["hlsUrl"]), expected)

    def test_a_large_recording_has_its_true_length_and_plays_through_a_change_of_channels(self):
        self.assertGreater((self.home.media / "Recording.ts").stat().st_size, 17 << 20)
        self.assertAlmostEqual(self.find(Film("Recording", "ts"))["durationMs"], 70_000, delta=200)
        _, urls = self.segments("Recording", container="ts")
        found = probe(b"".join(map(self.get, urls[-4:])))
        self.assertAlmostEqual(len(found["video"]["times"]), 14 * 25, delta=3)
        times = found["audio"]["times"]
        self.assertAlmostEqual(len(times) * 1024 / 48000, 14, delta=0.2)
        self.assertEqual(times, sorted(set(times)))


if __name__ == "__main__":
    unittest.main(verbosity=2)
