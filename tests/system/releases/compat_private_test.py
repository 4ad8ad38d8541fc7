"""Today's program opens the data folder and the backup that bfa0fdaa wrote."""

import unittest

from releases import compat_cases
from releases.compat_cases import restore
from releases.compat_private import PrivateSite


class PrivateFolderTest(compat_cases.PrivateFolderCases):
    """The cases run on the folder as the release left it."""


class PrivateBackupTest(PrivateFolderTest):
    display_settings = {}  # Backups leave them out.

    @classmethod
    def prepare(cls) -> None:
        restore(cls.site)


class ChangesAfterUpgradeTest(compat_cases.HistoryChangesCases):
    release, make_site = "bfa0fdaa", PrivateSite


if __name__ == "__main__":
    unittest.main(verbosity=2)
