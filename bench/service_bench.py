"""Three directories with many accounts, and three super-peers, under homes on real sockets.

One directory is filled as in accounts_bench.py, and the two others join it. `hearth stress` then
enrols the homes. One in sixteen has an open page, for which a client fetches 10 kB every 15 s. One
in 120 streams all the time, and the others fall dormant.

After a fifth of the run, a directory is killed for five minutes, or for a quarter of a shorter run.
Another one makes a full export meanwhile, and a second export at the end.

A row is `metric  value`. samples.csv has the memory and the replicated writes over time. If a
generator runs late, its clients take healthy servers for silent, so the run says that it is void.
"""

import json
import os
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from typing import Any

from cluster import PROGRAM, resident_bytes, wait_for
from directory.founding_site import FoundedCluster, Node
from stress_bench_idle import cpu_seconds, row

OUTPUT = Path(os.environ["HEARTH_BENCH_OUTPUT"])
REGIONS = ("eu", "us", "ap")
HOMES_PER_GENERATOR = 3600  # Each needs four descriptors until it is dormant.
PAGES_PER_GENERATOR = 200  # The homes and clients of one generator share a thread.
LAG_MAX_MS = 500  # A client's patience with its super-peer.
EXPORT_NICENESS = 10  # As in hearth-export.service.
SAMPLE_EVERY_S = 10
OUTAGE_S = 300
ELECTION_S = 10  # An export is refused while a group has no leader.
TOO_EARLY = (6, 75)  # Exit codes of `member add` before there is contact, or a leader.
PAGE = ("--stream-size", "10kB", "--pause", "15s")
STREAM = ("--stream-size", "8MiB", "--stream-rate", "280kB", "--pause", "0")


def pid_of(node: Node) -> int:
    assert node.process is not None
    return int(node.process.pid)


def is_running(node: Node) -> bool:
    return node.process is not None and node.process.poll() is None


class Service:
    """The servers, founded by hand, and the runs of `hearth stress` against them."""

    def __init__(self) -> None:
        self.site = FoundedCluster()
        self.directories = [self.site.node("directory", f"directory-{r}", r) for r in REGIONS]
        self.super_peers = [self.site.node("super-peer", f"super-peer-{r}", r) for r in REGIONS]
        self.servers: list[Node] = [*self.directories, *self.super_peers]
        self.first: Node = self.directories[0]
        self.loads: dict[str, subprocess.Popen[bytes]] = {}

    def found(self, accounts: int, homes: int) -> None:
        site, root = self.site, self.site.root
        site.environment["HEARTH_SUPER_PEER__MAX_HOMES"] = str(homes)
        site.run("cluster", "init", "bench", "--out", root)
        site.run("cluster", "export-key", root / "exports.key")
        blocks = [node.block() for node in self.servers]
        site.sign(blocks[:1])
        filler = Path(PROGRAM).parent / "bench/accounts_bench"
        megabytes = float(subprocess.check_output([filler, "fill", self.first.data, str(accounts)]))
        row("accounts.rows_mb", megabytes)
        (root / "nodes.toml").write_text("\n".join(blocks))
        site.run("cluster", "sign", root / "nodes.toml", "--root", root / "root-1.key", "--cluster",
                 root / "cluster.toml", "--out", root / "node_list", "--invite-file",
                 root / "invitation")
        for node in self.servers:
            node.take_files()
            node.start()
        self.first.ready()
        for node in self.directories[1:]:
            began = time.monotonic()
            self.add_member(node)
            row(f"accounts.{node.name}.join_s", round(time.monotonic() - began))

    def add_member(self, node: Node) -> None:
        command = [PROGRAM, "cluster", "member", "add", node.id(), "--data", str(self.first.data)]
        while (added := subprocess.run(command, env=self.site.environment, check=False,
                                       stdout=subprocess.DEVNULL)).returncode in TOO_EARLY:
            time.sleep(1)
        added.check_returncode()

    def load(self, name: str, homes: int, clients: int, *flags: str) -> None:
        """Returns when all its homes are attached."""
        command = [PROGRAM, "stress", "--json", "--join", self.site.root / "invitation",
                   "--state", self.site.work / name, "--homes", homes, "--clients", clients,
                   "--churn", 0, "--for", "30d", *flags,
                   *(f"--source=127.1.{len(self.loads)}.{host}" for host in range(1, 9))]
        log = OUTPUT / f"{name}.log"
        with log.open("wb") as errors, (OUTPUT / f"{name}.json").open("wb") as report:
            run = subprocess.Popen([str(word) for word in command], env=self.site.environment,
                                   stdout=report, stderr=errors)
        self.loads[name] = run
        wait_for(name, lambda: "running" in log.read_text() or run.poll() is not None, pause=1)
        assert run.poll() is None, log.read_text()

    def status(self) -> Any:
        shown = subprocess.run([PROGRAM, "cluster", "status", "--json", "--data", self.first.data],
                               env=self.site.environment, capture_output=True, check=False)
        return json.loads(shown.stdout or '{"groups": []}')

    def replicas_at(self, node: Node) -> list[Any]:
        """Those that have answered."""
        return [each for group in self.status()["groups"] for each in group["directories"]
                if each["id"] == node.id() and each["answers"]]

    def export(self, name: str) -> None:
        store, began = self.site.work / "exports", time.monotonic()

        def stored() -> int:
            return sum(file.stat().st_size for file in store.rglob("*") if file.is_file())

        store.mkdir(exist_ok=True)
        before = stored()
        subprocess.run(["nice", f"-n{EXPORT_NICENESS}", PROGRAM, "cluster", "export",
                        "--data", self.first.data, "--to", store,
                        "--cluster", self.first.place / "cluster.toml",
                        "--node-list", self.first.place / "node_list",
                        "--key", self.site.root / "exports.key.pub"],
                       env=self.site.environment, stdout=subprocess.DEVNULL, check=True)
        row(f"export.{name}.seconds", round(time.monotonic() - began, 1))
        row(f"export.{name}.mb", (stored() - before) / 1e6)

    def close(self) -> None:
        for run in self.loads.values():
            run.kill()
            run.wait()
        for node in self.servers:
            if node.log_file.exists():
                (OUTPUT / f"{node.name}.log").write_text(node.log())
        self.site.close()


