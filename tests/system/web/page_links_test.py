"""What an owner is told about share links, in Chromium. web/tests/links.test.ts has the steps."""

import unittest

from access.link_place_test import make_trip
from ffmpeg_tools import make
from home.backup_site import HomeTest
from home.setup_test import LINK
from web.page_test import run_steps


class LinksPageTest(HomeTest):
    def test_links(self):
        make_trip(self.music / "Trip", self.work)
        for name, source in (("Scans/Scan", "color=red"), ("../Private", "smptebars=r=1")):
            make(self.music / f"{name}.jpg", [f"{source}:s=96x64"], "-frames 1")
        flags = "--standalone", "--admin", "127.0.0.1:0", "--media", self.music
        run_steps("links", login=self.pc.start("home", *flags, until=LINK)[1], media=self.music)


if __name__ == "__main__":
    unittest.main(verbosity=2)
