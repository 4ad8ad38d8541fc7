"""A collector's library beside the last release on the same files, and beside the peers.

Times are CPU times of the server and its children, except a seek's wait. A list counts with the
slowest of three requests: the first follows a start, and a play comes before each.
"""

import concurrent.futures
import contextlib
import functools
import http.client
import json
import multiprocessing
import os
import shutil
import statistics
import subprocess
import time
import urllib.parse
from collections.abc import Callable
from pathlib import Path
from typing import Any

import library_bench_collection as collection
import library_bench_files as files
import library_bench_sync as sync
from library_bench_import import import_cpu_s
from library_bench_servers import Home, Server, minidlna_scan_s, running_home

Figures = dict[str, float]
SEARCHED = [f"view={view}&" for view in
            "artists albums series films tracks episodes playlists photos clips".split()] + [""]
# Common, rare, mistyped, absent, two words, one letter, and another script.
WORDS = ["the", files.RARE_WORD, "xylofonist", "nowhere", "blue night", "a", "лоба"]
SUBSONIC_LISTS: dict[str, tuple[str, dict[str, str | int]]] = {
    "getArtists": ("getArtists", {}),
    "getArtists again": ("getArtists", {}),  # Without the first request after a start.
    "getGenres": ("getGenres", {}),
    "20 newest albums": ("getAlbumList2", {"type": "newest", "size": 20}),
    "20 frequent albums": ("getAlbumList2", {"type": "frequent", "size": 20}),
    "20 recent albums": ("getAlbumList2", {"type": "recent", "size": 20}),
    "search3": ("search3", {"query": "night"}),
}
SUPYSONIC_TRACKS_MAX = 10_000  # It scans about 150 files a second.
STOP_SEEKING = multiprocessing.get_context("fork").Event()


def app_search(home: Home, words: str) -> None:
    """The ten requests of the app's search screen."""
    for view in SEARCHED:
        total = home.call(f"search?{view}q={urllib.parse.quote(words)}&limit=100&offset=0")["total"]
        if words == files.RARE_WORD and "tracks" in view:
            assert total == collection.RARE_TITLES, total


def app_of(home: Home, **whose: str) -> sync.App:
    made = home.call("app-passwords", "POST", json.dumps({"name": "bench", **whose}).encode())
    return sync.App(urllib.parse.urlsplit(home.url).port or 0,
                    {"u": made["user"], "p": made["password"]})


def slowest_list_ms(server: Server, app: sync.App, ask: Callable[[], Any]) -> float:
    times = []
    for song in app.call("getRandomSongs", size=3)["randomSongs"]["song"]:
        app.play(song["id"])
        times.append(server.cost_ms(ask))
    return max(times)


def limited_albums_ms(home: Home) -> float:
    """Adding a person who sees three tenths of the tracks, and their first list."""
    seen = [item["id"] for item in home.call("items")["items"]
            if item["title"] == collection.ARCHIVE]
    before = home.server.cpu_s()
    kim = home.call("persons", "POST", json.dumps({"name": "Kim", "folders": seen}).encode())
    with contextlib.closing(app := app_of(home, person="Kim")):
        assert app.call("getAlbumList2", type="alphabeticalByName", size=100)["albumList2"]["album"]
    cost_s = home.server.cpu_s() - before
    home.call(f"persons/{kim['id']}", "DELETE")
    return cost_s * 1000


def subsonic_lists(server: Server, app: sync.App) -> Figures:
    return {f"{name}, ms": slowest_list_ms(server, app,
                                           functools.partial(app.call, method, **parameters))
            for name, (method, parameters) in SUBSONIC_LISTS.items()}


def seek_until_stopped(port: int, path: str) -> float:
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=600)
    longest = 0.0
    while not STOP_SEEKING.wait(0.002):
        began = time.monotonic()
        connection.request("GET", path, headers={"Range": "bytes=1000-1999"})
        answer = connection.getresponse()
        assert (answer.status, len(answer.read())) == (206, 1000), answer.status
        longest = max(longest, time.monotonic() - began)
    return longest * 1000


def longest_seek_ms(app: sync.App, song: str, work: Callable[[], Any]) -> float:
    """Another process seeks, so that parsing an answer does not delay it."""
    path = f"/rest/stream.view?{app.query(id=song, format='raw')}"
    STOP_SEEKING.clear()
    with concurrent.futures.ProcessPoolExecutor(1, multiprocessing.get_context("fork")) as pool:
        seeks = pool.submit(seek_until_stopped, app.connection.port, path)
        try:
            time.sleep(0.2)
            work()
        finally:
            STOP_SEEKING.set()
        return seeks.result()


