"""The install journey in short: the built program, one loopback interface and a brief sleep."""

import os
import re
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from cluster import free_port
from household import HouseholdStory, digest, stored_list
from machine import AS_USER, Machine, eventually, run, step
from suite import PATIENCE

SLEEP_S = 5
DRIFT_S = 60  # Longer than a ticket lasts, so none is valid until the home corrects its time.
DRIFT_STEP_S = 0.02  # The real time between two small shifts of the clocks.


class HouseholdTest(unittest.TestCase):
    def test_keeps_playing_without_a_command_in_the_household(self):
        work = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="hearth-")))
        programs = Path(os.environ["HEARTH_PROGRAM"]).parent
        # Root's data folders are in /var/lib, so root appears to the program as an ordinary user.
        enter = AS_USER if os.geteuid() == 0 else []
        with HouseholdStory(*(Machine(work / name, enter=enter, path=programs)
                              for name in ("server", "home", "laptop", "friend"))) as household:
            self.go_through(household)

    def go_through(self, household):
        self.admin = f"127.0.0.1:{free_port()}"
        household.set_up(f"127.0.0.1:{free_port()}", ["--admin", self.admin],
                         ["--admin", "127.0.0.1:0", "--http", "127.0.0.1:0"])
        managers_list = self.managers_list(household.home)

        household.restart_with_expired_lists()
        household.replace_super_peer()
        household.let_home_sleep(SLEEP_S)
        eventually(lambda: self.assert_home_is_ahead(30))
        self.drift(household)
        self.assertEqual(self.managers_list(household.home), managers_list)
        self.revoke_laptop(household)

    def managers_list(self, home):
        return digest(home.folder / stored_list(home, "client"))

    def assert_home_is_ahead(self, seconds):
        metrics = run("curl", "--noproxy", "*", "-sS", f"http://{self.admin}/metrics")
        ahead = re.search(r"^hearth_clock_ahead_seconds\S* (\S+)", metrics, re.MULTILINE)
        self.assertAlmostEqual(float(ahead[1]), seconds, delta=2)

    @step("Both play after all clocks of the home have drifted")
    def drift(self, household):
        for _ in range(DRIFT_S * 5):
            household.home.shift_clocks(wall=0.2, monotonic=0.2, boottime=0.2)
            time.sleep(DRIFT_STEP_S)
        household.assert_both_play()
        eventually(lambda: self.assert_home_is_ahead(30 + DRIFT_S))

    @step("A manager whose list has expired revokes the laptop")
    def revoke_laptop(self, household):
        revoked = household.home.json("device", "revoke", "--all")
        self.assertEqual([device["kind"] for device in revoked["revoked"]], ["gateway"])
        self.assertTrue(revoked["confirmed"], revoked)
        refused = subprocess.run(household.laptop.command("get", household.track),
                                 capture_output=True, timeout=PATIENCE, check=False)
        self.assertNotEqual(refused.returncode, 0)
        self.assertEqual(refused.stdout, b"")
        eventually(household.assert_friend_plays)


if __name__ == "__main__":
    unittest.main()
