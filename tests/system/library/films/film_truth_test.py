"""What a home states of a film is what a player gets: codecs, rates, colours and subtitles."""

import re
import struct
import subprocess
import unittest
import urllib.parse

from ffmpeg_tools import decode, make, probe
from library.films.awkward_site import APPLE, AwkwardSite
from library.films.film_streams import BROWSER, colours, remux
from library.films.picture_subtitles import write_pgs
from outputs import upnp
from suite import sweep

HEVC = "-c:v libx265 -preset ultrafast -x265-params log-level=none:pools=none"
# The middle third is much heavier than the rest.
UNEVEN = "testsrc2=s=160x90:r=24:d=36,noise=alls=30:allf=t:enable='between(t,12,24)'"
SCRIPT = r"""[Script Info]
PlayResX: 1000
PlayResY: 500
[V4+ Styles]
Format: Name, Alignment
Style: Default,2
Style: Top,8
[Events]
Format: Layer, Start, End, Style, Name, MarginL, MarginR, MarginV, Effect, Text
Dialogue: 0,0:00:01.00,0:00:02.00,Default,,0,0,0,,Good {\i1}morning.{really? check this line}
Comment: 0,0:00:01.00,0:00:02.00,Default,,0,0,0,,A draft
Dialogue: 0,0:00:02.00,0:00:03.00,Default,,0,0,0,,{\an5\pos(302,102)\bord6}Bakery
Dialogue: 1,0:00:02.00,0:00:03.00,Default,,0,0,0,,{\an5\pos(300,100)\bord3}Bakery
Dialogue: 2,0:00:02.00,0:00:03.00,Default,,0,0,0,,{\an5\pos(300,100)\b1}Bakery
Dialogue: 0,0:00:03.00,0:00:04.00,Top,,0,0,0,,No.
Dialogue: 0,0:00:03.00,0:00:04.00,Top,,0,0,0,,{\an2}No.
Dialogue: 0,0:00:04.00,0:00:05.00,Default,,0,0,0,,No.{\alpha&HFF&} Not yet.
Dialogue: 0,0:00:05.00,0:00:06.00,Default,,0,0,0,,{a note\a7}Open {
"""
SCRIPT_CUES = [(1, "", "Good <i>morning.</i>"), (2, " line:17% position:30%", "Bakery"),
               (3, " line:0", "No."), (3, "", "No."), (4, "", "No."),
               (5, " line:0 align:right", "Open {")]


def with_dolby_vision(data, profile, compatibility):
    """Puts a configuration record in the place of the MP4's bit-rate box."""
    at = data.index(b"btrt", data.index(b"hvcC"))
    record = struct.pack(">4sBBHB7x", b"dvcC", 1, 0, profile << 9 | 6 << 3 | 5, compatibility << 4)
    return data[:at] + record + data[at + len(record):]


def attributes_of(playlist):
    """Those of each variant, with its URL."""
    return [{**dict(re.findall(r'([A-Z-]+)=("[^"]*"|[^,]*)', line)), "url": url}
            for line, url in re.findall(r"#EXT-X-STREAM-INF:(.*)\n(.*)", playlist)]


