"""A cluster that super-peers join and leave."""

import secrets

from clocks import Clocks
from cluster import wait_for
from directory.founding_site import SiteCase

LINGER_S = 15  # How long an idle edge stays after SIGTERM.


class FleetCase(SiteCase):
    def found(self, regions, *flags):
        """Each directory has a token of its own, so a test chooses where a member joins."""
        self.addCleanup(self.kill_all)
        self.clocks = Clocks(self.site.work)
        self.site.environment.update(self.clocks.environment)
        self.site.run("cluster", "init", "fleet", "--out", self.site.root, "--groups", "2")
        self.directories = [self.site.node("directory", f"directory-{each}", each)
                            for each in regions]
        self.blocks = [node.block() for node in self.directories]
        self.sign("--delegate")
        self.tokens = [secrets.token_hex(32) for _ in regions]
        for node, token in zip(self.directories, self.tokens, strict=True):
            node.take_files()
            (node.place / "token").write_text(f"# since today\r\n{token}\r\n")
            node.start("--join-token-file", node.place / "token", *flags)
        for node in self.directories:
            node.ready()

    def kill_all(self):
        for node in self.site.nodes:
            node.kill()

    def sign(self, *flags):
        nodes = self.site.root / "nodes.toml"
        nodes.write_text("\n".join(self.blocks))
        self.site.run("cluster", "sign", nodes, "--root", self.site.root / "root-1.key",
                      "--invite-file", self.site.root / "invitation", *flags)

    def member(self, name, token=None, role="super-peer"):
        node = self.site.node(role, name, "eu")
        node.take_files()
        (node.place / "token").write_text(token or self.tokens[0])
        node.flags = ["--join-token-file", node.place / "token"]
        node.flags += ["--public", "127.0.0.1"] if role == "super-peer" else [
            "--domain", "homes.test", "--listen", f"127.0.0.1:{node.control}"]
        return node

    def join(self, name, *flags, **more):
        node = self.member(name, **more)
        return node.start(*node.flags, *flags)

    def listed(self, directory):
        shown = self.site.ask("cluster", "nodes", directory.data)
        return {node["control"][0] for node in shown["nodes"] if node["role"] == "super-peer"}

    def wait_listed(self, members):
        wanted = {f"127.0.0.1:{node.control}" for node in members}
        wait_for(f"{len(wanted)} super-peers at every directory", lambda: all(
            node.metric("hearth_servers_connected") == len(wanted) + len(self.directories) - 1
            and self.listed(node) == wanted for node in self.directories), pause=0.5)
