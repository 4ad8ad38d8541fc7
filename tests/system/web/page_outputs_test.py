"""The web app plays on a screen as it plays on itself. web/tests/ has the steps."""

import pathlib
import tempfile
import unittest

from ffmpeg_tools import make
from harness import Home, run_steps
from outputs import player_rules
from web.outputs_library import EPISODE_S, make_library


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


class OutputsTest(unittest.TestCase):
    def run_with(self, steps, make_media, a_title):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_media(work / "Media")
        home = self.enterContext(Home.standalone(work))
        assert home.settle().ask("library", "search", a_title)["items"]
        run_steps(steps, login=home.link)

    def test_a_screen_as_the_output(self):
        self.run_with("outputs", make_library, "Anchor")

    def test_what_is_playing_is_one_value(self):
        self.run_with("what_plays", make_wider_library, "Twins")

    def test_the_table_of_rules_on_this_device(self):
        self.run_with("rules", player_rules.make_library, "Babel")


if __name__ == "__main__":
    unittest.main(verbosity=2)
