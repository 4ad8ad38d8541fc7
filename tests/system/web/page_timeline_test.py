"""Starting and seeking films in Chromium. web/tests/timeline.test.ts has the steps."""

import pathlib
import tempfile
import unittest

from cluster import Cluster
from ffmpeg_tools import make
from harness import login_link, run_steps
from library.films.awkward_films import CASES


class TimelinePageTest(unittest.TestCase):
    def test_timeline(self):
        media = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "Films")
        CASES["ShortPicture"].write(media)
        make(media / "OpenGop.mkv", ["testsrc2=s=64x36:d=240", "sine=d=240:r=48000"],
             "-c:a eac3 -x264-params bframes=5:b-adapt=0:open-gop=1:scenecut=0:keyint=52")
        make(media / "Brief.mkv", ["testsrc2=s=64x36:d=4", "sine=d=4:r=48000"], "-c:a eac3")
        cluster = Cluster([media], regions="eu")
        self.addCleanup(cluster.close)
        cluster.start().scanned(3)
        run_steps("timeline", login=login_link(cluster))


if __name__ == "__main__":
    unittest.main(verbosity=2)
