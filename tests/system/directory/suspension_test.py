"""`hearth account suspend` cuts an account off while it streams, and leaves others alone."""

import contextlib
import http.client
import json
import threading
import unittest

from cluster import EdgeCluster, https_connection, timed, wait_for
from people import AUTH, NOT_FOUND, OK, Person
from relay.streaming import film_folder, pair_gateway, path_of
from suite import PATIENCE

FILM_MIB = 96
BOUND_S = 60
READ_PAUSE_S = 0.1


class Viewer:
    """Reads a film at 640 kB/s, or at full speed after `hurry`, until it ends or breaks."""

    def __init__(self, connection, path, headers=None):
        connection.request("GET", path, headers=headers or {})
        self.answer = connection.getresponse()
        assert self.answer.status == 200, self.answer.read(300)
        self.connection, self.received, self.hurry = connection, 0, threading.Event()
        self.thread = threading.Thread(target=self.read, daemon=True)
        self.thread.start()

    def read(self):
        with (contextlib.closing(self.connection),
              contextlib.suppress(OSError, http.client.HTTPException)):
            while chunk := self.answer.read(1 << 16):
                self.received += len(chunk)
                self.hurry.wait(READ_PAUSE_S)

    def gets_all(self):
        self.hurry.set()
        self.thread.join(PATIENCE)
        assert not self.thread.is_alive()
        return self.received >= FILM_MIB << 20


class SuspensionTest(unittest.TestCase):
    """The account demo has the home, a gateway and a browser. Bob's gateway is its guest."""

    def setUp(self):
        self.cluster = cluster = EdgeCluster([film_folder(self, FILM_MIB)])
        self.addCleanup(cluster.close)
        cluster.start().scanned(1)
        self.home, self.item = cluster.home()["id"], cluster.media_items()[0]
        self.browser = cluster.sign_in()
        bob = Person(cluster, cluster.work, "bob")
        bob.create("bob", "laptop")
        self.guest = pair_gateway(self, cluster, bob)
        share = {"home": self.home, "account": cluster.api("accounts/bob")["id"],
                 "everything": True}
        self.assertLess(cluster.request("/api/v1/shares", method="POST", body=json.dumps(share))[0],
                        300)
        wait_for("the share", lambda: self.browses(self.guest) == 200, pause=0.5)

    def operator(self, command, name, code=OK):
        ended = self.cluster.run("account", command, name, "--json")
        self.assertEqual(ended.returncode, code, ended.stderr)
        return json.loads(ended.stdout)["suspended"] if code == OK else None

    def browses(self, gateway):
        """200, or the problem's code."""
        status, _, body = gateway.request(f"/api/v1/homes/{self.home}/items/{self.item['id']}")
        return status if status == 200 else json.loads(body)["code"]

    def viewer_at(self, gateway):
        url = gateway.api(f"homes/{self.home}/items/{self.item['id']}")["mediaUrl"]
        return Viewer(gateway.connection(), path_of(url))

    def edge_url(self):
        """The film's URL for the browser, or None if the edge lets nobody through."""
        with contextlib.suppress(OSError):
            path = f"/api/v1/homes/{self.home}/items/{self.item['id']}"
            url = json.loads(self.cluster.https(path, self.browser)[2])["mediaUrl"]
            return url.removeprefix(self.cluster.edge["url"])
        return None

    def gauges(self, name):
        return [self.cluster.metrics(each)[name]
                for each in self.cluster.ready["processes"] if each["role"] == "super-peer"]

    def has_settled(self, suspended, streams):
        """Each super-peer learns of a suspension by itself, and serves the account until then."""
        return (set(self.gauges("hearth_relay_suspended_accounts")) == {suspended}
                and sum(self.gauges("hearth_splice_active")) == streams)

    def test_streams_tunnels_and_edge_connections_end(self):
        self.operator("suspend", "nobody", NOT_FOUND)
        own, guests = self.viewer_at(self.cluster), self.viewer_at(self.guest)
        browsers = Viewer(https_connection(**self.cluster.edge), self.edge_url(), self.browser)
        wait_for("three streams", lambda: self.has_settled(0, 3), pause=0.2)

        # Bob's tickets come from the home of another account, which knows of no suspension.
        self.assertTrue(self.operator("suspend", "Bob"))
        with timed("suspension.cut_off_s", BOUND_S):
            wait_for("the end of Bob's stream", lambda: self.has_settled(1, 2), pause=0.2)
        self.assertEqual(self.browses(self.guest), "account_suspended")
        self.assertEqual(self.browses(self.cluster), 200)
        self.assertTrue(own.thread.is_alive() and browsers.thread.is_alive())

        self.assertTrue(self.operator("suspend", "demo"))
        with timed("suspension.cut_off_s", BOUND_S):
            wait_for("the end of all streams", lambda: self.has_settled(2, 0), pause=0.2)
        self.assertIsNone(self.edge_url())
        refused = self.cluster.run("get", self.item["id"], "-o", self.cluster.work / "film")
        self.assertEqual(refused.returncode, AUTH, refused.stderr)
        self.assertIn(b"suspended", refused.stderr)
        self.assertTrue(self.cluster.api("account/usage")["suspended"])
        for viewer in (own, guests, browsers):
            viewer.hurry.set()
        self.assertFalse(any(viewer.gets_all() for viewer in (own, guests, browsers)))

        self.assertFalse(self.operator("unsuspend", "demo"))
        with timed("suspension.lifted_s", BOUND_S):
            wait_for("the browser", self.edge_url, pause=0.5)
            wait_for("the gateway", lambda: self.browses(self.cluster) == 200, pause=0.5)
        self.assertTrue(self.viewer_at(self.cluster).gets_all())
        self.assertEqual(self.browses(self.guest), "account_suspended")


if __name__ == "__main__":
    unittest.main()
