"""A cluster founded by hand: root keys, nodes.toml, signed lists; processes that follow them."""

import re
import shutil
import stat
import time
import unittest

from cluster import alive, wait_for
from directory.founding_site import FoundingCase
from harness import AUTH, CONFLICT, DEGRADED, USAGE
from suite import PATIENCE, long_only


class FoundingTest(FoundingCase):
    def test_lists_are_followed_and_the_struck_are_out(self):
        self.site.start(self.service)
        self.check_founded()
        self.make_household()
        for super_peer in (self.kept, self.stolen):
            wait_for("the home at both", lambda: self.home.is_connected_to(super_peer))
        wait_for("the home to play", self.plays, pause=0.3)
        running = [node for node in self.site.nodes if node.process and node is not self.stolen]
        pids = [node.process.pid for node in running]

        # A newer list strikes one super-peer, which keeps the old one: its keys were stolen.
        blocks = [block for node, block in self.blocks.items() if node is not self.stolen]
        struck = self.site.sign(blocks, "root-2.key")
        self.assertIn(f"struck super-peer us {self.stolen.id()[:8]}", struck.stdout)
        self.assertIn("region us has no super-peer", struck.stderr)
        for node in [*running, self.person]:
            node.take_files()
        wait_for("the home to leave", lambda: not self.home.is_connected_to(self.stolen))
        self.assertTrue(alive(self.stolen.process.pid))
        before = [node.rejected() for node in self.directories]
        wait_for("the struck one to be turned away", lambda: any(
            node.rejected() > count for node, count in zip(self.directories, before)))
        wait_for("the home to play through the other", self.plays, pause=0.3)
        self.assertTrue(self.home.is_connected_to(self.kept))
        self.assertFalse(self.home.is_connected_to(self.stolen))
        self.check_struck()

        # Another one comes in its place, and is used without a restart of anybody.
        fresh = self.site.node("super-peer", "super-peer-us-2", "us")
        self.site.sign([*blocks, fresh.block()])
        self.assertEqual(self.site.listed()["serial"], 3)
        for node in [*running, fresh]:
            node.take_files()
        fresh.start().ready()
        wait_for("the home at the new one", lambda: self.home.is_connected_to(fresh))
        for node in running:
            wait_for(f"{node.name} to follow", lambda: node.metric("hearth_node_list_serial") == 3)
        self.assertEqual([node.process.pid for node in running if alive(node.process.pid)], pids)
        self.check_no_way_back()

    def assert_refused(self, node, expected, words):
        code, why = node.refused()
        self.assertEqual(code, expected, why)
        self.assertIn(words, why)

    def check_founded(self):
        self.assertIn("the founders", self.first.stdout)
        for file in ("root-1.key", "root-2.key"):
            self.assertEqual(stat.S_IMODE((self.site.root / file).stat().st_mode), 0o600)
        again = self.site.run("cluster", "init", "hand-made", "--out", self.site.root,
                              code=CONFLICT)
        self.assertIn("already there", again.stderr)
        self.wait_until_healthy(self.directories[0])
        listed = self.site.listed()
        self.assertEqual((listed["cluster"], listed["serial"]), ("hand-made", 1))
        self.assertEqual([node["id"] for node in listed["nodes"]],
                         [node.id() for node in self.service])
        self.site.run("cluster", "sign", self.site.root / "nodes.toml", "--days", "3",
                      "--root", self.site.root / "root-1.key", "--out", self.site.work / "short",
                      "--cluster", self.copy_without_founders())
        self.site.run("cluster", "nodes", self.site.work / "short",
                      "--cluster", self.site.root / "cluster.toml", code=DEGRADED)

    def copy_without_founders(self):
        text = (self.site.root / "cluster.toml").read_text()
        path = self.site.work / "unfounded.toml"
        path.write_text(re.sub(r"founders = .*", "founders = []", text))
        return path

    def check_struck(self):
        """The stolen node, once it sees the newer list; then it does not start any more."""
        old_list = (self.stolen.place / "node_list").read_bytes()
        wait_for("the struck one to say so", lambda: "omits this node" in self.site.attempt(
            "node", "status", "--data", self.stolen.data).stdout, pause=0.3)
        self.stolen.take_files()
        self.assertEqual(self.stolen.process.wait(timeout=PATIENCE), AUTH)
        self.assertIn("it was struck", self.stolen.log())
        self.assert_refused(self.stolen, AUTH, "does not list this node")
        (self.stolen.place / "node_list").write_bytes(old_list)
        self.assert_refused(self.stolen, USAGE, "has followed 2 already")

    def check_no_way_back(self):
        """Files of another time or another cluster, and folders of another role."""
        directory = self.directories[2]
        directory.stop()
        directory.region = "us"
        self.assert_refused(directory, USAGE, "the node list has it in ap")
        directory.region = "ap"
        other = self.site.work / "other"
        self.site.run("cluster", "init", "other", "--out", other)
        shutil.copy(other / "cluster.toml", directory.place / "cluster.toml")
        self.assert_refused(directory, AUTH, "no root key of the cluster other has signed it")
        self.site.run("cluster", "sign", self.site.root / "nodes.toml", "--root",
                      other / "root-1.key", "--cluster", other / "cluster.toml",
                      "--out", other / "node_list")
        for file in ("cluster.toml", "node_list"):
            shutil.copy(other / file, directory.place / file)
        self.assert_refused(directory, CONFLICT, "belongs to another cluster")
        directory.take_files()
        shutil.copy(self.copy_without_founders(), directory.place / "cluster.toml")
        self.assert_refused(directory, USAGE, "names no founders")
        self.site.sign([self.blocks[node] for node in self.directories[:2]] + [
            self.blocks[directory].replace('"directory"', '"super-peer"') +
            f'data = ["127.0.0.1:{directory.streams}"]\n'])
        directory.take_files()
        self.assert_refused(directory, AUTH,
                            f"this node, {directory.id()}, as a super-peer, not as a directory")
        directory.role = "super-peer"
        self.assert_refused(directory, CONFLICT,
                            "holds the data of a directory, not of a super-peer")

    @long_only  # health_test.py replaces a directory too.
    def test_a_struck_directory_is_replaced(self):
        self.site.start(self.service)
        self.wait_until_healthy(self.directories[0])
        lost = self.directories.pop()
        fresh = self.site.node("directory", "directory-ap-2", "ap")
        blocks = [block for node, block in self.blocks.items() if node is not lost]
        blocks.append(fresh.block())
        self.site.sign(blocks)
        for node in [*self.service, fresh]:
            node.take_files()
        self.assertEqual(lost.process.wait(timeout=PATIENCE), AUTH)
        self.site.sign(blocks)
        fresh.start().ready().take_files()  # a list that comes while it starts
        wait_for("the newest list", lambda: fresh.metric("hearth_node_list_serial") == 3)
        self.site.run("cluster", "member", "replace", lost.id(), fresh.id(),
                      "--data", self.directories[0].data)
        self.wait_until_healthy(self.directories[0])

    def test_the_copy_of_a_node_ends_and_the_node_does_not_notice(self):
        self.site.start(self.service)
        copies = {}
        for node in (self.directories[2], self.kept):
            node.stop()
            copies[node] = self.site.node(node.role, f"copy-of-{node.name}", node.region)
            shutil.copytree(node.data, copies[node].data,
                            ignore=shutil.ignore_patterns("*.sock"))
            copies[node].take_files()
            node.log_file.unlink()
            node.start()
        for node in copies:
            node.ready()
        started = time.monotonic()
        self.wait_until_healthy(self.directories[0])
        # Ages are told in seconds.
        wait_for("nodes that are older than their copies", lambda: time.monotonic() > started + 3)
        for node, copy in copies.items():
            code, why = copy.refused()
            self.assertEqual(code, CONFLICT, why)
            self.assertIn(f"another {node.role} runs with the keys of this one, {node.id()}, at "
                          "127.0.0.1, and was there first", why)
            self.assertTrue(alive(node.process.pid))
        refused = r'hearth_link_rejected_total\{reason="duplicate"\}'
        self.assertGreater(sum(node.metric(refused) for node in self.directories[:2]), 0)
        self.wait_until_healthy(self.directories[0])

    def test_a_wrong_file_is_not_signed(self):
        listed = (self.site.root / "node_list").read_bytes()
        blocks = list(self.blocks.values())
        twice = self.site.sign([*blocks, blocks[0].replace('"eu"', '"EU"')], code=USAGE)
        problems = twice.stderr.splitlines()
        self.assertRegex(problems[0], r"nodes.toml:\d+: region 'EU' is not 1 to 16 of a-z")
        self.assertRegex(problems[-1], r"^hearth: .* problems: nothing was signed$")
        (self.site.root / "stranger.key").write_bytes(
            (self.directories[0].data / "identity").read_bytes())
        (self.site.root / "stranger.key").chmod(0o600)
        self.assertIn("is no root key", self.site.sign(blocks, "stranger.key", AUTH).stderr)
        self.assertEqual((self.site.root / "node_list").read_bytes(), listed)


if __name__ == "__main__":
    unittest.main(verbosity=2)