def slow_questions(home: Home, app: sync.App) -> None:
    for method, parameters in SUBSONIC_LISTS.values():
        app.call(method, **parameters)
    for word in WORDS:
        app_search(home, word)
    for view in ("mix?seed=9&", "tracks?sort=artist&", "recent?", "most-played?", "composers?"):
        home.call(f"views/{view}limit=100")
    # The release stores a play without a date but does not export it, as `check_upgrade` needs.
    marks = [{"title": f"Unknown {number}", "playCount": 1, "playedAt": "2020-09-13T12:00:00Z"}
             for number in range(200)]
    home.call("personal", "POST", json.dumps(
        {"format": "hearth personal data", "version": 1, "marks": marks}).encode())


class Trial:
    """Measures one program. It leaves the files as it found them."""

    def __init__(self, work: Path, media: Path, program: str) -> None:
        self.media = media
        self.figures: Figures = {}
        self.peaks: list[float] = []
        self.start = functools.partial(running_home, work, media, program)

    def scan(self, count: int) -> None:
        with self.start() as home:
            home.wait_for_scan()
            self.figures["first scan, s"] = home.server.cpu_s()
            home.expect_files(count)
            collection.add_history(home)
            home.server.wait_until_quiet()
            self.peaks.append(home.server.peak_mib())

    def restart(self) -> None:
        serving, found, quiet = [], [], []
        for _ in range(3):
            with self.start() as home:
                assert home.call("items")["items"]
                serving.append(home.server.cpu_s())
                app_search(home, "love")
                found.append(home.server.cpu_s())
                home.server.wait_until_quiet()
                quiet.append(home.server.cpu_s())
        self.figures["restart until serving, s"] = statistics.median(serving)
        self.figures["restart until a search is answered, s"] = statistics.median(found)
        self.figures["restart until quiet, s"] = statistics.median(quiet)

    def ask(self) -> None:
        with self.start() as home, contextlib.closing(app := app_of(home)):
            home.wait_for_scan()
            home.server.wait_until_quiet()
            costs = [home.server.cost_ms(functools.partial(app_search, home, words))
                     for words in ["love", *WORDS]]
            self.figures["the app's first search, ms"] = costs[0]
            self.figures["the app's slowest search, ms"] = max(costs)
            self.figures["the app's search for a rare word, ms"] = costs[2]
            self.figures |= subsonic_lists(home.server, app)
            self.figures["getStarred2, ms"] = slowest_list_ms(
                home.server, app, lambda: app.call("getStarred2"))
            seeds = iter(range(1, 4))
            self.figures["a mix, ms"] = slowest_list_ms(
                home.server, app, lambda: home.call(f"views/mix?seed={next(seeds)}&limit=100"))
            self.figures["a limited person's first albums, ms"] = limited_albums_ms(home)
            self.peaks.append(home.server.peak_mib())

    def change(self) -> None:
        with self.start() as home, contextlib.closing(app := app_of(home)):
            home.wait_for_scan()
            played = [(song["id"], Path(song["path"])) for song in home.call("personal")["marks"]]
            staying = [each for each in played if collection.ARCHIVE not in each[1].parts]
            seek_ms = functools.partial(longest_seek_ms, app, staying[0][0])
            self.figures["a seek's wait behind a question, ms"] = seek_ms(
                lambda: slow_questions(home, app))
            self.figures["a seek's wait behind a rescan, ms"] = seek_ms(
                lambda: home.wait_for_scan(home.call("rescan", "POST")["run"]))
            self.change_files(home, staying[1:4])
            archive, moved = self.media / collection.ARCHIVE, self.media / "Moved"
            rename_ms = home.server.disk_cost_ms(lambda: archive.rename(moved))
            self.figures["renaming 3 tenths of the tracks, s"] = rename_ms / 1000
            assert self.has_taken_in(home, moved)
            self.figures["a seek's wait behind that rename, ms"] = seek_ms(
                lambda: self.rename_and_wait(home, moved, archive))
            self.peaks.append(home.server.peak_mib())
        self.figures["peak memory, MiB"] = max(self.peaks)

    def change_files(self, home: Home, songs: list[tuple[str, Path]]) -> None:
        changed, deleted = [], []
        for song, path in songs:
            content = path.read_bytes()
            changed.append(home.server.disk_cost_ms(functools.partial(
                path.write_bytes, content.replace(b"MEDIA=CD", b"MEDIA=LP"))))
            assert "LP" in home.call(f"items/{song}")["tags"]["media"]
            total = home.file_count()
            deleted.append(home.server.disk_cost_ms(path.unlink))
            home.expect_files(total - 1)
            home.server.disk_cost_ms(functools.partial(path.write_bytes, content))
        self.figures["one changed file, ms"] = statistics.median(changed)
        self.figures["one deleted song that was played, ms"] = statistics.median(deleted)

    @staticmethod
    def has_taken_in(home: Home, folder: Path) -> bool:
        titles = {item["title"] for item in home.call("items")["items"]}
        return titles == {folder.name, "Music"} and home.call("scan")["state"] == "idle"

    def rename_and_wait(self, home: Home, old: Path, new: Path) -> None:
        old.rename(new)
        home.server.wait(lambda: self.has_taken_in(home, new), 600)
        time.sleep(2)  # Marks and lists follow the scan.

    def move_in(self, work: Path) -> Figures:
        """What the release cannot do. Each smart playlist reads all tracks."""
        def open_smart_playlists() -> None:
            for rule, order in (({"contains": {"title": "a"}}, "title"),
                                ({"lt": {"playCount": 1}}, "random"),
                                ({"notContains": {"composer": "q"}}, "-rating,artist")):
                made = home.call("playlists", "POST", json.dumps(
                    {"name": order, "rules": {"all": [rule], "sort": order}}).encode())
                assert made["childCount"], made
            app.play(song)
            app.call("getPlaylists")

        with self.start() as home, contextlib.closing(app := app_of(home)):
            home.wait_for_scan()
            tracks, cost_s = import_cpu_s(home, work)
            song = app.call("getRandomSongs", size=1)["randomSongs"]["song"][0]["id"]
            return {f"importing {tracks:,} tracks from iTunes, s": cost_s,
                    "a seek's wait behind smart playlists, ms":
                        longest_seek_ms(app, song, open_smart_playlists)}

    def run(self, count: int) -> Figures:
        self.scan(count)
        self.restart()
        self.ask()
        self.change()
        return self.figures


