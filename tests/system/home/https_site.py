"""A home that serves HTTPS, certificates for it, and an HTTP/2 client that obeys no rules."""

import contextlib
import pathlib
import socket
import ssl
import struct
import subprocess

from cluster import PROGRAM, wait_for
from harness import Home, plain_request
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


class HttpsHome(Home):
    """Runs on the data folder `data` as a service does, without a terminal. It must always end
    with the exit code 0, and its log covers all its starts."""

    def __init__(self, work, data, *flags):
        super().__init__(work / "pc", *flags)
        self.data, self.earlier_log = data, ""

    def up(self, *flags):
        self.stop()
        self.earlier_log = self.log() if self.process else ""
        self.launch("home", *self.flags, *flags, terminal=False)
        self.open_page_by_token()
        wait_for("the admin port", self.has_admin_port)
        return self

    def has_admin_port(self):
        with contextlib.suppress(OSError):
            return plain_request(self.admin_port, "/healthz")
        return None

    def stop(self):
        self.stop_cleanly()

    def log(self):
        return self.earlier_log + super().log()

    def status(self):
        return self.page.get("https")

    def wait_until(self, state, problem=""):
        def reached():
            status = self.status()
            return status["state"] == state and problem in status.get("problem", "") and status

        try:
            return wait_for(f"the state {state}", reached, pause=0.1)
        except AssertionError as late:
            raise AssertionError(f"{late}: {self.status()}") from None

    def https_command(self, *words):
        return self.attempt(*self.addressed("https", *words)[1:])

    def addressed(self, *words):
        return [PROGRAM, *words, "--to", f"http://127.0.0.1:{self.port}",
                "--token-file", self.data / "token"]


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
