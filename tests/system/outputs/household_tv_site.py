"""A home with the household's own TVs, whose browsers are scripts."""

import contextlib
import http.client
import json
import pathlib
import subprocess
import tempfile
import unittest
import urllib.parse

from access.streams import PAGE, StreamTest, token_in
from cluster import free_port, padded_film, wait_for
from ffmpeg_tools import make
from harness import Home
from outputs import upnp
from outputs.screen_site import Page
from outputs.tv_site import H264
from people import holder_flags
from suite import PATIENCE

LAN_PORT = 24378
TAILSCALE_PEER = "100.64.0.9"
PUBLIC = "https://attic.test"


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


class Address:
    """Requests to the home's LAN address, or through a proxy to its public one."""

    def __init__(self, port, headers=None, source="127.0.0.1"):
        self.port, self.headers, self.source = port, headers or {}, source

    def send(self, url, headers=None, method="GET", body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, PATIENCE, (self.source, 0))
        parts = urllib.parse.urlsplit(url)
        connection.request(method, f"{parts.path}?{parts.query}", body and json.dumps(body),
                           {"Connection": "close", **self.headers, **(headers or {})})
        return connection

    def open(self, *arguments, **more):
        return self.send(*arguments, **more).getresponse()

    def status(self, *arguments):
        with self.open(*arguments) as answer:
            return answer.status

    def json(self, *arguments, **more):
        with self.open(*arguments, **more) as answer:
            body = json.loads(answer.read())
        assert answer.status < 300, body
        return body


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class HouseholdTvSite(StreamTest):
    make_media = staticmethod(make_library)

    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        padded_film(cls.make_media(cls.work / "Media") / "Open/Films/Big (1988).mp4", 64)
        port = free_port()
        # A home in a container sees a peer from Tailscale like this.
        subprocess.run(["ip", "address", "add", TAILSCALE_PEER, "dev", "lo", "scope", "link"],
                       check=True)
        cls.flags = ("--lan", "127.0.0.1", "--lan-host", "127.0.0.1", "--public-url", PUBLIC,
                     "--public-listen", f"127.0.0.1:{port}")
        cls.lan, cls.vpn = Address(LAN_PORT), Address(LAN_PORT, source=TAILSCALE_PEER)
        cls.public = Address(port, {"Host": "attic.test", "X-Forwarded-For": "192.0.2.1"})
        cls.running = cls.enterClassContext(contextlib.ExitStack())
        cls.restart()
        assert cls.home.settle().ask("library", "search", "Diary")["items"]
        cls.home_id = cls.home.ask("homes")["homes"][0]["id"]

    @classmethod
    def restart(cls):
        cls.running.close()
        cls.home = cls.running.enter_context(Home.standalone(cls.work, *cls.flags))

    def tearDown(self):
        """A home takes fewer TVs than these tests add."""
        for screen in self.home.ask("screen", "ls")["screens"]:
            self.home.ask("screen", "end", screen["id"])

    def item(self, title):
        return self.home.ask("library", "search", title)["items"][0]["id"]

    def sign_in(self, *flags):
        flags = holder_flags(self.home.ask, flags)
        wish = {"invitation": token_in(self.home.ask("login", "invite", *flags)["url"])}
        with self.public.open("/api/v1/session", PAGE, "POST", wish) as answer:
            return {**PAGE, "Cookie": answer.getheader("set-cookie").split(";")[0]}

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
