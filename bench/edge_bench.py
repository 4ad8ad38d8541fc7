"""HTTPS through the edge, beside nginx with TLS and HTTP/2 behind haproxy passthrough.

CPU is measured on loopback, while curl downloads a film over HTTP/2 with AES-128-GCM. The
super-peer is a second hop that the peer does not have, so its row stands beside haproxy too.

Times are measured in Chromium on the emulated network, with a round trip of 80 ms in two halves:

    browser --- 40 ms --- edge and super-peers, or haproxy --- 40 ms --- home, or nginx

A warm connection has just loaded the page. A cold one is closed before the clock starts. Tap to
sound runs from the click on "Play" to the event `playing`: in Hearth's app on an album's page, and
for the peer on a bare page with one audio element. The covers are in the home's cache but not in
the browser's, and nginx serves the same bytes.

The part `away` plays an album of ten tracks of four minutes. Next is tapped once the songs ahead
have arrived, and the peer's page then asks nginx for another file. For the tunnel, the kernel drops
all packets after a minute, and the player skips through what it has until it falls silent.
edge_bench_kept.py has the rest of that part.
"""

import contextlib
import ctypes
import functools
import json
import os
import shutil
import statistics
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import network
from browsers import chromium, started
from cluster import EdgeCluster, padded_film
from dlna_bench import report
from edge_bench_kept import measure_bytes, measure_kept
from ffmpeg_tools import make
from library.catalogue.media_bytes import id3v2
from machine import eventually, run
from screen_bench import measure_screen, measure_tunnel
from two_lans import on_host

HERE = Path(__file__).resolve().parent
ROUNDS = int(os.environ.get("HEARTH_BENCH_ROUNDS", "5"))
ROUND_TRIP_MS = 80
FILM_MIB, DOWNLOADS = 256, 4
ALBUMS = 60
LONG_TRACKS, LONG_TRACK_S, CUT_AT_S = 10, 240, 60
PEER_PORT = 8443
PEER_PAGE = """<!doctype html><meta name=viewport content="width=device-width">
<link rel=icon href=data:,><main><audio></audio><button onclick="
const audio = document.querySelector('audio'); audio.src = '/1/track.mp3'; audio.play()
">Play</button><button onclick="
const audio = document.querySelector('audio'); audio.src = '/1/next.mp3?' + Date.now(); audio.play()
">Next</button></main>"""
Steps = Callable[..., Any]


def cpu_s(pid: int) -> float:
    clock = ctypes.c_int()
    assert ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) == 0
    return time.clock_gettime(clock.value)


@contextlib.contextmanager
def hearth(work: Path, files: int, *options: str) -> Iterator[Any]:
    """A cluster whose processes' networks can be entered by their role's name."""
    with contextlib.closing(EdgeCluster([work / "Media"], options=options)) as cluster:
        cluster.start().scanned(files)
        run("mount", "--mkdir", "-t", "tmpfs", "tmpfs", "/run/netns")
        for role in ("edge", "home", "gateway"):
            run("ip", "netns", "attach", role, cluster.one(role)["pid"])
            Path(f"/run/netns/{role}.uts").touch()
            run("unshare", f"--uts=/run/netns/{role}.uts", "true")
        yield cluster


def curl(cluster: Any, url: str, *options: str | Path) -> str:
    edge = cluster.edge["address"].split(":")[0]
    return str(run("curl", "-sSf", "--noproxy", "*", "--cacert", cluster.edge["ca"], "--connect-to",
                   f"::{edge}:", "--tls13-ciphers", "TLS_AES_128_GCM_SHA256", *options, url))


@contextlib.contextmanager
def peer(cluster: Any, folder: Path) -> Iterator[tuple[str, int, int]]:
    """Runs haproxy beside the edge and nginx beside the home. Yields their URL and their pids."""
    folder.mkdir()
    shutil.copy(HERE / "edge_nginx.conf", folder)
    shutil.copy(cluster.data / "home/https/certificate.pem", folder)
    (folder / "page.html").write_text(PEER_PAGE)
    home = cluster.one("home")["admin"].split(":")[0]
    url = f"https://{urlsplit(cluster.edge['url']).hostname}:{PEER_PORT}"
    with on_host("edge"), contextlib.suppress(OSError):  # The edge chooses BBR where it exists.
        Path("/proc/sys/net/ipv4/tcp_congestion_control").write_text("bbr")
    with (started("home", folder, "nginx", "-p", folder, "-c", "edge_nginx.conf", "-e",
                  "stderr") as nginx,
          started("edge", folder, "env", f"HOME_ADDRESS={home}", "haproxy", "-db", "-f",
                  HERE / "edge_haproxy.cfg") as haproxy):
        eventually(lambda: curl(cluster, f"{url}/peer/page.html"))
        yield url, haproxy.pid, nginx.pid


def download_film(cluster: Any, cookie: str, size: int, url: str) -> int:
    got = curl(cluster, url, "-b", cookie, "-o", "/dev/null", "-w",
               "%{http_version} %{size_download}")
    assert got == f"2 {size}", got
    return size


