"""The real promtool judges the shipped alerting rules over the series that drills write."""

import json
import os
import subprocess
import unittest

from cluster import PROGRAM
from harness import Site
from suite import PATIENCE, sweep

OUTAGES = {"edges-without-dns": "HearthNoEdge", "superpeers-all-drained": "HearthNoSuperPeer",
           "directories-all-down": "HearthNoDirectory"}
ROUTINE = ("region-evacuation-planned", "rolling-restart", "rolling-upgrade-mixed",
           "upgrade-rollback")
QUIET = """
drill = "quiet"
says = "A super-peer is drained, and the other servers restart one by one."
tolerance = "beyond"
topology = {{ regions = ["us", "eu", "ap"], homes = 3, clients = 3, edges_per_region = 1 }}
workload = {{ {workload} }}
objectives = {{ no_alert = true }}
method = [{{ at = "20s", fault = "region.drain", region = "us", for = "3m" }},
          {{ at = "40s", fault = "process.upgrade", role = "server", region = "eu" }},
          {{ at = "1m30s", fault = "process.upgrade", role = "server", region = "ap" }}]
"""


class AlertsTest(Site):
    def play(self, *arguments, code=0, environment=None):
        done = subprocess.run([PROGRAM, "drill", "run", *arguments, "--seeds", "1", "--json"],
                              capture_output=True, text=True, timeout=PATIENCE, env=environment,
                              check=False)
        self.assertTrue(done.stdout, done.stderr)
        report = json.loads(done.stdout)
        self.assertEqual(done.returncode, code, report["story"])
        return report

    def test_each_outage_fires_its_alert_in_time(self):
        for drill, alert in OUTAGES.items():
            with self.subTest(drill):
                report = self.play(drill)
                fired = [each["name"] for each in report["runs"][0]["alerts"] if each["atMs"]]
                self.assertIn(alert, fired)
                self.assertIn(f"The critical alert {fired[0]} fired at", " ".join(report["story"]))

    def test_the_loss_of_one_directory_fails_a_drill_that_requires_an_alert(self):
        report = self.play("directories-all-down", "--control", code=1)
        self.assertEqual(report["runs"][0]["alerts"], [])
        self.assertEqual(report["story"][0], "The run failed: no critical alert fired in time.")

    def test_routine_work_wakes_nobody_by_day_or_by_night(self):
        file = self.work / "quiet.toml"
        for workload in "browsers_per_s = 3, commands_per_s = 1", "":
            file.write_text(QUIET.format(workload=workload))
            self.assertEqual(self.play(file)["runs"][0]["alerts"], [])

    def test_the_shipped_drills_of_routine_work_wake_nobody(self):
        for drill in sweep(ROUTINE[:1], ROUTINE):
            self.assertEqual(self.play(drill, "--alerts")["runs"][0]["alerts"], [], drill)

    def test_without_promtool_the_objective_is_not_checked(self):
        report = self.play("directories-all-down", code=1,
                           environment={**os.environ, "PATH": "/none"})
        self.assertIn("not checked", report["story"][0])
        (objective,) = [each for each in report["objectives"] if each["name"] == "alert_within"]
        self.assertIs(objective["held"], False)


if __name__ == "__main__":
    unittest.main(verbosity=2)
