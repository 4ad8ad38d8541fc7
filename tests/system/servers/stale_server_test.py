"""Several `hearth serve`: a root change where the list came from elsewhere, and an empty disk."""

import json
import shutil
import unittest

from cluster import wait_for
from harness import CONFLICT
from servers.root_site import ADDRESS, RootSite

DOMAIN = ("--domain", "homes.localhost", "--edge-port", "21443")


class StaleServerTest(RootSite):
    def add(self, name, address, *flags):
        server = self.machine(name)
        request = server.start("serve", "--public", address, "--join", self.invitation,
                               "--store", server.data / "store",
                               until=r"cluster admit '(\S+)'").group(1)
        self.server.operate("cluster", "admit", request, "--root", self.work / "root-1.key", *flags)
        server.said("Hearth serves")
        return server

    def listed(self, server):
        shown = json.loads(server.operate("cluster", "nodes", "--json"))
        return sorted(node["control"][0] for node in shown["nodes"])

    def test_a_root_change_at_another_server_removes_no_voter(self):
        second = self.add("second", "127.0.0.2:21100")
        self.add("third", "127.0.0.3:21200")
        wait_for("leaders at every server", lambda: all(each["leads"] >= 5 for each in json.loads(
            self.server.operate("cluster", "status", "--json"))["directories"]), pause=1)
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
        thief = self.machine("thief")
        for name in ("cluster.toml", "node_list"):
            shutil.copy(self.server.data / name, thief.folder)
        thief.run("node", "init", "super-peer", "--data", "relay")
        (thief.folder / "nodes.toml").write_text(
            (self.server.data / "signed_nodes.toml").read_text() + thief.run(
                "node", "show", "--data", "relay", "--region", "far", "--control-address",
                "127.0.0.9:21500", "--data-address", "127.0.0.9:21501"))
        thief.run("cluster", "sign", "nodes.toml", "--root", self.work / "root-1.key")
        self.server.stop()
        shutil.copy(thief.folder / "node_list", self.server.data / "directory/node_list_newest")
        self.server.start("serve", until="Hearth serves")
        self.server.operate("invite")
        self.add("second", "127.0.0.2:21100", "--yes")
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

    def test_an_empty_disk_founds_no_second_cluster_under_a_domain_in_use(self):
        self.server.stop()
        self.server.start("serve", *DOMAIN, until="Hearth serves")
        empty = self.machine("empty")
        self.assertIn("--join", empty.operate("serve", "--public", "127.0.0.2:21100", *DOMAIN,
                                              "--edge-listen", "21444", code=CONFLICT))
        self.assertFalse(empty.data.exists())

        # Where no edge answers, it founds, and the first cluster then notices its edge.
        self.server.stop()
        empty.start("serve", "--public", "127.0.0.2:21100", *DOMAIN, until="Hearth serves")
        self.server.start("serve", "--public", ADDRESS, "--edge-listen", "21444",
                          until="Hearth serves")
        wait_for("the finding", lambda: "belongs to another cluster" in self.check().stdout,
                 pause=0.5)


if __name__ == "__main__":
    unittest.main(verbosity=2)
