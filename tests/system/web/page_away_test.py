"""The phone's store and its outbox in Chromium, through the edge, with emulated outages."""

import pathlib
import tempfile
import unittest

from cluster import EdgeCluster
from ffmpeg_tools import make
from harness import login_link, run_steps


class AwayPageTest(unittest.TestCase):
    def test_keeping_and_signing_out(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for number, title in enumerate(("Ebb", "Flow", "Calm"), 1):
            make(work / f"Media/Tides/{number}.flac", [f"sine=f={number}00:r=8000:d=200"],
                 f"-metadata title={title} -metadata album=Tides -metadata track={number}")
        make(work / "Media/TV/Quay S01E01 Arrival.mp4", ["testsrc=s=64x36:r=2:d=30"],
             "-preset ultrafast -pix_fmt yuv420p")
        cluster = EdgeCluster([work / "Media"])
        self.addCleanup(cluster.close)
        cluster.start().scanned(4)
        # Without the flag, Chromium starts no service worker under the cluster's certificate.
        run_steps("away", login=login_link(cluster), url=cluster.edge["url"], media=work / "Media",
                  key=cluster.data / "home/https/certificate.pem",
                  chromiumFlag="--ignore-certificate-errors")


if __name__ == "__main__":
    unittest.main()
