"""`hearth drill run --on INVENTORY`: docs/drills/deployed.md, without root.

The cluster is a `hearth up`, and the inventory's commands pass each fault to its supervisor.
`./dev journey drill` covers ssh and systemd.
"""

import json
import re
import subprocess
import sys
import time
import unittest

from cluster import PROGRAM, measured, wait_for
from drills.drill_site import NONE_MISSED, RUN_PATIENCE, LiveTest
from suite import PATIENCE

COMMAND = """
import json, socket, sys
action, name, *seconds = sys.argv[2:]
with open(sys.argv[1] + "/commands", "a") as log:
    print(action, name, *seconds, file=log)
order = {"order": action, "process": name} if action != "status" else {"order": action}
if seconds:
    order["for_ms"] = int(seconds[0]) * 1000
with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as supervisor:
    supervisor.connect(sys.argv[1] + "/drills.sock")
    supervisor.send(json.dumps(order).encode())
    answer = json.loads(supervisor.recv(65536))
states = {each["name"]: each["state"] for each in answer.get("processes", [])}
sys.exit(answer.get("error") or (action == "status" and states[name] != "serving" and "is down"))
"""
DRILL = """
drill = "outage"
says = "The home is down."
tolerance = "beyond"
topology = { regions = ["eu"], homes = 1, gateways = 1, clients = 2 }
workload = { browse_per_s = 10 }
steady_state = [{ probe = "browse.success_ratio", at_least = 0.99, window = "2s" }]
method = [{ at = "1s", fault = "FAULT", nodes = ["home/1"], for = "LASTS" }]
objectives = { rto = "30s", hold = "2s" }
verify = { converge_within = "PATIENCE" }
[live]
"""
TWO_UPGRADES = """method = [
  { at = "1s", fault = "process.upgrade", nodes = ["home/1"] },
  { at = "4s", fault = "process.upgrade", nodes = ["eu/directory/1"] }]"""
CONFIRM = ("--confirm", "Ann's cluster")
OPERATOR_DELAY_S = 5  # The operator is slow, which must not count.


