"""A home that converts too slowly takes cheaper settings, then a smaller version, and says so."""

import itertools
import json
import re
import unittest

from ffmpeg_tools import decode, make
from harness import plain_request
from library.films.film_streams import playlist_urls
from outputs.screen_site import Page
from tv_apps.slow_home import slow_ffmpeg
from tv_apps.tv_site import TvSite

HDR_PLAYER = {"hdr": True, "codecs": [{"codec": "h264", "profiles": ["high 10"]}]}


class SlowConversionTest(TvSite):
    @classmethod
    def setUpClass(cls):
        cls.flags += slow_ffmpeg(cls.work, 0.7)
        super().setUpClass()

    @staticmethod
    def make_media(media):
        for name, size in (("1080p", "128x72"), ("480p", "64x36")):
            make(media / f"Mill (1990)/Mill (1990) - {name}.avi",
                 [f"testsrc2=s={size}:r=25:d=120"], "-c:v mpeg4 -g 100")
        make(media / "Sun (2020).mkv", ["testsrc2=s=640x360:d=1,noise=alls=40:allf=t"],
             "-preset ultrafast -pix_fmt yuv420p10le -color_trc smpte2084 -colorspace bt2020nc"
             " -color_primaries bt2020")
        (media / "Sun (2020).en.srt").write_text("1\n00:00:00,100 --> 00:00:00,900\nHi\n")

    def plan(self, title, query="", status=None, **wish):
        path = f"items/{self.home.item(title)['id']}/playback{query}"
        return self.home.call("POST", path, wish, status)

    def get(self, url):
        status, _, body = plain_request(self.home.port, url[url.index("/media/"):], {})
        self.assertEqual(status, 200, body)
        return body

    def entries(self, url):
        return playlist_urls(self.get, url)

    def width_for_tv_app(self):
        app = self.home.app()
        film = app.ids()["Mill"]
        url = app.source(film, MediaSourceId=film)["TranscodingUrl"]
        return next(each["MediaStreams"][0]["Width"]
                    for each in app.call(f"Items/{film}")["MediaSources"] if each["Id"] in url)

    def url_for_screen(self):
        with Page(self.home.public) as page:
            screen = self.home.page.call("POST", "screens", {"code": page.code}, None)["id"]
            page.start()
            self.home.page.call("POST", f"renderers/{screen}/play",
                                {"home": self.home.id, "item": self.home.item("Mill")["id"]})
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
        log = self.home.said("even with cheaper settings").string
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
        report = self.home.attempt("doctor", "--json", "--data", self.home.data).stdout
        step = next(each for each in json.loads(report)["steps"] if each["step"] == "conversion")
        self.assertRegex(step["detail"], r"only \d\d? % of the speed")
        self.assertIn("smaller version", step["remedy"])


if __name__ == "__main__":
    unittest.main()
