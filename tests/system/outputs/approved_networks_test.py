"""What needs no login is served only in networks that the owner has approved."""

import random
import shutil
import signal
import socket
import time
import unittest

from cluster import wait_for
from harness import LINK
from outputs import upnp
from outputs.dlna_site import write_track
from outputs.friends_lan import LAPTOP, TV, LanTest, ip, lan_phone
from suite import sweep

ROUTER = "10.77.0.1"
HOME, CAFE, HOTEL = (f"02:00:00:00:00:0{number}" for number in (1, 2, 3))
FLAGS = ("--lan", "auto", "--dlna", "auto")
SILENCE_S = 0.5  # No answer may come for so long, which a slow machine cannot fail.
GRACE_S = 3  # For so long, the home waits for a router after its link has changed.
SLEEP_S = 5  # A home that stands still for so long has slept.


class NetworksTest(LanTest):
    """Every place has the same subnet, and differs only in its router's MAC address."""

    def setUp(self):
        self.pc = self.home("pc")
        write_track(self.pc.folder / "Music/One.mp3", TIT2="One")
        self.travel(HOME)

    def travel(self, router, address=LAPTOP):
        ip("addr flush dev wlan0", "link set wlan0 down")
        self.address = address
        if router:
            with self.as_device():
                ip(f"link set eth0 address {router}", f"addr replace {ROUTER}/24 dev eth0",
                   "neigh flush dev eth0")
            ip("link set wlan0 up", f"addr add {address}/24 dev wlan0",
               f"route add default via {ROUTER}")

    def silence_router(self):
        """The link stays up, and the kernel has forgotten the router, as after a minute."""
        with self.as_device():
            ip(f"addr del {ROUTER}/24 dev eth0")
        ip("neigh flush dev wlan0")

    def wake_router(self, router):
        with self.as_device():
            ip(f"link set eth0 address {router}", f"addr add {ROUTER}/24 dev eth0")
        ip("neigh flush dev wlan0")

    def start(self, *flags):
        self.page = self.pc.up("--media", self.pc.folder / "Music", *flags).page

    def serves(self):
        try:
            with self.as_device():
                url = f"http://{self.address}:8200/description.xml"
                return upnp.request(url, source=TV).status == 200
        except ConnectionError:
            return False

    def is_found_by_apps(self):
        with self.as_device(), socket.socket(type=socket.SOCK_DGRAM) as asker:
            asker.settimeout(SILENCE_S)
            asker.sendto(b"Who is JellyfinServer?", (self.address, 7359))
            try:
                return bool(asker.recv(999))
            except TimeoutError:
                return False

    def findings(self):
        return {each["check"] for each in self.page.get("manage/health")["findings"]}

    def expect_silence(self):
        self.assertFalse(self.serves())
        wait_for("the finding", lambda: "network" in self.findings())
        self.assertFalse(self.serves())

    def test_a_cafe_with_the_same_subnet_gets_nothing(self):
        self.start(*FLAGS)
        wait_for("DLNA", self.serves)
        wait_for("the answer to TV apps", self.is_found_by_apps)
        self.travel(CAFE)
        self.expect_silence()
        self.assertFalse(self.is_found_by_apps())
        with self.as_device():
            self.assertIsNone(upnp.discover(TV, patience=SILENCE_S))
        self.assertIn("hearth network approve", self.pc.run("dlna", "status"))

    def test_a_silent_router_ends_nothing_until_another_one_answers(self):
        self.start(*FLAGS)
        wait_for("DLNA", self.serves)
        self.silence_router()
        time.sleep(GRACE_S + 2)
        self.assertTrue(self.serves())
        wait_for("the answer to TV apps", self.is_found_by_apps)
        self.assertNotIn("network", self.findings())
        self.wake_router(CAFE)
        wait_for("the refusal", lambda: not self.serves())
        self.expect_silence()

    def test_a_silent_router_is_unknown_after_a_short_break_of_the_link_or_a_sleep(self):
        def break_link():
            with self.as_device():
                ip("link set eth0 down", "link set eth0 up", "route add 224.0.0.0/4 dev eth0")

        def sleep():
            self.pc.process.send_signal(signal.SIGSTOP)
            time.sleep(SLEEP_S)
            self.pc.process.send_signal(signal.SIGCONT)

        self.start(*FLAGS)
        for leave in (break_link, sleep):
            wait_for("DLNA", self.serves)
            self.silence_router()
            leave()
            wait_for("the refusal", lambda: not self.serves())
            self.expect_silence()
            self.wake_router(HOME)

    def test_the_switch_approves_its_network_once_the_router_answers(self):
        self.silence_router()
        self.start("--standalone")
        self.pc.run("dlna", "on")
        time.sleep(GRACE_S + 2)
        self.assertTrue(self.serves())
        self.wake_router(HOME)
        wait_for("the approval", lambda: HOME in (self.pc.data / "dlna_networks.json").read_text())
        self.start()
        wait_for("DLNA", self.serves)

    def test_the_switch_approves_no_router_that_answers_after_a_journey(self):
        self.silence_router()
        self.start("--standalone")
        self.pc.run("dlna", "on")
        self.travel(CAFE)
        self.expect_silence()

    def test_the_owners_phone_plays_behind_a_new_router_and_approves_it(self):
        self.start(*FLAGS)
        phone = lan_phone()
        phone.sign_in(self.pc.ask("login", "invite", "--lan")["url"])
        self.travel(CAFE)
        self.expect_silence()
        wait_for("the wifi address", lambda: self.page.get("lan").get("newNetwork"))
        self.assertEqual(phone.send("GET", phone.track()["mediaUrl"])[0], 200)
        self.assertEqual(phone.send("POST", "/api/v1/manage/networks")[0], 204)
        self.assertTrue(self.serves())
        self.assertNotIn("network", self.findings())

    def test_a_home_of_an_earlier_release_approves_where_it_is_once(self):
        self.start(*FLAGS)
        self.pc.stop()
        for name in ("dlna_networks.json", "lan_networks.json"):
            (self.pc.data / name).unlink(missing_ok=True)
        self.travel(None)  # It starts before its network is up.
        self.start()
        self.travel(CAFE)
        wait_for("DLNA", self.serves)
        self.travel(HOTEL)
        self.start()
        self.expect_silence()

    def test_the_switch_approves_no_network_that_comes_later(self):
        self.travel(None)
        self.start("--standalone")
        self.pc.run("dlna", "on")
        self.travel(HOTEL)
        self.expect_silence()

    def test_a_damaged_file_approves_nothing(self):
        self.start(*FLAGS)
        (self.pc.data / "dlna_networks.json").write_text("{")
        self.start(*FLAGS)
        self.expect_silence()
        self.pc.run("network", "approve")
        self.assertTrue(self.serves())

    def test_only_the_owners_word_approves(self):
        """Journeys, new addresses and restarts with the same flags approve nothing."""
        for seed in range(sweep(1, 10)):
            draw, router, approved = random.Random(seed), HOME, {HOME}
            self.travel(HOME)
            self.pc.stop()
            shutil.rmtree(self.pc.data, ignore_errors=True)
            self.start(*FLAGS)
            steps = ["travel"] * 5 + ["restart"] * 3 + ["approve", "switch", "forget"]
            for step in draw.sample(steps, len(steps)):
                if step == "travel":
                    router = draw.choice([HOME, CAFE, HOTEL])
                    self.travel(router, f"10.77.0.{draw.randrange(100, 200)}")
                elif step == "restart":
                    self.start(*FLAGS)
                elif step == "switch":
                    self.pc.run("dlna", "off")
                    self.pc.run("dlna", "on")
                    approved.add(router)
                else:
                    self.pc.run("network", step)
                    approved = approved | {router} if step == "approve" else set()
                with self.subTest(seed=seed, step=step, router=router):
                    if router in approved:
                        wait_for("DLNA", self.serves)
                    else:
                        wait_for("the refusal",
                                 lambda: self.page.get("manage/dlna").get("needsApproval"))
                        self.assertFalse(self.serves())

    def test_a_gateway_follows_the_same_rule(self):
        laptop, invitation = self.machine("laptop"), self.serve()
        laptop.start("gateway", "--join", invitation, "--account", "ann", "--dlna", "auto",
                     "--admin", "127.0.0.1:0", until=LINK)
        wait_for("DLNA", self.serves)
        self.travel(CAFE)
        self.assertFalse(self.serves())
        laptop.said("hearth network approve")
        laptop.run("network", "approve")
        self.assertTrue(self.serves())


if __name__ == "__main__":
    unittest.main(verbosity=2)
