"""Today's program opens the data folders and the backups that the releases wrote.

Each row of `RELEASES` gives a test class for each way in which it is opened, such as
`Backup_c8f1df08`. tests/golden/folders/README.md says what the archives hold.
"""

import json
import shutil
import subprocess
import unittest
from collections.abc import Callable

from access.placed_media import make_trip
from cluster import PROGRAM
from harness import Site
from outputs import upnp
from releases import home_checks as home
from releases import server_checks as server
from releases.checks import Checks, Report
from releases.compat_collector import CAN_MOUNT, CollectorSite
from releases.compat_family import HOME_PORT, FamilySite
from releases.compat_heirs import HeirsSite
from releases.compat_hidden import HiddenSite
from releases.compat_history import HistorySite
from releases.compat_links import LinksSite
from releases.compat_operated import OperatedSite
from releases.compat_private import PrivateSite
from releases.compat_revoked import EARLIER_BACKUP, RevokedSite
from releases.compat_served import ServedSite
from releases.compat_site import GOLDEN, VersionedSite, corrected
from suite import sweep


def restore(site: VersionedSite, file: str) -> None:
    shutil.rmtree(site.folder / "home")
    site.run("home", "backup", "restore", file, "--keep-access", "--data", "home")


def stopped(_: VersionedSite) -> None:
    """The cases start what they need."""


def folder(site: ServedSite) -> None:
    site.resume()


def backup(site: ServedSite) -> None:
    restore(site, "home.hearth-backup")
    site.resume()


def first_start(site: HeirsSite) -> None:
    """The cases change the home, right after it has migrated its folder."""
    site.start_home()


def later_photos(site: HeirsSite) -> None:
    make_trip(site.media / "Later", site.work)
    site.start_home()


def earlier_backup(site: RevokedSite) -> None:
    """Today's program learns the record of revocations, and then restores what lacks them."""
    site.start_home()
    site.stop("home")
    restore(site, EARLIER_BACKUP)
    site.start_home()


def backup_then_earlier_backup(site: RevokedSite) -> None:
    restore(site, "home.hearth-backup")
    earlier_backup(site)


def new_home(site: FamilySite) -> None:
    """Imports the personal data. Under another path the files have other ids, so the import must
    find them by their tags."""
    def ask(path: str) -> dict:
        return json.loads(site.local("fresh", HOME_PORT, path))

    site.spawn("fresh", "home", "--standalone", "--data", "fresh", "--lan", "off",
               "--admin", "127.0.0.1:0", "--media", site.media)
    site.logged("fresh", r"scan\.finished")
    site.home = ask("homes")["homes"][0]["id"]
    site.settle(lambda: ask(f"homes/{site.home}/scan"), "fresh")
    site.imported = json.loads(site.run(
        "client", "personal", "import", "personal.json", "--json",
        "--to", f"http://127.0.0.1:{HOME_PORT}", "--token-file", "fresh/token"))


def folder_and_backup(*groups: type[Checks]) -> dict[Callable, tuple[type[Checks], ...]]:
    return {folder: groups, backup: groups}


SINCE_0_8 = (Report, home.Links, home.History, home.Private)
SINCE_0_10 = (*SINCE_0_8, home.Hidden, home.Revocations, home.AfterRevocations, home.Merged,
              home.StatedPlaces)
CHANGES = (home.LinksChanges, home.HistoryChanges)
# By the name of an archive: its scenario, and the groups of checks for each way to open it.
RELEASES = {
    "87576f2": (VersionedSite, {stopped: [server.Founded]}),
    "9c91c23": (ServedSite, {folder: [server.Served]}),
    "e1f06621": (FamilySite, {
        folder: [Report, server.WholeHome, server.AccountsExport],
        # WholeHome reads each kind of data, and the next row compares the report of a backup.
        backup: [server.WholeHome, *sweep([], [Report])],
        new_home: [server.ImportedData]}),
    "0d02da35": (CollectorSite, folder_and_backup(Report, server.Collection)),
    "221f6e1e": (HeirsSite, folder_and_backup(Report, home.Heirs)),
    "cb2f41ca": (LinksSite, {
        **folder_and_backup(Report, home.Links),
        first_start: [home.LinksChanges]}),
    "8bcf09d5": (HistorySite, {
        **folder_and_backup(home.ReorderedReport, home.Links, home.History),
        first_start: CHANGES,
        later_photos: [home.UnstatedPlaces]}),
    "bfa0fdaa": (PrivateSite, {**folder_and_backup(*SINCE_0_8), first_start: CHANGES}),
    "c8f1df08": (HiddenSite, {
        **folder_and_backup(*SINCE_0_8, home.Hidden),
        first_start: [*CHANGES, home.HiddenChanges]}),
    "0c8b7813": (RevokedSite, {
        folder: [*SINCE_0_10, home.PausedCopy],
        backup: SINCE_0_10,
        first_start: [*CHANGES, home.HiddenChanges, home.StatedPlacesChanges],
        earlier_backup: [home.Revocations, home.Merged],
        backup_then_earlier_backup: [home.Revocations, home.Merged]}),
    "0c8b7813-served": (OperatedSite, {
        folder: [server.OperatorsHistory],
        stopped: [server.RetentionNotes]}),
}


class Opened(Site):
    """The cases of a class share the site, which `way` has opened."""

    archive: str
    scenario: type[VersionedSite]
    way: Callable

    @classmethod
    def setUpClass(cls) -> None:
        if cls.scenario is CollectorSite and not CAN_MOUNT:
            raise unittest.SkipTest("the added folder needs a mount namespace")
        if cls.scenario is RevokedSite and not upnp.has_own_network():
            raise unittest.SkipTest("the approved network needs a network namespace of its own")
        cls.site = cls.enterClassContext(cls.scenario(cls.work, PROGRAM))
        cls.recorded = json.loads((GOLDEN / f"{cls.archive}.json").read_bytes(),
                                  object_hook=corrected)
        is_dated = "writtenAt" in cls.recorded
        subprocess.run(["tar", "-xf", GOLDEN / f"{cls.archive}.tar.xz", "-C", cls.work,
                        *([] if is_dated else ["--touch"])], check=True)
        if is_dated:
            cls.site.credentials = cls.recorded["credentials"]
            # Logins, links and certificates expire, so the programs resume a minute after they
            # stopped.
            cls.site.resume_clock(cls.recorded["writtenAt"] + 60)
        cls.is_restored = cls.way is backup
        cls.way(cls.site)


def class_for(archive: str, way: Callable) -> type[Opened]:
    scenario, groups = RELEASES[archive]
    name = f"{way.__name__.title().replace('_', '')}_{archive.replace('-', '_')}"
    return type(name, (*groups[way], Opened),
                {"archive": archive, "scenario": scenario, "way": way})


globals().update({case.__name__: case for case in (
    class_for(archive, way) for archive, (_, ways) in RELEASES.items() for way in ways)})


class TableTest(unittest.TestCase):
    def test_every_archive_has_a_row(self) -> None:
        self.assertCountEqual([f"{name}.tar.xz" for name in RELEASES],
                              [path.name for path in GOLDEN.glob("*.xz")])

    def test_every_group_is_in_a_row(self) -> None:
        self.assertEqual([group for group in Checks.__subclasses__()
                          if not group.__subclasses__()], [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
