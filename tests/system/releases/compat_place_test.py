"""What the links of an earlier release tell about the place of photos that are added later."""

import unittest
import urllib.parse

from access.placed_media import make_trip, tells_place
from harness import plain_request
from releases.compat_cases import unpacked
from releases.compat_family import HOME_PORT
from releases.compat_history import HistorySite
from releases.compat_links import CHOSEN


class StoredLinksTest(unittest.TestCase):
    def setUp(self) -> None:
        self.site, _ = self.enterContext(unpacked("8bcf09d5", HistorySite))
        make_trip(self.site.folder / "media/Later", self.site.work)
        self.site.start_home()

    def test_only_a_link_that_had_no_photo_hides_the_place_of_a_later_one(self) -> None:
        later = {"items": [self.site.item("Later/Bay.jpg")["id"]]}
        for each in self.site.ask("views/playlists")["items"]:
            if each["title"] == "playlist":
                self.site.ask(f"playlists/{each['id']}/items", "POST", later)
        media = self.site.folder / "media"
        (media / "Photos/Party/Bay.jpg").write_bytes((media / "Later/Bay.jpg").read_bytes())
        self.site.stop("home")
        self.site.start_home()
        for name, has_original in (("playlist", False), ("folder", True)):
            files, members = self.site.fetched(name)
            self.assertEqual((len(files), len(members)), (len(CHOSEN[name]) + 1,) * 2)
            self.assertEqual(any(map(tells_place, files + members)), has_original, name)

    def test_the_name_of_a_hiding_links_archive_says_that_it_lacks_the_videos(self) -> None:
        secret = self.site.credentials["hiding folder"]
        (link,) = (each for each in self.site.ask("links")["links"] if secret in each["url"])
        path = f"/media/{secret}/{self.site.home}/{link['item']}/archive.zip"
        name = urllib.parse.unquote(plain_request(HOME_PORT, path)[1]["content-disposition"])
        self.assertIn("(without videos).zip", name)


if __name__ == "__main__":
    unittest.main(verbosity=2)
