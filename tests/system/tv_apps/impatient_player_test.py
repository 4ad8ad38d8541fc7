"""A player that hangs up as Apple's does can seek where conversion has 1.5 times real time.

That player waits 3.5 s for a header, so the header must not wait for FFmpeg. Each case holds FFmpeg
back until the header has come, and reports how long that took.
"""

import http.client
import os
import re
import signal
import unittest

from cluster import timed, wait_for
from ffmpeg_tools import decode, make
from library.films.film_streams import playlist_urls, readers_of
from outputs.proxied_home import Address
from tv_apps.slow_home import ffmpeg_held, slow_ffmpeg
from tv_apps.tv_site import TvSite

HEADER_WAIT_S = 3.5
RATE = 25
# Each frame has a brightness of its own among its neighbours.
PICTURE = f"color=s=64x64:r={RATE}:d=80,geq=lum='16+mod(N*7,211)':cb=128:cr=128"
BRIGHTNESS = "-fps_mode passthrough -vf extractplanes=y,scale=1:1 -f rawvideo"


class ImpatientPlayerTest(TvSite):
    @classmethod
    def setUpClass(cls):
        cls.flags += slow_ffmpeg(cls.work, 1.5)
        super().setUpClass()

    @classmethod
    def make_media(cls, media):
        cls.film = make(media / "Mill (1990).mp4", [PICTURE],
                        "-c:v libx265 -preset ultrafast -x265-params log-level=none:pools=none")

    def ask(self, url):
        """Returns the answer as soon as its header has come."""
        address = Address(self.home.port) if url.startswith("/media/") else self.home.public
        with timed("tv_apps.hls_header_s", HEADER_WAIT_S):
            answer = self.enterContext(address.open(url))
        self.assertEqual(answer.status, 200)
        return answer

    def fetch_segment(self, url):
        with ffmpeg_held(self.work):
            answer = self.ask(url)
        return answer.read()

    def segment(self, url, seconds):
        """The URL and the start in ms of the first segment that begins at `seconds` or later."""
        urls = playlist_urls(lambda each: self.ask(each).read(), url)
        if ".m3u8" in urls[0]:
            return self.segment(urls[0], seconds)
        starts = {each: int(re.search(r"startMs=(\d+)", each)[1]) for each in urls[1:]}
        return next(found for found in starts.items() if found[1] >= 1000 * seconds)

    def own_segment(self, seconds):
        url = self.home.item("Mill")["hlsUrl"]
        return self.segment(url[url.index("/media/"):], seconds)

    def seeks(self):
        """Where each FFmpeg so far has begun to read the picture, in ms."""
        return [int(ms) for ms in re.findall(r"transcode\.started.*? -ss (\d+)ms", self.home.log())]

    def assert_whole(self, data, start_ms):
        first = -(-start_ms * RATE // 1000)
        shown = decode(data, BRIGHTNESS)
        self.assertGreaterEqual(len(shown), 4 * RATE)
        for number, brightness in enumerate(shown, first):
            self.assertAlmostEqual(brightness, 16 + number * 7 % 211, delta=3, msg=number)

    def test_a_seek_far_from_a_key_frame_lands_through_the_jellyfin_routes(self):
        app = self.home.app()
        url, start_ms = self.segment(app.source(app.ids()["Mill"])["TranscodingUrl"], 13)
        self.assert_whole(self.fetch_segment(url), start_ms)

    def test_a_repeated_request_joins_its_job(self):
        url, start_ms = self.own_segment(23)
        before = len(self.seeks())
        with ffmpeg_held(self.work):
            self.ask(url).close()
            answer = self.ask(url)
        self.assert_whole(answer.read(), start_ms)
        self.assertEqual(len(self.seeks()), before + 1)

    def test_a_segment_that_begins_with_a_key_frame_needs_no_earlier_one(self):
        url, start_ms = self.own_segment(40)
        self.assertIn("keyFrame=1", url)
        self.assert_whole(self.fetch_segment(url), start_ms)
        self.assertGreaterEqual(self.seeks()[-1], start_ms)

    def test_a_failure_after_the_header_breaks_the_connection(self):
        url, _ = self.own_segment(63)
        earlier = readers_of(self.film)
        with ffmpeg_held(self.work):
            answer = self.ask(url)
            for pid in wait_for("its FFmpeg", lambda: readers_of(self.film) - earlier):
                os.kill(pid, signal.SIGKILL)
        with self.assertRaises((http.client.IncompleteRead, ConnectionResetError)):
            answer.read()


if __name__ == "__main__":
    unittest.main(verbosity=2)
