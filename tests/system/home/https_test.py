"""A home's public server with the owner's certificate or reverse proxy, and its limits."""

import concurrent.futures
import contextlib
import http.client
import json
import re
import socket
import ssl
import subprocess
import threading
import time
import unittest

from cluster import free_port, padded_film, resident_bytes, sha256, timed, wait_for
from ffmpeg_tools import output_of
from harness import Site, plain_request
from home.https_site import PING, RST_STREAM, Http2Client, HttpsHome, make_certificate, tls_socket
from suite import PATIENCE, sweep

FILM_MIB = 24
PAGE = {"Hearth-Page": "1"}
READER_STALL_S = 0.5  # Lets the home fill every buffer that it has.
NO_RESET_S = 2.5  # By then the home would have reset a connection that lags behind.


def is_closed(connection):
    connection.setblocking(False)
    try:
        return connection.recv(1) == b""
    except BlockingIOError:
        return False
    except OSError:
        return True


class OwnCertificateTest(Site):
    @classmethod
    def setUpClass(cls):
        (cls.work / "media").mkdir()
        cls.film = padded_film(cls.work / "media/Colours.mp4", FILM_MIB).read_bytes()
        cls.ca, key = make_certificate(cls.work / "own")
        cls.port = free_port()
        cls.authority = f"localhost:{cls.port}"
        cls.url = "https://" + cls.authority
        cls.home = HttpsHome(
            cls.work, cls.work / "data", "--standalone", "--media", cls.work / "media",
            "--public-url", f"LocalHost:{cls.port}/", "--public-listen", f"127.0.0.1:{cls.port}",
            "--tls-certificate", cls.ca, "--tls-key", key)
        cls.addClassCleanup(cls.home.stop)
        cls.home.up()
        cls.item = cls.home.settle().call("GET", "search?q=colours")["items"][0]["id"]
        cls.film_path = cls.new_link()[1]

    @classmethod
    def new_link(cls):
        link = cls.home.call("POST", "links", {"item": cls.item}, 201)
        return link["id"], link["mediaUrl"].removeprefix(cls.url)

    def curl(self, path, *arguments):
        return output_of(["curl", "-sS", "--noproxy", "*", "--cacert", self.ca, *arguments,
                          self.url + path])

    def status_of(self, path, *arguments):
        return int(self.curl(path, "-o", "/dev/null", "-w", "%{http_code}", *arguments))

    def http2(self, **more):
        client = Http2Client(tls_socket(self.port, self.ca, protocol="h2"), self.authority, **more)
        self.addCleanup(client.close)
        return client

    def test_both_protocols_and_tls_versions_carry_the_film_and_its_ranges(self):
        for version, flags in (("2", ["--http2"]), ("1.1", ["--http1.1"]),
                               ("2", ["--tls-max", "1.2"])):
            with self.subTest(flags=flags):
                self.assertEqual(sha256(self.curl(self.film_path, *flags)), sha256(self.film))
                self.assertEqual(self.curl(self.film_path, "-r", "5-300004", *flags),
                                 self.film[5:300005])
                head = self.curl(self.film_path, "-I", *flags).decode().lower()
                for line in (f"http/{version} 200", f"content-length: {len(self.film)}",
                             "strict-transport-security: max-age=", "options: nosniff"):
                    self.assertIn(line, head)
        small_windows = subprocess.run(
            ["nghttp", "-w", "12", "-W", "13", "-H", "range: bytes=-600000",
             self.url + self.film_path], capture_output=True, check=True)
        self.assertEqual(small_windows.stdout, self.film[-600000:])

    def test_wrong_requests_are_refused_on_both_protocols(self):
        (self.work / "large").write_bytes(b"x" * 600_000)
        for protocol in ("--http2", "--http1.1"):
            for status, *flags in ((421, "-H", "Host: other.localhost"),
                                   (403, "-H", "Origin: https://other.localhost"),
                                   (200, "-H", f"Origin: {self.url}"),
                                   (431, "-H", "X-Long: " + "x" * 20_000),
                                   (413, "--data-binary", f"@{self.work}/large")):
                with self.subTest(protocol=protocol, status=status):
                    self.assertEqual(self.status_of("/", protocol, *flags), status)
        self.assertIn(b"speaks HTTPS", plain_request(self.port, "/")[2])

    def test_a_login_over_http2_survives_cookie_crumbs(self):
        secret = self.home.call("POST", "logins/invitations", status=201)["url"].rsplit("/", 1)[1]
        head = self.curl("/api/v1/session", "-i", "-H", "Hearth-Page: 1", "--json",
                         json.dumps({"invitation": secret, "name": "curl"})).decode()
        cookie = re.search(r"set-cookie: ([^;]+)", head)[1]
        session = self.http2().fetch("/api/v1/session", {**PAGE, "cookie": "a=b", "Cookie": cookie})
        self.assertTrue(json.loads(session)["signedIn"])

    def test_a_session_resumes_by_ticket(self):
        context = ssl.create_default_context(cafile=self.ca)
        session, was_resumed = None, []
        for _ in range(2):
            with context.wrap_socket(socket.create_connection(("127.0.0.1", self.port), PATIENCE),
                                     server_hostname="localhost", session=session) as connection:
                connection.sendall(f"HEAD / HTTP/1.1\r\nHost: {self.authority}\r\n\r\n".encode())
                self.assertIn(b" 200 ", connection.recv(4096))
                session = connection.session
                was_resumed.append(connection.session_reused)
        self.assertEqual(was_resumed, [False, True])

    def test_paused_streams_block_nobody_and_hold_little_memory(self):
        before = resident_bytes(self.home.process.pid)
        client = self.http2(stream_window=1000)
        paused = [client.get(self.film_path) for _ in range(8)]
        client.read_until(lambda: all(len(client.bodies[each]) == 1000 for each in paused))
        self.assertIn(b"signedIn", client.fetch("/api/v1/session", PAGE))
        self.assertLess(resident_bytes(self.home.process.pid) - before, len(self.film))
        client.grant(paused[3], len(self.film))
        client.read_until(lambda: paused[3] in client.ends)
        self.assertEqual(sha256(client.bodies[paused[3]]), sha256(self.film))

    def test_a_small_answer_overtakes_a_download(self):
        client = self.http2()
        client.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 65536)
        film = client.get(self.film_path)
        client.read_until(lambda: len(client.bodies[film]) > 2_000_000)
        time.sleep(READER_STALL_S)
        before = client.received
        self.assertIn(b"signedIn", client.fetch("/api/v1/session", PAGE))
        self.assertLess(client.received - before, 1 << 20)

    def test_a_revoked_link_resets_its_stream_and_no_other(self):
        link, path = self.new_link()
        client = self.http2(stream_window=1000)
        revoked, kept = client.get(path), client.get(self.film_path)
        client.read_until(lambda: client.bodies[revoked] and client.bodies[kept])
        self.home.call("DELETE", f"links/{link}", status=204)
        self.assertTrue(client.read_until(lambda: revoked in client.ends))
        self.assertNotEqual(client.ends[revoked], "complete")
        client.fetch("/api/v1/session", PAGE)
        time.sleep(NO_RESET_S)
        client.grant(kept, len(self.film))
        client.read_until(lambda: kept in client.ends)
        self.assertEqual(sha256(client.bodies[kept]), sha256(self.film))

    def test_a_revoked_link_resets_the_connection_of_a_reader_that_lags(self):
        link, path = self.new_link()
        older, first_byte = self.http2(), {"range": "bytes=0-0"}
        older.fetch(self.film_path, first_byte)
        client = self.http2()
        stream = client.get(path)
        client.read_until(lambda: client.bodies[stream])
        self.home.call("DELETE", f"links/{link}", status=204)
        with timed("https.revoked_reader_reset_s", 10):
            wait_for("the reset",
                     lambda: client.socket.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR))
        # The timer for idle connections would have ended this one first.
        self.assertEqual(older.fetch(self.film_path, first_byte), self.film[:1])

    def test_a_stranger_gets_whole_answers_and_less_than_2_mib(self):
        client = self.http2()
        page = client.fetch("/")
        while client.goaway is None:
            batch = [client.get("/") for _ in range(50)]
            client.read_until(lambda last=batch[-1]: last in client.ends)
        client.read_until(lambda: False)
        self.assertEqual(client.goaway, 0)
        self.assertLess(client.received, 2 << 20)
        for stream, body in client.bodies.items():
            self.assertEqual(body, page if client.ends.get(stream) == "complete" else b"")

    def test_floods_of_resets_and_pings_end_their_connection(self):
        def reset(client):
            client.send(RST_STREAM, 0, client.get("/"), (8).to_bytes(4, "big"))

        for flood in (reset, lambda client: client.send(PING, 0, 0, b"12345678")):
            client = self.http2()
            with self.assertRaises(OSError):
                for _ in range(2_000_000):
                    flood(client)
        self.assertGreater(self.home.metric('hearth_https_refused_total{reason="stranger_'), 0)
        self.assertEqual(self.status_of("/"), 200)

    def read_range(self, _=None):
        connection = http.client.HTTPConnection(self.authority)
        with tls_socket(self.port, self.ca) as connection.sock:
            connection.request("GET", self.film_path, headers={"Range": "bytes=0-9999"})
            return connection.getresponse().read()

    def test_ordinary_use_hits_no_limit(self):
        refused = self.home.metric("hearth_https_refused_total")
        with concurrent.futures.ThreadPoolExecutor(60) as pool:
            answers = set(pool.map(self.read_range, range(sweep(60, 300))))
        self.assertEqual(answers, {self.film[:10000]})
        self.assertEqual(self.home.metric("hearth_https_refused_total"), refused)

    def test_a_listener_plays_and_gets_in_during_a_flood_from_the_same_address(self):
        listener = self.http2(stream_window=1000)
        film = listener.get(self.film_path)
        listener.read_until(lambda: listener.bodies[film])
        idle = [self.enterContext(socket.create_connection(("127.0.0.1", self.port)))
                for _ in range(400)]
        wait_for("the oldest to give way", lambda: sum(map(is_closed, idle)) >= 400 - 128)
        self.assertFalse(is_closed(idle[-1]), "the handshake deadline has closed them")
        is_over = threading.Event()

        def flood():
            while not is_over.is_set():
                with contextlib.suppress(OSError):
                    tls_socket(self.port, self.ca).close()

        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            try:
                for _ in range(sweep(2, 8)):
                    pool.submit(flood)
                self.assertEqual({self.read_range() for _ in range(sweep(3, 10))},
                                 {self.film[:10000]})
                listener.grant(film, len(self.film))
                listener.read_until(lambda: film in listener.ends)
            finally:
                is_over.set()
        self.assertEqual(sha256(listener.bodies[film]), sha256(self.film))
        with timed("https.silent_connections_closed_s", 20):
            wait_for("the handshake deadline", lambda: all(map(is_closed, idle)), pause=0.5)


