"""A share with another account hides where photos and clips were taken, in every interface."""

import json
import pathlib
import subprocess
import tempfile
import unittest
import urllib.error
import urllib.parse
import urllib.request

from access.link_place_test import (PLACE, PLAYER, XMP, make_trip, make_works, streamed,
                                    tells_place, unzipped, urls_in)
from cluster import Cluster, free_port, wait_for
from library.catalogue.prober_test import with_app1
from outputs import upnp
from people import OK, USAGE, Person, Waiting
from relay import direct_test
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


@unittest.skipUnless(upnp.has_own_network(), "SSDP needs a network namespace of its own")
class SharePlaceTest(ShareSite):
    def assert_gives_no_place(self, url):
        data = streamed(self.fetch, url)
        self.assertGreater(len(data), 100, url)
        self.assertFalse(tells_place(data), url)

    def test_no_interface_of_the_friend_tells_the_place_and_works_stay_whole(self):
        made = [self.share(f"Attic:{name}") for name in ("Trip", "Works")]
        files = self.files("Trip")
        self.assertFalse(tells_place(json.dumps(files).encode()))
        self.assertEqual([each["originals"] for each in made], [False, False])
        key = self.ask("app-passwords", {"name": "Car"})["password"]
        for item in files.values():
            for url in urls_in(item):
                self.assert_gives_no_place(url)
            original = item.get("transcodeUrl", item.get("mediaUrl")).rsplit("/", 1)[0]
            self.assertIsNone(self.fetch(original))
            rest = f"?apiKey={key}&v=1.16.1&c=t&format=raw&id={item['id']}"
            self.assertFalse(tells_place(self.fetch(f"/rest/download{rest}") or b""))
            if item["kind"] == "video":
                self.assert_gives_no_place(f"/rest/stream{rest}")
                self.assert_gives_no_place(self.ask(f"items/{item['id']}/playback", PLAYER)["url"])

        archive = unzipped(self.fetch(self.folder("Trip")["zipUrl"]))
        self.assertIn(b"Waves.mp4", archive["Left out.txt"])
        self.assertFalse(any(map(tells_place, archive.values())))
        found = upnp.Server(upnp.discover("127.0.0.1")).search(
            'dc:title = "Cliff" or dc:title = "Waves" or dc:title = "Moving"').objects
        self.assertEqual(len(found), 3)
        for each in found:
            self.assert_gives_no_place(each.url)
        self.assertEqual([len(self.ask(f"search?q={word}")["items"])
                          for word in ("bay", "montmartre")], [1, 0])
        got = self.bob.run("get", files["Bay.jpg"]["id"], "-o", self.work / "got.jpg")
        self.assertEqual(got.returncode, OK, got.stderr)
        self.assertEqual((self.work / "got.jpg").read_bytes(), archive["Bay.jpg"])
        self.assertEqual(self.downloads("Works"), self.works)

    def test_the_originals_and_the_whole_library_each_take_a_word(self):
        refused = self.ann.run("share", "create", "Attic", "--to", "bob", "--yes")
        self.assertEqual((refused.returncode, b"--everything" in refused.stderr), (USAGE, True))
        self.assertEqual(self.ann.json("share", "ls")["given"], [])

        self.share("Attic", "--everything")
        self.assertIs(self.share("Attic:Trip", "--originals")["originals"], True)
        (self.media / "Works/Bay.jpg").write_bytes(self.on_disk("Trip")["Bay.jpg"])
        self.restart_home()
        wait_for("the new photo", lambda: "Bay.jpg" in self.files("Works"), pause=0.3)
        self.assertEqual(self.downloads("Trip"), self.on_disk("Trip"))
        self.assertFalse(any(map(tells_place, self.downloads("Works").values())))
        self.assertEqual([each["originals"] for each in self.ann.json("share", "ls")["given"]],
                         [False, True])

        self.assertIs(self.share("Attic:Trip")["originals"], False)
        self.assertFalse(any(tells_place(each or b"") for each in self.downloads("Trip").values()))


class DirectSharePlaceTest(SharePlaceTest):
    direct = "lan"
    test_the_originals_and_the_whole_library_each_take_a_word = None

    @classmethod
    def setUpClass(cls):
        direct_test.setUpModule()

    def folder(self, title):
        found = super().folder(title)
        wait_for("the direct path", lambda: self.ask("path").get("path") == "lan", pause=0.3)
        return found


if __name__ == "__main__":
    unittest.main(verbosity=2)