def cpu_ms_per_gb(download: Callable[[str], int], url: str, *groups: list[int]) -> list[float]:
    """For each group of processes, their CPU time for downloads of `url`."""
    before = [sum(map(cpu_s, group)) for group in groups]
    size = sum(download(url) for _ in range(DOWNLOADS))
    return [(sum(map(cpu_s, group)) - began) * 1e12 / size
            for group, began in zip(groups, before, strict=True)]


def accounted_s(pid: int) -> float:
    """User and system time from /proc, as a second opinion on `cpu_s`."""
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def measure_cpu(work: Path) -> None:
    (work / "Media").mkdir(parents=True)
    size = padded_film(work / "Media/Big.mp4", FILM_MIB).stat().st_size
    with hearth(work, 1) as cluster, peer(cluster, work / "peer") as (url, haproxy, nginx):
        item = f"/api/v1/homes/{cluster.home()['id']}/items/{cluster.media_items()[0]['id']}"
        login = cluster.sign_in()
        film = json.loads(cluster.https(item, login)[2])["mediaUrl"]
        download = functools.partial(download_film, cluster, login["Cookie"], size)
        pids = [[each["pid"] for each in cluster.ready["processes"] if each["role"] == role]
                for role in ("edge", "home", "super-peer")]
        rounds = [(cpu_ms_per_gb(download, film, *pids),
                   cpu_ms_per_gb(download, f"{url}/Big.mp4", [haproxy], [nginx]))
                  for _ in range(ROUNDS)]
        for pid in (nginx, *pids[1]):
            assert abs(cpu_s(pid) - accounted_s(pid)) < 0.05 + cpu_s(pid) / 20
        copied = int(Path(f"/proc/{haproxy}/io").read_text().split()[1])
        print(f"edge_bench: haproxy's read calls took {copied} bytes", file=sys.stderr)
    for metric, ours, theirs in (("Edge, CPU ms per GB (haproxy)", 0, 0),
                                 ("Home, CPU ms per GB (nginx)", 1, 1),
                                 ("Super-peer, CPU ms per GB (haproxy)", 2, 0)):
        report(metric, [(one[ours], other[theirs]) for one, other in rounds])


def make_albums(media: Path) -> None:
    """Albums of one track of 60 s at 256 kbit/s, each with a cover of its own."""
    sound = make(media.parent / "sound.mp3", ["anoisesrc=d=60:c=pink:r=44100"],
                 "-ac 2 -b:a 256k -id3v2_version 0").read_bytes()
    make(media.parent / "%d.jpg", ["testsrc2=s=600x600,noise=alls=25:allf=t"],
         f"-frames {ALBUMS} -q:v 4")
    for number in range(1, ALBUMS + 1):
        (media / str(number)).mkdir(parents=True)
        (media.parent / f"{number}.jpg").rename(media / f"{number}/cover.jpg")
        tags = id3v2((b"TALB", b"\0Album %d" % number), (b"TPE1", b"\0Ann"))
        (media / f"{number}/track.mp3").write_bytes(tags + sound)


def add_distance(cluster: Any) -> None:
    """The browser is on the gateway's host."""
    processes = cluster.order({"order": "status"})["processes"]
    servers = [each["name"] for each in processes
               if each["role"] in ("directory", "super-peer", "edge")]
    answer = cluster.order({"order": "disturb", "name": "distance", "from": ["home", "gateway"],
                            "to": servers, "delay_ms": ROUND_TRIP_MS // 4, "one_way": False,
                            "for_ms": 3_600_000}, "network.sock")
    assert "error" not in answer, answer
    # A relay sizes a connection's window by its first round trip, so the home must dial anew.
    run(*network.enter("home"), "ss", "--kill", "--tcp", "not", "dst", "127.0.0.1")
    eventually(lambda: curl(cluster, cluster.edge["url"]))


def check_known_case(browser: Steps, url: str) -> None:
    """One small image from nginx takes one round trip if warm, and three if cold: TCP, TLS, GET."""
    for is_cold, trips in ((False, 1), (True, 3)):
        took = min(browser("loadImages", f"{url}/peer/page.html", is_cold, ["/peer/dot.jpg"])
                   for _ in range(3))
        print(f"edge_bench: {trips} x {ROUND_TRIP_MS} ms are measured as {took:.0f} ms",
              file=sys.stderr)
        assert took >= trips * ROUND_TRIP_MS, "the delay or the cold start does not work"


def bytes_sent(cluster: Any, url: str) -> int:
    """The body of `url` as it travels to a browser."""
    size = int(curl(cluster, url, "-H", "Accept-Encoding: gzip, deflate, br, zstd", "-o",
                    "/dev/null", "-w", "%{size_download}"))
    print(f"edge_bench: the first load has {urlsplit(url).path}, {size} bytes", file=sys.stderr)
    return size


