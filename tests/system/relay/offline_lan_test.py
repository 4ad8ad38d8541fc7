"""A gateway plays from its home while the only server is down.

The server and the gateways are in the laptop's network namespace, and the home is in the other one,
behind a firewall that lets only TCP port 24377 in."""

import contextlib
import http.client
import json
import shutil
import socket
import subprocess
import unittest
import urllib.parse

from clocks import Clocks
from cluster import MEDIA, padded_film, wait_for
from harness import DEGRADED, UNREACHABLE
from outputs import upnp
from outputs.friends_lan import LAPTOP, PHONE, TV, LanTest, ip
from suite import IS_LONG, PATIENCE

MIB = 1 << 20
PORT = 24377
GRACE = 180
MOVED = "10.77.0.40"
GATEWAY = ("gateway", "--admin", "127.0.0.1:0", "--http", "127.0.0.1:0")


def nft(rules):
    subprocess.run(["nft", "-f", "-"], input=rules, text=True, check=True)


def get(url, headers=None):
    address = urllib.parse.urlsplit(url)
    connection = http.client.HTTPConnection(address.netloc, timeout=PATIENCE)
    connection.request("GET", f"{address.path}?{address.query}",
                       headers={"Connection": "close", **(headers or {})})
    return connection.getresponse()


