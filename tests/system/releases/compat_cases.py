"""What must hold for the data folders of releases. Later releases inherit earlier cases.

A test file imports this module, and not its classes with cases, which unittest would run again.
"""

import contextlib
import json
import pathlib
import shutil
import subprocess
import tempfile
import time
import unittest

from access.placed_media import PHOTOS, tells_place
from cluster import PROGRAM
from releases.compat_history import DISPLAY, KEPT, LONG_FILM, OVERWRITTEN, RIVAL, SPARE, HistorySite
from releases.compat_links import (CHOSEN, EPISODES, FILM, HEIRS, HIDDEN, PHOTO, SINGLE, SONGS,
                                   VIDEO, LinksSite)
from releases.compat_private import PrivateSite
from releases.compat_site import GOLDEN, corrected, known_part


@contextlib.contextmanager
def unpacked(release, make_site, *tar_flags):
    """Yields the site of a release, and what that release reported from it."""
    with tempfile.TemporaryDirectory() as work, make_site(pathlib.Path(work), PROGRAM) as site:
        subprocess.run(["tar", "-xf", GOLDEN / f"{release}.tar.xz", "-C", work, *tar_flags],
                       check=True)
        recorded = json.loads((GOLDEN / f"{release}.json").read_bytes(), object_hook=corrected)
        if "writtenAt" in recorded:
            site.credentials = recorded["credentials"]
            # Logins, links and certificates expire, so the programs resume a minute after they
            # stopped.
            site.shift_clock(recorded["writtenAt"] + 60 - time.time())
        yield site, recorded


def restore(site):
    shutil.rmtree(site.folder / "home")
    site.run("home", "backup", "restore", "home.hearth-backup", "--keep-access", "--data", "home")


class FoldersTest(unittest.TestCase):
    maxDiff = None

    def assert_recorded(self, key, actual):
        self.assertEqual(known_part(actual, self.recorded[key]), self.recorded[key])


class LinksFolderCases(FoldersTest):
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


class LinksChangesCases(unittest.TestCase):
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


class HistoryFolderCases(LinksFolderCases):
    release, make_site = "8bcf09d5", HistorySite
    display_settings = {"PosterSize": "LARGE"}

    def test_it_reports_what_the_release_reported(self) -> None:
        """But music now follows the works, and an album that was never started is left out."""
        recorded = {**self.recorded["report"], "continue": ["Salt", "Episode 2", "Morning"]}
        self.assertEqual(known_part(self.site.report(), recorded), recorded)

    def test_links_that_hide_originals_give_pictures_without_the_place(self) -> None:
        """The pictures are rendered, so their bytes may change with the encoder."""
        for name in ("hiding folder", "hiding album"):
            with self.subTest(name):
                files, members = self.site.fetched(name)
                self.assertEqual([(each[:2], tells_place(each)) for each in files + members],
                                 [(b"\xff\xd8", False)] * 2 * len(PHOTOS))

    def test_an_overwritten_photo_stays_withheld(self) -> None:
        self.assertEqual(self.site.served("overwritten photo")["files"], [])
        self.assertEqual(self.site.served("overwritten entry")["files"], self.site.digests([KEPT]))

    def test_a_tv_app_has_the_display_settings_that_were_stored(self) -> None:
        self.assertEqual(self.site.as_app(DISPLAY)["CustomPrefs"], self.display_settings)


class HistoryChangesCases(LinksChangesCases):
    release, make_site = "8bcf09d5", HistorySite

    def test_a_jump_is_undone(self) -> None:
        self.site.undo("jump")
        self.assertEqual(self.site.item(LONG_FILM)["positionMs"], 300_000)

    def test_an_undo_is_undone(self) -> None:
        self.site.undo("rating")
        self.assertEqual(self.site.item(LONG_FILM)["rating"], 1)

    def test_favourites_that_were_removed_together_return_together(self) -> None:
        self.site.undo("unfavourite")
        self.assertEqual(["favouriteAt" in self.site.item(path) for path in SONGS],
                         [True, True, False])

    def test_a_replaced_queue_returns_with_its_list(self) -> None:
        self.site.undo("queue")
        self.assertEqual([each["id"] for each in self.site.ask("views/queue")["items"]],
                         [self.site.item(path)["id"] for path in SONGS])
        self.assertEqual(self.site.ask("history")["entries"][0]["list"]["title"], "Morning")

    def test_a_link_passes_to_a_later_copy_but_not_to_an_earlier_one(self) -> None:
        for path in (SPARE[0], RIVAL[0]):
            (self.media / path).unlink()
        self.site.rescan()
        self.assertEqual([self.site.served(name)["files"] for name in ("spare", "rival")],
                         [self.site.digests(SPARE[1:]), []])

    def test_the_check_that_the_release_showed_confirms_a_link(self) -> None:
        (link,) = (each for each in self.recorded["report"]["links"]
                   if each["title"] == "overwritten entry")
        self.site.ask(f"links/{link['id']}/confirm", "POST", {"check": link["check"]})
        self.assertEqual(self.site.served("overwritten entry")["files"],
                         self.site.digests([OVERWRITTEN, KEPT]))


class PrivateFolderCases(HistoryFolderCases):
    release, make_site = "bfa0fdaa", PrivateSite

    def test_it_reports_what_the_release_reported(self) -> None:
        self.assert_recorded("report", self.site.report())

    def test_a_tv_shows_only_what_was_done_on_it(self) -> None:
        self.assertEqual({each["item"]["id"] for each in self.site.history_on_tv()},
                         {self.site.item(EPISODES[0])["id"]})

    def test_a_removed_entry_stays_removed_and_its_mark_stays(self) -> None:
        video = self.site.item(VIDEO)
        self.assertNotIn(video["id"],
                         [each["item"]["id"] for each in self.site.ask("history")["entries"]])
        self.assertEqual(video["playCount"], 1)
