"""Originals, thumbnails, subtitles and transcodes, from a home's own server and through a relay."""

import fcntl
import http.client
import json
import os
import random
import signal
import struct
import time
import unittest
import urllib.parse
import wave

from cluster import alive, freeze, in_background, sha256, wait_for
from harness import Site
from library.catalogue.content_site import ContentHome, Relayed, ffmpeg, jpeg, target_of, with_query
from library.catalogue.disks import mount_share
from library.films.evening_library import put
from suite import IS_LONG, PATIENCE, POLL_S, long_only

CUE = "1\n00:00:00,500 --> 00:00:01,500\n{}\n\n"
CUT = (http.client.IncompleteRead, ConnectionResetError)
NO_ANSWER_S = 0.5  # No answer may come in this time, which a slow machine cannot fail.
SPIN_UP_S = 13  # How long a sleeping disk stays silent.


def lying_on_its_side(picture):
    """Adds the Exif orientation 6, by which the left edge is the top."""
    exif = b"Exif\0\0MM" + struct.pack(">HIHHHIHHI", 42, 8, 1, 0x112, 3, 1, 6, 0, 0)
    return picture[:2] + struct.pack(">HH", 0xFFE1, len(exif) + 2) + exif + picture[2:]


def write_noise(path, megabytes):
    """Writes a WAV file, and returns its samples as big-endian LPCM."""
    samples = bytearray(random.Random(path.name).randbytes(megabytes << 20))
    path.parent.mkdir(exist_ok=True)
    with wave.open(str(path), "wb") as out:
        out.setparams((2, 2, 44100, 0, "NONE", ""))
        out.writeframes(samples)
    samples[0::2], samples[1::2] = samples[1::2], samples[0::2]
    return samples


