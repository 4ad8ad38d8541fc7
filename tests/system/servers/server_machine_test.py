"""`hearth serve` on a machine as people have it: behind a router, with its name in /etc/hosts, with
a proxy or another web server, and with a full disk. `./dev journey service` has real proxies."""

import json
import pathlib
import socket
import subprocess
import tempfile
import threading
import urllib.request

from cluster import wait_for
from harness import CONFLICT, DEGRADED, USAGE
from servers.admin_port import admin
from servers.host import HostSite
from servers.namespaces import fill, mount_tmpfs, needs_namespaces, run_in_namespaces
from suite import PATIENCE

DOMAIN = "homes.example.net"
NAME, PUBLIC, PRIVATE = "nas.example.org", "203.0.113.9", "192.168.1.10"
HEADER = b"PROXY TCP4 198.51.100.%d 203.0.113.9 50000 443\r\n"
GET = b"GET /status.json HTTP/1.1\r\nHost: homes.example.net\r\n\r\n"


def answer_names(server):
    """A name server that knows one IPv4 address for every name but `unknown.`."""
    while True:
        query, peer = server.recvfrom(512)
        question = query[12:query.index(0, 12) + 5]
        is_known = question.endswith(b"\0\1\0\1") and b"unknown" not in question
        record = b"\xc0\x0c\0\1\0\1\0\0\0\0\0\4" + socket.inet_aton(PUBLIC)
        server.sendto(query[:2] + b"\x81\x80\0\1\0" + bytes([is_known, 0, 0, 0, 0]) + question +
                      record * is_known, peer)


def exchange(port, request, source="127.0.0.1"):
    with socket.create_connection(("127.0.0.1", port), PATIENCE, (source, 0)) as connection:
        connection.sendall(request)
        return connection.recv(12)


def servers_reached():
    with urllib.request.urlopen("http://127.0.0.1/status.json", timeout=PATIENCE) as answer:
        return sum(region["serversRunning"] for region in json.load(answer)["regions"])


