"""Three servers over the years: the first is replaced, a later one exports, and all are lost.

    home --- router (NAT) --- internet --- friend (NAT) --- guest (phones), stranger
                             |  |  |  |
                         edge two three ca

The domain leads to the host `edge`, where the first server and its successors run. The journey
`years` uses `Servers`. Run alone, this file checks one phone and two revoked gateways.
"""

import contextlib
import json
import os
import shutil
import subprocess
from pathlib import Path
from urllib.parse import urlsplit

import network
from edge_site import ADDRESSES, DOMAIN, allow_low_ports, create_edge_network, pebble
from harness import Phone
from household import DATA, MEDIA, TRACK
from machine import AS_USER, Machine, eventually, step
from two_lans import on_host

HOSTS = {"edge": ADDRESSES["edge"], "two": "192.0.2.7", "three": "192.0.2.8"}
ANY_PORTS = ("--http", "127.0.0.1:0", "--admin", "127.0.0.1:0")
UNREACHABLE = 6


def guest_phone(link, root):
    """A browser in another network, which signs in with the link of `hearth login invite`."""
    return Phone.invited(link, "Phone", ca=root, network=lambda: on_host("guest"), timeout=15,
                         headers={"Origin": f"https://{urlsplit(link).netloc}"})


class Servers:
    """A context manager for the network, the CA and all machines. It prints their logs after a
    failure. Use it under `network.run_isolated`, and call `start` and `join_home` first."""

    def __init__(self, work):
        self.work = work
        self.stack = contextlib.ExitStack()
        self.running = {}  # By host.
        self.offline, self.exports = work / "offline", work / "exports"
        self.invitation = self.root = None
        self.acme_flags = ()
        self.ahead_s = 0  # Of the clocks of new machines.

    def __enter__(self):
        create_edge_network(self.work)
        for host in ("two", "three"):
            network.add_host(host)
            network.ip("internet",
                       f"link add name {host} up master switch type veth peer wan netns {host}")
            network.configure(host, "wan", HOSTS[host])
            allow_low_ports(host)
        self.root, self.acme_flags = self.stack.enter_context(pebble(self.work / "ca"))
        return self

    def __exit__(self, failure, *_):
        self.stack.close()
        for log in self.work.glob("*/log") if failure else ():
            print(f"\n--- {log}\n{log.read_text(errors='replace')[-2000:]}")

    def machine(self, name, host):
        """A link `hearth` in the machine's folder makes it run another release."""
        path = f"{self.work / name}:{Path(os.environ['HEARTH_PROGRAM']).parent}:/usr/bin"
        made = Machine(self.work / name, enter=network.enter(host) + AS_USER, path=path)
        made.shift_clocks(wall=self.ahead_s)
        self.stack.callback(made.close)
        return made

    def add(self, name, host, admitter):
        self.invitation = self.running[admitter].hearth("invite").strip()
        server = self.running[host] = self.machine(name, host)
        request = server.start("serve", "--public", HOSTS[host], "--domain", DOMAIN, "--join",
                               self.invitation, "--store", DATA / "server/store", "--json",
                               until=r'{"admissionRequest".*}')[0]
        self.running[admitter].hearth("cluster", "admit", json.loads(request)["admissionRequest"],
                                      "--yes", "--root", self.offline / "root-1.key")

    def lose(self, host):
        server = self.running.pop(host)
        server.close()  # The kernel ends its processes with it.
        eventually(lambda: server.hearth("cluster", "check", code=UNREACHABLE))
        shutil.rmtree(server.folder / DATA)

    def assert_healthy(self):
        """Returns the warnings of `cluster check` by host."""
        return {host: eventually(lambda server=server: server.json("cluster", "check"))["warnings"]
                for host, server in self.running.items()}

    @step("Three servers start, each with an edge")
    def start(self):
        first = self.running["edge"] = self.machine("first", "edge")
        self.invitation = first.start("serve", "--public", HOSTS["edge"], "--domain", DOMAIN,
                                      until=r"(hearth://\S+)\n")[1]
        self.offline.mkdir()
        for key in (first.folder / DATA / "server").glob("root-?.key"):
            shutil.move(key, self.offline)
        shutil.copy(first.folder / DATA / "server/cluster.toml", self.offline)
        first.hearth("cluster", "export-key", self.offline / "exports.key")
        self.add("second", "two", admitter="edge")
        self.add("third", "three", admitter="edge")
        assert all("export" in str(warnings) for warnings in self.assert_healthy().values())

    @step("A home joins, and gets a certificate through the edge")
    def join_home(self, home, account, *flags):
        """Later starts of `home` need `acme_flags` too."""
        def has_certificate():
            assert home.json("https", "status")["state"] == "ready"

        home.start("home", "--join", self.invitation, "--account", account, *self.acme_flags,
                   *flags)
        eventually(lambda: home.hearth("https", "on"))
        eventually(has_certificate)

    def join_gateway(self, name, home):
        gateway = self.machine(name, "stranger")
        code = gateway.start("gateway", "--join", self.invitation, *ANY_PORTS,
                             until=r"code +(\S+)\n")[1]
        home.hearth("pair", code, "--yes")
        eventually(lambda: gateway.hearth("library", "ls"))
        return gateway

    def phone(self, home, *flags):
        """`flags` are those of `hearth login invite`."""
        return guest_phone(home.json("login", "invite", *flags)["url"], self.root)

    @step("The first server loses its disk, and is replaced")
    def replace_first(self):
        self.lose("edge")
        self.running["two"].hearth("cluster", "retire", HOSTS["edge"], "--yes",
                                   "--root", self.offline / "root-2.key")
        self.add("replacement", "edge", admitter="two")
        self.assert_healthy()

    @step("A later server exports")
    def export(self):
        self.exports.mkdir(exist_ok=True)
        self.running["three"].hearth("cluster", "export", "--data", DATA / "server", "--to",
                                     self.exports, "--key", self.offline / "exports.key.pub")
        assert "has not exported" not in str(self.assert_healthy()["three"])

    @step("All servers are lost")
    def lose_all(self):
        for host in list(self.running):
            self.lose(host)

    @step("One server is restored from the exports")
    def restore(self):
        server = self.running["edge"] = self.machine("restored", "edge")
        (cluster,) = self.exports.iterdir()
        server.hearth("cluster", "restore", "--data", DATA / "server", "--public", HOSTS["edge"],
                      "--from", self.exports, "--key", self.offline / "exports.key",
                      "--root", self.offline / "root-1.key",
                      "--cluster", self.offline / "cluster.toml", "--yes-lose", cluster.name)
        self.invitation = server.start("serve", until=r"(hearth://\S+)\n")[1]
        self.assert_healthy()

    @step("A second and a third server join the restored one")
    def grow_again(self):
        self.add("new-second", "two", admitter="edge")
        self.add("new-third", "three", admitter="edge")
        self.assert_healthy()

    def live(self, after):
        """Takes every step, and calls `after` with its name. After lose_all, no edge runs."""
        for event in (self.replace_first, self.export, self.lose_all, self.restore,
                      self.grow_again):
            event()
            after(event.__name__)


