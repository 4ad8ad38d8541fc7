"""Replacing root keys: households follow, a thief loses, and lost keys need a confirmation."""

import re
import shutil
import unittest

from cluster import wait_for
from harness import AUTH, CONFLICT, DEGRADED, OK, USAGE
from servers.host import run_at_terminal
from servers.root_site import ADDRESS, FIRST_SERIAL, RootSite


class RootChangeTest(RootSite):
    def thief(self):
        """Returns a machine with copies of the cluster's two public files."""
        thief = self.machine("thief")
        for name in ("cluster.toml", "node_list"):
            shutil.copy(self.server.data / name, thief.folder)
        return thief

    def listed(self, server):
        return sorted(node["control"][0] for node in server.show("cluster", "nodes")["nodes"])

    def test_households_follow_two_changes_also_one_that_was_off(self):
        awake, off = self.home("ann"), self.home("ben")
        off.stop()
        listed = (self.server.data / "node_list").read_bytes()
        self.assertIn("one key cannot",
                      self.replace("root-1.key", "root-1.key", "3.key", "--yes", code=USAGE))
        self.assertIn("--yes", self.replace("root-1.key", "root-2.key", "3.key", code=USAGE))
        self.assertEqual((self.server.data / "node_list").read_bytes(), listed)
        self.assertFalse((self.work / "3.key").exists())

        self.replace("root-1.key", "root-2.key", "3.key", "--yes")
        self.replace("root-1.key", "root-2.key", "4.key", "--yes", code=AUTH)
        self.replace("root-2.key", "3.key", "4.key", "--yes")
        awake.said(f"node_list.taken.*{2 * FIRST_SERIAL}")
        self.wait_for_homes(following=1)

        self.machine("cleo").sign_up("--join", self.invitation)

        # The directory takes the old port of the super-peer, so the old list leads nowhere.
        self.move_server("localhost:20998", "4.key")
        off.start("home", until="node.ready")
        self.wait_for_homes(following=2)
        for home in (awake, off):
            self.assert_serves(home)
        self.assertEqual(self.server.check().returncode, OK)

        invitation = self.server.operate("invite")
        self.assertIn(self.roots()["fingerprint"], invitation)
        self.assertNotIn(self.roots()["fingerprint"], self.invitation)
        self.machine("dan").sign_up("--join", invitation)
        off.stop()
        off.start("home", "--join", invitation, until="node.ready")

    def test_a_change_brings_back_a_home_that_a_thiefs_list_has_led_away(self):
        home, thief = self.home("ann"), self.thief()
        thief.run("node", "init", "directory", "--data", "directory")
        (thief.folder / "nodes.toml").write_text(thief.run(
            "node", "show", "--data", "directory", "--region", "far", "--control-address",
            "localhost:21500"))
        thief.run("cluster", "sign", "nodes.toml", "--root", self.work / "root-1.key")
        thief.data = thief.folder / "directory"
        thief.start("directory", "--cluster", thief.folder / "cluster.toml", "--node-list",
                    thief.folder / "node_list", "--listen", "127.0.0.1:21500", "--admin",
                    "127.0.0.1:0", until="node.ready")
        home.stop()
        shutil.copy(thief.folder / "node_list", home.data / "node_list_newest")
        home.start("home", until="node.ready")
        self.wait_for_homes()

        self.replace("root-1.key", "root-2.key", "3.key", "--yes")
        self.wait_for_homes(following=1)
        self.assert_serves(home)

    def test_without_the_keys_the_owner_confirms_at_the_home_and_keeps_everything(self):
        home = self.home("ann")
        account = home.ask("account", "show")["account"]
        old = self.roots()["fingerprint"]
        self.assertIn("Nobody follows", self.server.operate(
            "cluster", "replace-root", "--lost-keys", "--out", self.work / "new", "--yes"))
        self.server.stop()
        invitation = self.server.serve_and_invite()
        new = self.roots()["fingerprint"]
        self.wait_for_homes(behind=1)
        checked = self.server.check()
        self.assertEqual(checked.returncode, DEGRADED)
        self.assertIn("hearth node trust", checked.stdout)
        self.assertIn("hearth node trust", home.attempt("doctor", "--data", home.data).stdout)

        pinned = (home.data / "cluster.toml").read_bytes()
        home.stop()
        home.start("home", until="node.ready")
        self.assertRegex(home.run("node", "trust", invitation, code=USAGE), f"(?s){old}.*{new}")
        declined = run_at_terminal(home.environment, "\n", "node", "trust", invitation)
        self.assertEqual(declined.returncode, USAGE)
        home.stop()
        self.assertRegex(home.operate("home", "--join", invitation, code=CONFLICT),
                         f"{old}.*{new}.*hearth node trust")
        self.assertEqual((home.data / "cluster.toml").read_bytes(), pinned)

        home.start("home", until="node.ready")
        trusted = run_at_terminal(home.environment, "y\n", "node", "trust", invitation)
        self.assertEqual(trusted.returncode, OK, trusted.stderr)
        home.stop()
        self.move_server("localhost:20998", "new/root-2.key")
        home.start("home", until="node.ready")
        self.wait_for_homes(following=1)
        self.assert_serves(home)
        self.assertEqual(home.ask("account", "show")["account"], account)

    def test_exports_under_a_removed_key_restore_only_when_the_operator_says_so(self):
        ann = self.machine("ann")
        ann.sign_up("--join", self.invitation)
        key, store = self.server.export(self.work)
        self.replace("root-1.key", "root-2.key", "3.key", "--yes")
        self.server.said(f"node_list.taken.*{FIRST_SERIAL}")
        ann.run("account", "show")  # Her commands now refuse a list without the change.
        self.server.stop()

        new, anchor = self.machine("new"), self.server.data / "cluster.toml"
        name = re.search(r'"(hearth-\w+)"', anchor.read_text())[1]
        restore = ["cluster", "restore", "--from", store, "--key", key, "--public", ADDRESS,
                   "--cluster", anchor, "--yes-lose", name, "--root"]
        self.assertIn("--accept-removed-root",
                      new.operate(*restore, self.work / "3.key", code=AUTH))
        new.operate(*restore, self.work / "root-1.key", "--accept-removed-root", code=AUTH)
        self.assertFalse(new.data.exists())
        new.operate(*restore, self.work / "3.key", "--accept-removed-root")
        new.serve()
        wait_for("the account", lambda: "ann" in ann.attempt("account", "show").stdout, pause=0.5)

        new.operate("cluster", "export", "--to", store, "--key", f"{key}.pub")
        self.machine("next").operate(*restore, self.work / "3.key", "--dry-run")

    def test_a_root_change_at_another_server_removes_no_voter(self):
        def has_spread():
            directories = self.server.show("cluster", "status")["directories"]
            return all(each["leads"] >= 5 for each in directories)

        second = self.add("second", "127.0.0.2:21100", confirm=())
        self.add("third", "127.0.0.3:21200", confirm=())
        wait_for("leaders at every server", has_spread, pause=1)
        before, self.server = self.listed(self.server), second
        self.assertRegex(self.replace("root-1.key", "root-2.key", "3.key", "--yes", code=CONFLICT),
                         "127.0.0.3:21202 is a running voter")
        self.replace("root-1.key", "root-2.key", "3.key", "--yes", "--keep", "127.0.0.3",
                     code=CONFLICT)
        self.assertFalse((self.work / "3.key").exists())
        self.replace("root-1.key", "root-2.key", "3.key", "--yes", "--keep", "127.0.0.3",
                     "--keep", "localhost")
        self.assertEqual(self.listed(second), before)

    def test_a_thiefs_node_stays_in_doubt_after_a_restart_and_an_admission(self):
        thief = self.thief()
        thief.run("node", "init", "super-peer", "--data", "relay")
        (thief.folder / "nodes.toml").write_text(
            (self.server.data / "signed_nodes.toml").read_text() + thief.run(
                "node", "show", "--data", "relay", "--region", "far", "--control-address",
                "127.0.0.9:21500", "--data-address", "127.0.0.9:21501"))
        thief.run("cluster", "sign", "nodes.toml", "--root", self.work / "root-1.key")
        self.server.stop()
        shutil.copy(thief.folder / "node_list", self.server.data / "directory/node_list_newest")
        self.server.serve()
        self.server.operate("invite")
        self.add("second", "127.0.0.2:21100")
        said = self.replace("root-1.key", "root-2.key", "3.key", "--yes", code=CONFLICT)
        self.assertIn("127.0.0.9:21500 was never signed from this folder", said)
        self.assertNotIn("127.0.0.2", said)
        self.replace("root-1.key", "root-2.key", "3.key", "--yes", "--remove", "127.0.0.9")
        self.assertEqual(len(self.listed(self.server)), 4)

    def test_check_warns_while_one_folder_has_both_keys(self):
        for name, warns in (("root-1.key", False), ("root-2.key", True)):
            shutil.copy2(self.work / name, self.server.data)
            self.server.await_roles()
            self.assertEqual("both root keys" in self.server.operate("cluster", "check"), warns)


if __name__ == "__main__":
    unittest.main()
