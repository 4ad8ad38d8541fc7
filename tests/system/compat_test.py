"""Today's program opens the data folders that the released commits wrote."""

import json
import pathlib
import subprocess
import tempfile
import time
import unittest

from cluster import PROGRAM
from compat_served import REFUSALS, ServedSite
from compat_site import GOLDEN, HOUSEHOLDS, SERVERS, Site, corrected, known_part


class FoldersTest(unittest.TestCase):
    maxDiff = None

    def unpack(self, release, make_site, *tar_flags):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.site = self.enterContext(make_site(work, PROGRAM))
        subprocess.run(["tar", "-xf", GOLDEN / f"{release}.tar.xz", "-C", work, *tar_flags],
                       check=True)
        self.recorded = json.loads((GOLDEN / f"{release}.json").read_bytes(), object_hook=corrected)

    def assert_recorded(self, key, actual):
        self.assertEqual(known_part(actual, self.recorded[key]), self.recorded[key])


class OldFoldersTest(FoldersTest):
    def setUp(self):
        self.unpack("87576f2", Site, "--touch")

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


class ServedFoldersTest(FoldersTest):
    def start(self):
        self.site.serve()
        self.site.start(*HOUSEHOLDS)
        self.site.wait_until_reachable()

    def test_a_server_and_its_households_keep_their_content_and_credentials(self):
        self.unpack("9c91c23", ServedSite)
        site = self.site
        site.credentials = self.recorded["credentials"]
        # Logins, links and certificates expire, so the programs resume a minute after they stopped.
        site.shift_clock(self.recorded["writtenAt"] + 60 - time.time())
        self.start()
        self.assert_recorded("report", site.report())
        self.assertEqual({label: answer for label in site.credentials
                          if isinstance(answer := site.use(label), int)}, REFUSALS)

        # What today's program has converted or probed again must also be read back.
        site.through("ann-gateway", "library", "rescan")
        site.scanned("ann-gateway")
        site.stop(*HOUSEHOLDS, "serve")
        self.start()
        self.assert_recorded("report", site.report())

        site.person("visitor", "account", "login", "ann", "--password-file", "password",
                    "--join", "invitation")
        sign_up = ("account", "create", "cy", "--recovery-key-file", "cy.recovery-key", "--join")
        with self.assertRaisesRegex(AssertionError, "was replaced"):
            site.person("late", *sign_up, "replaced-invitation")
        site.person("cy", *sign_up, "invitation")
        site.start("lost-gateway")
        with self.assertRaisesRegex(AssertionError, "this device was revoked"):
            site.through("lost-gateway", "library", "ls")


if __name__ == "__main__":
    unittest.main(verbosity=2)
