"""The accounts tour of docs/tour.md, typed as written, and what its people do with names."""

import json
import os
import socket
import subprocess
import unittest

from cluster import FILMS, MEDIA, PROGRAM, Cluster, wait_for
from harness import Site
from people import AUTH, CONFLICT, NOT_FOUND, OK, USAGE, Waiting
from suite import PATIENCE

FILM = "Films/Colours in Motion"


class TourTest(Site):
    def setUp(self):
        cluster = Cluster([FILMS], data=self.work / "data/hearth/up", regions="eu")
        self.addCleanup(cluster.close)
        self.environment = cluster.environment
        self.environment["XDG_DATA_HOME"] = str(self.work / "data")
        cluster.start()
        self.ben = ("--data", self.work / "ben")
        self.phone = ("--data", self.work / "phone")
        self.create("ann")

    def hearth(self, *arguments, expect=OK):
        """Runs a command and returns stdout, or stderr if it fails. `expect=None` allows both."""
        done = subprocess.run([PROGRAM, *map(str, arguments)], env=self.environment,
                              timeout=PATIENCE, capture_output=True, stdin=subprocess.DEVNULL,
                              text=True, check=False)
        if expect is not None:
            self.assertEqual(done.returncode, expect, (arguments, done.stderr))
        return done.stdout if done.returncode == OK else done.stderr

    def wait_for_text(self, text, *arguments):
        wait_for(text, lambda: text in self.hearth(*arguments, expect=None), pause=0.5)

    def create(self, name, *place, expect=OK):
        key = self.work / f"key-{os.urandom(4).hex()}"
        self.hearth("account", "create", name, "--recovery-key-file", key, *place, expect=expect)

    def pair(self, *command, manager=()):
        waiting = Waiting([PROGRAM, *command], self.environment, self.work / f"{command[0]}.log")
        self.addCleanup(waiting.end)
        self.hearth("pair", waiting.code, "--yes", *manager)
        wait_for("the pairing", lambda: "now in account" in waiting.log.read_text())
        return waiting

    def pair_node(self, role, *flags, manager=()):
        # Root's default folder is the machine's, so the test names one.
        node = self.pair(role, "--pair", "--admin", "127.0.0.1:0", "--data", self.work / role,
                         *flags, manager=manager)
        wait_for(role, lambda: "node.ready" in node.log.read_text())
        return node

    def hide_demo_gateway(self):
        self.environment["XDG_RUNTIME_DIR"] = str(self.work / "run")

    def assert_plays(self, *device):
        self.wait_for_text(FILM, "library", "ls", "-r", *device)
        lines = self.hearth("library", "ls", "-r", *device).splitlines()
        item = next(line.split()[0] for line in lines if FILM in line)
        copy = self.work / "film.mp4"
        self.hearth("get", item, "-o", copy, *device)
        self.assertEqual(copy.read_bytes(), (MEDIA / f"{FILM}.mp4").read_bytes())
        copy.unlink()
        return lines

    def test_the_tour_ends_with_ben_playing(self):
        home = self.pair_node("home", "--name", "Attic", "--media", MEDIA)
        self.pair("pair", "--new", *self.phone)
        self.assert_plays(*self.phone)
        self.create("ben", *self.ben)
        self.hearth("share", "create", "Attic:Films", "--to", "ben", "--yes")
        self.wait_for_text("Attic:Films", "share", "ls", *self.ben)
        self.assertIn("Attic@ann", self.hearth("homes", *self.ben))
        self.assertTrue(all("  Films" in line for line in self.assert_plays(*self.ben)))

        # A running gateway is preferred. Without one, the user's own device plays.
        self.assertIn("Demo home", self.hearth("homes"))
        self.hide_demo_gateway()
        self.assert_plays()
        self.assertNotIn("mediaUrl", self.hearth("library", "ls", "-r", "--json"))

        # A listed path can be shared, however it is typed.
        self.hearth("library", "rescan")
        everything = self.hearth("library", "ls", "-r").splitlines()
        folder, _, path = next(line.split(maxsplit=2) for line in everything
                               if "container  Music/" in line)
        self.assertIn(f"  {path}/", self.hearth("library", "ls", "-r", folder))
        self.assertIn(f"ben  Attic:{path}", self.hearth("share", "create", f"attic:{path.lower()}",
                                                        "--to", "Ben ", "--yes"))

        # A renamed home has one name, and names outlast the home's being offline.
        self.pair_node("gateway", "--http", "127.0.0.1:0", manager=self.ben)
        self.wait_for_text("Attic@ann", "homes")
        self.hearth("device", "rename", "attic", " Loft ")
        self.wait_for_text("Loft@ann", "homes")
        self.wait_for_text("Films", "library", "ls", "--home", "loft@ANN", *self.ben)
        home.end()
        self.assertIn("Loft:Films", self.hearth("share", "ls"))
        self.assertIn("Loft:Films", self.hearth("share", "ls", *self.ben))
        (self.work / "ben/folder_names").write_bytes(b'\xff damaged "')
        self.assertIn("Loft:(a folder; the home is offline)", self.hearth("share", "ls", *self.ben))

    def test_devices_of_one_host_are_revoked_by_name_and_say_so(self):
        self.hide_demo_gateway()
        self.pair_node("home", "--media", FILMS)
        gateway = self.pair_node("gateway", "--http", "127.0.0.1:0")
        self.pair("pair", "--new", *self.phone)
        names = {device["kind"]: device["name"]
                 for device in json.loads(self.hearth("device", "ls", "--json"))}
        self.assertEqual(len(set(names.values())), 4, names)
        self.assertEqual(names["home"], socket.gethostname())
        self.wait_for_text("online", "homes")
        for kind in ("gateway", "player"):
            self.hearth("device", "revoke", names[kind])
        self.wait_for_text("this device was revoked", "homes")
        self.assertIn("this device was revoked", self.hearth("library", "ls", expect=AUTH))
        self.assertIn("revoked", self.hearth("homes", *self.phone, expect=AUTH))
        wait_for("the log line", lambda: gateway.log.read_text().count("gateway.revoked") == 1)

    def test_misleading_names_and_wrong_flags_are_refused(self):
        self.hearth("homes", *self.ben, expect=NOT_FOUND)
        self.hearth("homes", *self.ben, "--context", "other", expect=USAGE)
        for name in ("ann ", " Ann", "ann\u200b"):
            self.create(name, *self.ben, expect=CONFLICT)
        for name in ("a\u009b", "a\u202eb", " ", "\u200b"):
            self.create(name, *self.ben, expect=USAGE)
            self.hearth("pair", "--new", "--name", name, *self.phone, expect=USAGE)
            self.hearth("device", "rename", f"{socket.gethostname()}-manager", name, expect=USAGE)


if __name__ == "__main__":
    unittest.main()
