"""Transcoding at a home, fetched through a relay and checked with FFmpeg's own tools."""

import itertools
import json
import math
import os
import random
import shutil
import signal
import unittest
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path

from cluster import MEDIA, Cluster, alive, sha256, wait_for
from ffmpeg_tools import decode, make, output_of, pitch_of, probe, samples_of, tone
from harness import Site
from library.films.film_streams import ffmpeg_children, playlist_urls
from library.music.audio_files import write_wave
from suite import PATIENCE, long_only, sweep

SONGS_MAX = 16  # Four for each of the four jobs.
# The pitch tells the second, and the brightness tells the frame.
SCALE_HZ = "400+100*floor(t)"
SCALE = f"aevalsrc=0.5*sin(2*PI*t*({SCALE_HZ})):d=9"
RAMP = "color=s=16x16:r=24000/1001:d=9,format=yuv420p,geq=16+N:128:128,scale=160:90,setsar=1"
FRAMES = 216
TONE_HZ = 440
PURE_TONE, TONE = f"sine={TONE_HZ}:d=9", tone(TONE_HZ, 9) + ",aresample=44100"


def make_library(folder):
    make(folder / "scale.flac", [SCALE + ":s=96000:c=5.1", "color=s=32x32:d=0.04"],
         "-map 0 -map 1 -c:v png -disposition:v attached_pic")
    make(folder / "book.m4a", [tone(SCALE_HZ, 9)], "-aac_coder fast -ar 44100")
    make(folder / "plain.mp4", [RAMP, PURE_TONE], "-g 24 -sc_threshold 0 -aac_coder fast -b:a 160k")
    make(folder / "camera.ts", [RAMP, TONE], "-g 60 -c:v libx264 -c:a ac3")
    make(folder / "old.avi", [RAMP, tone(SCALE_HZ, 9)],
         "-c:v mpeg4 -q:v 1 -g 60 -c:a pcm_s16le -ar 44100")
    make(folder / "odd.mkv", ["testsrc=s=161x91:d=1"], "-c:v ffv1 -pix_fmt yuv444p10le")
    make(folder / "grain.mkv", ["color=gray:s=160x90:d=9,noise=alls=60:allf=t", TONE],
         "-preset ultrafast -g 75 -sc_threshold 0 -c:a flac")
    make(folder / "deep.mkv", [RAMP, TONE], "-t 1 -pix_fmt yuv420p10le -c:a ac3")
    shutil.copy(MEDIA / "Films/Upright.mp4", folder)
    # Its LPCM is far larger than all buffers, so a listener that stops reading keeps its job.
    write_wave(folder / "long.wav", (1, 1, 8000), random.Random(1).randbytes(8000 * 600))


def open_url(url):
    try:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        return opener.open(url, timeout=PATIENCE)
    except urllib.error.HTTPError as refusal:
        return refusal


def frame_numbers(data):
    pixels = decode(data, "-fps_mode passthrough -s 2x2 -pix_fmt yuv420p -f rawvideo")
    return [luma - 16 for luma in pixels[::6]]


