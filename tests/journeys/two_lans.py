"""Ann's home and her laptop in two LANs behind NAT, which can both reach only the server.

    home --- router (NAT) --- internet --- friend (NAT) --- guest, tv, radio, stranger
                                 |
                  server: a directory and two super-peers
"""

import contextlib
import ctypes
import os
from pathlib import Path

import network
from machine import AS_USER, Machine, eventually, run

FRIENDS_ROUTER = "192.168.2.1"
FRIENDS_LAN = {"guest": "192.168.2.2", "tv": "192.168.2.3", "radio": "192.168.2.4",
               "stranger": "192.168.2.5"}
HOME_NAME = "Attic"


def create_network():
    network.create()
    # Without an IGMP querier, a snooping bridge would drop SSDP.
    network.ip("friend", "link add name lan type bridge mcast_snooping 0")
    network.configure("friend", "lan", FRIENDS_ROUTER)
    network.make_router("friend")
    for host, address in FRIENDS_LAN.items():
        network.add_host(host)
        network.ip("friend", f"link add name {host} up master lan type veth peer lan0 netns {host}")
        network.configure(host, "lan0", address)
        network.ip(host, f"route add default via {FRIENDS_ROUTER}")
    # A radio has little memory. Linux's default receive buffer could hold a whole track.
    with on_host("radio"):
        Path("/proc/sys/net/ipv4/tcp_rmem").write_text("4096 131072 262144")


@contextlib.contextmanager
def on_host(host):
    """Sockets that this thread opens meanwhile belong to `host`."""
    libc = ctypes.CDLL(None)
    with open("/proc/thread-self/ns/net", "rb") as here, open(f"/run/netns/{host}", "rb") as there:
        assert libc.setns(there.fileno(), 0) == 0
        try:
            yield
        finally:
            assert libc.setns(here.fileno(), 0) == 0


class TwoLans:
    """A context manager that ends all processes, and prints all logs after a failure."""

    def __init__(self, work):
        self.work = work
        self.machines = []
        self.home, self.laptop = self.machine("home", "home"), self.machine("laptop", "guest")
        self.directory = self.machine("directory", "server")
        self.relays = [self.machine(f"relay-{number}", "server") for number in (1, 2)]
        self.root = self.directory.folder / "root"
        self.trust = ("--cluster", self.root / "cluster.toml",
                      "--node-list", self.root / "node_list")

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        for machine in self.machines:
            machine.close()
        for log in self.work.glob("*/*log") if failure else ():
            print(f"\n--- {log}\n{log.read_text(errors='replace')[-2000:]}")

    def machine(self, name, host):
        path = f"{Path(os.environ['HEARTH_PROGRAM']).parent}:/usr/bin"
        self.machines.append(
            Machine(self.work / name, enter=network.enter(host) + AS_USER, path=path))
        return self.machines[-1]

    def start_servers(self):
        self.directory.hearth("cluster", "init", "journey", "--out", self.root)
        blocks, commands = [], {}
        for number, server in enumerate((self.directory, *self.relays)):
            role = "super-peer" if server in self.relays else "directory"
            control, data = (f"{network.PUBLIC['server']}:{port + number}" for port in (7000, 7100))
            shown = ["--data", "data", "--region", "eu", "--control-address", control]
            commands[server] = [role, "--data", "data", "--region", "eu", "--listen", control]
            if server in self.relays:
                shown += ["--data-address", data]
                commands[server] += ["--data-listen", data]
            server.hearth("node", "init", role, "--data", "data")
            blocks.append(server.hearth("node", "show", *shown))
        (self.root / "nodes.toml").write_text("\n".join(blocks))
        self.directory.hearth("cluster", "sign", "root/nodes.toml", "--root", "root/root-1.key",
                              "--cluster", "root/cluster.toml", "--out", "root/node_list",
                              "--open-sign-up")
        for server, command in commands.items():
            server.start(*command, *self.trust, "--admin", "127.0.0.1:0")

    def start_household(self, media):
        self.home.hearth("account", "create", "ann", "--recovery-key-file", "recovery", *self.trust)
        for machine, *command in ((self.home, "home", "--media", media, "--name", HOME_NAME),
                                  (self.laptop, "gateway")):
            code = machine.start(*command, "--pair", *self.trust, until=r"code +(\S+)\n")[1]
            self.home.hearth("pair", code, "--yes", *self.trust)
        eventually(lambda: self.laptop.hearth("library", "ls"))

    def assert_lans_are_apart(self):
        network.assert_home_is_behind_nat()
        for router, address in (("friend", network.HOME_LAN), ("router", FRIENDS_LAN["guest"])):
            run("ip", "-n", router, "route", "get", address, code=2)

    def relay_in_use(self):
        busy = [relay for relay in self.relays
                if relay.json("node", "status", "--data", "data")["relay"]["streams"]]
        assert busy, "no relay carries a stream"
        return busy[0]
