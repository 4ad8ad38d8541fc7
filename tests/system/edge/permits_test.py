"""An edge outlives the signer of its permit if the operator says so, and never otherwise."""

import contextlib
import json
import os
import pty
import shutil
import subprocess
import unittest

from cluster import FILMS, PROGRAM, EdgeCluster, free_port, wait_for
from harness import DEGRADED, NOT_FOUND, OK, UNREACHABLE, USAGE
from servers.host import Host, HostSite
from suite import PATIENCE


class Edge(Host):
    """It runs by itself, with its own copy of the node list."""

    def permit(self, signer):
        self.id = self.show("node", "init", "--role", "edge")["id"]
        signer.operate("cluster", "permit-edge", self.id, "--domain", "homes.example.net", "--out",
                       self.data / "permit")
        self.take_list(signer)

    def take_list(self, server):
        shutil.copy(server.data / "cluster.toml", self.folder)
        shutil.copy(server.data / "directory/node_list_newest", self.folder / "node_list")

    @property
    def command(self):
        return ("edge", "--listen", f"127.0.0.1:{free_port()}", "--admin", "127.0.0.1:0",
                "--cluster", self.folder / "cluster.toml", "--node-list", self.folder / "node_list")

    def start_serving(self):
        self.start(*self.command, until="node.ready")
        wait_for("the servers to accept the edge", self.is_healthy, pause=0.3)

    def is_healthy(self):
        return self.status()["healthy"]


class RetiredSignerTest(HostSite):
    """Of two servers, the first has permitted the edges and is to be retired."""

    def setUp(self):
        self.first, self.second = self.machine("first"), self.machine("second")
        invitation = self.first.serve_and_invite(
            "--public", "127.0.0.1:21000", "--domain", "homes.example.net", "--edge-listen",
            f"127.0.0.1:{free_port()}")
        request = self.second.ask_to_join("127.0.0.1:21020", invitation)
        admitted = self.first.attempt("cluster", "admit", request, "--data", self.first.data)
        self.assertEqual(admitted.returncode, OK, admitted.stderr)
        # The second server has no edge, so it gets no DNS record.
        self.assertIn("no edge runs on 127.0.0.1", admitted.stderr)
        self.assertNotIn("Replace the domain's DNS records", admitted.stderr)
        self.retire = ("cluster", "retire", "127.0.0.1:21000", "--yes", "--root",
                       self.first.data / "root-1.key", "--data", self.second.data)

    def edge(self, name):
        edge = self.machine(name, Edge)
        edge.permit(self.first)
        edge.start_serving()
        wait_for("the second server to know it", lambda: edge.id in self.permits(), pause=0.3)
        return edge

    def permits(self):
        edges = self.second.show("cluster", "edges")["edges"]
        return {each["edge"]: each["permit"] for each in edges}

    def check(self, code):
        def ended():
            checked = self.second.check()
            return checked.returncode == code and checked.stdout
        return wait_for(f"the check to exit with {code}", ended, pause=0.3)

    def test_only_the_edge_that_the_operator_confirms_serves_on(self):
        own, stolen = self.edge("own"), self.edge("stolen")
        self.assertEqual(sorted(self.permits().values()), ["automatic", "valid", "valid"])
        self.second.run(*self.retire, "--keep-edge", own.id[:8], code=USAGE)
        self.second.run(*self.retire, "--keep-edge", "0" * 63 + "1", code=NOT_FOUND)

        retired = self.second.attempt(*self.retire, "--keep-edge", own.id)
        self.assertEqual(retired.returncode, OK, retired.stderr)
        self.assertEqual(retired.stderr.count("depends on the permit"), 2, retired.stderr)
        self.assertRegex(retired.stderr, "(?s)DNS records.*--join.*no phone.*no longer replicates")
        wait_for("the refusal", lambda: not stolen.is_healthy(), pause=0.3)
        self.assertEqual(self.permits(), {own.id: "valid", stolen.id: "refused"})
        self.assertIn(f"the edge {stolen.id[:8]} is refused", self.check(DEGRADED))
        stolen.stop()
        self.assertIn("no node of the node list has signed",
                      stolen.attempt(*stolen.command, "--data", stolen.data).stderr)

        self.second.operate("cluster", "edges", "--forget", stolen.id)
        self.check(OK)
        own.stop()
        own.start_serving()

    def test_an_edge_that_is_off_is_listed_and_fetches_its_permit_at_its_start(self):
        edge = self.edge("edge")
        edge.stop()
        self.assertIn("has not fetched",
                      self.second.run(*self.retire, "--keep-edge", edge.id, code=UNREACHABLE))
        self.second.run(*self.retire, "--keep-edge", edge.id)
        self.assertEqual(self.permits()[edge.id], "waiting")
        self.second.serve_and_invite()
        edge.take_list(self.second)
        edge.start_serving()
        self.check(OK)

    def test_a_terminal_is_asked_about_each_edge(self):
        edges = sorted((self.edge(name) for name in ("one", "other")), key=lambda each: each.id)
        keyboard, terminal = pty.openpty()  # It asks only if its output is a terminal too.
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        os.write(keyboard, b"y\n\ny\n")
        subprocess.run([PROGRAM, *(word for word in self.retire if word != "--yes")],
                       env=self.second.environment, stdin=terminal, stdout=terminal,
                       stderr=terminal, timeout=PATIENCE, check=True)
        self.assertIn(edges[1].id, self.check(DEGRADED))
        self.assertEqual(self.permits(), {edges[0].id: "valid", edges[1].id: "refused"})

        self.second.operate("cluster", "edges", "--keep-edge", edges[1].id)
        self.check(OK)
        wait_for("both edges to serve", lambda: all(map(Edge.is_healthy, edges)), pause=0.3)


class LiveDrillTest(unittest.TestCase):
    def test_the_operator_of_hearth_up_keeps_the_edge_when_its_signer_is_replaced(self):
        def signer():
            listed = cluster.run("cluster", "edges", "--json", "--data",
                                 cluster.data / "directory-ap")
            return [(each["signer"], each["permit"]) for each in json.loads(listed.stdout)["edges"]]

        def opens():
            with contextlib.suppress(OSError):
                return cluster.https("/api/v1/homes", browser)[0] == 200
            return False

        cluster = EdgeCluster([FILMS], regions="eu,us,ap", options=["--drills"])
        self.addCleanup(cluster.close)
        browser = cluster.start().sign_in()
        ((old, _),) = wait_for("the edge", signer, pause=0.3)
        self.assertNotIn("error", cluster.order({"order": "renew", "process": "directory-eu"}))
        wait_for("a list without the signer", lambda: old not in cluster.run(
            "cluster", "nodes", "--json", "--data", cluster.data / "edge").stdout.decode(),
            pause=0.3)
        wait_for("a new permit", lambda: signer()[0][1] == "valid", pause=0.3)
        self.assertNotEqual(signer()[0][0], old)
        wait_for("a phone", opens, pause=0.3)


if __name__ == "__main__":
    unittest.main(verbosity=2)
