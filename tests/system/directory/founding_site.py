"""A cluster that is founded by hand, with a process for each node."""

import http.client
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from cluster import ALBUM, PROGRAM, free_port, wait_for
from harness import OK
from suite import PATIENCE

ESTABLISHED = "01"


class Node:
    """A process on a machine of its own: data folder, and copies of the cluster's two files."""

    def __init__(self, site, role, name, region=None):
        self.site, self.role, self.name, self.region = site, role, name, region
        self.place = site.work / name
        self.data = self.place / "data"
        self.log_file = self.place / "log"
        self.control, self.streams = free_port(), free_port()
        self.process = None
        self.known_id = None
        self.place.mkdir()

    def block(self):
        """Its keys, which are made here, as `nodes.toml` wants them."""
        self.site.run("node", "init", self.role, "--data", self.data)
        self.known_id = None
        wish = ["--region", self.region, "--control-address", f"127.0.0.1:{self.control}"]
        if self.role == "super-peer":
            wish += ["--data-address", f"127.0.0.1:{self.streams}"]
        return self.site.run("node", "show", "--data", self.data, *wish).stdout

    def id(self):
        if not self.known_id:
            shown = self.site.run("node", "status", "--data", self.data, "--json")
            self.known_id = json.loads(shown.stdout)["id"]
        return self.known_id

    def take_files(self):
        """As an operator does it: beside, and then renamed."""
        for file in ("cluster.toml", "node_list"):
            shutil.copy(self.site.root / file, self.place / f"{file}.new")
            os.rename(self.place / f"{file}.new", self.place / file)

    def command(self, *more):
        command = [PROGRAM, self.role, "--data", self.data, "--admin", "127.0.0.1:0",
                   "--cluster", self.place / "cluster.toml",
                   "--node-list", self.place / "node_list", *more]
        if self.role in ("directory", "super-peer"):
            command += ["--listen", f"127.0.0.1:{self.control}", "--region", self.region]
        if self.role == "super-peer":
            command += ["--data-listen", f"127.0.0.1:{self.streams}"]
        return [*map(str, command)]

    def start(self, *more):
        with open(self.log_file, "ab") as log:
            self.process = subprocess.Popen(self.command(*more), env=self.site.environment,
                                            stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        return self

    def refused(self, *more):
        """Starts it, and waits for it to end. Exit code, and the line that says why."""
        ended = subprocess.run(self.command(*more), env=self.site.environment, timeout=PATIENCE,
                               capture_output=True, check=False, text=True)
        lines = [line for line in ended.stderr.splitlines() if line.startswith("hearth: ")]
        return ended.returncode, "\n".join(lines)

    def log(self):
        return self.log_file.read_text(errors="replace")

    def ready(self):
        wait_for(f"{self.name}: {self.log()[-500:]}", lambda: "node.ready" in self.log())
        return self

    def stop(self):
        if self.process and self.process.poll() is None:
            self.process.terminate()
            self.process.wait(timeout=PATIENCE)

    def is_connected_to(self, other):
        """Whether the process holds a control connection to the super-peer `other`."""
        sockets = set()
        for fd in pathlib.Path(f"/proc/{self.process.pid}/fd").iterdir():
            try:
                sockets.add(os.readlink(fd))
            except OSError:
                continue  # closed meanwhile
        for line in pathlib.Path("/proc/net/tcp").read_text().splitlines()[1:]:
            fields = line.split()
            port = int(fields[2].split(":")[1], 16)
            if fields[3] == ESTABLISHED and port == other.control and \
                    f"socket:[{fields[9]}]" in sockets:
                return True
        return False

    def metric(self, name):
        """The sum over the labels of `name`."""
        host, port = (self.data / "admin").read_text().rsplit(":", 1)
        connection = http.client.HTTPConnection(host, int(port), timeout=PATIENCE)
        connection.request("GET", "/metrics")
        text = connection.getresponse().read().decode()
        connection.close()
        return sum(float(line.rsplit(" ", 1)[1]) for line in text.splitlines()
                   if re.match(name + r"[{ ]", line))

    def rejected(self):
        """Connections that its link has turned away."""
        return self.metric("hearth_link_rejected_total")


class FoundedCluster:
    """All machines of a cluster, and its operator's folder `root`."""

    def __init__(self):
        self.work = pathlib.Path(tempfile.mkdtemp(prefix="hearth-founding-"))
        self.root = self.work / "root"
        self.environment = {**os.environ, "XDG_RUNTIME_DIR": str(self.work / "run"),
                            "XDG_CONFIG_HOME": str(self.work / "config")}
        self.nodes = []

    def run(self, *arguments, code=OK):
        ended = subprocess.run([PROGRAM, *map(str, arguments)], env=self.environment,
                               timeout=PATIENCE, capture_output=True, stdin=subprocess.DEVNULL,
                               check=False, text=True)
        if ended.returncode != code:
            raise AssertionError(f"{arguments}: {ended.returncode} {ended.stdout}{ended.stderr}")
        return ended

    def node(self, role, name, region=None):
        self.nodes.append(Node(self, role, name, region))
        return self.nodes[-1]

    def sign(self, blocks, root="root-1.key", code=OK):
        (self.root / "nodes.toml").write_text("\n".join(blocks))
        return self.run("cluster", "sign", self.root / "nodes.toml", "--root", self.root / root,
                        "--cluster", self.root / "cluster.toml", "--out", self.root / "node_list",
                        code=code)

    def listed(self):
        shown = self.run("cluster", "nodes", self.root / "node_list", "--json")
        return json.loads(shown.stdout)

    def close(self):
        for node in self.nodes:
            node.stop()
        shutil.rmtree(self.work, ignore_errors=True)


class FoundingCase(unittest.TestCase):
    """One cluster: three directories, two super-peers, a household with a home and a gateway."""

    def setUp(self):
        self.site = FoundedCluster()
        self.addCleanup(self.site.close)
        self.site.run("cluster", "init", "hand-made", "--out", self.site.root)
        self.directories = [self.site.node("directory", f"directory-{region}", region)
                            for region in ("eu", "us", "ap")]
        self.kept = self.site.node("super-peer", "super-peer-eu", "eu")
        self.stolen = self.site.node("super-peer", "super-peer-us", "us")
        self.service = [*self.directories, self.kept, self.stolen]
        self.blocks = {node: node.block() for node in self.service}
        self.first = self.site.sign(self.blocks.values())
        self.person = self.site.node("client", "person")
        self.home = self.site.node("home", "attic")
        self.gateway = self.site.node("gateway", "desk")
        self.http = free_port()

    def start_service(self):
        for node in self.service:
            node.take_files()
            node.start()
        for node in self.service:
            node.ready()

    def as_person(self, *arguments):
        return self.site.run(*arguments, "--data", self.person.data,
                             "--cluster", self.person.place / "cluster.toml",
                             "--node-list", self.person.place / "node_list")

    def admit(self, node, *more):
        node.take_files()
        node.start("--pair", *more)
        code = wait_for("a code", lambda: re.search(r"code +(\S+)\n", node.log())).group(1)
        self.as_person("pair", code, "--yes")
        node.ready()

    def make_household(self):
        self.person.take_files()
        self.as_person("account", "create", "ann",
                       "--recovery-key-file", self.site.work / "recovery")
        self.admit(self.home, "--media", ALBUM, "--name", "Attic")
        self.admit(self.gateway, "--http", f"127.0.0.1:{self.http}")

    def api(self, path):
        connection = http.client.HTTPConnection("127.0.0.1", self.http, timeout=PATIENCE)
        token = (self.gateway.data / "token").read_text().strip()
        connection.request("GET", path, headers={"Authorization": f"Bearer {token}"})
        answer = connection.getresponse()
        body = answer.read()
        connection.close()
        return answer.status, body

    def plays(self):
        """Whether the smallest piece of the library comes whole through a super-peer."""
        status, body = self.api("/api/v1/homes")
        homes = json.loads(body)["homes"] if status == 200 else []
        if not homes or not homes[0]["online"]:
            return False
        status, body = self.api(f"/api/v1/homes/{homes[0]['id']}/search?q=tones")
        items = [item for item in json.loads(body).get("items", []) if item.get("mediaUrl")]
        if not items:
            return False
        item = min(items, key=lambda each: each["size"])
        status, body = self.api("/" + item["mediaUrl"].split("/", 3)[3])
        return status == 200 and len(body) == item["size"]
