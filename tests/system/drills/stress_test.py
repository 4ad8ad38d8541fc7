"""`hearth stress` against real clusters, with answers that are known from elsewhere."""

import asyncio
import http.server
import json
import os
import pathlib
import re
import signal
import subprocess
import threading
import time
import unittest

from clocks import Clocks
from cluster import PROGRAM, Cluster, free_port, measured, wait_for
from harness import CONFLICT, DEGRADED, UNREACHABLE, USAGE, Site
from servers.admin_port import admin
from suite import PATIENCE

INTERRUPTED = 130
ENROLMENT_BUDGET_S = 20
STARVED_S = 2  # A generator tells of a lag from 1 s on.
QUICK = ("--stream-size", "100kB", "--stream-rate", "1MB", "--pause", "0")


class DelayProxy:
    """Forwards connections to the port `target`, and holds all bytes for `delay` seconds."""

    def __init__(self, target, delay):
        self.port, self.target, self.delay = free_port(), target, delay
        self.loop = asyncio.new_event_loop()
        self.loop.run_until_complete(asyncio.start_server(self.serve, "127.0.0.1", self.port))
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    async def serve(self, reader, writer):
        try:
            far_reader, far_writer = await asyncio.open_connection("127.0.0.1", self.target)
        except OSError:
            writer.close()
            return
        await asyncio.gather(self.copy(reader, far_writer), self.copy(far_reader, writer),
                             return_exceptions=True)

    async def copy(self, reader, writer):
        try:
            while data := await reader.read(1 << 16):
                self.loop.call_later(self.delay, writer.write, data)
        finally:
            self.loop.call_later(self.delay, writer.close)


class LeakingServer(http.server.BaseHTTPRequestHandler):
    """Metrics of a process that gains 1 MB and 10 descriptors a second, on half a core."""

    def do_GET(self):
        now = time.monotonic()
        body = (f"process_resident_memory_bytes {now * 1e6}\nprocess_open_fds {now * 10}\n"
                f"process_cpu_seconds_total {now / 2}\nprocess_start_time_seconds 1\n").encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def metric(process, name):
    text = admin(pathlib.Path(process["data"]), "/metrics")[1]
    found = re.search(f"^{re.escape(name)} (.*)$", text, re.MULTILINE)
    return float(found[1]) if found else 0


