"""The network of two_lans.py with an edge, and a CA that is also everybody's name server.

    home --- router (NAT) --- internet --- friend (NAT) --- guest (the phone), stranger
                               |  |  |
                          server edge ca
"""

import contextlib
import json
import os
import re
import socket
import urllib.request
from pathlib import Path

import network
from browsers import started
from home_api import download
from machine import eventually, run
from two_lans import HOME_NAME, TwoLans, create_network, on_host

DOMAIN = "homes.hearth.test"
ADDRESSES = {"edge": "192.0.2.5", "ca": "192.0.2.6"}
NAME_SERVER_ADMIN = "127.0.0.1:8055"
LAST_PACKET = b"end of the capture"  # tcpdump loses what it has not written when it is stopped.


def allow_low_ports(host):
    with on_host(host):
        Path("/proc/sys/net/ipv4/ip_unprivileged_port_start").write_text("80")


def create_edge_network(work):
    create_network()
    for host, address in ADDRESSES.items():
        network.add_host(host)
        network.ip("internet",
                   f"link add name {host} up master switch type veth peer wan netns {host}")
        network.configure(host, "wan", address)
    allow_low_ports("edge")
    (work / "resolv.conf").write_text(f"nameserver {ADDRESSES['ca']}\n")
    run("mount", "--bind", work / "resolv.conf", "/etc/resolv.conf")


@contextlib.contextmanager
def authority(folder, port, **settings):
    """Runs one CA in a folder that `pebble` has made. Yields the file of its root, and its URL."""
    host, root = ADDRESSES["ca"], folder / f"root-{port}.pem"
    (folder / f"{port}.json").write_text(json.dumps({"pebble": {
        "listenAddress": f"{host}:{port}", "managementListenAddress": f"{host}:{port + 1000}",
        "certificate": "server.pem", "privateKey": "server.key", "httpPort": 80, "tlsPort": 443,
        **settings}}))
    with started("ca", folder, "env", "PEBBLE_VA_NOSLEEP=1", "pebble", "-config", f"{port}.json",
                 "-dnsserver", f"{host}:53"):
        eventually(lambda: run(*network.enter("ca"), "curl", "-sSf", "--noproxy", "*", "--cacert",
                               folder / "server.pem", "-o", root,
                               f"https://{host}:{port + 1000}/roots/0"))
        yield root, f"https://{host}:{port}/dir"


@contextlib.contextmanager
def pebble(folder):
    """Runs the CA, whose name server leads every name to the edge. Yields the file of its root,
    and the flags with which a home uses it."""
    folder.mkdir()
    host, own = ADDRESSES["ca"], folder / "server.pem"
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc",
        "-subj", "/CN=Pebble", "-addext", f"subjectAltName=IP:{host}", "-keyout",
        folder / "server.key", "-out", own)
    with (started("ca", folder, "pebble-challtestsrv", "-defaultIPv4", ADDRESSES["edge"],
                  "-defaultIPv6", "", "-dns01", f"{host}:53", "-http01", "", "-https01", "",
                  "-tlsalpn01", "", "-management", NAME_SERVER_ADMIN),
          authority(folder, 14000) as (root, directory)):
        yield root, ("--acme-directory", directory, "--acme-ca", own)


def set_addresses(name, addresses):
    """The name server of `pebble` answers with these addresses, always in this order."""
    run(*network.enter("ca"), "curl", "-sSf", "--noproxy", "*", f"http://{NAME_SERVER_ADMIN}/add-a",
        "--data", json.dumps({"host": name, "addresses": addresses}))


class Capture:
    """A context manager that records every packet of `host` in `path`."""

    def __init__(self, host, path):
        self.host, self.path = host, path
        self.log = path.with_suffix("") / "log"
        self.stack = contextlib.ExitStack()
        self.tcpdump = started(host, self.log.parent, "tcpdump", "-i", "any", "-Z", "root", "-B",
                               "262144", "-U", "-w", path)

    def __enter__(self):
        def listens():
            assert "listening on" in self.log.read_text()

        self.stack.enter_context(self.tcpdump)
        eventually(listens)
        return self

    def __exit__(self, *_):
        def has_last_packet():
            with self.path.open("rb") as packets:
                packets.seek(-min(self.path.stat().st_size, 8 << 20), os.SEEK_END)
                assert LAST_PACKET in packets.read()

        with self.stack, on_host(self.host), socket.socket(type=socket.SOCK_DGRAM) as sender:
            sender.bind(("127.0.0.1", 0))
            sender.sendto(LAST_PACKET, sender.getsockname())
            eventually(has_last_packet)

    def holds(self, *needles):
        """Those of `needles` that are in the capture, which must have ended and be complete."""
        assert re.search(r"\b0 packets dropped by kernel", self.log.read_text()), self.log
        packets = self.path.read_bytes()
        return {each for each in needles if each in packets}


class EdgeSite(TwoLans):
    def __init__(self, work):
        super().__init__(work)
        self.edge = self.machine("edge", "edge")

    def start_edge(self):
        identity = self.edge.json("node", "init", "edge", "--data", "data")["id"]
        self.directory.hearth("cluster", "permit-edge", identity, "--domain", DOMAIN, "--data",
                              "data", "--out", self.edge.folder / "data/permit")
        self.edge.start("edge", "--data", "data", "--listen", "[::]:443", *self.trust)

    def start_home(self, media, acme_flags):
        self.home.hearth("account", "create", "ann", "--recovery-key-file", "recovery", *self.trust)
        code = self.home.start("home", "--media", media, "--name", HOME_NAME, "--pair", *self.trust,
                               *acme_flags, until=r"code +(\S+)\n")[1]
        self.home.hearth("pair", code, "--yes", *self.trust)

    def turn_https_on(self):
        """Returns the home's URL, once it has its certificate."""
        def url():
            status = self.home.json("https", "status")
            assert status["state"] == "ready", status
            return status["url"]

        eventually(lambda: self.home.hearth("https", "on"))
        return eventually(url)

    def invitation(self):
        return self.home.json("login", "invite", *self.trust)["url"]

    def relayed_bytes(self):
        """How many bytes each running super-peer has passed on towards clients."""
        counts = {}
        for relay in self.relays:
            admin = relay.json("node", "status", "--data", "data")["admin"]
            if admin:
                with on_host("server"):
                    metrics = download(urllib.request.Request(f"http://{admin}/metrics")).decode()
                counts[relay] = float(re.search(r'bytes_total\{direction="to_client"\} (\S+)',
                                                metrics)[1])
        return counts