def measure_latency(work: Path) -> None:
    make_albums(work / "Media")
    with (hearth(work, ALBUMS, "--drills", "--netns") as cluster,
          peer(cluster, work / "peer") as (url, _, _),
          chromium("gateway", work / "browser", HERE / "edge_bench_steps.mjs", cluster.edge["ca"],
                   cluster.edge["address"].split(":")[0]) as browser):
        home, page = cluster.edge["url"], f"{url}/peer/page.html"
        first_load = sum(bytes_sent(cluster, file)
                         for file in browser("firstLoad", cluster.invitation()))
        albums = browser("listAlbums", cluster.home()["id"])
        assert len(albums) == ALBUMS, albums
        covers = [album["thumbnailUrl"] for album in albums]
        paths = [f"/peer/{number}.jpg" for number in range(ALBUMS)]
        copies = [work / path.lstrip("/") for path in paths]
        cookie = browser("cookie")
        for cover, copy in zip(covers, copies, strict=True):
            curl(cluster, cover, "-b", cookie, "-o", copy)
        size = statistics.mean(copy.stat().st_size for copy in copies)
        print(f"edge_bench: a cover has {size:.0f} bytes", file=sys.stderr)
        make(work / "peer/dot.jpg", ["color=s=16x16"], "-frames 1")
        add_distance(cluster)
        check_known_case(browser, url)
        for state, is_cold in (("warm", False), ("cold", True)):
            report(f"Tap to sound, {state}, ms",
                   [(browser("tapToSound", f"{home}/#/item/{albums.pop()['id']}", is_cold),
                     browser("tapToSound", page, is_cold)) for _ in range(ROUNDS)])
            report(f"Grid of {ALBUMS} cached covers, {state}, ms",
                   [(browser("loadImages", f"{home}/#/settings", is_cold, covers),
                     browser("loadImages", page, is_cold, paths)) for _ in range(ROUNDS)])
    print(f"{'First load, compressed kB':48}{first_load / 1000:9.2f}{'-':>9}{'-':>7}{1:7}")


@contextlib.contextmanager
def tunnel() -> Iterator[None]:
    nft = (*network.enter("gateway"), "nft")
    run(*nft, "table inet tunnel { chain c { type filter hook input priority 0; policy drop; }; }")
    yield
    run(*nft, "delete table inet tunnel")


def measure_away(work: Path) -> None:
    sound = make(work / "sound.mp3", [f"anoisesrc=d={LONG_TRACK_S}:c=pink:r=44100"],
                 "-ac 2 -b:a 256k -id3v2_version 0").read_bytes()
    (work / "Media/1").mkdir(parents=True)
    for number, name in enumerate(["track", "next", *range(LONG_TRACKS - 2)], 1):
        tags = id3v2((b"TALB", b"\0Long"), (b"TPE1", b"\0Ann"), (b"TRCK", b"\0%d" % number))
        (work / f"Media/1/{name}.mp3").write_bytes(tags + sound)
    with (hearth(work, LONG_TRACKS, "--drills", "--netns") as cluster,
          peer(cluster, work / "peer") as (url, _, _),
          chromium("gateway", work / "browser", HERE / "edge_bench_steps.mjs", cluster.edge["ca"],
                   cluster.edge["address"].split(":")[0]) as browser):
        home, page = cluster.edge["url"], f"{url}/peer/page.html"
        albums = cluster.request(f"/api/v1/homes/{cluster.home()['id']}/views/albums")[2]
        album = f"{home}/#/item/{json.loads(albums)['items'][0]['id']}"
        browser("signIn", cluster.invitation())
        add_distance(cluster)
        report("Opening again to the start screen, cold, ms",
               [(browser("reopen", home, ".shelf"), browser("reopen", page, "button"))
                for _ in range(ROUNDS)])
        report("Next to sound, fetched ahead, ms",
               [(browser("nextToSound", album), browser("nextToSound", page))
                for _ in range(ROUNDS)])
        lasted = []
        for where in (album, page):
            browser("playUntil", where, CUT_AT_S)
            with tunnel():
                lasted.append(browser("secondsLeft") / 60)
        report("Music after a cut at one minute, minutes", [(lasted[0], lasted[1])])


def measure_screens(work: Path) -> None:
    make_albums(work / "Media")
    film = padded_film(work / "Media/Big.mp4", FILM_MIB)
    run("mount", "--bind", shutil.copy("/etc/hosts", work), "/etc/hosts")
    with hearth(work, ALBUMS + 1, "--drills", "--netns") as cluster:
        add_distance(cluster)
        with chromium("gateway", work / "browser", HERE / "edge_bench_steps.mjs",
                      cluster.edge["ca"], cluster.edge["address"].split(":")[0]) as browser:
            measure_screen(cluster, browser, ROUNDS)
        measure_tunnel(cluster, film, work / "hosts", ROUNDS)


def measure(work: Path) -> None:
    print(f"{'metric (peer)':48}{'ours':>9}{'peer':>9}{'ratio':>7}{'rounds':>7}", flush=True)
    for name, part in (("cpu", measure_cpu), ("latency", measure_latency),
                       ("away", measure_away), ("away", measure_kept),
                       ("bytes", measure_bytes), ("screen", measure_screens)):
        if os.environ.get("HEARTH_BENCH_PART", "") in ("", name):
            part(work / part.__name__)


if __name__ == "__main__":
    network.run_isolated(measure)
