"""Converted music and archives as an app gets them, at a home and through a relay."""

import array
import concurrent.futures
import io
import json
import random
import unittest
import urllib.parse
import zipfile

from cluster import sha256
from harness import Site
from library.catalogue.content_site import ContentHome, Relayed, scratch_folder, with_query
from library.music.audio_files import encode, pcm_of, tags_of, write_wave
from library.music.subsonic_site import App
from suite import long_only, sweep

SAMPLES = 3 * 44100 + 1234
CLICKS = (50, SAMPLES - 50)
TAGS = {"title": "Öl & Wasser", "artist": "Ann", "album": "Shore", "album_artist": "Ann",
        "track": "1", "disc": "1", "date": "1994-05-17", "genre": "Rock", "composer": "Dvořák",
        "REPLAYGAIN_TRACK_GAIN": "-7.50 dB"}
STILL_WAITING_S = 1  # No song may begin in this time, which a slow machine cannot fail.


def mono_of(data):
    return array.array("h", pcm_of(data, "-ac 1 -f s16le"))


def setUpModule():
    global FOLDER, DEEP
    FOLDER = scratch_folder(unittest.addModuleCleanup)
    clicks = array.array("h", bytes(4 * SAMPLES))
    for at in CLICKS:
        clicks[2 * at] = clicks[2 * at + 1] = 30000
    source = write_wave(FOLDER / "Clicks.wav", (2, 2, 44100), clicks)
    encode(source, FOLDER / "Shore/CD1/01.flac", **TAGS)
    encode(source, FOLDER / "Shore/CD2/01.mp3", "-b:a", "256k",
           **{**TAGS, "title": "Lossy", "disc": "2"})
    DEEP = random.Random(1).randbytes(9 * 96000)
    write_wave(FOLDER / "Deep.wav", (3, 3, 96000), DEEP)
    write_wave(FOLDER / "Long.wav", (1, 1, 8000), bytes(8000 * 600))
    (FOLDER / "Twice.m3u").write_text("Shore/CD2/01.mp3\nShore/CD1/01.flac\nShore/CD2/01.mp3\n")


