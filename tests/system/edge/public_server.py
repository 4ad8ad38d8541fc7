"""A server on the ports 443 and 80 of a network of its own, with a name server and Pebble."""

import http.client
import json
import os
import pathlib
import re
import ssl
import subprocess
import urllib.parse

from cluster import wait_for
from home.https_site import make_certificate
from servers.host import HostSite
from servers.namespaces import needs_namespaces, run_in_namespaces
from suite import PATIENCE

DOMAIN = "homes.hearth.test"


def run_in_own_network() -> None:
    os.environ.update(no_proxy="*", NO_PROXY="*")
    run_in_namespaces("--net")


def fetch(url: str, root: pathlib.Path | None = None) -> tuple[str, bytes] | None:
    """The page and the certificate that it came with, or None if a browser would show an error."""
    parts = urllib.parse.urlsplit(url)
    connection = http.client.HTTPSConnection(parts.netloc, timeout=PATIENCE,
                                             context=ssl.create_default_context(cafile=root))
    try:
        connection.connect()
        certificate = connection.sock.getpeercert(binary_form=True)
        connection.request("GET", parts.path)
        answer = connection.getresponse()
        return (answer.read().decode(), certificate) if answer.status == 200 else None
    except OSError:
        return None
    finally:
        connection.close()


@needs_namespaces
class PublicServerTest(HostSite):
    def setUp(self) -> None:
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        (self.work / "resolv.conf").write_text("nameserver 127.0.0.1\n")
        self.mount("--bind", self.work / "resolv.conf", "/etc/resolv.conf")
        self.spawn("pebble-challtestsrv", "-defaultIPv4", "", "-defaultIPv6", "", "-dns01",
                   "127.0.0.1:53", "-http01", "", "-https01", "", "-tlsalpn01", "", "-management",
                   "127.0.0.1:8055")
        self.ca_server, self.ca_key = make_certificate(self.work / "ca")
        self.root = self.work / "root.pem"
        self.server = self.machine("server")
        self.server.environment["SSL_CERT_FILE"] = str(self.ca_server)

    def mount(self, *words: str | pathlib.Path) -> None:
        subprocess.run(["mount", *words], check=True)
        self.addCleanup(subprocess.run, ["umount", "--lazy", words[-1]], check=True)

    def spawn(self, *command: str | pathlib.Path) -> subprocess.Popen[bytes]:
        quick = {**os.environ, "PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"}
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                   env=quick)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def start_pebble(self, lifetime_s: int = 86400) -> subprocess.Popen[bytes]:
        (self.work / "pebble.json").write_text(json.dumps({"pebble": {
            "listenAddress": "127.0.0.1:14000", "managementListenAddress": "127.0.0.1:15000",
            "certificate": str(self.ca_server), "privateKey": str(self.ca_key), "httpPort": 80,
            "tlsPort": 443, "certificateValidityPeriod": lifetime_s}}))
        pebble = self.spawn("pebble", "-config", self.work / "pebble.json", "-dnsserver",
                            "127.0.0.1:53")
        self.root.write_text(wait_for(
            "Pebble", lambda: fetch("https://127.0.0.1:15000/roots/0", self.ca_server))[0])
        return pebble

    def serve(self) -> str:
        """Step 1 of first_server.md. Returns the link that `hearth invite` prints."""
        self.server.serve("--public", "127.0.0.1", "--domain", DOMAIN, until="https on")
        printed = self.server.attempt("invite", "--data", self.server.data).stderr
        return str(re.findall(r"https://\S+", printed)[0])

    def name_pebble(self) -> None:
        (self.server.data / "certificates.toml").write_text(
            '[[authority]]\ndirectory = "https://127.0.0.1:14000/dir"\n')

    def create_record(self, address: str = "127.0.0.1") -> None:
        def order(verb: str) -> bool:
            return subprocess.run(
                ["curl", "-sf", f"http://127.0.0.1:8055/{verb}", "--data",
                 json.dumps({"host": DOMAIN, "addresses": [address]})], check=False).returncode == 0

        wait_for("the name server", lambda: order("clear-a") and order("add-a"))
