"""The library of a standalone home: scanning beside minidlna, and a very large collection.

CPU time counts from the start of the program to the end of the first scan, and includes all child
processes. The peak memory is that of the home's own process, over the first scan, every view, a
rescan and the restarts. A search is timed over HTTP, the first time that its word is asked for.
A sync is timed in the app, which parses every answer, and must yield every song.
The gap is the longest in a recording of Chromium, over albums of one tone in six formats.
"""

import argparse
import contextlib
import json
import os
import re
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, TypeVar

import library_bench_files as files
import library_bench_sync as sync
import music_playback

Value = TypeVar("Value")
MINIDLNA = "media_dir={0}\ndb_dir={1}\nlog_dir={1}\nnetwork_interface=lo\nport=8300\ninotify=no\n"
VIEWS = "artists albums genres tracks recent recent-albums photos films months playlists".split()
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
                ticks = sum(int(field) for stat in stats for field in stat.split()[11:15])
                return ticks / os.sysconf("SC_CLK_TCK")

    def peak_mib(self) -> float:
        status = Path(f"/proc/{self.process.pid}/status").read_text()
        return int(status.partition("VmHWM:")[2].split()[0]) / 1024


class Home:
    def __init__(self, server: Server) -> None:
        self.server = server
        link = server.wait(lambda: re.search(r"Open (http://[^/]+)\S*=(\S+)\n",
                                             server.log.read_text()))
        self.url, self.token = f"{link[1]}/api/v1/homes", link[2]
        self.login_url = f"{link[1]}/login?token={self.token}"
        self.url += f"/{self.call('')['homes'][0]['id']}/"

    def call(self, path: str, method: str = "GET", body: bytes | None = None) -> Any:
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        request = urllib.request.Request(self.url + path, body, headers, method=method)
        with HTTP.open(request, timeout=60) as answer:
            return json.load(answer)

    def wait_for_scan(self, run: int = 1) -> None:
        def has_ended() -> bool:
            scan = self.call("scan")
            return bool(scan["finished"] >= run and scan["state"] == "idle")

        self.server.wait(has_ended, 3600)

    def expect_files(self, count: int) -> None:
        listed = self.call("views/recent?offset=0&limit=1")["total"]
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
def running_home(work: Path, media: Path) -> Iterator[Home]:
    with Server(work, os.environ["HEARTH_PROGRAM"], "home", "--standalone", "--media", media,
                "--data", work / "data", "--http", "127.0.0.1:0") as server:
        yield Home(server)


def our_scan_s(work: Path, media: Path, count: int) -> float:
    with running_home(work, media) as home:
        home.wait_for_scan()
        used = home.server.cpu_s()
        home.expect_files(count)
        return used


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


def report(metric: str, ours: float, rounds: int, peer: float = 0) -> None:
    beside = f"{peer:9.2f}{ours / peer:7.2f}" if peer else f"{'-':>9}{'-':>7}"
    print(f"{metric:48}{ours:9.2f}{beside}{rounds:7}", flush=True)


def compare_scans(work: Path, albums: int, rounds: int) -> None:
    media, count = files.cached(files.mixed, albums), files.mixed_files(albums)
    results = [[scan(Path(tempfile.mkdtemp(dir=work)), media, count)
                for scan in (our_scan_s, minidlna_scan_s)] for _ in range(rounds)]
    ours, peer = (statistics.median(side) for side in zip(*results, strict=True))
    report(f"scan of {count:,} files, CPU s (minidlna)", ours, rounds, peer)


def measure_large(work: Path, count: int, rounds: int) -> None:
    media = files.cached(files.small_tracks, count)
    copy = media / "Zz/copy.mp3"
    copy.unlink(missing_ok=True)
    peaks, restarts, searches, copies = [], [], [], []
    with running_home(work, media) as home:
        home.wait_for_scan()
        report(f"{count:,} files: first scan, s", time.monotonic() - home.server.began, 1)
        home.expect_files(count)
        for view in VIEWS:
            home.call(f"views/{view}")
        home.wait_for_scan(home.call("rescan", "POST")["run"])
        peaks.append(home.server.peak_mib())
    for _ in range(rounds):
        with running_home(work, media) as home:
            assert home.call("items")["items"]
            restarts.append(time.monotonic() - home.server.began)
            home.wait_for_scan()
            searches.append(home.slowest_search_ms())
            copies.append(home.copy_until_listed_s(copy))
            peaks.append(home.server.peak_mib())
    report(f"{count:,} files: peak memory, MiB", max(peaks), len(peaks))
    report(f"{count:,} files: slowest search, ms", statistics.median(searches), rounds)
    report(f"{count:,} files: restart until serving, s", statistics.median(restarts), rounds)
    report(f"{count:,} files: a copied file is listed, s", statistics.median(copies), rounds)


def peer_listens() -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", sync.PEER_PORT)) == 0


def compare_syncs(work: Path, count: int, rounds: int) -> None:
    shutil.copytree(files.cached(sync.supysonic_database, count), work / "peer")
    sync.configure_peer(work / "peer")
    with running_home(work, files.cached(files.small_tracks, count)) as home, \
            Server(work / "peer", *sync.PEER_COMMAND) as peer:
        home.wait_for_scan()
        peer.wait(peer_listens)
        made = home.call("app-passwords", "POST", b'{"name": "bench"}')
        sides = ((urllib.parse.urlsplit(home.url).port or 0,
                  {"u": made["user"], "p": made["password"]}), (sync.PEER_PORT, sync.PEER_LOGIN))
        for name, way in (("search", sync.by_search), ("albums", sync.by_albums)):
            results = [[sync.sync_s(way, *side, count) for side in sides] for _ in range(rounds)]
            ours, theirs = (statistics.median(side) for side in zip(*results, strict=True))
            report(f"sync of {count:,} songs by {name}, s (Supysonic)", ours, rounds, theirs)


def measure_gap(work: Path) -> None:
    work.mkdir()
    music_playback.make_albums(work / "Media")
    with running_home(work, work / "Media") as home:
        home.wait_for_scan()
        with music_playback.listening(home.login_url, work) as listener:
            report("longest gap between tracks in Chromium, ms",
                   music_playback.longest_gap_ms(listener), 1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--albums", type=int, default=250, help="of the mixed library; 0 skips it")
    parser.add_argument("--files", type=int, default=200_000, help="of the large one; 0 skips it")
    parser.add_argument("--songs", type=int, default=20_000, help="that an app syncs; 0 skips it")
    options = parser.parse_args()
    if options.rounds < 1 or 0 < options.files < 2000:
        parser.error("give at least 1 round and at least 2000 files")
    if subprocess.check_output(["ip", "-oneline", "link", "show", "up"]).count(b"\n") > 1:
        sys.exit("library_bench: minidlna would serve this machine's networks; "
                 "run as root or allow user namespaces")
    print(f"{'metric (peer)':48}{'ours':>9}{'peer':>9}{'ratio':>7}{'rounds':>7}", flush=True)
    with tempfile.TemporaryDirectory() as work:
        if options.albums > 0:
            compare_scans(Path(work), options.albums, options.rounds)
        measure_gap(Path(work) / "gap")
        if options.songs > 0:
            compare_syncs(Path(work) / "sync", options.songs, options.rounds)
        if options.files > 0:
            measure_large(Path(work), options.files, options.rounds)


if __name__ == "__main__":
    main()