class FilmTruthTest(AwkwardSite):
    @classmethod
    def make_media(cls, media):
        work, hiss = media.parent, "anoisesrc=d=36:r=48000:seed=1"
        make(media / "Dubs.mkv", [UNEVEN, hiss],
             "-map 0 -map 1 -map 1 -map 1 -preset ultrafast -crf 28 -g 48 -ac 2 -c:a ac3 "
             "-b:a 448k -c:a:0 aac -aac_coder fast -b:a:0 96k")
        remux("-map 0 -c copy", media / "Dubs.mkv", media / "Twin.mp4")
        make(media / "Tier.mkv", ["color=s=64x64:d=1"],
             f"{HEVC}:level-idc=5.1:high-tier=1:vbv-maxrate=100000:vbv-bufsize=100000")
        plain = make(work / "plain.mkv", ["color=s=64x64:d=7", "sine=r=24000:d=7"],
                     "-c:a aac -ac 2")
        (media / "Efficient.mkv").write_bytes(
            plain.read_bytes().replace(b"\x56\xe5\x00", b"\x56\xe5\x98", 1))
        deep = make(work / "deep.mp4", ["color=green:s=64x64:d=1"],
                    f"{HEVC} -pix_fmt yuv420p10le -tag:v hvc1").read_bytes()
        (media / "Five.mp4").write_bytes(with_dolby_vision(deep, 5, 0).replace(b"hvc1", b"dvh1"))
        (work / "five.mp4").write_bytes(with_dolby_vision(deep, 5, 0))
        remux("-c copy", work / "five.mp4", media / "Ripped.mkv")
        (media / "Eight.mp4").write_bytes(with_dolby_vision(deep, 8, 1))
        (work / "signs.ass").write_text(SCRIPT)
        remux("-map 0 -map 1 -c copy", make(work / "silent.mkv", ["color=s=64x64:d=7"]),
              work / "signs.ass", media / "Signs.mkv")
        (media / "Signs.de.ass").write_text(SCRIPT)
        (media / "Signs.en.srt").write_text(
            "1\n00:00:01,000 --> 00:00:02,000\n{\\an8}Above {in braces}\n")
        make(work / "cropped.mkv", ["color=black:s=320x134:d=3"])
        remux("-map 0 -map 1 -c copy -disposition:s forced", work / "cropped.mkv",
              write_pgs(work / "bar.sup", [(1, 2)], 320, 180), media / "Cropped.mkv")
        return 9

    def item(self, name):
        return self.library(f"search?q={name}")["items"][0]

    def plan(self, name, player):
        return super().plan(self.item(name), player)

    def variants(self, url):
        return [{**each, "url": urllib.parse.urljoin(url, each["url"])}
                for each in attributes_of(self.get(url).decode())]

    def subsonic_url(self, method, query):
        made = self.home.call("POST", "app-passwords", {"name": self._testMethodName[:30]})
        return f"/rest/{method}?u={made['user']}&p={made['password']}&c=t&v=1.16.1&{query}"

    def measured(self, variant):
        """The peak and the mean of the segments, as shares of what the playlist states."""
        _, cuts, urls = self.playlist(variant["url"])
        bits = [8 * len(self.get(url)) for url in urls]
        peak = max(each / (cuts[at + 1] - cuts[at]) for at, each in enumerate(bits))
        return (peak / int(variant["BANDWIDTH"]),
                sum(bits) / cuts[-1] / int(variant["AVERAGE-BANDWIDTH"]))

    def test_a_copy_states_the_rates_of_the_tracks_that_are_sent(self):
        for name, player in (("Dubs", {**APPLE, "sound": 1}), ("Twin", APPLE),
                             *sweep((), (("Dubs", APPLE), ("Dubs", {**BROWSER, "sound": 1})))):
            with self.subTest(name=name, player=player):
                for share in self.measured(self.variants(self.plan(name, player)["url"])[0]):
                    self.assertAlmostEqual(share, 1, delta=0.1)

    def test_a_conversion_is_held_to_its_stated_peak(self):
        plan = self.plan("Dubs", {**BROWSER, "atLeast": "convert"})
        self.assertAlmostEqual(self.measured(self.variants(plan["url"])[0])[0], 1, delta=0.1)

    def test_codecs_are_named_as_their_decoder_records_say(self):
        for name, codecs in (("Tier", r'"hvc1\.1\.6\.H153\.90"'),
                             ("Efficient", r'"avc1\.64000a,mp4a\.40\.5"'),
                             ("Dubs", r'"avc1\.42c00a,mp4a\.40\.2"')):
            with self.subTest(name):
                self.assertRegex(self.variants(self.plan(name, APPLE)["url"])[0]["CODECS"], codecs)

    def test_a_conversion_has_the_level_that_is_stated(self):
        variant = self.variants(self.plan("Tier", BROWSER)["url"])[0]
        header, _, urls = self.playlist(variant["url"])
        level = probe(header + self.get(urls[0]))["video"]["level"]
        self.assertEqual(variant["CODECS"], f'"avc1.6400{level:02x}"')

    def test_a_conversions_header_states_its_frame_rate(self):
        header, _, urls = self.playlist(self.plan("Tier", BROWSER)["url"])
        trace = subprocess.run("ffmpeg -i - -c copy -bsf:v trace_headers -f null -".split(),
                               input=header + self.get(urls[0]), capture_output=True, check=True)
        scale, tick = (int(re.search(rf"{name} +\d+ = (\d+)", trace.stderr.decode())[1])
                       for name in ("time_scale", "num_units_in_tick"))
        self.assertEqual(scale / tick / 2, 25)

    def test_subsonics_variants_are_described_and_cut_alike(self):
        copy, lower = self.variants(self.subsonic_url(
            "hls.m3u8", f"id={self.item('Dubs')['id']}&bitRate=8000&bitRate=300"))
        self.assertEqual((copy["CODECS"][:8], lower["CODECS"][:8], lower["RESOLUTION"]),
                         ('"avc1.42', '"avc1.64', "160x90"))
        self.assertEqual(self.playlist(copy["url"])[1], self.playlist(lower["url"])[1])

    def test_dolby_vision_without_a_base_layer_comes_with_a_warning_everywhere(self):
        tv = upnp.Server(self.dlna)
        videos = self.get(self.subsonic_url("getVideos", "f=json")).decode()
        for name, is_needed in (("Five", True), ("Ripped", True), ("Eight", False)):
            item = self.item(name)
            self.order(self.page, "play", home=self.home_id, item=item["id"])
            told = {"item": item.get("needsDolbyVision", False),
                    "copy": "warning" in self.plan(name, APPLE),
                    "conversion": "warning" in self.plan(name, BROWSER),
                    "screen": "Dolby Vision" in self.page.orders["track"].get("warning", ""),
                    "DLNA": "Dolby Vision" in tv.search(
                        f'dc:title contains "{name}"').objects[0].title,
                    "Subsonic": f"{name} (wrong colours without Dolby Vision)" in videos}
            self.assertEqual(told, dict.fromkeys(told, is_needed), name)

    def test_a_player_with_dolby_vision_gets_the_file_without_a_warning(self):
        plan = self.plan("Five", {"mimes": ["video/mp4"], "hdr": True,
                                  "codecs": [{"codec": "hevc", "tags": ["hvc1", "dvh1"]}]})
        self.assertEqual((plan["picture"]["action"], plan.get("warning")), ("keep", None))

    def test_the_thumbnail_of_dolby_vision_has_no_wrong_colours(self):
        ((colour,),) = colours(self.get(self.item("Five")["thumbnailUrl"]), 1, 1)
        self.assertLess(max(colour) - min(colour), 5)

    def test_subtitles_keep_their_place_and_hide_remarks_and_layers(self):
        def webvtt(cues):
            return "WEBVTT\n\n" + "".join(f"00:00:0{at}.000 --> 00:00:0{at + 1}.000{place}\n{text}"
                                          "\n\n" for at, place, text in cues)

        embedded, beside, srt = (track["url"] for track in self.item("Signs")["subtitles"])
        self.assertEqual(self.get(embedded).decode(), webvtt(SCRIPT_CUES))
        self.assertEqual(self.get(beside).decode(), webvtt(SCRIPT_CUES))
        self.assertEqual(self.get(srt).decode(), webvtt([(1, " line:0", "Above {in braces}")]))
        self.assertEqual(self.get(beside.replace(".vtt", ".srt")).count(b"Bakery"), 1)

    def test_picture_subtitles_keep_their_shape_on_a_cropped_film(self):
        header, _, urls = self.playlist(self.plan("Cropped", BROWSER)["url"])
        frames = decode(header + self.get(urls[0]), r"-vf select=eq(n\,37) -frames 1 -f rawvideo "
                                                    "-pix_fmt gray")
        rows = [sum(value > 128 for value in frames[at:at + 320])
                for at in range(0, len(frames), 320)]
        self.assertAlmostEqual(max(rows) / sum(map(bool, rows)), 160 / 45, delta=0.2)


if __name__ == "__main__":
    unittest.main(verbosity=2)
