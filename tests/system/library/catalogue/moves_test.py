"""A file that only moved is not read again, and a start uses the saved index if it is right."""

import ctypes
import os
import shutil
import struct
import unittest

from cluster import MEDIA
from library.catalogue.content_site import Standalone, ffmpeg, scratch_folder

IN_OPEN, IN_ISDIR = 0x20, 0x40000000
DESCRIBING = ("kind title artist album track durationMs takenAt size tags audiobook "
              "genre year").split()


class OpenedFiles:
    """Sees which files in some folders are opened, wherever the folders are moved."""

    def __init__(self, top):
        libc = ctypes.CDLL(None)
        self.fd = libc.inotify_init1(os.O_NONBLOCK)
        for folder, _, _ in os.walk(top):
            assert libc.inotify_add_watch(self.fd, os.fsencode(folder), IN_OPEN) >= 0

    def close(self):
        try:
            events = os.read(self.fd, 1 << 20)
        except BlockingIOError:
            events = b""
        os.close(self.fd)
        names = set()
        while events:
            _, mask, _, size = struct.unpack_from("iIII", events)
            if not mask & IN_ISDIR:
                names.add(events[16:16 + size].rstrip(b"\0").decode())
            events = events[16 + size:]
        return names


class MovesTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.samples = scratch_folder(cls.addClassCleanup)
        album = cls.samples / "Music/Ann/Shore"
        album.mkdir(parents=True)
        for name, tags in (("01 Anchor", ["title=Anchor", "artist=Ann", "album=Shore"]),
                           ("Untagged", [])):
            options = [word for tag in tags for word in ("-metadata", tag)]
            ffmpeg("-f", "lavfi", "-i", "sine=d=0.2", *options, album / f"{name}.flac")
        (album / "01 Anchor.lrc").write_text("[00:00.10]Hold\n")
        shutil.copy(MEDIA / "Photos/2021 Été à Zürich/IMG_0001.jpg", album / "cover.jpg")
        (cls.samples / "Photos/Trip").mkdir(parents=True)
        ffmpeg("-f", "lavfi", "-i", "color=red:32x32", "-frames:v", "1",
               cls.samples / "Photos/Trip/red.png")

    def setUp(self):
        self.media = scratch_folder(self.addCleanup) / "media"
        shutil.copytree(self.samples, self.media)
        self.site = self.new_home()

    def new_home(self):
        site = Standalone([self.media])
        self.addCleanup(site.close)
        return site.start().scanned(4)

    def move(self, old, new):
        (self.media / new).parent.mkdir(parents=True, exist_ok=True)
        (self.media / old).rename(self.media / new)

    def ids(self):
        return sorted(item["id"] for item in self.site.media_items())

    def expect_what_a_first_scan_gives(self):
        def described(site):
            return sorted(str([*map(item.get, DESCRIBING), "artUrl" in item, "lyricsUrl" in item])
                          for item in site.items())

        self.assertEqual(described(self.site), described(self.new_home()))

    def test_files_that_only_moved_are_not_opened(self):
        before, opened = self.ids(), OpenedFiles(self.media)
        self.move("Music/Ann/Shore/01 Anchor.flac", "Music/Ann/Shore/1.flac")
        self.move("Music/Ann/Shore/01 Anchor.lrc", "Music/Ann/Shore/1.lrc")
        self.site.rescan()
        self.move("Music", "Records")
        self.move("Photos/Trip", "Photos/Journey")
        self.site.rescan()
        self.assertEqual(opened.close(), set())
        self.assertEqual(self.ids(), before)
        self.expect_what_a_first_scan_gives()

    def test_a_folder_that_moved_while_the_home_was_off_is_not_read(self):
        before, opened = self.ids(), OpenedFiles(self.media)
        self.site.stop()
        self.move("Music", "Records")
        self.site.start().scanned(4)
        self.assertEqual(opened.close(), set())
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
        self.site.start().scanned(4)
        self.move("Music", "Records")
        self.site.rescan()
        items = without_urls(self.site.items())
        self.site.process.kill()
        self.site.process.wait()
        self.assertEqual(without_urls(self.site.start().scanned(4).items()), items)
        self.assertEqual(index.read_bytes(), saved)
        self.site.stop()
        index.write_bytes(index.read_bytes().replace(b"Anchor", b"Damage"))
        self.assertEqual(without_urls(self.site.start().scanned(4).items()), items)
        self.assertNotIn(b"Damage", index.read_bytes())


if __name__ == "__main__":
    unittest.main(verbosity=2)
