"""`hearth doctor`, checks, logs and metrics, while one thing at a time is broken."""

import json
import os
import pathlib
import shutil
import signal
import unittest

from cluster import FILMS, Cluster, wait_for
from directory.founding_site import SiteCase
from harness import DEGRADED, OK, Machine
from servers.admin_port import admin
from servers.host import HostSite

FAILED = 1


def eventually(ask, *words):
    """Repeats `ask` until its text has all `words`, and returns that text."""
    said = []

    def has_them():
        said.append(ask())
        return all(word in said[-1] for word in words)
    try:
        wait_for(words, has_them, pause=0.5)
    except AssertionError as error:
        raise AssertionError(said[-1:]) from error
    return said[-1]


class DoctorTest(HostSite):
    def setUp(self):
        self.server, self.home, self.laptop = map(self.machine, ("server", "home", "laptop"))
        self.media = self.work / "media"

    def machine(self, name):
        machine = super().machine(name)
        machine.data = machine.folder / "custom"
        return machine

    def assert_broken(self, machine, step, words, *flags):
        said = eventually(lambda: machine.attempt("doctor", "--json", *flags).stdout,
                          f'"broken":"{step}"', words)
        self.assertTrue(json.loads(said)["steps"][-1]["remedy"])

    def assert_plays(self, machine):
        eventually(lambda: machine.attempt("doctor", "--json").stdout,
                   '"healthy":true', "a byte of media")

    def test_names_each_broken_step(self):
        server, home, laptop = self.server, self.home, self.laptop
        self.assert_broken(laptop, "joined", "--join")
        laptop.run("doctor", code=FAILED)
        self.media.mkdir()
        invitation = server.serve_and_invite("--public", "localhost:21000")
        home.start_home(invitation, "--name", "Attic", media=self.media)
        laptop.start_gateway(invitation, home)
        self.break_media()
        self.assertNotIn("health.failed", home.log())
        self.operate_on_the_server_folder()
        self.break_super_peer()
        self.stop_each_process()

        home.run("device", "revoke", laptop.ask("node", "status")["id"])
        self.assert_broken(laptop, "device", "revoked")
        home.run("device", "revoke", "Attic")
        self.assert_broken(home, "device", "this home is in no account")
        (laptop.data / "node_list").write_text("damaged")
        self.assert_broken(laptop, "node-list", "copy the file")

    def break_media(self):
        self.assert_broken(self.laptop, "listing", "no media file")
        film = shutil.copy(FILMS / "Upright.mp4", self.media)
        self.laptop.run("library", "rescan")
        os.rename(film, self.work / "away")
        self.assert_broken(self.laptop, "first-byte", "mounted")
        os.rename(self.work / "away", film)
        self.laptop.run("library", "rescan")
        self.assert_plays(self.laptop)
        self.assert_plays(self.home)

    def operate_on_the_server_folder(self):
        server = self.server
        self.assertIn("has a quorum", server.run("doctor"))
        self.assertIn("healthy", server.operate("cluster", "check"))
        self.assertTrue(server.show("node", "status")["healthy"])
        server.operate("cluster", "quota", "ann")
        server.export(server.folder)
        for machine in (server, self.home, self.laptop):
            self.assertIn("localhost:21001", machine.run("cluster", "nodes"))

    def break_super_peer(self):
        server, home = self.server, self.home
        server.operate("node", "drain", "--within", "0", "--yes")
        self.assert_broken(home, "home", "draining")
        server.run("doctor", code=DEGRADED)
        server.operate("node", "undrain")
        self.assert_plays(home)

        pid = server.process.pid
        children = pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
        relay = next(int(child) for child in children
                     if "super-peer" in pathlib.Path(f"/proc/{child}/cmdline").read_text())
        os.kill(relay, signal.SIGSTOP)
        try:
            server.said("health.failed.*super-peer .* does not answer")
            checked = server.attempt("cluster", "check")
            self.assertEqual(checked.returncode, DEGRADED)
            self.assertIn("nothing plays", checked.stdout)
            self.assertIn("as directory, super-peer", server.attempt("doctor").stdout)
            home.said("nobody can reach this home, because no super-peer is connected")
            self.assertEqual(admin(home.data, "/readyz")[0], 503)
            self.assertIn("hearth_home_attachments 0", admin(home.data, "/metrics")[1])
            self.assertIn("not ready", home.run("node", "status"))
        finally:
            os.kill(relay, signal.SIGCONT)
        server.said("health.recovered")

    def stop_each_process(self):
        server, home, laptop = self.server, self.home, self.laptop
        server.stop()
        self.assert_broken(server, "server", "hearth serve", "--data", server.data)
        self.assert_broken(laptop, "ports", "localhost:21001")
        server.serve_and_invite()
        home.stop()
        self.assert_broken(home, "home", "does not run", "--data", home.data)
        self.assert_broken(laptop, "home", "is offline")
        home.start("home", until="node.ready")
        laptop.stop()
        self.assert_broken(laptop, "gateway", "does not run", "--data", laptop.data)
        laptop.start("gateway", until="node.ready")
        self.assert_plays(laptop)

    def test_names_a_host_that_does_not_resolve(self):
        self.server.serve_and_invite("--public", "hearth.invalid:21000")
        self.assert_broken(self.server, "dns", "hearth.invalid")

    def test_reaches_media_under_hearth_up(self):
        cluster = Cluster([FILMS], regions="eu")
        self.addCleanup(cluster.close)
        self.laptop.environment["XDG_RUNTIME_DIR"] = cluster.start().environment["XDG_RUNTIME_DIR"]
        self.assert_plays(self.laptop)


