"""The start screen, undo, photo albums and recorded layouts. web/tests/ has the steps."""

import json
import pathlib
import tempfile
import unittest
import urllib.request

from harness import Home, run_steps
from outputs import upnp
from suite import PATIENCE
from web.everyday_library import make_library


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class EverydayTest(unittest.TestCase):
    def test_an_ordinary_week(self) -> None:
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_library(work / "Media", work)
        home = self.enterContext(Home.standalone(work, "--lan", "lo", "--name", "Attic"))
        assert home.settle().ask("library", "search", "Fern")["items"]
        run_steps("everyday", login=home.ask("login", "invite")["url"], media=work / "Media")

        # The steps have left two photo albums, which no music app lists.
        self.assertEqual(len(home.ask("library", "ls", "--view", "playlists")["items"]), 2)
        key = home.ask("app-password", "create", "Car")["password"]
        url = f"http://127.0.0.1:24378/rest/getPlaylists?v=1.16.1&c=test&f=json&apiKey={key}"
        with urllib.request.urlopen(url, timeout=PATIENCE) as answer:
            self.assertFalse(json.load(answer)["subsonic-response"]["playlists"].get("playlist"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
