"""Screens, URLs for receivers and the phone as a remote control, with a script as the browser."""

import contextlib
import http.client
import json
import pathlib
import socket
import ssl
import tempfile
import threading
import unittest
import urllib.parse

from access.access_test import PAGE, PUBLIC, StreamTest, token_in
from cluster import MEDIA, EdgeCluster, free_port, padded_film, timed, wait_for
from outputs import upnp
from outputs.dlna_site import Home, scanned_server
from outputs.tv_site import FILES, ScriptedRenderer, make_library
from people import holder_flags
from suite import PATIENCE, sweep

SHORT_LIFE_S = 20  # Of a screen that must begin to play before it expires, also on a busy machine.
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
        cls.home = cls.enterClassContext(Home(work, "--dlna", "lo", "--public-url", PUBLIC,
                                              "--public-listen", f"127.0.0.1:{cls.port}"))
        scanned_server(files)
        cls.home_id = cls.home.run("homes")["homes"][0]["id"]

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
        flags = holder_flags(self.home.run, flags)
        wish = {"invitation": token_in(self.home.run("login", "invite", *flags)["url"])}
        with self.open("/api/v1/session", PAGE, "POST", wish) as answer:
            return {**PAGE, "Cookie": answer.getheader("set-cookie").split(";")[0]}

    def setUp(self):
        self.phone = self.sign_in()

    def item(self, title):
        return self.home.run("library", "search", title)["items"][0]["id"]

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


class ScreenTest(ScreenSite):
    def test_a_screen_gets_only_what_is_played_to_it(self):
        page = self.add_screen(name="<b>Ben's")
        first = self.play(page, "Big")["url"]
        self.assertEqual((page.orders["name"], self.status(first)), ("<b>Ben's", 200))
        self.assertEqual(self.status(first.replace(self.item("Big"), self.item("Plain"))), 403)
        secret = page.path.split("/")[2]
        for path in ("/api/v1/homes", "/api/v1/screens", first.replace("/tv/", "/")):
            self.assertIn(self.status(path, {**PAGE, "Cookie": f"__Host-hearth={secret}"}),
                          (401, 404), path)
        self.assertEqual(self.status("/api/v1/session", PAGE, "POST", {"request": secret}), 401)
        self.assert_cut(self.open(first), lambda: self.play(page, "Plain"))
        self.assertEqual(self.status(first), 403)

    def test_a_screen_ends_by_command_by_time_and_with_its_login(self):
        def expire():
            wait_for("its time", lambda: not self.json("/api/v1/screens", self.phone)["screens"],
                     pause=0.5)

        for wish, end in (({"name": "Den"}, lambda: self.home.run("screen", "end", "den")),
                          ({"expiresInS": SHORT_LIFE_S}, expire),
                          ({}, lambda: self.status("/api/v1/session", self.phone, "DELETE"))):
            page = self.add_screen(**wish)
            url = self.play(page, "Big")["url"]
            self.assert_cut(self.open(url), end)
            page.thread.join(PATIENCE)
            self.assertEqual((page.thread.is_alive(), self.status(page.path + "events"),
                              self.status(url)), (False, 403, 403))

    def test_the_phone_and_the_remote_control_of_the_tv_are_obeyed(self):
        page = self.add_screen()
        track = self.play(page, "Rip")
        self.assertIn("container=mp4", track["url"])
        self.order(page, "pause")
        wait_for("the pause", lambda: page.orders["paused"])
        self.order(page, "seek", positionMs=10_000)
        wait_for("a seek in the pause", lambda: page.orders["seekMs"] == 10_000)
        self.assertTrue(page.orders["paused"])
        self.order(page, "resume")
        self.order(page, "seek", positionMs=20_000)
        wait_for("the seek", lambda: page.orders["seekMs"] == 20_000)
        self.json(f"/api/v1/renderers/{page.id}/volume", self.phone, "PUT", {"volume": 30})
        shown = self.order(page, "tracks", sound="de", subtitles="de")
        self.assertEqual((shown["soundNumber"], len(shown["soundTracks"])), (1, 2))
        with self.open(page.orders["track"]["subtitlesUrl"]) as subtitles:
            self.assertIn(b"Hallo", subtitles.read())
        self.assertEqual(page.orders["volume"], 30)
        self.assertEqual(self.play(page, "Trip")["title"], "blue")
        page.report(key="next")
        wait_for("the next photo", lambda: (page.orders["track"] or {}).get("title") == "red")

    def test_a_code_works_once_and_guesses_are_limited(self):
        page, other = self.add_screen(), self.sign_in()
        self.assertEqual(self.status(f"/api/v1/renderers/{page.id}", other), 404)
        self.assertEqual(self.status(f"/api/v1/screens/{page.id}", other, "DELETE"), 404)
        statuses = [self.status("/api/v1/screens", other, "POST", {"code": page.code})
                    for _ in range(11)]
        self.assertEqual(statuses, [404] * 10 + [429])
        for wish in ({"code": "O0"}, {"code": page.code, "expiresInS": 86_401}):
            self.assertEqual(self.status("/api/v1/screens", self.phone, "POST", wish), 400)

    def test_a_flood_of_waiting_screens_displaces_nobody(self):
        page, waiting = self.add_screen(), self.enterContext(Page(self))
        url = self.play(page, "Plain")["url"]
        for number in range(1500):
            self.json("/tv", method="POST", source=f"198.51.100.{number % 250}")
        self.assertEqual(self.status(url), 200)
        self.json("/api/v1/screens", self.phone, "POST", {"code": waiting.code})

    def test_a_screen_that_vanishes_is_shown_as_gone(self):
        with self.add_screen() as page:
            self.play(page, "Big")
        with timed("screen.shown_as_gone_s", 10):
            wait_for("its absence",
                     lambda: not self.json("/api/v1/screens", self.phone)["screens"][0]["online"],
                     pause=0.3)
        # A right code would put another screen of this name in its place.
        self.assertEqual(self.status("/api/v1/screens", self.phone, "POST", {"code": page.code}),
                         404)
        self.assertEqual(self.status(f"/api/v1/renderers/{page.id}", self.phone), 503)

    def test_a_receiver_plays_one_item_without_a_cookie_until_the_login_ends(self):
        def signed(title):
            return self.json(f"/api/v1/homes/{self.home_id}/items/{self.item(title)}/playback",
                             self.phone, "POST", {**ABILITIES, "forReceiver": True})["url"]

        receiver = {"Origin": "https://www.gstatic.com", "Sec-Fetch-Site": "cross-site"}
        url = signed("Rip")
        for _ in range(2):
            with self.open(url, receiver) as playlist:
                self.assertEqual(playlist.getheader("access-control-allow-origin"), "*")
                line = next(each for each in playlist.read().decode().split() if each[0] != "#")
            url = urllib.parse.urljoin(url, line)
        self.assertEqual(self.status(url, receiver), 200)
        with self.open(url, receiver, "OPTIONS") as preflight:
            self.assertIn("Range", preflight.getheader("access-control-allow-headers"))
        film = signed("Big")
        self.assertEqual(self.status(film.replace(self.item("Big"), self.item("Plain"))), 403)
        login = self.json("/api/v1/session", self.phone)["login"]["id"]
        another = self.json("/api/v1/session", self.sign_in())["login"]["id"]
        self.assertEqual(self.status(film.replace(login, another)), 403)
        self.assert_cut(self.open(film), lambda: self.home.run("login", "revoke", login))
        self.assertEqual(self.status(film), 403)

    def test_a_phone_plays_in_the_homes_network_while_the_owner_allows_it(self):
        radio = self.enterContext(ScriptedRenderer("Kitchen"))
        play = ("/api/v1/renderers/Kitchen/play", self.phone, "POST",
                {"home": self.home_id, "item": self.item("Big")})
        self.assertEqual(self.json("/api/v1/renderers", self.phone), {"renderers": []})
        self.assertEqual(self.status(*play), 404)
        self.home.run("screen", "phones", "on")
        self.assertTrue(self.json("/api/v1/session", self.phone)["can"]["renderers"])
        self.assertEqual((self.json(*play)["state"], radio.state), ("playing", "PLAYING"))
        radio.faults["Stop"] = 501
        stops = radio.calls["Stop"]
        self.home.run("screen", "phones", "off")
        wait_for("the order to stop", lambda: radio.calls["Stop"] > stops)
        self.assertEqual(self.status(*play), 404)
        del radio.faults["Stop"]
        self.home.run("screen", "phones", "on")
        self.assertEqual(self.json(*play)["state"], "playing")
        self.home.run("screen", "phones", "off")
        wait_for("the stop", lambda: radio.state == "STOPPED")
        self.assertEqual(self.status(*play), 404)


class EdgeTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = EdgeCluster([MEDIA / "Music"], regions=sweep("eu", "eu,us"))
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start()
        host, port = cls.cluster.edge["address"].rsplit(":", 1)
        cls.address = host, int(port)

    def typed(self, name):
        domain = self.cluster.edge["url"].split(".", 1)[1]
        with contextlib.closing(http.client.HTTPConnection(*self.address, PATIENCE)) as connection:
            connection.request("GET", f"/{name}", headers={"Host": domain})
            answer = connection.getresponse()
            self.assertEqual(answer.reason, http.client.responses[answer.status])
            return answer.status, answer.getheader("location"), answer.read()

    def test_the_short_address_leads_to_the_home_only_while_it_is_on(self):
        unknown = self.typed("nobody")
        self.assertEqual((unknown[0], self.typed("demo")), (404, unknown))
        self.assertRegex(self.cluster.run("screen", "address", "on").stdout.decode(),
                         r"on the TV: hearth\.localhost:\d+/demo\n")
        wait_for("the short address", lambda: self.typed("demo")[0] == 302)
        self.assertEqual(self.typed("Demo/")[1], self.cluster.edge["url"] + "/tv")
        self.assertEqual(self.typed("nobody"), unknown)
        self.assertEqual(self.cluster.run("screen", "address", "off").returncode, 0)
        wait_for("its end", lambda: self.typed("demo") == unknown)

    def first_byte_of_tunnel(self, line):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        with (socket.create_connection(self.address, PATIENCE) as plain,
              context.wrap_socket(plain, server_hostname="hearth-tunnel.invalid") as tunnel,
              contextlib.suppress(ConnectionError, ssl.SSLError)):
            tunnel.sendall(line.encode())
            return tunnel.recv(1)
        return b""

    def test_a_tunnel_leads_only_to_the_ports_of_the_node_list(self):
        directory = self.cluster.one("directory", "eu")
        self.assertEqual(self.first_byte_of_tunnel(directory["listen"][0] + "\n"), b"+")
        for line in (directory["admin"] + "\n", "\n", "x" * 300):
            self.assertEqual(self.first_byte_of_tunnel(line), b"", line)


if __name__ == "__main__":
    unittest.main(verbosity=2)
