"""Servers beyond saturation, on real sockets. A cgroup gives one server 4.4 % of a core, so that
the load generators are not the limit. Its useful work is read from the table of sockets."""

import contextlib
import http.client
import json
import os
import selectors
import signal
import socket
import ssl
import statistics
import subprocess
import time
import urllib.parse
from collections.abc import Iterator
from pathlib import Path

from cluster import MEDIA, EdgeCluster, in_background, wait_for
from stress_bench_idle import Households, households_of, row

QUOTA_US = 4400  # In each 100 ms.
# Homes and browsers give up after this, so a herd of one such time's work saturates a server.
PATIENCE_S = 5
LOADS = (3, 10)


@contextlib.contextmanager
def throttled(pid: int) -> Iterator[None]:
    lines = [line.split(":", 2) for line in Path("/proc/self/cgroup").read_text().splitlines()]
    old = [path for _, controllers, path in lines if "cpu" in controllers.split(",")]
    # Version 2 has no controllers below a group with processes, so there it is the root's child.
    parent = Path(f"/sys/fs/cgroup/cpu{old[0]}" if old else "/sys/fs/cgroup")
    group = parent / f"hearth-bench-{os.getpid()}"
    own = parent if old else Path(f"/sys/fs/cgroup{lines[-1][2]}")
    group.mkdir()
    try:
        (group / ("cpu.cfs_quota_us" if old else "cpu.max")).write_text(str(QUOTA_US))
        (group / "cgroup.procs").write_text(str(pid))
        yield
    finally:
        for member in (group / "cgroup.procs").read_text().split():
            (own / "cgroup.procs").write_text(member)
        group.rmdir()


def child_with(argument: str, parent: int, but: int) -> int | None:
    for child in map(int, Path(f"/proc/{parent}/task/{parent}/children").read_text().split()):
        with contextlib.suppress(OSError):  # It has just ended.
            words = Path(f"/proc/{child}/cmdline").read_text().split("\0")
            if argument in words and child != but:
                return child
    return None


@contextlib.contextmanager
def restarted(households: Households, role: str) -> Iterator[int]:
    """Kills the server, and gives the pid of the one that starts 8 s later."""
    supervisor = households.cluster.process
    assert supervisor
    killed = wait_for(role, lambda: child_with(role, supervisor.pid, 0))
    supervisor.send_signal(signal.SIGSTOP)  # It would start the server again at once.
    os.kill(killed, signal.SIGKILL)
    time.sleep(8)
    supervisor.send_signal(signal.SIGCONT)
    pid = wait_for(role, lambda: child_with(role, supervisor.pid, killed), pause=0.001)
    with throttled(pid):
        yield pid


def callers(port: str) -> set[str]:
    listed = subprocess.check_output(["ss", "-Htn", "state", "established", "src", "127.1.0.0/16",
                                      "dport", port], text=True)
    return {line.split()[2] for line in listed.splitlines()}


def arrivals(port: str, homes: int, seconds: float) -> list[float]:
    """When the sessions began that outlive a caller's patience. It ends when all homes have one."""
    began = time.monotonic()
    since: dict[str, float] = {}
    while True:
        time.sleep(0.25)
        now = time.monotonic() - began
        since = {caller: since.get(caller, now) for caller in callers(port)}
        lasting = sorted(each for each in since.values() if now - each > PATIENCE_S + 0.5)
        if len(lasting) >= homes or now > seconds + PATIENCE_S:
            return lasting


