"""The short address of a dormant home resolves, although the home has left its directory."""

import contextlib
import http.client
import subprocess
import unittest

from clocks import Clocks
from cluster import FILMS, free_port, wait_for
from harness import Site
from suite import PATIENCE

DOMAIN = "homes.example"


class ShortAddressTest(Site):
    def machine(self, name):
        machine = super().machine(name)
        machine.environment.update(self.clocks.environment)
        return machine

    def setUp(self):
        self.clocks = Clocks(self.work)
        self.server, self.home = self.machine("server"), self.machine("ann")
        self.port = free_port()
        self.serve = ("serve", "--public", f"127.0.0.1:{free_port()}", "--domain", DOMAIN,
                      "--edge-port", self.port)
        invitation = self.server.start(*self.serve, until=r"hearth://\S+").group()
        # The site redirects whether or not the home has a certificate, so no CA listens there.
        self.home.environment["HEARTH_HOME__ACME_DIRECTORY"] = f"https://127.0.0.1:{free_port()}/"
        self.home.environment["HEARTH_HOME__HTTPS"] = "true"
        self.home.start("home", "--admin", "127.0.0.1:0", "--http", "127.0.0.1:0", "--join",
                        invitation, "--account", "ann", "--media", FILMS,
                        until="node.ready")
        self.home.run("screen", "address", "on")

    def status(self):
        edge = http.client.HTTPConnection("127.0.0.1", self.port, PATIENCE)
        with contextlib.suppress(ConnectionError), contextlib.closing(edge):
            edge.request("GET", "/ann", headers={"Host": DOMAIN})
            return edge.getresponse().status
        return None

    def connections(self):
        listed = subprocess.check_output(["ss", "-Htnp", "state", "established"], text=True)
        return listed.count(f"pid={self.home.process.pid},")

    def assert_resolves_when_dormant(self):
        wait_for("the short address", lambda: self.status() == 302, pause=0.2)
        self.clocks.hurry(60)  # A home that is still reconnecting also has one connection.
        self.clocks.hurry_until("a dormant home", lambda: self.connections() == 1, 120)
        self.assertEqual((self.status(), self.connections()), (302, 1))

    def test_it_lasts_through_a_restart_until_it_is_turned_off(self):
        self.assert_resolves_when_dormant()
        self.server.stop()
        self.server.start(*self.serve, until="hearth://")
        self.assert_resolves_when_dormant()
        self.home.run("screen", "address", "off")
        wait_for("its end", lambda: self.status() == 404, pause=0.2)


if __name__ == "__main__":
    unittest.main()
