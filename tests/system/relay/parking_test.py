"""Data connections are parked while somebody uses a home, and no longer."""

import os
import pathlib
import signal
import unittest

from cluster import Cluster, EdgeCluster, metrics_at, padded_film, timed, wait_for
from people import OK, Person
from relay.streaming import film_folder, pair_gateway
from suite import long_only

PARKED = "hearth_parked_connections"
HITS = "hearth_parked_hits_total"
MISSES = "hearth_parked_misses_total"


class ParkingCase(unittest.TestCase):
    def start(self, kind):
        self.media = film_folder(self, 4)
        self.film = (self.media / "Big.mp4").read_bytes()
        self.cluster = cluster = kind([self.media], regions="eu,us")
        self.addCleanup(cluster.close)
        cluster.start().settle()  # Unlike a listing, this is no use that parks connections.

    def all(self, role):
        return [each for each in self.cluster.ready["processes"] if each["role"] == role]

    def total(self, role, name=PARKED):
        return sum(self.cluster.metrics(each)[name] for each in self.all(role))

    def wait_until_parked(self, **counts):
        wait_for(f"parked connections: {counts}", lambda: all(
            self.total(role.replace("_", "-")) >= count for role, count in counts.items()),
            pause=0.1)


class GatewayTest(ParkingCase):
    def setUp(self):
        self.start(Cluster)
        self.owner = Person(self.cluster, self.cluster.data, "owner")

    def pair_gateway(self):
        """Returns a second gateway of the account."""
        known = self.device_ids()
        gateway = pair_gateway(self, self.cluster, self.owner)
        (self.laptop,) = self.device_ids() - known
        wait_for("its session", lambda: any(
            home["online"] for home in gateway.api("homes")["homes"]), pause=0.2)
        return gateway

    def device_ids(self):
        return {device["id"] for device in self.owner.json("device", "ls")}

    def sockets(self):
        def count(pid):
            found = 0
            for entry in pathlib.Path(f"/proc/{pid}/fd").iterdir():
                try:
                    found += os.readlink(entry).startswith("socket:")
                except FileNotFoundError:
                    continue
            return found
        return [count(each["pid"]) for each in self.all("home") + self.all("super-peer")]

    def test_connections_are_parked_for_a_device_in_use_and_die_with_its_revocation(self):
        gateway = self.pair_gateway()
        base = self.sockets()
        self.assertEqual([self.total(role) for role in ("super-peer", "home", "gateway")],
                         [0, 0, 0], "two gateways have sessions, and have only polled")

        item = gateway.media_items()[0]
        self.wait_until_parked(home=3, super_peer=5)
        for offset in range(0, 3_000_000, 300_000):
            wait_for("a refill", lambda: metrics_at(gateway.admin)[PARKED] >= 2
                     and self.total("home") >= 3)
            self.assertEqual(gateway.fetch(item, {"Range": f"bytes={offset}-{offset + 999}"}),
                             self.film[offset:offset + 1000])
        self.assertEqual([metrics_at(gateway.admin)[name] for name in (HITS, MISSES)], [10, 0])
        self.assertEqual([self.total("home", name) for name in (HITS, MISSES)], [10, 0])
        self.assertEqual(self.total("gateway"), 0, "nobody uses the other gateway")

        self.owner.json("device", "revoke", self.laptop)
        with timed("parking.end_after_revocation_s", 20):
            wait_for("the end of all data connections",
                     lambda: self.total("super-peer", "hearth_data_connections") == 0, pause=0.2)
        self.assertEqual((self.total("home"), metrics_at(gateway.admin)[PARKED]), (0, 0))
        wait_for(f"descriptors to return to {base}", lambda: all(
            now <= before for now, before in zip(self.sockets(), base, strict=True)), pause=0.2)

    @long_only  # It waits for a timer. The ParkingPermission unit tests have the rules.
    def test_a_suspension_closes_the_connections_of_a_device_that_does_not_react(self):
        gateway = self.pair_gateway()
        gateway.media_items()
        self.wait_until_parked(home=3, super_peer=5)
        gateway.process.send_signal(signal.SIGSTOP)
        self.addCleanup(gateway.process.send_signal, signal.SIGCONT)
        self.assertEqual(self.cluster.run("account", "suspend", "demo").returncode, OK)
        with timed("parking.end_after_suspension_s", 25):
            wait_for("the end of parking", lambda: self.total("super-peer") == 0, pause=0.2)

    def test_a_file_that_changed_after_it_was_listed_is_served_as_it_is_now(self):
        item = self.cluster.media_items()[0]
        changed = padded_film(self.media / "Big.mp4", 5, b"new").read_bytes()
        wait_for("the new file", lambda: self.cluster.request(item["mediaUrl"])[2] == changed,
                 pause=0.3)
        self.assertEqual(self.cluster.fetch(item, {"Range": "bytes=-100"}), changed[-100:])


class EdgeTest(ParkingCase):
    def test_a_signed_in_browser_finds_parked_connections_on_both_legs(self):
        self.start(EdgeCluster)
        browser = self.cluster.sign_in()
        self.assertEqual(self.cluster.https("/api/v1/homes", browser)[0], 200)
        self.wait_until_parked(edge=2, home=2)
        before = [self.total(role, HITS) for role in ("edge", "home")]
        self.assertEqual(self.cluster.https("/api/v1/homes", browser)[0], 200)
        self.assertEqual([self.total(role, HITS) - 1 for role in ("edge", "home")], before)


if __name__ == "__main__":
    unittest.main(verbosity=2)
