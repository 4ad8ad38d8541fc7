"""Two of three directories are lost for good: the third one goes on, and others come to it.

Or their folders are copies, which may have forgotten what the originals acknowledged.
"""

import json
import shutil
import unittest

from cluster import wait_for
from directory.founding_site import DirectoriesCase
from harness import CONFLICT, OK, TRY_AGAIN, UNREACHABLE, USAGE

CLUSTER = "quorum-loss"


class QuorumLossTest(DirectoriesCase):

    def setUp(self):
        super().setUp()
        self.found(CLUSTER, "eu", "us", "ap")
        self.left = self.directories[2]

    # ---- what people and operators do ----

    def check_accounts(self, *names):
        for name in names:
            self.assertIn(name, self.as_person(name, "account", "show").stdout)

    def recover(self, *more, code=OK):
        return self.site.run("cluster", "recover", *self.left.places, *more, code=code)

    def is_caught_up(self):
        directories = self.status(self.left)["directories"]
        return all(each["lag"] == 0 for each in directories)

    def terms(self):
        return [directory["term"] for group in self.status(self.left)["groups"]
                for directory in group["directories"] if directory["id"] == self.left.id()]

    def start_again(self):
        self.left.log_file.unlink()
        self.left.start().ready()

    def lose(self, *nodes):
        """At once, with their disks. The folder of the first one as it was, as of a machine that
        turns up again."""
        for node in nodes:
            node.process.kill()
        for node in nodes:
            node.process.wait()
        kept = self.site.work / "turned-up"
        shutil.copytree(nodes[0].data, kept, ignore=shutil.ignore_patterns("*.sock"))
        for node in nodes:
            shutil.rmtree(node.data)
        return kept

    # ---- the test ----

    def test_the_one_that_is_left_goes_on(self):
        self.wait_until_healthy(self.left)
        for name in ("ann", "bob"):
            self.create(name)
        wait_for("all to have everything", self.is_caught_up, pause=0.5)
        turned_up = self.lose(*self.directories[:2])
        self.create("cid", UNREACHABLE, TRY_AGAIN)  # `no_quorum` of one, nothing of the others
        self.check_guards(turned_up)

        fresh = [self.site.node("directory", f"directory-{region}-2", region)
                 for region in ("eu", "us")]
        self.site.sign([self.blocks[2], *(node.block() for node in fresh)])
        old_list = (self.left.place / "node_list").read_bytes()
        self.left.take_files()
        self.check_recovery()
        self.start_again()
        wait_for("it to lead alone", lambda: self.leads_alone(self.left), pause=0.5)
        self.check_accounts("ann", "bob")
        self.create("dan")
        self.check_turned_up(turned_up, old_list)

        for node in fresh:
            self.site.start([node])
            self.site.run("cluster", "member", "add", node.id(), "--data", self.left.data)
        self.wait_until_healthy(self.left)
        self.create("eve")
        self.left.kill()
        wait_for("the new ones to lead",
                 lambda: all(group["leader"] in [node.id() for node in fresh]
                             for group in self.status(fresh[0])["groups"]), pause=0.5)
        self.create("fay")
        self.check_accounts("ann", "bob", "dan", "eve", "fay")

    def check_guards(self, turned_up):
        """What it does not do: on a running directory, unasked, or with the lost still listed."""
        self.assertIn("stop the directory first", self.recover(code=CONFLICT).stderr)
        self.left.stop()
        told = self.recover("--dry-run", "--beside", turned_up).stdout
        self.assertIn("first sign a node list without eu", told)
        self.assertIn("nothing was changed", told)
        planned = json.loads(self.recover("--dry-run", "--json", "--beside", turned_up).stdout)
        self.assertEqual((planned["done"], planned["further"]), (False, []))
        self.assertEqual(len(planned["groups"]), 16)
        self.assertEqual(len(planned["lostButListed"]), 2)
        refused = self.recover("--yes-lose", CLUSTER, code=USAGE).stderr
        self.assertIn("the node list still names eu", refused)
        self.assertFalse((self.left.data / "recovered").exists())

    def check_recovery(self):
        self.assertIn("--yes-lose NAME", self.recover(code=USAGE).stderr)
        self.recover("--yes-lose", "another", code=USAGE)
        self.assertFalse((self.left.data / "recovered").exists())
        told = self.recover("--yes-lose", CLUSTER).stdout
        self.assertRegex(told, r"changes acknowledged after index \d+ by a majority without this "
                               r"directory are lost")
        evidence = json.loads((self.left.data / "recovered").read_text())
        self.assertTrue(all(len(group["members"]) == 3 for group in evidence["groups"]))
        again = self.recover("--yes-lose", CLUSTER, "--json").stdout
        self.assertTrue(json.loads(again)["done"])
        self.assertIn("nothing to do", self.recover().stdout)
        self.assertEqual(len((self.left.data / "recovered").read_text().splitlines()), 1)

    def check_turned_up(self, folder, old_list):
        """One of the lost comes back with what it had. It is turned away, and changes nothing."""
        lost = self.directories[0]
        shutil.move(folder, lost.data)
        (lost.place / "node_list").write_bytes(old_list)
        terms = self.terms()
        before = self.left.rejected()
        lost.start()
        wait_for("it to be turned away", lambda: self.left.rejected() > before + 1)
        self.assertTrue(self.leads_alone(self.left))
        self.assertEqual(self.terms(), terms)
        lost.stop()
        self.left.stop()
        (self.left.place / "node_list").write_bytes(old_list)
        self.start_again()
        self.assertIn("older than the list in the data folder", self.left.log())
        self.assertEqual(self.left.metric("hearth_node_list_serial"), 2)
        wait_for("it to lead alone", lambda: self.leads_alone(self.left), pause=0.5)