def outage(service: Service, after_s: float, lasts_s: float) -> None:
    time.sleep(after_s)
    victim = service.directories[-1]
    os.kill(pid_of(victim), signal.SIGKILL)
    with ThreadPoolExecutor() as pool:
        time.sleep(ELECTION_S)
        exported = pool.submit(service.export, "full")
        time.sleep(lasts_s - ELECTION_S)
        targets = wait_for("all groups", lambda: service.replicas_at(service.first), pause=1)
        began, snapshots = time.monotonic(), []
        victim.start()

        def has_caught_up() -> bool:
            replicas = service.replicas_at(victim)
            snapshots.append(sum(each["snapshotChunks"] > 0 for each in replicas))
            return len(replicas) == len(targets) and all(
                own["applied"] >= target["committed"]
                for own, target in zip(replicas, targets, strict=True))

        wait_for("the directory to catch up", has_caught_up, pause=0.5)
        row("outage.seconds", lasts_s)
        row("outage.catch_up_s", round(time.monotonic() - began, 1))
        row("outage.snapshots_at_once", max(snapshots))
        exported.result()


@dataclass
class Sample:
    seconds: float
    entries: int  # Committed, in all groups.
    homes: int  # Attachments at all super-peers.
    memory_mb: list[int]  # Of each server; 0 while it is down.


def sample(service: Service, began: float, groups: int) -> Sample | None:
    replicas = service.replicas_at(service.first)
    if len(replicas) < groups:
        return None
    return Sample(round(time.monotonic() - began), sum(each["committed"] for each in replicas),
                  int(sum(node.metric("hearth_relay_homes") for node in service.super_peers)),
                  [resident_bytes(pid_of(node)) // 10**6 if is_running(node) else 0
                   for node in service.servers])


