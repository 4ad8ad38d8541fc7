"""A cluster whose first address is silent, on a host where IPv6 sockets do not take IPv4."""

import os
import pathlib
import re
import socket
import subprocess
import sys
import unittest

from cluster import timed, wait_for
from directory.founding_site import FoundingCase, Node

SILENT = "2001:db8::2"
NAME = "server.test"
NO_ANSWER_FOR_S = 0.3
INSIDE = "HEARTH_OWN_NAMESPACES"


def break_ipv6(work):
    """NAME resolves to SILENT and 127.0.0.1. Frames for SILENT go to a MAC that nobody has."""
    for line in ("link set lo up", "link add near type veth peer name far", "link set near up",
                 "link set far up", "address add 192.0.2.1/24 dev near",
                 "address add 2001:db8::1/64 dev near nodad",
                 f"neighbour add {SILENT} lladdr 02:00:00:00:00:01 dev near"):
        subprocess.run(["ip", *line.split()], check=True)
    pathlib.Path("/proc/sys/net/ipv6/bindv6only").write_text("1")
    (work / "hosts").write_text(f"{SILENT} {NAME}\n127.0.0.1 {NAME}\n::1 localhost\n"
                                "127.0.0.1 localhost\n")
    subprocess.run(["mount", "--bind", work / "hosts", "/etc/hosts"], check=True)


class WildcardNode(Node):
    """Listens on [::], and is listed under the silent address first and NAME second."""

    def block(self):
        block, count = re.subn(r'"127\.0\.0\.1:(\d+)"', rf'"[{SILENT}]:\1", "{NAME}:\1"',
                               super().block())
        assert count > 0, block
        return block

    def command(self, *more):
        return [re.sub(r"^127\.0\.0\.1:(?!0$)", "[::]:", word) for word in super().command(*more)]


@unittest.skipUnless(INSIDE in os.environ, "needs namespaces, IPv6 and /etc/hosts")
class AddressesTest(FoundingCase):
    def found(self):
        break_ipv6(self.site.work)
        self.site.run("cluster", "init", "broken-ipv6", "--out", self.site.root)
        servers = [WildcardNode(self.site, "directory", "directory", "eu"),
                   WildcardNode(self.site, "super-peer", "super-peer", "us")]
        self.site.nodes += servers
        self.site.sign([node.block() for node in servers])
        for node in servers:
            self.site.start([node])

    def test_media_plays_and_commands_work(self):
        self.assertEqual(socket.getaddrinfo(NAME, 1)[0][4][0], SILENT)
        with self.assertRaises(TimeoutError):
            socket.create_connection((SILENT, 1), timeout=NO_ANSWER_FOR_S)
        self.make_household()
        wait_for("a track to play", self.plays, pause=0.3)
        with timed("command.behind_silent_address_s", 3):
            self.as_person("device", "ls")
        self.assertEqual(self.home.metric(r'hearth_build_info{.*region="(eu|us)".*}'), 1)


if __name__ == "__main__":
    unshare = ["unshare", "--net", "--mount", *(["--map-root-user"] if os.geteuid() else [])]
    probe = [*unshare, "test", "-w", "/proc/sys/net/ipv6/bindv6only", "-a", "-f", "/etc/hosts"]
    if INSIDE not in os.environ and subprocess.run(probe, check=False).returncode == 0:
        os.execvpe("unshare", [*unshare, sys.executable, *sys.argv], {**os.environ, INSIDE: "1"})
    unittest.main(verbosity=2)
