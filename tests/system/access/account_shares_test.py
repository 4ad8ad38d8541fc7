"""A share with another account gives what is in its folder, and hides where photos were taken."""

import hashlib
import json
import re
import shutil
import subprocess
import unittest

from access.placed_media import (PLACE, PLAYER, XMP, make_trip, make_works, streamed, tells_place,
                                 unzipped, urls_in)
from cluster import MEDIA, PROGRAM, Cluster, media_files, wait_for
from harness import AUTH, NOT_FOUND, OK, USAGE, Site
from harness.clients import Client
from library.catalogue.heif_bytes import colour_of, red_photo
from library.catalogue.media_bytes import with_app1
from outputs import upnp
from people import Person, Waiting
from relay.lan_interface import add_lan_interface
from suite import PATIENCE, long_only

needs_own_network = unittest.skipUnless(upnp.has_own_network(),
                                        "SSDP needs a network namespace of its own")


class ShareSite(Site):
    """Ann has a home, and her friend Bob has a gateway. Each case begins without a share."""

    direct = "off"

    @classmethod
    def setUpClass(cls):
        cls.media = cls.work / "media"
        make_trip(cls.media / "Trip", cls.work)
        cls.works = {file.name: file.read_bytes() for file in make_works(cls.media / "Works")}
        bay = cls.media / "Trip/Bay.jpg"
        caption = b'<rdf:Description dc:description="Montmartre %s"/>' % PLACE
        bay.write_bytes(with_app1(bay.read_bytes(), XMP + caption))
        invitation = cls.serve()
        cls.ann, cls.bob, tv = map(cls.machine, ("ann", "bob", "tv"))
        cls.ann.create_account("ann", invitation)
        cls.bob.create_account("bob", invitation)
        cls.attic = cls.home("attic")
        cls.attic.flags += ["--name", "Attic", "--media", cls.media, "--direct", cls.direct]
        cls.attic.start_paired(cls.ann, "home", "--join", invitation, *cls.attic.flags)
        cls.attic.open_page_by_token().settle()
        port = tv.start_gateway(invitation, cls.bob, "--dlna", "lo")
        cls.gateway = Client(f"http://127.0.0.1:{port}",
                             headers={"Authorization": f"Bearer {tv.api_token()}"})
        wait_for("the home", lambda: cls.ann.attempt("library", "ls").returncode == OK, pause=0.3)

    def given(self):
        return self.ann.ask("share", "ls")["given"]

    def tearDown(self):
        for share in self.given():
            self.ann.run("share", "revoke", share["number"])

    def share(self, place, *flags):
        return self.ann.ask("share", "create", place, "--to", "bob", "--yes", *flags)

    def add_photo(self, path, content):
        """The photo stays until the end of the case."""
        (self.media / path).write_bytes(content)
        self.addCleanup(self.attic.rescan, tiles=False)
        self.addCleanup((self.media / path).unlink)

    def fetch(self, url, body=None):
        """As Bob. Returns None if that is refused."""
        status, _, answer = self.gateway.send("POST" if body else "GET", url, body)
        return answer if status < 300 else None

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

    def assert_gives_no_place(self, url):
        data = streamed(self.fetch, url)
        self.assertGreater(len(data), 100, url)
        self.assertFalse(tells_place(data), url)

    def assert_no_interface_tells_the_place(self):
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
        hidden = self.ask("search?q=montmartre&limit=1&offset=1")
        self.assertEqual((hidden["total"], hidden.get("next")), (0, None))
        self.bob.run("get", files["Bay.jpg"]["id"], "-o", self.work / "got.jpg")
        self.assertEqual((self.work / "got.jpg").read_bytes(), archive["Bay.jpg"])
        self.assertEqual(self.downloads("Works"), self.works)


