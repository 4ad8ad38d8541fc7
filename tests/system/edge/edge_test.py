"""The edge in real processes: `hearth up --edge`, `hearth serve --domain` and `hearth edge`."""

import contextlib
import json
import os
import pathlib
import resource
import signal
import socket
import subprocess
import time
import unittest

from cluster import FILMS, PROGRAM, free_port, https_connection, measured, wait_for
from edge.edge_cluster import (ALERT, HANDSHAKE, STRANGER, EdgeTest, client_hello, connect,
                               first_answer, start_ca)
from harness import CONFLICT, NOT_FOUND, USAGE
from servers.host import HostSite
from servers.supervisor import ask
from suite import PATIENCE, long_only, sweep

EDGE_WAITS_S = 3  # HeldBrowsers::expected_for. A home that restarts more slowly may be refused.


def in_records(hello, size):
    """The same handshake message, cut into TLS records of `size` bytes."""
    parts = [hello[at:at + size] for at in range(5, len(hello), size)]
    return [hello[:3] + len(part).to_bytes(2, "big") + part for part in parts]


class HelloTest(EdgeTest):
    def test_the_ready_file_names_the_edge_and_two_super_peers(self):
        roles = [each["role"] for each in self.cluster.ready["processes"]]
        self.assertEqual(roles, ["directory", "super-peer", "super-peer", "edge", "home",
                                 "gateway"])
        self.assertEqual(self.cluster.one("edge")["listen"], [self.address])
        self.assertIn(self.cluster.edge["url"], self.cluster.log())
        fetched = subprocess.run(["curl", "-sSf", "--noproxy", "*", "--cacert",
                                  self.cluster.edge["ca"], "-b", self.browser["Cookie"],
                                  self.film_url()],
                                 capture_output=True, check=True)
        self.assertTrue(fetched.stdout == self.film)

    def test_a_hello_may_come_in_several_segments_and_records(self):
        hello = client_hello(self.name.upper())
        cuts = (0, 1, 4, 9, 100, len(hello) - 1, len(hello))
        segments = [hello[begin:end] for begin, end in zip(cuts, cuts[1:], strict=False)]
        self.assertEqual(first_answer(self.address, *segments), HANDSHAKE)
        self.assertEqual(first_answer(self.address, *in_records(hello, 50)), HANDSHAKE)

    def test_garbage_and_wrong_names_are_refused(self):
        domain = self.name.split(".", 1)[1]
        names = (None, domain, "example.net", f"{'a' * 26}.{domain}", f"www.{self.name}")
        for name in names:
            self.assertEqual(first_answer(self.address, client_hello(name)), ALERT, name)
        for sent in (b"\xff" * 70_000, b"\x16\x03\x01\xff\xff" + bytes(70_000)):
            self.assertIn(first_answer(self.address, sent), (ALERT, None), sent[:9])
        with connect(self.address) as link:
            link.sendall(f"GET / HTTP/1.1\r\nHost: {self.name}\r\n\r\n".encode())
            self.assertRegex(link.recv(1000), b"^HTTP/1.. 400 ")
        self.assertTrue(self.plays(self.film_url()))

    def test_idle_connections_do_not_starve_a_listener(self):
        url = self.film_url()
        _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        with contextlib.ExitStack() as flood:
            playing = flood.enter_context(contextlib.closing(https_connection(**self.cluster.edge)))
            playing.request("GET", url.removeprefix(self.cluster.edge["url"]), None, self.browser)
            stream = playing.getresponse()
            begin = stream.read(1000)
            hello = client_hello(self.name)
            for number in range(min(sweep(600, 3000), most - 100)):
                with contextlib.suppress(ConnectionError):
                    link = flood.enter_context(connect(self.address, f"127.0.1.{number % 20 + 1}"))
                    link.sendall(hello if number % 7 == 0 else hello[:number % 50])
            self.assertTrue(begin + stream.read() == self.film)
            self.assertTrue(self.plays(url))


