"""A server of `hearth serve`, with further servers and a household."""

import re

from cluster import ALBUM, wait_for
from harness import OK, USAGE, Site


class ServeSite(Site):
    """One server, to which a test adds others and a household."""

    def setUp(self):
        self.invitation = self.serve(name="first")

    def sign_up(self, name, *flags, code=OK):
        return self.machine(name).run("account", "create", name, "--recovery-key-file", "key",
                                      *flags, code=code)

    def home_and_laptop(self):
        home, laptop = self.machine("home"), self.machine("laptop")
        joining = ["--join", self.invitation, "--admin", "127.0.0.1:0"]
        home.start("home", *joining, "--account", "ann", "--media", ALBUM, until="node.ready")
        code = laptop.start("gateway", *joining, "--http", "127.0.0.1:0", until=r"code +(\S+)")
        home.run("pair", code.group(1), "--yes")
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
        request = server.start("serve", "--public", address, "--join", self.invitation,
                               "--store", server.data / "store",
                               until=r"cluster admit '(\S+)'").group(1)
        self.assertIn("mistyped", admitter.operate("cluster", "admit", request[:-1], code=USAGE))
        for _ in range(2):
            self.assertIn(address, admitter.operate("cluster", "admit", request, *flags))
            self.assertNotIn("partly", admitter.operate("cluster", "status"))
        return server
