"""Two operators, each with a root key and a folder that goes stale, draw changes and slips.

After each step the signed list and the voters must be what the operators have named, and nothing
else. HEARTH_SEEDS=FIRST-LAST draws other histories.
"""

import json
import os
import random
import shutil
import socket
import struct
import subprocess
import time
import unittest

from clocks import Clocks
from cluster import PROGRAM, wait_for
from directory.founding_site import FoundedCluster
from harness import CONFLICT, NOT_FOUND, TRY_AGAIN, USAGE
from servers.admin_port import admin
from suite import PATIENCE, POLL_S


class Operator:
    def __init__(self, site, name, key):
        self.folder = shutil.copytree(site.root, site.work / name)
        self.key = self.folder / key

    def signs(self, *arguments):
        return ["cluster", "sign", *arguments, "--root", self.key, "--out",
                self.folder / "node_list", "--cluster", self.folder / "cluster.toml"]

    def hand_list_to(self, node):
        shutil.copy(self.folder / "node_list", node.place / "new").rename(node.place / "node_list")

    def list_bytes(self):
        return (self.folder / "node_list").read_bytes()


class Service:
    """Three directories that were founded by hand. `voters` is what the operators have named."""

    def __init__(self, case, *flags):
        self.case, self.site = case, FoundedCluster()
        case.addCleanup(self.site.close)
        self.site.run("cluster", "init", "two", "--out", self.site.root, "--groups", "3")
        self.voters = [self.create() for _ in range(3)]
        self.founders = list(self.voters)
        self.site.sign([node.file.read_text() for node in self.voters])
        if flags:
            self.site.run("cluster", "sign", self.site.root / "nodes.toml", "--root",
                          self.site.root / "root-1.key", *flags)
        self.operators = [Operator(self.site, "ann", "root-1.key"),
                          Operator(self.site, "ben", "root-2.key")]
        for node in self.voters:
            node.take_files()
            node.start()
        self.assert_as_named()

    def create(self, in_place_of=None):
        node = self.site.node("directory", f"directory-{len(self.site.nodes)}", "eu")
        node.control = in_place_of.control if in_place_of else node.control
        node.file = node.place / "new.toml"
        node.file.write_text(node.block())
        return node

    def json(self, *arguments):
        return self.site.ask("cluster", *arguments)

    def state_at(self, node):
        if not (node.data / "operator.sock").exists():
            return None
        ended = self.site.attempt("cluster", "status", "--data", node.data, "--json")
        shown = json.loads(ended.stdout or "{}").get("directories", [])
        return {(each["id"], each["votes"] and each["takesPart"], each["region"]) for each in shown}

    def assert_as_named(self):
        """A directory without a region is a voter that the list lacks."""
        wanted = {(node.id(), True, "eu") for node in self.voters}
        for node in self.voters:
            wait_for(f"the named voters at {node.name}",
                     lambda node=node: self.state_at(node) == wanted, pause=0.2)

    def attend(self, command, new, interrupt=False):
        """Runs `command` while `new` is started again and again, as its unit would do."""
        data = command[command.index("--data") + 1]
        before = self.json("nodes", data)["serial"]
        with subprocess.Popen([PROGRAM, "cluster", *map(str, command), "--yes"],
                              env=self.site.environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True) as running:
            deadline = time.monotonic() + 2 * PATIENCE
            while running.poll() is None and time.monotonic() < deadline:
                time.sleep(POLL_S)
                if interrupt and self.json("nodes", data)["serial"] > before:
                    break
                if not interrupt and (not new.process or new.process.poll() is not None):
                    new.start()
            running.kill()
            return running.wait(), running.stdout.read()

    def replace(self, dice, slip):
        at, old = dice.sample(self.voters, 2)
        operator = dice.choice(self.operators)
        if slip == "empty disk":
            old.stop()
        new = self.create(old if slip == "empty disk" else None)
        shutil.copy(at.place / "cluster.toml", new.place)
        shutil.copy(at.data / "node_list_newest", new.place / "node_list")
        command = ["admit", new.file, "--replace", f"127.0.0.1:{old.control}", "--data", at.data]
        if slip == "offline":
            command += ["--offline", at.place / "request"]
            self.sign_offline(operator, command)
        else:
            command += ["--root", operator.key]
        if slip in ("interrupted", "restart"):
            self.attend(command, new, interrupt=True)
        if slip == "restart":
            at.stop()
            at.start()
            wait_for("its start", lambda: self.state_at(at), pause=0.2)
        for _ in range(2 if slip in ("repeated", "offline") else 1):
            code, said = self.attend(command, new)
            self.case.assertEqual(code, 0, said)
        old.stop()
        self.voters[self.voters.index(old)] = new
        new.admitted_at = at

    def sign_offline(self, operator, command):
        request = command[-1]
        for _ in range(2):  # The operator forgets to sign it.
            self.site.run("cluster", *command, code=TRY_AGAIN)
        self.assert_as_named()
        sign = operator.signs(request)
        self.case.assertRegex(self.site.run(*sign, code=USAGE).stderr,
                              r"(?s)add +directory .* at 127.0.0.1.*remove directory")
        self.site.run(*sign, "--yes")

    def sign_stale_file(self, dice):
        """It may be signed only while it still says what the cluster is."""
        operator = dice.choice(self.operators)
        # Nothing can be checked once no server of the folder's list is left.
        seen = self.json("nodes", operator.folder / "node_list")["nodes"]
        if not {each["control"][0] for each in seen} & {
                f"127.0.0.1:{node.control}" for node in self.voters}:
            return
        before, is_stale = operator.list_bytes(), self.voters != self.founders
        said = self.site.run("cluster", "sign", operator.folder / "nodes.toml", "--root",
                             operator.key, code=CONFLICT if is_stale else 0).stderr
        if is_stale:
            self.case.assertEqual(operator.list_bytes(), before)
            for node in set(self.voters) ^ set(self.founders):
                self.case.assertIn(f"({node.id()[:8]}) at 127.0.0.1:{node.control}", said)

    def name_the_wrong_server(self, dice):
        at, key = dice.choice(self.voters), dice.choice(self.operators).key
        for name, code in (("127.0.0.2", NOT_FOUND), ("127.0.0.1", USAGE), (at.id()[:8], USAGE),
                           ("eu", NOT_FOUND), ("", USAGE)):
            self.site.run("cluster", "retire", name, "--data", at.data, "--root", key, code=code)

    def repeat_old_commands(self, dice):
        """From the shell's history, where the other operator has since removed that directory."""
        for node in self.site.nodes:
            at = getattr(node, "admitted_at", None)
            if at in self.voters and node not in self.voters and (
                    node.id() in (at.data / "signed_nodes.toml").read_text()):
                self.site.run("cluster", "admit", node.file, "--data", at.data, "--root",
                              dice.choice(self.operators).key, code=CONFLICT)


