"""The part `three_servers` of the service journey. It follows docs/operating/three_servers.md, with
the settings and configuration files that the guide shows.

    home --- router (NAT) --- internet --- friend (NAT) --- guest (the phone)
                           |   |    |    |    |
                        edge  two three monitor ca
                           +---+----+----+  the private network

A folder stands for the bucket, openssl for certbot, a shell for ssh, and this file for systemd. The
servers share one /etc/hearth.
"""

import contextlib
import http.server
import json
import os
import re
import shlex
import shutil
import socket
import ssl
import stat
import textwrap
import threading
import time
import urllib.parse

import network
from browsers import started
from edge_site import DOMAIN, set_addresses
from household import DATA, MEDIA, TRACK
from machine import SOURCE, eventually, run, step
from service_phones import NO_POWER
from suite import PATIENCE
from two_lans import on_host
from years_servers import HOSTS, Servers

GUIDE = (SOURCE / "docs/operating/three_servers.md").read_text()
PRIVATE = {"edge": "10.0.0.1", "two": "10.0.0.2", "three": "10.0.0.3", "monitor": "10.0.0.9"}
WEBHOOK = 8080
WOKEN_WITHIN_S = 180
DEGRADED = 7
CLOSED_EDGE = """table ip closed { chain input {
  type filter hook input priority filter; tcp dport 443 drop; }; }"""
CALL_POLL_S = 1
AFTER_DRAIN_S = 30  # As the manual says.
CRASH_DOWN_S, CRASH_UP_S = 2, 6  # The rhythm of a server that keeps crashing.


def replaced(text, words):
    for old, new in {**words, "https://alerts.example.net": f"http://127.0.0.1:{WEBHOOK}"}.items():
        text = text.replace(old, str(new))
    return text


def create_private_network():
    network.add_host("monitor")
    network.ip("internet",
               "link add name monitor up master switch type veth peer wan netns monitor")
    network.configure("monitor", "wan", "192.0.2.10")
    network.ip("internet", "link add name private up type bridge")
    for host, address in PRIVATE.items():
        network.ip("internet",
                   f"link add name to-{host} up master private type veth peer vpn netns {host}")
        network.configure(host, "vpn", address)


