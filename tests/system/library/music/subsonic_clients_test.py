"""Two Subsonic clients that others wrote, against real processes.

They are Debian's sublime-music, and subsonic-api from npm (`npm ci` in subsonic_clients/).
"""

import json
import pathlib
import subprocess
import unittest

from cluster import sha256
from library.music.subsonic_site import ODD_TITLE, SONGS, TITLES, SubsonicSite
from suite import PATIENCE, long_only

DRIVERS = pathlib.Path(__file__).with_name("subsonic_clients")


class ForeignClientsTest(SubsonicSite):
    def drive(self, *command):
        """What the client saw. Each driver takes the server's address, a user and a password."""
        address = f"http://{self.cluster.host}:{self.cluster.port}"
        environment = {**self.cluster.environment, "HOME": str(self.cluster.work), "no_proxy": "*"}
        done = subprocess.run([*command, address, self.app.user, self.app.password], check=False,
                              env=environment, capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual(done.returncode, 0, done.stderr[-3000:])
        return json.loads(done.stdout)

    def digest_of_anchor(self):
        return sha256((self.folder / SONGS[0][0]).read_bytes())

    @long_only  # The other client calls much the same methods.
    def test_sublime_music(self):
        # Debian's Python packages belong to Debian's interpreter.
        self.assertEqual(self.drive("/usr/bin/python3", DRIVERS / "sublime.py"), {
            "artists": {"Ann": ["Shore", "Hills"], "Émile": ["Nuit & Jour", "Shore"],
                        "Unknown artist": ["Unknown album"]},
            "albums": ["Hills", "Nuit & Jour", "Shore", "Unknown album"],
            "songs": ["Anchor", "Buoy", "Cliff"],
            "seconds": 4,
            "genres": ["Folk", "Jazz", "R&B", "Rock"],
            "folder": [ODD_TITLE],
            "found": ["Cliff"],
            "stream": self.digest_of_anchor(),
            "download": self.digest_of_anchor(),
            "cover": "image/jpeg",
            "playlist": ["Renamed", ["Anchor", "Buoy", "Cliff"]],
            "playlists": ["Road"],
            "queue": [3, 1, 1.5],
            "recent": ["Shore"],
        })

    def test_subsonic_api(self):
        seen = {
            "server": "hearth",
            "synced": sorted(TITLES),
            "range": [206, "fLaC"],
            "download": self.digest_of_anchor(),
            "transcode": "audio/mpeg",
            "cover": "image/jpeg",
            "starred": ["Anchor"],
            "playlist": ["Cliff", "Anchor"],
            "queue": ["Cliff", 700],
            "missing": 70,
        }
        self.assertEqual(self.drive("node", DRIVERS / "library.mjs"),
                         {"token": seen, "post": seen, "apiKey": seen})


if __name__ == "__main__":
    unittest.main()
