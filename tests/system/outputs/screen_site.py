"""A home with screens, and the page that a screen shows."""

import contextlib
import http.client
import json
import pathlib
import tempfile
import threading
import unittest

from access.streams import PAGE, PUBLIC, StreamTest, token_in
from cluster import free_port, padded_film
from harness import Home
from outputs import upnp
from outputs.dlna_site import scanned_server
from outputs.tv_site import FILES, make_library
from people import holder_flags
from suite import PATIENCE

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
class ScreenSite(StreamTest):
    @classmethod
    def make_media(cls, media):
        """Returns the number of files."""
        make_library(media)
        padded_film(media / "Big.mp4", 64)
        return FILES + 1

    @classmethod
    def setUpClass(cls):
        work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        files = cls.make_media(work / "Media")
        cls.port = free_port()
        cls.home = cls.enterClassContext(Home.standalone(
            work, "--dlna", "lo", "--public-url", PUBLIC,
            "--public-listen", f"127.0.0.1:{cls.port}"))
        scanned_server(files)
        cls.home_id = cls.home.ask("homes")["homes"][0]["id"]

    def open(self, url, headers=None, method="GET", body=None, source="192.0.2.1"):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)
        connection.request(method, url.removeprefix(PUBLIC), body and json.dumps(body),
                           {"Host": "attic.test", "X-Forwarded-For": source, "Connection": "close",
                            **(headers or {})})
        return connection.getresponse()

    def status(self, *arguments, **more):
        with self.open(*arguments, **more) as answer:
            return answer.status

    def json(self, *arguments, **more):
        with self.open(*arguments, **more) as answer:
            body = json.loads(answer.read())
        self.assertLess(answer.status, 300, body)
        return body

    def sign_in(self, *flags):
        flags = holder_flags(self.home.ask, flags)
        wish = {"invitation": token_in(self.home.ask("login", "invite", *flags)["url"])}
        with self.open("/api/v1/session", PAGE, "POST", wish) as answer:
            return {**PAGE, "Cookie": answer.getheader("set-cookie").split(";")[0]}

    def setUp(self):
        self.phone = self.sign_in()

    def item(self, title):
        return self.home.ask("library", "search", title)["items"][0]["id"]

    def add_screen(self, **wish):
        page = self.enterContext(Page(self))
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
