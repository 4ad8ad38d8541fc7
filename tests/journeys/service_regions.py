"""The service on the chart's pods, from its founding to the loss of every directory.

    eu 10.77.1/24, us 10.77.2/24, ap 10.77.3/24 --- router --- SeaweedFS, gdnsd, Prometheus
"""

import contextlib
import json
import os
import re
import signal
import subprocess
import time
from pathlib import Path

from built_files import debs
from chart_cluster import Operator, Region
from cluster import PROGRAM, wait_for
from household import MEDIA, TRACK, digest, fetch
from machine import AS_USER, SOURCE, Machine, eventually, run, step
from pods import Image, Lan
from prometheus import Prometheus
from seaweed import Seaweed

DOMAIN = "homes.test"
EDGE_PORT = 24375
LOCATIONS = {"eu": "50.1,8.7", "us": "39.0,-77.5", "ap": "1.3,103.8"}
PACKAGES = Path(os.environ["HEARTH_PACKAGES"])
PATH = f"{Path(PROGRAM).parent}:/usr/bin:/bin"
STRESS_HOMES = 30
# A home moves to the third super-peer with a chance of 1/3. None of 30 does in 5 runs of a million.
STRESS_CLIENTS = STRESS_HOMES
TRACK_BYTES = 8_000_000


def metric(pod, name):
    return sum(map(float, re.findall(rf"^{name}(?:{{.*}})? (\S+)$", pod.get("/metrics")[1], re.M)))


