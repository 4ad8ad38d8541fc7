"""A home as a user starts it: on the default ports, and with only the flags that a test names."""

import shutil

from cluster import MEDIA
from harness import Home, Site

SONG = min(MEDIA.rglob("*.mp3"))


def folder_with_song(folder):
    folder.mkdir(parents=True)
    shutil.copy(SONG, folder)
    return folder


class PlainHome(Home):
    def __init__(self, folder):
        super().__init__(folder)
        self.flags, self.data = [], folder / ".local/share/hearth/server"


class PlainHomeTest(Site):
    home_type = PlainHome

    def setUp(self):
        self.music = folder_with_song(self.work / "Music")
        self.pc = self.home("pc")
