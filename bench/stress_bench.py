"""What homes cost a directory and a super-peer, and whether anything grows.

    idle    Two runs without clients, with a fifth of the homes and with all of them. The slope
            between them is the memory and CPU time of one idle home, without the fixed part.
    soak    One long run. One client for every 250 homes browses and plays, and 2 % of the homes
            restart each minute.

A row is `metric  value`. docs/operating/capacity.md turns the figures into machines.
"""

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from cluster import MEDIA, PROGRAM, Cluster

OUTPUT = Path(os.environ["HEARTH_BENCH_OUTPUT"])
IDLE_DURATION = "60s"
# The kernel objects of one TCP connection in an epoll set. An idle one has no buffers.
SOCKET_SLABS = ("TCP", "sock_inode_cache", "dentry", "filp", "eventpoll_epi", "eventpoll_pwq",
                "ep_head")


def row(metric: str, value: float) -> None:
    print(f"{metric:<52}{value:>12,.{0 if value == int(value) else 2}f}", flush=True)


def stress(cluster: Cluster, name: str, *flags: object) -> Any:
    """Runs `hearth stress`, and keeps its report as NAME.json."""
    command = [PROGRAM, "stress", "--json", "--state", cluster.work / "stress", *flags]
    done = subprocess.run([str(word) for word in command], env=cluster.environment,
                          stdout=subprocess.PIPE, check=False)
    if not done.stdout:
        sys.exit(done.returncode)
    (OUTPUT / f"{name}.json").write_bytes(done.stdout)
    return json.loads(done.stdout)


def socket_kernel_bytes() -> int:
    """Zero unless the user may read /proc/slabinfo, which is for root."""
    try:
        slabs = [line.split() for line in Path("/proc/slabinfo").read_text().splitlines()]
    except OSError:
        return 0
    return sum(int(slab[3]) for slab in slabs if slab[0] in SOCKET_SLABS)


def idle(cluster: Cluster, homes: int) -> None:
    few, many = (stress(cluster, f"idle-{count}", "--homes", count, "--clients", 0, "--churn", 0,
                        "--for", IDLE_DURATION) for count in (homes // 5, homes))
    added = many["homesAttached"] - few["homesAttached"]
    for low, high in zip(few["servers"], many["servers"], strict=True):
        name = f"idle.{high['role']}"
        row(f"{name}.bytes_per_home",
            (high["memoryBytes"]["last"] - low["memoryBytes"]["last"]) // added)
        row(f"{name}.percent_of_a_core_per_1000_homes",
            (high["cpuCores"] - low["cpuCores"]) / added * 1e5)
    if kernel_bytes := socket_kernel_bytes():
        row("idle.kernel_bytes_per_connection", kernel_bytes)


def soak(cluster: Cluster, homes: int, duration: str) -> None:
    report = stress(cluster, "soak", "--homes", homes, "--clients", max(homes // 250, 1),
                    "--churn", max(homes // 50, 1), "--stream-rate", "250kB", "--for", duration)
    for field in ("seconds", "homesAttached", "errors", "detachments"):
        row(f"soak.{field}", report[field])
    for outcome, count in report["streams"].items():
        row(f"soak.streams.{outcome}", count)
    for name, operation in report["operations"].items():
        for field in ("count", "p50Ms", "p99Ms"):
            row(f"soak.{name}.{field}", operation[field] or 0)
    for process in [*report["servers"], report["generator"]]:
        name = f"soak.{process['role'] or 'generator'}"
        for field in ("first", "last", "perHour"):
            row(f"{name}.memory_mb.{field}", process["memoryBytes"][field] / 1e6)
            row(f"{name}.descriptors.{field}", process["descriptors"][field])
        row(f"{name}.percent_of_a_core", process["cpuCores"] * 100)


def main(part: str = "both", homes: str = "5000", duration: str = "1h") -> None:
    if part not in ("idle", "soak", "both") or not homes.isdecimal() or int(homes) < 5:
        sys.exit("usage: stress_bench.sh [idle|soak|both [HOMES [DURATION]]], with 5 homes or more")
    MEDIA.mkdir(parents=True, exist_ok=True)
    cluster = Cluster([MEDIA], regions="eu")
    try:
        cluster.start()
        if part != "soak":
            idle(cluster, int(homes))
        if part != "idle":
            soak(cluster, int(homes), duration)
    finally:
        (OUTPUT / "servers.log").write_text(cluster.log())
        cluster.close()


if __name__ == "__main__":
    main(*sys.argv[1:4])
