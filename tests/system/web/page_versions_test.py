"""A film's versions and parts in the web app."""

import pathlib
import tempfile
import unittest

from ffmpeg_tools import make
from harness import Home, run_steps
from outputs import upnp


@unittest.skipUnless(upnp.has_own_network(), "the LAN's port needs a network namespace of its own")
class VersionsPageTest(unittest.TestCase):
    def test_versions_and_parts(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        films, quick = work / "Media/Films", "-preset ultrafast -pix_fmt yuv420p -g 2"
        for name, size, seconds in (("Two Cuts (2016) - Small", "160x90", 60),
                                    ("Two Cuts (2016) - Large", "320x180", 60),
                                    ("Long Day (2004) cd1", "160x90", 20),
                                    ("Long Day (2004) cd2", "160x90", 20)):
            make(films / f"{name}.mp4",
                 [f"testsrc=s={size}:r=2:d={seconds}", f"anullsrc=r=8000:cl=mono:d={seconds}"],
                 quick)
        make(films / "Two Cuts (2016) - Small.de.ac3", ["anullsrc=r=32000:cl=mono:d=60"],
             "-b:a 32k")
        home = self.enterContext(Home.standalone(work, "--lan", "lo"))
        assert home.settle().ask("library", "search", "Cuts")["items"]
        run_steps("versions", login=home.ask("login", "invite")["url"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