class SharePlaceTest(ShareSite):
    @needs_own_network
    def test_no_interface_of_the_friend_tells_the_place_and_works_stay_whole(self):
        self.assert_no_interface_tells_the_place()

    def test_what_cannot_be_shared_is_told(self):
        def refusal(code, place, *flags, to="bob"):
            return self.ann.run("share", "create", place, "--to", to, *flags, code=code)

        refusal(NOT_FOUND, "Cellar", "--yes")
        refusal(NOT_FOUND, "Attic", "--yes", to="nobody here")
        refusal(NOT_FOUND, "Attic:No such folder", "--yes")
        refusal(USAGE, "Attic", "--yes", "--expires", "soon")
        self.assertIn("--everything", refusal(USAGE, "Attic", "--yes"))
        # Nobody is at a terminal. It shows the words only if the duration is accepted.
        self.assertIn(self.bob.ask("account", "show")["words"],
                      refusal(USAGE, "Attic", "--expires", "1h30m"))
        self.assertEqual(self.given(), [])

    def test_a_friend_gets_no_tile_from_a_preview_also_with_the_originals(self):
        self.add_photo("Trip/Edited.heic", red_photo(self.work, (640, 480), (320, 240)))
        self.attic.rescan(tiles=False)
        self.share("Attic:Trip", "--originals")
        url = self.files("Trip")["Edited.heic"]["thumbnailUrl"]
        for size in (128, 320):
            self.assertEqual(colour_of(self.fetch(f"{url}?size={size}")), "red")

    def test_the_originals_and_the_whole_library_each_take_a_word(self):
        self.share("Attic", "--everything")
        self.assertIs(self.share("Attic:Trip", "--originals")["originals"], True)
        self.add_photo("Works/Bay.jpg", self.on_disk("Trip")["Bay.jpg"])
        self.attic.up().settle()
        wait_for("the new photo", lambda: "Bay.jpg" in self.files("Works"), pause=0.3)
        self.assertEqual(self.downloads("Trip"), self.on_disk("Trip"))
        self.assertFalse(any(map(tells_place, self.downloads("Works").values())))
        self.assertEqual([each["originals"] for each in self.given()], [False, True])

        self.assertIs(self.share("Attic:Trip")["originals"], False)
        self.assertFalse(any(tells_place(each or b"") for each in self.downloads("Trip").values()))


@needs_own_network
class DirectSharePlaceTest(ShareSite):
    direct = "lan"

    @classmethod
    def setUpClass(cls):
        add_lan_interface()
        super().setUpClass()

    def folder(self, title):
        found = super().folder(title)
        wait_for("the direct path", lambda: self.ask("path").get("path") == "lan", pause=0.3)
        return found

    def test_no_interface_of_the_friend_tells_the_place_and_works_stay_whole(self):
        self.assert_no_interface_tells_the_place()