@unittest.skipUnless(shutil.which("nft"), "the firewalls need nft")
class OfflineLanTest(LanTest):
    def machine(self, name):
        machine = super().machine(name)
        machine.environment.update(self.clocks.environment)
        return machine

    def start_server(self):
        return self.server.start("serve", "--public", f"{LAPTOP}:21000",
                                 until=r"hearth://\S+").group()

    def start_home(self, *flags):
        self.home.stop()
        with self.as_device():
            self.home.start("home", "--admin", "127.0.0.1:0", "--media", self.media,
                            "--offline-grace", f"{GRACE}s", *flags, until="node.ready")

    def at_home(self, *arguments, **more):
        with self.as_device():
            return self.home.run(*arguments, **more)

    def start_gateway(self, machine, *flags):
        machine.stop()
        machine.start(*GATEWAY, *flags, until="node.ready")

    def pair(self, name, invitation):
        """The gateway learns of the home, and never of its addresses."""
        machine = self.machine(name)
        code = machine.start(*GATEWAY, "--join", invitation, until=r"code +(\S+)")[1]
        self.at_home("pair", code, "--yes")
        machine.said("node.ready")
        self.await_online(machine)
        return machine

    def is_online(self, machine):
        return [home["online"] for home in machine.ask("homes")["homes"]] == [True]

    def await_online(self, machine):
        wait_for("the home", lambda: self.is_online(machine), pause=0.5)

    def path(self):
        ended = self.laptop.attempt("path", "--json")
        return json.loads(ended.stdout)["homes"][0]["reasonCode"]

    def film_item(self):
        (item,) = self.laptop.ask("library", "search", "Big")["items"]
        return item

    def assert_plays_and_seeks(self):
        url = self.film_item()["mediaUrl"]
        for first in (0, 40 * MIB, 7 * MIB + 1):
            with get(url, {"Range": f"bytes={first}-{first + MIB - 1}"}) as answer:
                self.assertTrue(answer.read() == self.film[first:first + MIB], first)

    def assert_is_out(self, machine):
        self.assertFalse(self.is_online(machine))
        self.clocks.hurry_through(lambda: machine.run("library", "ls", code=UNREACHABLE))

    @contextlib.contextmanager
    def beacons(self):
        """Yields a list, which afterwards has what was broadcast meanwhile."""
        heard = []
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as listener:
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            listener.bind(("255.255.255.255", PORT))
            yield heard
            with contextlib.suppress(BlockingIOError):
                while True:
                    heard.append(listener.recv(2000, socket.MSG_DONTWAIT))

    def setUp(self):
        self.clocks = Clocks(self.work)
        self.media = self.work / "media"
        self.media.mkdir()
        self.film = padded_film(self.media / "Big.mp4", 64).read_bytes()
        self.song = min(MEDIA.rglob("*.mp3"))
        shutil.copy(self.song, self.media)
        with self.as_device():
            ip(f"addr del {PHONE}/24 dev eth0")
            nft(f"""table inet firewall {{ chain input {{
              type filter hook input priority filter; policy drop;
              iif lo accept; ct state established,related accept; tcp dport {PORT} accept;
            }}; }}""")
        self.server, self.home = self.machine("server"), self.machine("home")

    def join(self):
        with self.beacons() as heard:
            invitation = self.start_server()
            self.start_home("--join", invitation, "--account", "ann")
            self.stolen = self.pair("stolen", invitation)
            devices = json.loads(self.at_home("device", "ls", "--json"))
            (stolen,) = (each["id"] for each in devices if each["kind"] == "gateway")
            self.laptop = self.pair("laptop", invitation)
            self.stolen.stop()  # It never hears of its revocation.
            self.assertIn("confirmed", self.at_home("device", "revoke", stolen))
        self.assertEqual(heard, [])

    def both_restart_without_a_server(self):
        self.server.stop()
        self.home.stop()
        with self.as_device():
            ip(f"addr del {TV}/24 dev eth0", f"addr add {MOVED}/24 dev eth0")
        self.start_gateway(self.laptop, "--dlna", "wlan0")
        self.start_home()
        self.await_online(self.laptop)
        self.assertEqual(self.path(), "no_server")
        self.assert_plays_and_seeks()

    def every_protocol_works(self):
        self.laptop.run("playlist", "create", "Offline")
        self.assertIn("Offline", self.laptop.run("playlist", "ls"))

        made = self.laptop.ask("app-password", "create", "Phone")
        rest = urllib.parse.urljoin(self.film_item()["mediaUrl"], "/rest/")
        login = f"u={made['user']}&p={made['password']}&v=1.16.1&c=test&f=json"
        with get(f"{rest}getRandomSongs?{login}") as answer:
            (song,) = json.load(answer)["subsonic-response"]["randomSongs"]["song"]
        with get(f"{rest}stream?id={song['id']}&format=raw&{login}") as answer:
            self.assertTrue(answer.read() == self.song.read_bytes())

        television = upnp.Server(upnp.discover(LAPTOP))
        (track,) = television.search('upnp:class derivedfrom "object.item.audioItem"').objects
        with get(track.url) as answer:
            self.assertTrue(answer.read() == self.song.read_bytes())

    def a_film_outlasts_the_servers_return(self):
        with get(self.film_item()["mediaUrl"]) as answer:
            beginning = answer.read(MIB)
            self.start_server()
            wait_for("a tunnel", lambda: self.path() == "same_network", pause=0.5)
            self.assertTrue(beginning + answer.read() == self.film)

    def a_film_outlasts_the_servers_loss(self):
        self.at_home("https", "on")
        with get(self.film_item()["mediaUrl"]) as answer:
            beginning = answer.read(MIB)
            self.server.stop()
            self.outage_began = self.clocks.now()
            self.assert_plays_and_seeks()
            self.assertTrue(beginning + answer.read() == self.film)
        with self.as_device():
            status = self.home.attempt("https", "status")
        self.assertIn("connected to no server", status.stdout)
        self.assertEqual(status.returncode, DEGRADED)

    def others_stay_out(self):
        self.start_gateway(self.stolen)
        self.assert_is_out(self.stolen)
        self.start_gateway(self.laptop, "--direct", "off")
        self.assert_is_out(self.laptop)
        self.start_gateway(self.laptop)
        self.start_home("--direct", "off")
        with self.beacons() as heard:
            self.assert_is_out(self.laptop)
        self.assertEqual(heard, [])

    def the_last_address_serves_without_beacons(self):
        nft(f"""table inet firewall {{ chain input {{
          type filter hook input priority filter; udp dport {PORT} drop;
        }}; }}""")
        self.start_home("--direct", "lan")
        self.start_gateway(self.laptop)
        self.assert_plays_and_seeks()
        nft("delete table inet firewall")

    def the_grace_ends_although_the_home_restarts(self):
        self.clocks.hurry(self.outage_began + GRACE / 2 - self.clocks.now())
        self.start_home()
        restarted = self.clocks.now()
        self.await_online(self.laptop)
        self.clocks.hurry(self.outage_began + GRACE - 15 - self.clocks.now())
        self.await_online(self.laptop)
        self.clocks.hurry_until("the end of the grace", lambda: not self.is_online(self.laptop),
                                GRACE / 3)
        self.assertGreater(self.clocks.now() - self.outage_began, GRACE - 10)
        self.assertLess(self.clocks.now() - restarted, GRACE - 10)
        self.start_home()
        with self.beacons() as heard:
            self.assert_is_out(self.laptop)
        self.assertEqual(heard, [])

    def test_the_home_network_needs_no_server(self):
        self.join()
        self.both_restart_without_a_server()
        self.every_protocol_works()
        self.a_film_outlasts_the_servers_return()
        self.a_film_outlasts_the_servers_loss()
        self.others_stay_out()
        self.the_last_address_serves_without_beacons()
        if IS_LONG:  # LanSessions.RestartsDoNotRenewTheGraceButADirectoryDoes has the rule.
            self.the_grace_ends_although_the_home_restarts()


if __name__ == "__main__":
    unittest.main()
