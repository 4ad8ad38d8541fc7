"""Streams on a direct path, and what the servers can do to them. `./dev journey paths` has the
routers, the cut paths and the revocation."""

import http.client
import os
import pathlib
import random
import signal
import tempfile
import unittest

from clocks import Clocks
from cluster import Cluster, in_background, measured, padded_film, wait_for
from relay.lan_interface import add_lan_interface
from relay.streaming import path_of
from suite import long_only

MIB = 1 << 20


def setUpModule():
    add_lan_interface()


class DirectTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.media = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.film = padded_film(cls.media / "Big.mp4", 96).read_bytes()

    def setUp(self):
        self.cluster = Cluster([self.media], regions="eu", options=["--direct", "lan"])
        self.addCleanup(self.cluster.close)
        self.clocks = Clocks(self.cluster.work)
        self.cluster.environment.update(self.clocks.environment)
        self.cluster.start().scanned(1)
        (self.item,) = self.cluster.media_items()
        self.path_url = f"homes/{self.cluster.home()['id']}/path"
        shown = self.cluster.api(self.path_url)
        self.assertEqual((shown["path"], shown["bytesPerSecond"]), ("lan", None), shown)

    def process(self, role):
        return next(each for each in self.cluster.ready["processes"] if each["role"] == role)

    def metric(self, role, name):
        return self.cluster.metrics(self.process(role))[name]

    def play(self):
        connection = self.cluster.connection()
        self.addCleanup(connection.close)
        connection.request("GET", path_of(self.item["mediaUrl"]))
        return connection.getresponse()

    def test_seeks_are_exact_and_leave_no_descriptors(self):
        def descriptors():
            return [len(os.listdir(f"/proc/{self.process(role)['pid']}/fd"))
                    for role in ("home", "gateway")]

        def seek(seed):
            chance = random.Random(seed)
            for _ in range(50):
                first = chance.randrange(len(self.film) - MIB)
                last = first + chance.randrange(200_000)
                got = self.cluster.fetch(self.item, {"Range": f"bytes={first}-{last}"})
                self.assertTrue(got == self.film[first:last + 1], (first, last))

        seek(0)
        base = descriptors()
        for join in [in_background(lambda seed=seed: seek(seed)) for seed in range(1, 9)]:
            join()
        self.assertEqual(self.metric("home", "hearth_direct_streams_total"), 450)
        self.assertEqual(self.metric("gateway", "hearth_path_streams_total"), 450)
        self.assertGreater(self.cluster.api(self.path_url)["bytesPerSecond"], 0)
        wait_for(f"descriptors to return to {base}", lambda: all(
            now <= before for now, before in zip(descriptors(), base, strict=True)), pause=0.5)

    @long_only  # offline_lan_test.py loses the server under a film too.
    def test_a_film_goes_on_while_no_super_peer_answers(self):
        answer = self.play()
        beginning = answer.read(MIB)
        rejected = self.metric("gateway", "hearth_link_rejected_total")
        relay = self.process("super-peer")["pid"]
        os.kill(relay, signal.SIGSTOP)  # `hearth up` would restart one that was killed.
        self.addCleanup(os.kill, relay, signal.SIGCONT)
        pieces = [beginning]

        def has_given_up_the_relay():
            pieces.append(answer.read(MIB // 4))
            return self.metric("gateway", "hearth_link_rejected_total") > rejected

        wait_for("the end of the session", has_given_up_the_relay, pause=0.2)
        self.assertEqual(self.metric("home", "hearth_streams_open"), 1)
        self.assertTrue(b"".join([*pieces, answer.read()]) == self.film)
        self.assertEqual(self.metric("gateway", "hearth_path_streams_total"), 1)

    @long_only  # DirectDoor.AStreamEndsIfAWorkingServiceGivesItsClientNoSession has the rule.
    def test_a_suspension_ends_a_running_film(self):
        answer = self.play()
        answer.read(MIB)
        self.assertEqual(self.cluster.run("account", "suspend", "demo").returncode, 0)

        def is_cut():
            answer.read(MIB // 4)
            return self.metric("home", "hearth_streams_open") == 0

        suspended = self.clocks.now()
        self.clocks.hurry_until("the end of the stream", is_cut, 40)
        measured("suspension.direct_cut_off_s", self.clocks.now() - suspended, 60)
        self.assertEqual(self.metric("home", "hearth_direct_connections_waiting"), 0)
        with self.assertRaises((http.client.IncompleteRead, ConnectionError)):
            self.clocks.hurry_through(answer.read)


if __name__ == "__main__":
    unittest.main()
