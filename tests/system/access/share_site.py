"""A home that shares with a friend's account."""

import json
import pathlib
import subprocess
import tempfile
import unittest
import urllib.error
import urllib.parse
import urllib.request

from access.placed_media import PLACE, XMP, make_trip, make_works
from cluster import Cluster, free_port, wait_for
from library.catalogue.media_bytes import with_app1
from people import OK, Person, Waiting
from suite import PATIENCE


class ShareSite(unittest.TestCase):
    """Ann has a home, and her friend Bob has a gateway."""

    direct = "off"

    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="hearth-")))
        self.media = self.work / "media"
        make_trip(self.media / "Trip", self.work)
        self.works = {file.name: file.read_bytes() for file in make_works(self.media / "Works")}
        bay = self.media / "Trip/Bay.jpg"
        caption = b'<rdf:Description dc:description="Montmartre %s"/>' % PLACE
        bay.write_bytes(with_app1(bay.read_bytes(), XMP + caption))
        (self.work / "empty").mkdir()
        self.cluster = Cluster([self.work / "empty"], regions="eu")
        self.addCleanup(self.cluster.close)
        self.cluster.start()
        self.ann, self.bob = (Person(self.cluster, self.work, name) for name in ("ann", "bob"))
        self.ann.create("ann", "desk")
        self.bob.create("bob", "laptop")
        self.origin = f"http://127.0.0.1:{free_port()}"
        self.home = self.pair(self.ann, "attic", "home", "--name", "Attic", "--media", self.media,
                              "--http", "127.0.0.1:0", "--direct", self.direct)
        self.pair(self.bob, "tv", "gateway", "--http", self.origin[7:], "--dlna", "lo")
        self.token = (self.work / "tv/token").read_text().strip()
        wait_for("the scan", lambda: "scan.finished" in self.home.log.read_text())

    def pair(self, manager, name, *words):
        device = Person(self.cluster, self.work, name)
        device.environment = {**device.environment, "XDG_RUNTIME_DIR": str(self.work / f"{name}-r")}
        node = Waiting(self.command_of(device, *words, "--pair", "--admin", "127.0.0.1:0"),
                       device.environment, self.work / f"{name}.log")
        self.addCleanup(node.end)
        manager.json("pair", node.code, "--yes")
        wait_for(name, lambda: "node.ready" in node.log.read_text())
        return node

    def restart_home(self):
        self.home.end()
        device = Person(self.cluster, self.work, "attic")
        words = "home", "--media", self.media, "--http", "127.0.0.1:0", "--admin", "127.0.0.1:0"
        with open(self.home.log, "wb") as log:
            self.home.process = subprocess.Popen(
                device.command(*words), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**device.environment, "XDG_RUNTIME_DIR": str(self.work / "attic-r")})
        wait_for("the scan", lambda: "scan.finished" in self.home.log.read_text())

    def command_of(self, device, *words):
        return device.command(*words)

    def share(self, place, *flags):
        words = "share", "create", place, "--to", "bob", "--yes", *flags
        wait_for("the home", lambda: self.ann.run("library", "ls").returncode == OK, pause=0.3)
        return self.ann.json(*words)

    def fetch(self, url, body=None):
        """As Bob. Returns None if that is refused."""
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        request = urllib.request.Request(urllib.parse.urljoin(self.origin, url),
                                         body and json.dumps(body).encode(), headers)
        try:
            with urllib.request.urlopen(request, timeout=PATIENCE) as answer:
                return answer.read()
        except urllib.error.HTTPError as error:
            error.close()
            return None

    def ask(self, path, body=None):
        homes = json.loads(self.fetch("/api/v1/homes") or "{}").get("homes")
        answer = homes and self.fetch(f"/api/v1/homes/{homes[0]['id']}/{path}", body)
        return json.loads(answer or "{}")

    def folder(self, title):
        return wait_for("the share", lambda: next(
            (each for each in self.ask("items").get("items", ()) if each["title"] == title), None),
            pause=0.3)

    def files(self, title):
        items = self.ask(f"items?parent={self.folder(title)['id']}")["items"]
        return {each["fileName"]: each for each in items}

    def downloads(self, title):
        return {name: self.fetch(each["mediaUrl"]) for name, each in self.files(title).items()
                if "mediaUrl" in each}

    def on_disk(self, title):
        return {file.name: file.read_bytes() for file in (self.media / title).iterdir()}
