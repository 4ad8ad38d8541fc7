"""One region of the chart, run from the image's files as docs/operating/kubernetes.md says.

HEARTH_IMAGE names the OCI layout [build/image]. HEARTH_ROOTFS may name an unpacked copy.
"""

import os
import shutil
import tempfile
import unittest
from pathlib import Path

from chart_cluster import Operator, Region
from cluster import wait_for
from harness import Household
from pods import CHART, Image, Lan
from seaweed import Seaweed

FAULT = ("sh", "/etc/hearth/fault.sh")


class PodsTest(unittest.TestCase):
    def setUp(self):
        work = Path(tempfile.mkdtemp(prefix="hearth-pods-"))
        self.addCleanup(shutil.rmtree, work)
        image = Image(os.environ.get("HEARTH_IMAGE", CHART.parents[2] / "build" / "image"),
                      os.environ.get("HEARTH_ROOTFS", work / "rootfs"))
        lan = Lan("10.77.1")
        self.addCleanup(lan.close)
        store = self.enterContext(Seaweed(work / "s3", host=lan.address))
        self.region = Region("eu", work, image, lan, store, values={
            "directory": {"replicas": 2}, "export": {"intervalSeconds": 5},
            "edge": {"drainSeconds": 2}})
        self.addCleanup(self.region.close)
        self.operator = Operator(work, [self.region]).found(groups=2)
        self.household = Household(work / "household", self.operator.root / "invitation")
        self.addCleanup(self.household.stop)

    def test_a_region_is_founded_scaled_drilled_and_restored(self):
        self.check_confinement()
        self.household.join()
        self.household.wait_until_it_plays()
        self.check_scaling()
        self.check_faults()
        self.check_replacement()
        self.check_cold_start()
        self.check_restore()
        for pod in reversed(self.region.all_pods()[:3] + self.region.pods["edge"]):
            self.assertEqual(self.region.remove(pod), 0, pod.log())

    def check_confinement(self):
        for pod in self.region.all_pods():
            self.assertEqual(pod.exec("id", "-un").stdout, b"hearth\n")
            self.assertIn(b"Read-only", pod.exec("touch", "/run/lock/x", check=False).stderr)
            self.assertTrue(pod.probe("startupProbe") and pod.probe("livenessProbe"))
            self.assertTrue(pod.address("admin").endswith(
                pod.metadata["annotations"]["prometheus.io/port"]))
            self.assertIn("hearth_build_info", pod.get("/metrics")[1])
        self.assertEqual(self.region.pods["edge"][0].get("/healthz?region=eu", "web")[0], 200)

    def check_scaling(self):
        def listed():
            return {node["control"][0] for node in self.operator.listed("super-peer")}

        first, second = self.region.pods["super-peer"]
        third = self.region.add("super-peer").wait_ready()
        wait_for("three", lambda: listed() == {
            pod.address("control") for pod in (first, second, third)}, pause=0.5)
        self.assertEqual(self.region.remove(first), 0)
        wait_for("two", lambda: listed() == {pod.address("control") for pod in (second, third)},
                 pause=0.5)
        self.household.wait_until_it_plays()

    def check_faults(self):
        """The commands of deploy/drills/kubectl.toml. Nobody ends these faults."""
        pod = self.region.pods["super-peer"][0]
        directory = self.operator.directories()[0]
        directory.exec(*FAULT, "survey")
        directory.exec("hearth", "cluster", "status")
        pod.exec(*FAULT, "status")
        pod.exec(*FAULT, "pause", "4")
        self.assertIn(b"under a fault", pod.exec(*FAULT, "status", check=False).stderr)
        self.assertFalse(pod.probe("livenessProbe"))
        pod.wait_ready().exec(*FAULT, "status")
        pod.exec(*FAULT, "lose", "1")
        wait_for("the frozen process to be killed", pod.exit_code)
        pod.start_container()
        pod.wait_ready().exec(*FAULT, "end")

    def check_restore(self):
        first = self.operator.directories()[0]
        exported = first.log("export")
        wait_for("another export", lambda: first.log("export") != exported, pause=0.5)
        self.assertNotIn("export.failed", first.log("export").removeprefix(exported))
        self.assertNotIn(b"has not exported",
                         first.exec("hearth", "cluster", "check", check=False).stdout)
        self.operator.lose_directories()
        self.operator.restore()
        wait_for("the super-peers to join again",
                 lambda: len(self.operator.listed("super-peer")) == 2, pause=1)
        edge = self.region.pods["edge"][0]
        wait_for("the edge to get a new permit",
                 lambda: "\nhearth_edge_directories 3" in edge.get("/metrics")[1], pause=1)
        self.household.wait_until_it_plays()
        self.assertEqual(len(self.household.devices()), 3)

    def check_replacement(self):
        """A third directory is added. Then the founders lose their volumes, and are replaced."""
        self.operator.admit(self.region.add("directory"))
        for ordinal in range(2):
            lost = self.region.pods["directory"][ordinal].address("control")
            self.operator.admit(self.region.replace_directory(ordinal, lose_volume=True),
                                "--replace", lost)
        self.household.wait_until_it_plays()

    def check_cold_start(self):
        """The ConfigMap names none of the directories, and no server has a list to hand out."""
        self.region.kill()
        for ordinal in range(3):
            self.region.replace_directory(ordinal)
        for pod in self.operator.directories():
            pod.wait_ready()
        for pod in self.region.pods["super-peer"] + self.region.pods["edge"]:
            pod.start().wait_ready()
        self.household.wait_until_it_plays()


if __name__ == "__main__":
    unittest.main()