def ids_and_marks(work: Path, media: Path, program: str) -> dict[str, Any]:
    with running_home(work, media, program) as home:
        home.wait_for_scan()
        personal = home.call("personal")
        kept = ("id", "playCount", "playedAt", "favouriteAt")
        return {**{view: {item["id"]: item["title"] for item in collection.all_of(home, view)}
                   for view in ("tracks", "albums", "artists")},
                "marks": sorted(str([mark.get(name) for name in kept])
                                for mark in personal["marks"]),
                "playlists": {playlist["name"]: [item["id"] for item in playlist["items"]]
                              for playlist in personal["playlists"]}}


def check_upgrade(work: Path, media: Path) -> None:
    """Opens the data folder of the release, once to convert it and once with the saved index."""
    before = ids_and_marks(work, media, os.environ["HEARTH_OLD_PROGRAM"])
    for _ in range(2):
        after = ids_and_marks(work, media, "")
        assert after == before, [name for name in before if after[name] != before[name]]
    print(f"the release's data keeps its {len(before['tracks']):,} tracks, their albums and "
          f"artists, {len(before['marks']):,} marks and {len(before['playlists'])} playlists")


def supysonic_collection(folder: Path, count: int) -> None:
    sync.scan_with_supysonic(folder, files.cached(collection.picard_tracks, count))


def measure_supysonic(work: Path, count: int) -> Figures:
    shutil.copytree(files.cached(supysonic_collection, count), work)
    sync.configure_peer(work)
    with Server(work, *sync.PEER_COMMAND) as peer:
        peer.wait(sync.peer_listens)
        with contextlib.closing(sync.App(sync.PEER_PORT, sync.PEER_LOGIN)) as app:
            figures = subsonic_lists(peer, app)
    return figures


def compare(work: Path, count: int, checks_upgrade: bool) -> None:
    (work / "minidlna").mkdir(parents=True)
    media = work / "media"
    subprocess.run(["cp", "-a", files.cached(collection.picard_tracks, count), media], check=True)
    ours = Trial(work / "ours", media, "").run(count)
    release = Trial(work / "release", media, os.environ["HEARTH_OLD_PROGRAM"]).run(count)
    peers = {"first scan, s": f"{minidlna_scan_s(work / 'minidlna', media, count):.2f} minidlna"}
    if count <= SUPYSONIC_TRACKS_MAX:
        peers |= {name: f"{figure:.2f} Supysonic"
                  for name, figure in measure_supysonic(work / "supysonic", count).items()}
    print(f"\n{f'{count:,} tracks of a collector':44}{'ours':>9}{'release':>9}{'ratio':>7}  peer")
    for name, figure in ours.items():
        beside = f"{release[name]:9.2f}{figure / release[name]:7.2f}"
        print(f"{name:44}{figure:9.2f}{beside}  {peers.get(name, '')}".rstrip(), flush=True)
    for name, figure in Trial(work / "ours", media, "").move_in(work).items():
        print(f"{name:44}{figure:9.2f}", flush=True)
    if checks_upgrade:
        check_upgrade(work / "release", media)
    shutil.rmtree(work)