class OperatorsTest(unittest.TestCase):
    def test_drawn_changes_and_slips_leave_only_what_was_named(self):
        first, _, last = os.environ.get("HEARTH_SEEDS", "1").partition("-")
        for seed in range(int(first), int(last or first) + 1):
            with self.subTest(seed=seed):
                dice, service = random.Random(seed), Service(self)
                slips = ["repeated", "interrupted", "restart", "empty disk", "offline"]
                for slip in dice.sample(slips, len(slips)):
                    service.replace(dice, slip)
                    service.assert_as_named()
                    for other in dice.sample([service.sign_stale_file, service.repeat_old_commands,
                                              service.name_the_wrong_server], 2):
                        other(dice)
                        service.assert_as_named()
            self.doCleanups()

    def test_a_stale_folder_does_not_undo_a_repair_by_the_released_commands(self):
        service = Service(self)
        (ann, ben), site, lost = service.operators, service.site, service.voters.pop()
        lost.stop()
        service.voters.append(new := service.create())
        site.sign([node.file.read_text() for node in service.voters])
        for node in service.voters:
            node.take_files()
        new.start().ready()
        replace = ("cluster", "member", "replace", lost.id(), new.id(), "--data", new.data)
        wait_for("the replacement", lambda: site.attempt(*replace).returncode == 0, pause=0.5)
        for seed in range(2):
            service.sign_stale_file(random.Random(seed))

        replace_root = ["cluster", "replace-root", ann.key, "--root", ben.key, "--yes", "--out",
                        ben.folder / "root-3.key", "--data", ben.folder]
        for more in ([], ["--nodes", ben.folder / "nodes.toml"]):
            self.assertIn(f"{new.control} is a running voter",
                          site.run(*replace_root, *more, code=CONFLICT).stderr)
        renew = ["cluster", "sign", "--root", ben.key, "--cluster", ben.folder / "cluster.toml",
                 "--out", ben.folder / "node_list"]
        site.run(*renew, "--keep", new.id()[:8], code=CONFLICT)
        for file in ([ben.folder / "nodes.toml"], []):
            site.run(*renew, *file, "--keep", "others")
            listed = service.json("nodes", ben.folder / "node_list")["nodes"]
            self.assertEqual({each["id"] for each in listed},
                             {node.id() for node in service.voters})
            site.run(*renew, ben.folder / "nodes.toml", code=CONFLICT)
        site.run(*replace_root)
        listed = service.json("nodes", ben.folder / "node_list")["nodes"]
        self.assertEqual({each["id"] for each in listed}, {node.id() for node in service.voters})

    def test_a_stolen_directory_is_removed_while_it_runs_and_without_a_quorum(self):
        service = Service(self)
        (at, stolen, down), key = service.voters, service.operators[0].key
        down.stop()
        retire = ["cluster", "retire", stolen.id()[:8], "--data", at.data, "--root", key]
        self.assertIn("needed", service.site.run(*retire, code=TRY_AGAIN).stderr)
        self.assertIn("no majority", service.site.run(*retire, "--stolen", code=TRY_AGAIN).stderr)
        service.site.run("cluster", "retire", "typo", *retire[3:], "--stolen", code=NOT_FOUND)
        self.assertNotIn(stolen.id(), json.dumps(service.json("nodes", at.data)))
        down.start()
        service.site.run(*retire, "--stolen")
        service.voters.remove(stolen)
        service.assert_as_named()

    def test_a_signature_that_another_change_has_overtaken_is_not_used(self):
        service = Service(self)
        (at, old, other), (ann, ben) = service.voters, service.operators
        retire = ["retire", old.id()[:8], "--data", at.data, "--offline", at.place / "request"]
        service.site.run("cluster", *retire, code=TRY_AGAIN)
        before = ann.list_bytes()
        service.site.run(*ann.signs(retire[-1], "--yes"))
        service.voters.append(new := service.create())
        new.take_files()
        code, said = service.attend(["admit", new.file, "--data", other.data, "--root", ben.key],
                                    new)
        self.assertEqual(code, 0, said)
        self.assertIn("fits no longer", service.site.run("cluster", *retire, code=TRY_AGAIN).stderr)
        service.assert_as_named()

        said = service.site.run(*ann.signs(), code=CONFLICT).stderr
        self.assertRegex(said, f"(?s){old.id()[:8]}.*{new.id()[:8]}.*is not in force")
        self.assertEqual(ann.list_bytes(), before)
        service.site.run(*ann.signs("--keep", "others"))
        ann.hand_list_to(at)
        wait_for("the renewal", lambda: service.json("nodes", old.data)["serial"] == 202, pause=0.2)
        service.assert_as_named()

    def test_a_key_and_cluster_toml_sign_a_request_that_came_through_a_socket(self):
        service = Service(self)
        at, ann, new = service.voters[0], service.operators[0], service.create()
        for name in ("node_list", "signed_nodes.toml"):
            (ann.folder / name).unlink()
        request = at.place / "request"
        sender, receiver = socket.socketpair()  # Like another user's pipe, it has no usable path.
        with sender, receiver:
            sender.sendall(new.file.read_bytes())
            sender.shutdown(socket.SHUT_WR)
            asked = subprocess.run(
                [PROGRAM, "cluster", "admit", "-", "--data", at.data, "--offline", request],
                env=service.site.environment, stdin=receiver, capture_output=True, check=False)
        self.assertEqual(asked.returncode, TRY_AGAIN, asked.stderr)
        service.site.run(*ann.signs(request, "--yes"))
        new.take_files()
        code, said = service.attend(["admit", new.file, "--data", at.data, "--offline", request],
                                    new)
        self.assertEqual(code, 0, said)

    def test_the_signer_names_a_clock_that_is_behind_and_its_signature_still_fits(self):
        service = Service(self, "--delegate")
        (at, old, _), site = service.voters, service.site
        retire = ["cluster", "retire", old.id(), "--yes", "--data", at.data, "--offline",
                  at.place / "request"]
        site.run(*retire, code=TRY_AGAIN)
        clocks, right = Clocks(site.work), site.environment
        clocks.file.write_bytes(struct.pack("3q", -45 * 86_400_000, 0, 0))
        site.environment = {**right, **clocks.environment}
        self.assertIn("set the clock",
                      site.run(*service.operators[0].signs(retire[-1], "--yes")).stderr)
        site.environment = right
        site.run(*retire)

    def test_a_restarted_voter_is_ready_once_it_has_caught_up_or_has_waited_for_a_quorum(self):
        service = Service(self)
        first, second, _ = service.voters
        # Before the first election a directory has no log, and so nothing to catch up with.
        wait_for("its first entry", lambda: any(
            each["id"] == first.id() and each.get("applied")
            for group in service.json("status", "--data", first.data)["groups"]
            for each in group["directories"]), pause=0.2)
        clocks = Clocks(service.site.work)
        service.site.environment.update(clocks.environment)
        for node in service.voters:
            node.stop()
            node.log_file.unlink()
        status, body = admin(first.start().ready().data, "/readyz")
        self.assertEqual((status, "has not caught up" in body), (503, True))
        clocks.hurry_until("its readiness", lambda: admin(first.data, "/readyz")[0] == 200, 30)
        second.start().ready()
        wait_for("the next one's", lambda: admin(second.data, "/readyz")[0] == 200, pause=0.2)

    def test_a_second_list_with_one_serial_is_refused_aloud(self):
        service = Service(self)
        at, (ann, ben) = service.voters[0], service.operators
        service.site.run(*ann.signs())
        with open(ben.folder / "nodes.toml", "a") as nodes:
            nodes.write(service.site.node("super-peer", "relay", "eu").block())
        service.site.run(*ben.signs(ben.folder / "nodes.toml"))
        for operator, event in ((ann, "node_list.taken"), (ben, "another list has its serial")):
            operator.hand_list_to(at)
            wait_for(event, lambda event=event: event in at.log())
        at.stop()
        at.start()
        service.assert_as_named()
        self.assertEqual((at.data / "node_list_newest").read_bytes(), ann.list_bytes())


if __name__ == "__main__":
    unittest.main(verbosity=2)
