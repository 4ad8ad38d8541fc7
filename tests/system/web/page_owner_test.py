"""What an owner does in Chromium: a restore, share links, and ending access while it is used."""

import unittest

from access.placed_media import make_trip
from ffmpeg_tools import make
from harness import LINK, run_steps
from home.lost_home_site import LostHomeTest


class OwnerPageTest(LostHomeTest):
    def test_a_restore_in_the_first_run(self):
        self.lose().stop()
        run_steps("first_run_restore", login=self.pc.start("home", *self.pc.flags, until=LINK)[1])

    def test_links(self):
        make_trip(self.music / "Trip", self.work)
        for name, source in (("Scans/Scan", "color=red"), ("../Private", "smptebars=r=1")):
            make(self.music / f"{name}.jpg", [f"{source}:s=96x64"], "-frames 1")
        flags = "--standalone", "--admin", "127.0.0.1:0", "--media", self.music
        run_steps("links", login=self.pc.start("home", *flags, until=LINK)[1], media=self.music)

    def test_ended_access(self):
        media = self.work / "Media"
        for name in ("Songs/Drone", "Others/Other"):
            make(media / f"{name}.mp3", ["sine=d=200"], "-b:a 8k -ar 8000")
        make(media / "Films/Reel.webm", ["color=s=64x48:r=1:d=200"], "-c:v libvpx")
        make(media / "Trip/Dune.jpg", ["color=s=64x48"], "-frames 1")
        flags = *self.joining(), "--admin", "127.0.0.1:0"
        login = self.pc.start("home", *flags, "--media", media, "--lan", "lo", until=LINK)[1]
        gateway = self.home("ben").start("gateway", *flags[:3], "ben", *flags[4:], until=LINK)[1]
        run_steps("ended_access", login=login, url=gateway)


if __name__ == "__main__":
    unittest.main(verbosity=2)
