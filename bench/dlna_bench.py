"""Browse times beside minidlna, and the CPU for serving a file beside nginx.

Every Browse uses a new connection and is timed to the last byte of the answer. All servers list the
same 1,000 tagged tracks, and have listed them before. The rows "uncached" give each request a sort
order that Hearth has not seen, so the library is asked and the DIDL is written anew.
"""

import contextlib
import ctypes
import itertools
import pathlib
import re
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.parse
from collections.abc import Iterator

from cluster import Cluster, padded_film, wait_for
from harness import Home
from outputs import upnp
from outputs.dlna_site import scanned_server, write_flat_folder

TRACKS = 1000
FILM_MIB = 256
DOWNLOADS = 8
BUFFER = bytearray(1 << 20)
MINIDLNA = """media_dir={0}/Media
db_dir={0}/minidlna
log_dir={0}/minidlna
network_interface=lo
port=8300
inotify=no
"""
NGINX = """daemon off; master_process off; pid nginx.pid; events {}
http {
  access_log off; sendfile on; tcp_nopush on;
  client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp;
  uwsgi_temp_path tmp; scgi_temp_path tmp;
  server { listen 127.0.0.1:8301; root Media; }
}
"""
SORTABLE = ("upnp:album", "upnp:originalTrackNumber", "dc:date", "upnp:class")


def exchange(url: str, method: str = "GET", fields: str = "",
             body: bytes = b"") -> tuple[float, int]:
    """Returns the milliseconds that a request took, and the bytes of the answer's body."""
    parts = urllib.parse.urlsplit(url)
    message = (f"{method} {parts.path} HTTP/1.1\r\nHost: {parts.netloc}\r\nConnection: close\r\n"
               f"{fields}Content-Length: {len(body)}\r\n\r\n").encode() + body
    address = (parts.hostname, parts.port)
    with socket.socket() as link:
        began = time.perf_counter()
        link.connect(address)
        link.sendall(message)
        head, _, first = link.recv(4096).partition(b"\r\n\r\n")
        size = re.search(rb"(?is)^HTTP/1.1 200.*content-length: (\d+)", head)
        assert size, head
        left = int(size[1]) - len(first)
        while left:
            received = link.recv_into(BUFFER)
            assert received
            left -= received
        return (time.perf_counter() - began) * 1000, int(size[1])


class Browser:
    def __init__(self, location: str) -> None:
        server = upnp.Server(location)
        criteria = 'upnp:class = "object.container.storageFolder" and dc:title = "Flat"'
        self.folder = wait_for("the folder", lambda: server.search(criteria).objects, pause=1)[0].id
        wait_for("the tracks", lambda: len(server.browse(self.folder).objects) == TRACKS, pause=1)
        self.url = urllib.parse.urljoin(location, server.field("controlURL"))
        self.service = server.field("serviceType")
        keys = [sign + name for name in SORTABLE for sign in "+-"]
        self.orders = itertools.cycle(itertools.product(["+dc:title"], keys, keys, keys))

    def median_ms(self, start: int, count: int, uncached: bool) -> float:
        times = []
        for _ in range(5 if uncached else 41):
            body = upnp.envelope(self.service, "Browse", {
                "ObjectID": self.folder, "BrowseFlag": "BrowseDirectChildren", "Filter": "*",
                "StartingIndex": start, "RequestedCount": count,
                "SortCriteria": ",".join(next(self.orders)) if uncached else ""})
            action = f'SOAPACTION: "{self.service}#Browse"\r\n'
            took, size = exchange(self.url, "POST", action, body)
            assert size > count * 400
            times.append(took)
        return statistics.median(times)


def cpu_ms_per_gb(pid: int, url: str) -> float:
    clock = ctypes.c_int()
    assert ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) == 0
    before = time.clock_gettime(clock.value)
    size = sum(exchange(url)[1] for _ in range(DOWNLOADS))
    return (time.clock_gettime(clock.value) - before) * 1e12 / size


def report(metric: str, rounds: list[tuple[float, float]]) -> None:
    ours, peer = (statistics.median(side) for side in zip(*rounds, strict=True))
    print(f"{metric:48}{ours:9.2f}{peer:9.2f}{ours / peer:7.2f}{len(rounds):7}", flush=True)


def compare(where: str, ours: Browser, peer: Browser, rounds: int, uncached: bool = False) -> None:
    for start, count in ((0, TRACKS), (500, 50)):
        report(f"Browse of {count}, {where}, ms (minidlna)",
               [(ours.median_ms(start, count, uncached), peer.median_ms(start, count, uncached))
                for _ in range(rounds)])


def listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextlib.contextmanager
def running(port: int, *command: str | pathlib.Path) -> Iterator[int]:
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        try:
            wait_for(command[0], lambda: listens(port))
            yield process.pid
        finally:
            process.terminate()


def measure(work: pathlib.Path, stack: contextlib.ExitStack, rounds: int) -> None:
    write_flat_folder(work / "Media/Flat", TRACKS)
    padded_film(work / "Media/Big.mp4", FILM_MIB)
    (work / "minidlna.conf").write_text(MINIDLNA.format(work))
    (work / "nginx.conf").write_text(NGINX)
    print(f"{'metric (peer)':48}{'ours':>9}{'peer':>9}{'ratio':>7}{'rounds':>7}")
    with Home.standalone(work, "--dlna", "lo") as home:
        server = scanned_server(TRACKS + 1)
        film = server.item("Colours in Motion").url
        with running(8301, "nginx", "-p", work, "-c", "nginx.conf", "-e", "stderr") as nginx:
            report("File at home, CPU ms per GB (nginx)",
                   [(cpu_ms_per_gb(home.process.pid, film),
                     cpu_ms_per_gb(nginx, "http://127.0.0.1:8301/Big.mp4")) for _ in range(rounds)])
        stack.enter_context(running(8300, "minidlnad", "-S", "-f", work / "minidlna.conf",
                                    "-P", work / "minidlna.pid"))
        ours, peer = Browser(server.location), Browser("http://127.0.0.1:8300/rootDesc.xml")
        compare("home", ours, peer, rounds)
        compare("home, uncached", ours, peer, rounds, uncached=True)
    cluster = Cluster([work / "Media"], regions="eu", options=["--dlna", "lo"])
    stack.callback(cluster.close)
    cluster.start().scanned(TRACKS + 1)
    compare("gateway", Browser(server.location), peer, rounds)  # It has the port that the home had.


if __name__ == "__main__":
    if not upnp.has_own_network():
        sys.exit("dlna_bench: SSDP needs a network namespace; run as root or allow user namespaces")
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as cleanup:
        measure(pathlib.Path(folder), cleanup, int(sys.argv[1]) if sys.argv[1:] else 5)
