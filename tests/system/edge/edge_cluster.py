"""A cluster with an edge, and raw TLS clients for it."""

import contextlib
import json
import pathlib
import socket
import ssl
import subprocess
import urllib.parse

from clocks import Clocks
from cluster import EdgeCluster, alive, free_port, padded_film, wait_for
from harness import Site
from servers.supervisor import states_of
from suite import PATIENCE

ALERT, HANDSHAKE = 21, 22
STRANGER = "127.0.0.2"
SEGMENT_PAUSE_S = 0.02  # Lets the edge read a segment alone.


def client_hello(name):
    """The first flight of OpenSSL's client."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    outgoing = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        context.wrap_bio(ssl.MemoryBIO(), outgoing, server_hostname=name).do_handshake()
    return outgoing.read()


def connect(address, source=STRANGER):
    host, port = address.rsplit(":", 1)
    link = socket.create_connection((host, int(port)), PATIENCE, (source, 0))
    link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return link


def first_answer(address, *segments):
    """The type of the first TLS record that comes back, or None if the connection ends."""
    with connect(address) as link, contextlib.suppress(ConnectionError):
        for segment in segments[:-1]:
            link.sendall(segment)
            link.settimeout(SEGMENT_PAUSE_S)
            with contextlib.suppress(TimeoutError):
                return next(iter(link.recv(1)), None)
        link.settimeout(PATIENCE)
        link.sendall(segments[-1])
        return next(iter(link.recv(1)), None)
    return None


def start_ca(ca, edge_port):
    """Runs the CA of `hearth up --edge`. Returns its root's path and a home's flags for it."""
    port = free_port()
    ca.data.mkdir(parents=True)
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-noenc", "-subj",
                    "/CN=a", "-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1", "-keyout",
                    "server.key", "-out", "server.pem"], cwd=ca.data, capture_output=True,
                   check=True)
    ca.start("test-ca", "--acme", port, "--management", free_port(), "--dns", free_port(),
             "--edge-host", "127.0.0.1", "--edge-port", edge_port, "--ready-fd", 1, until="ready")
    return ca.data / "current_root.pem", ("--acme-directory", f"https://127.0.0.1:{port}/dir",
                                          "--acme-ca", ca.data / "server.pem")


class EdgeTest(Site):
    """Starts one `hearth up --edge` for the tests of a class."""

    film_mib = 8

    @classmethod
    def setUpClass(cls):
        cls.film = padded_film(cls.work / "Big.mp4", cls.film_mib).read_bytes()
        cls.cluster = EdgeCluster([cls.work], options=["--drills"])
        cls.clocks = Clocks(cls.cluster.work)
        cls.cluster.environment.update(cls.clocks.environment)
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(1)
        cls.address = cls.cluster.edge["address"]
        cls.name = urllib.parse.urlsplit(cls.cluster.edge["url"]).hostname
        cls.browser = cls.cluster.sign_in()

    def film_url(self):
        item = f"homes/{self.cluster.home()['id']}/items/{self.cluster.media_items()[0]['id']}"
        status, _, body = self.cluster.https("/api/v1/" + item, self.browser)
        self.assertEqual(status, 200, body)
        return json.loads(body)["mediaUrl"]

    def plays(self, url):
        with contextlib.suppress(OSError):
            return self.cluster.https(url, self.browser)[2] == self.film
        return False

    @contextlib.contextmanager
    def down(self, *names):
        before = self.cluster.ready
        for name in names:
            answer = self.cluster.order(
                {"order": "kill", "process": name, "for_ms": PATIENCE * 1000})
            self.assertNotIn("error", answer)
        pids = [each["pid"] for each in before["processes"]
                if pathlib.Path(each["data"]).name in names]
        wait_for("their end", lambda: not any(map(alive, pids)))
        try:
            yield
        finally:
            self.cluster.order({"order": "heal"})
            wait_for("the new ready file", lambda: self.cluster.ready != before)
            self.assertEqual(set(states_of(self.cluster).values()), {"serving"})
