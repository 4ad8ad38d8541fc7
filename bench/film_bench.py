"""Films as HLS, beside FFmpeg alone.

The film is 1080p H.264 at 24 frames a second and 8 Mbit/s, with a key frame every two seconds and
AC-3 5.1, in Matroska. CPU is that of the home and of all its children while a player fetches one
minute of it through a gateway. One row adds the gateway's own CPU, and another has the same film
with a key frame every ten seconds. The peer is one FFmpeg process that writes the same minute as
HLS with the same encoders and settings.

The first byte after a seek is timed through the gateway, without distance. Before each seek the
player fetches two segments at a viewer's pace. The peer starts FFmpeg at that place.

Other times are taken in Chromium, in Hearth's app, with a round trip of 80 ms as in edge_bench.py.
Tap to picture runs from the click on "Play" to the first frame that is shown. A seek goes to the
middle of a segment that is not loaded, and ends with the first frame from there.
"""

import os
import statistics
import subprocess
import time
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any

import network
from browsers import chromium
from dlna_bench import report
from edge_bench import ROUNDS, add_distance, curl, hearth
from ffmpeg_tools import make, output_of
from machine import eventually, run

HERE = Path(__file__).resolve().parent
PART = os.environ.get("HEARTH_BENCH_PART", "")
FILMS = (("Minute", 60, 2), ("Sparse", 60, 10), ("Long (2020)", 180, 2))  # Seconds: all, a GOP.
SEGMENT_S = 2
SOUND = "-c:a aac -aac_coder fast -b:a 160k -ac 2"
PICTURE = ("-vf yadif=deint=interlaced,scale=1280:720 -c:v libx264 -preset veryfast "
           "-profile:v high -crf 22 -g 120 -bf 0 -maxrate 5529k -bufsize 2764k")


def make_films(work: Path) -> None:
    clips = {gop_s: make(work / f"clip{gop_s}.mp4",
                         [f"testsrc2=s=1920x1080:r=24:d={max(gop_s, 4)},noise=alls=6:allf=t"],
                         f"-preset veryfast -g {24 * gop_s} -sc_threshold 0 -b:v 8M -maxrate 8M "
                         "-bufsize 4M") for gop_s in {gop_s for _, _, gop_s in FILMS}}
    (work / "Media").mkdir()
    for name, seconds, gop_s in FILMS:
        output_of(["ffmpeg", "-v", "error", "-stream_loop", "-1", "-i", clips[gop_s], "-f", "lavfi",
                   "-i", "anoisesrc=c=pink:r=48000:a=0.2", "-t", str(seconds), "-c:v", "copy",
                   "-c:a", "ac3", "-ac", "6", work / f"Media/{name}.mkv"])


def family_cpu_s(pid: int) -> float:
    """User and system time of a process and of the children that it has reaped."""
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


def fetch(cluster: Any, url: str) -> bytes:
    status, _, body = cluster.request(url, timeout=120)
    assert status == 200, body
    return bytes(body)


def segments_of(cluster: Any, url: str) -> list[str]:
    return [urllib.parse.urljoin(url, line) for line in fetch(cluster, url).decode().splitlines()
            if not line.startswith("#")]


def hearth_cpu_s(cluster: Any, url: str, roles: tuple[str, ...]) -> float:
    pids = [cluster.one(role)["pid"] for role in roles]
    before = sum(map(family_cpu_s, pids))
    for segment in segments_of(cluster, url):
        fetch(cluster, segment)
    # FFmpeg's exit ends the last segment, so its time has been added to the home's by now.
    return sum(map(family_cpu_s, pids)) - before


def ffmpeg_cpu_s(work: Path, name: str, picture: str) -> float:
    before = family_cpu_s(os.getpid())
    output_of(["ffmpeg", "-v", "error", "-y", "-i", work / f"Media/{name}.mkv", *picture.split(),
               *SOUND.split(), "-f", "hls", "-hls_time", "6", "-hls_playlist_type", "vod",
               work / "peer.m3u8"])
    return family_cpu_s(os.getpid()) - before