@long_only  # access_test and setup_test share, use and revoke too.
class AcrossRegionsTest(Site):
    @classmethod
    def setUpClass(cls):
        cls.media = shutil.copytree(MEDIA, cls.work / "media")
        (cls.work / "empty").mkdir()
        cls.cluster = Cluster([cls.work / "empty"], regions="eu,us,ap")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start()
        cls.ann = Person(cls.cluster, cls.work, "ann")
        cls.ann.create("ann", "desk")
        cls.bob = Person(cls.cluster, cls.work, "bob")
        cls.bob.create("bob", "laptop")
        home = Person(cls.cluster, cls.work, "attic")
        attic = cls.waiting(home, "home", "--pair", "--name", "Attic", "--media", cls.media,
                            "--admin", "127.0.0.1:0")
        cls.ann.json("pair", attic.code, "--yes")
        gateway = Person(cls.cluster, cls.work, "gateway")
        # A runtime folder of its own: the gateway of `hearth up` is another household's.
        gateway.environment = {**cls.cluster.environment, "XDG_RUNTIME_DIR": str(cls.work / "run"),
                               "XDG_CONFIG_HOME": str(cls.work / "config")}
        tv = cls.waiting(gateway, "gateway", "--pair",
                         "--admin", "127.0.0.1:0", "--http", "127.0.0.1:0")
        cls.bob.json("pair", tv.code, "--yes")
        cls.environment = gateway.environment
        wait_for("both nodes to be paired",
                 lambda: all("node.ready" in each.log.read_text() for each in (attic, tv)))

    @classmethod
    def waiting(cls, person, *command):
        waiting = Waiting(person.command(*command), person.environment,
                          cls.work / f"log-{person.data.name}")
        cls.addClassCleanup(waiting.end)
        return waiting

    def bobs(self, *arguments):
        """A command of Bob's, who has the gateway."""
        return subprocess.run([PROGRAM, *map(str, arguments)], env=self.environment, check=False,
                              capture_output=True, stdin=subprocess.DEVNULL, timeout=PATIENCE)

    def shared_homes(self):
        done = self.bobs("homes", "--json")
        homes = json.loads(done.stdout)["homes"] if done.returncode == OK else []
        return [home for home in homes if "owner" in home]

    def listing(self, *arguments):
        done = self.bobs("library", *arguments, "--home", "Attic@ann", "--json")
        self.assertEqual(done.returncode, OK, done.stderr)
        return json.loads(done.stdout)["items"]

    def test_a_folder_is_shared_used_and_taken_back(self):
        words = self.bob.json("account", "show")["words"]
        wait_for("the scan", lambda: self.ann.run("share", "create", "Attic:Films", "--to", "bob",
                                                  "--yes").returncode == OK, pause=1)
        shares = self.ann.json("share", "ls")
        self.assertEqual(len(shares["given"]), 1, "asked again, it is the same share")
        share = shares["given"][0]
        self.assertEqual((share["to"], share["words"], share["folder"], share["homeName"]),
                         ("bob", words, "Films", "Attic"))
        self.assertIsNone(share["expires"])

        # Bob sees the home, the folder, and what is in it.
        wait_for("the shared home",
                 lambda: [home["online"] for home in self.shared_homes()] == [True], pause=0.5)
        home = self.shared_homes()[0]
        self.assertEqual((home["name"], home["owner"]["name"]), ("Attic", "ann"))
        self.assertEqual([item["title"] for item in self.listing("ls")], ["Films"])
        found = [item for item in self.listing("ls", "-r") if item["kind"] != "container"]
        films = media_files(self.media / "Films")
        self.assertEqual(len(found), len(films))
        received = self.bob.json("share", "ls")["received"]
        self.assertEqual([(each["from"], each["number"]) for each in received],
                         [("ann", share["number"])])

        # Byte for byte.
        out = self.work / "film"
        for item in found:
            out.unlink(missing_ok=True)
            got = self.bobs("get", item["id"], "--home", "Attic@ann", "-o", out)
            self.assertEqual(got.returncode, OK, got.stderr)
            self.assertIn(hashlib.sha256(out.read_bytes()).hexdigest(),
                          {hashlib.sha256(film.read_bytes()).hexdigest() for film in films})

        # Nothing else is there: not by searching, not by id.
        others = [path for path in media_files(self.media) if path not in films]
        self.assertTrue(others)
        for path in others[:5]:
            word = re.split(r"[^A-Za-z0-9]+", path.stem)[-1] or path.stem
            titles = {item["title"] for item in self.listing("search", word)}
            self.assertLessEqual(titles, {item["title"] for item in found} | {"Films"}, word)
        for hidden in self.ids_outside():
            self.assertEqual(self.bobs("library", "show", hidden, "--home",
                                       "Attic@ann").returncode, NOT_FOUND)
            self.assertEqual(self.bobs("get", hidden, "--home", "Attic@ann", "-o",
                                       self.work / "none").returncode, NOT_FOUND)
        self.assertEqual(self.bobs("library", "rescan", "--home", "Attic@ann").returncode, AUTH)

        # Views show the share alone, and what Bob adds is his account's.
        self.assertEqual(self.listing("ls", "--view", "albums"), [])
        self.assertEqual(len(self.listing("ls", "--view", "recent")), len(films))
        self.assertEqual(self.bobs("library", "favourite", found[0]["id"]).returncode, OK)
        self.assertEqual(self.bobs("playlist", "create", "Mine", hidden).returncode, NOT_FOUND)
        self.assertEqual(len(self.listing("ls", "--view", "favourites")), 1)
        self.assertEqual(self.ann.json("library", "ls", "--view", "favourites")["items"], [])

        # Taken back: the home has confirmed, and Bob gets nothing any more.
        revoked = self.ann.json("share", "revoke", share["number"])
        self.assertEqual([each["state"] for each in revoked["homes"]], ["confirmed"])
        out.unlink()
        got = self.bobs("get", found[0]["id"], "--home", home["id"], "-o", out)
        self.assertNotEqual(got.returncode, OK)
        self.assertFalse(out.exists())
        wait_for("the home to go", lambda: not self.shared_homes(), pause=0.5)
        self.assertEqual(self.ann.run("share", "revoke", share["number"]).returncode, NOT_FOUND)
        self.assertEqual([event["what"] for event in self.ann.json("account", "audit")][-2:],
                         ["shared", "unshared"])

    def ids_outside(self):
        """Of items that are in the home and not in the folder: drawn from where they are."""
        ids = []
        for path in ("Music", media_files(self.media / "Music")[0].relative_to(self.media)):
            place = str(path).encode()
            folder = str(self.media).encode()
            text = b"hearth item 1" + len(folder).to_bytes(4, "little") + folder + place
            ids.append(hashlib.blake2b(text, digest_size=16).hexdigest())
        return ids


if __name__ == "__main__":
    unittest.main(verbosity=2)
