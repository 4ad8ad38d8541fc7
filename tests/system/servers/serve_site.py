"""A server of `hearth serve`, with further servers and a household."""

import re

from cluster import ALBUM, wait_for
from harness import OK, USAGE
from servers.host import HostSite


class ServeSite(HostSite):
    """One server, to which a test adds others and a household."""

    def setUp(self):
        self.server = self.machine("first")
        self.invitation = self.server.serve_and_invite("--public", "localhost:21000")

    def sign_up(self, name, *flags, code=OK):
        return self.machine(name).sign_up(*flags, code=code)

    def home_and_laptop(self):
        home = self.machine("home").start_home(self.invitation)
        laptop = self.machine("laptop").start_gateway(self.invitation, home)
        self.assert_plays(laptop)
        return home, laptop

    def assert_plays(self, laptop):
        def fetched():
            found = laptop.attempt("library", "search", "tones", "dawn", "--json")
            item = re.search(r'"id": ?"(\w+)"', found.stdout)
            return item and laptop.attempt("get", item.group(1), "-o", "song").returncode == OK
        wait_for("the laptop to play", fetched, pause=0.5)
        song = laptop.folder / "song"
        originals = (each for each in ALBUM.rglob("*") if each.is_file())
        self.assertTrue(any(each.read_bytes() == song.read_bytes() for each in originals))
        song.unlink()

    def add_server(self, name, address, admitter, *flags):
        server = self.machine(name)
        request = server.ask_to_join(address, self.invitation)
        self.assertIn("mistyped", admitter.operate("cluster", "admit", request[:-1], code=USAGE))
        for _ in range(2):
            self.assertIn(address, admitter.operate("cluster", "admit", request, *flags))
            self.assertNotIn("partly", admitter.operate("cluster", "status"))
        return server
