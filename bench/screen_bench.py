"""A phone that controls a screen, and a gateway's tunnel. It is a part of edge_bench.py.

The phone and the screen are two pages of one Chromium, each 80 ms from the home. Their times come
from one clock. The peer of both is one round trip: a small request of the screen to the home.

For the tunnel, a gateway 80 ms from the home downloads a film through a relay. In every other
round, a firewall on its host refuses all ports but the edge's.
"""

import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import network
from dlna_bench import report
from machine import eventually, run


def measure_screen(cluster: Any, browser: Callable[..., Any], rounds: int) -> None:
    browser("signIn", cluster.invitation())
    albums = browser("listAlbums", cluster.home()["id"])
    browser("addScreen")
    times = [browser("playAndPause", albums.pop()["id"]) for _ in range(rounds)]
    for name, metric in (("pause", "Pause on a screen, ms (a round trip)"),
                         ("sound", "Tap to sound on a screen, ms (a round trip)")):
        report(metric, [(each[name], each["roundTrip"]) for each in times])
    moves = [browser("moveAndPause", albums.pop()["id"]) for _ in range(rounds)]
    for name, metric in (("silence", "Silence in a move to a screen, ms (round trip)"),
                         ("miss", "A moved song misses its place, ms (round trip)"),
                         ("follow", "Pause at the TV to the phone, ms (round trip)")):
        report(metric, [(each[name], each["roundTrip"]) for each in moves])


def measure_tunnel(cluster: Any, film: Path, hosts: Path, rounds: int) -> None:
    """`hosts` is the file that the cluster has as /etc/hosts."""
    edge, edge_port = cluster.edge["address"].split(":")
    hosts.write_text(f"{edge} hearth-tunnel.hearth.localhost\n")
    gateway = network.enter("gateway")
    firewall = ("table ip hotel { chain out { type filter hook output priority 0\n"
                f"oifname lo accept\nct direction reply accept\ntcp dport {edge_port} accept\n"
                "ip protocol tcp reject with tcp reset\n}\n}")
    home = f"homes/{cluster.home()['id']}"
    (item,) = cluster.api(f"{home}/search?q={film.stem}")["items"]

    def megabits(is_tunnel: bool) -> float:
        def download() -> float:
            began = time.monotonic()
            size = run(*gateway, "curl", "-sSf", "--noproxy", "*", "-o", "/dev/null", "-w",
                       "%{size_download}", item["mediaUrl"])
            assert int(size) == film.stat().st_size, size
            return int(size) * 8e-6 / (time.monotonic() - began)

        # Connections that are open would keep their way.
        run(*gateway, "nft", firewall if is_tunnel else "flush ruleset")
        run(*gateway, "ss", "--kill", "--tcp", "not", "dst", "127.0.0.1")
        eventually(download)
        rate = download()
        way = cluster.api(f"{home}/path")
        assert (way["path"], "tunnel" in way) == ("relay", is_tunnel), way
        return rate

    report("Stream through a tunnel, Mbit/s (ordinary ports)",
           [(megabits(is_tunnel=True), megabits(is_tunnel=False)) for _ in range(rounds)])
