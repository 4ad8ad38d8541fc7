"""A super-peer shares its bandwidth among accounts, and holds each to its limit."""

import contextlib
import http.client
import json
import threading
import time
import unittest

from cluster import FILMS, Cluster, EdgeCluster, https_connection, measured, wait_for
from harness import Household, Site
from relay.streaming import film_folder, path_of
from servers.fleet_site import FleetCase
from suite import long_only

FILM_MIB = 96
RATE = 2_000_000  # Bytes a second: so little that a busy machine reaches it too.
RATE_TEXT = "16 Mbit/s"


class Download:
    """Reads as fast as it can. `open_answer` is called on its own thread."""

    def __init__(self, test, open_answer):
        self.received, self.is_wanted = 0, True
        self.thread = threading.Thread(target=self.read, args=[open_answer], daemon=True)
        self.thread.start()
        test.addCleanup(self.stop)

    def read(self, open_answer):
        with contextlib.suppress(OSError, http.client.HTTPException), open_answer() as answer:
            while self.is_wanted and (chunk := answer.read1(1 << 16)):
                self.received += len(chunk)

    def stop(self):
        self.is_wanted = False


def answer_of(connection, url, headers=None):
    with contextlib.closing(connection):
        connection.request("GET", path_of(url), headers={**(headers or {}), "Connection": "close"})
        answer = connection.getresponse()
        connection.sock = None  # The answer keeps it.
        return answer


def measure(total, *groups):
    """Waits until `total` more bytes have come. Returns those of each group, and the seconds."""
    def counts():
        return [sum(each.received for each in group) for group in groups]

    wait_for("every download", lambda: all(each.received for group in groups for each in group))
    began, before = time.monotonic(), counts()
    wait_for(f"{total} bytes", lambda: sum(counts()) - sum(before) >= total)
    moved = [now - then for now, then in zip(counts(), before, strict=True)]
    return moved, time.monotonic() - began


def rate_since(began, downloads):
    """`began` precedes the first request, so bytes that piled up in a stall cannot raise it."""
    return sum(each.received for each in downloads) / (time.monotonic() - began)


@long_only  # The unit tests of fair shares have the division among accounts.
class TwoHouseholdsTest(FleetCase):
    def household(self, name, media):
        household = Household(self.site.work / name, self.site.root / "invitation", media)
        household.environment["HEARTH_HOME__DIRECT"] = "off"
        self.addCleanup(household.stop)
        household.join().home.settle()
        film = wait_for("the film", lambda: household.find("colours"), pause=0.3)
        return lambda: household.open(film)

    def test_one_stream_gets_as_much_as_twenty_of_another_account(self):
        self.found(["eu"])
        relay = self.join("relay", "--bandwidth", RATE_TEXT)
        self.wait_listed([relay])
        media = film_folder(self, FILM_MIB)
        heavy, light = self.household("heavy", media), self.household("light", media)
        self.assertEqual(relay.metric("hearth_splice_bandwidth_bytes_per_second"), RATE)

        began = time.monotonic()
        downloads = [Download(self, heavy) for _ in range(20)]
        music = Download(self, light)
        (many, one), _ = measure(5 * RATE, downloads, [music])
        self.assertLess(rate_since(began, [*downloads, music]), 1.5 * RATE)
        # TCP alone would give the one stream 0.05. An account whose processes stall loses its turn.
        self.assertGreater(min(many, one), 0.15 * (many + one))
        measured("shares.larger_account_ratio", max(many, one) / (many + one), 0.7)
        self.assertTrue(all(each.thread.is_alive() for each in [*downloads, music]))
        self.assertGreater(relay.metric("hearth_splice_throttled_seconds_total"), 1)

        music.stop()
        (alone,), seconds = measure(4 * RATE, downloads)
        measured("shares.unused_bandwidth_ratio", 1 - alone / (RATE * seconds), 0.4)

    def test_accounts_at_their_own_limit_eject_no_super_peer(self):
        self.found(["eu"])
        relays = [self.join(name, "--account-bandwidth", RATE_TEXT) for name in ("one", "two")]
        self.wait_listed(relays)
        media = film_folder(self, FILM_MIB)
        films = [self.household(name, media) for name in ("ann", "bob", "cleo")]
        wait_for("standbys", lambda: all(each.metric("hearth_relay_homes") == 3 for each in relays))

        # Two of the three accounts begin at one super-peer. Each stream then tries the other one.
        downloads = [[Download(self, film)] for film in films]
        measure(6 * RATE * len(films), *downloads)
        for relay in relays:
            self.assertGreater(relay.metric("hearth_splice_throttled_seconds_total"), 0)
            self.assertEqual(relay.metric("hearth_relay_ejected"), 0)


