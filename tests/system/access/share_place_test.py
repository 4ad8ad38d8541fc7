"""A share with another account hides where photos and clips were taken, in every interface."""

import json
import unittest

from access.placed_media import PLAYER, streamed, tells_place, unzipped, urls_in
from access.share_site import ShareSite
from cluster import wait_for
from outputs import upnp
from people import OK, USAGE
from relay.lan_interface import add_lan_interface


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
        add_lan_interface()

    def folder(self, title):
        found = super().folder(title)
        wait_for("the direct path", lambda: self.ask("path").get("path") == "lan", pause=0.3)
        return found


if __name__ == "__main__":
    unittest.main(verbosity=2)