class TranscodeTest(Site):
    @classmethod
    def setUpClass(cls):
        make_library(cls.work)
        cls.cluster = Cluster([cls.work], regions=sweep("eu", "eu,us"))
        cls.addClassCleanup(cls.cluster.close)
        cls.cluster.start().scanned(len(list(cls.work.iterdir())))
        cls.items = {item["title"]: item for item in cls.cluster.media_items()}

    def open(self, title, **query):
        url = f"{self.items[title]['transcodeUrl']}?{urllib.parse.urlencode(query)}"
        return self.enterContext(open_url(url))

    def body(self, answer):
        with answer:
            data = answer.read()
        self.assertEqual(answer.status, 200, data[:300])
        return data

    def get(self, title, **query):
        return self.body(self.open(title, **query))

    def jobs(self):
        return ffmpeg_children(self.cluster.one("home")["pid"])

    def wait_for_no_job(self):
        wait_for("every job to end", lambda: not self.jobs(), pause=0.2)

    def test_audio_formats_are_stereo_without_the_cover_and_start_at_the_time_asked_for(self):
        formats = (("mp3", "mp3", "audio/mpeg"), ("aac", "aac", "audio/aac"),
                   ("opus", "ogg", "audio/ogg"))
        for codec, container, mime in sweep(formats[2:], formats):
            with self.subTest(codec):
                answer = self.open("scale", format=codec, startMs=5000, maxBitrateKbps=64)
                data = self.body(answer)
                self.assertEqual(answer.headers["Content-Type"], mime)
                found = probe(data)
                self.assertNotIn("video", found)
                self.assertEqual(found["container"], container)
                self.assertEqual(found["audio"]["codec_name"], codec)
                self.assertEqual(found["audio"]["channels"], 2)
                self.assertLess(len(data) * 8 / 4000, 64 * 1.1)  # The rest is framing.
                samples = samples_of(data)
                self.assertAlmostEqual(len(samples) / 48000, 4, delta=0.1)
                self.assertEqual(pitch_of(samples[4800:43200]), 900)

    def test_lpcm_is_what_its_content_type_says(self):
        answer = self.open("scale", format="lpcm", startMs=2000, lengthMs=1000)
        data = self.body(answer)
        self.assertEqual(answer.headers["Content-Type"], "audio/L16;rate=48000;channels=2")
        self.assertEqual(len(data), 48000 * 4)
        self.assertEqual(pitch_of(samples_of(data, "-f s16be -ar 48000 -ac 2")), 600)

    @long_only  # film_playback_test.py compares the frames of copied streams too.
    def test_a_remux_keeps_every_pixel(self):
        pixels = "-fps_mode passthrough -f rawvideo"
        original = output_of(["ffmpeg", "-i", self.work / "plain.mp4", *pixels.split(), "-"])
        self.assertEqual(sha256(decode(self.get("plain"), pixels)), sha256(original))

    def test_a_remux_seeks_to_the_key_frame_before(self):
        self.assertEqual(len(frame_numbers(self.get("plain", startMs=5500))), FRAMES - 120)
        samples = samples_of(self.get("book", format="aac", startMs=3000))
        self.assertEqual(pitch_of(samples[4800:43200]), 700)

    def test_a_transcoded_film_seeks_to_the_frame(self):
        for title, pitch_hz in (("old", 1000), *sweep((), [("camera", 400)])):
            with self.subTest(title):
                data = self.get(title, startMs=6000, maxHeight=72)
                self.assertAlmostEqual(frame_numbers(data)[0], 144, delta=2)
                self.assertEqual(pitch_of(samples_of(data)[4800:43200]), pitch_hz)

    def test_a_silent_ten_bit_film_of_odd_size_becomes_ordinary_h264(self):
        video = probe(self.get("odd"))["video"]
        self.assertEqual([video[key] for key in ("codec_name", "pix_fmt", "width", "height")],
                         ["h264", "yuv420p", 160, 90])
        self.assertEqual(len(probe(self.segments("odd")[0])["video"]["times"]), 25)

    def test_what_a_remux_would_leave_unplayable_or_sideways_is_encoded(self):
        found = probe(self.get("deep"))
        self.assertEqual(found["video"]["pix_fmt"], "yuv420p")
        self.assertEqual(found["audio"]["codec_name"], "aac")
        video = probe(self.get("Upright", lengthMs=200))["video"]
        self.assertEqual((video["width"], video["height"]), (360, 640))

    def test_a_film_obeys_the_limits(self):
        data = self.get("grain", maxBitrateKbps=300, maxHeight=72)
        found = probe(data)
        self.assertEqual((found["video"]["width"], found["video"]["height"]), (128, 72))
        self.assertEqual(found["audio"]["codec_name"], "aac")
        self.assertLessEqual(len(data) * 8 / 9000, 300)

    def download(self, url):
        return self.body(open_url(url))

    def segments(self, title):
        return [self.download(url)
                for url in playlist_urls(self.download, self.items[title]["hlsUrl"])]

    def test_hls_segments_join_without_a_gap_or_an_overlap(self):
        for title in sweep(("camera",), ("camera", "old", "grain")):
            with self.subTest(title):
                segments = self.segments(title)
                # The picture of "grain" is copied, and copied segments are longer.
                self.assertEqual(len(segments), 2 if title == "grain" else 3)
                found = probe(b"".join(segments))
                frames = 225 if title == "grain" else FRAMES
                self.assertEqual(len(found["video"]["times"]), frames)
                for kind, period_s in (("video", 9 / frames), ("audio", 1024 / 48000)):
                    for one, other in itertools.pairwise(found[kind]["times"]):
                        self.assertAlmostEqual(other - one, period_s, delta=0.001, msg=kind)

    def test_hls_sound_has_no_click(self):
        samples = samples_of(b"".join(self.segments("plain")))[48000:48000 * 17 // 2]
        # Each sample of a pure tone follows from the two before it.
        factor = 2 * math.cos(2 * math.pi * TONE_HZ / 48000)
        worst = max(abs(samples[i] - factor * samples[i - 1] + samples[i - 2])
                    for i in range(2, len(samples)))
        self.assertLess(worst, max(samples) / 50)
        peaks = [max(samples[i:i + 120]) for i in range(0, len(samples), 120)]
        self.assertGreater(min(peaks), max(peaks) * 0.8)

    @long_only  # Browsers play it in the quick command.
    def test_a_player_plays_the_hls_playlist(self):
        pixels = output_of(["env", "no_proxy=*", "ffmpeg", "-i", self.items["plain"]["hlsUrl"],
                            *"-fps_mode passthrough -s 2x2 -f rawvideo -".split()])
        self.assertEqual(len(pixels), FRAMES * 6)

    def test_what_cannot_be_made_is_refused_before_any_byte(self):
        for title, query, code in (("odd", {"format": "mp3"}, "not_convertible"),
                                   ("scale", {"startMs": 60000}, "range_invalid"),
                                   ("plain", {"maxBitrateKbps": 32}, "value_invalid")):
            with self.subTest(code):
                self.assertEqual(json.load(self.open(title, **query))["code"], code)

    def test_jobs_are_limited_and_end_with_their_listeners(self):
        self.wait_for_no_job()
        listeners = [self.open("long", format="lpcm") for _ in range(SONGS_MAX)]
        self.assertEqual([each.status for each in listeners], [200] * SONGS_MAX)
        self.assertEqual(len(self.jobs()), SONGS_MAX)
        listeners.append(self.open("long", format="lpcm", startMs=1000))
        self.assertEqual(listeners[-1].status, 200, "a seek takes the place of its stream")
        listeners.pop().close()
        self.get("scale")
        for listener in listeners:
            listener.close()
        self.wait_for_no_job()

    @long_only  # The unit tests of the transcoder resume from a job, and need no second relay.
    def test_the_same_job_carries_on_after_the_relay_is_killed(self):
        def streams(relay):
            shown = self.cluster.run("node", "status", "--data", relay["data"], "--json")
            return json.loads(shown.stdout)["relay"]["streams"]

        expected = self.get("long", format="lpcm")
        self.wait_for_no_job()
        answer = self.open("long", format="lpcm")
        received = answer.read(8 << 20)
        (job,) = self.jobs()
        carrier = max((self.cluster.one("super-peer", each) for each in ("eu", "us")), key=streams)
        os.kill(carrier["pid"], signal.SIGKILL)
        received += answer.read(20 << 20)
        self.assertEqual(self.jobs(), {job})
        self.assertEqual(sha256(received + answer.read()), sha256(expected))

    def test_when_the_home_is_killed_its_job_dies_too(self):
        self.wait_for_no_job()
        self.open("long", format="lpcm")
        (job,) = self.jobs()
        self.assertIn("Seccomp:\t2", Path(f"/proc/{job}/status").read_text())
        os.kill(job, signal.SIGSTOP)  # It must not depend on noticing its broken pipe.
        os.kill(self.cluster.one("home", None)["pid"], signal.SIGKILL)
        wait_for("the job to die", lambda: not alive(job))
        wait_for("the home to return", lambda: self.open("book").status == 200, pause=0.3)


if __name__ == "__main__":
    unittest.main(verbosity=2)
