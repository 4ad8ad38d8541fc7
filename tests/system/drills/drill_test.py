"""Drills on a cluster that runs: the page docs/drills/live.md, and what happens to the careless."""

import json
import signal
import unittest

from cluster import measured, wait_for
from drills.drill_site import DRILLS, NONE_MISSED, PAGE, LiveTest, commands_of_the_page, drill_text
from suite import PATIENCE, long_only


class DrillTest(LiveTest):
    options = ["--drills"]

    def test_a_drill_recovers_and_is_measured_beside_its_prediction(self):
        with_json = next(line for line in commands_of_the_page() if "--json" in line)
        code, out, err = self.run_to_end(with_json + " --seeds 2")
        run, report = self.recovered_run(code, out, err), json.loads(out)
        measured("drill.missed_objectives", len(run["failures"]), NONE_MISSED)
        self.assertEqual(report["seeds"]["count"], 2)
        self.assertEqual([fault["label"].split()[0] for fault in run["timeline"]["faults"]],
                         ["process.kill", "process.pause"])
        self.assertEqual(run["notMeasured"], ["rpo_events", "presence_staleness"])
        rto, lost = (next(one for one in report["objectives"] if one["name"] == name)
                     for name in ("rto", "rpo_events"))
        self.assertEqual(rto["measured"]["max"], run["rtoMs"])
        self.assertGreater(rto["predicted"]["p50"], 0)
        self.assertEqual(lost["measured"]["runs"], 0)
        probes = {probe["probe"]: probe for probe in run["probes"]}
        browsing = probes["browse.success_ratio"]
        self.assertLess(browsing["during"], 1)
        self.assertIn("browse.success_ratio", [outage["probe"] for outage in run["outages"]])
        measured("drill.failed_before_fault_ratio", 1 - browsing["before"], 0.1)
        self.assertIn("stream.success_ratio", probes)
        measured("drill.wanted_to_served_pages_ratio", 20 / run["counters"]["pages"], 1)
        measured("drill.wanted_to_played_bytes_ratio", 100_000 / run["counters"]["bytes played"], 1)
        self.assertIn("home is down by order of a drill", self.cluster.log())
        self.assertTrue(self.all_serve())

    def test_the_manual_shows_the_drill_that_is_tested(self):
        self.assertIn(f"```toml\n{(DRILLS / 'stumble.toml').read_text()}```", PAGE.read_text())

    @long_only  # It repeats the first test for another output.
    def test_a_page_of_it_is_written(self):
        with_report = next(line for line in commands_of_the_page() if "--report" in line)
        code, out, err = self.run_to_end(with_report + " --seeds 1 --yes")
        self.assertIn(code, (0, 1), out + err)
        measured("drill.missed_objectives", code, NONE_MISSED)
        self.assertIn("1 of 1 live runs", out)
        self.assertIn("live: not measured", out)
        self.assertIn("Live run 1", (self.cluster.work / "out" / "report.html").read_text())

    @long_only  # drill_inventory_test.py kills a driver too.
    def test_a_fault_heals_when_its_driver_is_killed(self):
        text = drill_text().replace('for   = "4s"', 'for   = "300s"')
        text += '\n[live]\napproval = "none"\nfault_ttl = "3s"\n'
        (self.cluster.work / "careless.toml").write_text(text)
        driver = self.hearth("hearth drill run careless.toml --on ~/rehearsal --seeds 1")
        try:
            wait_for("the fault", lambda: self.states()["home"] == "down")
        finally:
            driver.send_signal(signal.SIGKILL)
            driver.communicate()
        wait_for("the healing", self.all_serve)

    def test_ctrl_c_heals_at_once_and_reports(self):
        text = drill_text().replace('for   = "4s"', 'for   = "300s"')
        (self.cluster.work / "long.toml").write_text(text)
        driver = self.hearth("hearth drill run long.toml --on ~/rehearsal --seeds 1 --yes --json")
        wait_for("the fault", lambda: self.states()["home"] == "down")
        driver.send_signal(signal.SIGINT)
        out, err = driver.communicate(timeout=PATIENCE)
        self.assertEqual(driver.returncode, 130, err)
        self.assertEqual(json.loads(out)["live"][0]["aborted"], "interrupted")
        wait_for("the healing", self.all_serve)

    def test_a_drill_that_cannot_be_run_here_is_refused_in_a_line(self):
        for command, line in [
                ("hearth drill run stumble.toml --on ~/rehearsal --seeds 1",
                 "stumble wants approval before it is run live"),
                ("hearth drill run stumble.toml --on /nowhere --yes", "/nowhere"),
                ("hearth drill run inter-region.toml --on ~/rehearsal --yes",
                 "link.partition needs a network"),
                ("hearth drill run region-loss-hard --on ~/rehearsal --yes",
                 "region-loss-hard cannot run on")]:
            code, out, err = self.run_to_end(command)
            self.assertEqual((code, out), (2, ""), command)
            self.assertIn(line, err)
            self.assertEqual(err.count("\n"), 1, err)


if __name__ == "__main__":
    unittest.main()
