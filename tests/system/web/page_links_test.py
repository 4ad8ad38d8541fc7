"""What an owner is told about share links, in Chromium. web/tests/links.test.ts has the steps."""

import unittest

from access.placed_media import make_trip
from ffmpeg_tools import make
from harness import LINK, run_steps
from home.backup_site import HomeTest


class LinksPageTest(HomeTest):
    def test_links(self):
        make_trip(self.music / "Trip", self.work)
        for name, source in (("Scans/Scan", "color=red"), ("../Private", "smptebars=r=1")):
            make(self.music / f"{name}.jpg", [f"{source}:s=96x64"], "-frames 1")
        flags = "--standalone", "--admin", "127.0.0.1:0", "--media", self.music
        run_steps("links", login=self.pc.start("home", *flags, until=LINK)[1], media=self.music)


if __name__ == "__main__":
    unittest.main(verbosity=2)
