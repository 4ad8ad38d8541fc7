"""Today's program opens the data folder and the backup that 8bcf09d5 wrote."""

import unittest

from access.link_place_test import PHOTOS, tells_place
from releases import compat_links_test
from releases.compat_history import (DISPLAY, KEPT, LONG_FILM, OVERWRITTEN, RIVAL, SPARE,
                                     HistorySite)
from releases.compat_links import SONGS
from releases.compat_test import known_part, restore


class HistoryFolderTest(compat_links_test.LinksFolderTest):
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


class HistoryBackupTest(HistoryFolderTest):
    display_settings = {}  # Backups leave them out.

    @classmethod
    def prepare(cls) -> None:
        restore(cls.site)


class ChangesAfterUpgradeTest(compat_links_test.ChangesAfterUpgradeTest):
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


if __name__ == "__main__":
    unittest.main(verbosity=2)
