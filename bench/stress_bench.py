"""What homes cost a directory and a super-peer, and whether anything grows.

    machines  A full super-peer and a directory with all attachments, without sockets.
    idle      The memory and CPU time of a dormant home, with a tenth of the homes and with all.
    overload  The useful work of a throttled super-peer, directory and edge beyond saturation, what
              listeners notice meanwhile, and how often a home calls dead servers.
    traffic   An hour of the packets of dormant homes, which includes one refresh of each.
    soak      One long run. One client for every 250 homes browses and plays, and 2 % of the homes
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
from stress_bench_idle import households_of, idle, row, traffic
from stress_bench_overload import overload

OUTPUT = Path(os.environ["HEARTH_BENCH_OUTPUT"])
DEFAULT_HOMES = {"machines": 0, "idle": 19_000, "overload": 800, "traffic": 200, "soak": 5000}


def stress(cluster: Cluster, name: str, *flags: object) -> Any:
    """Runs `hearth stress`, and keeps its report as NAME.json."""
    command = [PROGRAM, "stress", "--json", "--state", cluster.work / "stress", *flags]
    done = subprocess.run([str(word) for word in command], env=cluster.environment,
                          stdout=subprocess.PIPE, check=False)
    if not done.stdout:
        sys.exit(done.returncode)
    (OUTPUT / f"{name}.json").write_bytes(done.stdout)
    return json.loads(done.stdout)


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
        with households_of("eu") as households:
            try:
                soak(households.cluster, homes, duration)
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
