"""A file that only moved is not read again, and a start uses the saved index if it is right."""

import os
import shutil
import unittest

from cluster import MEDIA
from ffmpeg_tools import make
from harness import Site
from library.catalogue.content_site import ContentHome
from library.catalogue.disks import Opened

DESCRIBING = ("kind title artist album track durationMs takenAt size tags audiobook "
              "genre year").split()


class MovesTest(Site):
    def setUp(self):
        self.media = self.work / "media"
        album = self.media / "Music/Ann/Shore"
        make(album / "01 Anchor.flac", ["sine=d=0.2"],
             "-metadata title=Anchor -metadata artist=Ann -metadata album=Shore")
        make(album / "Untagged.flac", ["sine=d=0.2"])
        (album / "01 Anchor.lrc").write_text("[00:00.10]Hold\n")
        shutil.copy(MEDIA / "Photos/2021 Été à Zürich/IMG_0001.jpg", album / "cover.jpg")
        make(self.media / "Photos/Trip/red.png", ["color=red:32x32"], "-frames:v 1")
        self.site = ContentHome.serving(self, self.media)
        self.assertGreaterEqual(len(self.ids()), 4)

    def move(self, old, new):
        (self.media / new).parent.mkdir(parents=True, exist_ok=True)
        (self.media / old).rename(self.media / new)

    def ids(self):
        return sorted(item["id"] for item in self.site.media_items())

    def expect_what_a_first_scan_gives(self):
        def described(site):
            return sorted(str([*map(item.get, DESCRIBING), "artUrl" in item, "lyricsUrl" in item])
                          for item in site.items())

        new = ContentHome.serving(self, self.media, name="new")
        self.assertEqual(described(self.site), described(new))
        new.stop()
        shutil.rmtree(new.data)

    def test_files_that_only_moved_are_not_opened(self):
        before, opened = self.ids(), Opened(self, self.media)
        self.move("Music/Ann/Shore/01 Anchor.flac", "Music/Ann/Shore/1.flac")
        self.move("Music/Ann/Shore/01 Anchor.lrc", "Music/Ann/Shore/1.lrc")
        self.site.rescan()
        self.move("Music", "Records")
        self.move("Photos/Trip", "Photos/Journey")
        self.site.rescan()
        self.assertEqual(opened.names(), [])
        self.assertEqual(self.ids(), before)
        self.expect_what_a_first_scan_gives()

    def test_a_folder_that_moved_while_the_home_was_off_is_not_read(self):
        before, opened = self.ids(), Opened(self, self.media)
        self.site.stop()
        self.move("Music", "Records")
        self.site.up().settle()
        self.assertEqual(opened.names(), [])
        self.assertEqual(self.ids(), before)

    def test_what_follows_from_a_place_follows_a_move(self):
        before = self.ids()
        for moves in ([("Music/Ann/Shore/Untagged.flac", "Music/Ann/Shore/Named.flac"),
                       ("Photos/Trip", "Photos/2019-05-01 Trip")],
                      [("Music", "Audiobooks"), ("Photos/2019-05-01 Trip", "Photos/Trip")],
                      [("Audiobooks/Ann/Shore/01 Anchor.flac", "Single/01 Anchor.flac")]):
            for old, new in moves:
                self.move(old, new)
            self.site.rescan()
            self.assertEqual(self.ids(), before)
            self.expect_what_a_first_scan_gives()

    def test_a_retag_that_keeps_size_and_mtime_is_seen_after_a_rename(self):
        song = self.media / "Music/Ann/Shore/01 Anchor.flac"
        status = song.stat()
        song.write_bytes(song.read_bytes().replace(b"=Anchor", b"=Beacon"))
        os.utime(song, ns=(status.st_atime_ns, status.st_mtime_ns))
        song.rename(song.with_name("1.flac"))
        self.site.rescan()
        self.assertEqual(self.site.item("Beacon")["artist"], "Ann")

    def test_the_saved_index_is_used_after_a_crash_and_rebuilt_after_damage(self):
        def without_urls(items):  # They change with each full hour.
            return [{key: value for key, value in item.items() if not key.endswith("Url")}
                    for item in items]

        self.site.stop()
        index = self.site.data / "cache/index"
        saved = index.read_bytes()
        self.site.up().settle()
        self.move("Music", "Records")
        self.site.rescan()
        items = without_urls(self.site.items())
        self.site.process.kill()
        self.site.process.wait()
        self.assertEqual(without_urls(self.site.up().settle().items()), items)
        self.assertEqual(index.read_bytes(), saved)
        self.site.stop()
        index.write_bytes(index.read_bytes().replace(b"Anchor", b"Damage"))
        self.assertEqual(without_urls(self.site.up().settle().items()), items)
        self.assertNotIn(b"Damage", index.read_bytes())


if __name__ == "__main__":
    unittest.main(verbosity=2)
