"""A home serves its wifi and a VPN together. A third network namespace holds the VPN's phones."""

import fcntl
import json
import os
import re
import select
import struct
import subprocess
import threading
import unittest

from access.family_site import make_song
from cluster import wait_for
from harness import NOT_FOUND, USAGE, Phone
from harness.clients import Client
from home.plain_site import PlainHome
from outputs.friends_lan import LAPTOP, PORT, LanTest, enter_new_namespace, ip

HOME, HOME6 = "100.101.102.103", "fd7a:115c:a1e0::1"
AWAY, AWAY6, PUBLIC = "100.88.1.2", "fd7a:115c:a1e0::2", "203.0.113.9"
WIFI, VPN = f"http://{LAPTOP}:{PORT}", f"http://{HOME}:{PORT}"


def open_tunnel(name):
    """A point-to-point interface, as Tailscale and WireGuard make. It ends with its descriptor."""
    tunsetiff, iff_tun, iff_no_pi = 0x400454CA, 0x0001, 0x1000
    try:
        tunnel = os.open("/dev/net/tun", os.O_RDWR)
    except OSError as error:
        raise unittest.SkipTest("a VPN needs /dev/net/tun") from error
    fcntl.ioctl(tunnel, tunsetiff, struct.pack("16sH22x", name.encode(), iff_tun | iff_no_pi))
    return tunnel


class Tunnel(threading.Thread):
    """Carries packets between two tunnel interfaces until `close`."""

    def __init__(self, near, far):
        super().__init__()
        self.ends = {near: far, far: near}
        self.closed, self.closing = os.pipe()
        self.start()

    def run(self):
        while self.closed not in (ready := select.select([*self.ends, self.closed], [], [])[0]):
            for end in ready:
                try:
                    os.write(self.ends[end], os.read(end, 1 << 16))
                except OSError:  # The other end is not up yet.
                    continue

    def close(self):
        if self.is_alive():
            os.close(self.closing)
            self.join()
            for each in (*self.ends, self.closed):
                os.close(each)