class AccountLimitTest(unittest.TestCase):
    def start(self, cluster):
        self.addCleanup(cluster.close)
        cluster.environment["HEARTH_SUPER_PEER__ACCOUNT_BANDWIDTH"] = RATE_TEXT
        return cluster.start().scanned(1)

    def test_a_browser_is_held_to_the_limit(self):
        cluster = self.start(EdgeCluster([film_folder(self, FILM_MIB)]))
        item, headers = cluster.media_items()[0], cluster.sign_in()
        path = f"/api/v1/homes/{cluster.home()['id']}/items/{item['id']}"
        url = json.loads(cluster.https(path, headers)[2])["mediaUrl"]
        began = time.monotonic()
        browser = Download(self, lambda: answer_of(https_connection(**cluster.edge), url, headers))
        measure(3 * RATE, [browser])
        self.assertLess(rate_since(began, [browser]), 1.5 * RATE)

    @long_only  # SlowRelay.NoPairOfSteadyRatesMakesAStreamFlap has the rule.
    def test_held_streams_do_not_flap_between_super_peers(self):
        """The film needs far more than its share, so each stream may try the other one."""
        cluster = self.start(Cluster([film_folder(self, FILM_MIB)], regions="eu,us"))
        url = cluster.media_items()[0]["mediaUrl"]

        def connections():
            shown = cluster.metrics(cluster.one("gateway"))
            return shown["hearth_parked_hits_total"] + shown["hearth_parked_misses_total"]

        began = time.monotonic()
        downloads = [Download(self, lambda: answer_of(cluster.connection(), url))
                     for _ in range(10)]
        measure(6 * RATE, downloads)
        settled = connections()
        measure(6 * RATE, downloads)  # A stream is judged every 1.5 s.
        # Each super-peer counts for itself.
        self.assertLess(rate_since(began, downloads), 2 * 1.5 * RATE)
        self.assertLess(connections() - settled, len(downloads))
        self.assertTrue(all(each.thread.is_alive() for each in downloads))


class SettingsTest(Site):
    def check(self, value):
        (self.work / "limits.toml").write_text(f"[super-peer]\nbandwidth = {value}\n")
        return self.machine("pc").attempt("config", "check", "super-peer", "--file",
                                          self.work / "limits.toml")

    def test_takes_rates_as_people_type_them(self):
        for value in ('"100Mbit"', '"1 Gbit/s"', '"12MB/s"', '"None"', "0"):
            ended = self.check(value)
            self.assertEqual(ended.returncode, 0, ended.stderr)

    def test_refuses_what_is_ambiguous_or_too_low(self):
        for value, remedy in (("100", "100Mbit"), ('"1G"', "100Mbit"), ('"9kbit"', "1 Mbit/s")):
            ended = self.check(value)
            self.assertEqual(ended.returncode, 2, value)
            self.assertIn("super-peer.bandwidth", ended.stderr)
            self.assertIn(remedy, ended.stderr)

    def test_a_supervised_super_peer_refuses_a_misspelt_limit(self):
        with contextlib.closing(Cluster([FILMS], regions="eu")) as cluster:
            cluster.environment["HEARTH_SUPER_PEER__BANDWITH"] = RATE_TEXT
            with self.assertRaisesRegex(AssertionError, "did you mean 'super-peer.bandwidth'"):
                cluster.start()


if __name__ == "__main__":
    unittest.main()
