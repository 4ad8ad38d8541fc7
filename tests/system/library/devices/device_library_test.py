"""A home lists and plays small files with the structures of cameras, discs and audiobooks."""

import contextlib
import http.client
import shutil
import stat
import subprocess
import unittest
import uuid

from ffmpeg_tools import make, pitch_of, samples_of, streams_of
from library.catalogue.hidden_site import apple_database
from library.catalogue.media_bytes import tiff
from library.devices import device_films
from library.devices.device_films import NOON, PICTURE
from library.devices.device_site import DeviceSite, local_time
from library.films.evening_library import put
from library.films.film_streams import colours
from suite import long_only

SHOT = str(uuid.UUID(int=7 << 124)).upper()
PQ = ("-c:v libx265 -x265-params log-level=none:pools=none -pix_fmt yuv420p10le "
      "-color_trc smpte2084")


def write_clips(folder, work):
    put(folder / "ipcm.mp4", device_films.with_ipcm(work))
    put(folder / "spatial.mov", device_films.with_unknown_sound(work, has_other=True))
    put(folder / "silent.mov", device_films.with_unknown_sound(work, has_other=False))
    put(folder / "avs2.mkv", device_films.with_unknown_picture(work))
    make(folder / "pq.mov", [PICTURE], PQ)
    for name, firmware, gps in (("old", b"HD7.01", None), ("new", b"H22.01", None),
                                ("local", b"H22.01", "191118200005"),
                                ("true", b"HD7.01", "191118120005")):
        put(folder / f"gopro {name}.mp4", device_films.gopro(work, firmware, gps))
    device_films.avchd(work, folder / "00001.mts")
    make(folder / "tape.dv", ["color=s=720x576:r=25:d=0.08"],
         "-metadata creation_time=1998-07-04T08:30:15Z")
    make(folder / "summer.mp4", [PICTURE], "-metadata creation_time=2024-07-01T18:00:00Z")


def write_films(folder, work):
    for name in ("Fox (2015)", "Owl (2016)"):
        (work / "en.srt").write_text("1\n00:00:01,000 --> 00:00:02,000\nInside\n")
        make(folder / f"{name}.mkv", ["color=black:s=144x96:r=2:d=24"], f"-i {work}/en.srt -g 4")
    device_films.vobsub(work, folder / "Fox (2015)", {"de": (2, 4), "fr": (19, 21)})
    put(folder / "Fox (2015).es.srt", b"1\n00:00:01,000 --> 00:00:02,000\nBeside\n")
    put(folder / "Owl (2016).idx", b"damaged")
    put(folder / "Owl (2016).sub", b"\0\0\1\xba")
    device_films.captioned(work, folder / "News (2017).ts", {1: "Good evening", 3: "Rain"})
    put(folder / "Elk (2018).iso", bytes(4096))
    put(folder / "Bee (2019).strm", b"https://films.example/bee.mkv")


def write_shelves(media):
    for disc in (1, 2):
        for number in (1, 2):
            make(media / f"TV/Quay/Season 1/Disc {disc}/{number:02}.mkv",
                 [f"color=#{disc}{number}0000:s=32x32:r=1:d=2"])
    for title, part, tags in (("Ash", "10", "SERIES SERIES-PART"), ("Birch", "2", "MVNM MVIN"),
                              ("Cedar", "1.5", "MVNM MVIN"), ("Dune", "1", "SERIES PART")):
        series, number = tags.split()
        make(media / f"Audiobooks/{title}/1.flac", [f"anoisesrc=r=8000:d=1:seed={ord(title[0])}"],
             f"-metadata album={title} -metadata artist=Ann -metadata {series}=Woods "
             f"-metadata {number}={part}")


def write_apple_library(library):
    database = apple_database(library)
    for name in (SHOT, "A-in-iCloud", "B-in-iCloud"):
        database.execute("INSERT INTO ZASSET VALUES (?, ?, ?, 0, 0, 0)",
                         (name, name[0], f"{name}.jpeg"))
    database.close()
    jpeg = make(library / f"originals/7/{SHOT}.jpeg", ["color=s=96x64"], "-frames 1")
    put(library / f"originals/7/{SHOT}_4.cr2", tiff({274: 1}, jpeg.read_bytes()))