class ContentCases:
    """What holds on both paths."""

    @classmethod
    def setUpClass(cls):
        cls.folder = folder = cls.work / "media"
        cls.samples = write_noise(folder / "Long.wav", 24)
        for name, megabytes in (("Edited", 24), ("Truncated", 24), ("Leased", 1), ("Renamed", 1)):
            write_noise(folder / f"{name}.wav", megabytes)
        half_white = jpeg("color=black:640x320,drawbox=w=320:c=white:t=fill")
        (folder / "Photo.jpg").write_bytes(lying_on_its_side(half_white))
        write_noise(folder / "Album/Track.wav", 1)
        (folder / "Album/cover.jpg").write_bytes(half_white)
        ffmpeg("-f", "lavfi", "-i", "testsrc=d=2:s=64x48", "-f", "srt", "-i", "-",
               folder / "Film.mkv", data=CUE.format("Inside").encode())
        (folder / "Film.de.srt").write_text(CUE.format("Draußen"))
        ffmpeg("-f", "lavfi", "-i", "sine=d=1", "-metadata", "composer=Dvořák",
               "-metadata", "conductor=Kubelík", folder / "Symphony.flac")
        cls.site = cls.site_type.serving(cls, folder)
        assert len(cls.site.media_items()) >= 10

    def lpcm_url(self, title="Long"):
        return with_query(self.site.item(title)["transcodeUrl"], "format=lpcm")

    def wait_for_earlier_jobs(self):
        wait_for("the jobs of other tests to end", lambda: not self.site.children("ffmpeg"),
                 pause=POLL_S)

    def test_text_tags_are_shown_and_found(self):
        item = self.site.item("Symphony")
        self.assertEqual(item["tags"], {"composer": "Dvořák", "conductor": "Kubelík"})
        self.assertEqual(item["composer"], "Dvořák")
        self.assertNotIn("tags", self.site.item("Long"))
        for name, value in item["tags"].items():
            found = self.site.read(f"search?q={urllib.parse.quote(value)}")["items"]
            self.assertEqual([one["id"] for one in found], [item["id"]])
            self.assertRegex(self.site.printed("library", "show", item["id"]),
                             rf"(?m)^{name} +{value}$")

    def test_ranges_of_any_size_follow_each_other_on_one_connection(self):
        target = target_of(self.site.item("Long")["mediaUrl"])
        content = (self.folder / "Long.wav").read_bytes()
        connection = http.client.HTTPConnection("127.0.0.1", self.site.port, timeout=PATIENCE)
        self.addCleanup(connection.close)
        for first, length in ((0, len(content)), (5, 1), (7, 1 << 18), (9, (1 << 18) + 1), (1, 9)):
            wanted = {"Range": f"bytes={first}-{first + length - 1}"}
            connection.request("GET", target, headers=wanted)
            self.assertEqual(sha256(connection.getresponse().read()),
                             sha256(content[first:first + length]))

    def test_a_file_that_is_edited_meanwhile_is_cut(self):
        with self.site.begin(self.site.item("Edited")["mediaUrl"]) as response:
            with open(self.folder / "Edited.wav", "r+b") as file:
                file.seek(20 << 20)
                file.write(b"edited")
            self.assertRaises(CUT, response.read)

    def test_a_file_plays_right_after_a_rename(self):
        item = self.site.item("Renamed")
        path = (self.folder / "Renamed.wav").rename(self.folder / "New name.wav")
        self.assertEqual(sha256(self.site.fetch(item)), sha256(path.read_bytes()))

    def test_a_leased_file_waits_and_blocks_no_other(self):
        leased, other = self.site.item("Leased"), self.site.item("Track")
        self.addCleanup(signal.signal, signal.SIGIO, signal.signal(signal.SIGIO, signal.SIG_IGN))
        with open(self.folder / "Leased.wav", "rb") as file:
            content = file.read()
            fcntl.fcntl(file, fcntl.F_SETLEASE, fcntl.F_WRLCK)
            waiting = [in_background(lambda: self.site.fetch(leased)) for _ in range(12)]
            wait_for("an open", lambda: fcntl.fcntl(file, fcntl.F_GETLEASE) != fcntl.F_WRLCK)
            self.assertEqual(len(self.site.fetch(other)), other["size"])
        self.assertEqual({sha256(result()) for result in waiting}, {sha256(content)})

    def test_a_thumbnail_is_upright_and_has_ranges_and_an_etag(self):
        url = with_query(self.site.item("Photo")["thumbnailUrl"], "size=64")
        status, head, body = self.site.get(url)
        self.assertEqual((status, head["content-type"]), (200, "image/jpeg"))
        grey = ffmpeg("-noautorotate", "-i", "-", "-c:v", "pgm", "-f", "image2pipe", "-", data=body)
        _, size, _, pixels = grey.split(b"\n", 3)
        self.assertEqual(size, b"32 64")
        self.assertGreater(min(pixels[:32]), 200)
        self.assertLess(max(pixels[-32:]), 50)
        self.assertEqual(self.site.get(url, {"Range": "bytes=-10"})[::2], (206, body[-10:]))
        known = {"If-None-Match": head["etag"]}
        self.assertEqual(self.site.get(url, known)[0], 304)
        self.assertEqual(self.site.get(with_query(url, "size=32"), known)[0], 200)

    def test_a_thumbnail_follows_the_cover_and_the_art_keeps_its_bytes(self):
        track = self.site.item("Track")
        known = {"If-None-Match": self.site.get(track["thumbnailUrl"])[1]["etag"]}
        cover = jpeg("color=red:640x640")
        (self.folder / "Album/cover.jpg").write_bytes(cover)
        self.assertEqual(self.site.get(track["thumbnailUrl"], known)[0], 200)
        self.assertEqual(self.site.get(track["artUrl"])[2], cover)

    def test_subtitles_are_converted_and_follow_their_file(self):
        inside, outside = (track["url"] for track in self.site.item("Film")["subtitles"])
        self.assertRegex(self.site.get(inside)[2], rb"(?s)^WEBVTT.*00\.500 -->.*Inside")
        self.assertIn(b"00:00:00,500 -->", self.site.get(inside.replace(".vtt", ".srt"))[2])
        _, head, body = self.site.get(outside)
        self.assertEqual(head["content-type"], "text/vtt; charset=utf-8")
        self.assertIn("Draußen", body.decode())
        (self.folder / "Film.de.srt").write_text(CUE.format("Corrected"))
        self.assertIn(b"Corrected", self.site.get(outside, {"If-None-Match": head["etag"]})[2])

    def test_a_transcode_is_chunked_or_ends_with_the_connection(self):
        for version, coding in (("1.1", "chunked"), ("1.0", None)):
            with self.site.begin(self.lpcm_url(), version) as response:
                self.assertEqual(response.getheader("transfer-encoding"), coding)
                self.assertIsNone(response.getheader("content-length"))
                self.assertEqual(sha256(response.read()), sha256(self.samples))

    def test_head_starts_no_job_and_a_job_ends_with_its_listener(self):
        self.wait_for_earlier_jobs()
        status, head, _ = self.site.get(self.lpcm_url(), method="HEAD")
        self.assertEqual((status, head["accept-ranges"]), (200, "none"))
        self.assertFalse(self.site.children("ffmpeg"))
        with self.site.begin(self.lpcm_url()):
            [job] = self.site.children("ffmpeg")
        wait_for("FFmpeg to end", lambda: not alive(job))

    def test_a_failed_transcode_never_looks_complete(self):
        self.wait_for_earlier_jobs()
        for version in ("1.1", "1.0"):
            with self.site.begin(self.lpcm_url(), version) as response:
                [job] = self.site.children("ffmpeg")
                os.kill(job, signal.SIGKILL)
                self.assertRaises(CUT, response.read)
        with self.site.begin(self.lpcm_url("Truncated")) as response:
            os.truncate(self.folder / "Truncated.wav", 1 << 20)
            self.assertRaises(CUT, response.read)


