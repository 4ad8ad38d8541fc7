"""A player with 3 s of buffer plays at 8 Mbit/s while the relay under it is killed again and again.

The round trip is 80 ms. A strike hits the super-peer that carries the stream at that moment. It is
either SIGKILL, which resets the connections, or a stop that leaves them open and silent. The player
compares every byte with the file. To check the measurement the home is stopped too, which must
stall the player.
"""

import socket
import sys
import threading
import time
from urllib.parse import urlsplit

from cluster import in_background, wait_for
from stream_bench_site import Site

BYTES_PER_S = 1_000_000
BUFFER_S = 3.0
CHUNK_BYTES = 1 << 16
STRIKES = {"kill": (100, 500), "pause": (10, 5000)}  # How many, and for how many ms.


class Player:
    """Plays the film in a loop. `stalls` counts how often its buffer ran empty."""

    def __init__(self, site: Site) -> None:
        self.site = site
        self.stalls = 0
        self.least_s = BUFFER_S
        self.is_playing = threading.Event()
        self.is_over = False
        self.runs_out_at = 0.0

    def play(self) -> None:
        url = urlsplit(self.site.url)
        while not self.is_over:
            with socket.socket() as connection, self.site.film.open("rb") as film:
                # The kernel must not add seconds to the player's own buffer.
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, CHUNK_BYTES)
                connection.connect((url.hostname, url.port))
                connection.sendall(f"GET {url.path}?{url.query} HTTP/1.1\r\n"
                                   f"Host: {url.netloc}\r\n\r\n".encode())
                with connection.makefile("rb") as answer:
                    assert answer.readline().split()[1] == b"200"
                    while answer.readline().strip():
                        pass
                    while not self.is_over and (expected := film.read(CHUNK_BYTES)):
                        assert answer.read(len(expected)) == expected, "the film is damaged"
                        self.take(len(expected))

    def take(self, size: int) -> None:
        now = time.monotonic()
        left_s = self.runs_out_at - now
        if self.is_playing.is_set():
            self.least_s = min(self.least_s, max(left_s, 0))
            if left_s < 0:
                self.stalls += 1
                self.is_playing.clear()
        self.runs_out_at = max(self.runs_out_at, now) + size / BYTES_PER_S
        if self.runs_out_at - now > BUFFER_S:
            self.is_playing.set()
            time.sleep(self.runs_out_at - now - BUFFER_S)


def carrier(site: Site) -> str | None:
    """The one super-peer that has a stream, once all are back and the home is at two of them."""
    try:
        metrics = {f"super-peer-{each['region']}": site.cluster.metrics(each)
                   for each in site.processes("super-peer")}
    except OSError:
        return None
    carriers = [name for name, each in metrics.items() if each.get("hearth_splice_active")]
    attachments = site.cluster.metrics(site.cluster.one("home"))["hearth_home_attachments"]
    return carriers[0] if len(carriers) == 1 and attachments >= 2 else None


def measure(site: Site) -> None:
    site.set_line(80)
    player = Player(site)
    played = in_background(player.play)
    for how, (strikes, for_ms) in STRIKES.items():
        player.stalls, player.least_s = 0, BUFFER_S
        for _ in range(strikes):
            if not player.is_playing.wait(30):
                played(0)
            victim = wait_for("a super-peer to carry the stream", lambda: carrier(site), pause=0.2)
            site.order("drills.sock", order=how, process=victim, for_ms=for_ms)
            time.sleep(for_ms / 1000 + 2.5)
        time.sleep(BUFFER_S)
        for metric, value in (("stalls", player.stalls), ("least buffer, s", player.least_s)):
            print(f"{f'Relay struck by {how}: {metric}':48}{value:9.2f}{'-':>9}{'-':>7}{strikes:7}",
                  flush=True)
    player.stalls = 0
    site.order("drills.sock", order="pause", process="home", for_ms=20_000)
    wait_for("the buffer to run empty", lambda: player.runs_out_at < time.monotonic())
    print("stream_bench: with the home stopped, the player's buffer runs empty", file=sys.stderr)
    player.is_over = True