def main(work):
    def id_of(name):
        return gateways[name].json("node", "status", "--data", DATA / "gateway")["id"]

    def assert_revoked(name):
        """A listing raises no AssertionError, because `eventually` would try again."""
        ended = subprocess.run(gateways[name].command("library", "ls"), capture_output=True,
                               text=True, check=False)
        if ended.returncode == 0:
            raise ValueError(f"the revoked gateway {name} lists {ended.stdout}")
        assert "revoked" in ended.stderr, ended.stderr
        assert id_of(name) not in home.hearth("device", "ls", "--json")

    @step("  Of three gateways that were off, those revoked before and after the export stay out")
    def start_gateways():
        for gateway in gateways.values():
            gateway.start("gateway", *ANY_PORTS)
        eventually(lambda: assert_revoked("after"))
        eventually(lambda: assert_revoked("before"))
        eventually(lambda: gateways["never"].hearth("library", "ls"))
        assert id_of("never") in home.hearth("device", "ls", "--json")

    def after(event):
        if event != "lose_all":
            with step("  The phone plays"):
                assert eventually(lambda: phone.play("dawn")) == TRACK.read_bytes()
        if event == "replace_first":
            for gateway in gateways.values():
                gateway.stop()
            home.hearth("device", "revoke", id_of("before"))
        elif event == "export":
            home.hearth("device", "revoke", id_of("after"))
        elif event == "restore":
            start_gateways()

    with Servers(work) as servers:
        servers.start()
        home = servers.machine("home", "home")
        servers.join_home(home, "ann", "--media", MEDIA / "Music")
        phone = servers.phone(home)
        gateways = {name: servers.join_gateway(name, home) for name in ("before", "after", "never")}
        servers.live(after)


if __name__ == "__main__":
    network.run_isolated(main)
