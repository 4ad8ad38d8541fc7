"""The alerting rules under promtool, and their metrics and the dashboard in a real Prometheus."""

import json
import pathlib
import re
import subprocess
import tempfile
import unittest

from cluster import MEDIA, EdgeCluster, free_port, wait_for
from prometheus import MONITORING, Prometheus

RULES = (MONITORING / "alerts.yml").read_text()


class MonitoringTest(unittest.TestCase):
    def test_every_alert_has_a_passing_test_and_a_runbook_entry(self):
        subprocess.run(["promtool", "test", "rules", "alerts_test.yml"], cwd=MONITORING, check=True)
        alerts = re.findall(r"- alert: (\w+)", RULES)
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
        prometheus.scrape(each["admin"] for each in cluster.ready["processes"]
                          if each["role"] in ("directory", "super-peer", "edge"))
        cluster.fetch(cluster.media_items()[0])

        panels = json.loads((MONITORING / "dashboard.json").read_text())["panels"]
        queries = [target["expr"].replace("$environment", "test")
                   for panel in panels for target in panel["targets"]]
        queries += set(re.findall(r"(?<![\w:])(?:hearth|process)_\w+(?:\{[^}!]*\})?", RULES))
        # This series begins only when a home reports an order.
        queries = [query for query in queries if "home_certificates" not in query]
        self.assertGreater(len(queries), len(panels))
        for query in queries:
            wait_for(query, lambda query=query: prometheus.query(query), pause=0.5)
        wait_for("all alerts to rest", lambda: not prometheus.alerts("pending|firing"), pause=0.5)


if __name__ == "__main__":
    unittest.main(verbosity=2)