class CopiedFolderTest(DirectoriesCase):

    def setUp(self):
        super().setUp()
        self.found(CLUSTER, "eu", "us", "ap")
        self.first, self.second, self.third = self.directories
        self.wait_until_healthy(self.first)

    def copy_of(self, node):
        node.stop()
        return shutil.copytree(node.data, node.place / "copy",
                               ignore=shutil.ignore_patterns("*.sock"))

    def put_back(self, node, copy):
        node.stop()
        shutil.rmtree(node.data)
        copy.rename(node.data)

    def start(self, *nodes):
        for node in nodes:
            node.log_file.unlink()
        self.site.start(nodes)

    def create_once_led(self, name):
        wait_for("leaders", lambda: self.check(self.first)["hasQuorum"], pause=0.5)
        self.create(name)

    def check(self, node):
        checked = self.site.attempt("cluster", "check", "--json", "--data", node.data)
        return json.loads(checked.stdout)

    def confirm(self, *flags, code=OK):
        return self.site.run("cluster", "confirm-move", "--data", self.third.data, *flags,
                             code=code)

    def assert_nobody_leads(self):
        """The attempt to create an account takes longer than an election."""
        self.create("nobody", UNREACHABLE, TRY_AGAIN)
        self.assertFalse(any(group["leader"] for group in self.status(self.third)["groups"]))
        self.assertRegex(" ".join(self.check(self.third)["findings"]),
                         r"us \(\w+\) runs on a copy of its folder")

    def assert_all_vote_and_have(self, name):
        self.wait_until_healthy(self.first)
        self.assertIn(name, self.as_person(name, "account", "show").stdout)
        wait_for("the copies to count as originals",
                 lambda: not any((node.data / "copied").exists() for node in self.directories))

    def test_an_old_copy_does_not_vote_until_a_leader_has_brought_it_up_to_date(self):
        old = self.copy_of(self.second)
        self.start(self.second)
        self.third.stop()
        self.create_once_led("ann")
        self.first.stop()
        self.put_back(self.second, old)
        self.start(self.second)
        self.second.stop()  # A restart does not make an original of it.
        self.start(self.second, self.third)
        self.assert_nobody_leads()
        self.assertIn("does not answer", self.confirm(code=USAGE).stderr)

        self.start(self.first)
        self.assert_all_vote_and_have("ann")
        self.first.stop()
        self.second.stop()
        self.start(self.second)
        wait_for("its vote to count", lambda: self.check(self.third)["hasQuorum"], pause=0.5)

    def test_one_directory_moves_without_a_confirmation(self):
        self.put_back(self.second, self.copy_of(self.second))
        self.create_once_led("ann")
        self.start(self.second)
        self.assert_all_vote_and_have("ann")
        self.assertEqual(self.confirm().stdout, "nothing to do\n")

    def test_one_command_resumes_a_moved_cluster_from_its_newest_folder(self):
        copies = {self.third: self.copy_of(self.third), self.second: self.copy_of(self.second)}
        self.start(self.second)
        self.create_once_led("ann")
        self.second.stop()
        copies[self.first] = self.copy_of(self.first)
        for node, copy in copies.items():
            self.put_back(node, copy)
        self.start(*self.directories)
        self.assert_nobody_leads()
        self.assertEqual(self.confirm().stdout, "done\n")
        self.assert_all_vote_and_have("ann")

    def test_two_copies_go_on_without_a_lost_directory_only_with_yes(self):
        self.create("ann")
        for node in self.directories:
            self.put_back(node, self.copy_of(node))
        self.start(self.second, self.third)
        self.confirm(code=USAGE)
        self.assertEqual(json.loads(self.confirm("--yes", "--json").stdout), {"confirmed": True})
        self.assertIn("ann", self.as_person("ann", "account", "show").stdout)


if __name__ == "__main__":
    unittest.main(verbosity=2)
