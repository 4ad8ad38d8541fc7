"""Members that have joined with a token, while a root key signs new lists."""

import secrets
import shutil
import unittest

from cluster import wait_for
from servers.fleet_site import FleetCase

PROOF_TIMEOUT_S = 25


class SignatureTest(FleetCase):
    def test_a_routine_signature_evicts_only_the_member_whose_token_is_gone(self):
        self.found(["eu"])
        directory, old_token = self.directories[0], secrets.token_hex(32)
        (directory.place / "token").write_text(f"{self.tokens[0]}\n{old_token}\n")
        wait_for("both tokens", lambda: "fleet.tokens" in directory.log())
        kept, evicted = self.join("kept").ready(), self.join("evicted", token=old_token).ready()
        self.wait_listed([kept, evicted])
        (directory.place / "token").write_text(self.tokens[0])
        wait_for("one token", lambda: directory.log().count("fleet.tokens") == 2)

        self.sign()
        for node in (kept, directory):
            node.take_files()
        wait_for("the proofs", lambda: directory.metric(
            r'hearth_fleet_changes_total\{change="refused"\}') > 0, pause=0.3)
        wait_for("the one proof", lambda: (directory.data / "owed_proofs").read_text().split() == [
            "2", evicted.id()])
        directory.stop()
        directory.start("--join-token-file", directory.place / "token")
        self.clocks.hurry_until("the eviction", lambda: "fleet.struck" in directory.log(),
                                PROOF_TIMEOUT_S)
        self.wait_listed([kept])
        self.assertEqual(kept.metric("hearth_node_list_serial"), 2)
        self.assertEqual(directory.log().count("fleet.added"), 2, "nobody joined a second time")
        self.assertNotIn(kept.id(), (self.site.root / "signed_nodes.toml").read_text())

        self.site.run("cluster", "replace-root", self.site.root / "root-1.key", "--root",
                      self.site.root / "root-2.key", "--out", self.site.root / "root-3.key",
                      "--data", self.site.root, "--yes")
        directory.take_files()
        wait_for("the member to join again", lambda: directory.log().count("fleet.added") == 3)

    def test_members_find_a_restored_directory_through_their_file(self):
        self.found(["eu"])
        members = [self.join("relay").ready(), self.join("edge", role="edge").ready()]
        lost = self.directories.pop()
        lost.stop()
        new = self.site.node("directory", "new", "eu")
        self.blocks, self.directories = [new.block()], [new]
        self.sign()
        for node in (new, *members):
            node.take_files()
        shutil.copy(lost.place / "token", new.place)
        new.start("--join-token-file", new.place / "token").ready()
        self.wait_listed(members[:1])
        wait_for("the edge's new permit", lambda: "fleet.permitted" in new.log())


if __name__ == "__main__":
    unittest.main(verbosity=2)
