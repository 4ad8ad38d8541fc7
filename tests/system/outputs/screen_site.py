"""A home with screens, and the page that a screen shows."""

import contextlib
import json
import threading
import unittest

from access.streams import StreamTest
from cluster import padded_film
from harness import Site
from outputs import upnp
from outputs.dlna_site import scanned_server
from outputs.proxied_home import ProxiedHome
from outputs.tv_site import FILES, make_library

ABILITIES = {"mimes": ["video/mp4", "audio/flac"],
             "codecs": [{"codec": name} for name in ("h264", "aac", "flac")]}


class Page(contextlib.AbstractContextManager):
    """The page of a screen, which says that it has played half a second of whatever it gets."""

    def __init__(self, site, token=None):
        self.site, self.orders, self.token = site, {}, token
        knocked = site.json("/tv", method="POST", body=token and {"token": token})
        self.code, self.path = knocked.get("code"), f"/tv/{knocked['secret']}/"
        self.thread = threading.Thread(target=self.follow)
        self.is_on = True

    def start(self):
        told = self.site.json(self.path + "abilities", {}, "POST", ABILITIES)
        self.token = told.get("token", self.token)
        self.thread.start()

    def follow(self):
        # The end of a screen cuts its stream of events.
        with contextlib.suppress(ConnectionResetError), \
                self.site.open(self.path + "events") as events:
            while self.is_on and (line := events.readline()):
                if line.startswith(b"data: "):
                    self.orders = json.loads(line[6:])
                    self.report()

    def report(self, **more):
        state = "paused" if self.orders["paused"] else "playing"
        url = (self.orders["track"] or {}).get("url", "")
        self.site.status(self.path + "report", {}, "POST", {
            "version": self.orders["version"], "state": state, "url": url, "positionMs": 500,
            **more})

    def __exit__(self, *_):
        self.is_on = False
        if self.thread.is_alive():
            self.thread.join()


@unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
class ScreenSite(StreamTest, Site):
    """`open`, `status` and `json` go to the public address, where `phone` is the owner's login."""

    home_type = ProxiedHome

    @classmethod
    def make_media(cls, media):
        """Returns the number of files."""
        make_library(media)
        padded_film(media / "Big.mp4", 64)
        return FILES + 1

    @classmethod
    def setUpClass(cls):
        files = cls.make_media(cls.work / "Media")
        cls.home = cls.enterClassContext(cls.home_type(cls.work, "--dlna", "lo")).settle()
        scanned_server(files)
        cls.home_id, public = cls.home.id, cls.home.public
        cls.open, cls.status, cls.json = public.open, public.status, public.json

    def setUp(self):
        self.phone = self.home.sign_in()

    def item(self, title):
        return self.home.search(title)["id"]

    def library(self, path, *more, phone=None):
        return self.json(f"/api/v1/homes/{self.home_id}/{path}", phone or self.phone, *more)

    def add_screen(self, **wish):
        page = self.enterContext(Page(self.home.public))
        self.assertEqual(self.status(page.path + "events"), 202)
        page.id = self.json("/api/v1/screens", self.phone, "POST",
                            {"code": page.code.lower(), **wish})["id"]
        page.start()
        return page

    def order(self, page, verb, **body):
        return self.json(f"/api/v1/renderers/{page.id}/{verb}", self.phone, "POST", body)

    def play(self, page, title):
        self.order(page, "play", home=self.home_id, item=self.item(title))
        return page.orders["track"]
