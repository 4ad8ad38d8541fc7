"""Today's program opens the data folder and the backup that bfa0fdaa wrote."""

import unittest

from releases import compat_history_test
from releases.compat_links import EPISODES, VIDEO
from releases.compat_private import PrivateSite
from releases.compat_test import restore


class PrivateFolderTest(compat_history_test.HistoryFolderTest):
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


class PrivateBackupTest(PrivateFolderTest):
    display_settings = {}  # Backups leave them out.

    @classmethod
    def prepare(cls) -> None:
        restore(cls.site)


class ChangesAfterUpgradeTest(compat_history_test.ChangesAfterUpgradeTest):
    release, make_site = "bfa0fdaa", PrivateSite


if __name__ == "__main__":
    unittest.main(verbosity=2)
