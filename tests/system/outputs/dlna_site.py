"""A standalone home with a DLNA server, and files for it."""

import pathlib
import shutil
import struct
import tempfile
import unittest

from cluster import MEDIA, wait_for
from outputs import upnp

FILES = 'upnp:class derivedfrom "object.item"'
TRACKS = 'upnp:class derivedfrom "object.item.audioItem"'
SILENT_FRAME = b"\xff\xfb\x90\x00".ljust(417, b"\0")  # MPEG-1 layer 3, 128 kbit/s, 44.1 kHz.


def write_track(path, **frames):
    """Writes a short MP3 with these ID3v2.3 text frames."""
    tag = b""
    for name, value in frames.items():
        text = b"\1" + str(value).encode("utf-16")
        tag += struct.pack(">4sIH", name.encode(), len(text), 0) + text
    size = bytes(len(tag) >> shift & 127 for shift in (21, 14, 7, 0))
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(b"ID3\3\0\0" + size + tag + SILENT_FRAME * 20)


def write_flat_folder(folder, count):
    for number in range(count):
        write_track(folder / f"{number:04}.mp3", TIT2=f"Flat {number:04}", TPE1="Many & More",
                    TALB=f"Volume {number // 100}", TCON="Ambient", TYER=2001,
                    TRCK=number % 100 + 1)


def scanned_server(files, address="127.0.0.1"):
    server = upnp.Server(upnp.discover(address))
    wait_for("the scan", lambda: server.search(FILES, RequestedCount=1).total >= files, pause=0.2)
    return server


@unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
class DlnaTest(unittest.TestCase):
    """Gives each class a folder `work`, in which `media` is a copy of the demo library."""

    demo_files = 18

    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.media = shutil.copytree(MEDIA, cls.work / "Media")

    def assert_fault(self, code, function, *arguments, **named):
        with self.assertRaises(upnp.Fault) as raised:
            function(*arguments, **named)
        self.assertEqual(raised.exception.code, code, raised.exception)


def titles(listing):
    return [each.title for each in listing.objects]
