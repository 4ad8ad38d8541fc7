"""Today's program opens data folders of every role that commit 87576f2 wrote."""

import json
import pathlib
import subprocess
import tempfile
import unittest

from cluster import PROGRAM
from compat_site import HOUSEHOLDS, SERVERS, Site, known_part

GOLDEN = pathlib.Path(__file__).resolve().parents[1] / "golden/folders/87576f2"


class OldFoldersTest(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.site = self.enterContext(Site(work, PROGRAM))
        subprocess.run(["tar", "-xmf", f"{GOLDEN}.tar.xz", "-C", work], check=True)
        self.recorded = json.loads(GOLDEN.with_suffix(".json").read_bytes())

    def assert_recorded(self, key, actual):
        self.assertEqual(known_part(actual, self.recorded[key]), self.recorded[key])

    def test_servers_and_households_keep_their_content_and_accept_changes(self):
        site = self.site
        site.sign()  # The stored list has expired, and its operator signs lists by hand.
        site.start(*SERVERS)
        site.start(*HOUSEHOLDS)
        self.assert_recorded("households", site.content())

        site.person("visitor", "account", "login", "ann", "--password-file", "password")
        site.end_share()
        site.stop(*HOUSEHOLDS, *SERVERS)
        site.start(*SERVERS)
        site.start("home", "ann-gateway")
        self.assertEqual(site.person("ann", "share", "ls")["given"], [])
        library = self.recorded["households"]["ann"]["library"]
        self.assertEqual(known_part(site.library("ann-gateway"), library), library)

    def test_the_folder_of_hearth_up_keeps_its_home_and_library(self):
        self.site.start_up()
        self.assert_recorded("up", self.site.library("up"))
        self.site.stop("up")


if __name__ == "__main__":
    unittest.main(verbosity=2)