class InventoryTest(LiveTest):
    options = ("--drills",)
    regions = "eu"

    def setUp(self):
        wait_for("a healthy cluster", self.all_serve)
        self.log = self.cluster.data / "commands"
        self.log.write_text("")
        (self.cluster.work / "token").write_text(self.cluster.token + "\r\n")
        self.write_inventory()

    def write_inventory(self, **changed):
        prefix = [sys.executable, "-c", COMMAND, str(self.cluster.data)]
        commands = {action: [*prefix, action, "{host}"] for action in ("status", "end")}
        commands |= {action: [*prefix, action, "{host}", "{seconds}"]
                     for action in ("kill", "pause")}
        lines = ["cluster = \"Ann's cluster\"", "[probe]", 'token_file = "token"',
                 f'gateway = "{self.cluster.ready["gateway"]}"', "[commands]"]
        lines += [f"{name} = {json.dumps(words)}" for name, words in (commands | changed).items()]
        for host in ("directory-eu", "super-peer-eu", "home"):
            lines += ["[[server]]", f'host = "{host}"', 'region = "eu"',
                      f'roles = ["{host.removesuffix("-eu")}"]']
        (self.cluster.work / "cluster.toml").write_text("\n".join(lines))

    def start(self, *flags, fault="process.kill", lasts="3s", live="", method=""):
        (self.cluster.work / "outage.toml").write_text(
            re.sub("method = .*", lambda usual: method or usual[0], DRILL)
            .replace("FAULT", fault).replace("LASTS", lasts).replace("PATIENCE", f"{PATIENCE}s")
            + live)
        driver = subprocess.Popen(
            [PROGRAM, "drill", "run", "outage.toml", "--on", "cluster.toml", "--seeds", "1",
             "--json", *flags], cwd=self.cluster.work, stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.enterContext(driver)
        self.addCleanup(driver.kill)
        return driver

    def aborted_run(self, driver):
        out, err = driver.communicate(timeout=RUN_PATIENCE)
        self.assertEqual(driver.returncode, 1, err + out[:1500])
        return json.loads(out)["live"][0]

    def outage_run(self, driver, lasts_ms, typed=""):
        out, err = driver.communicate(typed, timeout=RUN_PATIENCE)
        run = self.recovered_run(driver.returncode, out, err)
        self.assertGreater(run["rtoMs"], 0)
        measured("inventory.missed_objectives", len(run["failures"]), NONE_MISSED)
        measured("inventory.rto_error_s", abs(run["rtoMs"] - lasts_ms) / 1000, 1)
        return run

    def refusal(self, driver, typed=""):
        out, err = driver.communicate(typed, timeout=PATIENCE)
        self.assertEqual((driver.returncode, out), (2, ""), err)
        return err

    def faults(self):
        return [line for line in self.log.read_text().splitlines() if not line.startswith("status")]

    def test_the_typed_name_starts_a_drill_that_strikes_and_heals_by_commands(self):
        self.outage_run(self.start(fault="process.pause", lasts="5s"), 5000, " Ann's cluster\r\n")
        self.assertEqual(self.faults(), ["pause home 7", "end home"])

    def test_nothing_but_the_name_starts_it(self):
        for flags, typed in [((), ""), ((), "y\n"), (("--yes",), ""), (("--confirm", "Ben's"), "")]:
            driver = self.start(*flags, live='approval = "none"')
            self.assertIn("nothing was done", self.refusal(driver, typed))
        self.assertEqual(self.log.read_text(), "")

    def test_a_fault_without_a_command_is_refused_before_any_command(self):
        driver = self.start(*CONFIRM, fault="disk.full")
        self.assertIn("cannot inject disk.full", self.refusal(driver))
        self.assertEqual(self.log.read_text(), "")

    def test_a_cluster_that_is_not_healthy_is_left_alone(self):
        self.cluster.order({"order": "kill", "process": "super-peer-eu", "for_ms": PATIENCE * 1000})
        self.addCleanup(self.cluster.order, {"order": "heal"})
        self.assertIn("`status` on super-peer-eu ended with code 1: is down",
                      self.refusal(self.start(*CONFIRM)))
        self.assertEqual(self.faults(), [])

    def test_a_command_that_fails_aborts_the_run_and_is_undone(self):
        self.write_inventory(kill=["sh", "-c", "echo no route >&2; exit 255", "{seconds}"])
        run = self.aborted_run(self.start(*CONFIRM))
        self.assertEqual(run["aborted"], "`kill` on home ended with code 255: no route")
        self.assertEqual(self.faults(), ["end home"])

    def test_no_server_is_upgraded_before_the_last_one_is_back(self):
        self.write_inventory(upgrade=["sh", "-c", f"echo upgrade {{host}} >>{self.log}; sleep 9"])
        run = self.aborted_run(self.start(*CONFIRM, method=TWO_UPGRADES))
        self.assertIn("`upgrade` on directory-eu was not begun, because home", run["aborted"])
        self.assertEqual(self.faults(), ["upgrade home"])

    def test_an_upgrade_that_fails_aborts_the_run(self):
        self.write_inventory(upgrade=["sh", "-c", "echo no package >&2; exit 100"])
        run = self.aborted_run(self.start(*CONFIRM, method=TWO_UPGRADES))
        self.assertEqual(run["aborted"], "`upgrade` on home ended with code 100: no package")
        self.assertEqual([step["planned"] for step in run["timeline"]["faults"]], [False, True])

    def test_an_abort_bound_ends_the_fault(self):
        bound = 'abort_if = [{ probe = "browse.success_ratio", below = 0.8 }]'
        run = self.aborted_run(self.start(*CONFIRM, lasts="100s", live=bound))
        self.assertEqual(run["aborted"], "browse.success_ratio went below its bound")
        self.assertEqual(self.faults(), ["kill home 102", "end home"])
        self.assertEqual(run["timeline"]["faults"][0]["toMs"], run["simulatedMs"])
        wait_for("the healing", self.all_serve)

    def test_a_fault_is_renewed_and_ends_when_its_driver_is_killed(self):
        driver = self.start(*CONFIRM, lasts="100s", live='fault_ttl = "3s"')
        wait_for("the renewals",
                 lambda: len(self.faults()) >= 5 and self.states()["home"] == "down")
        driver.kill()
        wait_for("the healing", self.all_serve)
        self.assertEqual(set(self.faults()), {"kill home 3"})

    def test_observe_runs_no_command_and_measures_an_outage_that_comes_late(self):
        driver = self.start(*CONFIRM, "--observe", fault="disk.full")
        self.assertTrue(any("cause the fault" in line for line in driver.stderr))
        time.sleep(OPERATOR_DELAY_S)
        self.cluster.order({"order": "pause", "process": "home", "for_ms": 4000})
        run = self.outage_run(driver, 4000)
        (fault,) = run["timeline"]["faults"]
        self.assertEqual(fault["toMs"], fault["fromMs"], "an invented end")
        self.assertEqual((run["observed"], fault["planned"]), (True, True))
        self.assertEqual(self.log.read_text(), "")


if __name__ == "__main__":
    unittest.main()
