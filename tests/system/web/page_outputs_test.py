"""The web app plays on a screen as it plays on itself. web/tests/ has the steps."""

import unittest

from ffmpeg_tools import make
from harness import run_steps
from library.films.evening_library import QUICK
from outputs import player_rules
from web.outputs_library import EPISODE_S, make_library
from web.page_site import PageSite, ProxiedHomeTest, needs_lan

# No album is in the order of its titles, and nothing ends while a seed runs.
ALBUMS = {"Meadow": ("Fern", "Clover", "Elder", "Daisy"), "Harbour": ("Gull", "Anchor", "Buoy")}
SILENCE = "anullsrc=r=8000:cl=mono:d=540"


def make_wider_library(media):
    """It also has a film with two English sounds and two subtitles."""
    make_library(media)
    film = make(media / "Films/Twins (1988).mp4",
                [f"color=s=160x90:r=5:d={EPISODE_S}", f"anullsrc=r=16000:cl=mono:d={EPISODE_S}"],
                "-map 0 -map 1 -map 1 -metadata:s:a language=eng -preset ultrafast -g 5 "
                "-pix_fmt yuv420p -b:a 16k -movflags faststart")
    for language in ("en", "fr"):
        film.with_suffix(f".{language}.srt").write_text(
            f"1\n00:00:00,000 --> 00:01:59,000\n{language}\n")


class OutputsTest(PageSite):
    def run_with(self, steps, make_media):
        make_media(self.work / "Media")
        run_steps(steps, login=self.settled_home().link)

    def test_a_screen_as_the_output(self):
        self.run_with("outputs", make_library)

    def test_what_is_playing_is_one_value(self):
        self.run_with("what_plays", make_wider_library)

    def test_the_table_of_rules_on_this_device(self):
        self.run_with("rules", player_rules.make_library)


@needs_lan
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
        for number, title in enumerate(("Calm", "Storm", "Land"), 1):
            make(self.media / f"Audiobooks/Voyage/{number}.flac", [SILENCE],
                 f"-metadata title={title} -metadata album=Voyage -metadata artist=Bea "
                 f"-metadata track={number}")
        clip = "-t 240 -metadata creation_time=2023-08-01T10:00:00Z"
        for name, options in (("Films/Pepper (2012)", ""), ("Trip/Waves", clip)):
            make(self.media / f"{name}.mp4", ["color=red:s=64x36:r=1:d=540", SILENCE],
                 f"{QUICK} -g 2 {options}")
        for name, colour in (("Bay", "blue"), ("Cliff", "green")):
            make(self.media / f"Trip/{name}.jpg", [f"color={colour}:s=96x64"], "-frames 1")
        self.run_in_browser("devices", tv="http://127.0.0.1:24378/tv")


if __name__ == "__main__":
    unittest.main(verbosity=2)
