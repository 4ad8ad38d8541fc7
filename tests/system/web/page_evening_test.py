"""An evening with a series in the web app, on a phone and on a screen."""

import pathlib
import tempfile
import unittest

from cluster import wait_for
from library.films.evening_library import Photos, make_videos, put
from outputs import upnp
from outputs.dlna_site import Home
from web.page_test import run_steps


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class EveningPageTest(unittest.TestCase):
    def setUp(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_videos(work / "Media", work)
        photos = Photos(work)
        put(work / "Media/Photos/Waves.jpg", photos.moving()["Container"])
        put(work / "Media/Photos/Waves.dng", photos.raw("2021:05:01 10:00:00"))
        home = self.enterContext(Home(work, "--lan", "lo"))
        wait_for("the scan", lambda: home.run("library", "search", "Tides")["items"]
                 and home.run("homes")["homes"][0]["scan"]["state"] == "idle", pause=0.5)
        self.login = home.run("login", "invite")["url"]

    def test_a_series_films_and_photos(self):
        run_steps("evening", login=self.login)

    def test_casting_from_the_computers_name(self):
        run_steps("casting", login=self.login,
                  chromiumFlag="--host-resolver-rules=MAP attic.local 127.0.0.1")


if __name__ == "__main__":
    unittest.main(verbosity=2)
