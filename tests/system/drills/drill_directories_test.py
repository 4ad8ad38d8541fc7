"""Directories die under commands that change accounts: nothing that was acknowledged is lost."""

import unittest

from cluster import FILMS, Cluster, measured, wait_for
from drills.drill_site import NONE_MISSED, LiveTest, drill_text
from servers.supervisor import ask
from suite import PATIENCE, long_only, sweep


class FailoverTest(LiveTest):
    """The drill drills/failover.toml."""

    options = ["--drills"]
    regions = "eu,us,ap"

    def play(self, name):
        code, out, err = self.run_to_end(
            f"hearth drill run {name}.toml --on ~/rehearsal --yes --json --seeds {sweep(1, 2)}")
        run = self.recovered_run(code, out, err)
        measured("failover.missed_objectives", len(run["failures"]), NONE_MISSED)
        self.assertEqual(run["notMeasured"], ["presence_staleness"])
        measured("failover.wanted_to_sent_ratio", 20 / run["counters"]["account commands"], 1)
        measured("failover.command_delay_s", run["commandsDelayMs"] / 1000, 10)
        self.assertTrue(self.all_serve())

    def id_of(self, name):
        processes = self.cluster.order({"order": "status"})["processes"]
        return next(process["id"] for process in processes if process["name"] == name)

    def voters(self):
        """Of all groups."""
        directories = ask(self.cluster, "cluster", "status")["directories"]
        return {each["id"] for each in directories if each["votes"]}

    @long_only  # It takes half a minute. The SupervisorOrders unit tests have this order.
    def test_a_directory_is_replaced(self):
        lost = self.id_of("directory-ap")
        before = wait_for("all to vote", lambda: len(self.voters()) == 3 and self.voters(),
                          pause=0.5)
        renewed = self.cluster.order({"order": "renew", "process": "directory-ap"})
        self.assertEqual(renewed, {"ok": True})
        wait_for("another node to take its place", self.all_serve)
        self.assertEqual(self.voters(), before - {lost} | {self.id_of("directory-ap")})

    def test_a_leader_is_killed(self):
        self.play("failover")
        self.assertRegex(self.cluster.log(), "directory-.. is down by order of a drill")

    @long_only  # It repeats the test above with a larger fault.
    def test_a_region_is_lost(self):
        leader = 'fault = "process.kill"\nleads = 0\n'
        text = drill_text("failover")
        self.assertIn(leader, text)
        (self.cluster.work / "region.toml").write_text(
            text.replace(leader, 'fault = "region.kill"\nregion = "us"\n'))
        self.play("region")
        self.assertIn("super-peer-us is down by order of a drill", self.cluster.log())


class TwoInARegionTest(unittest.TestCase):

    def setUp(self):
        self.cluster = Cluster([FILMS], regions="eu,us",
                               options=["--drills", "--directories", "2"]).start()
        self.addCleanup(self.cluster.close)

    def leader(self):
        """Of the first group: id and region; nothing while nobody leads."""
        status = ask(self.cluster, "cluster", "status")
        leader = status["groups"][0]["leader"]
        return next(((each["id"], each["region"]) for each in status["directories"]
                     if each["id"] == leader), None)

    def test_the_lead_stays_in_the_region(self):
        processes = self.cluster.order({"order": "status"})["processes"]
        old = next(process["id"] for process in processes if process["name"] == "directory-eu")
        # Whoever was elected at the start hands over to the first one of the first region.
        wait_for("the first directory to lead", lambda: self.leader() == (old, "eu"), pause=0.5)
        killed = self.cluster.order(
            {"order": "kill", "process": "directory-eu", "for_ms": PATIENCE * 1000})
        self.assertEqual(killed, {"ok": True})

        def successor():
            leader = self.leader()
            return leader if leader and leader[0] != old and leader[1] == "eu" else None

        wait_for("the other directory of the region to lead", successor, pause=0.5)


if __name__ == "__main__":
    unittest.main()
