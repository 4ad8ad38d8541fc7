"""Screens, URLs for receivers and the phone as a remote control, with a script as the browser."""

import contextlib
import http.client
import socket
import ssl
import struct
import unittest
import urllib.parse

from access.streams import PAGE, token_in
from clocks import Clocks
from cluster import MEDIA, EdgeCluster, timed, wait_for
from ffmpeg_tools import make
from harness import Home, Site
from outputs import upnp
from outputs.household_tv_site import LAN_FLAGS, LAN_PORT, TAILSCALE_PEER, tailscale_peer
from outputs.proxied_home import Address, ProxiedHome
from outputs.screen_site import ABILITIES, Page, ScreenSite
from outputs.tv_site import H264, ScriptedRenderer
from suite import PATIENCE, sweep

SHORT_LIFE_S = 3600  # It outlasts any case, and is shorter than a screen's usual four hours.


class HomeWithClock(ProxiedHome):
    def __init__(self, folder, *flags):
        super().__init__(folder, *flags)
        self.clocks = Clocks(folder)
        self.environment |= self.clocks.environment

    def put_date_forward(self, seconds):
        """The monotonic clock stays, so that no timeout of HTTP cuts a stream meanwhile."""
        with self.clocks.file.open("r+b") as offsets:
            offsets.write(struct.pack("q", 1000 * seconds))


class ScreenTest(ScreenSite):
    home_type = HomeWithClock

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
            self.home.put_date_forward(SHORT_LIFE_S)
            wait_for("its time", lambda: not self.json("/api/v1/screens", self.phone)["screens"])

        for wish, end in (({"name": "Den"}, lambda: self.home.ask("screen", "end", "den")),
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
        page, other = self.add_screen(), self.home.sign_in()
        self.assertEqual(self.status(f"/api/v1/renderers/{page.id}", other), 404)
        self.assertEqual(self.status(f"/api/v1/screens/{page.id}", other, "DELETE"), 404)
        statuses = [self.status("/api/v1/screens", other, "POST", {"code": page.code})
                    for _ in range(11)]
        self.assertEqual(statuses, [404] * 10 + [429])
        for wish in ({"code": "O0"}, {"code": page.code, "expiresInS": 86_401}):
            self.assertEqual(self.status("/api/v1/screens", self.phone, "POST", wish), 400)

    def test_a_flood_of_waiting_screens_displaces_nobody(self):
        page, waiting = self.add_screen(), self.enterContext(Page(self.home.public))
        url = self.play(page, "Plain")["url"]
        for number in range(1500):
            self.json("/tv", {"X-Forwarded-For": f"198.51.100.{number % 250}"}, "POST")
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
            return self.library(f"items/{self.item(title)}/playback", "POST",
                                {**ABILITIES, "forReceiver": True})["url"]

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
        another = self.json("/api/v1/session", self.home.sign_in())["login"]["id"]
        self.assertEqual(self.status(film.replace(login, another)), 403)
        self.assert_cut(self.open(film), lambda: self.home.ask("login", "revoke", login))
        self.assertEqual(self.status(film), 403)

    def test_a_phone_plays_in_the_homes_network_while_the_owner_allows_it(self):
        radio = self.enterContext(ScriptedRenderer("Kitchen"))
        play = ("/api/v1/renderers/Kitchen/play", self.phone, "POST",
                {"home": self.home_id, "item": self.item("Big")})
        self.assertEqual(self.json("/api/v1/renderers", self.phone), {"renderers": []})
        self.assertEqual(self.status(*play), 404)
        self.home.ask("screen", "phones", "on")
        self.assertTrue(self.json("/api/v1/session", self.phone)["can"]["renderers"])
        self.assertEqual((self.json(*play)["state"], radio.state), ("playing", "PLAYING"))
        radio.faults["Stop"] = 501
        stops = radio.calls["Stop"]
        self.home.ask("screen", "phones", "off")
        wait_for("the order to stop", lambda: radio.calls["Stop"] > stops)
        self.assertEqual(self.status(*play), 404)
        del radio.faults["Stop"]
        self.home.ask("screen", "phones", "on")
        self.assertEqual(self.json(*play)["state"], "playing")
        self.home.ask("screen", "phones", "off")
        wait_for("the stop", lambda: radio.state == "STOPPED")
        self.assertEqual(self.status(*play), 404)


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class ReceiverTest(Site):
    """A Chromecast gets the wifi's numeric address, however the phone has reached the home."""

    def test_its_url_has_neither_the_computers_name_nor_the_vpns_address(self):
        make(self.work / "Media/Ferry (2019).mp4", ["testsrc=s=160x90:r=2:d=10"], H264)
        self.enterContext(tailscale_peer())
        home = self.enterContext(Home.standalone(self.work, *LAN_FLAGS)).settle()
        (film,) = home.view("films")
        path = f"/api/v1/{home.base}/items/{film['id']}/playback"
        wish = {"mimes": ["video/mp4"], "codecs": [{"codec": "h264"}], "forReceiver": True}
        for host, source in (("attic.local", "127.0.0.1"), ("100.64.0.1", TAILSCALE_PEER)):
            phone = Address(LAN_PORT, {"Hearth-Page": "1", "Host": f"{host}:{LAN_PORT}"}, source)
            invitation = {"invitation": token_in(home.ask("login", "invite")["url"])}
            with phone.open("/api/v1/session", {}, "POST", invitation) as answer:
                login = {"Cookie": answer.getheader("set-cookie").split(";")[0]}
            url = phone.json(path, login, "POST", wish)["url"]
            self.assertRegex(url, f"^http://127.0.0.1:{LAN_PORT}/cast/")
            self.assertEqual(Address(LAN_PORT).status(url), 200)
            own = phone.json(f"{path}?sameOrigin=true", login, "POST", wish)["url"]
            self.assertRegex(own, f"^http://{host}:{LAN_PORT}/cast/")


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
