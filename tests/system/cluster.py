"""A real cluster on this machine, for tests: `hearth up` and what talks to it.

HEARTH_PROGRAM names the program, HEARTH_MEDIA the demo library (made by deploy/demo_library.sh).
"""

import contextlib
import functools
import hashlib
import http.client
import itertools
import json
import os
import pathlib
import random
import shutil
import signal
import socket
import ssl
import struct
import subprocess
import tempfile
import threading
import time
import unittest
import urllib.parse

from suite import PATIENCE, sweep

PROGRAM = os.environ["HEARTH_PROGRAM"]
MEDIA = pathlib.Path(os.environ["HEARTH_MEDIA"])
# Parts of the demo library, with two and three files. Each file costs a home one probe.
FILMS, ALBUM = MEDIA / "Films", MEDIA / "Music/The Test Tones"
# For tests whose subject does not depend on the number of regions.
ANY_REGIONS = sweep("eu", "eu,us,ap")
MEDIA_ENDINGS = {".mp3", ".flac", ".m4a", ".ogg", ".opus", ".mp4", ".jpg", ".png", ".gif", ".webp"}


class Refused(AssertionError):
    """An HTTP answer with an error status."""

    def __init__(self, path, status, body):
        super().__init__(f"{path}: {status} {body[:300]}")
        self.path, self.status = path, status


def wait_for(what, condition, *, pause=0.05):
    """The first true value of `condition()`; fails the test after PATIENCE seconds."""
    end = time.monotonic() + PATIENCE
    while True:
        value = condition()
        if value:
            return value
        if time.monotonic() > end:
            raise AssertionError(f"waited {PATIENCE} s in vain for {what}")
        time.sleep(pause)


def suspend(pid):
    """Stops a process. On a busy machine, its threads run on for a while after the signal."""
    def has_stopped():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # A thread has ended.
            return all("(stopped)" in status.read_text()
                       for status in pathlib.Path(f"/proc/{pid}/task").glob("*/status"))
        return False

    os.kill(pid, signal.SIGSTOP)
    wait_for(f"process {pid} to stop", has_stopped, pause=0.005)


def work_pending(admin_address, *, tiles=True):
    """Reads the gauge `hearth_library_work_pending` at a home's admin port, which must have it."""
    pending = [value for sample, value in samples_at(admin_address).items()
               if sample.startswith("hearth_library_work_pending")
               and (tiles or 'work="tiles"' not in sample)]
    assert pending, "the home has no gauge of pending work"
    return sum(pending)


def settle(read_scan, *, gauge, run=1, tiles=True):
    """Waits until a library has settled: the scan `run` has ended, no other one runs or is due,
    and the tiles are prepared. Most tests call `Home.settle` or `Cluster.settle`.

    `read_scan` returns the answer of GET .../scan, or None while the home is not reached. The
    `scan` in a list of homes has no number, and needs `run=0`.

    `gauge` returns the home's `work_pending`. None misses a scan that is still to come. It is for
    an earlier release, for an admin port that is out of reach, and for tests in which a scan stays
    due because a drive hangs or a file is open for writing.

    `tiles=False` is passed on to `gauge`, and does not wait for the tiles. Use it after the home
    has served content, because the tiles then pause for 10 s.
    """
    def is_pending():
        return gauge is not None and (gauge() if tiles else gauge(tiles=False))

    def is_scanned():
        scan = read_scan()
        return scan and scan["state"] == "idle" and (run == 0 or scan["finished"] >= run)

    def has_settled():
        # The second read makes sure that the home's actor has taken the scanner's last report.
        return is_scanned() and not is_pending() and is_scanned()

    wait_for("the library to settle", has_settled, pause=0.1)


def samples_at(admin_address):
    """The value of each sample of a process, by its name and labels."""
    host, port = admin_address.rsplit(":", 1)
    connection = http.client.HTTPConnection(host, int(port), timeout=PATIENCE)
    connection.request("GET", "/metrics")
    lines = connection.getresponse().read().decode().splitlines()
    connection.close()
    samples = (line.rsplit(" ", 1) for line in lines if line and not line.startswith("#"))
    return {name: float(value) for name, value in samples}


