"""What homes cost a directory and a super-peer, and whether anything grows.

    machines  A full super-peer and a directory with all attachments, without sockets.
    idle      The memory and CPU time of a dormant home, with a tenth of the homes and with all.
    overload  The useful work of a throttled super-peer, directory and edge beyond saturation, what
              listeners notice meanwhile, and how often a home calls dead servers.
    traffic   An hour of the packets of dormant homes, which includes one refresh of each.
    soak      One long run in three regions. One client for every 250 homes browses and plays, 2 %
              of the homes restart each minute, and the others are dormant. Every five minutes, the
              super-peer or the directory of one region is killed.

A row is `metric  value`. docs/operating/capacity.md turns the figures into machines.
"""

import collections
import contextlib
import itertools
import json
import os
import signal
import statistics
import subprocess
import sys
from pathlib import Path

from cluster import MEDIA, PROGRAM
from stress_bench_idle import Households, households_of, idle, row, traffic
from stress_bench_overload import overload

OUTPUT = Path(os.environ["HEARTH_BENCH_OUTPUT"])
DEFAULT_HOMES = {"machines": 0, "idle": 19_000, "overload": 800, "traffic": 200, "soak": 4900}
SERVER_ROLES = ("super-peer", "directory")
KILLED_REGION = "ap"  # The servers of the others live through the whole run, and show the trends.
KILL_EVERY_MINUTES = 5


def disk_mb(folder: Path) -> float:
    """What a log's files hold, without the room that they take in advance."""
    total = 0
    for file in folder.rglob("*"):
        with contextlib.suppress(FileNotFoundError):
            total += file.stat().st_size
    return total / 1e6


def watch(households: Households, run: subprocess.Popen[bytes]) -> None:
    """Kills servers while the load runs, and reports what only shows from outside."""
    cluster = households.cluster
    disks: dict[str, list[float]] = collections.defaultdict(list)
    victims = itertools.cycle(SERVER_ROLES)
    connections = []
    for minute in itertools.count(1):
        with contextlib.suppress(subprocess.TimeoutExpired):
            run.wait(60)
            break
        for log in cluster.data.glob("**/log"):
            disks[str(log.parent.relative_to(cluster.data))].append(disk_mb(log))
        connections.append(households.connections())
        if minute % KILL_EVERY_MINUTES == 0:
            os.kill(cluster.one(next(victims), KILLED_REGION)["pid"], signal.SIGKILL)
    (OUTPUT / "disks.json").write_text(json.dumps(disks))
    row("soak.kills", len(connections) // KILL_EVERY_MINUTES)
    row("soak.connections.median", statistics.median(connections or [0]))
    for name, sizes in sorted(disks.items()):
        for field, size in (("first", sizes[0]), ("last", sizes[-1]), ("max", max(sizes))):
            row(f"soak.{name}.disk_mb.{field}", size)


def soak(households: Households, homes: int, duration: str) -> None:
    cluster = households.cluster
    command = [PROGRAM, "stress", "--json", "--state", cluster.work / "stress", "--homes", homes,
               "--clients", max(homes // 250, 1), "--churn", max(homes // 50, 1),
               *(f"--source=127.1.0.{host}" for host in range(1, 9)),
               "--stream-rate", "250kB", "--for", duration]
    with (OUTPUT / "soak.json").open("wb") as output:
        run = subprocess.Popen([str(word) for word in command], env=cluster.environment,
                               stdout=output)
    households.runs.append(run)
    watch(households, run)
    report = json.loads((OUTPUT / "soak.json").read_bytes() or sys.exit(run.returncode))
    for field in ("seconds", "homesAttached", "errors", "detachments"):
        row(f"soak.{field}", report[field])
    for outcome, count in report["streams"].items():
        row(f"soak.streams.{outcome}", count)
    for name, operation in report["operations"].items():
        for field in ("count", "p50Ms", "p99Ms"):
            row(f"soak.{name}.{field}", operation[field] or 0)
    for process in [*report["servers"], report["generator"]]:
        name = f"soak.{process['role'] or 'generator'}.{process['region'] or 'all'}"
        for field in ("first", "last", "perHour"):
            row(f"{name}.memory_mb.{field}", process["memoryBytes"][field] / 1e6)
            row(f"{name}.descriptors.{field}", process["descriptors"][field])
        row(f"{name}.percent_of_a_core", process["cpuCores"] * 100)


def run_part(part: str, homes: int, duration: str) -> None:
    if part == "machines":
        subprocess.run([Path(PROGRAM).parent / "bench/stress_bench"], check=True)
    elif part == "idle":
        idle(homes)
    elif part == "overload":
        overload(homes)
    elif part == "traffic":
        traffic(homes)
    else:
        with households_of("eu,us,ap") as households:
            try:
                soak(households, homes, duration)
            finally:
                (OUTPUT / "servers.log").write_text(households.cluster.log())


def main(part: str = "all", homes: str = "", duration: str = "1h") -> None:
    parts = {"all": [*DEFAULT_HOMES], "both": ["idle", "soak"]}.get(part, [part])
    if parts[0] not in DEFAULT_HOMES or (homes and (not homes.isdecimal() or int(homes) < 10)):
        sys.exit(f"usage: stress_bench.sh [all|{'|'.join(DEFAULT_HOMES)} [HOMES [DURATION]]], with "
                 "10 homes or more")
    MEDIA.mkdir(parents=True, exist_ok=True)
    for each in parts:
        run_part(each, int(homes or DEFAULT_HOMES[each]), duration)


if __name__ == "__main__":
    main(*sys.argv[1:4])
