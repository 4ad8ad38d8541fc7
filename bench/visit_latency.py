"""The time from `hearth play` until gmediarender puts out sound, on a visit with a round trip of
80 ms between gateway and home. It needs root.

    dlna.sound_original_s      a FLAC track that the renderer plays as it is
    dlna.sound_transcoded_s    the same for a renderer without FLAC

Each figure is the slowest of the runs, and the first run includes discovering the renderer. Every
run plays another track. A row is `metric  ours  peer  ratio  runs`; there is no peer.
"""

import contextlib
import json
import shutil
import sys
import time
import timeit
from pathlib import Path
from typing import Any

import network
from cluster import Cluster, in_background, wait_for
from ffmpeg_tools import make
from machine import run
from players import erase, gmediarender

ROUND_TRIP_MS = 80
RUNS = 5
RENDERER_FLAGS: dict[str, list[str]] = {
    "original": [], "transcoded": ["--mime-filter=audio,-audio/*,-audio/x-flac,-audio/flac"]}


def hearth(cluster: Cluster, *arguments: str) -> Any:
    ended = cluster.run(*arguments, "--json")
    if ended.returncode != 0:
        sys.exit(ended.stderr.decode())
    return json.loads(ended.stdout)


def connect_lan(cluster: Cluster) -> None:
    run("mount", "--mkdir", "-t", "tmpfs", "tmpfs", "/run/netns")
    run("ip", "netns", "attach", "gateway", cluster.one("gateway")["pid"])
    network.add_host("radio")
    network.ip("gateway", "link add name lan type veth peer name lan netns radio")
    network.configure("gateway", "lan", "192.168.2.2")
    network.configure("radio", "lan", "192.168.2.4")
    network.ip("radio", "route add 224.0.0.0/4 dev lan")


def add_distance(cluster: Cluster) -> None:
    """A round trip crosses the relay's two links in both directions."""
    processes = cluster.order({"order": "status"})["processes"]
    ends = [each["name"] for each in processes if each["role"] in ("home", "gateway")]
    servers = [each["name"] for each in processes if each["name"] not in ends]
    answer = cluster.order({"order": "disturb", "name": "distance", "from": ends, "to": servers,
                            "delay_ms": ROUND_TRIP_MS // 4, "one_way": False, "for_ms": 3_600_000},
                           "network.sock")
    if "error" in answer:
        sys.exit(f"visit_latency: {answer['error']}")
    items = f"homes/{cluster.home()['id']}/items"
    round_trip_s = min(timeit.repeat(lambda: cluster.api(items), number=1))
    print(f"visit_latency: a listing from the home takes {round_trip_s:.3f} s", file=sys.stderr)


def seconds_until_sound(cluster: Cluster, track: str, renderer: str, recording: Path) -> float:
    erase(recording)
    began = time.monotonic()
    command = in_background(lambda: hearth(cluster, "play", track, "--on", renderer,
                                           "--interface", "lan"))
    try:
        wait_for("sound", lambda: any(recording.read_bytes()), pause=0.005)
        seconds = time.monotonic() - began
    finally:
        command()
    status = hearth(cluster, "renderer", "status", "--on", renderer)
    if status["transcoded"] != (renderer == "transcoded"):
        sys.exit(f"visit_latency: the renderer got the wrong format: {status}")
    hearth(cluster, "renderer", "stop", "--on", renderer)
    return seconds


def measure(work: Path) -> None:
    count = RUNS * len(RENDERER_FLAGS)
    first = make(work / "media/0.flac", ["anoisesrc=d=180:c=pink:r=44100"], "-ac 2 -sample_fmt s16")
    for number in range(1, count):
        shutil.copy(first, first.with_stem(str(number)))
    options = ["--drills", "--netns"]
    with contextlib.closing(Cluster([first.parent], regions="eu", options=options)) as cluster:
        tracks = [item["id"] for item in cluster.start().scanned(count).media_items()]
        connect_lan(cluster)
        add_distance(cluster)
        for name, flags in RENDERER_FLAGS.items():
            with gmediarender(network.enter("radio"), work, name, *flags) as recording:
                hearth(cluster, "visit", "start", "--everything", "--interface", "lan")
                times = [seconds_until_sound(cluster, tracks.pop(), name, recording)
                         for _ in range(RUNS)]
                hearth(cluster, "visit", "end")
            print(f"visit_latency: {name}:", *(f"{each:.3f}" for each in times), file=sys.stderr)
            print(f"dlna.sound_{name}_s  {max(times):.3f}  -  -  {RUNS}", flush=True)


if __name__ == "__main__":
    network.run_isolated(measure)
