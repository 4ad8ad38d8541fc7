"""Outages of known length on real processes, and what the live probes report of them."""

import http.client
import itertools
import json
import threading
import time
import unittest

from cluster import ALBUM, measured
from drills.drill_site import LiveTest
from suite import PATIENCE, long_only

FAULT_AT = 2
ASK_EVERY_S, GIVE_UP_AFTER_S = 0.1, 1  # The habits of the witness.
STALL_S = 3  # A busy machine may begin a fault so much later, and still end it on time.
WINDOWS = (2, 10, 60)
BOUNDS = {
    "browse.success_ratio": "at_least = 0.99",
    "browse.p99": 'at_most = "1s"',
    "home.reachable_ratio": "at_least = 0.99",
    "session.connected_ratio": "at_least = 0.99",
    "directory.success_ratio": "at_least = 0.99",
    "directory.commit_p99": 'at_most = "1s"',
    "stream.success_ratio": "at_least = 0.99",
    "stream.open_p99": 'at_most = "1s"',
    "stream.gap_p95": 'at_most = "1s"',
}


def drill(seconds):
    """Suspends the home and the only directory together."""
    text = """
drill = "outage"
says = "The home and the directory stand still."
tolerance = "beyond"
topology = { regions = ["eu"], homes = 1, gateways = 1, clients = 2 }
workload = { browse_per_s = 4, commands_per_s = 4, streams = { count = 2, rate_mbit = 5 } }
objectives = { hold = "3s" }
"""
    text += f'verify = {{ converge_within = "{PATIENCE}s" }}\n'
    for role in ("home", "directory"):
        text += (f'[[method]]\nat = "{FAULT_AT}s"\nfault = "process.pause"\n'
                 f'role = "{role}"\nfor = "{seconds}s"\n')
    for (probe, bound), window in itertools.product(BOUNDS.items(), WINDOWS):
        text += f'[[steady_state]]\nprobe = "{probe}"\n{bound}\nwindow = "{window}s"\n'
    return text


class Witness(threading.Thread):
    """A user who asks for a page ten times a second, and shares no code with the probes."""

    def __init__(self, cluster):
        super().__init__()
        self.cluster = cluster
        self.path = f"/api/v1/homes/{cluster.home()['id']}/items"
        self.done = threading.Event()
        self.served = []

    def run(self):
        while not self.done.wait(ASK_EVERY_S):
            try:
                status, _, _ = self.cluster.request(self.path, timeout=GIVE_UP_AFTER_S)
            except (OSError, http.client.HTTPException):
                continue
            if status == 200:
                self.served.append(time.monotonic())

    def longest_gap(self):
        return max(later - earlier for earlier, later in itertools.pairwise(self.served))


class OutageTest(LiveTest):
    options = ["--drills"]
    regions = "eu"
    quick_media = ALBUM  # `stream.open_p99` sees an outage only if a track ends during it.

    def expect_calibrated(self, seconds):
        (self.cluster.work / "outage.toml").write_text(drill(seconds))
        witness = Witness(self.cluster)
        witness.start()
        try:
            code, out, err = self.run_to_end(
                "hearth drill run outage.toml --on ~/rehearsal --yes --json --seeds 1")
        finally:
            witness.done.set()
            witness.join()
        self.assertIn(code, (0, 1), err)
        run, = json.loads(out)["live"]
        self.assertIsNone(run["aborted"])
        self.assertGreater(witness.longest_gap(), seconds - STALL_S)
        measured("outage.shortfall_s", max(seconds - witness.longest_gap(), 0), 0.5)
        ends = {outage["bound"]: outage["toMs"] for outage in run["outages"]}
        for bound, (probe, window) in enumerate(itertools.product(BOUNDS, WINDOWS)):
            truth = seconds if probe.startswith("directory.") else witness.longest_gap()
            end = (ends.get(bound) or 0) / 1000 - FAULT_AT
            measured("outage.disagreement_s", abs(end - truth), 1)
            if seconds > STALL_S:
                with self.subTest(probe=probe, window=window):
                    self.assertGreater(end, seconds - STALL_S, "it was not seen, or never ended")

    @long_only  # A stall can hide so short an outage, so this one only measures.
    def test_two_seconds(self):
        self.expect_calibrated(2)

    def test_eight_seconds(self):
        self.expect_calibrated(8)

    @long_only
    def test_forty_seconds(self):
        self.expect_calibrated(40)


if __name__ == "__main__":
    unittest.main()
