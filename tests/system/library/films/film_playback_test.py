"""What a player gets of a film through a gateway: its frames, tones and streams."""

import itertools
import json
import random
import re
import unittest
import urllib.parse
from pathlib import Path

from cluster import Cluster, wait_for
from ffmpeg_tools import make, output_of, pitch_of, probe, samples_of, tone
from harness import Site
from library.films.awkward_check import without_copied_keys
from library.films.film_streams import BROWSER, colours, ffmpeg_children, frame_sums, remux
from library.films.picture_subtitles import write_pgs
from suite import long_only, sweep

SAFARI = {"mimes": ["video/mp4"], "hlsCodecs": ["hevc", "ac3"], "hdr": True, "hlsSubtitles": True,
          "codecs": [{"codec": "h264"}, {"codec": "hevc", "tags": ["hvc1"]}, {"codec": "aac"},
                     {"codec": "ac3"}]}
SECONDS, RATE = 26, 24
FIRST_TIMESTAMP_S = 1.4
# White, and a pure red, at the 203 cd/m² of ITU-R BT.2408.
BARS = ("color=white:s=160x90:d=1,drawbox=x=80:c=red:t=fill,format=gbrp,"
        "zscale=tin=bt709:pin=bt709:t={0}:p=bt2020:m=bt2020nc:r=tv:npl=203,format=yuv420p10le")
HDR_TAGS = "-color_primaries bt2020 -colorspace bt2020nc -color_trc {0}"
CANVAS = sweep((640, 360), (1920, 1080))  # Of picture subtitles. Scaling it is most of their cost.
SUBTITLED = {"silent.mkv": "-an -c:s copy", "lossless.mkv": "-c:a truehd -c:s copy",
             **sweep({}, {"dvd.mkv": "-c:a ac3 -c:s dvdsub", "bluray.m2ts": "-c:a dca -c:s copy"})}


def quick_cues(seed):
    """Cues for six seconds, with the short pauses of a dialogue."""
    dice, start_s = random.Random(seed), 0.5
    while start_s < 4.5:
        end_s = start_s + dice.uniform(0.4, 1)
        yield start_s, end_s
        start_s = end_s + dice.choice((0.002, 0.02, 0.083, 0.4, 0.8))


def srt(*cues):
    return "".join(f"{number}\n00:00:{start:02},000 --> 00:00:{end:02},000\n{text}\n\n"
                   for number, (start, end, text) in enumerate(cues, 1))


