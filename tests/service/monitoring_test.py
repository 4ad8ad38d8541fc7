"""The alerting rules under promtool, and their metrics and the dashboard in a real Prometheus."""

import json
import pathlib
import re
import signal
import subprocess
import tempfile
import time
import unittest

from cluster import MEDIA, PROGRAM, Cluster, EdgeCluster, free_port, wait_for
from prometheus import MONITORING, Prometheus
from suite import PATIENCE

RULES = (MONITORING / "alerts.yml").read_text()
REGIONS = ("eu", "us", "ap")
NO_ALERT_S = 20  # Longer than any session takes to time out.


class MonitoringTest(unittest.TestCase):
    def test_every_alert_has_a_passing_test_and_a_runbook_entry(self):
        subprocess.run(["promtool", "test", "rules", "alerts_test.yml"], cwd=MONITORING, check=True)
        alerts = re.findall(r"- alert: (\w+)", RULES + (MONITORING / "heartbeat.rules").read_text())
        tested = re.findall(r"- alertname: (\w+)", (MONITORING / "alerts_test.yml").read_text())
        runbook = (MONITORING.parents[1] / "docs/operating/alerts.md").read_text()
        self.assertCountEqual(tested, alerts)
        self.assertCountEqual(re.findall(r"^## (\w+)", runbook, re.MULTILINE), alerts)

    def test_real_servers_feed_every_rule_and_panel_and_raise_no_alert(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        cluster = EdgeCluster([MEDIA / "Photos"], regions="eu,us,ap")
        self.addCleanup(cluster.close)
        cluster.start().scanned(1)
        prometheus = self.enterContext(Prometheus(work / "prometheus", free_port()))
        roles = {each["admin"]: each["role"] for each in cluster.ready["processes"]
                 if each["role"] in ("directory", "super-peer", "edge")}
        prometheus.scrape(roles, lambda address: {"role": roles[address]})  # As the chart does.
        cluster.fetch(cluster.media_items()[0])

        panels = json.loads((MONITORING / "dashboard.json").read_text())["panels"]
        queries = [target["expr"].replace("$environment", "test")
                   for panel in panels for target in panel["targets"]]
        queries += set(re.findall(r"(?<![\w:])(?:hearth|process)_\w+(?:\{[^}!]*\})?", RULES))
        # One series begins only when a home reports an order, and the other needs a join token.
        queries = [query for query in queries if not re.search('home_certificates|"member"', query)]
        self.assertGreater(len(queries), len(panels))
        for query in queries:
            wait_for(query, lambda query=query: prometheus.query(query), pause=0.5)
        wait_for("all alerts to rest", lambda: not prometheus.alerts("pending|firing"), pause=0.5)
        wait_for("every rule to be evaluated", lambda: prometheus.query(
            "count(instance:hearth_steady) == count(up)"), pause=0.5)
        self.assertEqual(set(prometheus.rule_health().values()), {"ok"})

    def watched_cluster(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        cluster = Cluster([MEDIA / "Photos"], options=["--drills"])
        self.addCleanup(cluster.close)
        servers = [each for each in cluster.start().ready["processes"]
                   if each["role"] in ("directory", "super-peer")]
        prometheus = self.enterContext(Prometheus(work / "prometheus", free_port()))
        prometheus.scrape(each["admin"] for each in servers)
        wait_for("every server", lambda: len(prometheus.query("hearth_build_info")) == len(servers),
                 pause=0.5)
        return cluster, prometheus

    def assert_fires(self, prometheus, name):
        (alert,) = wait_for(name, lambda: [each for each in prometheus.alerts()
                                           if each["alertname"] == name], pause=0.5)
        self.assertEqual(alert["severity"], "critical")

    def test_draining_every_super_peer_wakes_somebody(self):
        cluster, prometheus = self.watched_cluster()
        for region in REGIONS:
            folder = cluster.one("super-peer", region)["data"]
            self.assertEqual(cluster.run("node", "drain", "--yes", "--data", folder).returncode, 0)
        self.assert_fires(prometheus, "HearthNoSuperPeer")

    def test_homes_that_fall_silent_wake_somebody_and_the_end_of_a_stress_test_does_not(self):
        def attached(condition):
            wait_for(condition, lambda: prometheus.query(
                f"environment:hearth_homes:attached {condition}"), pause=0.5)

        def stress():
            process = self.enterContext(subprocess.Popen(
                [PROGRAM, "stress", "--homes", "20", "--clients", "1", "--for", "10m", "--data",
                 cluster.data], env=cluster.environment, stdout=subprocess.DEVNULL))
            self.addCleanup(process.kill)
            attached("> 20")
            return process

        cluster, prometheus = self.watched_cluster()
        stress().send_signal(signal.SIGINT)
        attached("<= 1")
        time.sleep(NO_ALERT_S)
        self.assertFalse(prometheus.query("max_over_time(environment:hearth_homes:shut_out[1h])"))
        stress().send_signal(signal.SIGSTOP)
        self.assert_fires(prometheus, "HearthHomesShutOut")

    def test_stopping_every_directory_wakes_somebody(self):
        cluster, prometheus = self.watched_cluster()
        for region in REGIONS:
            order = {"order": "kill", "process": f"directory-{region}", "for_ms": PATIENCE * 1000}
            self.assertEqual(cluster.order(order), {"ok": True})
        self.assert_fires(prometheus, "HearthNoDirectory")


if __name__ == "__main__":
    unittest.main(verbosity=2)
