"""A home of release 0.9 is upgraded, and two of its albums or series become one.

`./dev release compat` runs this. That release, in HEARTH_OLD_PROGRAM, only writes the data folder.
"""

import ctypes
import os
import select
import unittest

from access.family_site import make_song
from cluster import PROGRAM
from library.catalogue.merge_site import FILED, SEEDED, MergeSite
from library.films.evening_library import put

IN_OPEN = 0x20
CURLY, PLAIN = "Ann\u2019s Tide", "Ann's Tide"


class MergedByUpgradeTest(MergeSite):
    def home(self, name):
        home = super().home(name)
        home.program = os.environ["HEARTH_OLD_PROGRAM"]
        return home

    def upgrade(self):
        self.pc.program = PROGRAM
        self.pc.up().settle().rescan()

    def test_marks_and_links_of_both_spellings_stay(self):
        songs = {"Tide/1.flac": (PLAIN, "Wink-12"), "Tide/2.flac": (CURLY, "Wink-12"),
                 "Other/1.flac": ("Other", "Wink\u201012")}
        for track, (path, (album, artist)) in enumerate(songs.items(), 1):
            self.song(path, album=album, artist=artist, track=track)
        episodes = [f"{name}/Season 1/{name} S01E0{number}.mkv"
                    for number, name in enumerate((PLAIN, CURLY), 1)]
        self.add(*episodes)
        ids = {path: self.item(path)["albumId"] for path in songs}
        ids |= {path: self.item(path)["seriesId"] for path in episodes}
        links = {path: self.link(each) for path, each in ids.items()}
        for path in ("Tide/1.flac", episodes[0]):
            self.mark(ids[path], "rating", {"rating": 4})
        for each in (ids["Tide/2.flac"], ids[episodes[1]], self.item("Other/1.flac")["artistId"]):
            self.mark(each, "favourite")
        self.upgrade()
        for _ in ("before", "after a restart"):
            for view, start, rating in (("albums", "Ann", 4), ("series", "Ann", 4),
                                        ("artists", "Wink", None)):
                self.assertEqual([("favouriteAt" in x, x.get("rating"))
                                  for x in self.titled(view, start)], [(True, rating)], view)
            for path, link in links.items():
                self.assert_gives(link, path)
            self.pc.up().settle()

    def test_hard_links_become_one_and_only_misread_files_are_read_again(self):
        seeded = self.add(SEEDED.format(1))
        self.hard_link(SEEDED.format(1), FILED.format(1))
        markers = "".join(f"<Marker><Name>{n}</Name><Time>0:0{n}.000</Time></Marker>" for n in "01")
        make_song(self.music / "Book/1.mp3", 440,
                  **{"OverDrive MediaMarkers": f"<Markers>{markers}</Markers>"})
        make_song(self.music / "Book/2.mp3", 550)
        put(self.music / "Book/Damaged.m3u", b"1.mp3\n\0\n2.mp3\n")
        put(self.music / "Book/Whole.m3u", b"1.mp3\n")
        self.pc.rescan()
        filed = self.item(FILED.format(1))
        links = {SEEDED: self.link(seeded["seriesId"]), FILED: self.link(filed["seriesId"])}
        self.mark(seeded["id"], "position", {"positionMs": 1500})
        self.mark(filed["id"], "rating", {"rating": 4})
        self.pc.stop()
        libc = ctypes.CDLL(None)
        self.addCleanup(os.close, watch := libc.inotify_init())
        for path in ("Book/2.mp3", "Book/Whole.m3u"):  # This release reads all videos again.
            self.assertGreater(libc.inotify_add_watch(watch, bytes(self.music / path), IN_OPEN), 0)
        self.upgrade()
        self.assertEqual(select.select([watch], [], [], 0)[0], [])
        listed = [(x["id"], x["positionMs"], x["rating"]) for x in self.pc.view("episodes")]
        self.assertEqual(listed, [(filed["id"], 1500, 4)])
        self.assertEqual([x["title"] for x in self.pc.view("playlists")], ["Damaged", "Whole"])
        book = self.pc.call("GET", f"items/{self.item('Book/1.mp3')['id']}")
        self.assertEqual(len(book["chapters"]), 2)
        for path, link in links.items():
            self.assert_gives(link, path.format(1))


if __name__ == "__main__":
    unittest.main(verbosity=2)