def metrics_at(admin_address):
    """Sums of the samples of each metric, labels left out."""
    sums = {}
    for sample, value in samples_at(admin_address).items():
        name = sample.split("{")[0]
        sums[name] = sums.get(name, 0) + value
    return sums


def measured(name, value, goal):
    """Prints a figure that depends on the machine's load, for `./dev bench deadline`."""
    print(f"\nmeasured {name} {value:.3f} {goal:.3f}", flush=True)


@contextlib.contextmanager
def timed(name, goal_s):
    begin = time.monotonic()
    yield
    measured(name, time.monotonic() - begin, goal_s)


# Shuffled and not drawn, because a port that was handed out may not be bound yet.
PORTS = itertools.cycle(random.sample(range(12000, 19000), 7000))


def free_port():
    """A port that nobody uses, out of the way of those that Linux gives to clients."""
    while True:
        port = next(PORTS)
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
                return port
            except OSError:
                continue


def sha256(data):
    return hashlib.sha256(data).hexdigest()


def freeze(daemon):
    """Stops a FUSE daemon, and waits until it has stopped. It could otherwise still take a request,
    and the kernel would not let that request's process end."""
    daemon.send_signal(signal.SIGSTOP)
    os.waitpid(daemon.pid, os.WUNTRACED)


def alive(pid):
    """Its first thread may be a zombie while others still hold its sockets."""
    try:
        fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
        return fields[0] != "Z" or int(fields[17]) > 1
    except OSError:
        return False


def resident_bytes(pid):
    """Memory of its own, files left out."""
    for line in pathlib.Path(f"/proc/{pid}/status").read_text().splitlines():
        if line.startswith("RssAnon:"):
            return int(line.split()[1]) * 1024
    raise AssertionError("no RssAnon")


def padded_film(path, megabytes, marker=b""):
    """A film that plays, with a long box behind it that players pass over."""
    film = (MEDIA / "Films" / "Colours in Motion.mp4").read_bytes()
    filler = random.Random(str(path)).randbytes(1 << 20)
    filler = (marker + filler)[: 1 << 20]
    with open(path, "wb") as out:
        out.write(film)
        out.write(struct.pack(">I4s", megabytes * (1 << 20) + 8, b"free"))
        for _ in range(megabytes):
            out.write(filler)
    return path


