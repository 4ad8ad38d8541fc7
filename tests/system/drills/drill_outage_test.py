"""Outages of known length on real processes, and what the live probes report of them."""

import http.client
import itertools
import json
import threading
import time
import unittest

from drills.drill_test import LiveTest

FAULT_AT = 2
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
verify = { converge_within = "20s" }
"""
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
        while not self.done.wait(0.1):
            try:
                status, _, _ = self.cluster.request(self.path, timeout=1)
            except (OSError, http.client.HTTPException):
                continue
            if status == 200:
                self.served.append(time.monotonic())

    def longest_gap(self):
        return max(later - earlier for earlier, later in itertools.pairwise(self.served))


class OutageTest(LiveTest):
    options = ["--drills"]
    regions = "eu"

    def expect_calibrated(self, seconds):
        (self.cluster.work / "outage.toml").write_text(drill(seconds))
        witness = Witness(self.cluster)
        witness.start()
        try:
            driver = self.hearth(
                "hearth drill run outage.toml --on ~/rehearsal --yes --json --seeds 1")
            out, err = driver.communicate(timeout=150)
        finally:
            witness.done.set()
            witness.join()
        self.assertIn(driver.returncode, (0, 1), err)
        run, = json.loads(out)["live"]
        self.assertIsNone(run["aborted"])
        self.assertGreater(witness.longest_gap(), seconds - 0.5)
        ends = {outage["bound"]: outage["toMs"] for outage in run["outages"]}
        for bound, (probe, window) in enumerate(itertools.product(BOUNDS, WINDOWS)):
            truth = seconds if probe.startswith("directory.") else witness.longest_gap()
            with self.subTest(probe=probe, window=window):
                self.assertAlmostEqual((ends.get(bound) or 0) / 1000 - FAULT_AT, truth, delta=1)

    def test_two_seconds(self):
        self.expect_calibrated(2)

    def test_eight_seconds(self):
        self.expect_calibrated(8)

    def test_forty_seconds(self):
        self.expect_calibrated(40)


if __name__ == "__main__":
    unittest.main()