class BothPaths:
    @classmethod
    def setUpClass(cls):
        cls.site = cls.serve_library()
        cls.items = {item["title"]: item for item in cls.site.media_items()}
        cls.app = App.of(cls.site)

    def url(self, title, query):
        return with_query(self.items[title]["transcodeUrl"], query)

    def converted(self, title, query):
        status, _, body = self.site.get(self.url(title, query))
        self.assertEqual(status, 200, body[:300])
        return body

    def listed(self, view, title):
        items = self.site.read(f"views/{view}")["items"]
        return next(item for item in items if item["title"] == title)

    def test_every_format_gives_the_ranges_that_safari_and_a_resumed_download_ask_for(self):
        for codec in sweep(("opus", "flac"), ("mp3", "opus", "aac", "flac", "lpcm")):
            with self.subTest(codec):
                url = self.url("Deep", f"format={codec}")
                whole = self.site.get(url)[2]
                size = len(whole)
                for first, last in ((0, 1), (size * 2 // 3, size - 1), (size // 2, size // 2 + 9)):
                    status, head, body = self.site.get(url, {"Range": f"bytes={first}-{last}"})
                    self.assertEqual((status, head["content-range"], sha256(body)),
                                     (206, f"bytes {first}-{last}/{size}",
                                      sha256(whole[first:last + 1])))
                self.assertEqual(self.site.get(url, {"Range": f"bytes={size}-"})[0], 416)

    def test_a_download_has_its_length_and_resumes_only_in_the_same_version(self):
        song = {"id": self.items[TAGS["title"]]["id"], "maxBitRate": 160}
        wishes = (("mp3", None), ("mp3", "true"), ("opus", "true"), ("aac", "true"))
        for codec, wish in sweep(wishes[::3], wishes):
            with self.subTest(codec):
                asked = {**song, "format": codec, "estimateContentLength": wish}
                _, head, whole = self.app.raw("stream", **asked)
                self.assertEqual(int(head["content-length"]), len(whole))
                self.assertEqual(self.app.raw("stream", verb="HEAD", **asked)[1]["content-length"],
                                 head["content-length"])
                for version, rest in ((head["etag"], whole[500:]), ('"other"', whole)):
                    resumed = {"Range": "bytes=500-", "If-Range": version}
                    self.assertEqual(self.app.raw("stream", resumed, **asked)[2], rest)

    def test_an_album_is_a_zip_file_with_its_discs(self):
        album = self.listed("albums", "Shore")
        status, head, body = self.site.get(album["zipUrl"])
        self.assertEqual((status, head["content-type"]), (200, "application/zip"))
        self.assertEqual(int(head["content-length"]), len(body))
        self.assertIn('filename="Ann - Shore.zip"', head["content-disposition"])
        archive = zipfile.ZipFile(io.BytesIO(body))
        self.assertEqual({name: archive.read(name) for name in archive.namelist()},
                         {"Shore/Disc 1/01.flac": (FOLDER / "Shore/CD1/01.flac").read_bytes(),
                          "Shore/Disc 2/01.mp3": (FOLDER / "Shore/CD2/01.mp3").read_bytes()})
        self.assertEqual(self.app.raw("download", id=album["id"])[2], body)
        self.assertEqual(self.site.get(album["zipUrl"], method="HEAD")[1]["content-length"],
                         str(len(body)))


@long_only  # cue_test gets conversions and an archive through a relay.
class RelayedTest(BothPaths, Site):
    @classmethod
    def serve_library(cls):
        return Relayed.serving(cls, FOLDER, regions="eu")


class LocalTest(BothPaths, Site):
    @classmethod
    def serve_library(cls):
        return ContentHome.serving(cls, FOLDER)

    def test_a_conversion_keeps_the_tags(self):
        for codec in ("mp3", "opus", "aac", "flac"):
            with self.subTest(codec):
                found = tags_of(self.converted(TAGS["title"], f"format={codec}&startMs=2000"))
                for name, value in TAGS.items():
                    self.assertEqual(found.get(name.lower()), value, found)
                self.assertEqual(found.get("r128_track_gain"), "-3200" if codec == "opus" else None)

    def test_no_sample_is_added_lost_or_moved(self):
        targets = (("format=mp3&maxBitrateKbps=128", 44100), ("format=opus", 48000),
                   ("format=mp3&maxBitrateKbps=32", 24000))
        for title, one in zip(("Lossy", TAGS["title"], "Clicks"), targets, strict=True):
            for query, rate_hz in sweep([one], targets):
                with self.subTest(title=title, query=query):
                    sound = mono_of(self.converted(title, query))
                    self.assertAlmostEqual(len(sound), SAMPLES * rate_hz / 44100, delta=0.99)
                    half = len(sound) // 2
                    parts = (range(half), range(half, len(sound)))
                    for at, part in zip(CLICKS, parts, strict=True):
                        self.assertAlmostEqual(max(part, key=sound.__getitem__),
                                               at * rate_hz / 44100, delta=1)

    def test_an_mp3_ends_with_a_whole_frame(self):
        for kbps, length_ms in ((64, 700), (128, 2999), (320, 1500)):
            data = self.converted("Clicks", f"maxBitrateKbps={kbps}&lengthMs={length_ms}")
            at = data.index(b"\xff\xfb")
            while at < len(data):
                self.assertEqual(data[at:at + 2], b"\xff\xfb")
                at += 144_000 * kbps // 44100 + (data[at + 2] >> 1 & 1)
            self.assertEqual(at, len(data))

    def test_flac_keeps_every_bit(self):
        self.assertEqual(sha256(pcm_of(self.converted("Deep", "format=flac"), "-f s24le")),
                         sha256(DEEP))
        # It has frames whose numbers take two bytes.
        sound = mono_of(self.converted("Long", "format=flac&startMs=1500&lengthMs=80000"))
        self.assertEqual(len(sound), 8000 * 80)

    def test_what_needs_no_conversion_is_the_file_itself(self):
        self.assertEqual(self.converted("Lossy", "format=mp3"),
                         (FOLDER / "Shore/CD2/01.mp3").read_bytes())

    @long_only  # The next case runs sixteen.
    def test_eight_downloads_all_begin_and_a_ninth_song_plays_meanwhile(self):
        url = self.url("Long", "format=lpcm")
        downloads = [self.enterContext(self.site.begin(url)) for _ in range(8)]
        self.assertEqual([each.status for each in downloads], [200] * 8)
        self.assertEqual(len(mono_of(self.converted("Clicks", "format=mp3"))), SAMPLES)

    def test_more_songs_than_may_run_wait_their_turn(self):
        def download():
            return self.app.raw("stream", id=self.items[TAGS["title"]]["id"], format="mp3",
                                timeOffset=3)

        url = self.url("Long", "format=lpcm")
        paused = [self.enterContext(self.site.begin(url)) for _ in range(16)]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            waiting = [pool.submit(download) for _ in range(3)]
            self.assertFalse(concurrent.futures.wait(waiting, timeout=STILL_WAITING_S).done)
            paused.pop().close()
            self.assertEqual([each.result()[1]["content-type"] for each in waiting],
                             ["audio/mpeg"] * 3)

    def names_in(self, url):
        archive = zipfile.ZipFile(io.BytesIO(self.site.get(url)[2]))
        self.assertIsNone(archive.testzip())
        return archive.namelist()

    def test_artists_folders_and_playlists_are_zip_files_too(self):
        self.assertEqual(self.names_in(self.listed("artists", "Ann")["zipUrl"]),
                         ["Ann/Shore/Disc 1/01.flac", "Ann/Shore/Disc 2/01.mp3"])
        (folder,) = [item for item in self.site.read("items")["items"] if item["title"] == "Shore"]
        self.assertEqual(self.names_in(folder["zipUrl"]), ["Shore/CD1/01.flac", "Shore/CD2/01.mp3"])
        self.assertEqual(self.names_in(self.listed("playlists", "Twice")["zipUrl"]),
                         ["Twice/01 - 01.mp3", "Twice/02 - 01.flac", "Twice/03 - 01.mp3"])

    def test_an_archive_url_opens_only_its_own_item(self):
        album, artist = self.listed("albums", "Shore"), self.listed("artists", "Ann")
        self.assertEqual(self.site.get(album["zipUrl"].replace(album["id"], artist["id"]))[0], 403)
        song = urllib.parse.urljoin(self.items["Deep"]["transcodeUrl"], "archive.zip")
        self.assertEqual(json.loads(self.site.get(song)[2])["code"], "value_invalid")


if __name__ == "__main__":
    unittest.main()