class StressCase(Site):
    def setUp(self):
        self.environment = {**os.environ, "XDG_RUNTIME_DIR": str(self.work / "run"),
                            "XDG_CONFIG_HOME": str(self.work / "config"),
                            "XDG_DATA_HOME": str(self.work / "share")}

    def up(self, regions="eu", ports_file=None):
        (self.work / "media").mkdir()
        cluster = Cluster([self.work / "media"], regions=regions, ports_file=ports_file)
        cluster.environment = self.environment
        self.addCleanup(cluster.close)
        return cluster.start()

    def spawn(self, *arguments):
        process = subprocess.Popen([PROGRAM, *arguments], env=self.environment, text=True,
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        self.addCleanup(process.__exit__, None, None, None)
        self.addCleanup(process.kill)
        return process

    def running(self, *arguments):
        process = self.spawn("stress", *arguments)
        self.assertIn("hearth stress: running\n", process.stderr)
        return process

    def output(self, process, code=0):
        out, err = process.communicate(timeout=PATIENCE)
        self.assertEqual(process.returncode, code, out + err)
        return out or err

    def report(self, *arguments):
        return json.loads(self.output(self.spawn("stress", "--json", *arguments)))


class LoadTest(StressCase):
    def test_it_finds_hearth_up_and_its_counts_agree_with_the_servers(self):
        cluster = self.up("eu,us")
        report = self.report("--homes", "20", "--clients", "3", "--for", "4s", "--churn", "120",
                             *QUICK)
        streams, operations = report["streams"], report["operations"]
        self.assertEqual((report["ok"], report["homesAttached"]), (True, 20))
        self.assertGreaterEqual(streams["played"], 3)
        self.assertEqual(streams["played"], streams["started"])
        self.assertEqual(streams["bytes"], streams["played"] * 100_000)
        self.assertEqual(operations["enrol"]["count"], 20)
        self.assertGreater(operations["attach"]["count"], 20)
        relayed = sum(metric(cluster.one("super-peer", region),
                             'hearth_splice_bytes_total{direction="to_client"}')
                      for region in ("eu", "us"))
        self.assertAlmostEqual(relayed / streams["bytes"], 1, delta=0.02 + streams["retries"])
        self.assertCountEqual([(each["role"], each["region"]) for each in report["servers"]],
                              [(role, region) for role in ("directory", "super-peer")
                               for region in ("eu", "us")])
        for server in report["servers"]:
            self.assertGreaterEqual(server["descriptors"]["max"],
                                    server["descriptors"]["before"] + 18)

    def test_a_known_delay_and_a_known_leak_are_measured(self):
        control = free_port()
        proxy = DelayProxy(control, 0.05)
        self.up(ports_file=f"[super-peer-eu]\ncontrol = {control}\n"
                           f"advertised_control = {proxy.port}\n")
        leaking = http.server.HTTPServer(("127.0.0.1", 0), LeakingServer)
        threading.Thread(target=leaking.serve_forever, daemon=True).start()
        self.addCleanup(leaking.server_close)
        self.addCleanup(leaking.shutdown)
        report = self.report("--homes", "2", "--for", "6s", "--churn", "0", *QUICK,
                             "--metrics", f"127.0.0.1:{leaking.server_port}")
        # A question and its answer each pass the proxy twice: at the client and at the home.
        self.assertGreaterEqual(report["operations"]["search"]["p50Ms"], 200, report["operations"])
        measured("stress.delayed_search_ms", report["operations"]["search"]["p50Ms"], 400)
        [server] = report["servers"]
        for ratio in (server["memoryBytes"]["perHour"] / 3600e6,
                      server["descriptors"]["perHour"] / 36_000, server["cpuCores"] / 0.5):
            # A late scrape bends the slope. A wrong unit would be off by far more.
            self.assertTrue(1 / 3 < ratio < 3, server)
            measured("stress.leak_error_ratio", abs(ratio - 1), 0.05)

    def test_ctrl_c_finishes_the_streams_and_prints_the_report(self):
        super_peer = self.up().one("super-peer", "eu")
        process = self.running("--homes", "2", "--for", "24h", "--stream-size", "8MiB",
                               "--stream-rate", "8kB/s")
        wait_for("both streams", lambda: metric(super_peer, "hearth_splice_active") == 2)
        self.assertIn("--state", self.output(self.spawn("stress"), CONFLICT))
        process.send_signal(signal.SIGINT)
        self.assertIn("2 played, 0 broken, 0 corrupt, 0 unfinished",
                      self.output(process, INTERRUPTED))

    def test_a_stream_that_the_servers_drop_is_reported(self):
        cluster = self.up()
        process = self.running("--homes", "1", "--for", "3s", "--stream-size", "32MiB", "--json")
        super_peer = cluster.one("super-peer", "eu")
        wait_for("the stream", lambda: metric(super_peer, "hearth_splice_active") == 1)
        cluster.stop()
        report = json.loads(self.output(process, DEGRADED))
        streams = report["streams"]
        self.assertEqual((streams["played"], streams["broken"] + streams["unfinished"]), (0, 1))
        self.assertEqual((report["ok"], report["detachments"]), (False, 1))

    def test_an_enrolment_that_is_late_is_repeated(self):
        control = free_port()
        proxy = DelayProxy(control, 0)
        self.up(ports_file=f"[directory-eu]\ncontrol = {control}\n"
                           f"advertised_control = {proxy.port}\n")
        proxy.target = free_port()  # New calls reach no directory.
        clocks = Clocks(self.work)
        self.environment = {**self.environment, **clocks.environment}
        process = self.spawn("stress", "--json", "--homes", "1", "--clients", "0", "--for", "1s")
        clocks.hurry_through(lambda: self.assertIn("hearth stress: 0 of 1 homes attached\n",
                                                   process.stderr))
        clocks.hurry(ENROLMENT_BUDGET_S)
        proxy.target = control
        report = json.loads(self.output(process))
        self.assertEqual((report["homesAttached"], report["errors"]), (1, 0))
        self.assertGreaterEqual(report["enrolRetries"], 1)

    def test_a_generator_without_processor_time_says_so(self):
        self.up()
        process = self.running("--homes", "1", "--clients", "0", "--for", "24h")
        process.send_signal(signal.SIGSTOP)
        time.sleep(STARVED_S)
        process.send_signal(signal.SIGCONT)
        time.sleep(STARVED_S)
        process.send_signal(signal.SIGINT)
        self.assertIn("short of processor time", self.output(process, INTERRUPTED))

    def test_another_server_is_loaded_only_by_invitation_and_accounts_are_reused(self):
        invitation = self.work / "invitation"
        server = self.spawn("serve", "--data", self.work / "server", "--public", "127.0.0.1:21000",
                            "--invite-file", invitation, "--log-level", "off")
        self.addCleanup(server.wait, PATIENCE)
        self.addCleanup(server.terminate)
        wait_for("the invitation", invitation.exists)
        self.assertIn("--join", self.output(self.spawn("stress"), UNREACHABLE))
        for homes in ("2", "3"):
            report = self.report("--join", invitation, "--homes", homes, "--for", "1s", *QUICK)
            self.assertEqual((report["homesAttached"], report["servers"]), (int(homes), []))


class RefusalTest(StressCase):
    def test_bad_flags_are_refused_with_their_name(self):
        for flag, value in (("--homes", "0"), ("--homes", "-1"), ("--homes", "many"),
                            ("--clients", "801"), ("--for", "0"), ("--for", "soon"),
                            ("--for", "31d"), ("--stream-size", "1GB"), ("--stream-rate", "0"),
                            ("--churn", "6001"), ("--metrics", "ftp://127.0.0.1")):
            with self.subTest(flag=flag, value=value):
                self.assertIn(flag, self.output(self.spawn("stress", flag, value), USAGE))

    def test_more_homes_than_descriptors_are_refused(self):
        command = ["prlimit", "--nofile=1024:1024", PROGRAM, "stress", "--homes", "500"]
        done = subprocess.run(command, env=self.environment, capture_output=True, text=True,
                              check=False)
        self.assertEqual(done.returncode, USAGE)
        self.assertRegex(done.stderr, "1250 file descriptors, and the limit is 1024.*ulimit")

    def test_a_wrong_region_source_or_metrics_url_is_refused(self):
        gateway = self.up().one("gateway")
        for arguments, code, remedy in (
                (("--region", "mars"), USAGE, "choose one of eu"),
                (("--source", "eth0"), USAGE, "not an IP address of this machine"),
                (("--metrics", gateway["admin"] + "/absent"), UNREACHABLE, "HTTP status 404")):
            self.assertIn(remedy, self.output(self.spawn("stress", *arguments), code))


if __name__ == "__main__":
    unittest.main()
