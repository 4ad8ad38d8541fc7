"""Starts the servers of the library benchmark, asks them, and reads what they have used."""

import contextlib
import json
import os
import re
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, TypeVar

import library_bench_files as files

Value = TypeVar("Value")
MINIDLNA = "media_dir={0}\ndb_dir={1}\nlog_dir={1}\nnetwork_interface=lo\nport=8300\ninotify=no\n"
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def process_tree(pid: int) -> list[int]:
    tree = [pid]
    for each in tree:
        for children in Path(f"/proc/{each}/task").glob("*/children"):
            with contextlib.suppress(OSError):
                tree.extend(map(int, children.read_text().split()))
    return tree


class Server(contextlib.ExitStack):
    def __init__(self, work: Path, *command: str | Path) -> None:
        super().__init__()
        self.log = work / "output"
        self.began = time.monotonic()
        with self.log.open("wb") as log:
            self.process = self.enter_context(subprocess.Popen(
                command, stdout=log, stderr=log,
                env={"PATH": os.environ["PATH"], "HOME": str(work), "XDG_RUNTIME_DIR": str(work)}))
        self.callback(self.process.terminate)

    def wait(self, condition: Callable[[], Value | None], patience_s: int = 60) -> Value:
        end = time.monotonic() + patience_s
        while not (value := condition()):
            if self.process.poll() is not None or time.monotonic() > end:
                sys.exit(f"library_bench: the server failed:\n{self.log.read_text()[-2000:]}")
            time.sleep(0.01 if patience_s <= 60 else 0.2)
        return value

    def cpu_s(self) -> float:
        """A child that has ended counts in its parent, so a tree that changed is read again."""
        while True:
            tree = process_tree(self.process.pid)
            with contextlib.suppress(OSError):
                stats = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2] for pid in tree]
                ticks = sum(int(field) for stat in stats for field in stat.split()[13:15])
                # The clock of clock_getcpuclockid(3) is finer than ticks.
                own = sum(time.clock_gettime(~pid << 3 | 2) for pid in tree)
                return own + ticks / os.sysconf("SC_CLK_TCK")

    def wait_until_quiet(self, pause_s: float = 1) -> None:
        before = -1.0
        while (used := self.cpu_s()) - before > 0.003:
            before = used
            time.sleep(pause_s)

    def cost_ms(self, work: Callable[[], object]) -> float:
        before = self.cpu_s()
        work()
        return (self.cpu_s() - before) * 1000

    def disk_cost_ms(self, change: Callable[[], object]) -> float:
        """The cost of all that follows from a change of the files. Asking would add to it."""
        def follow() -> None:
            change()
            time.sleep(0.7)  # The home waits for the change to settle.
            self.wait_until_quiet(0.5)

        self.wait_until_quiet(0.3)
        return self.cost_ms(follow)

    def peak_mib(self) -> float:
        status = Path(f"/proc/{self.process.pid}/status").read_text()
        return int(status.partition("VmHWM:")[2].split()[0]) / 1024


class Home:
    def __init__(self, server: Server) -> None:
        self.server = server
        server.wait(lambda: "The home is up" in server.log.read_text())
        api = json.loads((server.log.parent / "data/api").read_text())
        self.url, self.token = f"{api['gateway']}/api/v1/homes", api["token"]
        self.login_url = f"{api['gateway']}/login?token={self.token}"
        self.url += f"/{self.call('')['homes'][0]['id']}/"

    def call(self, path: str, method: str = "GET", body: bytes | None = None) -> Any:
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        request = urllib.request.Request(self.url + path, body, headers, method=method)
        with HTTP.open(request, timeout=600) as answer:
            return None if answer.status == 204 else json.load(answer)

    def wait_for_scan(self, run: int = 1) -> None:
        def has_ended() -> bool:
            scan = self.call("scan")
            return bool(scan["finished"] >= run and scan["state"] == "idle")

        self.server.wait(has_ended, 3600)

    def file_count(self) -> int:
        return int(self.call("views/recent?offset=0&limit=1")["total"])

    def expect_files(self, count: int) -> None:
        listed = self.file_count()
        assert listed == count, f"{listed} of {count} files are listed"

    def slowest_search_ms(self) -> float:
        times = []
        for word, hits in (("the", 100), ("love", 100), (files.RARE_WORD, 1), ("nowhere", 0)):
            began = time.monotonic()
            page = self.call(f"search?q={word}&limit=100")
            times.append((time.monotonic() - began) * 1000)
            assert len(page["items"]) == hits, word
        return max(times)

    def copy_until_listed_s(self, copy: Path) -> float:
        def listed() -> bool:
            return bool(self.call("search?q=newcomer")["items"])

        self.server.wait(lambda: not listed())
        try:
            began = time.monotonic()
            copy.write_bytes(files.id3({"title": "Newcomer"}) + files.SILENT_MP3)
            self.server.wait(listed)
            return time.monotonic() - began
        finally:
            copy.unlink()


@contextlib.contextmanager
def running_home(work: Path, media: Path, program: str = "") -> Iterator[Home]:
    work.mkdir(parents=True, exist_ok=True)
    with Server(work, program or os.environ["HEARTH_PROGRAM"], "home", "--standalone",
                "--media", media, "--data", work / "data", "--http", "127.0.0.1:0") as server:
        yield Home(server)


def minidlna_scan_s(work: Path, media: Path, count: int) -> float:
    (work / "conf").write_text(MINIDLNA.format(media, work))
    log = work / "minidlna.log"
    log.touch()
    with Server(work, "minidlnad", "-S", "-f", work / "conf", "-P", work / "pid") as peer:
        done = peer.wait(lambda: re.search(r"finished \((\d+) files", log.read_text()), 600)
        assert int(done[1]) >= count, done[0]
        peer.wait(lambda: len(process_tree(peer.process.pid)) == 1)
        used = peer.cpu_s()
    return used