class FailureTest(EdgeTest):
    def test_a_new_connection_goes_through_the_super_peer_that_is_left(self):
        url = self.film_url()
        for name in ("super-peer-eu", "super-peer2-eu"):
            wait_for("both attachments", lambda: self.cluster.metrics(
                self.cluster.one("home"))["hearth_home_attachments"] == 2)
            with self.down(name):
                self.assertTrue(self.plays(url), name)

    def test_a_known_home_plays_while_all_directories_are_down(self):
        url = self.film_url()
        with self.down("directory-eu"):
            self.assertTrue(self.plays(url))

    def test_an_offline_home_is_refused_and_plays_when_it_is_back(self):
        url = self.film_url()
        with self.down("home"):
            self.assertIn(first_answer(self.address, client_hello(self.name)), (ALERT, None))
        self.assertTrue(self.plays(url))

    def test_a_connection_waits_while_its_home_restarts(self):
        began = time.monotonic()
        with connect(self.address) as link:
            with self.down("home"):
                link.sendall(client_hello(self.name))
            is_served = link.recv(1) == bytes([HANDSHAKE])
        waited = time.monotonic() - began
        self.assertTrue(is_served or waited >= EDGE_WAITS_S, f"refused after {waited:.1f} s")
        measured("edge.wait_for_restarting_home_s", waited, EDGE_WAITS_S)

    def test_a_killed_edge_is_restarted(self):
        url, killed = self.film_url(), self.cluster.one("edge")["pid"]
        os.kill(killed, signal.SIGKILL)
        wait_for("another edge", lambda: self.cluster.one("edge")["pid"] != killed)
        self.assertTrue(self.plays(url))

    def test_url_root_and_login_outlive_a_restart_of_everything(self):
        edge, root = self.cluster.edge, pathlib.Path(self.cluster.edge["ca"]).read_text()
        self.cluster.stop()
        self.cluster.start()
        self.assertEqual((self.cluster.edge, pathlib.Path(edge["ca"]).read_text()), (edge, root))
        self.assertTrue(self.plays(self.film_url()))

        self.cluster.stop()
        pathlib.Path(edge["ca"]).unlink()
        self.cluster.start()
        self.assertNotEqual(pathlib.Path(edge["ca"]).read_text(), root)
        self.assertTrue(self.plays(self.film_url()))


@long_only  # It waits for bills. The edge's unit tests have what is charged.
class QuotaTest(EdgeTest):
    def quota(self, *limit):
        return ask(self.cluster, "cluster", "quota", "demo", *limit, "--data",
                   self.cluster.one("directory", "eu")["data"])

    def test_only_signed_in_traffic_is_charged_and_limited(self):
        url, fetched = self.film_url(), 0
        while fetched < len(self.film) // 2:
            with contextlib.closing(https_connection(**self.cluster.edge, source=STRANGER)) as link:
                for _ in range(300):
                    link.request("GET", "/")
                    page = link.getresponse()
                    self.assertEqual(page.status, 200)
                    fetched += len(page.read())
        self.assertTrue(self.plays(url))
        self.clocks.hurry_until("the bill", lambda: self.quota()["toPlayers"] >= len(self.film), 40)
        self.assertLess(self.quota()["toPlayers"], len(self.film) * 1.1)

        self.assertTrue(self.quota("1MB")["usedUp"])
        self.clocks.hurry_until("the refusal", lambda: not self.plays(url), 40)
        self.quota("none")
        self.clocks.hurry_until("the film", lambda: self.plays(url), 40)


