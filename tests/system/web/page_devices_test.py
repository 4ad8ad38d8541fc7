"""Two browsers and a TV follow a model of the app's rules. web/tests/ has the steps."""

import unittest

from ffmpeg_tools import make
from library.films.evening_library import QUICK
from outputs import upnp
from web.proxied_home_site import ProxiedHomeTest

# No album is in the order of its titles, and nothing ends while a seed runs.
ALBUMS = {"Meadow": ("Fern", "Clover", "Elder", "Daisy"), "Harbour": ("Gull", "Anchor", "Buoy")}
SILENCE = "anullsrc=r=8000:cl=mono:d=540"


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class DevicesTest(ProxiedHomeTest):
    flags = ("--lan", "lo")

    def test_two_browsers_and_a_tv_follow_the_model(self):
        for album, titles in ALBUMS.items():
            for number, title in enumerate(titles, 1):
                make(self.media / f"{album}/{number}.flac", [SILENCE],
                     f"-metadata title={title} -metadata album={album} -metadata artist=Ann "
                     f"-metadata track={number}")
        film = make(self.media / "Films/Salt (2010).mp4",
                    ["color=teal:s=64x36:r=1:d=540", SILENCE],
                    f"-map 0 -map 1 -map 1 {QUICK} -g 2 "
                    "-metadata:s:a:0 language=eng -metadata:s:a:1 language=deu")
        for language in ("en", "fr"):
            film.with_suffix(f".{language}.srt").write_text("1\n00:00:00,000 --> 00:08:59,000\nS\n")
        self.run_in_browser("devices", tv="http://127.0.0.1:24378/tv")


if __name__ == "__main__":
    unittest.main(verbosity=2)
