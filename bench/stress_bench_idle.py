"""What dormant homes cost, on real sockets. The servers are measured from outside, in /proc."""

import contextlib
import json
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

from cluster import MEDIA, PROGRAM, Cluster, resident_bytes, wait_for

HOMES_PER_GENERATOR = 1900
# A multiple of the 11 s between two keep-alives.
WINDOW_S = 66
# The kernel objects of one TCP connection in an epoll set. An idle one has no buffers.
SOCKET_SLABS = ("TCP", "sock_inode_cache", "dentry", "filp", "eventpoll_epi", "eventpoll_pwq",
                "ep_head")


def row(metric: str, value: float) -> None:
    print(f"{metric:<52}{value:>12,.{0 if value == int(value) else 2}f}", flush=True)


def cpu_seconds(pid: int) -> float:
    threads = Path(f"/proc/{pid}/task").glob("*/schedstat")
    return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e9


def socket_kernel_bytes() -> int:
    slabs = [line.split() for line in Path("/proc/slabinfo").read_text().splitlines()]
    return sum(int(slab[3]) for slab in slabs if slab[0] in SOCKET_SLABS)


class Households:
    """Runs of `hearth stress` against one cluster. Their homes connect from 127.1.0.0/16."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.homes = cluster, 0
        self.runs: list[subprocess.Popen[bytes]] = []

    def start(self, homes: int, *flags: object, churn: int = 0) -> subprocess.Popen[bytes]:
        """Returns when all are attached."""
        number = len(self.runs)
        # A run would scrape the servers, which costs them more than idle homes do.
        watched = self.cluster.one("home")["admin"]
        command = [PROGRAM, "stress", "--json", "--state", self.cluster.work / f"stress-{number}",
                   "--metrics", watched, "--homes", homes, "--churn", churn,
                   *(f"--source=127.1.{number}.{host}" for host in range(1, 5)),
                   *(flags or ("--clients", 0, "--for", "3h"))]
        log = self.cluster.work / f"stress-{number}.log"
        with log.open("wb") as errors:
            run = subprocess.Popen([str(word) for word in command], env=self.cluster.environment,
                                   stdout=subprocess.PIPE, stderr=errors)
        self.runs.append(run)
        wait_for("the homes", lambda: "running" in log.read_text() or run.poll() is not None)
        assert run.poll() is None, log.read_text() + self.cluster.log()[-2000:]
        self.homes += homes
        return run

    def connections(self) -> int:
        listed = subprocess.check_output(["ss", "-Htn", "state", "established", "src",
                                          "127.1.0.0/16"])
        return listed.count(b"\n")

    def grow_to(self, homes: int, connections_each: int) -> None:
        """Returns when all are dormant. Until then they have sessions with directories too."""
        while self.homes < homes:
            self.wait_for_at_most(connections_each * self.homes + 3 * HOMES_PER_GENERATOR)
            self.start(min(HOMES_PER_GENERATOR, homes - self.homes))
        self.wait_for_at_most(connections_each * self.homes)

    def wait_for_at_most(self, connections: int) -> None:
        wait_for("dormant homes", lambda: self.connections() <= connections, pause=2)


@contextlib.contextmanager
def households_of(regions: str, max_homes: object = "auto") -> Iterator[Households]:
    cluster = Cluster([MEDIA], regions=regions)
    cluster.environment["HEARTH_SUPER_PEER__MAX_HOMES"] = str(max_homes)
    households = Households(cluster)
    try:
        cluster.start()
        yield households
    finally:
        for run in households.runs:
            run.kill()
            run.wait()
        cluster.close()


def idle(homes: int) -> None:
    """A super-peer without homes, with a tenth of them, and with all."""
    with households_of("eu", homes + 1) as households:
        pid = households.cluster.one("super-peer", "eu")["pid"]
        costs = {}
        for count in (0, homes // 10, homes):
            households.grow_to(count, 1)
            time.sleep(11)
            before = cpu_seconds(pid)
            time.sleep(WINDOW_S)
            costs[count] = (cpu_seconds(pid) - before) / WINDOW_S, resident_bytes(pid)
            assert households.connections() == count
        (fixed_cores, fixed_bytes) = costs.pop(0)
        for count, (cores, memory) in costs.items():
            row(f"idle.{count}.bytes_per_home", (memory - fixed_bytes) // count)
            row(f"idle.{count}.percent_of_a_core_per_1000_homes",
                (cores - fixed_cores) / count * 1e5)
        row("idle.kernel_bytes_per_connection", socket_kernel_bytes())


def traffic(homes: int, seconds: int = 3600) -> None:
    """All IP packets to and from homes that have two super-peers and two directories."""
    with households_of("eu,us,ap") as households:
        households.grow_to(homes, 2)
        row("traffic.connections_per_home", households.connections() / homes)
        subprocess.run(["nft", "-f", "-"], check=True, text=True, input="""
            table ip bench {
                counter homes {}
                chain sent {
                    type filter hook output priority 0
                    ip saddr 127.1.0.0/16 counter name homes
                    ip daddr 127.1.0.0/16 counter name homes
                }
            }
            """)
        time.sleep(seconds)
        listed = json.loads(subprocess.check_output(["nft", "-j", "list", "counters"]))
        counted = listed["nftables"][-1]["counter"]["bytes"]
        row("traffic.mb_in_30_days", counted / homes / seconds * 30 * 86400 / 1e6)