class Cluster:
    """`hearth up` on folders of its own. `ready` is the content of its ready file."""

    def __init__(self, media, data=None, regions="eu,us,ap", ports_file=None, descriptors=None,
                 options=()):
        self.work = pathlib.Path(tempfile.mkdtemp(prefix="hearth-system-"))
        self.data = pathlib.Path(data) if data else self.work / "data"
        self.ready_file = self.work / "ready.json"
        self.log_file = self.work / "log"
        self.media = [pathlib.Path(folder) for folder in media]
        self.regions = regions
        self.descriptors = descriptors  # Of each process, at most; None: as they are here.
        self.options = options  # Of `hearth up`.
        self.host = "127.0.0.1"  # Of the gateway, once it serves.
        self.port = free_port()
        self.environment = {**os.environ, "XDG_RUNTIME_DIR": str(self.work / "run"),
                            "XDG_CONFIG_HOME": str(self.work / "config"),
                            "XDG_STATE_HOME": str(self.work / "state")}
        if ports_file:
            self.data.mkdir(parents=True)
            (self.data / "ports.toml").write_text(ports_file)
        self.process = None

    def start(self):
        command = [PROGRAM, "up", "--data", self.data, "--regions", self.regions,
                   "--http", f"127.0.0.1:{self.port}", "--ready-file", self.ready_file,
                   *self.options]
        for folder in self.media:
            command += ["--media", folder]
        with open(self.log_file, "ab") as log:
            if self.descriptors:
                command = ["prlimit", f"--nofile={self.descriptors}:{self.descriptors}", *command]
            self.process = subprocess.Popen(command, stdout=log, stderr=log,
                                            env=self.environment)
        wait_for("the ready file", self.is_ready_or_over)
        if self.process.poll() is not None:
            raise AssertionError(f"ended with {self.process.returncode}: {self.log()[-3000:]}")
        self.host = urllib.parse.urlsplit(self.ready["gateway"]).hostname
        return self

    def is_ready_or_over(self):
        try:
            return self.process.poll() is not None or self.ready
        except (OSError, ValueError):  # Not yet, or what was there before.
            return False

    def stop(self):
        self.process.send_signal(signal.SIGTERM)
        self.process.wait(timeout=PATIENCE)

    def close(self):
        if self.process and self.process.poll() is None:
            self.process.kill()
            self.process.wait()
        shutil.rmtree(self.work, ignore_errors=True)

    def log(self):
        return self.log_file.read_text(errors="replace")

    @property
    def ready(self):
        return json.loads(self.ready_file.read_text())

    @property
    def token(self):
        return self.ready["token"]

    def one(self, role, region=None):
        for process in self.ready["processes"]:
            if process["role"] == role and process["region"] == region:
                return process
        raise AssertionError(f"no {role} in {region}")

    def connection(self, timeout=PATIENCE):
        return http.client.HTTPConnection(self.host, self.port, timeout=timeout)

    def request(self, path, headers=None, method="GET", timeout=PATIENCE, body=None):
        """Status, header fields and body of one request. `path` may be a URL of the gateway."""
        if path.startswith("http://"):
            path = urllib.parse.urlsplit(path)._replace(scheme="", netloc="").geturl()
            headers = headers or {}
        elif headers is None:
            headers = {"Authorization": f"Bearer {self.token}"}
        connection = self.connection(timeout)
        try:
            connection.request(method, path, body, headers)
            answer = connection.getresponse()
            head = {name.lower(): value for name, value in answer.getheaders()}
            return answer.status, head, answer.read()
        finally:
            connection.close()

    def api(self, path):
        status, _, body = self.request("/api/v1/" + path)
        if status != 200:
            raise Refused(path, status, body)
        return json.loads(body)

    def home(self):
        return self.api("homes")["homes"][0]

    def pages(self, path):
        """All items of a listing, page by page."""
        items, cursor = [], ""
        while True:
            page = self.api(f"{path}{'&' if '?' in path else '?'}limit=500{cursor}")
            items += page["items"]
            if not page.get("next"):
                return items
            cursor = "&cursor=" + urllib.parse.quote(page["next"])

    def items(self):
        """Everything in the library, depth first."""
        base = f"homes/{self.home()['id']}/items"
        found, open_containers = [], [""]
        while open_containers:
            parent = open_containers.pop()
            for item in self.pages(base + (f"?parent={parent}" if parent else "")):
                found.append(item)
                if item["kind"] == "container":
                    open_containers.append(item["id"])
        return found

    def media_items(self):
        return [item for item in self.items() if item["kind"] != "container"]

    def home_admin(self):
        return self.one("home")["admin"]

    def settle(self, run=1, *, tiles=True):
        path = f"homes/{self.home()['id']}/scan"
        gauge = functools.partial(work_pending, self.home_admin())
        settle(lambda: self.api(path), gauge=gauge, run=run, tiles=tiles)
        return self

    def rescan(self, *, tiles=True):
        path = f"/api/v1/homes/{self.home()['id']}/rescan"
        status, _, body = self.request(path, method="POST")
        if status != 202:
            raise Refused(path, status, body)
        return self.settle(json.loads(body)["run"], tiles=tiles)

    def scanned(self, total):
        """Waits until the library has settled. It must then hold at least `total` media files."""
        count = len(self.settle().media_items())
        if count < total:
            raise AssertionError(f"the library has {count} media files, and not {total}")
        return self

    def fetch(self, item, headers=None):
        status, _, body = self.request(item["mediaUrl"], headers or {})
        if status not in (200, 206):
            raise Refused(item["mediaUrl"], status, body)
        return body

    def run(self, *arguments, timeout=PATIENCE):
        """One command of the program, which finds this cluster as that of its user."""
        return subprocess.run([PROGRAM, *map(str, arguments)], env=self.environment,
                              capture_output=True, timeout=timeout, check=False)

    def order(self, order, to="drills.sock"):
        """What it answers to an order of a drill; it has to run with `--drills`."""
        with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as orders:
            orders.settimeout(PATIENCE)
            orders.connect(str(self.data / to))
            orders.send(json.dumps(order).encode())
            return json.loads(orders.recv(65536))

    def metrics(self, process):
        """Sums of the samples of each metric of a process, labels left out."""
        return metrics_at(process["admin"])