class LocalTest(ContentCases, Site):
    site_type = ContentHome


class RelayedTest(ContentCases, Site):
    site_type = Relayed

    if not IS_LONG:  # LocalTest has these, and the other cases send as much through the relay.
        test_a_leased_file_waits_and_blocks_no_other = None
        test_a_transcode_is_chunked_or_ends_with_the_connection = None
        test_ranges_of_any_size_follow_each_other_on_one_connection = None

    def streams_of(self, relay):
        status = self.site.run("node", "status", "--data", relay["data"], "--json")
        return json.loads(status.stdout)["relay"]["streams"]

    def test_the_same_job_goes_on_when_its_relay_is_killed(self):
        self.wait_for_earlier_jobs()
        with self.site.begin(self.lpcm_url()) as response:
            received = response.read(5 << 20)
            jobs = self.site.children("ffmpeg")
            relays = [self.site.one("super-peer", region) for region in ("eu", "us", "ap")]
            os.kill(max(relays, key=self.streams_of)["pid"], signal.SIGKILL)
            received += response.read(8 << 20)
            self.assertEqual(self.site.children("ffmpeg"), jobs)
            self.assertEqual(sha256(received + response.read()), sha256(self.samples))


class CacheTest(Site):
    def test_the_cache_is_bounded_and_outlives_a_restart(self):
        photo = put(self.work / "media/Noise.jpg", jpeg("color=gray:1600x1600,noise=alls=100"))
        site = ContentHome.serving(self, photo.parent, options=["--thumbnail-cache", "1MiB"])
        url = site.item("Noise")["thumbnailUrl"]
        made = [site.get(with_query(url, f"size={size}"))[2] for size in range(800, 806)]
        self.assertGreater(sum(map(len, made)), 1 << 20)
        kept = sum(path.stat().st_size for path in (site.data / "cache").iterdir())
        self.assertLessEqual(kept, 1 << 20)

        too_large = with_query(url, "size=1600")
        whole = site.get(too_large)[2]
        self.assertGreater(len(whole), 1 << 20)
        self.assertEqual(site.get(too_large, {"Range": "bytes=-9"})[::2], (206, whole[-9:]))

        site.up().settle()
        self.assertEqual(site.get(with_query(url, "size=805"))[2], made[-1])
        self.assertFalse(site.children("hearth-prober"))


class SleepingDiskTest(Site):
    """The disk is a FUSE file system inside the media folder, whose daemon is stopped."""

    def setUp(self):
        self.folder, content = self.work / "media", self.work / "drive"
        write_noise(self.folder / "Awake.wav", 1)
        write_noise(content / "Asleep.wav", 1)
        self.content = (content / "Asleep.wav").read_bytes()
        self.disk = mount_share(self, content, self.folder / "Drive")

    def start(self, site_type):
        site = site_type.serving(self, self.folder)
        self.addCleanup(self.disk.send_signal, signal.SIGCONT)
        return site, site.item("Asleep"), site.item("Awake")

    @long_only  # A leased file stands for a slow disk in the quick run.
    def test_a_disk_that_needs_13_s_plays_and_blocks_no_other(self):
        site, asleep, awake = self.start(Relayed)
        freeze(self.disk)
        waiting = [in_background(lambda: site.fetch(asleep)) for _ in range(12)]
        time.sleep(SPIN_UP_S)
        self.assertEqual(len(site.fetch(awake)), awake["size"])
        self.disk.send_signal(signal.SIGCONT)
        self.assertEqual({sha256(result()) for result in waiting}, {sha256(self.content)})

    def test_a_hung_disk_does_not_hold_up_a_stop(self):
        site, asleep, awake = self.start(ContentHome)
        freeze(self.disk)
        site.page.timeout = NO_ANSWER_S
        self.assertRaises(TimeoutError, site.page.send, "GET", asleep["mediaUrl"])
        self.assertEqual(len(site.fetch(awake)), awake["size"])
        site.stop()
        self.assertEqual(site.process.returncode, 0)

    def test_an_unplugged_drive_is_unavailable(self):
        site, asleep, _ = self.start(ContentHome)
        self.disk.terminate()
        self.disk.wait()
        status, _, body = site.get(asleep["mediaUrl"])
        self.assertEqual((status, json.loads(body)["code"]), (503, "item_unavailable"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