def film_named(cluster: Any, start: str) -> Any:
    return next(item for item in cluster.media_items() if item["fileName"].startswith(start))


def measure_cpu(work: Path) -> None:
    with hearth(work, len(FILMS)) as cluster:
        for part, metric, name, roles in (
                ("remux", "Copied, key frame every 10 s", "Sparse", ("home",)),
                ("remux", "Copied, key frame every 2 s", "Minute", ("home",)),
                ("remux", "The same with the gateway's", "Minute", ("home", "gateway")),
                ("convert", "Converted to 720p", "Minute", ("home",))):
            query, picture = ("", "-c:v copy") if part == "remux" else ("?maxHeight=720", PICTURE)
            url = film_named(cluster, name)["hlsUrl"] + query
            if PART in ("", part):
                report(f"{metric}, CPU s (FFmpeg)",
                       [(hearth_cpu_s(cluster, url, roles), ffmpeg_cpu_s(work, name, picture))
                        for _ in range(ROUNDS)])


def hearth_seek_ms(cluster: Any, segments: list[str], target: int) -> float:
    for segment in segments[:2]:
        fetch(cluster, segment)
        time.sleep(SEGMENT_S)
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    began = time.monotonic()
    with direct.open(segments[target]) as answer:
        assert answer.read(1)
        return (time.monotonic() - began) * 1000


def ffmpeg_seek_ms(film: Path, target: int) -> float:
    began = time.monotonic()
    with subprocess.Popen(["ffmpeg", "-v", "quiet", "-nostdin", "-ss", str(target * SEGMENT_S),
                           "-i", film, "-c:v", "copy", *SOUND.split(), "-f", "mpegts", "-"],
                          stdout=subprocess.PIPE) as peer:
        assert peer.stdout and peer.stdout.read(1)
        peer.kill()
        return (time.monotonic() - began) * 1000


def measure_seek(work: Path) -> None:
    with hearth(work, len(FILMS)) as cluster:
        film = film_named(cluster, "Long")
        segments = segments_of(cluster, film["hlsUrl"])
        report("First byte after a seek, ms (FFmpeg)",
               [(hearth_seek_ms(cluster, segments, target),
                 ffmpeg_seek_ms(work / "Media" / film["fileName"], target))
                for target in range(40, 40 + 5 * ROUNDS, 5)])


def measure_latency(work: Path) -> None:
    with (hearth(work, len(FILMS), "--drills", "--netns") as cluster,
          chromium("gateway", work / "browser", HERE / "film_bench_steps.mjs", cluster.edge["ca"],
                   cluster.edge["address"].split(":")[0]) as browser):
        add_distance(cluster)
        # Parked connections keep the windows that suited the round trip at their start.
        run(*network.enter("home"), "ss", "--kill", "--tcp", "not", "dst", "127.0.0.1")
        eventually(lambda: curl(cluster, cluster.edge["url"]))
        browser("signIn", cluster.invitation())
        page = f"{cluster.edge['url']}/#/item/{film_named(cluster, 'Long')['id']}"
        # Later rounds would continue the film, so the first seek's place is cleared each time.
        position = (f"/api/v1/homes/{cluster.home()['id']}/items/"
                    f"{page.rsplit('/', 1)[1]}/position")
        rounds = [(browser("tapToPicture", page, position), browser("seek", 99 + 10 * number))
                  for number in range(ROUNDS)]
    for metric, times in zip(("Tap to picture, ms", "Seek, ms"), zip(*rounds, strict=True),
                             strict=True):
        print(f"{metric:48}{statistics.median(times):9.2f}{'-':>9}{'-':>7}{len(times):7}")


def measure(work: Path) -> None:
    print(f"{'metric (peer)':48}{'ours':>9}{'peer':>9}{'ratio':>7}{'rounds':>7}", flush=True)
    make_films(work)
    if PART in ("", "remux", "convert"):
        measure_cpu(work)
    if PART in ("", "seek"):
        measure_seek(work)
    if PART in ("", "latency"):
        measure_latency(work)


if __name__ == "__main__":
    network.run_isolated(measure)
