"""A server that cannot keep up sends callers away, and tells its operator without being taken away.
`./dev bench stress overload` measures how much it then gets done."""

import contextlib
import json
import os
import pathlib
import random
import signal
import socket
import struct
import time
import unittest

from cluster import FILMS, ClusterTest, wait_for
from harness import DEGRADED
from servers.admin_port import admin
from suite import PATIENCE

HERD = 600
STANDSTILL_S = 1  # Longer than a caller may wait for a busy server.
ROLES = {"directory": 1, "super-peer": 2}


def hello_of_a_home(role, chance):
    """Its key is no key, which only cryptography could tell."""
    prelude = b"HRTH" + struct.pack("<HBBBB6x16s48x", 1, 2, 3, ROLES[role], 1, b"eu")
    return prelude + chance.randbytes(96)


class OverloadTest(ClusterTest):
    library = FILMS
    regions = "eu"

    def answers_to_a_herd(self, server):
        host, port = server["listen"][0].rsplit(":", 1)
        address = (host, int(port))
        chance = random.Random(5)
        with contextlib.ExitStack() as stack:
            os.kill(server["pid"], signal.SIGSTOP)
            try:
                callers = [stack.enter_context(socket.create_connection(address, PATIENCE))
                           for _ in range(HERD)]
                for caller in callers:
                    caller.sendall(hello_of_a_home(server["role"], chance))
                time.sleep(STANDSTILL_S)
            finally:
                os.kill(server["pid"], signal.SIGCONT)
            return [caller.recv(100) for caller in callers]

    def test_a_herd_is_told_when_to_return_and_the_operator_sees_it(self):
        for role in ROLES:
            with self.subTest(role):
                server = self.cluster.one(role, "eu")
                refusals = [each for each in self.answers_to_a_herd(server) if each]
                self.assertGreater(len(refusals), HERD / 2)
                for refusal in refusals:
                    magic, return_after_ms = struct.unpack("<8sI", refusal)
                    self.assertEqual(magic, b"HRTHBUSY")
                    self.assertIn(return_after_ms, range(200, 25_001))
                status, body = admin(pathlib.Path(server["data"]), "/readyz")
                self.assertEqual(status, 200)
                self.assertIn("overload", [each["check"] for each in json.loads(body)["problems"]])
                check = wait_for("a finding", lambda role=role: self.check_naming(role), pause=0.2)
                self.assertEqual(check.returncode, DEGRADED)
        item = self.cluster.media_items()[0]
        self.assertEqual(len(self.cluster.fetch(item)), item["size"])

    def check_naming(self, role):
        check = self.cluster.run("cluster", "check")
        lines = check.stdout.decode().splitlines()
        return any("is overloaded" in line and f"add another {role}" in line
                   for line in lines) and check


if __name__ == "__main__":
    unittest.main()
