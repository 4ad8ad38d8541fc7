"""Super-peers and edges that join with a token, on a cluster whose root lists only directories."""

import contextlib
import hashlib
import pathlib
import re
import secrets
import shutil
import socket
import subprocess
import time
import unittest

from cluster import free_port, in_background, measured, padded_film, timed, wait_for
from directory.founding_site import SiteCase
from harness import AUTH, CONFLICT, USAGE, Household
from servers.admin_port import admin
from servers.fleet_site import LINGER_S, FleetCase
from suite import PATIENCE, long_only

NO_EXIT_FOR_S = 1
PROOF_TIMEOUT_S = 25
VIEWER_PAUSE_S = 0.25


def readiness(node):
    return admin(node.data, "/readyz")[0]


class MembershipTest(FleetCase):
    @long_only  # The FleetMachine unit tests have these rules.
    def test_the_list_follows_joins_crashes_and_a_new_root_list(self):
        self.found(["eu", "us", "ap"], "--strike-after", "5s")
        members = [self.join(f"relay-{number}", token=token)
                   for number, token in enumerate(self.tokens)]
        self.wait_listed(members)

        members[0].kill()
        self.wait_listed(members[1:])
        members[0].start(*members[0].flags)
        self.wait_listed(members)

        # The root's list omits all members. Their own copy of it arrives first.
        self.sign()
        for node in [*members, self.directories[0]]:
            node.take_files()
        for node in members:
            wait_for("the new list", lambda node=node: node.metric("hearth_node_list_serial") == 2,
                     pause=0.5)
        self.wait_listed(members)

        # A member that has left takes homes again after its next start.
        members[1].stop()
        self.assertIn("fleet.left", members[1].log())
        self.wait_listed([members[0], members[2]])
        members[1].start(*members[1].flags)
        self.wait_listed(members)
        status = self.site.ask("node", "status", "--data", members[1].data)
        self.assertFalse(status["relay"]["draining"])
        for node in self.site.nodes:
            self.assertFalse(any(token in node.log() for token in self.tokens))

    def test_tokens_are_replaced_and_bad_input_is_explained(self):
        self.found(["eu"])
        directory = self.directories[0]
        first = self.join("first").ready()
        new_token = secrets.token_urlsafe(32)
        (directory.place / "token").write_text(new_token)
        wait_for("the new token", lambda: "fleet.tokens" in directory.log())

        def refusal(node, *flags):
            code, line = node.refused(*flags)
            self.assertNotIn((node.place / "token").read_text(), line)
            return code, line

        late = self.member("late")
        short = self.member("short", "hunter2")
        twin = self.member("twin", new_token)
        for (code, line), wanted, words in [
                (refusal(late, *late.flags), AUTH, "refuse the join token"),
                (refusal(short, *short.flags), USAGE, "openssl rand -hex 32"),
                (refusal(twin, *twin.flags[:2]), USAGE, "super-peer.public"),
                (refusal(twin, *twin.flags[2:]), USAGE, "needs a join token"),
                (refusal(twin, *twin.flags[:3], "0.0.0.0"), USAGE, "at which others reach"),
                (refusal(twin, *twin.flags, "--drain-time", "soon"), USAGE, "like 90s"),
                (refusal(twin, *twin.flags[:3], f"127.0.0.1:{first.control}"), CONFLICT,
                 "has this public address")]:
            self.assertEqual(code, wanted, line)
            self.assertIn(words, line)

        with late.log_file.open("wb") as log:
            late.process = subprocess.Popen(
                late.command("--public", "127.0.0.1"), stdout=log, stderr=log,
                env={**self.site.environment, "HEARTH_JOIN_TOKEN": new_token})
        self.wait_listed([first, late])
        first.stop()
        self.wait_listed([late])

        # With every directory down, a listed member still starts.
        directory.stop()
        late.kill()
        late.log_file.unlink()
        late.start(*late.flags).ready()

        self.sign("--no-delegate")
        twin.take_files()
        self.assertIn("cluster sign --delegate", refusal(twin, *twin.flags)[1])

    def test_check_names_a_public_address_that_leads_nowhere(self):
        self.found(["eu"])
        dead = f"127.0.0.1:{free_port()}"
        self.wait_listed([self.join("relay", "--public-data", dead).ready()])
        checked = self.site.run("cluster", "check", "--data", self.directories[0].data, code=7)
        self.assertIn(f"{dead} (super-peer data) accepts no connection", checked.stdout)
        self.assertNotIn("super-peer control", checked.stdout)

    def test_an_edge_turns_unready_and_finishes_its_connections(self):
        self.found(["eu"])
        self.join("relay").ready()
        edge = self.join("edge", "--drain-time", "24h", role="edge").ready()
        wait_for("the edge to be accepted", lambda: readiness(edge) == 200)
        terminated = self.clocks.now()
        edge.process.terminate()
        with timed("fleet.unready_s", 3):
            wait_for("the edge to be unready", lambda: readiness(edge) == 503)
        # A slow visitor is still there when an idle edge would have gone.
        self.clocks.hurry(terminated + LINGER_S - 5 - self.clocks.now())
        with socket.create_connection(("127.0.0.1", edge.control), PATIENCE) as visitor:
            visitor.sendall(b"GET / HTTP/1.1\r\nHost: homes.test\r\n")
            self.clocks.hurry(terminated + LINGER_S + 2 - self.clocks.now())
            with self.assertRaises(subprocess.TimeoutExpired):
                edge.process.wait(NO_EXIT_FOR_S)
            visitor.sendall(b"Connection: close\r\n\r\n")
            with visitor.makefile("rb") as answer:
                self.assertIn(b" 200 ", answer.read().split(b"\r\n")[0])
        self.assertEqual(edge.process.wait(PATIENCE), 0)