class VpnTest(LanTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        with cls.namespace(cls.laptop):
            cls.away = enter_new_namespace()
        # Tailscale keeps its routes in a table of their own.
        for family in ("-4", "-6"):
            subprocess.run(["ip", family, "rule", "add", "lookup", "52"], check=True)
        make_song(cls.work / "media/Song.mp3", 300)

    def setUp(self):
        self.pc = self.machine("pc", PlainHome)

    def connect(self, name="tailscale0", address=f"{HOME}/32", peers=(AWAY, PUBLIC)):
        with self.namespace(self.away):
            far = open_tunnel("vpn")
            ip("link set vpn up", *(f"addr add {peer}/32 dev vpn" for peer in peers),
               f"addr add {AWAY6}/128 dev vpn nodad", "route add default dev vpn",
               f"route add {HOME6} dev vpn")
        tunnel = Tunnel(open_tunnel(name), far)
        self.addCleanup(tunnel.close)
        ip(f"link set {name} up", f"addr add {address} dev {name}",
           f"addr add {HOME6}/128 dev {name} nodad",
           *(f"route add {peer} dev {name} table 52" for peer in (*peers, AWAY6)))
        return tunnel

    def start(self, *flags):
        """Returns what the home has printed."""
        self.pc.up("--standalone", "--media", self.work / "media", *flags).said("data folder is")
        self.page = self.pc.settle().page
        return self.pc.log()

    def send(self, where, url, body=None, source=None, **headers):
        client = Client(url, network=lambda: self.namespace(where), source=source,
                        headers={"Hearth-Page": "1"})
        return client.send("GET" if body is None else "POST", url, body or None, **headers)

    def assert_plays(self, where, invitation):
        phone = Phone.invited(invitation, network=lambda: self.namespace(where))
        self.assertEqual(phone.fetch(phone.track()["mediaUrl"]),
                         (self.work / "media/Song.mp3").read_bytes())

    def invite(self, *flags):
        return self.pc.ask("login", "invite", *flags)

    def test_the_printed_link_of_a_vpn_alone_works(self):
        self.connect()
        link = re.search(r"\S+/#/signin/\w+", self.start("--lan", "tailscale0"))[0]
        self.assertTrue(link.startswith(VPN))
        self.assert_plays(self.away, link)
        self.assertRaises(ConnectionRefusedError, self.send, self.devices, WIFI)

    def test_a_tv_app_signs_in_and_plays_through_the_vpn(self):
        self.connect()
        self.start("--lan", "auto", "--lan", "tailscale0")

        def ask(path, body=None):
            return json.loads(self.send(self.away, f"{VPN}/{path}", body)[2])

        self.assertEqual(ask("System/Info/Public")["LocalAddress"], VPN)
        asked = ask("QuickConnect/Initiate", {})
        self.pc.run("login", "approve", asked["Code"])
        token = ask("Users/AuthenticateWithQuickConnect", asked)["AccessToken"]
        songs = f"Items?includeItemTypes=Audio&ApiKey={token}"
        (song,) = ask(songs)["Items"]
        for where, origin in ((self.away, VPN), (self.devices, WIFI)):
            self.assertEqual(self.send(where, f"{origin}/Audio/{song['Id']}/stream")[2],
                             (self.work / "media/Song.mp3").read_bytes())

    def test_both_are_served_and_remembered(self):
        self.connect()
        log = self.start("--lan", "auto", "--lan", "tailscale0")
        self.assert_plays(self.away, re.search(r"Through the VPN: (\S+)", log)[1])
        self.start()
        self.assert_plays(self.devices, self.invite()["url"])
        self.assert_plays(self.away, self.invite()["vpnUrl"])
        self.assertTrue(self.invite("--vpn")["url"].startswith(VPN))
        self.assertIn(f"Through the VPN: {VPN}", self.pc.run("app-password", "create", "Car"))
        self.assertIn(f"{WIFI} and {VPN}", self.pc.run("doctor"))

    def test_a_phone_in_the_vpn_may_use_ipv6_a_name_or_the_address_on_the_wifi(self):
        self.connect()
        self.start("--lan", "tailscale0, auto")
        for origin in (f"http://[{HOME6}]:{PORT}", WIFI):
            self.assert_plays(self.away, self.invite()["url"].replace(WIFI, origin))
        for host, status in (("attic", 200), ("attic.tail1234.ts.net", 200), ("ts.example", 421)):
            self.assertEqual(self.send(self.away, VPN, Host=f"{host}:{PORT}")[0], status, host)

    def test_only_private_peers_behind_the_named_vpn_are_admitted(self):
        self.connect()
        ip("route add 100.64.0.7 dev wlan0")
        with self.as_device():
            ip("addr add 100.64.0.7/32 dev eth0", f"route add {HOME} via {LAPTOP}")
        self.start("--lan", "auto")
        self.assertEqual(self.send(self.away, WIFI)[0], 403)
        self.assertRaises(ConnectionRefusedError, self.send, self.away, VPN)
        self.assertIn("no VPN", self.pc.run("login", "invite", "--vpn", code=NOT_FOUND))
        self.start("--lan", "auto,tailscale0")
        self.assertEqual(self.send(self.away, VPN, source=PUBLIC)[0], 403)
        for origin in (VPN, WIFI):
            self.assertEqual(self.send(self.devices, origin, source="100.64.0.7")[0], 403)

    def test_a_wireguard_interface_of_any_name_serves_its_subnet_and_its_routes(self):
        peers = ("10.8.0.2", "192.168.44.5")
        self.connect("family", "10.8.0.1/24", peers)
        self.start("--lan", "auto,family")
        for peer in peers:
            self.assertEqual(self.send(self.away, f"http://10.8.0.1:{PORT}", source=peer)[0], 200)

    def test_a_vpn_may_start_later_and_restart(self):
        self.assertIn("tailscale0 has no address", self.start("--lan", "auto,tailscale0"))
        for _ in range(2):
            wait_for("its absence", lambda: self.page.get("lan").get("missing") == ["tailscale0"])
            self.assertIn("tailscale0", self.pc.attempt("doctor").stdout)
            self.assertEqual(self.send(self.devices, WIFI)[0], 200)
            tunnel = self.connect()
            wait_for("the VPN", lambda: self.page.get("lan").get("vpnUrl") == VPN)
            self.assert_plays(self.away, self.invite("--vpn")["url"])
            tunnel.close()

    def test_the_page_adds_and_removes_a_vpn(self):
        self.connect()
        self.start("--lan", "auto")
        self.assertEqual(self.page.get("lan")["vpns"], ["tailscale0"])
        self.page.call("PUT", "lan", {"enabled": True, "interfaces": ["auto", "tailscale0"]})
        self.start()
        self.assertEqual(self.send(self.away, VPN)[0], 200)
        status = self.page.call("PUT", "lan", {"enabled": True, "interfaces": ["auto"]})
        self.assertEqual(status, {"enabled": True, "url": WIFI, "vpns": ["tailscale0"]})
        self.assertEqual(self.send(self.away, WIFI)[0], 403)

    def test_the_vpn_is_remembered_while_the_address_is_off(self):
        self.connect()
        self.start("--lan", "auto,tailscale0")
        self.page.call("PUT", "lan", {"enabled": False})
        self.start()
        self.assertEqual(self.page.call("PUT", "lan", {"enabled": True})["vpnUrl"], VPN)

    def test_a_list_without_a_name_is_explained(self):
        self.assertIn("give off, or interfaces", self.pc.operate("home", "--lan", ",", code=USAGE))

    def test_a_list_that_cannot_work_is_refused(self):
        for typed in ("auto,off", "eth7,eth8", "auto," + "x" * 300):
            self.assertIn("--lan", self.pc.operate("home", "--lan", typed, code=USAGE))

    def test_the_households_tv_stays_on_the_wifi(self):
        self.connect()
        self.start("--lan", "auto,tailscale0")
        knocked = json.loads(self.send(self.devices, f"{WIFI}/tv", {})[2])
        self.pc.run("screen", "approve", knocked["code"], "--household", "--all-folders")
        answer = self.send(self.devices, f"{WIFI}/tv/{knocked['secret']}/abilities", {"mimes": []})
        wish = {"token": json.loads(answer[2])["token"]}
        self.assertEqual([self.send(self.away, f"{origin}/tv", wish)[0] for origin in (VPN, WIFI)],
                         [403, 403])
        self.assertLess(self.send(self.devices, f"{WIFI}/tv", wish)[0], 300)

    def test_dlna_stays_on_the_wifi(self):
        self.connect()
        self.start("--lan", "auto,tailscale0", "--dlna", "auto")
        self.assertNotEqual(self.send(self.devices, f"http://{LAPTOP}:8200")[0], 403)
        self.assertEqual(self.send(self.away, f"http://{LAPTOP}:8200")[0], 403)
        self.assertRaises(ConnectionRefusedError, self.send, self.away, f"http://{HOME}:8200")


if __name__ == "__main__":
    unittest.main()
