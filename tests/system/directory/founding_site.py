"""A cluster that is founded by hand, with a process for each node."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from cluster import ALBUM, PROGRAM, free_port, wait_for
from harness import OK, plain_request
from servers.admin_port import admin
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
        self.places = ("--data", self.data, "--cluster", self.place / "cluster.toml",
                       "--node-list", self.place / "node_list")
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
            self.known_id = self.site.ask("node", "status", "--data", self.data)["id"]
        return self.known_id

    def take_files(self):
        """As an operator does it: beside, and then renamed."""
        for file in ("cluster.toml", "node_list"):
            shutil.copy(self.site.root / file, self.place / f"{file}.new")
            os.rename(self.place / f"{file}.new", self.place / file)

    def command(self, *more):
        command = [PROGRAM, self.role, *self.places, "--admin", "127.0.0.1:0", *more]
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
        ended = self.site.attempt(*self.command(*more)[1:])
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

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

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
        text = admin(self.data, "/metrics")[1]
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

    def attempt(self, *arguments):
        return subprocess.run([PROGRAM, *map(str, arguments)], env=self.environment,
                              timeout=PATIENCE, capture_output=True, stdin=subprocess.DEVNULL,
                              check=False, text=True)

    def run(self, *arguments, code=OK):
        ended = self.attempt(*arguments)
        if ended.returncode != code:
            raise AssertionError(f"{arguments}: {ended.returncode} {ended.stdout}{ended.stderr}")
        return ended

    def node(self, role, name, region=None):
        self.nodes.append(Node(self, role, name, region))
        return self.nodes[-1]

    def sign(self, blocks, root="root-1.key", code=OK):
        (self.root / "nodes.toml").write_text("\n".join(blocks))
        flags = [] if (self.root / "node_list").exists() else ["--open-sign-up"]
        return self.run("cluster", "sign", self.root / "nodes.toml", "--root", self.root / root,
                        "--cluster", self.root / "cluster.toml", "--out", self.root / "node_list",
                        *flags, code=code)

    def ask(self, *arguments, code=OK):
        return json.loads(self.run(*arguments, "--json", code=code).stdout)

    def listed(self):
        return self.ask("cluster", "nodes", self.root / "node_list")

    def start(self, nodes):
        """Starts the nodes together, with the newest files, and waits until each is ready."""
        for node in nodes:
            node.take_files()
            node.start()
        for node in nodes:
            node.ready()

    def close(self):
        for node in self.nodes:
            node.stop()
        shutil.rmtree(self.work, ignore_errors=True)


class SiteCase(unittest.TestCase):
    """Each case has a `site` that is not founded yet."""

    def setUp(self):
        self.site = FoundedCluster()
        self.addCleanup(self.site.close)

    def is_healthy(self, node):
        return self.site.attempt("cluster", "check", "--data", node.data).returncode == OK

    def wait_until_healthy(self, node):
        wait_for("a healthy cluster", lambda: self.is_healthy(node), pause=0.5)


class DirectoriesCase(SiteCase):
    """A cluster of directories only, and persons who each have a device and an account."""

    def found(self, name, *regions):
        self.site.run("cluster", "init", name, "--out", self.site.root)
        self.directories = [self.site.node("directory", f"directory-{region}", region)
                            for region in regions]
        self.blocks = [node.block() for node in self.directories]
        self.site.sign(self.blocks)
        self.site.start(self.directories)
        self.people = {}  # By the names of their accounts, acknowledged or not.

    def as_person(self, name, *arguments):
        """Runs a command with the files that there are now."""
        if name not in self.people:
            self.people[name] = self.site.node("client", name)
        self.people[name].take_files()
        return self.site.attempt(*arguments, *self.people[name].places)

    def create(self, name, *codes):
        ended = self.as_person(name, "account", "create", name,
                               "--recovery-key-file", self.site.work / f"{name}.recovery")
        self.assertIn(ended.returncode, codes or [OK], ended.stderr)

    def status(self, node):
        return self.site.ask("cluster", "status", "--data", node.data)

    def leads_alone(self, node):
        return all(group["leader"] == node.id() and group["voters"] == 1
                   for group in self.status(node)["groups"])


class FoundingCase(SiteCase):
    """One cluster: three directories, two super-peers, a household with a home and a gateway."""

    def setUp(self):
        super().setUp()
        self.found()
        self.person = self.site.node("client", "person")
        self.home = self.site.node("home", "attic")
        self.gateway = self.site.node("gateway", "desk")
        self.http = free_port()

    def found(self):
        self.site.run("cluster", "init", "hand-made", "--out", self.site.root)
        self.directories = [self.site.node("directory", f"directory-{region}", region)
                            for region in ("eu", "us", "ap")]
        self.kept = self.site.node("super-peer", "super-peer-eu", "eu")
        self.stolen = self.site.node("super-peer", "super-peer-us", "us")
        self.service = [*self.directories, self.kept, self.stolen]
        self.blocks = {node: node.block() for node in self.service}
        self.first = self.site.sign(self.blocks.values())

    def as_person(self, *arguments):
        return self.site.run(*arguments, *self.person.places)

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
        token = (self.gateway.data / "token").read_text().strip()
        return plain_request(self.http, path, {"Authorization": f"Bearer {token}"})[::2]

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
