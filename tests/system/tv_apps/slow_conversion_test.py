"""A home that converts too slowly takes cheaper settings, then a smaller version, and says so."""

import http.client
import itertools
import json
import pathlib
import re
import tempfile
import unittest
import urllib.parse

from ffmpeg_tools import decode, make
from harness import plain_request
from outputs.screen_site import Page
from suite import PATIENCE
from tv_apps.slow_home import slow_ffmpeg
from tv_apps.tv_site import HOST, PROFILE, TvHome

HDR_PLAYER = {"hdr": True, "codecs": [{"codec": "h264", "profiles": ["high 10"]}]}


class PublicAddress:
    """What the page of a screen needs."""

    def __init__(self, port):
        self.port = port

    def open(self, url, _headers=None, method="GET", body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, PATIENCE)
        connection.request(method, url, body and json.dumps(body),
                           {"Host": HOST, "Connection": "close"})
        return connection.getresponse()

    def json(self, *arguments, **more):
        with self.open(*arguments, **more) as answer:
            return json.loads(answer.read() or "null")

    status = json


class SlowConversionTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        work = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="hearth-")))
        cls.home = TvHome(work, "--log-level", "debug", *slow_ffmpeg(work, 0.7))
        cls.addClassCleanup(cls.home.pc.stop)
        for name, size in (("1080p", "128x72"), ("480p", "64x36")):
            make(cls.home.media / f"Mill (1990)/Mill (1990) - {name}.avi",
                 [f"testsrc2=s={size}:r=25:d=120"], "-c:v mpeg4 -g 100")
        make(cls.home.media / "Sun (2020).mkv", ["testsrc2=s=640x360:d=1,noise=alls=40:allf=t"],
             "-preset ultrafast -pix_fmt yuv420p10le -color_trc smpte2084 -colorspace bt2020nc"
             " -color_primaries bt2020")
        (cls.home.media / "Sun (2020).en.srt").write_text("1\n00:00:00,100 --> 00:00:00,900\nHi\n")
        cls.home.start()

    def plan(self, title, query="", status=None, **wish):
        return self.home.call(f"items/{self.home.item(title)['id']}/playback{query}", "POST", wish,
                              status)

    def get(self, url):
        status, _, body = plain_request(self.home.port, url[url.index("/media/"):], {})
        self.assertEqual(status, 200, body)
        return body

    def entries(self, url):
        return [urllib.parse.urljoin(url, line) for line in self.get(url).decode().splitlines()
                if line[0] != "#"]

    def width_for_tv_app(self):
        app = self.home.app()
        film = app.ids()["Mill"]
        info = app.call(f"Items/{film}/PlaybackInfo", "POST",
                        {"MediaSourceId": film, "DeviceProfile": PROFILE})
        return next(each["MediaStreams"][0]["Width"]
                    for each in app.call(f"Items/{film}")["MediaSources"]
                    if each["Id"] in info["MediaSources"][0]["TranscodingUrl"])

    def url_for_screen(self):
        def post(path, **body):
            headers = {"Authorization": f"Bearer {self.home.token}",
                       "Content-Type": "application/json"}
            return json.loads(plain_request(self.home.port, f"/api/v1/{path}", headers, "POST",
                                            json.dumps(body))[2])

        with Page(PublicAddress(self.home.public)) as page:
            screen = post("screens", code=page.code)["id"]
            page.start()
            post(f"renderers/{screen}/play", home=self.home.base.split("/")[1],
                 item=self.home.item("Mill")["id"])
            return page.orders["track"]["url"]

    def test_a_copied_picture_leads_to_no_encoder(self):
        (variant,) = self.entries(self.plan("Sun", **HDR_PLAYER)["url"])
        self.assertRegex(variant, "copy=(picture|both)")
        native = self.plan("Sun", "?mediaPlaylist=true", forReceiver=True, **HDR_PLAYER)["url"]
        self.assertEqual(native, variant)

    def test_a_plan_has_a_multivariant_playlist_unless_the_request_asks_for_the_other(self):
        for query, receiver, subtitles, hdr in itertools.product(
                ("", "?mediaPlaylist=false", "?mediaPlaylist=true"), *[(False, True)] * 3):
            wish = HDR_PLAYER | {"forReceiver": receiver, "hlsSubtitles": subtitles, "hdr": hdr}
            with self.subTest(query=query, **wish):
                plan = self.plan("Sun", query, **wish)
                is_media_playlist = query.endswith("true") and hdr
                self.assertEqual((plan["hls"], b"#EXT-X-STREAM-INF" in self.get(plan["url"])),
                                 (True, not is_media_playlist))

    def test_a_receiver_that_needs_subtitles_is_also_offered_a_picture_without_hdr(self):
        url = self.plan("Sun", "?mediaPlaylist=true", forReceiver=True, hlsSubtitles=True,
                        subtitle=0, **HDR_PLAYER)["url"]
        self.assertEqual(re.findall(rb"VIDEO-RANGE=(\w+)", self.get(url)), [b"PQ", b"SDR"])
        self.assertTrue(self.get(self.entries(self.entries(url)[1])[0]))

    def test_a_flag_that_is_neither_true_nor_false_is_refused(self):
        self.assertIn("mediaPlaylist", self.plan("Sun", "?mediaPlaylist=maybe", 400)["detail"])

    def test_cheaper_settings_come_first_and_then_a_smaller_version_and_a_warning(self):
        self.assertEqual(self.width_for_tv_app(), 128)
        first, segments = self.plan("Mill"), []
        for url in self.entries(self.entries(first["url"])[0]):
            segments.append(self.get(url))
            if "conversionSpeedPercent" in self.plan("Mill", version=first["version"]):
                break
        log = self.home.pc.said("even with cheaper settings").string
        presets = re.findall(r"-preset (\w+)", log)
        self.assertEqual((presets[0], presets[-1]), ("veryfast", "superfast"))
        # A player of fragmented MP4 keeps the parameter sets of the first segment.
        sets = "-c copy -frames 1 -bsf:v filter_units=pass_types=7-8 -f h264"
        self.assertEqual(decode(segments[0], sets), decode(segments[-1], sets) or None)
        frames = decode(b"".join(segments),
                        "-fps_mode passthrough -s 1x1 -pix_fmt gray -f rawvideo")
        self.assertEqual(len(frames), 100 * len(segments))

        second = self.plan("Mill")
        self.assertNotEqual(second["version"], first["version"])
        self.assertNotIn("conversionSpeedPercent", second)
        self.assertEqual(self.width_for_tv_app(), 64)
        self.assertIn(second["version"], self.url_for_screen())
        report = self.home.pc.attempt("doctor", "--json", "--data", self.home.pc.data).stdout
        step = next(each for each in json.loads(report)["steps"] if each["step"] == "conversion")
        self.assertRegex(step["detail"], r"only \d\d? % of the speed")
        self.assertIn("smaller version", step["remedy"])


if __name__ == "__main__":
    unittest.main()
