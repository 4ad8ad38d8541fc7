"""Drills on a cluster whose processes have a network between them. Needs root."""

import os
import socket
import subprocess
import unittest

from cluster import FILMS, Cluster, alive, measured, wait_for
from drills.drill_site import NONE_MISSED, LiveTest, commands_of_the_page, drill_text
from suite import long_only


def interfaces():
    return {name for _, name in socket.if_nameindex()}


def why_no_network():
    if os.geteuid() != 0:
        return "network namespaces need root"
    if subprocess.run(["unshare", "--net", "true"], capture_output=True, check=False).returncode:
        return "no network namespace can be made here"
    return None if os.path.exists("/dev/net/tun") else "there is no /dev/net/tun"


@unittest.skipIf(why_no_network(), why_no_network())
class NetworkTest(LiveTest):
    options = ["--drills", "--netns"]

    @classmethod
    def setUpClass(cls):
        cls.interfaces_before = interfaces()
        super().setUpClass()

    def test_links_are_cut_and_slowed_while_processes_live_on(self):
        pids = {process["pid"] for process in self.cluster.ready["processes"]}
        command = commands_of_the_page("sudo hearth")[0].removeprefix("sudo ")
        command = command.replace("stumble.toml", "inter-region.toml")
        run = self.recovered_run(*self.run_to_end(command + " --seeds 1 --json"))
        measured("network.missed_objectives", len(run["failures"]), NONE_MISSED)
        self.assertEqual([fault["label"].split()[0] for fault in run["timeline"]["faults"]],
                         ["link.partition", "link.latency"])
        self.assertEqual({process["pid"] for process in self.cluster.ready["processes"]}, pids)

    @long_only  # EmulatedNetworkTest.DelaysAndHealsByItself delays packets too.
    def test_a_delay_is_felt_by_whoever_asks_for_a_page(self):
        text = drill_text("inter-region")
        text = text.replace('fault = "link.partition"', 'fault = "link.loss"\nratio = 0.01')
        text = text.replace('add   = "100ms"', 'add   = "600ms"')
        text = text.replace('[objectives]', """[[steady_state]]
probe = "browse.p99"
at_most = "60s"

[objectives]""")
        (self.cluster.work / "slow.toml").write_text(text)
        code, out, err = self.run_to_end(
            "hearth drill run slow.toml --on ~/rehearsal --seeds 1 --yes --json")
        run = self.recovered_run(code, out, err)
        measured("network.missed_objectives", len(run["failures"]), NONE_MISSED)
        probes = {probe["probe"]: probe for probe in run["probes"]}
        pages = probes["browse.p99"]
        self.assertGreater(pages["after"], 200, "from the first fault on")
        measured("network.page_before_to_after_ratio", (pages["before"] + 200) / pages["after"], 1)

    def test_nothing_is_left_when_it_is_killed(self):
        cluster = Cluster([FILMS], regions="eu", options=self.options).start()
        try:
            self.assertGreater(len(interfaces()), len(self.interfaces_before) + 1)
            pids = [process["pid"] for process in cluster.ready["processes"]]
            cluster.process.kill()
            cluster.process.wait()
            wait_for("all to be gone", lambda: not any(alive(pid) for pid in pids))
            wait_for("the interface to be gone",
                     lambda: len(interfaces()) == len(self.interfaces_before) + 1)
            cluster.start()
        finally:
            cluster.close()


if __name__ == "__main__":
    unittest.main()