class OperatorTest(SiteCase):
    def setUp(self):
        super().setUp()
        self.operator = Machine(self.site.work / "operator")

    def sign(self, blocks, *flags):
        """From another folder: cluster.toml and the list are beside nodes.toml."""
        root = self.site.root
        (root / "nodes.toml").write_text("\n".join(blocks.values()))
        self.operator.run("cluster", "sign", root / "nodes.toml", "--root", root / "root-1.key",
                          "--open-sign-up", *flags)
        for node in blocks:
            node.take_files()

    def check(self, node, *words):
        eventually(lambda: self.operator.attempt("cluster", "check", "--data", node.data).stdout,
                   *words)

    def test_node_commands_have_defaults(self):
        folder = self.site.work / "configured"
        self.operator.environment["HEARTH_NODE__DATA"] = str(folder)
        self.operator.run("node", "init", "super-peer")
        self.assertTrue((folder / "identity").exists())
        shown = self.operator.run("node", "show", "--control-address", "a.example:7", "--json")
        self.assertEqual(json.loads(shown)["data"], ["a.example:24373"])

    def test_a_lost_disk_an_expiring_list_and_a_lost_quorum(self):
        site = self.site
        site.run("cluster", "init", "demo", "--out", site.root, "--groups", "3")
        eu, us, ap = (site.node("directory", region, region) for region in ("eu", "us", "ap"))
        blocks = {node: node.block() for node in (eu, us, ap, site.node("super-peer", "sp", "eu"))}
        self.sign(blocks)
        for node in blocks:
            self.assertEqual(admin(node.start().ready().data, "/readyz")[0], 200)
        self.check(eu, "healthy")

        old = ap.id()[:8]
        ap.kill()
        for file in (ap.data / "log").glob("**/*.log"):
            os.truncate(file, 0)
        why = ap.refused()[1]
        self.assertIn("make a new one", why)
        self.assertNotIn("backup", why)
        eventually(eu.log, f"directory ap ({old}) does not answer")
        shutil.rmtree(ap.data)
        blocks[ap] = ap.block()
        self.sign(blocks)
        ap.start()
        self.check(eu, f"`hearth cluster member replace {old} {ap.id()[:8]}`")
        site.run("cluster", "member", "replace", "ap", "ap", "--data", eu.data)
        self.check(eu, "healthy")

        self.sign(blocks, "--days", "3")
        eventually(eu.log, "the node list expires on")
        self.assertIn("expires on", site.run("cluster", "check", code=DEGRADED).stdout)
        created = self.operator.attempt(
            "account", "create", "ann", "--recovery-key-file", "key",
            "--cluster", site.root / "cluster.toml", "--node-list", site.root / "node_list")
        self.assertEqual(created.returncode, OK)
        self.assertEqual(created.stderr.count("warning: the node list expires on"), 1)

        us.stop()
        ap.stop()
        eventually(lambda: admin(eu.data, "/metrics")[1], "\nhearth_raft_groups_with_quorum 0")
        self.assertEqual(admin(eu.data, "/readyz")[0], 503)
        eventually(eu.log, "groups have no quorum")
        self.assertIn("no quorum answers", site.run("doctor", code=FAILED).stdout)


if __name__ == "__main__":
    unittest.main()