def rate_of(times: list[float]) -> float:
    """It leaves out the first and the last tenth, in which the server starts or has too little."""
    middle = times[len(times) // 10:len(times) * 9 // 10]
    return (len(middle) - 1) / (middle[-1] - middle[0]) if len(set(middle)) > 1 else 0


def thread_seconds(pid: int) -> list[float]:
    threads = Path(f"/proc/{pid}/task").glob("*/schedstat")
    return [int(thread.read_text().split()[0]) / 1e9 for thread in threads]


def drop_to(households: Households, sizes: list[int], homes: int) -> None:
    while sum(sizes) > homes:
        households.runs[len(sizes) - 1].kill()
        sizes.pop()


def listen_during_herd(households: Households, port: str) -> None:
    """The herd stands still until three other homes are back, whose clients then connect anew."""
    for run in households.runs:
        run.send_signal(signal.SIGSTOP)
    herd = list(households.runs)
    with restarted(households, "super-peer"):
        listeners = households.start(3, "--clients", 3, "--pause", "0s", "--stream-size", "16kB",
                                     "--for", "20s", churn=1)
        for run in herd:
            run.send_signal(signal.SIGCONT)
        time.sleep(5)
        check = households.cluster.run("cluster", "check")
        report = json.loads(listeners.communicate()[0])
        row("overload.listeners.homes_back_meanwhile", len(callers(port)))
    operations = report["operations"]
    row("overload.cluster_check_names_it", b"is overloaded" in check.stdout)
    row("overload.listeners.sessions", operations["session"]["count"])
    row("overload.listeners.errors", report["errors"])
    row("overload.listeners.until_played_ms_max",
        sum(operations[name]["maxMs"] or 0 for name in ("session", "search", "stream")))


def herds(role: str, homes: int) -> None:
    """Herds of 10, 5 and 3 times the one that saturates, and that one. `homes` is the second."""
    with households_of("eu", 3 * homes) as households:
        cluster = households.cluster
        port = cluster.one(role, "eu")["listen"][0].rsplit(":", 1)[1]
        unit = homes // 5
        sizes = [unit, 2 * unit, 2 * unit, 5 * unit]
        for size in sizes:
            households.start(size)
        if role == "directory":  # Homes without a super-peer stay awake, and call directories.
            os.kill(cluster.one("super-peer", "eu")["pid"], signal.SIGSTOP)
        else:
            households.wait_for_at_most(households.homes)
        rates = {}
        for load in (10, 5, 3, 1):
            drop_to(households, sizes, load * unit)
            with restarted(households, role) as pid:
                times = arrivals(port, load * unit, 30 if load == 10 else 60)
                spent = thread_seconds(pid)
            rates[load] = rate_of(times)
            row(f"overload.{role}.{load * unit}_homes.handshakes_per_s", rates[load])
            if load == 5:
                row(f"overload.{role}.{homes}_homes.back", len(times))
                row(f"overload.{role}.{homes}_homes.seconds", max(times, default=0))
                row(f"overload.{role}.busiest_thread_share", max(spent) / sum(spent))
            if load == 5 and role == "super-peer":
                listen_during_herd(households, port)
        best = max(rates.values())
        row(f"overload.{role}.cpu_us_per_home", round(10 * QUOTA_US / best))
        for load in LOADS:
            row(f"overload.{role}.share_of_best_at_{load}_times", rates[load] / best)


def client_hello(host: str) -> bytes:
    sent = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        ssl.create_default_context().wrap_bio(ssl.MemoryBIO(), sent,
                                              server_hostname=host).do_handshake()
    return sent.read()


def greet(address: tuple[str, int], hello: bytes, per_second: float, seconds: float,
          patience_s: float = PATIENCE_S) -> float:
    """Offers ClientHellos at that rate, and returns the rate of those that the home answers in
    time, without the first third."""
    selector, began, calls, answers = selectors.DefaultSelector(), time.monotonic(), 0, 0
    swept = 0.0
    while (now := time.monotonic() - began) < seconds:
        while calls < now * per_second:
            calls += 1
            browser = socket.socket()
            browser.setblocking(False)
            browser.bind((f"127.2.{calls // 250 % 250}.{calls % 250 + 1}", 0))
            browser.connect_ex(address)
            selector.register(browser, selectors.EVENT_WRITE, now)
        for key, events in selector.select(0.005):
            with contextlib.suppress(OSError):
                if events & selectors.EVENT_WRITE:
                    os.write(key.fd, hello)
                    selector.modify(key.fileobj, selectors.EVENT_READ, key.data)
                    continue
                is_handshake = os.read(key.fd, 1) == b"\x16"
                answers += is_handshake and now > seconds / 3 and now - key.data < patience_s
            selector.unregister(key.fileobj)  # That closes it.
        if now > swept + 1:
            swept = now
            for key in list(selector.get_map().values()):
                if now - key.data > patience_s:
                    selector.unregister(key.fileobj)
    selector.close()
    return answers / (seconds * 2 / 3)


def failed_health_checks(address: tuple[str, int], host: str, seconds: float) -> int:
    """As gdnsd asks: every 2 s, with 1 s of patience."""
    failures = 0
    for _ in range(int(seconds // 2)):
        began = time.monotonic()
        connection = http.client.HTTPConnection(*address, timeout=1)
        try:
            connection.request("GET", "/healthz", headers={"Host": host})
            failures += connection.getresponse().status != 200
        except (OSError, http.client.HTTPException):
            failures += 1
        connection.close()
        time.sleep(max(began + 2 - time.monotonic(), 0))
    return failures


def refusal_us(address: tuple[str, int], pid: int, calls: int = 800) -> float:
    """The edge's time for each of a backlog of hellos that it refuses for their name."""
    hello = client_hello("nobody.invalid")
    with contextlib.ExitStack() as stack:
        os.kill(pid, signal.SIGSTOP)
        stack.callback(os.kill, pid, signal.SIGCONT)
        browsers = [stack.enter_context(socket.create_connection(
            address, PATIENCE_S, (f"127.2.0.{call % 250 + 1}", 0))) for call in range(calls)]
        for browser in browsers:
            browser.sendall(hello)
        before = sum(thread_seconds(pid))
        os.kill(pid, signal.SIGCONT)
        assert all(browser.recv(1) == b"\x15" for browser in reversed(browsers))
        after = sum(thread_seconds(pid))
    return (after - before) / calls * 1e6


def shares_in_time(address: tuple[str, int], hello: bytes, about_best: float) -> None:
    """The drill `edge-overload` has this deadline, and about these loads."""
    def served(per_second: float, seconds: float) -> float:
        time.sleep(12)  # The edge forgets the load before.
        return greet(address, hello, per_second, seconds, patience_s=1.5)

    best = max(statistics.median(served(factor * about_best, 15) for _ in range(3))
               for factor in (0.8, 0.9, 1, 1.2))
    row("overload.edge.best_in_time_per_s", best)
    for load in (3, 3.3) * 3:
        row(f"overload.edge.share_in_time_at_{load}_times", served(load * best, 30) / (load * best))


def edge() -> None:
    """Browsers come at a fixed rate, and ignore refusals. The rate doubles until it saturates."""
    with contextlib.closing(EdgeCluster([MEDIA])) as cluster:
        cluster.start()
        host, port = cluster.edge["address"].rsplit(":", 1)
        address, name = (host, int(port)), urllib.parse.urlsplit(cluster.edge["url"]).hostname or ""
        hello, offered, best = client_hello(name), 20, 0.0
        assert cluster.process
        pid = child_with("edge", cluster.process.pid, 0)
        assert pid
        row("overload.edge.cpu_us_per_refusal",
            statistics.median(refusal_us(address, pid) for _ in range(100)))
        with throttled(pid):
            while best > 0.9 * offered / 2 or best == 0:
                best = max(best, greet(address, hello, offered, 6))
                offered *= 2
            row("overload.edge.best_per_s", best)
            for load in LOADS:
                checks = in_background(lambda: failed_health_checks(
                    address, name.split(".", 1)[1], 60))
                row(f"overload.edge.share_of_best_at_{load}_times",
                    greet(address, hello, load * best, 60) / best)
                row(f"overload.edge.failed_dns_checks_of_30_at_{load}_times", checks())
            shares_in_time(address, hello, best)


def calls_made() -> int:
    listed = json.loads(subprocess.check_output(["nft", "-j", "list", "counters"]))
    return int(listed["nftables"][-1]["counter"]["packets"])


def dead_servers(homes: int = 20, seconds: int = 30) -> None:
    with households_of(",".join(f"r{number}" for number in range(12))) as households:
        households.start(homes)
        assert households.cluster.process
        households.cluster.process.send_signal(signal.SIGSTOP)
        for process in households.cluster.ready["processes"]:
            if process["role"] == "super-peer":
                os.kill(process["pid"], signal.SIGKILL)
        time.sleep(15)
        subprocess.run(["nft", "-f", "-"], check=True, text=True, input="""
            table ip calls {
                counter syns {}
                chain sent {
                    type filter hook output priority 0
                    ip saddr 127.1.0.0/16 tcp flags syn counter name syns
                }
            }
            """)
        time.sleep(seconds)
        row("overload.calls_per_s_of_a_home_to_12_dead_super_peers", calls_made() / homes / seconds)


def overload(homes: int) -> None:
    herds("super-peer", homes)
    herds("directory", homes)
    edge()
    dead_servers()
