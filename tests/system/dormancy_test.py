"""Homes that nobody uses leave their directory, and still let the right people in."""

import json
import pathlib
import subprocess
import tempfile
import unittest

from cluster import MEDIA, free_port, wait_for
from https_site import plain_request
from serve_test import Machine

HOST = "music.example.org"
ANY_PORTS = ("--admin", "127.0.0.1:0", "--http", "127.0.0.1:0")


class Household:
    """A home behind a proxy, and a phone whose login stems from the household's gateway."""

    def __init__(self, test, name, invitation):
        self.port = free_port()
        self.home, self.gateway = test.machine(name), test.machine(f"{name}-gateway")
        self.home.start("home", *ANY_PORTS, "--join", invitation, "--account", name, "--media",
                        MEDIA / "Music", "--public-url", f"https://{HOST}", "--public-listen",
                        f"127.0.0.1:{self.port}", until="node.ready")
        code = self.gateway.start("gateway", *ANY_PORTS, "--join", invitation,
                                  until=r"code +(\S+)")[1]
        self.home.run("pair", code, "--yes")
        self.gateway.said("node.ready")
        self.gateway_id = json.loads(self.gateway.operate("node", "status", "--json"))["id"]
        link = wait_for("an invitation", lambda: self.gateway.attempt(
            "login", "invite", "--json").stdout, 30, 0.5)
        self.headers = {"Host": HOST, "Hearth-Page": "1", "Origin": f"https://{HOST}",
                        "Content-Type": "application/json"}
        wish = {"invitation": json.loads(link)["url"].rsplit("/", 1)[1], "name": "Phone"}
        status, head, text = plain_request(self.port, "/api/v1/session", self.headers, "POST",
                                           json.dumps(wish))
        test.assertEqual(status, 200, text)
        self.headers["Cookie"] = head["set-cookie"].split(";")[0]

    def phone_status(self):
        return plain_request(self.port, "/api/v1/homes", self.headers)[0]

    def connections(self):
        listed = subprocess.check_output(["ss", "-Htnp", "state", "established"], text=True)
        return listed.count(f"pid={self.home.process.pid},")


class DormancyTest(unittest.TestCase):
    def machine(self, name):
        machine = Machine(self.work / name)
        self.addCleanup(machine.stop)
        return machine

    def test_after_use_homes_keep_one_connection_and_wake_for_callers_and_changes(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        server = self.machine("server")
        invitation = server.start("serve", "--public", f"127.0.0.1:{free_port()}",
                                  until=r"hearth://\S+").group()
        ann, ben, cay, dee = households = [Household(self, name, invitation)
                                           for name in ("ann", "ben", "cay", "dee")]
        for each in households:
            self.assertEqual(each.phone_status(), 200)
            each.gateway.stop()
        wait_for("dormant homes", lambda: all(each.connections() == 1 for each in households),
                 150, 1)
        self.assertTrue(json.loads(ann.home.operate("node", "status", "--json"))["healthy"])

        self.assertEqual(ann.phone_status(), 200)
        self.assertEqual(ann.connections(), 2)

        ben.gateway.start("gateway", *ANY_PORTS, until="node.ready")
        self.assertIn("Tones", ben.gateway.run("library", "search", "tones"))

        # This command does not talk to the home.
        self.assertEqual(cay.connections(), 1)
        cay.home.run("device", "rename", cay.gateway_id, "Laptop")
        wait_for("the home's call to the directory", lambda: cay.connections() == 2, 5)
        cay.home.run("device", "revoke", cay.gateway_id)
        wait_for("the phone's refusal", lambda: cay.phone_status() == 401, 10, 0.5)

        self.assertEqual(dee.connections(), 1)
        server.stop()
        self.assertEqual(dee.phone_status(), 200)


if __name__ == "__main__":
    unittest.main()
