"""An evening with a series in the web app, on a phone and on a screen."""

import pathlib
import tempfile
import unittest

from harness import Home, run_steps
from library.films.evening_library import Photos, make_videos, put
from outputs import upnp


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class EveningPageTest(unittest.TestCase):
    def setUp(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_videos(work / "Media", work)
        photos = Photos(work)
        put(work / "Media/Photos/Waves.jpg", photos.moving()["Container"])
        put(work / "Media/Photos/Waves.dng", photos.raw("2021:05:01 10:00:00"))
        home = self.enterContext(Home.standalone(work, "--lan", "lo"))
        assert home.settle().ask("library", "search", "Tides")["items"]
        self.login = home.ask("login", "invite")["url"]

    def test_a_series_films_and_photos(self):
        run_steps("evening", login=self.login)

    def test_casting_from_the_computers_name(self):
        run_steps("casting", login=self.login,
                  chromiumFlag="--host-resolver-rules=MAP attic.local 127.0.0.1")


if __name__ == "__main__":
    unittest.main(verbosity=2)