def make_library(folder, work):
    tones = [tone(hz, SECONDS) for hz in (300, 1000)]
    languages = ("-metadata:s:a:0 language=rus -metadata:s:a:1 language=eng "
                 "-disposition:a:0 0 -disposition:a:1 default")
    make(folder / "two.mkv", [f"testsrc2=s=160x90:r={RATE}:d={SECONDS}", *tones],
         "-map 0 -map 1 -map 2 -preset veryfast -g 60 -sc_threshold 0 -x264-params open-gop=1 "
         f"-c:a ac3 -ac:a:1 6 {languages}")
    (folder / "two.en.srt").write_text(srt((1, 2, "Hello"), (14, 17, "Across"), (20, 21, "Bye")))
    (folder / "two.en.forced.srt").write_text(srt((3, 4, "Foreign")))
    remux(f"-map 0 -c:v copy -aac_coder fast -ac 1 {languages}", folder / "two.mkv",
          folder / "twin.mp4")
    make(work / "disc.mkv", ["color=black:s=160x66:d=12", tone(500, 12)],
         "-g 50 -c:a dca -ac 6 -strict -2")
    remux("-map 0 -map 1 -c copy -disposition:s forced", work / "disc.mkv",
          write_pgs(work / "lines.sup", [(1, 7)], *CANVAS), folder / "disc.mkv")
    # A DVD subtitle needs a duration, which PGS lacks and -fix_sub_duration supplies.
    for name, codecs in SUBTITLED.items():
        output_of(["ffmpeg", "-v", "error", "-i", work / "disc.mkv",
                   *["-fix_sub_duration"] * ("dvdsub" in codecs),
                   "-i", write_pgs(work / "quick.sup", quick_cues(name), *CANVAS),
                   *f"-map 0 -map 1 -t 6 -c:v copy -ac 2 -strict -2 {codecs}".split(),
                   folder / name])
    make(folder / "pq.mp4", [BARS.format("smpte2084")],
         "-c:v libx265 -preset ultrafast -x265-params log-level=none "
         + HDR_TAGS.format("smpte2084"))
    make(folder / "hlg.mkv", [BARS.format("arib-std-b67")], HDR_TAGS.format("arib-std-b67"))
    make(folder / "fast.mp4", ["testsrc2=s=64x36:r=240:d=5"], "-preset ultrafast -g 240")
    make(work / "plain.mp4", ["color=black:s=120x90:d=1,drawbox=h=45:c=white:t=fill"])
    remux("-c copy -aspect 16:9", work / "plain.mp4", folder / "wide.mkv")
    flipped = bytearray((work / "plain.mp4").read_bytes())
    matrix = flipped.index(b"tkhd") + 44
    flipped[matrix:matrix + 2] = flipped[matrix + 16:matrix + 18] = b"\xff\xff"
    (folder / "flipped.mp4").write_bytes(flipped)
    make(work / "long.mkv", ["testsrc2=s=64x36:r=25:d=200", "anoisesrc=d=200:r=48000"],
         "-preset ultrafast -g 50 -c:a ac3")
    (folder / "piped.mkv").write_bytes(
        output_of(["ffmpeg", "-i", work / "long.mkv", "-c", "copy", "-f", "matroska", "-"]))
    for name, frames in (("slides.mkv", "not(mod(n,80))"), ("talk.mp4", "not(between(n,40,79))"),
                         ("lesson - cd1.mkv", "1"), ("lesson - cd2.mkv", "not(between(n,40,79))")):
        make(folder / name, [f"testsrc2=s=64x36:r=10:d=17,select='{frames}'"],
             "-preset ultrafast -fps_mode passthrough -force_key_frames 4,8,12,16")
    make(folder / "slow.mkv", ["color=s=64x36:r=2:d=17"], "-bf 5 -b_strategy 0")
    make(folder / "show.mkv", ["testsrc2=s=64x36:r=1/9:d=18"], "-g 1")
    # The sound makes it larger than 16 MiB, so the prober reads only its ends.
    make(folder / "large.mkv", ["testsrc2=s=64x36:r=24000/1001:d=40", "sine=d=40:r=48000"],
         "-x264-params bframes=16:b-adapt=0:open-gop=1:scenecut=0:keyint=100 -c:a pcm_s16le -ac 6")
    return 16 + len(SUBTITLED)


def shown(data):
    """For each frame, whether it has the bar of `write_pgs`."""
    return [cells[27][0] > 200 for cells in colours(data, 8, 4)]


