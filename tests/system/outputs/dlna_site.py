"""A standalone home with a DLNA server, and files for it."""

import contextlib
import http.client
import shutil
import struct
import unittest
import urllib.parse

from cluster import MEDIA, wait_for
from harness import Home, Site
from outputs import upnp
from suite import PATIENCE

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
    """Finds the server, and waits until it lists so many files, also those of other homes."""
    server = upnp.Server(upnp.discover(address))
    wait_for("the scan", lambda: server.search(FILES, RequestedCount=1).total >= files, pause=0.2)
    return server


@contextlib.contextmanager
def open_stream(url):
    """Gives the answer to a GET, with its body still to be read."""
    parts = urllib.parse.urlsplit(url)
    with contextlib.closing(http.client.HTTPConnection(parts.netloc, timeout=PATIENCE)) as device:
        device.request("GET", parts.path)
        with device.getresponse() as answer:
            yield answer


@unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
class DlnaTest(Site):
    """A class calls `copy_demo` or writes its own media, and then `start_home`."""

    demo_files = 18

    @classmethod
    def copy_demo(cls):
        cls.media = shutil.copytree(MEDIA, cls.work / "Media")

    @classmethod
    def start_home(cls, files, *flags):
        """Sets `home`, and `server`, which must list at least so many files."""
        cls.home = cls.enterClassContext(Home.standalone(cls.work, "--dlna", "lo", *flags)).settle()
        cls.server = scanned_server(files)

    def failed_start(self, *flags):
        """Returns the log of a home that must refuse its flags."""
        home = Home.standalone(self.work, *flags)
        self.addCleanup(home.stop)
        home.launch("home", *home.flags)
        self.assertNotEqual(home.process.wait(PATIENCE), 0)
        return home.log()

    def assert_fault(self, code, function, *arguments, **named):
        with self.assertRaises(upnp.Fault) as raised:
            function(*arguments, **named)
        self.assertEqual(raised.exception.code, code, raised.exception)


def titles(listing):
    return [each.title for each in listing.objects]