class DeviceLibraryTest(DeviceSite):
    @classmethod
    def setUpClass(cls):
        cls.media = cls.work / "Media"
        write_clips(cls.media / "Pictures", cls.work)
        write_films(cls.media / "Films", cls.work)
        write_shelves(cls.media)
        write_apple_library(cls.media / "Photos Library.photoslibrary")
        cls.start_home(cls.media, "America/Mexico_City")

    def problems(self):
        listed = self.pc.call("GET", "scan")["problems"]
        return {each["path"].rsplit("/", 1)[1]: each for each in listed}

    def test_a_sound_that_cannot_be_decoded_costs_only_itself(self):
        item = self.items["spatial.mov"]
        self.assertEqual([each["codec"] for each in item["sounds"]], ["aac"])
        self.assertEqual(item["tags"]["undecodable_sound"], "APAC")
        self.assertEqual(pitch_of(samples_of(self.played(item, atLeast="remux"))[4800:43200]), 500)
        item = self.items["silent.mov"]
        self.assertIn("(APAC)", self.plan(item)["warning"])
        played = streams_of(self.played(item, atLeast="convert"))
        self.assertEqual([each["codec_type"] for each in played], ["video"])

    def test_a_picture_that_cannot_be_decoded_is_named(self):
        self.assertIn("picture (avs2)", self.plan(self.items["avs2.mkv"], 422)["detail"])

    def test_pcm_has_its_true_depth(self):
        sound = samples_of(self.played(self.items["ipcm.mp4"]))
        self.assertEqual(pitch_of(sound[4800:43200]), 500)

    def test_hdr_without_primaries_plays(self):
        self.assertEqual(len(colours(self.played(self.items["pq.mov"]), 1, 1)), 10)

    def test_a_clip_has_the_time_of_its_camera(self):
        # Mexico City has been six hours behind UTC all year since 2022.
        wanted = {"gopro old.mp4": NOON, "gopro local.mp4": NOON,
                  "00001.mts": "2019-04-24T22:24:00", "tape.dv": "1998-07-04T08:30:15",
                  "summer.mp4": "2024-07-01T12:00:00"}
        self.assertEqual({name: local_time(self.items[name]) for name in wanted}, wanted)
        wanted = {"new": f"{NOON}Z", "true": f"{NOON}Z", "local": "2019-11-18T20:00:00Z"}
        self.assertEqual({name: self.items[f"gopro {name}.mp4"]["takenAt"] for name in wanted},
                         wanted)

    def test_a_vobsub_beside_a_film_is_drawn_into_it(self):
        film = self.items["Fox (2015).mkv"]
        self.assertEqual([each["language"] for each in film["pictureSubtitles"]], ["de", "fr"])
        for text, words in zip(film["subtitles"], (b"Inside", b"Beside"), strict=True):
            self.assertIn(words, self.get(text["url"]))

        def seconds_shown(track, segments):
            frames = colours(self.played(film, segments, subtitle=track), 8, 4)
            return sum(cells[27][0] > 200 for cells in frames) / len(frames) * 24

        # The first request seeks, and the others read the film from its start.
        self.assertGreater(seconds_shown(3, slice(-2, None)), 0)
        self.assertAlmostEqual(seconds_shown(2, slice(None)), 2, delta=0.6)
        self.assertEqual(seconds_shown(3, slice(1)), 0)

    def test_a_damaged_vobsub_costs_only_itself(self):
        film = self.items["Owl (2016).mkv"]
        self.assertNotIn("pictureSubtitles", film)
        self.assertIn(b"Inside", self.get(film["subtitles"][0]["url"]))

    def test_closed_captions_are_a_text_track(self):
        track, = self.items["News (2017).ts"]["subtitles"]
        self.assertRegex(self.get(track["url"]).decode(),
                         r"^WEBVTT\n\n00:00:01.0\d+ --> 00:00:03.0\d+\nGood evening\n\n"
                         r"00:00:03.0\d+ --> \S+\nRain\n\n$")

    def test_what_other_servers_list_as_a_film_is_named(self):
        problems = self.problems()
        for name, reason in (("Elk (2018).iso", "disc_image"), ("Bee (2019).strm", "stream_url")):
            self.assertEqual(problems[name]["reason"], reason)
            self.assertRegex(problems[name]["detail"], "^Hearth does not .+: .+")

    def test_discs_that_number_their_files_anew_play_in_order(self):
        episodes = self.pc.view("episodes")
        self.assertEqual([each["title"] for each in episodes],
                         [f"Disc {disc}, episode {number}" for disc in (1, 2) for number in (1, 2)])
        following = [self.pc.call("GET", f"items/{each['id']}").get("nextId") for each in episodes]
        self.assertEqual(following, [each["id"] for each in episodes[1:]] + [None])

    def test_the_books_of_a_series_are_in_its_order(self):
        books = self.pc.view("audiobooks")
        self.assertEqual([(each["tags"]["series"], each["tags"]["seriespart"]) for each in books],
                         [("Woods", part) for part in ("1", "1.5", "2", "10")])
        of_author = self.pc.call("GET", f"items?parent={books[0]['artistId']}")["items"]
        self.assertEqual([each["id"] for each in of_author], [each["id"] for each in books])

    def test_apple_photos_has_one_shot_for_raw_and_jpeg_and_counts_what_is_in_icloud(self):
        photo, = self.pc.view("photos")
        self.assertEqual(photo["otherFileIds"], [self.items[f"{SHOT}_4.cr2"]["id"]])
        problem = self.problems()["Photos Library.photoslibrary"]
        self.assertEqual(problem["reason"], "apple_originals")
        self.assertIn("originals of 2 of", problem["detail"])

    @long_only  # The home waits for two minutes.
    def test_a_read_that_hangs_on_a_drive_that_answers_ends_the_download(self):
        home = self.home("mounted")
        song = make(home.data.parent / "Media/a.wav", ["sine=d=10"])
        home.up("--standalone", "--media", song.parent).settle()
        tracer = subprocess.Popen(
            ["strace", "-f", "-p", str(home.process.pid), "-o", "/dev/null", "-e", "trace=sendfile",
             "-e", "inject=sendfile:delay_enter=900s"], stderr=subprocess.PIPE)
        with tracer, contextlib.ExitStack() as stack:
            stack.callback(tracer.kill)
            self.assertIn(b"attached", tracer.stderr.readline())
            home.page.timeout = 600
            with self.assertRaises((ConnectionError, http.client.IncompleteRead)):
                home.page.send("GET", home.view("tracks")[0]["mediaUrl"])

    def test_one_start_mends_the_modes_of_all_secrets(self):
        home = self.home("nas")
        shutil.copytree(self.media / "TV", home.data.parent / "Media")
        home.up("--standalone", "--media", home.data.parent / "Media").stop_cleanly()
        for path in (home.data, *home.data.rglob("*")):
            path.chmod(0o775)
        self.assertEqual(len(home.up().settle().view("episodes")), 4)
        self.assertEqual([stat.S_IMODE(each.stat().st_mode) for each in
                          (home.data, home.data / "identity")], [0o700, 0o600])


if __name__ == "__main__":
    unittest.main()
