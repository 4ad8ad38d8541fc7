"""The part `outcomes` of the service journey: an edge that runs, and brings no phone to its home.

Three servers have an edge each. A fourth edge runs by itself.
"""

import contextlib
import subprocess
import time
from urllib.parse import urlsplit

import network
from browsers import started
from cluster import PROGRAM, wait_for
from edge_site import ADDRESSES, DOMAIN, allow_low_ports
from household import DATA, MEDIA
from machine import eventually, run, step
from prometheus import Prometheus
from years_servers import HOSTS, Servers

LONE = "192.0.2.9"
DNS = ADDRESSES["ca"]
# The port of the servers that the edge does not reach, and what `cluster check` must say.
CAUSES = {"the directories": (24374, "no answer from any directory"),
          "the super-peers' data ports": (24373, "cannot use most super-peers"),
          "the super-peers' control ports": (24372, "cannot use most super-peers")}


@contextlib.contextmanager
def dropped(port):
    run(*network.enter("lone"), "nft", "table ip cut { chain output { "
        f"type filter hook output priority filter; tcp dport {port} drop; }}; }}")
    yield
    run(*network.enter("lone"), "nft", "delete table ip cut")


class Watched:
    def __init__(self, servers):
        self.servers, self.first = servers, servers.running["edge"]
        self.shared = self.first.folder / DATA / "server"
        home = servers.machine("home", "home")
        servers.join_home(home, "ann", "--media", MEDIA)
        self.name = urlsplit(home.json("login", "invite")["url"]).hostname
        network.add_host("lone")
        network.ip("internet", "link add name lone up master switch type veth peer wan netns lone")
        network.configure("lone", "wan", LONE)
        allow_low_ports("lone")
        self.edge = servers.machine("lone", "lone")
        self.id = self.edge.json("node", "init", "edge")["id"]
        self.first.hearth("cluster", "permit-edge", self.id, "--domain", DOMAIN,
                          "--out", self.edge.folder / DATA / "edge/permit")
        (self.edge.folder / "edge.toml").write_text(
            f'[node]\ncluster = "{self.shared}/cluster.toml"\n'
            f'node_list = "{self.shared}/node_list"\n[edge]\nlisten = ["{LONE}:443"]\n')
        self.start_edge()
        self.start_dns()
        self.prometheus = servers.stack.enter_context(
            Prometheus(servers.work / "prometheus", 9090, network.enter("lone")))
        self.prometheus.scrape(["127.0.0.1:24384"])

    def start_edge(self):
        self.edge.start("edge", "--config", self.edge.folder / "edge.toml")

    def start_dns(self):
        folder = self.servers.work / "gdnsd"
        regions = [each["region"] for each in self.first.json("cluster", "status")["directories"]]
        run(PROGRAM, "dns", "generate", self.shared / "node_list", "--domain", DOMAIN,
            "--out", folder, "--run-dir", folder / "run", "--listen", f"{DNS}:5353",
            *(f"--edge={region}={address}" for region in regions
              for address in (LONE, HOSTS["edge"])))
        self.servers.stack.enter_context(started("ca", folder, "gdnsd", "-c", folder, "start"))

    def addresses(self):
        return set(run(*network.enter("guest"), "dig", f"@{DNS}", "-p", "5353", "+short",
                       self.name).split())

    def is_served(self, address):
        return not subprocess.call(
            [*network.enter("guest"), "curl", "-sf", "-o", "/dev/null", "--noproxy", "*", "-m", "5",
             "--cacert", self.servers.root, "--connect-to", f"::{address}:443",
             f"https://{self.name}/"])

    def is_ready(self):
        """As Kubernetes asks."""
        return not subprocess.call([*network.enter("lone"), "curl", "-sf", "-o", "/dev/null",
                                    "--noproxy", "*", "http://127.0.0.1:24384/readyz"])

    def assert_well(self):
        assert self.is_ready()
        assert self.addresses() == {LONE, HOSTS["edge"]}
        assert self.is_served(LONE)
        assert not self.first.json("cluster", "check")["findings"]
        assert self.prometheus.query("hearth_edge_withdrawn == 0")

    def assert_named(self, words):
        findings = self.first.json("cluster", "check", code=7)["findings"]
        assert any(self.id[:8] in each and words in each for each in findings), findings

    def suffer(self, port, words):
        with dropped(port):
            self.edge.close()  # It forgets where the home is.
            self.start_edge()
            began = time.monotonic()
            assert not self.is_served(LONE)
            eventually(lambda: self.assert_named(words))
            wait_for("DNS to follow", lambda: self.addresses() == {HOSTS["edge"]}, pause=0.5)
            took = time.monotonic() - began
            print(f"named and out of DNS after {took:.0f} s ... ", end="")
            assert took < 30
            assert not self.is_ready()
            assert self.is_served(HOSTS["edge"])
            wait_for("the alert", lambda: any(each["alertname"] == "HearthEdgeWithdrawn"
                                              for each in self.prometheus.alerts()), pause=0.5)
        eventually(self.assert_well)


def run_outcomes(work):
    with Servers(work) as servers:
        servers.start()
        service = Watched(servers)
        eventually(service.assert_well)
        for cause, (port, words) in CAUSES.items():
            with step(f"An edge does not reach {cause}, leaves DNS and returns"):
                service.suffer(port, words)
        with step("Prometheus shows that some phones were served, and some were not"):
            wait_for("the next scrape", lambda: service.prometheus.query(
                "0 < role:hearth_requests_in_time:rate5m < role:hearth_requests:rate5m"), pause=0.5)
