"""A `hearth serve` whose root keys are offline, with homes, for tests that change those keys."""

import shutil

from cluster import wait_for
from harness import OK
from servers.host import HostSite

ADDRESS = "localhost:21000"
FIRST_SERIAL = 10**12  # Of the lists after one change.


class RootSite(HostSite):
    def setUp(self):
        self.server = self.machine("server")
        self.invitation = self.server.serve_and_invite("--public", ADDRESS)
        for name in ("root-1.key", "root-2.key"):
            shutil.move(self.server.data / name, self.work)

    def home(self, name, program=None):
        return self.machine(name).start_home(self.invitation, account=name, program=program)

    def signed(self, *arguments, **expected):
        return self.server.operate("cluster", *arguments, "--root", self.work / "root-1.key",
                                   **expected)

    def add(self, name, address, *flags, confirm=("--yes",)):
        """Starts and admits a further server, which keeps its `request`."""
        server = self.machine(name)
        server.request = server.ask_to_join(address, self.invitation, *flags)
        server.said(r"cluster admit '\S+' --root")
        self.signed("admit", server.request, *confirm)
        server.said("Hearth serves")
        return server

    def replace(self, removed, kept, new, *flags, code=OK):
        return self.server.operate("cluster", "replace-root", self.work / removed, "--root",
                                   self.work / kept, "--out", self.work / new, *flags, code=code)

    def roots(self):
        return self.server.show("cluster", "roots")

    def wait_for_homes(self, following=0, behind=0):
        wanted = {"following": following, "behind": behind}
        wait_for(f"the homes {wanted}", lambda: self.roots()["homes"] == wanted, pause=0.5)

    def move_server(self, address, root):
        """Changes all of the server's ports, which takes a list that `root` signs."""
        self.server.stop()
        shutil.copy2(self.work / root, self.server.data / "root-1.key")
        self.server.serve("--public", address)

    def assert_serves(self, home):
        """The home's own commands reach it only through the server."""
        wait_for("the library", lambda: "dawn" in home.attempt(
            "library", "search", "tones", "dawn").stdout.lower(), pause=0.5)
