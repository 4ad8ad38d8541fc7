"""Real servers dump events into a folder. The objects are read here without DuckDB."""

import collections
import gzip
import hashlib
import json
import os
import re
import shutil
import signal
import socket
import unittest
import urllib.request

from cluster import MEDIA, Cluster, alive, media_files, padded_film, wait_for
from harness import Site
from people import Person
from suite import PATIENCE, sweep

KEY = re.compile(r"day=(\d{4}-\d\d-\d\d)/region=([a-z]+)/([0-9a-f]{16})-(\d+)-(\d+)-(\d+)-"
                 r"([0-9a-f]{32})\.ndjson\.gz")


def servers(cluster):
    return [each for each in cluster.ready["processes"]
            if each["role"] in ("directory", "super-peer")]


def flush(cluster):
    """Has every running server ship its spool, and returns their answers."""
    answers = []
    for path in cluster.data.glob("*/events/operator.sock"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as orders:
            orders.settimeout(PATIENCE)
            if orders.connect_ex(str(path)) == 0:
                orders.send(b"flush")
                answers.append(orders.recv(100).decode())
    return answers


class EventsTest(Site):
    def setUp(self):
        self.media = self.work
        (self.media / "Planted folder").mkdir()
        shutil.copy(min(MEDIA.glob("Photos/*/*.jpg")), self.media / "Planted folder")
        padded_film(self.media / "Planted title.mp4", 40)

    def start(self, regions, **variables):
        self.cluster = Cluster([self.media], regions=regions)
        self.addCleanup(self.cluster.close)
        self.cluster.environment.update(variables)
        self.cluster.start().scanned(len(media_files(self.media)))
        self.store = self.cluster.data / "store"
        items = sorted(self.cluster.media_items(), key=lambda item: item["size"])
        self.photo, self.film = items[0], items[-1]

    def stored(self):
        """All events in the store, after checking each object against its documented key."""
        events = []
        for path in (self.store / "events").rglob("*.gz"):
            name = KEY.fullmatch(str(path.relative_to(self.store / "events")))
            day, region, node, boot, first, last, digest = name.groups()
            text = gzip.decompress(path.read_bytes())
            self.assertEqual(hashlib.blake2b(text, digest_size=16).hexdigest(), digest)
            lines = [json.loads(line) for line in text.splitlines()]
            self.assertEqual(
                [(e["ts"][:10], e["region"], e["node"], e["boot"], e["number"]) for e in lines],
                [(day, region, node, int(boot), n) for n in range(int(first), int(last) + 1)])
            events += lines
        self.assertEqual(len({(e["node"], e["number"]) for e in events}), len(events))
        return events

    def counts(self):
        flush(self.cluster)
        return collections.Counter(event["type"] for event in self.stored())

    def relay_of_the_stream(self):
        def carrier():
            return next((each for each in servers(self.cluster)
                         if self.cluster.metrics(each).get("hearth_splice_active")), None)
        return wait_for("a super-peer that carries the stream", carrier)

    def test_a_play_counts_once_and_no_event_tells_of_the_household(self):
        self.start(sweep("eu,us", "eu,us,ap"))
        for _ in range(3):
            self.cluster.fetch(self.photo)
        self.cluster.fetch(self.film, {"Range": "bytes=1000-1999"})
        self.assertEqual(self.cluster.request(self.photo["thumbnailUrl"])[0], 200)
        with urllib.request.urlopen(self.film["mediaUrl"], timeout=PATIENCE) as playing:
            played = len(playing.read(1000))
            relay = self.relay_of_the_stream()
            flush(self.cluster)
            os.kill(relay["pid"], signal.SIGKILL)
            played += len(playing.read())
        self.assertEqual(played, self.film["size"])
        counts = self.counts()
        self.assertEqual([counts[each] for each in ("stream", "seek", "signup")], [4, 1, 1])
        self.assertIn("stream", [e["kind"] for e in self.stored() if e["type"] == "failover"])

        home = self.cluster.home()
        text = json.dumps(self.stored())
        for private in ("lanted", "127.0.", "::1", home["name"], home["id"][:16], self.film["id"]):
            self.assertNotIn(private, text)
        self.assertEqual(
            {name for event in self.stored() for name in event} - {"code", "count"},
            {"ts", "type", "region", "role", "node", "boot", "number", "action", "version", "kind",
             "bytes", "bytes_to_home", "duration_ms", "reason"})

    def test_a_failing_store_stalls_nothing_and_loses_nothing(self):
        self.start("eu")
        flush(self.cluster)
        aside = self.store.rename(self.store.with_name("aside"))
        self.store.write_text("no folder")
        for _ in range(5):
            self.cluster.fetch(self.photo)
        self.assertIn("waiting", flush(self.cluster))
        relay = self.cluster.one("super-peer", "eu")
        self.assertEqual(self.cluster.metrics(relay)["hearth_events_store_up"], 0)
        with urllib.request.urlopen(f"http://{relay['admin']}/readyz", timeout=PATIENCE) as ready:
            self.assertIn(b"events wait in the spool", ready.read())
        Person(self.cluster, self.cluster.work, "ann").create("ann", "desk")

        os.kill(relay["pid"], signal.SIGKILL)
        wait_for("its end", lambda: not alive(relay["pid"]))  # Until then, its socket accepts.
        self.store.unlink()
        aside.rename(self.store)
        wait_for("the killed super-peer's spool", lambda: self.counts()["stream"] == 5, pause=0.5)
        self.assertEqual(self.counts()["signup"], 2)

    def test_a_server_ships_when_it_stops_and_old_days_expire(self):
        self.start("eu", HEARTH_EVENTS__FLUSH_INTERVAL="1h", HEARTH_EVENTS__RETENTION="2 days")
        old = self.store / f"events/day=2020-01-01/region=eu/{'0' * 16}-1-1-1-{'0' * 32}.ndjson.gz"
        old.parent.mkdir(parents=True)
        old.write_bytes(b"expired")
        flush(self.cluster)
        wait_for("the old day to expire", lambda: not old.exists())
        self.cluster.fetch(self.photo)
        self.assertNotIn("stream", [event["type"] for event in self.stored()])
        self.cluster.stop()
        events = self.stored()
        self.assertEqual([event["type"] for event in events].count("stream"), 1)
        self.assertEqual([event.get("action") for event in events].count("stop"), 2)


if __name__ == "__main__":
    unittest.main()