def https_connection(url, address, ca, timeout=PATIENCE, source=None):
    """A connection to the home at `url` through the edge at `address`, verified against `ca`.
    `source` is another loopback address to come from, such as 127.0.0.2."""
    home = urllib.parse.urlsplit(url)
    host, port = address.rsplit(":", 1)
    connection = http.client.HTTPConnection(home.netloc, timeout=timeout)
    with socket.create_connection((host, int(port)), timeout, source and (source, 0)) as plain:
        connection.sock = ssl.create_default_context(cafile=ca).wrap_socket(
            plain, server_hostname=home.hostname)
    connection.auto_open = False
    return connection


class EdgeCluster(Cluster):
    """`hearth up --edge`. The methods of `Cluster` still talk to the gateway."""

    def __init__(self, media, regions="eu", options=(), **more):
        super().__init__(media, regions=regions, options=["--edge", *options], **more)

    @property
    def edge(self):
        """The home's `url`, the edge's `address` and the path of the `ca` file."""
        return self.ready["edge"]

    def https(self, path, headers=None, method="GET", body=None, **more):
        """Status, header fields and body of one request through the edge. `path` may be a URL."""
        connection = https_connection(**self.edge, **more)
        try:
            connection.request(method, path.removeprefix(self.edge["url"]), body, headers or {})
            answer = connection.getresponse()
            head = {name.lower(): value for name, value in answer.getheaders()}
            return answer.status, head, answer.read()
        finally:
            connection.close()

    def invitation(self):
        """A one-time URL that signs a browser in."""
        status, _, body = self.request(f"/api/v1/homes/{self.home()['id']}/logins/invitations",
                                       method="POST")
        if status not in (200, 201):
            raise AssertionError(f"no invitation: {status} {body[:300]}")
        return json.loads(body)["url"]

    def sign_in(self, name="Test browser"):
        """The header fields of a browser that has just signed in."""
        page = {"Hearth-Page": "1", "Origin": self.edge["url"]}
        wish = {"invitation": self.invitation().rsplit("/", 1)[1], "name": name}
        status, head, body = self.https("/api/v1/session",
                                        {**page, "Content-Type": "application/json"}, "POST",
                                        json.dumps(wish))
        if status != 200:
            raise AssertionError(f"not signed in: {status} {body[:300]}")
        return {**page, "Cookie": head["set-cookie"].split(";")[0]}


class ClusterTest(unittest.TestCase):
    """Tests that share one cluster with a copy of the demo library."""

    cluster = None
    megabytes = 0  # Of an additional film, "Big.mp4".
    library = MEDIA  # Or the part of it that is copied.
    regions = "eu,us,ap"

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp(prefix="hearth-media-"))
        shutil.copytree(cls.library, cls.folder, dirs_exist_ok=True)
        if cls.megabytes:
            padded_film(cls.folder / "Big.mp4", cls.megabytes)
        cls.cluster = Cluster([cls.folder], regions=cls.regions)
        cls.cluster.start().scanned(len(media_files(cls.folder)))

    @classmethod
    def tearDownClass(cls):
        cls.cluster.close()
        shutil.rmtree(cls.folder, ignore_errors=True)

    def big(self):
        return max(self.cluster.media_items(), key=lambda item: item["size"])


def media_files(folder):
    """The files that a home lists: covers of folders belong to their albums."""
    return sorted(path for path in pathlib.Path(folder).rglob("*")
                  if path.suffix.lower() in MEDIA_ENDINGS and path.is_file())


def in_background(work):
    """Runs `work` in a thread; the function that is returned waits for it and gives its result."""
    outcome = {}

    def run():
        try:
            outcome["value"] = work()
        except BaseException as error:  # To be raised where the result is asked for.
            outcome["error"] = error

    thread = threading.Thread(target=run, daemon=True)
    thread.start()

    def join(timeout=PATIENCE):
        thread.join(timeout)
        if thread.is_alive():
            raise AssertionError("still running")
        if "error" in outcome:
            raise outcome["error"]
        return outcome["value"]

    return join
