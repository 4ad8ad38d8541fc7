"""A player that hangs up as Apple's does can seek where conversion has 1.5 times real time."""

import contextlib
import http.client
import os
import pathlib
import re
import signal
import tempfile
import unittest
import urllib.parse

from ffmpeg_tools import decode, make
from suite import PATIENCE
from tv_apps.slow_home import slow_ffmpeg
from tv_apps.tv_site import HOST, PROFILE, TvHome

HEADER_WAIT_S, TRIES = 3.5, 3
RATE = 25
# Each frame has a brightness of its own among its neighbours.
PICTURE = f"color=s=64x64:r={RATE}:d=80,geq=lum='16+mod(N*7,211)':cb=128:cr=128"
BRIGHTNESS = "-fps_mode passthrough -vf extractplanes=y,scale=1:1 -f rawvideo"


class ImpatientPlayerTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="hearth-")))
        cls.home = TvHome(work, "--log-level", "debug", *slow_ffmpeg(work, 1.5))
        cls.addClassCleanup(cls.home.pc.stop)
        cls.film = make(cls.home.media / "Mill (1990).mp4", [PICTURE],
                        "-c:v libx265 -preset ultrafast -x265-params log-level=none:pools=none")
        cls.home.start()

    def ask(self, url):
        """Returns the answer as soon as its header has come."""
        is_own = url.startswith("/media/")
        for _ in range(TRIES):
            connection = http.client.HTTPConnection(
                "127.0.0.1", self.home.port if is_own else self.home.public, HEADER_WAIT_S)
            self.addCleanup(connection.close)
            connection.request("GET", url, headers={} if is_own else {"Host": HOST})
            link = connection.sock
            with contextlib.suppress(TimeoutError):
                answer = connection.getresponse()
                link.settimeout(PATIENCE)
                self.assertEqual(answer.status, 200)
                return connection, answer
            connection.close()
        return self.fail(f"no header for {url}")

    def segment(self, url, seconds):
        """The URL and the start in ms of the first segment that begins at `seconds` or later."""
        text = self.ask(url)[1].read().decode()
        urls = [urllib.parse.urljoin(url, line) for line in text.splitlines() if line[0] != "#"]
        if "#EXT-X-STREAM-INF" in text:
            return self.segment(urls[0], seconds)
        starts = {each: int(re.search(r"startMs=(\d+)", each)[1]) for each in urls[1:]}
        return next(found for found in starts.items() if found[1] >= 1000 * seconds)

    def own_segment(self, seconds):
        url = self.home.item("Mill")["hlsUrl"]
        return self.segment(url[url.index("/media/"):], seconds)

    def seeks(self):
        """Where each FFmpeg so far has begun to read the picture, in ms."""
        log = self.home.pc.said("node.ready").string
        return [int(ms) for ms in re.findall(r"transcode\.started.*? -ss (\d+)ms", log)]

    def assert_whole(self, data, start_ms):
        first = -(-start_ms * RATE // 1000)
        shown = decode(data, BRIGHTNESS)
        self.assertGreaterEqual(len(shown), 4 * RATE)
        for number, brightness in enumerate(shown, first):
            self.assertAlmostEqual(brightness, 16 + number * 7 % 211, delta=3, msg=number)

    def test_a_seek_far_from_a_key_frame_lands_through_the_jellyfin_routes(self):
        app = self.home.app()
        info = app.call(f"Items/{app.ids()['Mill']}/PlaybackInfo", "POST",
                        {"DeviceProfile": PROFILE})
        url, start_ms = self.segment(info["MediaSources"][0]["TranscodingUrl"], 13)
        self.assert_whole(self.ask(url)[1].read(), start_ms)

    def test_a_repeated_request_joins_its_job(self):
        url, start_ms = self.own_segment(23)
        before = len(self.seeks())
        self.ask(url)[0].close()
        self.assert_whole(self.ask(url)[1].read(), start_ms)
        self.assertEqual(len(self.seeks()), before + 1)

    def test_a_segment_that_begins_with_a_key_frame_needs_no_earlier_one(self):
        url, start_ms = self.own_segment(40)
        self.assertIn("keyFrame=1", url)
        self.assert_whole(self.ask(url)[1].read(), start_ms)
        self.assertGreaterEqual(self.seeks()[-1], start_ms)

    def test_a_failure_after_the_header_breaks_the_connection(self):
        _, answer = self.ask(self.own_segment(63)[0])
        for link in pathlib.Path("/proc").glob("[0-9]*/fd/0"):
            with contextlib.suppress(OSError):
                if link.readlink() == self.film:
                    os.kill(int(link.parts[2]), signal.SIGKILL)
        with self.assertRaises((http.client.IncompleteRead, ConnectionResetError)):
            answer.read()


if __name__ == "__main__":
    unittest.main(verbosity=2)