def hold(service: Service, seconds: float) -> list[Sample]:
    samples: list[Sample] = []
    began, groups = time.monotonic(), len(service.status()["groups"])
    with (OUTPUT / "samples.csv").open("w") as table, ThreadPoolExecutor() as pool:
        print("seconds,entries,attachments", *(node.name for node in service.servers), sep=",",
              file=table)
        fault = pool.submit(outage, service, seconds / 5, min(OUTAGE_S, seconds / 4))
        while time.monotonic() < began + seconds:
            if now := sample(service, began, groups):
                samples.append(now)
                print(now.seconds, now.entries, now.homes, *now.memory_mb, sep=",", file=table,
                      flush=True)
            time.sleep(SAMPLE_EVERY_S)
        fault.result()
    return samples


def report_servers(service: Service, samples: list[Sample]) -> None:
    first, last = samples[0], samples[-1]
    row("run.seconds", last.seconds)
    row("run.attachments.least", min(each.homes for each in samples))
    row("run.attachments.last", last.homes)
    row("writes_per_s.mean", (last.entries - first.entries) / (last.seconds - first.seconds))
    row("writes_per_s.most", max((b.entries - a.entries) / (b.seconds - a.seconds)
                                 for a, b in pairwise(samples)))
    for number, node in enumerate(service.servers):
        for quarter in range(5):
            at = samples[(len(samples) - 1) * quarter // 4]
            row(f"{node.name}.memory_mb.at_{at.seconds}_s", at.memory_mb[number])
        row(f"{node.name}.memory_mb.most", max(each.memory_mb[number] for each in samples))


def report_loads(service: Service) -> None:
    for run in service.loads.values():
        run.send_signal(signal.SIGINT)
    pages_played = pages_failed = 0
    for name, run in service.loads.items():
        run.wait()
        report = json.loads((OUTPUT / f"{name}.json").read_text())
        for field in ("homes", "homesAttached", "errors", "detachments", "enrolRetries",
                      "generatorLagMs"):
            row(f"{name}.{field}", report[field])
        for operation, outcomes in report["operations"].items():
            for code, count in outcomes["errorsByCode"].items():
                row(f"{name}.errors.{operation}.{code}", count)
        if report["generatorLagMs"] > LAG_MAX_MS and report["clients"]:
            print(f"The generator {name} ran up to {report['generatorLagMs']} ms late, so any of "
                  "its failures are void. Give it more processor time.", flush=True)
        if name.startswith("pages"):
            pages_played += report["streams"]["played"]
            pages_failed += report["errors"]
        if report["clients"]:
            row(f"{name}.played", report["streams"]["played"])
            for field in ("p50Ms", "p99Ms"):
                row(f"{name}.first_byte.{field}", report["operations"]["stream"][field])
    row("pages.failed_percent", 100 * pages_failed / (pages_played + pages_failed))


def measure(service: Service, homes: int, minutes: int) -> None:
    pages, streams = max(homes // 16, 1), max(homes // 120, 1)
    dormant, began = homes - pages - streams, time.monotonic()
    for first in range(0, dormant, HOMES_PER_GENERATOR):
        service.load(f"dormant-{len(service.loads)}", min(HOMES_PER_GENERATOR, dormant - first), 0)
    for first in range(0, pages, PAGES_PER_GENERATOR):
        count = min(PAGES_PER_GENERATOR, pages - first)
        service.load(f"pages-{len(service.loads)}", count, count, *PAGE)
    service.load("streams", streams, streams, *STREAM)
    row("run.setup_s", round(time.monotonic() - began))
    pids = {node.name: pid_of(node) for node in service.servers
            if node is not service.directories[-1]}
    pids |= {name: run.pid for name, run in service.loads.items()}
    before = {name: cpu_seconds(pid) for name, pid in pids.items()}
    samples = hold(service, 60 * minutes)
    for name, pid in pids.items():
        row(f"{name}.percent_of_a_core",
            100 * (cpu_seconds(pid) - before[name]) / samples[-1].seconds)
    report_servers(service, samples)
    service.export("second")
    report_loads(service)


def main(accounts: int = 1_000_000, homes: int = 15_000, minutes: int = 120) -> None:
    service = Service()
    try:
        service.found(accounts, homes)
        measure(service, homes, minutes)
    finally:
        service.close()


if __name__ == "__main__":
    main(*map(int, sys.argv[1:4]))