@contextlib.contextmanager
def webhook():
    """Yields a list that gets the receiver, the name and the summary of each alert that fires."""
    calls = []

    class Receiver(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            alerts = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["alerts"]
            calls.extend(
                (self.path[1:], each["labels"]["alertname"], each["annotations"]["summary"])
                for each in alerts if each["status"] == "firing")
            self.send_response(200)
            self.end_headers()

        def do_GET(self):
            calls.append((self.path[1:], "", ""))
            self.send_response(200)
            self.end_headers()

        def log_message(self, *_):
            pass

    with on_host("monitor"):
        server = http.server.HTTPServer(("", WEBHOOK), Receiver)
    with server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield calls
        finally:
            server.shutdown()


class Service:
    def __init__(self, servers):
        self.servers, self.work = servers, servers.work
        self.etc = self.work / "etc"
        self.etc.mkdir()
        (self.work / "bucket/exports").mkdir(parents=True)
        self.calls = servers.stack.enter_context(webhook())
        self.first = servers.running["edge"] = servers.machine("first", "edge")
        servers.invitation = self.first.start(
            "serve", "--public", HOSTS["edge"], "--domain", DOMAIN, until=r"(hearth://\S+)\n")[1]
        servers.offline.mkdir()
        for key in (self.first.folder / DATA / "server").glob("root-?.key"):
            shutil.move(key, servers.offline)
        home = servers.machine("home", "home")
        servers.join_home(home, "ann", "--media", MEDIA / "Music")
        self.phone = servers.phone(home)
        self.records = []
        self.probe = self.link = None

    def settings(self, host):
        """The guide's /etc/default/hearth for that server."""
        text = replaced(re.search(r"(?s)```sh\n(.*?)```", GUIDE)[1], {
            "two.example.net": HOSTS[host], "10.0.0.2": PRIVATE[host], "homes.example.net": DOMAIN,
            "s3://my-bucket": self.work / "bucket", "/var/lib/hearth": DATA,
            "=THUMBPRINT": "=" + "a" * 43,
            **({" --join /etc/hearth/invitation": ""} if host == "edge" else {}),
            "/etc/hearth": self.etc})
        return dict(each.split("=", 1) for each in shlex.split(text) if each.startswith("HEARTH"))

    def start(self, host, until="Hearth serves"):
        settings, server = self.settings(host), self.servers.running[host]
        server.as_user += [f"{name}={value}" for name, value in settings.items()
                           if f"{name}={value}" not in server.as_user]
        return server.start("serve", *settings["HEARTH_SERVE_OPTIONS"].split(), until=until)

    def export(self, host):
        self.servers.running[host].hearth("cluster", "export",
                                          *self.settings(host)["HEARTH_EXPORT_OPTIONS"].split())

    def assert_warns(self, words):
        assert words in str(self.first.json("cluster", "check")["warnings"])

    def assert_plays(self):
        assert eventually(lambda: self.phone.play("dawn")) == TRACK.read_bytes()

    def query(self, expression):
        return run(*network.enter("monitor"), "promtool", "query", "instant",
                   "http://127.0.0.1:9090", expression).strip().splitlines()

    def assert_probes(self, value):
        assert len(self.query(f"probe_success == {value}")) == len(HOSTS) + 1

    def pages(self):
        return [call[1:] for call in self.calls if call[0] == "pager"]

    def await_call(self, receiver, alert, words, since):
        while not any(call[:2] == (receiver, alert) and words in call[2] for call in self.calls):
            assert time.monotonic() - since < WOKEN_WITHIN_S, (alert, self.calls)
            time.sleep(CALL_POLL_S)
        print(f"{alert} after {time.monotonic() - since:.0f} s ... ", end="", flush=True)

    @step("The first server gets its settings, and admits two more")
    def grow(self):
        self.first.hearth("cluster", "export-key", self.etc / "exports.key")
        (self.etc / "invitation").write_text(self.first.hearth("invite"))
        (self.etc / "invitation").chmod(0o600)
        self.first.stop()
        self.start("edge")
        for host in ("two", "three"):
            self.servers.running[host] = self.servers.machine(host, host)
            request = self.start(host, until=r"cluster admit '(\S+)'")[1]
            printed = run("sh", "-c", '"$@" 2>&1', "sh", *self.first.command(
                "cluster", "admit", request, "--root", self.servers.offline / "root-1.key"))
        self.records = re.findall(rf"\*\.{re.escape(DOMAIN)}\.  A  (\S+)", printed)
        assert self.records == list(HOSTS.values()), printed

    @step("The check names what depends on one server, until the guide has mended it")
    def spread(self):
        self.export("edge")
        eventually(lambda: self.assert_warns(f"DNS leads *.{DOMAIN} only to {HOSTS['edge']}"))
        self.assert_warns("only this server exports")
        for name in (DOMAIN, f"check.{DOMAIN}", self.phone.host):  # It knows no wildcards.
            set_addresses(name, self.records)
        self.export("two")
        self.export("three")
        self.renew()

        def is_content():
            for server in self.servers.running.values():
                printed = server.hearth("cluster", "check")
                assert printed.endswith("1 may fail\n") and printed in GUIDE, printed

        eventually(is_content)

    def renew(self, down="", code=0):
        """Makes a certificate, and runs the guide's hook. The server at `down` does not answer."""
        live, tools = self.work / "live", self.work / "hook"
        for folder in (live, tools):
            folder.mkdir(exist_ok=True)
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
            "-noenc", "-subj", "/CN=site", "-addext", f"subjectAltName=DNS:{DOMAIN}",
            "-keyout", live / "privkey.pem", "-out", live / "fullchain.pem")
        hook = textwrap.dedent(re.search(r"(?m)^    #!/bin/sh\n(    .*\n)+", GUIDE)[0])
        (tools / "ssh").write_text(
            f'#!/bin/sh\n[ "$1" != "{down}" ] || exit 255\nshift\nexec sh -c "$*"\n')
        (tools / "ssh").chmod(0o700)
        run("env", f"PATH={tools}:/usr/bin:/bin", "sh", "-c", replaced(hook, {
            "/etc/letsencrypt/live/homes.example.net": live, "/etc/hearth": self.etc,
            "chown hearth": f"chown {os.getuid()}"}), code=code)
        assert stat.S_IMODE((self.etc / "site.pem").stat().st_mode) == 0o600

        def all_serve_it():
            context = ssl.create_default_context(cafile=live / "fullchain.pem")
            for address in HOSTS.values():
                try:
                    with on_host("guest"):
                        plain = socket.create_connection((address, 443), PATIENCE)
                    with plain:
                        context.wrap_socket(plain, server_hostname=DOMAIN).close()
                except OSError as error:
                    raise AssertionError(f"{address}: {error}") from error

        eventually(all_serve_it)

    @step("A renewal replaces the certificate, and its hook fails if a server is down")
    def renew_again(self):
        self.renew(down=PRIVATE["two"], code=1)

    @step("A home with one tone gives the probe its link")
    def make_link(self):
        self.probe = self.servers.machine("probe", "monitor")
        (self.probe.folder / "probe").mkdir()
        run("ffmpeg", "-f", "lavfi", "-i", "sine=duration=1", self.probe.folder / "probe/tone.mp3")
        self.servers.join_home(self.probe, "probe", "--media", self.probe.folder / "probe")
        self.link = eventually(lambda: self.probe.json("link", "create", "tone"))
        set_addresses(urllib.parse.urlsplit(self.link["mediaUrl"]).hostname, self.records)

    @step("Prometheus scrapes all servers and probes each address, and the heartbeat arrives")
    def monitor(self):
        folder, began = self.work / "monitor", time.monotonic()
        shutil.copytree(SOURCE / "deploy/monitoring", folder / "hearth")
        _, _, host, path = self.link["mediaUrl"].split("/", 3)
        files = re.findall(r"(?s)```yaml\n(.*?)```", GUIDE)
        for name, text in zip(("prometheus", "alertmanager"), files, strict=True):
            (folder / f"{name}.yml").write_text(
                replaced(text, {"LABEL.homes.example.net": host, "PATH": path}))
        for command in (("prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data"),
                        ("prometheus-alertmanager", "--config.file=alertmanager.yml",
                         "--storage.path=alerts", *re.search(r'ARGS="(.*)"', GUIDE)[1].split()),
                        ("env", f"SSL_CERT_FILE={self.servers.root}",
                         "prometheus-blackbox-exporter",
                         "--config.file=/etc/prometheus/blackbox.yml")):
            self.servers.stack.enter_context(started("monitor", folder, *command))

        def all_are_up():
            lines = self.query(re.search(r"promtool query instant \S+ '(.*)'", GUIDE)[1])
            assert ["=> 1 " in each for each in lines] == [True] * 14, lines

        eventually(all_are_up)
        self.await_call("heartbeat", "HearthHeartbeat", "", began)

    def run_timer(self, code):
        """The simplest monitor of docs/operating/monitoring.md, at the first server."""
        page = (SOURCE / "docs/operating/monitoring.md").read_text()
        line = re.search(r"\* \* \* \* \* hearth (.*)", page)[1].replace(
            "https://alerts.example.net", f"http://{PRIVATE['monitor']}:{WEBHOOK}")
        run(*self.first.as_user, "sh", "-c", line, code=code)
        assert [call[0] for call in self.calls].count("check") == 1

    @step("A drained server is off for over two minutes, and only warnings come")
    def reboot(self):
        self.run_timer(code=0)
        two = self.servers.running["two"]
        two.hearth("node", "drain", "--wait")
        time.sleep(AFTER_DRAIN_S)
        two.stop()
        began = time.monotonic()
        self.assert_plays()
        self.run_timer(code=DEGRADED)
        self.await_call("tickets", "HearthAddressDown", HOSTS["two"], began)
        self.start("two")
        two.hearth("node", "undrain")
        self.servers.assert_healthy()
        eventually(lambda: self.assert_probes(1))
        assert not self.query('ALERTS{severity="critical",alertstate="firing"}')
        assert not self.pages(), self.pages()

    @step("The first server loses power: the phone plays, and the alert names the host")
    def cut_power(self):
        run(*network.enter("edge"), "nft", NO_POWER)
        self.first.close()
        began = time.monotonic()
        self.assert_plays()
        self.await_call("pager", "HearthRegionDown", "hearth.example.net", began)
        assert time.monotonic() - began < 120
        run(*network.enter("edge"), "nft", "delete table ip power")
        self.start("edge")
        self.servers.assert_healthy()

    @step("A server crashes every ten seconds: the check fails, and somebody is woken")
    def crash(self):
        began, findings = time.monotonic(), ""
        while not ("keeps restarting" in findings and "three.example.net" in str(self.pages())):
            assert time.monotonic() - began < WOKEN_WITHIN_S, (findings, self.calls)
            self.servers.running["three"].close()
            time.sleep(CRASH_DOWN_S)
            self.start("three")
            time.sleep(CRASH_UP_S)
            findings = run("sh", "-c", '"$@" || true', "sh",
                           *self.first.command("cluster", "check"))
        self.await_call("pager", "HearthRegionDown", "three.example.net", began)
        self.servers.assert_healthy()

    @step("A firewall closes every edge, and only the probe notices")
    def close_edges(self):
        assert {name for name, _ in self.pages()} == {"HearthRegionDown"}, self.pages()
        for host in HOSTS:
            run(*network.enter(host), "nft", CLOSED_EDGE)
        self.await_call("pager", "HearthPhonesCannotConnect", "own home", time.monotonic())
        for host in HOSTS:
            run(*network.enter(host), "nft", "delete table ip closed")
        eventually(lambda: self.assert_probes(1))

    @step("The probe fails once its link is revoked, and no rule has ever failed")
    def revoke(self):
        self.probe.hearth("link", "revoke", self.link["id"])
        eventually(lambda: self.assert_probes(0))
        assert self.query('prometheus_rule_evaluation_failures_total{rule_group=~".*;hearth"} == 0')


def run_three_servers(work):
    with Servers(work) as servers:
        create_private_network()
        service = Service(servers)
        for part in (service.grow, service.spread, service.renew_again, service.make_link,
                     service.monitor, service.reboot, service.cut_power, service.crash,
                     service.close_edges, service.revoke):
            part()