class FilmPlaybackTest(Site):
    @classmethod
    def setUpClass(cls):
        cls.folder = cls.work / "Videos"
        count = make_library(cls.folder, cls.work)
        cls.cluster = Cluster([cls.folder], regions="eu")
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(count)
        cls.home = f"/api/v1/homes/{cls.cluster.home()['id']}"
        cls.items = {item["fileName"].split(".")[0]: item for item in cls.cluster.media_items()}
        cls.sums = frame_sums((cls.folder / "two.mkv").read_bytes())

    def send(self, method, path, body, expected=200):
        headers = {"Authorization": f"Bearer {self.cluster.token}",
                   "Content-Type": "application/json"}
        status, _, answer = self.cluster.request(self.home + path, headers, method,
                                                 body=json.dumps(body))
        self.assertEqual(status, expected, answer)
        return json.loads(answer)

    def plan(self, name, player, expected=200, **choices):
        return self.send("POST", f"/items/{self.items[name]['id']}/playback",
                         {**player, **choices}, expected)

    def get(self, url, relative=""):
        status, _, body = self.cluster.request(urllib.parse.urljoin(url, relative))
        self.assertEqual(status, 200, body[:300])
        return body

    def playlist(self, url, variant=0):
        """The header, and the start and URL of each segment."""
        text = self.get(url).decode()
        if "#EXT-X-STREAM-INF" in text:
            variants = re.findall(r"^[^#].*", text, re.MULTILINE)
            return self.playlist(urllib.parse.urljoin(url, variants[variant]))
        header = re.search(r'#EXT-X-MAP:URI="(.*)"', text)
        entries = re.findall(r"#EXTINF:(.*),\n(.*)", text)
        lengths = [float(length) for length, _ in entries]
        self.assertIn(f"#EXT-X-TARGETDURATION:{int(max(lengths) + 0.5)}\n", text)
        starts = itertools.accumulate(lengths, initial=0)
        return (self.get(url, header[1]) if header else b"",
                [(next(starts), urllib.parse.urljoin(url, name)) for _, name in entries])

    def whole(self, url, variant=0):
        header, segments = self.playlist(url, variant)
        return header + b"".join(self.get(segment) for _, segment in segments)

    def assert_even(self, times, period_s):
        for (one, _), (other, _) in itertools.pairwise(
                without_copied_keys([(time, None) for time in times])):
            self.assertAlmostEqual(other - one, period_s, delta=0.0021, msg=f"at {one} s")

    def test_still_pictures_are_repeated_and_slow_ones_are_copied(self):
        for name in ("slides", "show", "talk", "lesson - cd1", "slow"):
            with self.subTest(name):
                plan = self.plan(name, BROWSER, atLeast="remux")
                self.assertEqual(plan["picture"]["action"] == "remux", name == "slow")
                times = sorted(probe(self.whole(plan["url"]))["video"]["times"])
                self.assertLess(max(b - a for a, b in itertools.pairwise(times)), 0.51)
                self.assertGreater(times[-1] - times[0], 15.9)

    def test_what_the_prober_skips_of_a_large_file_is_no_still_picture(self):
        self.assertGreater(self.items["large"]["size"], 16 << 20)
        self.assertEqual(self.plan("large", BROWSER)["picture"]["action"], "remux")

    def test_hls_copies_every_frame_and_plays_the_default_sound(self):
        for name in sweep(("two",), ("two", "twin")):
            with self.subTest(name):
                film = self.whole(self.items[name]["hlsUrl"])
                found = probe(film)
                frames = zip(found["video"]["times"], frame_sums(film), strict=True)
                self.assertEqual([each for _, each in without_copied_keys([*frames])], self.sums)
                self.assertEqual(pitch_of(samples_of(film)[4800:96000]), 1000)
                self.assertEqual(found["audio"]["codec_name"], "aac")
                self.assert_even(found["audio"]["times"], 1024 / 48000)
                self.assert_even(found["video"]["times"], 1 / RATE)

    def test_a_copied_segment_plays_alone_from_its_time_in_the_playlist(self):
        for name in sweep(("twin",), ("two", "twin")):
            with self.subTest(name):
                start_s, url = self.playlist(self.items[name]["hlsUrl"])[1][2]
                segment = self.get(url)
                first = self.sums.index(frame_sums(segment)[0])
                self.assertAlmostEqual(first / RATE, start_s, delta=0.13)
                self.assertAlmostEqual(probe(segment)["audio"]["times"][0],
                                       start_s + FIRST_TIMESTAMP_S, delta=0.022)

    @long_only  # transcode_test.py joins converted segments, and film_truth_test.py cuts alike.
    def test_a_lower_quality_is_cut_at_the_same_times_and_loses_no_frame(self):
        url = self.plan("two", BROWSER)["url"]
        best = urllib.parse.urljoin(url, self.get(url).decode().splitlines()[3])
        lower = best.replace("copy=picture", "copy=none") + "&maxBitrateKbps=200"
        self.assertEqual(*([start for start, _ in self.playlist(each)[1]]
                           for each in (best, lower)))
        found = probe(self.whole(lower))
        self.assertEqual(len(found["video"]["times"]), SECONDS * RATE)
        self.assert_even(found["video"]["times"], 1 / RATE)
        self.assert_even(found["audio"]["times"], 1024 / 48000)

    def test_a_browser_gets_the_original_only_for_its_first_sound(self):
        plan = self.plan("twin", BROWSER)
        self.assertEqual([plan[stream]["action"] for stream in ("picture", "sound")],
                         ["remux", "remux"])
        self.assertEqual(plan["sound"]["track"], 1)
        plan = self.plan("twin", BROWSER, sound=0)
        self.assertEqual(self.get(plan["url"]), (self.folder / "twin.mp4").read_bytes())

    def test_a_persons_languages_choose_sound_and_subtitles(self):
        self.assertIn(b"Foreign", self.get(self.plan("two", BROWSER)["subtitles"]["url"]))
        self.send("PUT", "/languages", {"sound": "ru", "subtitles": "eng"})
        self.addCleanup(self.send, "PUT", "/languages", {})
        plan = self.plan("two", BROWSER)
        self.assertEqual(plan["sound"]["reason"], "The player does not decode AC-3.")
        self.assertIn(b"Hello", self.get(plan["subtitles"]["url"]))
        segment = self.get(self.playlist(plan["url"])[1][0][1])
        self.assertEqual(pitch_of(samples_of(segment)[4800:96000]), 300)

    def test_surround_sound_stays_where_the_player_has_it(self):
        six = {**BROWSER, "codecs": [{"codec": "h264"}, {"codec": "aac", "channelsMax": 6}]}
        for name, player, codec, channels in (("two", SAFARI, "ac3", 6), ("disc", SAFARI, "ac3", 6),
                                              ("two", six, "aac", 6)):
            with self.subTest(name=name, codec=codec):
                found = probe(self.whole(self.plan(name, player)["url"]))
                sound = found["audio"]
                self.assertEqual((sound["codec_name"], sound["channels"]), (codec, channels))
                self.assert_even(sound["times"], (1536 if codec == "ac3" else 1024) / 48000)
                self.assert_even(found["video"]["times"], 1 / (RATE if name == "two" else 25))

    def test_hevc_reaches_safari_as_hvc1_in_fragments(self):
        plan = self.plan("pq", SAFARI)
        self.assertEqual(plan["picture"]["action"], "remux")
        self.assertRegex(self.get(plan["url"]).decode(), r'CODECS="hvc1\.2\.4\..*VIDEO-RANGE=PQ')
        header, segments = self.playlist(plan["url"])
        fragment = self.get(segments[0][1])
        self.assertEqual((header[4:8], fragment[4:8]), (b"ftyp", b"moof"))
        self.assertNotIn(b"moof", header)
        video = probe(header + fragment)["video"]
        self.assertEqual((video["codec_tag_string"], video["color_transfer"], len(video["times"])),
                         ("hvc1", "smpte2084", 25))

    def test_hdr_is_tone_mapped_in_films_and_thumbnails(self):
        for name in sweep(("pq",), ("pq", "hlg")):
            film = self.whole(self.plan(name, BROWSER)["url"])
            self.assertEqual(probe(film)["video"]["color_transfer"], "bt709")
            thumbnail = self.get(self.items[name]["thumbnailUrl"])
            for what, data in (("film", film), ("thumbnail", thumbnail)):
                with self.subTest(name=name, what=what):
                    white, _, _, red = colours(data, 4, 1)[0]
                    self.assertGreater(min(white), 225)
                    self.assertGreater(red[0], 200)
                    self.assertLess(max(red[1:]), 50)

    def test_hls_has_at_most_sixty_frames_a_second(self):
        times = probe(self.whole(self.items["fast"]["hlsUrl"]))["video"]["times"]
        self.assertAlmostEqual(len(times), 300, delta=1)
        self.assert_even(times, 1 / 60)

    def test_a_picture_keeps_its_shape_and_its_way_up(self):
        copied = probe(self.whole(self.items["wide"]["hlsUrl"]))["video"]
        self.assertEqual((copied["width"], copied["display_aspect_ratio"]), (120, "16:9"))
        video = probe(self.whole(self.plan("wide", BROWSER, atLeast="convert")["url"]))["video"]
        self.assertEqual((video["width"], video["height"], video["sample_aspect_ratio"]),
                         (160, 90, "1:1"))
        top, bottom = colours(self.get(self.items["flipped"]["transcodeUrl"]), 1, 2)[0]
        self.assertLess(top[0] + 200, bottom[0])

    def test_forced_picture_subtitles_are_drawn_in_also_after_a_seek(self):
        plan = self.plan("disc", BROWSER)
        self.assertEqual((plan["subtitles"]["action"], plan["picture"]["action"]),
                         ("convert", "convert"))
        frames = shown(self.whole(plan["url"]))
        self.assertEqual(frames, [25 <= frame < 175 for frame in range(300)])
        frames = shown(self.get(self.items["disc"]["transcodeUrl"] + "?startMs=5000&lengthMs=3000"))
        self.assertEqual(frames, [frame < 50 for frame in range(75)])

    def conversion_ticks(self):
        """The CPU time of the home's children, once every FFmpeg among them has ended."""
        home = self.cluster.one("home")["pid"]
        wait_for("every job to end", lambda: not ffmpeg_children(home), pause=0.3)
        fields = Path(f"/proc/{home}/stat").read_text().rpartition(")")[2].split()
        return int(fields[13]) + int(fields[14])  # cutime and cstime.

    def test_picture_subtitles_are_on_time_however_many_packets_the_sound_has(self):
        ticks = {}
        for name in SUBTITLED:
            with self.subTest(name):
                url = self.items[Path(name).stem]["transcodeUrl"]
                before = self.conversion_ticks()
                frames = shown(self.get(url + "?burn=0&startMs=1000&lengthMs=4800"))
                ticks[name] = self.conversion_ticks() - before
                # Scaling the subtitles for each packet of sound would cost many times more.
                self.assertLess(ticks[name], 10 * ticks["silent.mkv"])
                self.assertEqual(len(frames), 120)
                cues = list(quick_cues(name))
                for number, is_shown in enumerate(frames):
                    time_s = 1 + number / 25
                    # A change may wait for 0.1 s and one packet of sound.
                    if not any(-0.01 < time_s - edge < 0.14 for cue in cues for edge in cue):
                        self.assertEqual(is_shown, any(a < time_s < b for a, b in cues), time_s)

    def test_a_stream_and_its_subtitles_agree_after_a_seek(self):
        film = self.items["two"]
        stream = self.get(film["transcodeUrl"] + "?startMs=15000&lengthMs=2000")
        self.assertEqual(frame_sums(stream)[0], self.sums[15 * RATE])
        (full,) = (track for track in film["subtitles"] if not track.get("forced"))
        text = self.get(full["url"].replace(".vtt", ".srt") + "&startMs=15000").decode()
        # The key frame is a few milliseconds late, because the sound begins before the picture.
        self.assertEqual(re.sub(r"(\d\d),99\d", lambda late: f"{int(late[1]) + 1:02},000", text),
                         srt((0, 2, "Across"), (5, 6, "Bye")))

    def test_subtitles_follow_a_stream_back_to_its_key_frame(self):
        film = self.items["two"]
        stream = self.get(film["transcodeUrl"] + "?startMs=16000")
        self.assertEqual(frame_sums(stream)[0], self.sums[15 * RATE])
        (full,) = (track for track in film["subtitles"] if not track.get("forced"))
        self.assertRegex(self.get(full["url"] + "&startMs=16000").decode(),
                         r"00:0(4\.99|5\.00)\d --> .*\nBye")

    def test_a_film_without_an_index_seeks(self):
        _, segments = self.playlist(self.items["piped"]["hlsUrl"])
        self.assertGreater(len(segments), 20)
        self.assertTrue(frame_sums(self.get(segments[-2][1])))

    def test_the_playlist_lists_subtitles_by_apples_rules(self):
        url = self.plan("two", SAFARI)["url"]
        (forced,) = re.findall(r'NAME="English \(forced\)",LANGUAGE="en",DEFAULT=NO,AUTOSELECT=YES,'
                               r'FORCED=YES,URI="(.*)"', self.get(url).decode())
        text = self.whole(urllib.parse.urljoin(url, forced)).decode()
        self.assertEqual(text, "WEBVTT\nX-TIMESTAMP-MAP=MPEGTS:126000,LOCAL:00:00:00.000\n\n"
                               "00:00:03.000 --> 00:00:04.000\nForeign\n\n")

    def test_a_wrong_request_names_its_fault(self):
        for choices, words in (({"sound": 2}, "no such track"), ({"subtitle": 2}, "no such track"),
                               ({"maxHeight": 2}, "maxHeight"), ({"atLeast": "all"}, "atLeast"),
                               ({"codecs": [{"codec": "h264", "depth": 8}]}, "depth"),
                               ({"codecs": ["h264"]}, "array of objects")):
            with self.subTest(choices):
                self.assertIn(words, self.plan("two", BROWSER, 400, **choices)["detail"])
        for query in ("sound=2", "burn=0", "copy=all", "surround=7"):
            with self.subTest(query):
                self.assertEqual(self.cluster.request(f"{self.items['two']['hlsUrl']}?{query}")[0],
                                 400)


if __name__ == "__main__":
    unittest.main(verbosity=2)
