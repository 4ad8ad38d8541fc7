"""The quarterly drill: `hearth drill init` on a server, and the files that it writes."""

import datetime
import json
import os
import re
import signal
import subprocess
import tomllib
import unittest

from cluster import PROGRAM, measured
from drills.drill_site import NONE_MISSED, RUN_PATIENCE
from harness import USAGE
from servers.serve_site import ServeSite
from suite import long_only

DOMAIN = "homes.localhost"


class InitTest(ServeSite):
    def setUp(self):
        super().setUp()
        self.folder = self.server.folder / "drills"

    def read(self, name):
        return tomllib.loads((self.folder / name).read_text())

    def three_servers(self):
        """By their hosts. Only the first has an edge."""
        self.server.serve_and_invite("--domain", DOMAIN, "--edge-port", "21443")
        servers = {"localhost": self.server}
        for number in (2, 3):
            host = f"127.0.0.{number}"
            servers[host] = self.add_server(host, f"{host}:21{number}00", self.server)
        for server in servers.values():
            server.await_roles()
        return servers

    def observe(self, gateway, drill, strike):
        """Returns what the command printed, and its report."""
        inventory = self.folder / "inventory.toml"
        url = re.search(r"http://127\.0\.0\.1:\d+", gateway.run("open"))[0]
        inventory.write_text(inventory.read_text().replace("http://127.0.0.1:24371", url)
                             .replace("~/.local/share/hearth/gateway", str(gateway.data)))
        driver = self.enterContext(subprocess.Popen(
            [PROGRAM, "drill", "run", drill, "--on", inventory, "--observe", "--confirm", DOMAIN,
             "--seeds", "1", "--report", "out"], cwd=self.folder, env=gateway.environment,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
        self.addCleanup(driver.kill)
        said = []
        for line in driver.stderr:
            said.append(line)
            if "cause the fault" in line:
                strike()
                break
        out, err = driver.communicate(timeout=RUN_PATIENCE)
        self.assertIn(driver.returncode, (0, 1), "".join(said) + err)
        return out, json.loads((self.folder / "out/report.json").read_text())

    def freeze(self, server):
        """As in a power cut, the others hear nothing."""
        parent = server.process.pid
        children = subprocess.check_output(["pgrep", "-P", str(parent)]).split()
        for pid in (parent, *map(int, children)):
            os.kill(pid, signal.SIGSTOP)
            self.addCleanup(os.kill, pid, signal.SIGCONT)

    def test_the_written_drills_have_the_clusters_servers_and_run(self):
        servers = self.three_servers()
        _, gateway = self.home_and_laptop()
        self.assertIn("--observe", self.server.run("drill", "init", "--output", "drills"))
        listed = {each["host"]: each for each in self.read("inventory.toml")["server"]}
        self.assertEqual({host: each["roles"] for host, each in listed.items()},
                         {host: ["directory", "super-peer"] + ["edge"] * (server is self.server)
                          for host, server in servers.items()})
        self.server.run("drill", "check", "drills/lose-region.toml",
                        "--on", "drills/inventory.toml")
        for name in ("lose-region-phones", "lose-majority"):
            self.assertIn("Cluster: simulated",
                          self.server.run("drill", "run", f"drills/{name}.toml", "--seeds", "1"))

        region = self.read("lose-region.toml")["method"][0]["region"]
        (lost,) = (servers[host] for host, each in listed.items() if each["region"] == region)
        began = datetime.datetime.now(datetime.UTC).replace(microsecond=0)
        out, report = self.observe(gateway, "lose-region.toml", lambda: self.freeze(lost))
        self.assertRegex(out, rf"^lose-region: .*\n  Cluster: {DOMAIN}, observed\n"
                              rf"  Date: +{report['date']}\n"
                              r"  RTO: +measured .*; predicted .*; objective at most 3 s\n"
                              r"  RPO: +measured 0 lost changes; .*; objective at most 0\n")
        self.assertGreaterEqual(datetime.datetime.fromisoformat(report["date"]), began)
        self.assertIn("Planned, but not seen: region.kill", out)
        self.assertEqual(report["runs"][0]["verdict"], "held")
        (run,) = report["live"]
        self.assertIsNotNone(run["rtoMs"], run["failures"])
        measured("drill_init.missed_objectives", len(run["failures"]), NONE_MISSED)

    @long_only
    def test_a_recovery_by_hand_is_measured_and_its_planned_time_is_not_told_as_fact(self):
        servers = self.three_servers()
        _, gateway = self.home_and_laptop()
        self.server.run("drill", "init", "--output", "drills")

        def lose_and_recover():
            for server in reversed(servers.values()):
                server.stop()
            recover = ("cluster", "recover", "--root", self.server.data / "root-1.key")
            name = re.match(r"cluster (\S+),", self.server.operate(*recover, "--dry-run"))[1]
            self.server.operate(*recover, "--yes-lose", name)
            self.server.serve()

        out, report = self.observe(gateway, "lose-majority.toml", lose_and_recover)
        self.assertRegex(out, "saw an outage from .* Planned, but not seen: .* cluster.recover at")
        self.assertNotRegex(out, "the operator made|simulated only")
        self.assertGreater(report["live"][0]["rtoMs"], 0)

    def test_one_server_gets_a_drill_that_holds_and_keeps_its_edits(self):
        self.server.await_roles()
        self.server.operate("drill", "init", "--output", "drills")
        self.server.run("drill", "run", "drills/lose-region.toml", "--seeds", "1")
        (self.folder / "lose-region.toml").unlink()
        (self.folder / "inventory.toml").write_text("edited")
        self.assertIn("--output", self.server.operate("drill", "init", "-o", "drills", code=USAGE))
        self.assertEqual({each.name: each.read_text() for each in self.folder.iterdir()},
                         {"inventory.toml": "edited"})

    def test_a_machine_without_a_directory_is_sent_to_a_server(self):
        laptop = self.machine("laptop")
        for flags in ((), ("--data", "nowhere")):
            self.assertIn("run this on a server", laptop.run("drill", "init", *flags, code=USAGE))
        self.assertEqual(list(laptop.folder.glob("*.toml")), [])


if __name__ == "__main__":
    unittest.main()
