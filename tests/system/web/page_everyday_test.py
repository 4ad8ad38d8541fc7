"""The start screen, undo, photo albums and recorded layouts. web/tests/ has the steps."""

import json
import os
import pathlib
import tempfile
import unittest
import urllib.request

from cluster import wait_for
from ffmpeg_tools import make
from library.films.evening_library import QUICK, Photos, put
from outputs import upnp
from outputs.dlna_site import Home
from suite import PATIENCE
from web.page_music_library import CHAPTERS, song
from web.page_test import run_steps

ALBUMS = {
    "Harbour": ["Anchor.mp3", "Buoy.flac"],
    "Meadow": ["Daisy.flac", "Elder.flac"],
    "Wood": ["Fern.flac"],
}
SILENCE = "anullsrc=r=8000:cl=mono:d="


def make_library(media: pathlib.Path, work: pathlib.Path) -> None:
    for album, names in ALBUMS.items():
        for number, name in enumerate(names, 1):
            path = media / "Music" / album / name
            song(path, f"{SILENCE}300", title=path.stem, album=album, artist="Ann", track=number)
    chapters = str(put(work / "chapters.txt", CHAPTERS))
    tags = {"title": "Voyage, read aloud", "album": "Voyage", "artist": "Ben"}
    song(media / "Audiobooks/Voyage.m4b", f"{SILENCE}600", "-i", chapters, **tags)
    film = make(media / "Films/Salt (2010).mp4", ["color=teal:s=64x36:r=1:d=600"], f"{QUICK} -g 10")
    for number in (1, 2, 3):
        put(media / f"Series/Tides/Tides S01E0{number}.mp4", film.read_bytes() + bytes(8 * number))
    photos = Photos(work)
    for number in range(1, 8):
        taken = photos.taken(f"2021:05:0{1 + number // 4} 1{number}:00:00")
        put(media / f"Portugal/IMG_{number}.jpg", taken)
    scan = make(media / "Shoebox/Scan.jpg", ["color=tan:s=640x480"], "-frames 1")
    os.utime(scan, (1e9, 1e9))  # The timeline has an undated photo in the month of its file.


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class EverydayTest(unittest.TestCase):
    def test_an_ordinary_week(self) -> None:
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_library(work / "Media", work)
        home = self.enterContext(Home(work, "--lan", "lo", "--name", "Attic"))
        wait_for("a song", lambda: home.run("library", "search", "Fern")["items"], pause=0.5)
        wait_for("the scan", lambda: home.run("homes")["homes"][0]["scan"]["state"] == "idle")
        run_steps("everyday", login=home.run("login", "invite")["url"], media=work / "Media")

        # The steps have left two photo albums, which no music app lists.
        self.assertEqual(len(home.run("library", "ls", "--view", "playlists")["items"]), 2)
        key = home.run("app-password", "create", "Car")["password"]
        url = f"http://127.0.0.1:24378/rest/getPlaylists?v=1.16.1&c=test&f=json&apiKey={key}"
        with urllib.request.urlopen(url, timeout=PATIENCE) as answer:
            self.assertFalse(json.load(answer)["subsonic-response"]["playlists"].get("playlist"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
