"""Directories come and go while a client makes accounts: none that was acknowledged is lost."""

import os
import subprocess
import unittest

from cluster import ANY_REGIONS, FILMS, Cluster, wait_for
from harness import Site
from servers.supervisor import ask
from suite import PATIENCE, long_only

WRITER = os.environ["HEARTH_ACCOUNT_WRITER"]


class CommandsCase(Site):
    def expect(self, code, *arguments):
        ended = self.cluster.run("cluster", *arguments)
        self.assertEqual(ended.returncode, code, (arguments, ended.stdout, ended.stderr))
        return (ended.stdout + ended.stderr).decode()


@long_only  # health_test.py replaces a directory too, and the simulator does so under load.
class MembershipTest(CommandsCase):

    def setUp(self):
        self.data = self.work / "up"
        first = Cluster([FILMS], data=self.data).start()
        first.stop()  # The accounts have begun in three regions.
        first.close()
        self.cluster = Cluster([FILMS], data=self.data, regions="eu,us,ap,sa",
                               options=["--drills"]).start()
        self.addCleanup(self.cluster.close)

    def order(self, order):
        self.assertEqual(self.cluster.order(order), {"ok": True})

    def directory(self, region):
        directories = ask(self.cluster, "cluster", "status")["directories"]
        return next(each for each in directories if each["region"] == region)

    def begin_writing(self, prefix):
        return subprocess.Popen([WRITER, self.data, "write", prefix], stdin=subprocess.PIPE,
                                stdout=subprocess.PIPE)

    def acknowledged(self, writer):
        out, _ = writer.communicate(timeout=PATIENCE)
        return out

    def test_a_lost_disk_is_replaced_while_accounts_are_made(self):
        self.assertEqual(self.directory("sa")["role"], "none", "it has not founded anything")
        wait_for("a healthy group", lambda: self.cluster.run("cluster", "check").returncode == 0,
                 pause=0.5)
        writer = self.begin_writing("busy")
        self.order({"order": "wipe", "process": "directory-ap", "for_ms": 500})
        wait_for("the loss to be told",
                 lambda: "must not vote under its old id" in self.cluster.log())
        self.assertIn("hearth cluster admit NEW --replace OLD", self.cluster.log())
        self.assertIn("does not answer", self.expect(7, "check"))
        self.assertIn("needed", self.expect(75, "member", "remove", "us"))
        self.assertIn("would remove ap", self.expect(0, "member", "replace", "ap", "sa",
                                                     "--dry-run"))
        self.assertFalse(self.directory("sa")["member"], "a rehearsal changes nothing")

        self.expect(0, "member", "replace", "ap", "sa")
        self.assertIn("healthy", self.expect(0, "check"))
        self.assertTrue(self.directory("sa")["votes"])
        self.assertFalse(self.directory("ap")["member"])
        self.expect(0, "member", "replace", "ap", "sa")  # Given again, it is done.
        self.expect(4, "member", "add", "sa")
        self.expect(3, "member", "remove", "ap")
        self.expect(3, "member", "add", "nowhere")

        names = self.acknowledged(writer)
        self.assertGreater(len(names.splitlines()), 5)
        # The new one counts: without another founder, it and the last one are a majority.
        self.order({"order": "kill", "process": "directory-us", "for_ms": PATIENCE * 1000})
        checked = subprocess.run([WRITER, self.data, "check"], input=names, capture_output=True,
                                 timeout=PATIENCE, check=False)
        self.assertEqual(checked.returncode, 0, checked.stdout)


class NoDirectoryTest(CommandsCase):
    def test_nobody_answers_where_no_directory_runs(self):
        self.cluster = Cluster([FILMS], regions=ANY_REGIONS)
        self.addCleanup(self.cluster.close)
        self.cluster.start().stop()
        self.assertIn("no directory of yours runs here", self.expect(6, "check"))
        gone = self.expect(6, "status", "--data", self.cluster.data / "directory-eu")
        self.assertIn("no directory answers", gone)


if __name__ == "__main__":
    unittest.main(verbosity=2)