class OwnersSetupTest(Site):
    def setUp(self):
        (self.work / "media").mkdir()
        self.home = HttpsHome(self.work, self.work / "data", "--standalone", "--media",
                              self.work / "media")
        self.addCleanup(self.home.stop)
        self.port = free_port()
        self.public = ["--public-url", f"https://localhost:{self.port}",
                       "--public-listen", f"127.0.0.1:{self.port}"]

    def test_a_replaced_certificate_is_used_and_a_broken_one_is_not(self):
        first, first_key = make_certificate(self.work / "first")
        second, second_key = make_certificate(self.work / "second")
        both = self.work / "both.pem"
        pasted = (first.read_text().strip() + first_key.read_text()).replace("\n", " \r\n  ")
        both.write_bytes(pasted.encode("utf-16"))
        self.home.up(*self.public, "--tls-certificate", both)
        client = Http2Client(tls_socket(self.port, first, protocol="h2"), f"localhost:{self.port}")
        self.addCleanup(client.close)
        both.write_text(second.read_text() + first_key.read_text())
        self.home.wait_until("failing", "does not belong")
        tls_socket(self.port, first).close()
        both.write_text(second.read_text() + second_key.read_text())
        self.home.wait_until("ready")
        tls_socket(self.port, second).close()
        self.assertIn(b"signedIn", client.fetch("/api/v1/session", PAGE))

    def test_a_proxy_gets_plain_http_and_off_survives_a_restart(self):
        self.home.up("--public-url", "music.example", "--public-listen", str(self.port))
        self.assertEqual(self.home.status(), {"enabled": True, "mode": "own", "state": "ready",
                                              "url": "https://music.example"})
        for host, status in (("music.example", 200), (f"127.0.0.1:{self.port}", 200),
                             ("other.example", 421)):
            self.assertEqual(plain_request(self.port, "/", {"Host": host})[0], status)
        self.assertIn("HTTPS is off", self.home.https_command("off").stdout)
        self.home.up("--public-url", "music.example", "--public-listen", str(self.port))
        with self.assertRaises(ConnectionRefusedError):
            plain_request(self.port, "/")
        turned_on = json.loads(self.home.https_command("on", "--json").stdout)
        self.assertEqual(turned_on["state"], "ready")
        self.assertEqual(plain_request(self.port, "/", {"Host": "music.example"})[0], 200)

    def test_a_standalone_home_is_off_and_says_why_it_has_no_edge(self):
        self.home.up("--acme-directory", f"https://127.0.0.1:{self.port}/dir")
        self.assertEqual(self.home.status(), {"enabled": False, "mode": "edge", "state": "off"})
        self.assertFalse((self.home.data / "https").exists())
        turned_on = self.home.https_command("on")
        self.assertIn("accepts the terms", turned_on.stderr)
        self.assertIn("joined no service", turned_on.stdout)
        self.assertEqual(self.home.https_command("status").returncode, 7)
        self.home.stop()
        (self.home.data / "https/state.json").write_text("{")
        self.home.up(*self.public).wait_until("off", "state.json")

    def test_mistakes_name_their_remedy(self):
        certificate, key = make_certificate(self.work / "own")
        locked = self.work / "locked.key"
        subprocess.run(["openssl", "pkey", "-in", key, "-aes128", "-passout", "pass:secret", "-out",
                        locked], check=True)
        for remedy, *flags in (
                ("must begin with https://", "--public-url", "http://music.example"),
                ("cannot have a path", "--public-url", "https://example.org/music"),
                ("need home.public_url", "--tls-certificate", certificate),
                ("no PEM private key", *self.public, "--tls-certificate", certificate),
                ("passphrase", *self.public, "--tls-certificate", certificate, "--tls-key", locked),
                ("missing.pem", *self.public, "--tls-certificate", self.work / "missing.pem"),
                ("range like", *self.public, "--trusted-proxy", "nginx"),
                ("home.public_listen", *self.public[:3], f"127.0.0.1:{self.home.port}")):
            with self.subTest(remedy):
                run = self.home.attempt("home", *self.home.flags, *flags, "--data", self.home.data)
                self.assertIn(run.returncode, (1, 2, 4))
                self.assertIn(remedy, run.stderr)


if __name__ == "__main__":
    unittest.main()
