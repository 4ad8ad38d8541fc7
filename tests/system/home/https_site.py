"""A home that serves HTTPS, certificates for it, and an HTTP/2 client that obeys no rules."""

import contextlib
import http.client
import json
import os
import pathlib
import re
import socket
import ssl
import struct
import subprocess

from cluster import PROGRAM, free_port, wait_for
from suite import PATIENCE

DATA, HEADERS, RST_STREAM, SETTINGS, PING, GOAWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
ACK, END_STREAM, END_HEADERS = 1, 1, 4
WINDOW_MAX = 2**31 - 1


def make_certificate(stem, name="localhost"):
    """A self-signed certificate and its key, in STEM.crt and STEM.key."""
    certificate, key = stem.with_suffix(".crt"), stem.with_suffix(".key")
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                    "ec_paramgen_curve:P-256", "-nodes", "-days", "2", "-subj", f"/CN={stem.name}",
                    "-addext", f"subjectAltName=DNS:{name},IP:127.0.0.1", "-out", certificate,
                    "-keyout", key], check=True, capture_output=True)
    return certificate, key


def plain_request(port, path, headers=None, method="GET", body=None):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
    try:
        connection.request(method, path, body, headers or {})
        answer = connection.getresponse()
        return answer.status, answer.headers, answer.read()
    finally:
        connection.close()


class Home:
    """`hearth home` on the data folder `data`, with a page and an admin port of its own."""

    def __init__(self, work, data, *arguments):
        self.data = data
        self.log_file = work / "home.log"
        self.port, self.admin_port = free_port(), free_port()
        self.command = [PROGRAM, "home", "--data", data, "--http", f"127.0.0.1:{self.port}",
                        "--admin", f"127.0.0.1:{self.admin_port}", *arguments]
        self.environment = {**os.environ, "XDG_RUNTIME_DIR": str(work / "run"),
                            "XDG_CONFIG_HOME": str(work / "config")}
        self.process = None

    def start(self, *more):
        def answers():
            if self.process.poll() is not None:
                raise AssertionError(f"the home ended: {self.log()[-2000:]}")
            try:
                return self.status() and plain_request(self.admin_port, "/healthz")
            except OSError:
                return None

        with open(self.log_file, "ab") as log:
            self.process = subprocess.Popen([*self.command, *more], stdout=log, stderr=log,
                                            env=self.environment)
        wait_for("the home's API", answers)
        return self

    def stop(self):
        if self.process and self.process.poll() is None:
            self.process.terminate()
            if self.process.wait(PATIENCE) != 0:
                raise AssertionError(f"exit code {self.process.returncode}: {self.log()[-2000:]}")

    def log(self):
        return self.log_file.read_text()

    def api(self, path, method="GET", body=None):
        token = (self.data / "token").read_text().strip()
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        status, _, text = plain_request(self.port, "/api/v1" + path, headers, method,
                                        body and json.dumps(body))
        if status >= 300:
            raise AssertionError(f"{method} {path}: {status} {text[:300]}")
        return json.loads(text or "{}")

    def status(self):
        return self.api("/https")

    def wait_until(self, state, problem=""):
        def reached():
            status = self.status()
            return status["state"] == state and problem in status.get("problem", "") and status

        try:
            return wait_for(f"the state {state}", reached, pause=0.1)
        except AssertionError as late:
            raise AssertionError(f"{late}: {self.status()}") from None

    def https_command(self, *words):
        return self.run("https", *words)

    def addressed(self, *words):
        return [PROGRAM, *words, "--to", f"http://127.0.0.1:{self.port}",
                "--token-file", self.data / "token"]

    def run(self, *words):
        return subprocess.run(self.addressed(*words), env=self.environment,
                              capture_output=True, text=True, timeout=PATIENCE, check=False)

    def metric(self, name):
        """The sum of the samples whose name and labels begin with `name`."""
        text = plain_request(self.admin_port, "/metrics")[2].decode()
        return sum(map(float, re.findall(rf"^{re.escape(name)}\S* (\S+)$", text, re.MULTILINE)))


def tls_socket(port, ca, name="localhost", protocol="http/1.1", source="127.0.0.1"):
    context = ssl.create_default_context(cafile=pathlib.Path(ca))
    context.set_alpn_protocols([protocol])
    with socket.create_connection(("127.0.0.1", port), PATIENCE, (source, 0)) as plain:
        return context.wrap_socket(plain, server_hostname=name)


def hpack_literal(text):
    """RFC 7541 5.2, without Huffman coding."""
    if len(text) < 127:
        return bytes([len(text)]) + text.encode()
    prefix, rest = bytearray([127]), len(text) - 127
    while rest >= 128:
        prefix.append(rest % 128 + 128)
        rest //= 128
    return bytes([*prefix, rest]) + text.encode()


class Http2Client:
    """Sends frames as it is told to. It does not decode response headers."""

    def __init__(self, connection, authority, stream_window=WINDOW_MAX):
        self.socket, self.authority = connection, authority
        self.reader = connection.makefile("rb")
        self.last_stream = -1
        self.bodies, self.ends = {}, {}  # By stream. An end is "complete" or an error code.
        self.goaway = None
        self.received = 0
        connection.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
        self.send(SETTINGS, 0, 0, struct.pack(">HI", 4, stream_window))
        self.grant(0, WINDOW_MAX - 65535)

    def close(self):
        self.reader.close()
        self.socket.close()

    def send(self, kind, flags, stream, payload=b""):
        self.socket.sendall(struct.pack(">I", len(payload))[1:]
                            + struct.pack(">BBI", kind, flags, stream) + payload)

    def grant(self, stream, size):
        self.send(WINDOW_UPDATE, 0, stream, struct.pack(">I", size))

    def get(self, path, headers=None):
        fields = {":method": "GET", ":scheme": "https", ":authority": self.authority,
                  ":path": path, **(headers or {})}
        self.last_stream += 2
        self.send(HEADERS, END_STREAM | END_HEADERS, self.last_stream,
                  b"".join(b"\0" + hpack_literal(name.lower()) + hpack_literal(value)
                           for name, value in fields.items()))
        self.bodies[self.last_stream] = bytearray()
        return self.last_stream

    def read_until(self, condition):
        """Returns False if the connection ends first."""
        while not condition():
            head = self.reader.read(9)
            if len(head) < 9:
                return False
            kind, flags, stream = struct.unpack(">BBI", head[3:])
            payload = self.reader.read(int.from_bytes(head[:3], "big"))
            self.received += 9 + len(payload)
            if kind == DATA:
                self.bodies[stream] += payload
            if kind in (DATA, HEADERS) and flags & END_STREAM:
                self.ends[stream] = "complete"
            elif kind == RST_STREAM:
                self.ends.setdefault(stream, int.from_bytes(payload, "big"))
            elif kind == PING and not flags & ACK:
                with contextlib.suppress(OSError):
                    self.send(PING, ACK, 0, payload)
            elif kind == GOAWAY:
                self.goaway = int.from_bytes(payload[4:8], "big")
        return True

    def fetch(self, path, headers=None):
        stream = self.get(path, headers)
        self.read_until(lambda: stream in self.ends)
        return bytes(self.bodies[stream])