class Service:
    def __init__(self, work, stack):
        self.work, self.stack = work, stack
        self.image = Image(os.environ.get("HEARTH_IMAGE", SOURCE / "build/image"), work / "rootfs")
        self.engines = self.lan("10.77.0")
        self.store = stack.enter_context(Seaweed(work / "s3", host=self.engines.address))
        self.prometheus = stack.enter_context(Prometheus(work / "prometheus", 9090))
        self.regions = {}
        for number, name in enumerate(LOCATIONS, 1):
            values = {"edge": {"domain": DOMAIN}, "export": {"offsetSeconds": 15 * number}}
            self.regions[name] = Region(name, work, self.image, self.lan(f"10.77.{number}"),
                                        self.store, values=values)
            stack.callback(self.regions[name].close)
        self.operator = Operator(work, list(self.regions.values()))
        self.visitors = {name: region.lan.machine() for name, region in self.regions.items()}
        self.home, self.laptop = (
            Machine(work / name, enter=self.visitors[region].prefix + AS_USER, path=PATH)
            for name, region in (("home", "eu"), ("laptop", "us")))
        stack.callback(self.home.close)
        stack.callback(self.laptop.close)
        self.invitation = self.operator.root / "invitation"
        self.streams = 0

    def lan(self, subnet):
        made = Lan(subnet)
        self.stack.callback(made.close)
        return made

    def spawn(self, *command, **more):
        process = subprocess.Popen([*map(str, command)], **more)
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)
        return process

    def hearth(self, *arguments):
        """An operator's command, with the store's credentials."""
        return run(PROGRAM, *arguments, env={
            **os.environ, **self.store.environment(), "GNUPGHOME": str(self.work / "gnupg"),
            "XDG_CACHE_HOME": str(self.work / "cache"), "XDG_RUNTIME_DIR": str(self.work / "run")})

    def print_logs(self):
        logs = [(pod.name, pod.log()) for region in self.regions.values()
                for pod in region.all_pods()]
        logs += [(log, log.read_text(errors="replace")) for log in self.work.glob("*/log")]
        for name, text in logs:
            print(f"\n--- {name}\n{text[-1200:]}")

    def scrape_all(self):
        self.prometheus.scrape(pod.address("admin") for region in self.regions.values()
                               for pod in region.all_pods())

    def edge_of(self, region):
        return self.regions[region].pods["edge"][0]

    def region_for(self, visitor):
        """The region of the edge to which DNS sends a visitor."""
        answer = subprocess.run(
            [*self.visitors[visitor].prefix, "dig", f"@{self.engines.address}", "+short", "+time=1",
             "+tries=1", f"a-home.{DOMAIN}"], capture_output=True, text=True, check=False).stdout
        return next((name for name in self.regions
                     if self.edge_of(name).machine.address == answer.strip()), None)

    def site(self, visitor, path):
        address = self.edge_of(self.region_for(visitor)).address("web")
        return run(*self.visitors[visitor].prefix, "curl", "-fsS", "--noproxy", "*",
                   "--connect-to", f"::{address}", f"http://{DOMAIN}:{EDGE_PORT}{path}")

    def play(self):
        def track():
            found = self.laptop.json("library", "search", "tones", "dawn")["items"]
            assert found
            return found[0]["id"]

        assert fetch(self.laptop, eventually(track)) == digest(TRACK)
        self.streams += 1

    def assert_healthy(self):
        for region in self.regions.values():
            assert all(pod.probe() for pod in region.all_pods())
        assert all(self.region_for(name) == name for name in self.regions)
        states = {each["state"] for each in json.loads(self.site("eu", "/status.json"))["regions"]}
        assert states == {"up"}, states
        assert not self.prometheus.alerts("pending|firing"), self.prometheus.alerts(".*")

    @step("Three regions start from the image, with the chart's commands and configuration")
    def found(self):
        self.operator.found(groups=4)
        self.scrape_all()
        join = ("--join", self.invitation)
        self.home.start("home", *join, "--account", "ann", "--media", MEDIA)
        code = self.laptop.start("gateway", *join, until=r"code +(\S+)\n")[1]
        self.home.hearth("pair", code, "--yes")
        self.play()

    @step("gdnsd gives each visitor the nearest edge")
    def start_dns(self):
        folder = self.work / "gdnsd"
        flags = [flag for name, region in self.regions.items() for flag in (
            f"--edge={name}={self.edge_of(name).machine.address}",
            f"--network={name}={region.lan.subnet}.0/24", f"--location={name}={LOCATIONS[name]}")]
        self.hearth("dns", "generate", self.operator.root / "node_list", "--out", folder,
                    "--domain", f"{DOMAIN}:{EDGE_PORT}", "--listen", self.engines.address,
                    "--run-dir", folder / "run", *flags)
        with (folder / "log").open("wb") as log:
            self.spawn("gdnsd", "-c", folder, "start", stderr=log)
        eventually(self.assert_healthy)

    def publish(self):
        keyring = self.work / "gnupg"
        keyring.mkdir(mode=0o700)
        run("gpg", "--homedir", keyring, "--batch", "--passphrase", "", "--quick-generate-key",
            "Hearth packages", "ed25519", "sign", "never")
        self.hearth("release", "publish", PACKAGES, "--store", self.store.location())

    @step("apt installs Hearth from the nearest edge, as the site says")
    def install_with_apt(self):
        """The visitor's Debian is the image without Hearth, so it has the dependencies."""
        self.publish()
        root = self.work / "debian"
        for folder in ("debian", "upper", "overlay"):
            (self.work / folder).mkdir()
        run("mount", "-t", "overlay", "none", root, "-o", f"lowerdir={self.image.rootfs},"
            f"upperdir={self.work}/upper,workdir={self.work}/overlay")
        self.stack.callback(run, "umount", "--lazy", root)
        run("mount", "--rbind", "/dev", root / "dev")
        inside = [*self.visitors["ap"].prefix, "chroot", root,
                  "env", "-i", "PATH=/usr/sbin:/usr/bin"]
        run(*inside, "dpkg", "--purge", "hearth")

        def source_line():
            found = re.search(r"echo '(deb .*)'", self.site("ap", "/"))
            assert found, "the site offers no packages"
            return found[1]

        (root / "etc/resolv.conf").write_text(f"nameserver {self.engines.address}\n")
        (root / "etc/apt/sources.list").write_text(eventually(source_line) + "\n")
        (root / "etc/apt/keyrings/hearth.asc").write_text(self.site("ap", "/apt/hearth.asc"))
        run(*inside, "apt-get", "update", "--error-on=any")
        run(*inside, "apt-get", "install", "-y", "--no-install-recommends", "hearth")
        assert run(*inside, "hearth", "--version").startswith("hearth ")
        size = debs("hearth")[0].stat().st_size
        served = [name for name in self.regions
                  if metric(self.edge_of(name), "hearth_edge_bytes_total") >= size]
        assert served == ["ap"], served

    def start_stress(self, clients):
        with (self.work / "stress.log").open("ab") as errors:
            return self.spawn(
                *self.visitors["eu"].prefix, PROGRAM, "stress", "--join", self.invitation, "--json",
                "--homes", STRESS_HOMES, "--clients", clients, "--region", "eu", "--for", "30m",
                "--stream-size", f"{TRACK_BYTES}B", "--stream-rate", "1MB", "--pause", "0",
                "--state", self.work / "stress", stdout=subprocess.PIPE, stderr=errors)

    @step("Under load a super-peer joins and another leaves")
    def scale(self):
        region, stress = self.regions["eu"], self.start_stress(STRESS_CLIENTS)

        def total(name):
            return sum(metric(pod, name) for each in self.regions.values()
                       for pod in each.pods["super-peer"])

        wait_for("the load", lambda: total("hearth_splice_active") >= STRESS_CLIENTS, pause=0.5)
        began, new = time.monotonic(), region.add("super-peer")
        wait_for("streams on the new super-peer",
                 lambda: metric(new, "hearth_splice_bytes_total") > 1e6, pause=0.3)
        assert time.monotonic() - began < 30
        print(f"\n  the new one carried streams after {time.monotonic() - began:.1f} s", end="")
        old = wait_for("a stream on an old one", lambda: next(
            (pod for pod in region.pods["super-peer"][:-1] if metric(pod, "hearth_splice_active")),
            None), pause=0.2)
        began = time.monotonic()
        assert region.remove(old) == 0, old.log()
        print(f"\n  the old one left after {time.monotonic() - began:.1f} s", end="")
        self.scrape_all()
        enough = total("hearth_splice_bytes_total") + STRESS_CLIENTS * TRACK_BYTES
        wait_for("another track for each client",
                 lambda: total("hearth_splice_bytes_total") > enough, pause=0.5)
        stress.send_signal(signal.SIGINT)
        streams = json.loads(stress.communicate(timeout=60)[0])["streams"]
        print(f"\n  {streams} ", end="")
        assert streams["played"] == streams["started"] > STRESS_CLIENTS, streams
        self.streams += streams["played"]
        # The load had most of the service's homes, so the check `homes` fails until they are back.
        self.start_stress(clients=0)

    @step("A region dies: DNS follows, the alert fires and the music plays")
    def lose_region(self):
        eventually(self.assert_healthy)
        eventually(self.assert_counted)
        began = time.monotonic()
        self.regions["eu"].kill()
        wait_for("DNS to follow", lambda: self.region_for("eu") == "us", pause=0.2)
        assert time.monotonic() - began < 10
        print(f"\n  DNS followed after {time.monotonic() - began:.1f} s", end="")
        assert self.region_for("ap") == "ap"
        self.play()
        self.home.hearth("account", "profile", "--name", "Ann Söder")
        (alert,) = wait_for("the alert", lambda: [
            each for each in self.prometheus.alerts() if each["alertname"] == "HearthRegionDown"],
            pause=0.5)
        assert alert["region"] == "eu", alert
        print(f"\n  the alert fired after {time.monotonic() - began:.1f} s ", end="")
        assert re.search(r"<td>eu</td><td[^>]*>down<", self.site("eu", "/"))
        self.regions["eu"].revive()
        eventually(self.assert_healthy)

    @step("All directories are lost, and restored from S3")
    def lose_directories(self):
        def account():
            return self.home.json("account", "show"), self.home.json("device", "ls")

        before = account()
        eventually(self.operator.export_now)
        self.operator.lose_directories()
        self.play()
        self.operator.restore()
        assert eventually(account) == before
        newcomer = Machine(self.work / "newcomer", enter=self.visitors["ap"].prefix + AS_USER,
                           path=PATH)
        self.stack.callback(newcomer.close)
        code = newcomer.start("gateway", "--join", self.invitation, until=r"code +(\S+)\n")[1]
        self.home.hearth("pair", code, "--yes")
        self.laptop = newcomer
        self.play()

    def assert_counted(self):
        rows = json.loads(self.hearth(
            "event", "query", "select type, count(*) as n from events group by type", "--json",
            "--store", self.store.location()))
        counts = {row["type"]: row["n"] for row in rows}
        assert (counts.get("stream"), counts.get("signup")) == (self.streams, STRESS_HOMES + 1), (
            counts, self.streams)


def run_regions(work):
    with contextlib.ExitStack() as stack:
        service = Service(work, stack)
        try:
            service.found()
            service.start_dns()
            service.install_with_apt()
            service.scale()
            service.lose_region()
            service.lose_directories()
            with step(f"DuckDB counts exactly the {service.streams} streams that were played"):
                eventually(service.assert_counted)
        except BaseException:
            service.print_logs()
            raise
