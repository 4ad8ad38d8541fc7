"""A home with the household's own TVs, whose browsers are scripts."""

import contextlib
import unittest

from access.streams import StreamTest
from cluster import padded_film, wait_for
from ffmpeg_tools import make
from harness import Site
from outputs import upnp
from outputs.friends_lan import ip
from outputs.proxied_home import Address, ProxiedHome
from outputs.screen_site import Page
from outputs.tv_site import H264

LAN_PORT = 24378
LAN_FLAGS = ("--lan", "127.0.0.1", "--lan-host", "127.0.0.1")
TAILSCALE_PEER = "100.64.0.9"


def make_library(media):
    film = make(media / "Open/Films/Ferry (2019).mp4", ["testsrc=s=160x90:r=2:d=100"], H264)
    (media / "Open/Films/Ferry (2019).en.srt").write_text(
        "1\n00:00:00,000 --> 00:01:40,000\nThe first line,\nand <i>the second</i>.\n")
    for number, name in enumerate(("Open/Films/Anchor (2001).mp4", "Private/Diary (2020).mp4",
                                   "Open/Shore/Shore S01E01.mp4", "Open/Shore/Shore S01E02.mp4")):
        (media / name).parent.mkdir(exist_ok=True)
        (media / name).write_bytes(film.read_bytes() + f"\0\0\0\x0cfree{number:04}".encode())
    (media / "Private/Diary (2020).en.srt").write_text("1\n00:00:00,000 --> 00:00:01,000\nHi\n")
    for number, title in enumerate(("Dawn", "<b>Dusk</b>"), 1):
        make(media / f"Open/Nights/{number}.flac", [f"sine={400 + number}:r=8000:d=100"],
             f"-metadata title={title} -metadata album=Nights -metadata track={number} "
             "-metadata REPLAYGAIN_TRACK_GAIN=-12 -metadata REPLAYGAIN_ALBUM_GAIN=-6")
    (media / "Open/Nights/2.lrc").write_text("[00:00.00]Early\n[00:29.00]Late\n[01:30.00]Last\n")
    make(media / "Open/Nights/cover.jpg", ["testsrc=s=64x64"], "-frames 1")
    for second, colour in ((1, "red"), (3, "blue")):
        make(media / f"Open/Trip/IMG_20230805_12000{second}.jpg", [f"color={colour}:s=64x48"],
             "-frames 1")
    make(media / "Open/Trip/VID_20230805_120002.mp4", ["color=lime:s=64x48:r=5:d=1"], H264)
    return media


@contextlib.contextmanager
def tailscale_peer():
    """A home in a container sees a peer from Tailscale like this."""
    ip(f"address add {TAILSCALE_PEER}/32 dev lo scope link")
    yield
    ip(f"address delete {TAILSCALE_PEER}/32 dev lo")


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class HouseholdTvSite(StreamTest, Site):
    make_media = staticmethod(make_library)

    @classmethod
    def setUpClass(cls):
        padded_film(cls.make_media(cls.work / "Media") / "Open/Films/Big (1988).mp4", 64)
        cls.enterClassContext(tailscale_peer())
        cls.home = cls.enterClassContext(ProxiedHome(cls.work, *LAN_FLAGS)).settle()
        cls.lan, cls.vpn = Address(LAN_PORT), Address(LAN_PORT, source=TAILSCALE_PEER)
        cls.home_id, cls.public = cls.home.id, cls.home.public
        cls.api = f"/api/v1/{cls.home.base}"

    def restart(self):
        self.home.stop_cleanly()
        self.home.up()

    def tearDown(self):
        """A home takes fewer TVs than these tests add."""
        for screen in self.home.page.get("screens")["screens"]:
            self.home.page.call("DELETE", f"screens/{screen['id']}", status=None)

    def item(self, title):
        return self.home.search(title)["id"]

    def sign_in_limited(self, name, folder="Open"):
        self.home.ask("person", "add", name, "--folder", self.home.media / folder)
        return self.home.sign_in(name)

    def switch_on(self, tv):
        """Returns the page that a TV shows when it comes back with its token."""
        page = self.enterContext(Page(self.lan, tv.token))
        page.id = tv.id
        page.start()
        wait_for("its orders", lambda: page.orders)
        return page

    def add_tv(self, name=""):
        """The TV has the test's name, and so has its person."""
        page, name = self.enterContext(Page(self.lan)), name or self._testMethodName[:40]
        page.id = self.home.ask("screen", "approve", page.code, "--name", name, "--household",
                                "--person", name, "--folder", self.work / "Media/Open")["id"]
        page.start()
        wait_for("its orders", lambda: page.orders)
        return page

    def play(self, page, title):
        self.lan.json(page.path + "play", {}, "POST", {"item": self.item(title)})
        return page.orders["track"]["url"]

    def titles(self, page, query):
        return [each["title"] for each in self.lan.json(f"{page.path}items?{query}")["items"]]

    def play_from(self, phone, page, title, **more):
        return self.public.json(f"/api/v1/renderers/{page.id}/play", phone, "POST",
                                {"home": self.home_id, "item": self.item(title), **more})

    def stop_by_key(self, page):
        page.report(key="stop")
        wait_for("the stop", lambda: not page.orders["track"])
