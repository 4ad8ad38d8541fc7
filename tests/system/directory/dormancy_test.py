"""Homes that nobody uses leave their directory, and still let the right people in."""

import json
import subprocess
import unittest

from clocks import Clocks
from cluster import ALBUM, free_port, timed, wait_for
from harness import Household, Phone, Site

HOST = "music.example.org"
UNUSED_AFTER_S = 60
ANY_PORTS = ("--admin", "127.0.0.1:0", "--http", "127.0.0.1:0")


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

    def connections(self):
        listed = subprocess.check_output(["ss", "-Htnp", "state", "established"], text=True)
        return listed.count(f"pid={self.home.process.pid},")


class DormancyTest(Site):
    """The households were used and have become dormant. No two tests wake the same one."""

    @classmethod
    def joined(cls, account, invitation):
        household = ProxiedHousehold(cls.work / account, invitation, ALBUM)
        household.environment.update(cls.clocks.environment)
        cls.addClassCleanup(household.stop)
        return household.join()

    @classmethod
    def setUpClass(cls):
        cls.clocks = Clocks(cls.work)
        cls.server = cls.machine("server")
        cls.server.environment.update(cls.clocks.environment)
        invitation = cls.server.start("serve", "--public", f"127.0.0.1:{free_port()}",
                                      until=r"hearth://\S+").group()
        cls.ann, cls.ben, cls.cay, cls.dee = households = [
            cls.joined(name, invitation) for name in ("ann", "ben", "cay", "dee")]
        for each in households:
            assert each.phone_status() == 200
            each.gateway.stop()
        cls.clocks.hurry(UNUSED_AFTER_S)
        wait_for("dormant homes", lambda: all(each.connections() == 1 for each in households),
                 pause=0.5)

    def test_a_dormant_home_is_healthy(self):
        self.assertTrue(json.loads(self.dee.home.operate("node", "status", "--json"))["healthy"])
        self.assertEqual(self.dee.connections(), 1)

    def test_a_phone_wakes_the_home(self):
        self.assertEqual(self.ann.connections(), 1)
        self.assertEqual(self.ann.phone_status(), 200)
        self.assertEqual(self.ann.connections(), 2)

    def test_a_gateway_is_served(self):
        self.assertEqual(self.ben.connections(), 1)
        self.ben.gateway.start("gateway", *ANY_PORTS, until="node.ready")
        self.assertIn("Tones", self.ben.gateway.run("library", "search", "tones"))

    def test_a_change_of_the_account_wakes_the_home(self):
        cay = self.cay
        self.assertEqual(cay.connections(), 1)
        # This command does not talk to the home, which by itself would call after most of an hour.
        cay.manage("device", "rename", cay.gateway_id, "Laptop")
        with timed("dormancy.wake_s", 5):
            wait_for("the home's call to the directory", lambda: cay.connections() == 2, pause=0.2)
        cay.manage("device", "revoke", cay.gateway_id)
        with timed("dormancy.refusal_s", 10):
            wait_for("the phone's refusal", lambda: cay.phone_status() == 401, pause=0.5)

    def test_without_a_server_a_known_phone_gets_in(self):
        """It ends the server, and its name makes it the last test."""
        self.assertEqual(self.dee.connections(), 1)
        self.server.stop()
        self.assertEqual(self.dee.phone_status(), 200)


if __name__ == "__main__":
    unittest.main()
