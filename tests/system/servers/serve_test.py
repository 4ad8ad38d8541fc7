"""`hearth serve`: invitations, further servers, and households that follow by themselves."""

import json
import re
import shutil
import socket
import time
import unittest

from cluster import wait_for
from harness import AUTH, CONFLICT, DEGRADED, NOT_FOUND, OK, UNREACHABLE, USAGE
from servers.serve_site import ServeSite
from suite import long_only

DOMAIN = ("--domain", "homes.example", "--edge-port", "21443")


class ServeTest(ServeSite):
    def test_only_the_current_invitation_creates_accounts(self):
        self.assertEqual(self.server.operate("invite"), self.invitation)
        self.assertIn("only by invitation", self.sign_up(
            "eve", "--cluster", self.server.data / "cluster.toml",
            "--node-list", self.server.data / "node_list", code=AUTH))
        home, laptop = self.home_and_laptop()

        replaced = self.server.operate("invite", "--replace")
        self.assertIn("was replaced", self.sign_up("late", "--join", self.invitation, code=AUTH))
        self.sign_up("ben", "--join", f" <{replaced[:40]}\r\n{replaced[40:].upper()}>.")

        # The first command line still starts the home, even while the server is down.
        for machine in (self.server, home):
            machine.stop()
        home.start("home", "--join", self.invitation, "--account", "ann", until="node.ready")
        self.assertEqual(self.server.serve_and_invite(), replaced)
        self.assert_plays(laptop)

    def test_a_revocation_returns_to_a_restored_server_with_its_time(self):
        home, _ = self.home_and_laptop()
        self.server.stop()
        backup = shutil.copytree(self.server.data, self.work / "backup",
                                 ignore=shutil.ignore_patterns("*.sock"))
        self.server.serve()
        wait_for("the home", lambda: home.attempt("library", "ls").returncode == OK, pause=0.5)
        home.run("device", "revoke", "--all")
        audit = home.run("account", "audit", "--json")
        self.assertEqual(json.loads(audit)[-1]["what"], "revoked")
        audited = time.monotonic()
        self.server.stop()
        shutil.rmtree(self.server.data)
        shutil.move(backup, self.server.data)
        wait_for("a later second", lambda: time.monotonic() > audited + 1)
        self.server.serve()
        wait_for("the same audit",
                 lambda: home.attempt("account", "audit", "--json").stdout.strip() == audit,
                 pause=1)

    def test_a_server_that_has_run_is_never_founded_again(self):
        self.server.stop()
        listed = (self.server.data / "node_list").read_bytes()
        (self.server.data / "cluster.toml").unlink()
        self.assertIn("restore that file",
                      self.server.operate("serve", "--public", "localhost:21000", code=CONFLICT))
        self.assertEqual((self.server.data / "node_list").read_bytes(), listed)

    def test_mistakes_name_their_remedy(self):
        fingerprint = self.invitation.split("/")[3]
        for name, invitation, code, words in (
                ("cut", self.invitation[:-3], USAGE, "cut off"),
                ("other", self.invitation.replace(fingerprint, "0" * 32), AUTH, "not the one"),
                ("closed", self.invitation.replace("21002", "21902"), UNREACHABLE, "firewall")):
            said = self.sign_up(name, "--join", invitation, code=code)
            self.assertIn(words, said)
            self.assertNotIn(self.invitation[-32:-3], said)
        self.sign_up("ann", "--join", self.invitation)
        new = self.machine("new")
        self.assertIn("--public", new.operate("serve", code=USAGE))
        self.assertIn("HOST:PORT", new.operate("serve", "--public", "https://a/", code=USAGE))
        self.assertIn("--join", new.operate("gateway", code=NOT_FOUND))
        self.assertIn("leave out --account", new.operate(
            "gateway", "--join", self.invitation, "--account", "ann", code=CONFLICT))
        self.assertIn("another one", new.operate(
            "gateway", "--join", self.invitation.replace(fingerprint, "0" * 32), code=CONFLICT))

    def test_a_later_servers_export_brings_back_the_first_with_its_edge(self):
        self.server.serve_and_invite(*DOMAIN)
        ann = self.machine("ann")
        ann.sign_up("--join", self.invitation)
        second = self.add_server("second", "localhost:21100", self.server)
        key, store = second.export(self.work)
        lost = self.server.data
        second.stop()
        self.server.stop()

        new = self.machine("new")  # By hand, from files that the operator has saved.
        new.data = new.folder
        for name in ("role", "cluster.toml", "node_list", "invitation", "edge.toml"):
            shutil.copy2(lost / name, new.data)
        entries = []
        for role, addresses in (("directory", ["--control-address", "localhost:21000"]),
                                ("super-peer", ["--control-address", "localhost:20998",
                                                "--data-address", "localhost:20999"])):
            new.run("node", "init", role, "--data", role)
            entries.append(new.run("node", "show", "--data", role, "--region", "main", *addresses))
        (new.data / "nodes.toml").write_text("\n".join(entries))
        new.run("cluster", "sign", "nodes.toml", "--root", lost / "root-1.key")
        name = re.search(r'"(hearth-\w+)"', (lost / "cluster.toml").read_text())[1]
        new.operate("cluster", "restore", "--from", store, "--key", key, "--yes-lose", name)
        new.serve_and_invite()
        socket.create_connection(("localhost", 21443)).close()
        self.assertIn("ann", ann.run("account", "show"))

    def test_one_command_rebuilds_a_server_with_all_that_it_remembered(self):
        lost, objects = self.server.data, self.work / "objects"
        self.server.stop()
        settings = lost / "cluster.toml"
        settings.write_text(settings.read_text().replace("quota_bytes = 0", "quota_bytes = 777000"))
        self.server.serve_and_invite(*DOMAIN, "--store", objects)
        ann = self.machine("ann")
        ann.sign_up("--join", self.invitation)
        invitation = self.server.operate("invite", "--replace")
        key, store = self.server.export(self.work)
        (saved,) = store.glob("*/server-*")
        self.assertNotIn(invitation[-32:].encode(), saved.read_bytes())
        second = self.add_server("second", "localhost:21100", self.server)
        ann.run("account", "show")  # She now follows a list that no export holds.
        second.stop()
        self.server.stop()

        new = self.machine("new")
        restore = ["cluster", "restore", "--from", store, "--key", key,
                   "--public", "localhost:21000"]
        root = ["--root", lost / "root-2.key"]
        anchor = ["--cluster", next(ann.folder.rglob("cluster.toml"))]
        confirm = ["--yes-lose", saved.parent.name]
        self.assertIn("--root", new.operate(*restore, *anchor, code=USAGE))
        self.assertIn("--cluster", new.operate(*restore, *root, code=NOT_FOUND))
        self.assertIn("no root key", new.operate(*restore, *anchor, "--root", key, code=AUTH))
        restore += root + anchor
        self.assertIn("--yes-lose", new.operate(*restore, code=USAGE))
        whole = saved.read_bytes()
        saved.write_bytes(whole[:-1])
        self.assertRegex(new.operate(*restore, "--dry-run"),
                         f"missing: {saved.name}.*\nno edge.toml: .*--domain")
        saved.write_bytes(whole)
        self.assertFalse(new.data.exists())

        self.assertIn("homes.example:21443", new.operate(*restore, *confirm))
        self.assertIn("nothing to do", new.operate(*restore, *confirm))
        self.assertEqual(new.serve_and_invite(), invitation)
        socket.create_connection(("localhost", 21443)).close()
        self.assertIn(str(objects), (new.data / "store.toml").read_text())
        self.assertIn("ann", ann.run("account", "show"))
        self.assertEqual(new.show("cluster", "quota", "ann")["quota"], 777000)
        self.assertIn("was replaced", self.sign_up("late", "--join", self.invitation, code=AUTH))
        new.await_roles()
        self.assertIn("has not exported", new.operate("cluster", "check"))
        new.stop()
        listed = (new.data / "node_list").read_bytes()
        self.assertIn("has accounts already", new.operate(*restore, *confirm, code=CONFLICT))
        self.assertEqual((new.data / "node_list").read_bytes(), listed)

    @long_only  # server_machine_test.py checks the records of two servers too.
    def test_several_servers_get_an_address_record_each(self):
        self.add_server("second", "127.0.0.2:21100", self.server)
        self.server.serve(*DOMAIN, until="hearth https on")
        records = re.findall(r"\*\.homes\.example\. +(A|CNAME) +(\S+)", self.server.log())
        self.assertEqual(records, [("A", "127.0.0.1"), ("A", "127.0.0.2")])

    def test_check_notices_a_domain_without_an_edge(self):
        (self.server.data / "edge.toml").write_text('domain = "homes.example:21443"\n')
        checked = self.server.attempt("cluster", "check")
        self.assertEqual(checked.returncode, DEGRADED)
        self.assertIn("its edge does not run", checked.stdout)

    def test_households_follow_servers_that_come_and_go(self):
        home, laptop = self.home_and_laptop()
        laptop.stop()
        second = self.add_server("second", "localhost:21100", self.server)
        replaced = second.operate("invite", "--replace")
        second.serve("--join", self.invitation, until=replaced[-32:])
        root = shutil.move(self.server.data / "root-2.key", self.work)
        self.add_server("third", "127.0.0.1:21200", second, "--root", root, "--yes")
        self.server.stop()
        self.assertIn("--root", second.operate("cluster", "retire", "localhost:21000",
                                               code=NOT_FOUND))
        left = second.operate("cluster", "retire", "localhost:21000", "--root", root, "--yes",
                              "--json")
        self.assertEqual(json.loads(left)["servers"], ["localhost:21100", "127.0.0.1:21200"])

        # The commands of the home PC last ran when the lost server was the only one.
        self.assertIn("gateway", home.run("device", "ls"))

        # The laptop knows no key of any server now, only an address that answers again.
        self.invitation = second.operate("invite")
        self.add_server("fourth", "localhost:21000", second, "--root", root, "--yes")
        laptop.start("gateway", until="node_list.taken")
        self.assert_plays(laptop)


if __name__ == "__main__":
    unittest.main(verbosity=2)
