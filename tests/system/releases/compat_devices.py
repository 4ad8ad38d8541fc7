"""After an upgrade, a home reads again only the files that release 0.10 skipped or misread."""

import contextlib
import ctypes
import os
import re

from ffmpeg_tools import make
from library.catalogue.heif_bytes import HEVC
from library.catalogue.media_bytes import tiff, with_app1
from library.devices import device_films
from library.devices.device_site import DeviceSite, local_time
from library.devices.heif_items import Item, coded, heif
from library.films.evening_library import put

IN_ACCESS = 1


@contextlib.contextmanager
def files_read_in(folder):
    """Yields a set, which has the names of the files that were read when the block ends."""
    libc, names = ctypes.CDLL(None), set()
    with open(libc.inotify_init1(os.O_NONBLOCK), "rb", buffering=0) as events:
        libc.inotify_add_watch(events.fileno(), bytes(folder), IN_ACCESS)
        yield names
        names.update(re.findall(r"[a-z]+\.\w+", (events.read(1 << 20) or b"").decode("latin-1")))


class DeviceUpgradeTest(DeviceSite):
    def write_files(self, media):
        exif = tiff({271: b"Apple", 272: b"iPhone", 0x9003: b"2021:07:04 08:30:00"})
        jpeg = make(self.work / "a.jpg", ["color=s=64x64"], "-frames 1").read_bytes()
        put(media / "plain.jpg", with_app1(jpeg, b"Exif\0\0" + exif))
        xmp = b'http://ns.adobe.com/xap/1.0/\0<a dc:title="Trip" photoshop:City="Rome"/>'
        put(media / "tagged.jpg", with_app1(jpeg, xmp))
        frame = make(self.work / "a.mp4", ["color=s=64x64:r=1:d=1"], HEVC).read_bytes()
        put(media / "hdr.heic", heif(coded(frame, (64, 64)), Item(b"tmap", bytes(62)),
                                     Item(b"Exif", bytes(4) + exif, [], {"cdsc": [1, 2]})))
        device_films.avchd(self.work, media / "tape.mts")
        make(media / "song.flac", ["sine=d=1"])
        make(media / "book.flac", ["sine=d=2"], "-metadata genre=Audiobook -metadata series=Woods")

    def test_only_failed_and_misread_files_are_read_again(self):
        media = self.work / "Pictures"
        self.write_files(media)
        home = type(self).pc = self.home("pc")
        program, home.program = home.program, os.environ["HEARTH_OLD_PROGRAM"]
        home.up("--standalone", "--media", media).settle()
        before = self.files_below("")
        self.assertNotIn("hdr.heic", before)
        clip = before["tape.mts"]["id"]
        home.call("PUT", f"items/{clip}/favourite")
        album = home.call("POST", "playlists", {"name": "Trip", "items": [clip]}, 201)["id"]
        link = home.call("POST", "links", {"item": album}, 201)["url"].rsplit("/", 1)[1]
        home.stop_cleanly()

        home.program = program
        with files_read_in(media) as read:
            home.up().settle()
        self.assertEqual(read, {"tagged.jpg", "hdr.heic", "tape.mts", "book.flac"})
        after = self.files_below("")
        self.assertEqual(local_time(after["hdr.heic"]), "2021-07-04T08:30:00")
        self.assertEqual(local_time(after["tape.mts"]), "2019-04-24T22:24:00")
        self.assertEqual(after["book.flac"]["tags"]["series"], "Woods")
        self.assertEqual(self.found("Rome"), ["tagged.jpg"])
        for listed in (home.view("favourites"), home.call("GET", f"items?parent={album}")["items"],
                       home.page.get(f"shared/{link}/items")["items"]):
            self.assertEqual([each["id"] for each in listed], [clip])
