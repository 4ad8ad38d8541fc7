"""While a film plays, a second FFmpeg waits for the next seek."""

import os
import signal
import time
import unittest
from pathlib import Path

from cluster import alive, wait_for
from ffmpeg_tools import make
from harness import Site
from library.catalogue.content_site import ContentHome
from library.films.film_streams import playlist_urls

PLAYER_PAUSE_S = 0.2
SEGMENT_OF_SEEK = -30


def waits(pid: int) -> bool:
    """It is a standby, and in a system call on the descriptor that brings its arguments."""
    try:
        return (b"-arguments-from=3" in Path(f"/proc/{pid}/cmdline").read_bytes()
                and Path(f"/proc/{pid}/syscall").read_text().split()[1:2] == ["0x3"])
    except OSError:
        return False


def bytes_written(pid: int) -> int:
    return int(Path(f"/proc/{pid}/io").read_text().split()[3])


class StandbyTest(Site):
    def setUp(self) -> None:
        media = self.work / "media"
        for name, source in (("One", "testsrc2"), ("Two", "testsrc")):
            make(media / f"{name}.mkv", [f"{source}=s=96x64:r=5:d=1200", "sine=d=1200:r=8000"],
                 "-c:v libx264 -preset ultrafast -g 10 -c:a flac")
        self.site = ContentHome.serving(self, media, options=["--transcode-jobs", "4"])
        self.one, self.two = map(self.segments, ("One", "Two"))
        self.expected = self.get(self.one[SEGMENT_OF_SEEK])

    def segments(self, title: str) -> list[str]:
        return playlist_urls(self.get, self.site.item(title)["hlsUrl"])

    def get(self, url: str) -> bytes:
        status, _, body = self.site.get(url)
        self.assertEqual(status, 200, body)
        return body

    def play_until_standby(self) -> set[int]:
        segments = iter(self.one)

        def play_on() -> set[int]:
            self.get(next(segments))
            time.sleep(PLAYER_PAUSE_S)
            return set(filter(waits, self.site.children("ffmpeg")))

        return wait_for("the standby", play_on)

    def test_it_makes_the_same_segment_in_the_same_sandbox_and_only_for_its_own_film(self):
        (standby,) = self.play_until_standby()
        self.assertIn("Seccomp:\t2", Path(f"/proc/{standby}/status").read_text())
        self.assertNotEqual(self.get(self.two[SEGMENT_OF_SEEK]), self.expected)
        self.assertTrue(waits(standby))
        self.assertEqual(self.get(self.one[SEGMENT_OF_SEEK]), self.expected)
        self.assertGreater(bytes_written(standby), len(self.expected) // 2)

    def test_it_ends_when_the_player_has_left(self):
        self.play_until_standby()
        wait_for("every FFmpeg to end", lambda: not self.site.children("ffmpeg"), pause=0.3)

    def test_a_seek_does_not_need_one_that_has_died(self):
        (standby,) = self.play_until_standby()
        os.kill(standby, signal.SIGKILL)
        wait_for("its death", lambda: not alive(standby))
        self.assertEqual(self.get(self.one[SEGMENT_OF_SEEK]), self.expected)


if __name__ == "__main__":
    unittest.main(verbosity=2)
