"""A home whose disk is full plays, refuses changes, and goes on by itself when there is room."""

import contextlib
import http.client
import os
import shutil
import subprocess
import sys
import unittest

from cluster import wait_for
from harness.clients import Client
from home.revocations_site import FamilyTest
from suite import long_only


class FullDiskTest(FamilyTest):
    def setUp(self):
        if "HEARTH_OWN_MOUNTS" not in os.environ:
            self.skipTest("it needs a mount namespace of its own")
        super().setUp()
        self.disk = self.work / "disk"
        subprocess.run(["mount", "--mkdir", "-t", "tmpfs", "-o", "size=16m", "tmpfs", self.disk],
                       check=True)
        self.addCleanup(subprocess.run, ["umount", "--lazy", self.disk], check=True)
        self.pc.data = self.disk / "data"

    def fill(self):
        with open(self.disk / "filler", "ab", buffering=0) as filler, self.assertRaises(OSError):
            while True:
                filler.write(bytes(1 << 16))

    def status_of(self, method, path, body):
        with contextlib.suppress(OSError, http.client.HTTPException):  # The home restarts.
            return self.pc.page.send(method, f"/api/v1/{self.pc.base}/{path}", body)[0]
        return None

    def wait_for_queue(self, status):
        wait_for(f"status {status}", lambda: status == self.status_of(
            "PUT", "queue", {"items": [], "index": 0, "positionMs": 0}), pause=0.1)

    def assert_only_plays(self):
        pc = self.pc
        self.wait_for_queue(507)
        pc.add_playlist("Refused", 507)
        self.assert_has(pc, self.late, kept=3)
        track = pc.view("tracks")[0]
        for url in (track["mediaUrl"], track["thumbnailUrl"],
                    track["transcodeUrl"] + "?format=lpcm"):
            self.assertEqual(Client(pc.page.origin).send("GET", url)[0], 200, url)
        self.assertIn("make room", pc.finding("disk"))
        pc.operate("backup", "create", self.work / "rescued")

    def assert_recovers(self):
        (self.disk / "filler").unlink()
        self.wait_for_queue(200)
        self.pc.add_playlist(f"After {len(self.late)}")
        self.late = self.pc.personal()
        self.assertEqual(self.pc.finding("disk"), "")
        self.assert_has(self.pc.up(), self.late, kept=3)

    def test_a_running_home_refuses_changes_before_a_write_fails(self):
        pc = self.live()
        self.fill()
        self.assert_only_plays()
        wait_for("the metric",
                 lambda: 'hearth_health_check_ok{check="disk"} 0' in pc.admin("/metrics"))
        self.assertEqual(pc.log().count("node.ready"), 1)
        self.assert_recovers()

    def test_taking_away_has_room_in_a_running_home(self):
        pc = self.begin()
        self.fill()
        self.wait_for_queue(507)
        self.take_away()
        self.assert_taken_away(pc)
        self.assert_taken_away(pc.up())

    def test_narrowing_dlna_has_room(self):
        pc = self.begin("--dlna", "lo")
        self.fill()
        self.narrow_dlna()
        self.assert_dlna_is_narrow(pc.up("--dlna", "lo"))

    def test_taking_away_has_room_while_the_log_cannot_be_written(self):
        pc = self.pc
        pc.environment["XDG_STATE_HOME"] = str(self.disk / "state")
        self.begin().stop()
        self.fill()
        pc.up().said("home.disk_full")
        self.fill()
        self.take_away()
        self.assert_taken_away(pc)
        pc.kill()
        self.fill()
        self.assert_taken_away(pc.up())
        (self.disk / "filler").unlink()
        self.wait_for_queue(200)
        self.assert_taken_away(pc.up().settle())

    def test_a_write_that_fails_restarts_the_home_on_its_ports(self):
        # The disk is too small for RocksDB to reserve space for its write-ahead log.
        subprocess.run(["mount", "-o", "remount,size=1m", self.disk], check=True)
        self.pc.flags[3] = "127.0.0.1:0"
        pc = self.live()
        admin = (pc.data / "admin").read_text()
        big = {"items": [pc.view("tracks")[0]["id"]] * 10_000, "index": 0, "positionMs": 0}
        (self.disk / "filler").write_bytes(bytes(shutil.disk_usage(self.disk).free - (96 << 10)))
        self.assertNotEqual(self.status_of("PUT", "queue", big), 200)
        pc.said("(?s)home.disk_full.*node.ready")
        self.assert_only_plays()
        self.assertEqual((pc.data / "admin").read_text(), admin)
        self.assert_recovers()

    def assert_starts_on_a_full_disk(self, *flags):
        pc = self.live(*flags)
        pc.stop()
        self.fill()
        pc.up(*flags).said("home.disk_full")
        self.assert_only_plays()
        self.assertEqual(pc.call("GET", "scan")["problems"],
                         [{"path": str(self.music), "reason": "disk_full"}])

    @long_only  # A joined home does the same, and more.
    def test_a_standalone_home_starts(self):
        self.assert_starts_on_a_full_disk("--standalone", "--lan", "off")
        self.assert_recovers()

    def test_a_joined_home_starts_and_serves_its_devices(self):
        flags = self.joining()
        self.assert_starts_on_a_full_disk(*flags)
        laptop = self.machine("laptop")
        laptop.start_gateway(flags[1], self.pc)

        def is_served():
            return "Late" in laptop.attempt("playlist", "ls").stdout

        wait_for("a new device to be served", is_served, pause=0.5)
        self.assertEqual(self.pc.log().count("node.ready"), 1)
        self.assert_recovers()
        wait_for("the device to be served again", is_served, pause=0.5)


if __name__ == "__main__":
    if "HEARTH_OWN_MOUNTS" not in os.environ and os.geteuid() == 0:
        os.environ["HEARTH_OWN_MOUNTS"] = "1"
        os.execvp("unshare", ["unshare", "--mount", sys.executable, *sys.argv])
    unittest.main()
