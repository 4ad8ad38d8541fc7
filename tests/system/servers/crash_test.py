"""Each process is killed in turn, under a running download and under browsing; a super-peer is
emptied under one that plays."""

import http.client
import os
import signal
import threading
import time
import unittest

from cluster import (FILMS, ClusterTest, Refused, alive, in_background, measured, sha256, timed,
                     wait_for)
from servers.supervisor import ask
from suite import long_only

READ_PAUSE_S = 0.1


class Download:
    """Reads a film slowly enough to be in its middle when something dies."""

    def __init__(self, cluster, item, offset=0):
        self.received = bytearray()
        self.connection = cluster.connection()
        path = item["mediaUrl"].split("/", 3)[3]
        self.connection.request("GET", "/" + path, headers={"Range": f"bytes={offset}-"})
        self.answer = self.connection.getresponse()
        self.length = int(self.answer.getheader("content-length"))

    def read(self, count):
        while count > 0:
            chunk = self.answer.read(min(count, 1 << 16))
            if not chunk:
                return
            self.received += chunk
            count -= len(chunk)

    def play(self, until):
        """Reads as a player does until the event is set. The longest that it waited, in seconds."""
        longest = 0
        while not until.wait(READ_PAUSE_S):
            begin = time.monotonic()
            self.read(1 << 20)
            longest = max(longest, time.monotonic() - begin)
        return longest

    def finish(self):
        """The bytes that came, and whether they are all that was said to come."""
        try:
            self.read(self.length)
        except (OSError, http.client.HTTPException):
            pass
        finally:
            self.connection.close()
        return bytes(self.received), len(self.received) == self.length


class CrashTest(ClusterTest):
    megabytes = 96
    library = FILMS

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.item = max(cls.cluster.media_items(), key=lambda item: item["size"])
        cls.bytes = (cls.folder / "Big.mp4").read_bytes()
        cls.ids = sorted(item["id"] for item in cls.cluster.items())

    def browse(self, victim_gone):
        """Asks for the library until after the death; errors are fine, lies are not."""
        while not victim_gone():
            try:
                ids = {item["id"] for item in self.cluster.items()}
            except (OSError, Refused, http.client.HTTPException):
                continue
            self.assertLessEqual(ids, set(self.ids))

    def works_again(self, pid):
        def works():
            try:
                ready = self.cluster.ready
                if pid in [process["pid"] for process in ready["processes"]]:
                    return False
                small = min(self.cluster.media_items(), key=lambda item: item["size"])
                ids = sorted(item["id"] for item in self.cluster.items())
                self.assertLessEqual(set(ids), set(self.ids))
                return (self.cluster.home()["online"] and self.cluster.fetch(small)
                        and ids == self.ids)
            except (OSError, Refused, http.client.HTTPException, ValueError):
                return False
        with timed("crash.recovery_s", 10):
            wait_for("everything to work again", works, pause=0.2)

    def kill(self, role, region):
        pid = self.cluster.one(role, region)["pid"]
        download = Download(self.cluster, self.item)
        download.read(4 << 20)
        browsing = in_background(lambda: self.browse(lambda: not alive(pid)))
        os.kill(pid, signal.SIGKILL)
        received, complete = download.finish()
        browsing()
        self.assertEqual(sha256(received), sha256(self.bytes[:len(received)]))
        self.works_again(pid)
        if not complete:
            rest, _ = Download(self.cluster, self.item, len(received)).finish()
            self.assertEqual(sha256(received + rest), sha256(self.bytes))
        return complete

    @long_only  # edge_test.py plays without a directory too.
    def test_directories(self):
        for region in ("eu", "us", "ap"):
            with self.subTest(region):
                self.assertTrue(self.kill("directory", region), "a stream needs no directory")

    @long_only  # events_test.py kills the super-peer of a stream too.
    def test_super_peers(self):
        for region in ("eu", "us", "ap"):
            with self.subTest(region):
                self.assertTrue(self.kill("super-peer", region), "the other one carries on")

    def relay(self, process, command="status", *options):
        shown = ask(self.cluster, "node", command, "--data", process["data"], *options)
        return shown["relay"] if command == "status" else shown

    def test_a_drained_super_peer(self):
        download = Download(self.cluster, self.item)
        download.read(4 << 20)
        relays = [self.cluster.one("super-peer", region) for region in ("eu", "us", "ap")]
        carrier = next(each for each in relays if self.relay(each)["streams"] > 0)
        drained = threading.Event()
        waited = in_background(lambda: download.play(drained))
        left = self.relay(carrier, "drain", "--within", "4", "--wait")
        drained.set()
        measured("drain.longest_read_s", waited(), 3)
        self.assertTrue(left["draining"] and left["empty"])
        received, complete = download.finish()
        self.assertTrue(complete, "it went on elsewhere")
        self.assertEqual(sha256(received), sha256(self.bytes))
        self.assertFalse(self.relay(carrier, "undrain")["draining"])

    def test_home(self):
        self.kill("home", None)

    def test_gateway(self):
        self.kill("gateway", None)


if __name__ == "__main__":
    unittest.main(verbosity=2)
