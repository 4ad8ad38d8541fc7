"""A home's certificate by ACME through the edge: lego against Pebble, and a CA that fails."""

import datetime
import http.server
import json
import os
import pathlib
import re
import shutil
import signal
import ssl
import subprocess
import threading
import time
import unittest
import urllib.parse
import urllib.request

from cluster import Cluster, EdgeCluster, alive, free_port, samples_at, wait_for
from harness import Site
from harness.site import new_folder
from home.https_site import Http2Client, HttpsHome, make_certificate, tls_socket
from suite import PATIENCE, long_only

PAGE = {"Hearth-Page": "1"}
BINDING_KEY = "k" * 64
NO_ORDER_S = 3  # Long enough for a home to hear of its edge and ask the CA again.


class RateLimitingCa(http.server.BaseHTTPRequestHandler):
    def do_GET(self):  # noqa: N802
        self.server.requests += 1
        body = json.dumps({"type": "urn:ietf:params:acme:error:rateLimited", "status": 429,
                           "detail": f"too many, retry after {self.server.until} UTC"}).encode()
        self.send_response(429)
        self.send_header("Content-Type", "application/problem+json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def take_over_home(cluster, media):
    """Ends the home of `hearth up --drills`. Returns the arguments that run it by hand."""
    pid = cluster.one("home")["pid"]
    words = pathlib.Path(f"/proc/{pid}/cmdline").read_text().split("\0")
    cluster.order({"order": "kill", "process": "home", "for_ms": 600_000})
    wait_for("the end of its home", lambda: not alive(pid))
    return ["--media", media, *(word for flag in ("--cluster", "--node-list")
                                for word in (flag, words[words.index(flag) + 1]))]


class NoEdgeTest(Site):
    def test_a_service_without_an_edge_is_shown_and_no_ca_is_asked(self):
        cluster = Cluster([self.work], regions="eu", options=["--drills"])
        self.addCleanup(cluster.close)
        home = HttpsHome(cluster.work, cluster.data / "home",
                         *take_over_home(cluster.start(), self.work))
        self.addCleanup(home.stop)
        home.up("--https", "--acme-directory", f"https://127.0.0.1:{free_port()}/dir")
        self.assertNotIn("url", home.wait_until("failing", "runs no edge"))
        self.assertFalse((home.data / "https/lego").exists())


class AcmeTest(Site):
    """The service is that of `hearth up --edge`. Each test runs its home, and a CA of its own."""

    @classmethod
    def setUpClass(cls):
        media = new_folder(cls)  # Each case has a `work` of its own.
        cls.cluster = EdgeCluster([media], options=["--drills"])
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start()
        cls.url = urllib.parse.urlsplit(cls.cluster.edge["url"])
        cls.directories = [each for each in cls.cluster.ready["processes"]
                           if each["role"] == "directory"]
        cls.arguments = take_over_home(cls.cluster, media)

    def setUp(self):
        self.api_certificate, self.api_key = make_certificate(self.work / "api")
        self.ca_port = free_port()
        self.home = HttpsHome(self.work, self.cluster.data / "home", *self.arguments,
                              "--acme-ca", self.api_certificate)
        self.addCleanup(self.home.stop)
        shutil.rmtree(self.home.data / "https", ignore_errors=True)

    def start_home(self, *flags):
        return self.home.up("--acme-directory", f"https://127.0.0.1:{self.ca_port}/dir", *flags)

    def spawn(self, *command):
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                   env={**os.environ, "PEBBLE_VA_NOSLEEP": "1",
                                        "PEBBLE_WFE_NONCEREJECT": "0"})
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def start_pebble(self, lifetime_s=86400, is_bound=False):
        """Returns the process, and the file with its root."""
        dns, management = f"127.0.0.1:{free_port()}", f"127.0.0.1:{free_port()}"
        (self.work / "pebble.json").write_text(json.dumps({"pebble": {
            "listenAddress": f"127.0.0.1:{self.ca_port}", "managementListenAddress": management,
            "certificate": str(self.api_certificate), "privateKey": str(self.api_key),
            "httpPort": self.url.port, "tlsPort": self.url.port,
            "certificateValidityPeriod": lifetime_s, "externalAccountBindingRequired": is_bound,
            "externalAccountMACKeys": {"kid-1": BINDING_KEY}}}))
        self.spawn("pebble-challtestsrv", "-defaultIPv4", "127.0.0.1", "-defaultIPv6", "", "-dns01",
                   dns, "-http01", "", "-https01", "", "-tlsalpn01", "", "-management",
                   "127.0.0.1:0")
        pebble = self.spawn("pebble", "-config", self.work / "pebble.json", "-dnsserver", dns)
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(
                context=ssl.create_default_context(cafile=self.api_certificate)))

        def root():
            try:
                return opener.open(f"https://{management}/roots/0", timeout=PATIENCE).read()
            except OSError:
                return None

        root_file = self.work / f"root-{pebble.pid}.pem"
        root_file.write_bytes(wait_for("Pebble", root))
        return pebble, root_file

    def connect(self, root):
        def attempt():
            try:
                return tls_socket(self.url.port, root, self.url.hostname, "h2")
            except ssl.SSLCertVerificationError:
                raise
            except OSError:  # The edge has not found the home yet.
                return None

        client = Http2Client(wait_for("a way to the home", attempt, pause=0.3), self.url.netloc)
        self.addCleanup(client.close)
        self.assertIn(b"signedIn", client.fetch("/api/v1/session", PAGE))
        return client

    def test_an_outage_is_shown_and_the_certificate_then_outlives_its_ca(self):
        self.assertEqual(self.start_home().status()["state"], "off")
        self.assertEqual(self.home.https_command("on").returncode, 0)
        status = self.home.wait_until("failing", "cannot be reached")
        self.assertIn("retryAt", status)
        self.assertIn("cannot be reached", self.home.admin("/readyz"))
        self.assertGreater(self.home.metric(
            'hearth_https_certificate_orders_total{outcome="unreachable"'), 0)
        pebble, root = self.start_pebble()
        ready = self.home.wait_until("ready")
        self.assertEqual(ready["url"], self.url.geturl())
        self.connect(root)
        for path in (self.home.data / "https").rglob("*"):
            self.assertEqual(path.stat().st_mode & 0o077, 0, path)
        self.assertIn("https.certificate_failed", self.home.log())
        self.assertNotIn(self.url.hostname, self.home.log())
        pebble.kill()
        self.home.stop()
        directory = self.cluster.one("directory", "eu")["pid"]
        os.kill(directory, signal.SIGSTOP)
        try:
            self.assertEqual(self.start_home().status(), ready)
        finally:
            os.kill(directory, signal.SIGCONT)
        self.connect(root)

    def test_an_invitation_waits_for_the_first_certificate(self):
        pebble, _ = self.start_pebble()
        pebble.send_signal(signal.SIGSTOP)
        self.start_home().https_command("on")
        with subprocess.Popen(self.home.addressed("login", "invite"), env=self.home.environment,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as invite:
            self.assertTrue(any("Waiting for the home's certificate" in line
                                for line in invite.stderr))
            pebble.send_signal(signal.SIGCONT)
            self.assertIn(f"{self.url.geturl()}/#/signin/", invite.stdout.read())

    @long_only  # It waits for a certificate to age. Another case renews early.
    def test_renewal_drops_no_connection_and_another_ca_is_asked_at_once(self):
        _, root = self.start_pebble(lifetime_s=24)
        first = self.start_home("--https").wait_until("ready")
        client = self.connect(root)
        wait_for("the renewal", lambda: self.home.status()["expiresAt"] > first["expiresAt"],
                 pause=0.25)
        self.assertIn(b"signedIn", client.fetch("/api/v1/session", PAGE))
        self.assertNotEqual(self.connect(root).socket.getpeercert(), client.socket.getpeercert())
        self.home.stop()
        self.ca_port = free_port()
        _, other_root = self.start_pebble()
        self.start_home("--https").wait_until("ready")
        self.connect(other_root)

    def test_a_certificate_for_an_earlier_domain_is_replaced(self):
        _, root = self.start_pebble()
        self.start_home("--https").wait_until("ready")
        self.home.stop()
        folder = self.home.data / "https"
        earlier = make_certificate(self.work / "earlier", "home.earlier.test")
        (folder / "certificate.pem").write_text("".join(each.read_text() for each in earlier))
        state = json.loads((folder / "state.json").read_text())
        state["url"] = "https://home.earlier.test"
        (folder / "state.json").write_text(json.dumps(state))
        self.start_home("--https")
        wait_for("the new name", lambda: self.home.status()["url"] == self.url.geturl())
        self.home.wait_until("ready")
        self.connect(root)

    def start_rate_limiting_ca(self):
        """Returns the server, and the time until which it refuses."""
        server = http.server.HTTPServer(("127.0.0.1", self.ca_port), RateLimitingCa)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.api_certificate, self.api_key)
        server.socket = context.wrap_socket(server.socket, server_side=True)
        until = datetime.datetime.now(datetime.UTC) + datetime.timedelta(hours=3)
        server.requests, server.until = 0, f"{until:%Y-%m-%d %H:%M:%S}"
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server, until

    def publish_policy(self, text, authorities):
        """Writes certificates.toml, and waits until every directory names so many CAs."""
        for each in self.directories:
            words = pathlib.Path(f"/proc/{each['pid']}/cmdline").read_text().split("\0")
            path = pathlib.Path(words[words.index("--cluster") + 1]).with_name("certificates.toml")
            path.write_text(text)
            self.addCleanup(path.unlink, missing_ok=True)
        wait_for("the policy", lambda: all(
            self.cluster.metrics(each).get("hearth_certificate_authorities") == authorities
            for each in self.directories), pause=0.2)

    def test_a_home_falls_back_to_the_services_second_ca_and_renews_early(self):
        def issued():
            return self.home.metric('hearth_https_certificate_orders_total{outcome="issued"')

        def reported():
            samples = " ".join(name for each in self.directories
                               for name in samples_at(each["admin"]))
            return [(outcome, port) for port, outcome in re.findall(
                r'certificates_total{authority="\S*:(\d+)",outcome="(\w+)"', samples)]

        refusing, _ = self.start_rate_limiting_ca()
        first = f'[[authority]]\ndirectory = "https://127.0.0.1:{self.ca_port}/dir"\n'
        self.ca_port = free_port()
        _, root = self.start_pebble(is_bound=True)
        second = (f'[[authority]]\ndirectory = "https://127.0.0.1:{self.ca_port}/dir"\n'
                  f'eab_kid = "kid-1"\neab_key = "{BINDING_KEY}"\n')
        self.publish_policy(first + second, 2)
        self.home.up("--https").wait_until("ready")
        self.assertEqual(refusing.requests, 1)
        before = self.connect(root).socket.getpeercert()

        self.assertEqual(self.home.https_command("renew").returncode, 0)
        wait_for("the owner's renewal", lambda: issued() == 2)
        self.assertNotEqual(self.connect(root).socket.getpeercert(), before)
        wait_for("the home's reports", lambda: sorted(reported()) == [
            ("first", str(self.ca_port)), ("rate_limited", str(refusing.server_port)),
            ("renewed", str(self.ca_port))], pause=0.2)

        self.home.stop()
        soon = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=2)
        self.publish_policy(
            f'renew_before = {soon:%Y-%m-%dT%H:%M:%SZ}\nrenew_within = "0s"\n{second}', 1)
        self.assertEqual(self.home.up("--https").status()["state"], "ready")
        wait_for("the operator's renewal", lambda: issued() == 1)
        self.assertNotIn(BINDING_KEY, self.home.log() + self.cluster.log())

        self.publish_policy("[[authority]]\ndirectory = 'http://ca.test'\n", 1)
        wait_for("the complaint", lambda: b"certificates.toml:1: an authority needs an https URL"
                 in self.cluster.run("cluster", "check").stdout, pause=0.5)

    def test_lego_5_gets_its_flags_after_the_command(self):
        """The stand-in refuses global flags as lego 5 does, and passes the rest to lego 4."""
        lego = self.work / "lego5"
        lego.write_text(f"""#!/bin/bash
[[ $1 == run ]] || {{ echo "flag provided but not defined: -server"; exit 1; }}
[[ $* != *--tls.port* ]] || exit 1
shift
exec {shutil.which("lego")} "${{@/--tls.address/--tls.port}}" run
""")
        lego.chmod(0o755)
        _, root = self.start_pebble()
        self.start_home("--https", "--lego", lego).wait_until("ready")
        self.connect(root)

    def test_a_rate_limit_is_kept_over_a_restart_and_against_the_owner(self):
        server, until = self.start_rate_limiting_ca()
        status = self.start_home("--https").wait_until("failing", "rate-limiting")
        self.assertEqual(status["retryAt"], f"{until:%Y-%m-%dT%H:%M:%SZ}")
        self.start_home("--https")
        self.home.https_command("on")
        self.home.https_command("renew")
        self.home.wait_until("failing", "rate-limiting")
        time.sleep(NO_ORDER_S)
        self.assertEqual((self.home.status(), server.requests), (status, 1))

    def test_a_missing_lego_is_shown_and_a_running_one_shows_no_secret_and_is_ended(self):
        lego, secret = self.work / "lego", self.work / "eab"
        secret.write_text("c2VjcmV0+/8=\n")
        self.start_home("--https", "--lego", lego, "--acme-eab-kid", "kid-1",
                        "--acme-eab-key-file", secret)
        self.home.wait_until("failing", "lego is not installed")
        lego.symlink_to(shutil.which("lego"))
        silent_ca = http.server.HTTPServer(("127.0.0.1", self.ca_port), RateLimitingCa)
        self.addCleanup(silent_ca.server_close)
        self.home.https_command("on")

        def running_lego():
            tasks = pathlib.Path(f"/proc/{self.home.process.pid}/task").glob("*/children")
            try:
                children = [pathlib.Path("/proc", pid) for task in tasks
                            for pid in task.read_text().split()]
                return [each for each in children
                        if "--kid=kid-1" in (each / "cmdline").read_text()]
            except OSError:  # A thread or a prober has just ended.
                return None

        (process,) = wait_for("lego", running_lego)
        self.assertNotIn("c2VjcmV0", (process / "cmdline").read_text())
        self.assertIn("LEGO_EAB_HMAC=c2VjcmV0-_8\0", (process / "environ").read_text())
        self.home.stop()
        self.assertFalse(alive(process.name))


if __name__ == "__main__":
    unittest.main()
