"""A `hearth serve` whose root keys are offline, with homes, for tests that change those keys."""

import json
import os
import shutil
import subprocess

from cluster import ALBUM, PROGRAM, wait_for
from harness import OK, Site
from suite import PATIENCE

ADDRESS = "localhost:21000"
FIRST_SERIAL = 10**12  # Of the lists after one change.


class RootSite(Site):
    def setUp(self):
        self.server = self.machine("server")
        self.invitation = self.server.start("serve", "--public", ADDRESS,
                                            until=r"hearth://\S+").group()
        for name in ("root-1.key", "root-2.key"):
            shutil.move(self.server.data / name, self.work)

    def home(self, name, program=PROGRAM):
        home = self.machine(name)
        home.start("home", "--join", self.invitation, "--admin", "127.0.0.1:0", "--account", name,
                   "--media", ALBUM, until="node.ready", program=program)
        return home

    def replace(self, removed, kept, new, *flags, code=OK):
        return self.server.operate("cluster", "replace-root", self.work / removed, "--root",
                                   self.work / kept, "--out", self.work / new, *flags, code=code)

    def roots(self):
        return json.loads(self.server.operate("cluster", "roots", "--json"))

    def wait_for_homes(self, following=0, behind=0):
        wanted = {"following": following, "behind": behind}
        wait_for(f"the homes {wanted}", lambda: self.roots()["homes"] == wanted, pause=0.5)

    def check(self):
        return self.server.attempt("cluster", "check", "--data", self.server.data)

    def move_server(self, address, root):
        """Changes all of the server's ports, which takes a list that `root` signs."""
        self.server.stop()
        shutil.copy2(self.work / root, self.server.data / "root-1.key")
        self.server.start("serve", "--public", address, until="Hearth serves")

    def assert_serves(self, home):
        """The home's own commands reach it only through the server."""
        wait_for("the library", lambda: "dawn" in home.attempt(
            "library", "search", "tones", "dawn").stdout.lower(), pause=0.5)

    def at_terminal(self, machine, typed, *arguments):
        keyboard, terminal = os.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        os.write(keyboard, typed.encode())
        return subprocess.run([PROGRAM, *map(str, arguments)], env=machine.environment,
                              stdin=terminal, capture_output=True, text=True, timeout=PATIENCE,
                              check=False)