class CommandsTest(HostSite):
    def setUp(self):
        self.server = self.machine("server")
        self.port = free_port()

    def serve(self, *flags):
        return json.loads(self.server.serve("--json", *flags, until=r"(?m)^\{.*\n")[0])

    def wait_until_healthy(self, machine):
        def status():
            found = machine.show("node", "status")
            return found["healthy"] and found
        return wait_for("health", status, pause=0.5)

    def test_a_server_gains_remembers_and_loses_its_edge(self):
        self.assertIsNone(self.serve("--public", "127.0.0.1:21000")["edge"])
        edge = self.serve("--domain", " https://*.Homes.Example.NET./", "--edge-port", self.port)
        self.assertEqual(edge["edge"], {
            "domain": "homes.example.net", "port": self.port, "listen": f"[::]:{self.port}",
            "dns": "*.homes.example.net.  A  127.0.0.1"})
        self.assertEqual((self.server.data / "edge.toml").read_text(),
                         f'domain = "homes.example.net:{self.port}"\nlisten = ""\n')
        self.assertEqual(self.serve(), edge)
        nodes = self.wait_until_healthy(self.server)["nodes"]
        self.assertEqual([each["role"] for each in nodes], ["directory", "super-peer", "edge"])
        self.assertIn(first_answer(f"127.0.0.1:{self.port}", client_hello("example.net")),
                      (ALERT, None))
        self.assertEqual(self.serve("--domain", "other.example")["edge"]["port"], self.port)

        for flags in (["--domain", "off"], []):
            self.assertIsNone(self.serve(*flags)["edge"])
            self.assertRaises(ConnectionRefusedError, connect, f"127.0.0.1:{self.port}")
        self.assertEqual(len(self.wait_until_healthy(self.server)["nodes"]), 2)

    @long_only  # acme_test.py gets certificates through an edge too.
    def test_a_running_home_gets_its_name_when_the_server_gains_a_domain(self):
        def ready():
            status = json.loads(home.attempt("https", "status", "--json").stdout)
            return status["state"] == "ready" and status

        invitation = self.serve("--public", "127.0.0.1:21000")["invitation"]
        root, acme = start_ca(self.machine("ca"), self.port)
        home = self.machine("home").start_home(invitation, "--https", *acme, media=FILMS)
        self.serve("--domain", f"homes.hearth.test:{self.port}")
        url = wait_for("the certificate", ready, pause=0.5)["url"]
        self.assertRegex(url, rf"^https://[a-z2-7]{{26}}\.homes\.hearth\.test:{self.port}$")
        self.assertTrue(home.ask("login", "invite")["url"].startswith(url))
        with contextlib.closing(https_connection(url, f"127.0.0.1:{self.port}", root)) as browser:
            browser.request("GET", "/")
            self.assertEqual(browser.getresponse().status, 200)

    def test_an_edge_is_permitted_by_hand_while_the_server_runs(self):
        self.serve("--public", "127.0.0.1:21000")
        edge = self.machine("edge")
        identity = edge.show("node", "init", "--role", "edge")["id"]
        (edge.folder / "edge.toml").write_text(
            f'[node]\nadmin = "127.0.0.1:0"\ncluster = "{self.server.data}/cluster.toml"\n'
            f'node_list = "{self.server.data}/node_list"\n'
            f'[edge]\nlisten = ["127.0.0.1:{self.port}"]\n')
        self.assertEqual(edge.run("config", "check", "edge", "--file", "edge.toml"), "ok")
        flags = ("edge", "--config", edge.folder / "edge.toml")
        self.assertIn(f"permit-edge {identity}", edge.operate(*flags, code=NOT_FOUND))

        permit = ("cluster", "permit-edge", "--domain", "homes.example.net", "--out")
        self.assertIn("64 hex", self.server.operate(*permit, "a", identity[1:], code=USAGE))
        self.assertIn("not a permit", self.server.operate(*permit, edge.data / "identity",
                                                          identity, code=CONFLICT))
        self.server.operate(*permit, edge.data / "permit", "0" * 63 + "1")
        self.assertIn("another edge", edge.attempt(*flags, "--data", edge.data).stderr)
        self.server.run(*permit, edge.data / "permit", identity)
        edge.start(*flags, until="node.ready")
        self.assertEqual(self.wait_until_healthy(edge)["role"], "edge")

    def test_mistakes_name_their_remedy_and_found_nothing(self):
        serve = ("serve", "--public", "127.0.0.1:21000")
        for domain, words in (("", "DNS name"), ("192.0.2.1", "DNS name"), ("a b.net", "DNS name"),
                              ("a.net/b", "DNS name"), ("a.net:0", "65535"),
                              ("a.net:70000", "65535"), ("bücher.example", "xn--"),
                              ("a" * 40 + ".net", "at most 37")):
            self.assertIn(words, self.server.operate(*serve, "--domain", domain, code=USAGE))
        self.assertIn("--domain", self.server.operate(*serve, "--edge-port", 1, code=USAGE))
        with socket.create_server(("127.0.0.1", self.port)):
            self.assertIn("stop the program", self.server.operate(
                *serve, "--domain", f"a.net:{self.port}", code=CONFLICT))
        self.assertFalse((self.server.data / "cluster.toml").exists())
        self.server.environment["PATH"] = str(self.work)
        self.assertIn("apt install pebble lego", self.server.operate(
            "up", "--edge", "--media", self.work, code=NOT_FOUND))

    def test_a_port_that_is_not_permitted_names_the_capability(self):
        first_free = pathlib.Path("/proc/sys/net/ipv4/ip_unprivileged_port_start").read_text()
        if int(first_free) <= 443:
            self.skipTest("everybody may listen on port 443 here")
        dropped = ["--inh-caps=-all", *(["--bounding-set=-net_bind_service"] * (os.geteuid() == 0))]
        ended = subprocess.run(["setpriv", *dropped, PROGRAM, "serve", "--public", "127.0.0.1",
                                "--domain", "a.net", "--data", self.server.data],
                               env=self.server.environment, capture_output=True, text=True,
                               timeout=PATIENCE, check=False)
        self.assertRegex(ended.stderr, ":443: Permission denied.*CAP_NET_BIND_SERVICE")


if __name__ == "__main__":
    unittest.main(verbosity=2)
