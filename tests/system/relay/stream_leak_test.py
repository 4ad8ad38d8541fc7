"""Descriptors, threads and memory are back at their base after many mixed streams.

HEARTH_LEAK_STREAMS sets the number of streams on each path.
"""

import collections
import concurrent.futures
import os
import pathlib
import random
import shutil
import socket
import struct
import tempfile
import time
import unittest
import unittest.mock
import urllib.parse

from cluster import MEDIA, Cluster, media_files, padded_film, resident_bytes, timed, wait_for
from relay.lan_interface import add_lan_interface
from suite import PATIENCE, long_only, sweep

STREAMS = int(os.environ.get("HEARTH_LEAK_STREAMS", sweep(200, 2000)))
WARM_UP = sweep(300, 600)
READERS = 8
KIBIBYTE = 1024
# jemalloc then soon gives freed pages back, so that resident memory is memory in use.
ALLOCATOR = "narenas:1,tcache:false,background_thread:true,dirty_decay_ms:500,muzzy_decay_ms:0"
# The heap fragments a little. At 10,000 streams this is a leak of 100 bytes for each.
MEMORY_SLACK = 1024 * KIBIBYTE


def usage_of(pid):
    return {"descriptors": len(os.listdir(f"/proc/{pid}/fd")),
            "threads": len(os.listdir(f"/proc/{pid}/task")), "memory": resident_bytes(pid)}


