"""Today's program opens the data folder and the backup that 8bcf09d5 wrote."""

import unittest

from releases import compat_cases
from releases.compat_cases import restore


class HistoryFolderTest(compat_cases.HistoryFolderCases):
    """The cases run on the folder as the release left it."""


class HistoryBackupTest(HistoryFolderTest):
    display_settings = {}  # Backups leave them out.

    @classmethod
    def prepare(cls) -> None:
        restore(cls.site)


class ChangesAfterUpgradeTest(compat_cases.HistoryChangesCases):
    """Each case changes a folder of its own."""


if __name__ == "__main__":
    unittest.main(verbosity=2)
