"""After any two taps, a person gets back to where they were. web/tests/ has the steps."""

import pathlib
import tempfile
import unittest

from cluster import wait_for
from outputs import upnp
from outputs.dlna_site import Home
from web.page_everyday_test import SILENCE, make_library
from web.page_music_library import song
from web.page_test import run_steps


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class TapsTest(unittest.TestCase):
    def test_no_two_taps_lose_a_place_or_a_mark(self) -> None:
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_library(work / "Media", work)
        for number in (1, 2, 3):
            path = work / f"Media/Audiobooks/Saga/Part {number}.flac"
            song(path, f"{SILENCE}300", title=path.stem, album="Saga", artist="Ben", track=number)
        home = self.enterContext(Home(work, "--lan", "lo"))
        wait_for("a song", lambda: home.run("library", "search", "Fern")["items"], pause=0.5)
        wait_for("the scan", lambda: home.run("homes")["homes"][0]["scan"]["state"] == "idle")
        home.run("person", "add", "Kim", "--everything")
        run_steps("taps", login=home.run("login", "invite", "--person", "Kim")["url"],
                  homeLogin=home.run("login", "invite", "--owner")["url"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
