"""Today's program opens the data folder and the backup that cb2f41ca wrote."""

import json
import unittest

from releases.compat_links import CHOSEN, FILM, HEIRS, HIDDEN, PHOTO, SINGLE, LinksSite
from releases.compat_test import FoldersTest, restore, unpacked


class LinksFolderTest(FoldersTest):
    """The tests only read, so they share one running home."""

    release, make_site = "cb2f41ca", LinksSite

    @classmethod
    def setUpClass(cls) -> None:
        cls.site, cls.recorded = cls.enterClassContext(unpacked(cls.release, cls.make_site))
        cls.prepare()
        cls.site.start_home()
        cls.site.stop("home")  # What the first start has migrated must last.
        cls.site.start_home()

    @classmethod
    def prepare(cls) -> None:
        pass

    def links(self) -> dict[str, dict]:
        links = self.site.ask("links")["links"]
        by_secret = {each["url"].rsplit("/", 1)[1]: each for each in links}
        return {name: by_secret[self.site.credentials[name]] for name in self.recorded["links"]}

    def test_it_reports_what_the_release_reported(self) -> None:
        self.assert_recorded("report", self.site.report())

    def test_each_link_serves_the_bytes_that_its_owner_chose(self) -> None:
        for name, paths in CHOSEN.items():
            with self.subTest(name):
                served = self.site.served(name)
                self.assertEqual(served["files"], self.site.digests(paths))
                self.assertEqual(served, self.recorded["links"][name])

    def test_the_owner_is_asked_only_about_the_links_that_withheld_files(self) -> None:
        links = self.links()
        self.assertCountEqual([name for name in CHOSEN if links[name].get("needsCheck")],
                              ["album", "withheld entry"])

    def test_a_link_that_followed_a_title_serves_on_or_says_that_it_withholds(self) -> None:
        for name in HEIRS.keys() - CHOSEN.keys():
            with self.subTest(name):
                expected = self.recorded["links"][name]
                if self.links()[name].get("withheldCount"):
                    expected = {"files": [], "zip": []}
                self.assertEqual(self.site.served(name), expected)

    def test_marks_that_an_undo_has_stated_keep_their_dates(self) -> None:
        song = self.site.item(SINGLE)
        self.assertEqual((song["favouriteAt"], song["playCount"], song["playedAt"]),
                         ("2020-01-02T03:04:05Z", 5, "2021-03-04T05:06:07Z"))

    def test_a_hidden_series_stays_hidden(self) -> None:
        series = self.site.ask(f"items/{self.site.item(HIDDEN[0])['seriesId']}")
        self.assertTrue(series["hiddenFromNextUp"])

    def test_the_former_id_of_a_file_without_marks_leads_to_its_heir(self) -> None:
        former, heir = HEIRS["upgraded film"]
        shown = self.site.ask(f"items/{self.site.credentials[former]}?followHeirs=true")
        self.assertEqual(shown["id"], self.site.item(heir)["id"])

    def test_the_tv_may_watch_as_the_owner(self) -> None:
        page = "/tv/" + self.site.at_tv("/tv", {"token": self.site.credentials["TV"]})["secret"]
        (owner,) = (each for each in self.site.at_tv(f"{page}/viewers")["viewers"] if each["id"])
        next_up = self.site.at_tv(f"{page}/items?view=next-up&viewer={owner['id']}")["items"]
        self.assertEqual([each["id"] for each in next_up],
                         [self.site.item(CHOSEN["series"][1])["id"]])

    def test_a_phone_learns_that_its_login_was_revoked(self) -> None:
        wish = json.dumps({"login": self.site.credentials["revoked login"]})
        self.assertEqual(json.loads(self.site.at_lan("session/revocation", "POST", wish)[2]),
                         {"revoked": True})


class LinksBackupTest(LinksFolderTest):
    @classmethod
    def prepare(cls) -> None:
        restore(cls.site)


class ChangesAfterUpgradeTest(unittest.TestCase):
    release, make_site = "cb2f41ca", LinksSite

    def setUp(self) -> None:
        self.site, self.recorded = self.enterContext(unpacked(self.release, self.make_site))
        self.media = self.site.folder / "media"
        self.site.start_home()

    def test_links_follow_files_that_are_moved(self) -> None:
        before = {name: self.site.served(name) for name in CHOSEN}
        for path in (FILM, PHOTO):
            (self.media / path).rename(self.media / "Videos" / path.replace("/", " "))
        self.site.rescan()
        self.assertEqual({name: self.site.served(name) for name in CHOSEN}, before)

    def test_links_gain_what_is_added_to_their_folders(self) -> None:
        added = {"folder": "Photos/Party/Toast.jpg", "album": "Music/Tides/CD1/Surge.mp3",
                 "series": "TV/Quay/Season 2/Quay S02E02.mkv"}
        for path in added.values():
            self.site.write(path)
        self.site.rescan()
        self.assertEqual({name: self.site.served(name)["files"] for name in added},
                         {name: self.site.digests([*CHOSEN[name], path])
                          for name, path in added.items()})

    def test_a_file_that_returns_has_its_rating_and_its_link_again(self) -> None:
        former = HEIRS["withheld entry"][0]
        self.site.away(former).rename(self.media / former)
        self.site.rescan()
        self.assertEqual(self.site.item(former)["rating"], 4)
        self.assertEqual(self.site.served("withheld entry")["files"], self.site.digests([former]))


if __name__ == "__main__":
    unittest.main(verbosity=2)
