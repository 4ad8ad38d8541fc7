"""After any two taps, a person gets back to where they were. web/tests/ has the steps."""

import pathlib
import tempfile
import unittest

from harness import Home, run_steps
from outputs import upnp
from web.everyday_library import SILENCE, make_library
from web.page_music_library import song


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class TapsTest(unittest.TestCase):
    def test_no_two_taps_lose_a_place_or_a_mark(self) -> None:
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_library(work / "Media", work)
        for number in (1, 2, 3):
            path = work / f"Media/Audiobooks/Saga/Part {number}.flac"
            song(path, f"{SILENCE}300", title=path.stem, album="Saga", artist="Ben", track=number)
        home = self.enterContext(Home.standalone(work, "--lan", "lo"))
        assert home.settle().ask("library", "search", "Fern")["items"]
        home.ask("person", "add", "Kim", "--everything")
        run_steps("taps", login=home.ask("login", "invite", "--person", "Kim")["url"],
                  homeLogin=home.ask("login", "invite", "--owner")["url"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