@needs_namespaces
class ServerMachineTest(HostSite):
    @classmethod
    def setUpClass(cls):
        """Packets for the public address go to a router that never answers."""
        for line in ("link set lo up", "link add lan type veth peer name far", "link set lan up",
                     "link set far up", f"address add {PRIVATE}/24 dev lan",
                     "neighbour add 192.168.1.1 lladdr 02:00:00:00:00:01 dev lan",
                     "route add default via 192.168.1.1"):
            subprocess.run(["ip", *line.split()], check=True)
        cls.etc = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        for name, text in (("hosts", ""), ("resolv.conf", "nameserver 127.0.0.1\n")):
            (cls.etc / name).write_text(text)
            subprocess.run(["mount", "--bind", cls.etc / name, f"/etc/{name}"], check=True)
        names = socket.socket(type=socket.SOCK_DGRAM)
        names.bind(("127.0.0.1", 53))
        threading.Thread(target=answer_names, args=(names,), daemon=True).start()

    def setUp(self):
        (self.etc / "hosts").write_text("127.0.0.1 localhost\n")
        self.server = self.machine("server")

    def serve(self, *flags):
        return self.server.serve(*flags, until=r"(?s)Hearth serves.*root keys")[0]

    def test_the_roles_reach_each_other_without_the_router(self):
        self.assertIn(f"`{PRIVATE} {NAME}`", self.serve("--public", NAME, "--domain", DOMAIN))
        wait_for("a ready edge", lambda: exchange(80, GET.replace(b"status.json", b"healthz"))
                 == b"HTTP/1.1 200", pause=0.2)
        self.machine("ann").sign_up("--join", self.server.operate("invite"))
        wait_for("the edge's directory", lambda: servers_reached() == 2, pause=0.2)
        self.server.await_roles()
        self.assertEqual(self.server.operate("cluster", "check").count("NAT loopback"), 2)

    def test_the_records_come_from_dns_and_not_from_the_hosts_file(self):
        (self.etc / "hosts").write_text(f"127.0.1.1 {NAME} unknown.example.org\n")
        printed = self.serve("--public", NAME, "--domain", "example.net")
        self.assertIn(f"\n    *.example.net.  CNAME  {NAME}.\n    example.net.  A  {PUBLIC}\n",
                      printed)
        second = self.machine("second")
        request = second.ask_to_join("unknown.example.org:21000", self.server.operate("invite"),
                                     "--domain", "example.net", "--edge-listen", 21443)
        self.server.operate("cluster", "admit", request)
        printed = second.said(r"(?s)Hearth serves.*https on")[0]
        self.assertNotIn("127.0.1.1", printed)
        for name in ("*.example.net", "example.net"):
            self.assertIn(f"    {name}.  A  (the address of unknown.example.org)\n"
                          f"    {name}.  A  {PUBLIC}\n", printed)

    def test_port_80_stays_with_the_web_server_that_has_it(self):
        with socket.create_server(("0.0.0.0", 80)):
            self.assertIn("--site-listen 80", self.serve("--public", NAME, "--domain", DOMAIN))
            self.server.stop()
            self.assertIn("--site-listen",
                          self.server.operate("serve", "--site-listen", 80, code=CONFLICT))
        self.serve()
        self.assertRaises(ConnectionRefusedError, exchange, 80, GET)
        self.assertIn("port 80: open it", self.serve("--site-listen", 80))
        self.assertEqual(exchange(80, GET), b"HTTP/1.1 200")

    def test_only_a_named_proxy_is_believed_and_it_must_send_the_header(self):
        self.serve("--public", NAME, "--domain", DOMAIN, "--trusted-proxy", "10.0.0.0/8,localhost")
        self.serve()
        self.assertEqual(exchange(443, HEADER % 1 + GET), b"HTTP/1.1 200")
        self.assertEqual(exchange(443, GET)[:1], b"\x15")  # A TLS alert.
        self.assertEqual(exchange(443, GET, PRIVATE), b"HTTP/1.1 200")
        self.assertNotEqual(exchange(443, HEADER % 1 + GET, PRIVATE), b"HTTP/1.1 200")
        self.assertEqual(exchange(80, GET), b"HTTP/1.1 200")
        self.serve("--trusted-proxy", "off")
        self.assertEqual(exchange(443, GET), b"HTTP/1.1 200")

    def test_mistyped_proxies_are_refused(self):
        for proxy in ("127.0.0.1:443", "nginx", "0.0.0.0/0", "10.0.0.0/33"):
            self.assertIn("cannot be a trusted proxy", self.server.operate(
                "serve", "--public", NAME, "--domain", DOMAIN, "--trusted-proxy", proxy,
                code=USAGE))

    def test_it_starts_on_a_full_disk_more_than_once(self):
        disk = mount_tmpfs(self, self.work / "disk")
        self.server.data = disk / "server"
        self.serve("--public", "localhost", "--domain", f"{DOMAIN}:21443")
        for account in ("ann", "ben"):
            self.server.stop()
            fill(disk)
            self.serve()
            self.machine(account).sign_up("--join", self.server.operate("invite"))
        checked = self.server.check("--json")
        self.assertEqual(checked.returncode, DEGRADED)
        self.assertIn("almost full", json.loads(checked.stdout)["findings"][-1])
        (disk / "filler").unlink()
        self.serve()
        self.assertEqual((self.server.data / "reserve").stat().st_size, 8 << 20)

    def test_it_reports_a_store_that_runs_out_of_inodes(self):
        disk = mount_tmpfs(self, self.work / "disk", "nr_inodes=400")
        for number in range(360):
            (disk / f"filler{number}").touch()
        self.serve("--public", "localhost", "--store", disk)

        def check_is(value):
            metrics = admin(self.server.data / "super-peer", "/metrics")[1]
            return f'hearth_health_check_ok{{check="disk"}} {value}' in metrics

        wait_for("the check to fail", lambda: check_is(0))
        for command in (("cluster", "check"), ("doctor",)):
            self.assertIn("running out of inodes",
                          self.server.attempt(*command, "--data", self.server.data).stdout)
        for filler in disk.glob("filler*"):
            filler.unlink()
        wait_for("the check to pass", lambda: check_is(1))


if __name__ == "__main__":
    run_in_namespaces("--net")
