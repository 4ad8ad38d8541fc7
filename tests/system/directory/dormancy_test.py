"""Homes that nobody uses leave their directory, and still let the right people in."""

import contextlib
import json
import subprocess
import unittest

from clocks import Clocks
from cluster import ALBUM, FILMS, free_port, timed, wait_for
from harness import Household, Phone, Site, plain_request
from servers.host import Host, HostSite

HOST = "music.example.org"
DOMAIN = "homes.example"
UNUSED_AFTER_S = 60
ANY_PORTS = ("--admin", "127.0.0.1:0", "--http", "127.0.0.1:0")


def connections_of(machine):
    listed = subprocess.check_output(["ss", "-Htnp", "state", "established"], text=True)
    return listed.count(f"pid={machine.process.pid},")


class ProxiedHousehold(Household):
    """Its home is behind a proxy, and its phone has a login that stems from the gateway."""

    def join(self):
        port = free_port()
        super().join("--public-url", f"https://{HOST}", "--public-listen", f"127.0.0.1:{port}")
        self.gateway_id = json.loads(self.gateway.operate("node", "status", "--json"))["id"]
        link = wait_for("an invitation", lambda: self.gateway.attempt(
            "login", "invite", "--json").stdout, pause=0.5)
        self.phone = Phone(f"http://127.0.0.1:{port}",
                           headers={"Host": HOST, "Origin": f"https://{HOST}"})
        self.phone.sign_in(json.loads(link)["url"], "Phone")
        return self

    def phone_status(self):
        return self.phone.send("GET", "/api/v1/homes")[0]


class DormantCase(Site):
    """The households in `accounts` were used and have become dormant."""

    accounts = ()

    @classmethod
    def joined(cls, account, invitation):
        household = ProxiedHousehold(cls.work / account, invitation, ALBUM)
        household.environment.update(cls.clocks.environment)
        cls.addClassCleanup(household.stop)
        return household.join()

    @classmethod
    def setUpClass(cls):
        cls.clocks = Clocks(cls.work)
        cls.server = cls.machine("server", Host)
        cls.server.environment.update(cls.clocks.environment)
        invitation = cls.server.serve_and_invite("--public", f"127.0.0.1:{free_port()}")
        cls.households = households = [cls.joined(name, invitation) for name in cls.accounts]
        for each in households:
            assert each.phone_status() == 200
            each.gateway.stop()
        cls.clocks.hurry(UNUSED_AFTER_S)
        wait_for("dormant homes", lambda: all(
            connections_of(each.home) == 1 for each in households), pause=0.5)


class DormancyTest(DormantCase):
    """No two tests wake the same household."""

    accounts = ("ann", "ben", "cay")

    def setUp(self):
        self.ann, self.ben, self.cay = self.households

    def test_a_dormant_home_is_healthy_and_a_phone_wakes_it(self):
        self.assertTrue(json.loads(self.ann.home.operate("node", "status", "--json"))["healthy"])
        self.assertEqual(connections_of(self.ann.home), 1)
        self.assertEqual(self.ann.phone_status(), 200)
        self.assertEqual(connections_of(self.ann.home), 2)

    def test_a_gateway_is_served(self):
        self.assertEqual(connections_of(self.ben.home), 1)
        self.ben.gateway.start("gateway", *ANY_PORTS, until="node.ready")
        self.assertIn("Tones", self.ben.gateway.run("library", "search", "tones"))

    def test_a_change_of_the_account_wakes_the_home(self):
        cay = self.cay
        self.assertEqual(connections_of(cay.home), 1)
        # This command does not talk to the home, which by itself would call after most of an hour.
        cay.manage("device", "rename", cay.gateway_id, "Laptop")
        with timed("dormancy.wake_s", 5):
            wait_for("its call to the directory", lambda: connections_of(cay.home) == 2, pause=0.2)
        cay.manage("device", "revoke", cay.gateway_id)
        with timed("dormancy.refusal_s", 10):
            wait_for("the phone's refusal", lambda: cay.phone_status() == 401, pause=0.5)


class LostServerTest(DormantCase):
    accounts = ("dee",)

    def test_without_a_server_a_known_phone_gets_in(self):
        (dee,) = self.households
        self.assertEqual(connections_of(dee.home), 1)
        self.server.stop()
        self.assertEqual(dee.phone_status(), 200)


class ShortAddressTest(HostSite):
    """The short address of a dormant home resolves, although the home has left its directory."""

    def setUp(self):
        self.clocks = Clocks(self.work)
        self.environment = self.clocks.environment
        self.server, self.home = self.machine("server"), self.machine("ann")
        self.port = free_port()
        self.flags = ("--public", f"127.0.0.1:{free_port()}", "--domain", DOMAIN, "--edge-port",
                      self.port)
        invitation = self.server.serve_and_invite(*self.flags)
        # The site redirects whether or not the home has a certificate, so no CA listens there.
        self.home.environment["HEARTH_HOME__ACME_DIRECTORY"] = f"https://127.0.0.1:{free_port()}/"
        self.home.environment["HEARTH_HOME__HTTPS"] = "true"
        self.home.start_home(invitation, "--http", "127.0.0.1:0", media=FILMS)
        self.home.run("screen", "address", "on")

    def status(self):
        with contextlib.suppress(ConnectionError):
            return plain_request(self.port, "/ann", {"Host": DOMAIN})[0]
        return None

    def assert_resolves_when_dormant(self):
        wait_for("the short address", lambda: self.status() == 302, pause=0.2)
        self.clocks.hurry(60)  # A home that is still reconnecting also has one connection.
        self.clocks.hurry_until("a dormant home", lambda: connections_of(self.home) == 1, 120)
        self.assertEqual((self.status(), connections_of(self.home)), (302, 1))

    def test_it_lasts_through_a_restart_until_it_is_turned_off(self):
        self.assert_resolves_when_dormant()
        self.server.serve_and_invite(*self.flags)
        self.assert_resolves_when_dormant()
        self.home.run("screen", "address", "off")
        wait_for("its end", lambda: self.status() == 404, pause=0.2)


if __name__ == "__main__":
    unittest.main()
