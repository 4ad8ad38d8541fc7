"""Transfers to DLNA devices: conflicting seek headers, and a transcode that breaks off."""

import http.client
import os
import signal
import subprocess
import unittest
import urllib.parse
import wave

from harness import Home
from outputs import upnp
from outputs.dlna_site import DlnaTest, scanned_server
from suite import PATIENCE


class TransferTest(DlnaTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        for name, seconds in (("Brief", 1), ("Lengthy", 1200)):
            with wave.open(str(cls.media / f"{name}.wav"), "wb") as track:
                track.setparams((1, 1, 8000, 0, "NONE", ""))
                track.writeframes(bytes(8000 * seconds))
        # The home inherits this, so it never learns the exit status of a child.
        before = signal.signal(signal.SIGCHLD, signal.SIG_IGN)
        try:
            cls.home = cls.enterClassContext(Home.standalone(cls.work, "--dlna", "lo"))
        finally:
            signal.signal(signal.SIGCHLD, before)
        cls.console = upnp.Server(scanned_server(cls.demo_files + 2).location,
                                  {"User-Agent": "PLAYSTATION 3"})

    def test_a_byte_range_takes_precedence_in_a_file_and_a_time_range_in_a_transcode(self):
        url = self.console.item("Dawn").url
        whole = upnp.request(url).body
        for other in ({"TimeSeekRange.dlna.org": "npt=0-"}, {"PlaySpeed.dlna.org": "speed=2"}):
            self.assertEqual(self.console.request(url, other).status, 406)
            status, _, body = self.console.request(url, {"Range": "bytes=100-", **other})
            self.assertEqual((status, body), (206, whole[100:]))
        url = self.console.item("Brief").url
        half = self.console.request(url, {"Range": "bytes=0-",
                                          "TimeSeekRange.dlna.org": "npt=0.5-"})
        self.assertAlmostEqual(len(half.body) / len(upnp.request(url).body), 0.5, delta=0.1)

    def test_a_killed_transcode_does_not_look_complete(self):
        url = urllib.parse.urlsplit(self.console.item("Lengthy").url)
        connection = http.client.HTTPConnection(url.netloc, timeout=PATIENCE)
        self.addCleanup(connection.close)
        connection.request("GET", url.path)
        stream = self.enterContext(connection.getresponse())
        self.assertEqual(stream.status, 200)
        job = subprocess.check_output(["pgrep", "--parent", str(self.home.process.pid), "ffmpeg"])
        os.kill(int(job), signal.SIGKILL)
        self.assertRaises((ConnectionResetError, http.client.IncompleteRead), stream.read)


if __name__ == "__main__":
    unittest.main()