class Readers:
    """The kinds of request in the mix. Each takes a source of chance, and checks its answer."""

    def __init__(self, cluster, folder):
        self.cluster = cluster
        items = cluster.media_items()
        self.film = max(items, key=lambda item: item["size"])
        self.film_bytes = (folder / "Big.mp4").read_bytes()
        self.small = [item for item in items if item["size"] < 200 * KIBIBYTE]
        self.covers = [item["artUrl"] for item in items if "artUrl" in item]
        self.covers += [item["thumbnailUrl"] for item in items if item["kind"] == "image"]
        lost = folder / "Lost.mp4"
        self.lost = next(item for item in items if item["size"] == lost.stat().st_size)
        lost.unlink()
        wait_for("the file to be gone", lambda: cluster.request(self.lost["mediaUrl"])[0] >= 400)
        self.vanished = collections.deque()

    def whole_file(self, chance):
        item = chance.choice(self.small)
        assert len(self.cluster.fetch(item)) == item["size"]

    def part(self, chance):
        first = chance.randrange(len(self.film_bytes) - 64 * KIBIBYTE)
        end = first + 1 + chance.randrange(64 * KIBIBYTE)
        body = self.cluster.fetch(self.film, {"Range": f"bytes={first}-{end - 1}"})
        assert body == self.film_bytes[first:end]

    def head(self, _chance):
        assert self.cluster.request(self.film["mediaUrl"], method="HEAD")[0] == 200

    def cover(self, chance):
        assert self.cluster.request(chance.choice(self.covers))[0] == 200

    def missing(self, _chance):
        assert self.cluster.request(self.lost["mediaUrl"])[0] in (404, 410)

    def ask_for_film(self, offset):
        reader = socket.socket()
        reader.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 16 * KIBIBYTE)
        reader.settimeout(PATIENCE)
        reader.connect((self.cluster.host, self.cluster.port))
        url = urllib.parse.urlsplit(self.film["mediaUrl"])
        reader.sendall(f"GET {url.path} HTTP/1.1\r\nHost: {url.netloc}\r\n"
                       f"Range: bytes={offset}-\r\n\r\n".encode())
        return reader

    def begin_film(self, offset=0):
        reader = self.ask_for_film(offset)
        assert reader.recv(4096).startswith(b"HTTP/1.1 206 ")
        return reader

    def seek(self, chance):
        self.begin_film(chance.randrange(len(self.film_bytes) // 2)).close()

    def impatient(self, _chance):
        """Leaves while the stream is being opened."""
        self.ask_for_film(0).close()

    def paused(self, _chance):
        """Stops reading, and is reset when a few others have paused too."""
        reader = self.begin_film()
        reader.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        self.vanished.append(reader)
        if len(self.vanished) > READERS:
            self.vanished.popleft().close()

    def run(self, streams, seed):
        """Makes that many streams, and a fifth as many requests that need none."""
        mix = ([self.whole_file] * 6 + [self.part] * 8 + [self.seek] * 3
               + [self.head, self.paused, self.head]
               + [self.cover, self.cover, self.missing, self.impatient])
        kinds = mix * -(-streams // 20)
        random.Random(seed).shuffle(kinds)
        with concurrent.futures.ThreadPoolExecutor(READERS) as pool:
            list(pool.map(lambda n: kinds[n](random.Random(seed + n)), range(len(kinds))))
        while self.vanished:
            self.vanished.popleft().close()


class RelayedStreamsTest(unittest.TestCase):
    options = ()
    path = "relay"

    def setUp(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(MEDIA, folder, dirs_exist_ok=True)
        padded_film(folder / "Lost.mp4", 1)
        padded_film(folder / "Big.mp4", 32)
        with unittest.mock.patch.dict(os.environ, MALLOC_CONF=ALLOCATOR):
            self.cluster = Cluster([folder], regions="eu", options=self.options)
        self.addCleanup(self.cluster.close)
        self.cluster.start().scanned(len(media_files(folder)))
        self.processes = {process["role"]: process for process in self.cluster.ready["processes"]
                          if process["role"] in ("home", "gateway", "super-peer")}
        self.readers = Readers(self.cluster, folder)
        path = f"homes/{self.cluster.home()['id']}/path"
        wait_for(f"the {self.path} path", lambda: self.cluster.api(path)["path"] == self.path)

    def usage(self):
        return {(role, what): amount for role, process in self.processes.items()
                for what, amount in usage_of(process["pid"]).items()}

    def streams_at_home(self):
        metrics = self.cluster.metrics(self.processes["home"])
        return metrics["hearth_streams_total"], metrics["hearth_streams_open"]

    def base(self):
        """The usage once the threads of the disk have ended and the parked connections of a busy
        home are closed. Both take 10 idle seconds."""
        wait_for("the streams to end", lambda: self.streams_at_home()[1] == 0)
        settled_at = time.monotonic() + 12
        wait_for("idle threads to end", lambda: time.monotonic() > settled_at, pause=0.5)
        return self.usage()

    def excess_over(self, base):
        slack = {(role, "memory"): MEMORY_SLACK for role in self.processes}
        return {key: amount - base[key] for key, amount in self.usage().items()
                if amount - base[key] > slack.get(key, 0)}

    def test_usage_returns_to_its_base(self):
        self.readers.run(WARM_UP, seed=1)
        base = self.base()

        held = [self.readers.begin_film() for _ in range(READERS)]
        leak = {(role, "descriptors") for role in ("home", "gateway")} | {("gateway", "memory")}
        wait_for("open streams to be noticed", lambda: leak <= set(self.excess_over(base)))
        for reader in held:
            reader.close()

        before = self.streams_at_home()[0]
        self.readers.run(STREAMS, seed=2)
        try:
            with timed("leak.settling_s", 45):
                wait_for("the base", lambda: not self.excess_over(base), pause=0.25)
        except AssertionError:
            self.fail(f"above the base: {self.excess_over(base)}; the base: {base}")
        self.assertGreaterEqual(self.streams_at_home()[0] - before, STREAMS)
        direct = self.cluster.metrics(self.processes["home"])["hearth_direct_streams_total"]
        self.assertEqual(direct >= STREAMS, self.path == "lan", direct)
        for key, amount in self.usage().items():
            print(self.path, *key, base[key], "->", amount)


@long_only  # direct_test.py counts the descriptors of this path too.
class DirectStreamsTest(RelayedStreamsTest):
    options = ("--direct", "lan")
    path = "lan"

    def setUp(self):
        add_lan_interface()
        super().setUp()


if __name__ == "__main__":
    unittest.main(verbosity=2)