class SignatureTest(FleetCase):
    """A root key signs new lists, which lack the members that have joined with a token."""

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


@long_only  # crash_test.py drains a super-peer under a stream too.
class StreamTest(FleetCase):
    def test_a_stream_outlives_its_super_peer_and_a_new_one_carries_it(self):
        self.found(["eu"])
        old = self.join("old").ready()
        media = self.site.work / "media"
        media.mkdir()
        film = padded_film(media / "Long.mp4", 192)
        household = Household(self.site.work / "ann", self.site.root / "invitation", media)
        household.environment.update(self.clocks.environment)
        self.addCleanup(household.stop)
        household.join().home.settle()
        item = wait_for("the film", lambda: household.find("colours"), pause=0.5)

        def watch():
            """About 1 MiB a second for as long as the old super-peer runs."""
            digest = hashlib.sha256()
            with household.open(item) as answer:
                while piece := answer.read(1 << 18):
                    digest.update(piece)
                    time.sleep(VIEWER_PAUSE_S if old.process.poll() is None else 0)
            return digest.hexdigest()

        watched = in_background(watch)
        wait_for("the stream", lambda: old.metric("hearth_splice_active") == 1)
        wait_for("its gauges", lambda: old.metric("hearth_relay_homes") == 1
                 and 0 < old.metric("hearth_relay_load_ratio") < 0.01, pause=0.5)
        began = time.monotonic()
        new = self.join("new").ready()

        def carries():
            with household.open(item) as answer:
                answer.read(1)
            return new.metric("hearth_splice_bytes_total") > 0

        wait_for("a stream through the new one", carries, pause=1)
        measured("fleet.new_super_peer_carries_s", time.monotonic() - began, 30)
        old.process.terminate()
        wait_for("the old one to be unready", lambda: readiness(old) == 503)
        carried = []

        def has_exited():
            with contextlib.suppress(OSError):
                carried.append(old.metric("hearth_splice_bytes_total"))
            return old.process.poll() is not None

        self.clocks.hurry_until("the drain", has_exited, 70)
        self.assertEqual(old.process.returncode, 0)
        self.assertLess(max(carried), item["size"], "the stream had to move")
        used = self.site.ask("cluster", "quota", "ann", "--data", self.directories[0].data)
        self.assertGreaterEqual(used["toPlayers"] + used["toHomes"], max(carried))
        self.assertIn("fleet.left", old.log())
        self.wait_listed([new])
        self.assertEqual(watched(), hashlib.sha256(film.read_bytes()).hexdigest())

        # A root signs a new list under a running stream.
        with household.open(item) as answer:
            first = answer.read(1 << 20)
            self.sign()
            self.directories[0].take_files()
            wait_for("the new list",
                     lambda: self.directories[0].metric("hearth_node_list_serial") == 2)
            self.assertTrue(first + answer.read() == film.read_bytes())


class InventoryTest(SiteCase):
    def test_the_inventory_for_kubectl_can_run_the_drill_of_the_manual(self):
        source = pathlib.Path(__file__).resolve().parents[3]
        drill = self.site.work / "region-loss.toml"
        manual = (source / "docs/drills/deployed.md").read_text()
        drill.write_text(re.search(r"```toml\n(.*?)```", manual, re.DOTALL)[1])
        checked = self.site.run("drill", "check", drill,
                                "--on", source / "deploy/drills/kubectl.toml")
        self.assertIn("valid", checked.stdout)


if __name__ == "__main__":
    unittest.main()
