"""Replacing root keys: households follow, a thief loses, and lost keys need a confirmation."""

import json
import re
import shutil
import unittest

from cluster import wait_for
from harness import AUTH, CONFLICT, DEGRADED, OK, USAGE
from servers.root_site import ADDRESS, FIRST_SERIAL, RootSite


class RootChangeTest(RootSite):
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

        self.machine("cleo").run("account", "create", "cleo", "--recovery-key-file", "key",
                                 "--join", self.invitation)

        # The directory takes the old port of the super-peer, so the old list leads nowhere.
        self.move_server("localhost:20998", "4.key")
        off.start("home", until="node.ready")
        self.wait_for_homes(following=2)
        for home in (awake, off):
            self.assert_serves(home)
        self.assertEqual(self.check().returncode, OK)

        invitation = self.server.operate("invite")
        self.assertIn(self.roots()["fingerprint"], invitation)
        self.assertNotIn(self.roots()["fingerprint"], self.invitation)
        self.machine("dan").run("account", "create", "dan", "--recovery-key-file", "key",
                                "--join", invitation)
        off.stop()
        off.start("home", "--join", invitation, until="node.ready")

    def test_a_change_brings_back_a_home_that_a_thiefs_list_has_led_away(self):
        home, thief = self.home("ann"), self.machine("thief")
        for name in ("cluster.toml", "node_list"):
            shutil.copy(self.server.data / name, thief.folder)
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
        account = home.run("account", "show", "--json")
        old = self.roots()["fingerprint"]
        self.assertIn("Nobody follows", self.server.operate(
            "cluster", "replace-root", "--lost-keys", "--out", self.work / "new", "--yes"))
        self.server.stop()
        invitation = self.server.start("serve", until=r"hearth://\S+").group()
        new = self.roots()["fingerprint"]
        self.wait_for_homes(behind=1)
        checked = self.check()
        self.assertEqual(checked.returncode, DEGRADED)
        self.assertIn("hearth node trust", checked.stdout)
        self.assertIn("hearth node trust", home.attempt("doctor", "--data", home.data).stdout)

        pinned = (home.data / "cluster.toml").read_bytes()
        home.stop()
        home.start("home", until="node.ready")
        self.assertRegex(home.run("node", "trust", invitation, code=USAGE), f"(?s){old}.*{new}")
        declined = self.at_terminal(home, "\n", "node", "trust", invitation)
        self.assertEqual(declined.returncode, USAGE)
        home.stop()
        self.assertRegex(home.operate("home", "--join", invitation, code=CONFLICT),
                         f"{old}.*{new}.*hearth node trust")
        self.assertEqual((home.data / "cluster.toml").read_bytes(), pinned)

        home.start("home", until="node.ready")
        trusted = self.at_terminal(home, "y\n", "node", "trust", invitation)
        self.assertEqual(trusted.returncode, OK, trusted.stderr)
        home.stop()
        self.move_server("localhost:20998", "new/root-2.key")
        home.start("home", until="node.ready")
        self.wait_for_homes(following=1)
        self.assert_serves(home)
        self.assertEqual(json.loads(home.run("account", "show", "--json"))["account"],
                         json.loads(account)["account"])

    def test_exports_under_a_removed_key_restore_only_when_the_operator_says_so(self):
        ann = self.machine("ann")
        ann.run("account", "create", "ann", "--recovery-key-file", "key", "--join", self.invitation)
        key, store = self.work / "exports.key", self.work / "store"
        store.mkdir()
        self.server.run("cluster", "export-key", key)
        self.server.operate("cluster", "export", "--to", store, "--key", f"{key}.pub")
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
        new.start("serve", until="Hearth serves")
        wait_for("the account", lambda: "ann" in ann.attempt("account", "show").stdout, pause=0.5)

        new.operate("cluster", "export", "--to", store, "--key", f"{key}.pub")
        self.machine("next").operate(*restore, self.work / "3.key", "--dry-run")


if __name__ == "__main__":
    unittest.main()
