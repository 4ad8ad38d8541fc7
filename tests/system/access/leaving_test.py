"""Clients of every interface leave at drawn moments. Their changes are made, and nothing breaks.

With HEARTH_PRESET=asan, the sanitizers also watch what late replies touch. HEARTH_SEED is the seed.
"""

import contextlib
import json
import os
import random
import signal
import socket
import struct
import time
import unittest
import urllib.parse

from access.interfaces_site import Dlna, FamilyInterfaces
from cluster import suspend, wait_for
from harness import Site
from outputs import upnp
from suite import PATIENCE, sweep

OWNER = {"owner": True}
STAY_MAX_S = 0.004


def request_of(user, url, method="GET", body=None):
    """The port and the bytes of a request."""
    parts = urllib.parse.urlsplit(urllib.parse.urljoin(user.base, url))
    text = json.dumps(body) if body else ""
    fields = {"Host": f"127.0.0.1:{user.port}", "Content-Type": "application/json",
              "Content-Length": len(text), **user.headers}
    head = "".join(f"{name}: {value}\r\n" for name, value in fields.items())
    return user.port, f"{method} {parts.path}?{parts.query} HTTP/1.1\r\n{head}\r\n{text}".encode()


def dlna_requests(server):
    kind = server.field("serviceType")
    url = urllib.parse.urlsplit(urllib.parse.urljoin(server.location, server.field("controlURL")))
    usual = {"Filter": "*", "StartingIndex": 0, "RequestedCount": 0, "SortCriteria": ""}
    for action, arguments in (("Browse", {"ObjectID": 0, "BrowseFlag": "BrowseDirectChildren"}),
                              ("Search", {"ContainerID": 0, "SearchCriteria": "*"})):
        body = upnp.envelope(kind, action, usual | arguments)
        yield url.port, (f"POST {url.path} HTTP/1.1\r\nHost: {url.netloc}\r\n"
                         f'SOAPACTION: "{kind}#{action}"\r\nContent-Type: text/xml\r\n'
                         f"Content-Length: {len(body)}\r\n\r\n").encode() + body


class LeavingClients(Site):
    @classmethod
    def setUpClass(cls):
        cls.site = site = FamilyInterfaces(cls)
        cls.apis = [site.api, site.gateway, site.app(OWNER)]
        cls.subsonics = [site.subsonic(OWNER, "public"), site.subsonic(OWNER, "gateway")]
        cls.jellyfin, cls.tv = site.jellyfin(OWNER), site.household_tv({"person": "Ben"})
        cls.dlna = Dlna()

    def reads(self):
        home = f"homes/{self.site.home}"
        song, folder = self.site.ids["Rhyme"], self.site.ids["Kids"]
        archive = self.site.api.call(f"~/items/{folder}")["zipUrl"]
        found = [*dlna_requests(self.dlna.server), request_of(self.tv, "items?view=tracks"),
                 request_of(self.site.api, archive)]
        for user in self.apis:
            found += [request_of(user, f"{home}/{path}") for path in (
                "views/tracks", "search?q=rhyme", f"items/{song}", f"items/{folder}/queue")]
        for user in self.subsonics:
            found += [request_of(user, user.method(name, **parameters)) for name, parameters in (
                ("search3", {"query": ""}), ("getRandomSongs", {}), ("getArtistInfo", {"id": song}),
                ("getPlaylists", {}), ("download", {"id": folder}), ("stream", {"id": song}))]
        return found + [request_of(self.jellyfin, f"{path}ApiKey={self.jellyfin.token}")
                        for path in ("UserViews?", "Items?recursive=true&", "Items/Latest?")]

    def changes(self, name):
        """Each of them creates a playlist."""
        song = self.site.ids["Rhyme"]
        return [
            *(request_of(user, f"homes/{self.site.home}/playlists", "POST",
                         {"name": name, "items": [song]}) for user in self.apis),
            *(request_of(user, user.method("createPlaylist", songId=song) + f"&name={name}")
              for user in self.subsonics),
            request_of(self.jellyfin, f"Playlists?ApiKey={self.jellyfin.token}", "POST",
                       {"Name": name})]

    @contextlib.contextmanager
    def home_stopped(self):
        """The gateway's replies then come long after their clients have left."""
        suspend(self.site.pc.process.pid)
        try:
            yield
        finally:
            self.site.pc.process.send_signal(signal.SIGCONT)

    def send_and_leave(self, draw, request, may_reset):
        with socket.create_connection(("127.0.0.1", request[0]), PATIENCE) as link:
            if may_reset and draw.random() < 0.7:
                link.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            link.sendall(request[1])
            time.sleep(STAY_MAX_S * draw.random() ** 3)

    def test_changes_are_made_and_reads_end(self):
        draw = random.Random(int(os.environ.get("HEARTH_SEED", "1")))
        reads, names = self.reads(), []
        for port, request in reads:  # A refusal would leave nothing to cancel.
            with socket.create_connection(("127.0.0.1", port), PATIENCE) as link:
                link.sendall(request)
                self.assertEqual(link.recv(12, socket.MSG_WAITALL), b"HTTP/1.1 200", request[:80])
        for _ in range(sweep(12, 100)):
            with self.home_stopped() if draw.random() < 0.3 else contextlib.nullcontext():
                for _ in range(12):
                    if draw.random() < 0.7:
                        self.send_and_leave(draw, draw.choice(reads), may_reset=True)
                    else:  # A reset could destroy the request before the server has read it.
                        names.append(f"List{len(names)}")
                        change = draw.choice(self.changes(names[-1]))
                        self.send_and_leave(draw, change, may_reset=False)
            wait_for(f"the playlists up to {names[-1:]}",
                     lambda: sorted(self.site.api.titles("playlists")) == sorted(names))
        for user in (*self.apis, *self.subsonics, self.jellyfin, self.tv, self.dlna):
            self.assertIn("Rhyme", user.titles("tracks"), user)
        self.site.laptop.stop()
        self.assertEqual(self.site.laptop.process.returncode, 0, self.site.laptop.log()[-2000:])
        self.site.pc.stop_cleanly()


if __name__ == "__main__":
    unittest.main()
