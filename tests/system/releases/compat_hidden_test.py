"""Today's program opens the data folder and the backup that c8f1df08 wrote."""

import unittest

from releases import compat_cases
from releases.compat_cases import restore
from releases.compat_hidden import MARKER, SHOWN, UNWANTED, HiddenSite


class HiddenFolderTest(compat_cases.PrivateFolderCases):
    release, make_site = "c8f1df08", HiddenSite

    def test_a_link_leaves_out_what_another_program_hides(self) -> None:
        self.assertEqual(self.site.served("music folder")["files"], self.site.digests([SHOWN]))


class HiddenBackupTest(HiddenFolderTest):
    display_settings = {}  # Backups leave them out.

    @classmethod
    def prepare(cls) -> None:
        restore(cls.site)


class ChangesAfterUpgradeTest(compat_cases.HistoryChangesCases):
    release, make_site = "c8f1df08", HiddenSite

    def test_a_hidden_song_returns_with_its_rating(self) -> None:
        (self.media / MARKER).unlink()
        self.site.rescan()
        self.assertEqual(self.site.item(UNWANTED)["rating"], 2)


if __name__ == "__main__":
    unittest.main(verbosity=2)
