"""Today's program opens the data folder and the backup that cb2f41ca wrote."""

import unittest

from releases import compat_cases
from releases.compat_cases import restore


class LinksFolderTest(compat_cases.LinksFolderCases):
    """The cases run on the folder as the release left it."""


class LinksBackupTest(LinksFolderTest):
    @classmethod
    def prepare(cls) -> None:
        restore(cls.site)


class ChangesAfterUpgradeTest(compat_cases.LinksChangesCases):
    """Each case changes a folder of its own."""


if __name__ == "__main__":
    unittest.main(verbosity=2)
