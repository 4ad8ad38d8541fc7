"""Disc images with cue sheets, as rippers and people save them."""

import io
import os
import random
import shutil
import struct
import unittest
import zipfile

from cluster import sha256, wait_for
from ffmpeg_tools import decode, make, output_of
from harness import Site
from library.catalogue.content_site import ContentHome, Relayed, scratch_folder, with_query
from library.films.evening_library import put
from library.music.audio_files import encode, pcm_of, tags_of, write_wave
from library.music.subsonic_site import App
from suite import long_only

FRAME = 588 * 4  # Bytes of a CD's frame.
SOUND = random.Random(2).randbytes(FRAME * 302)
STARTS = (0, 170, 241, 302)
PARTS = [SOUND[FRAME * STARTS[i]:FRAME * STARTS[i + 1]] for i in range(3)]
TITLES = ["One", "Two", "Three"]


def sheet(album, file="Image.flac", titles=TITLES):
    return (f'REM GENRE Rock\r\nREM DATE 1994\r\nPERFORMER "Ann"\r\nTITLE "{album}"\r\n'
            f'FILE "{file}" WAVE\r\n'
            f'  TRACK 01 AUDIO\r\n    TITLE "{titles[0]}"\r\n    INDEX 01 00:00:00\r\n'
            f'  TRACK 02 AUDIO\r\n    TITLE "{titles[1]}"\r\n    PERFORMER "Émile"\r\n'
            "    REM REPLAYGAIN_TRACK_GAIN -3.10 dB\r\n"
            "    INDEX 00 00:02:00\r\n    INDEX 01 00:02:20\r\n"
            f'  TRACK 03 AUDIO\r\n    TITLE "{titles[2]}"\r\n    INDEX 01 00:03:16\r\n')


def with_cue_block(flac, starts):
    """Puts a CUESHEET block behind the STREAMINFO."""
    tracks = [struct.pack(">QB26xBQB3x", start, number, 1, 0, 1)
              for number, start in enumerate(starts, 1)] + [struct.pack(">QB27x", 8000 * 601, 255)]
    block = bytes(395) + bytes([len(tracks)]) + b"".join(tracks)
    return flac[:42] + struct.pack(">I", 5 << 24 | len(block)) + block + flac[42:]


def setUpModule():
    global WAVE, FLAC
    work = scratch_folder(unittest.addModuleCleanup)
    WAVE = write_wave(work / "Image.wav", (2, 2, 44100), SOUND)
    FLAC = encode(WAVE, work / "Image.flac")


class CueSite(Site):
    """`fill` writes the library into `folder`, and returns how many files it must list."""

    @classmethod
    def serve_library(cls):
        return ContentHome.serving(cls, cls.folder)

    @classmethod
    def put(cls, path, content):
        put(cls.folder / path, content if isinstance(content, bytes) else content.read_bytes())

    @classmethod
    def setUpClass(cls):
        cls.folder = cls.work / "media"
        files = cls.fill()
        cls.site = cls.serve_library()
        assert len(cls.site.media_items()) >= files

    def settle(self):
        self.site.settle(tiles=False)

    def kill_home(self):
        self.site.process.kill()
        self.site.process.wait()

    def items(self, path):
        return self.site.read(path)["items"]

    def tracks(self, album):
        found = [each for each in self.items("views/albums") if each["title"] == album]
        return self.items(f"items?parent={found[0]['id']}") if found else []

    def titles(self, album):
        return [track["title"] for track in self.tracks(album)]

    def sound_of(self, url):
        return pcm_of(self.site.get(url)[2])

    def assert_cut_exactly(self, album, parts=PARTS):
        self.assertEqual([sha256(self.sound_of(track["mediaUrl"])) for track in self.tracks(album)],
                         [sha256(part) for part in parts])


class SheetsTest(CueSite):
    RUSSIAN = ("Группа крови", "Закрой за мной дверь",
               "Спокойная ночь")
    JAPANESE = ("春よ、来い", "やさしさに包まれたなら", "ひこうき雲")
    SIDES = {"Record": ("Side A", "side_b", "Ann - Record (Seite 3)"),
             "Double": ("Disc 1 Side A", "Disc 1 Side B", "Disc 2 Side A"),
             "Nameless": ("Take 9", "Take 10", "Take 11")}

    @classmethod
    def fill(cls):
        def plain(*arguments):
            return sheet(*arguments).replace("É", "E")

        for folder, name, text in (
                ("bom", "Image.cue", sheet("Bom").encode("utf-8-sig")),
                ("wide", "Image.CUE", sheet("Wide").encode("utf-16")),
                ("latin", "Image.flac.cue", sheet("Grüße").encode("cp1252")),
                ("russian", "Image.cue", plain("Кино", "Кино.ape", cls.RUSSIAN)
                 .encode("cp1251")),
                ("japanese", "x.cue", plain("Yumi", "Image.flac", cls.JAPANESE).encode("sjis")),
                ("wav", "other.cue", sheet("Extension", r"C:\Rips\IMAGE.wav").encode()),
                ("renamed", "other.cue", sheet("Renamed", "CDImage.wav").encode()),
                ("long", "Image.cue", sheet("Too long").replace("01 00:0", "01 30:0").encode())):
            cls.put(f"{folder}/Image.flac", FLAC)
            cls.put(f"{folder}/{name}", text)
        for suffix in ("wv", "mp3"):
            encode(WAVE, cls.folder / suffix / f"Image.{suffix}")
            cls.put(f"{suffix}/Image.cue", sheet(suffix).encode())
        encode(FLAC, cls.folder / "tag/Image.flac", "-c", "copy", CUESHEET=sheet("Tag"))
        quiet = make(cls.folder / "block/Image.flac", ["anullsrc=r=8000:cl=mono:d=601"],
                     "-metadata album=Block")
        quiet.write_bytes(with_cue_block(quiet.read_bytes(), (0, 8000 * 600)))
        cls.put("sides/A.wav", WAVE)
        cls.put("sides/B.flac", FLAC)
        cls.put("sides/Both.cue", sheet("Sides", "A.wav").encode() + b'FILE "B.wav" WAVE\n'
                b'TRACK 04 AUDIO\nTITLE "Four"\nINDEX 01 00:00:00\n'
                b'TRACK 05 AUDIO\nTITLE "Five"\nINDEX 01 00:02:20\n')
        cls.put("split/1.wav", WAVE)
        cls.put("split/2.wav", WAVE)
        cls.put("split/Split.cue", b'TITLE "Split"\nFILE "1.wav" WAVE\nTRACK 01 AUDIO\n'
                b'TITLE "Uno"\nINDEX 01 00:00:00\nTRACK 02 AUDIO\nTITLE "Due"\nINDEX 00 00:03:00\n'
                b'FILE "2.wav" WAVE\nINDEX 01 00:00:00\n')
        encode(WAVE, cls.folder / "book/Image.m4b", "-aac_coder", "fast", "-f", "ipod")
        cls.put("book/Image.cue", sheet("Book", "Image.m4b").encode())
        for folder, names in cls.SIDES.items():
            for name, side in zip(names, "ABC", strict=True):
                cls.put(f"{folder}/{name}.flac", FLAC)
                cls.put(f"{folder}/{name}.cue",
                        sheet(folder, f"{name}.flac", [side + each for each in "123"]).encode())
        return 26

    def test_the_sides_of_a_record_play_one_after_the_other(self):
        for album in self.SIDES:
            self.assertEqual(self.titles(album), [side + each for side in "ABC" for each in "123"])
        for album in ("Record", "Double"):
            self.assertEqual([each["disc"] for each in self.tracks(album)][::3], [1, 2, 3])

    def test_sheets_are_read_in_any_encoding_and_find_their_images(self):
        for album in ("Bom", "Wide", "Grüße", "Extension", "Renamed", "Tag"):
            self.assertEqual(self.titles(album), TITLES, album)
        self.assertEqual(self.titles("Кино"), list(self.RUSSIAN))
        self.assertEqual(self.titles("Yumi"), list(self.JAPANESE))
        self.assertEqual([(each["title"], each["durationMs"]) for each in self.tracks("Block")],
                         [("Track 1", 600_000), ("Track 2", 1000)])

    @long_only  # ProtocolsTest does this for FLAC.
    def test_the_tracks_are_the_image_sample_for_sample(self):
        self.assert_cut_exactly("wv")
        self.assert_cut_exactly("Sides", [*PARTS, PARTS[0], PARTS[1] + PARTS[2]])
        whole = output_of(["ffmpeg", "-v", "error", "-i", self.folder / "mp3/Image.mp3",
                           "-f", "s16le", "-"])
        joined = b"".join(self.sound_of(track["mediaUrl"]) for track in self.tracks("mp3"))
        self.assertEqual(sha256(joined[:len(whole)]), sha256(whole))

    def test_songs_that_are_files_stay_files_and_get_their_missing_tags(self):
        self.assertEqual([(each["title"], each["fileName"]) for each in self.tracks("Split")],
                         [("Uno", "1.wav"), ("Due", "2.wav")])

    def test_a_sheet_of_something_longer_cuts_nothing(self):
        self.assertEqual([each["fileName"] for each in self.tracks("Too long")], ["Image.flac"])

    def test_an_audiobook_gets_chapters(self):
        (book,) = self.tracks("Book")
        self.assertEqual([(each["startMs"], each["title"]) for each in book["chapters"]],
                         [(0, "One"), (2266, "Two"), (3213, "Three")])


class ProtocolsTest(CueSite):
    @classmethod
    def serve_library(cls):
        return Relayed.serving(cls, cls.folder, regions="eu")

    @classmethod
    def fill(cls):
        cls.put("Disc/Image.flac", FLAC)
        cls.put("Disc/Image.cue", sheet("Disc").encode())
        make(cls.folder / "Disc/cover.jpg", ["color=s=32x32"], "-frames:v 1")
        return 2

    def test_a_track_is_an_ordinary_song(self):
        self.assert_cut_exactly("Disc")
        track = self.tracks("Disc")[1]
        self.assertEqual([track[key] for key in ("artist", "albumArtist", "track", "year", "genre",
                                                 "durationMs", "mime", "fileName")],
                         ["Émile", "Ann", 2, 1994, "Rock", 946, "audio/flac", "02 Two.flac"])
        whole = self.site.get(track["mediaUrl"])[2]
        self.assertEqual(len(whole), track["size"])
        self.assertEqual(tags_of(whole)["replaygain_track_gain"], "-3.10 dB")
        for first in (1, 8000, 100_001, len(whole) - 1):
            self.assertEqual(self.site.get(track["mediaUrl"], {"Range": f"bytes={first}-"})[2],
                             whole[first:])
        self.assertEqual(self.site.get(track["artUrl"])[2],
                         (self.folder / "Disc/cover.jpg").read_bytes())
        self.assertEqual([each["id"] for each in self.items("search?q=two")], [track["id"]])

    def test_conversions_hold_only_the_track(self):
        url = self.tracks("Disc")[1]["transcodeUrl"]
        self.assertEqual(len(self.sound_of(with_query(url, "format=mp3"))), len(PARTS[1]))
        self.assertEqual(self.sound_of(with_query(url, "format=flac&startMs=500")),
                         PARTS[1][4 * 22050:])
        self.assertEqual(len(self.site.get(with_query(url, "format=lpcm"))[2]), len(PARTS[1]))
        sound = decode(self.site.get(with_query(url, "format=mpegts"))[2], "-ar 44100 -f s16le")
        self.assertAlmostEqual(len(sound), len(PARTS[1]), delta=10_000)

    def test_an_app_lists_and_downloads_the_tracks(self):
        app = App.of(self.site)
        songs = app.call("search3", query="")["searchResult3"]["song"]
        self.assertCountEqual([song["title"] for song in songs], TITLES)
        archive = zipfile.ZipFile(io.BytesIO(app.raw("download", id=songs[0]["albumId"])[2]))
        self.assertEqual(archive.namelist(),
                         ["Disc/01 One.flac", "Disc/02 Two.flac", "Disc/03 Three.flac"])
        self.assertEqual(decode(archive.read("Disc/03 Three.flac"), "-f s16le"), PARTS[2])


class ChangesTest(CueSite):
    @classmethod
    def fill(cls):
        cls.put("Disc/Image.flac", FLAC)
        return 1

    def ids(self, path):
        return [each["id"] for each in self.items(path)]

    def expect_tracks(self, titles):
        self.settle()
        self.assertCountEqual([each["title"] for each in self.items("views/tracks")], titles)
        self.assertEqual(self.titles("Disc"), titles)

    def test_ids_and_marks_last_through_a_sheets_life(self):
        (image,) = self.ids("views/tracks")
        self.site.run("library", "favourite", image)
        self.put("Disc/Image.cue", sheet("Disc").encode())
        self.expect_tracks(TITLES)
        tracks = [track["id"] for track in self.tracks("Disc")]
        (folder,) = self.items("items")
        self.assertEqual((folder["childCount"], self.ids(f"items?parent={folder['id']}")),
                         (3, tracks))
        for view in ("tracks", "recent", "mix"):
            self.assertCountEqual(self.ids(f"views/{view}"), tracks, view)
        (favourite,) = self.items("views/favourites")
        self.assertEqual((favourite["id"], favourite["albumId"]),
                         (image, self.tracks("Disc")[0]["albumId"]))
        self.assertEqual(self.site.get(favourite["mediaUrl"])[2], FLAC.read_bytes())

        self.site.run("library", "favourite", tracks[1])
        corrected = ["One", "Second", "Three"]
        self.put("Disc/Image.cue",
                 sheet("Disc", titles=corrected).replace("02:20", "02:40").encode())
        self.expect_tracks(corrected)
        corrected = ["One", "Too", "Three"]
        self.put("Disc/Image.cue", sheet("Disc", titles=corrected).encode())
        self.expect_tracks(corrected)
        shutil.move(self.folder / "Disc", self.folder / "Moved")
        self.settle()
        self.assertEqual([each["title"] for each in self.items("items")], ["Moved"])
        self.kill_home()
        self.site.up().settle()
        self.assertEqual([track["id"] for track in self.tracks("Disc")], tracks)
        self.assertEqual(self.ids("views/favourites"), [tracks[1], image])
        self.assert_cut_exactly("Disc")

        (self.folder / "Moved/Image.cue").unlink()
        self.settle()
        self.assertEqual(self.ids("views/tracks"), [image])
        self.put("Moved/Image.cue", sheet("Disc").encode())
        self.expect_tracks(TITLES)
        self.assertEqual(self.ids("views/favourites"), [tracks[1], image])
        (self.folder / "Moved/Image.flac").unlink()
        self.settle()
        self.assertEqual(self.ids("views/tracks"), [])


class SplittingTest(CueSite):
    @classmethod
    def rip(cls, folder, name, size, **tags):
        """Each folder has its own sound, because marks would follow a copy to another album."""
        sound = random.Random(folder).randbytes(size)
        wave = write_wave(cls.work / "rip.wav", (2, 2, 44100), sound)
        cls.put(f"{folder}/{name}", encode(wave, cls.work / folder / name, **tags))

    @classmethod
    def fill(cls):
        albums = ("Kept", "Deleted", "Imported")
        for album in albums:
            cls.rip(album, "Image.flac", len(SOUND))
            cls.put(f"{album}/Image.cue", sheet(album).encode())
        return 3 * len(albums)

    def split(self, album):
        self.rip(album, "1.flac", len(PARTS[0]), artist="Ann", album=album, title="One", track="1")

    def wait_for_favourite(self, album, name):
        wait_for(name, lambda: [name] == [each.get("fileName") for each in
                                          self.items("views/favourites") if each["album"] == album])

    def test_marks_pass_to_the_file_that_is_cut_from_a_track_and_back(self):
        self.site.run("library", "favourite", self.tracks("Kept")[0]["id"])
        self.split("Kept")
        self.wait_for_favourite("Kept", "1.flac")
        (self.folder / "Kept/1.flac").unlink()
        self.wait_for_favourite("Kept", "01 One.flac")

    def test_marks_outlast_their_image(self):
        self.site.run("library", "favourite", self.tracks("Deleted")[0]["id"])
        (self.folder / "Deleted/Image.flac").unlink()
        self.settle()
        self.assertNotIn("Deleted", [each["album"] for each in self.items("views/tracks")])
        self.split("Deleted")
        self.wait_for_favourite("Deleted", "1.flac")

    def test_an_import_takes_a_track_and_its_file_for_one_song(self):
        self.split("Imported")
        self.settle()
        self.assertEqual(self.tracks("Imported")[0]["fileName"], "1.flac")
        marks = self.work / "marks.json"
        marks.write_text('[{"title": "One", "album": "Imported", "playCount": 2}]')
        self.site.run("personal", "import", marks)
        self.assertEqual(self.tracks("Imported")[0].get("playCount"), 2)


class CopiesTest(CueSite):
    OLD = 1_300_000_000

    @classmethod
    def song(cls, path, album, number):
        """Appears whole, as a file that is moved into the library does."""
        made = encode(WAVE, cls.work / path, artist="Ann", album=album,
                      title=TITLES[number - 1], track=str(number))
        cls.put(f"{path}.part", made)
        return (cls.folder / f"{path}.part").rename(cls.folder / path)

    @classmethod
    def fill(cls):
        cls.put("Rip/Rip.flac", FLAC)
        cls.put("Rip/Rip.cue", sheet("Rip", "Rip.flac").encode())
        for number in (1, 2, 3):
            cls.song(f"Rip/0{number}.flac", "Rip", number)
            os.utime(cls.song(f"Old/{number}.mp3", "Old", number), (cls.OLD, cls.OLD))
        return 6

    def test_an_image_beside_its_split_tracks_plays_each_once(self):
        def check(names):
            self.settle()
            self.assertEqual([each["fileName"] for each in self.tracks("Rip")], names)
            (folder,) = [each for each in self.items("items") if each["title"] == "Rip"]
            self.assertEqual(folder["childCount"], 3)
            for path in (f"items?parent={folder['id']}", "views/tracks", "views/mix",
                         "search?q=ann"):
                self.assertCountEqual([each["fileName"] for each in self.items(path)
                                       if each.get("album") == "Rip" and "fileName" in each],
                                      names, path)

        check(["01.flac", "02.flac", "03.flac"])
        (self.folder / "Rip/02.flac").unlink()
        check(["01.flac", "02 Two.flac", "03.flac"])
        self.song("Rip/two.flac", "Rip", 2)
        check(["01.flac", "two.flac", "03.flac"])

    def test_a_better_copy_keeps_the_date_in_whatever_order_it_replaces_the_old_one(self):
        def expect_files(*names):
            self.settle()
            self.assertCountEqual([each["fileName"] for each in self.items("views/tracks")
                                   if each["album"] == "Old"], names)

        (date,) = {each["addedAt"] for each in self.tracks("Old")}
        (self.folder / "Old/1.mp3").unlink()
        expect_files("2.mp3", "3.mp3")
        self.song("Old/a.flac", "Old", 1)
        self.song("Old/b.flac", "Old", 2)
        expect_files("a.flac", "b.flac", "2.mp3", "3.mp3")
        self.kill_home()
        (self.folder / "Old/3.mp3").unlink()
        self.song("Old/c.flac", "Old", 3)
        self.site.up()
        expect_files("a.flac", "b.flac", "c.flac", "2.mp3")
        (self.folder / "Old/2.mp3").unlink()
        self.settle()
        wait_for(date, lambda: [each["addedAt"] for each in self.tracks("Old")] == [date] * 3)
        self.assertEqual([each["title"] for each in self.items("views/recent-albums")],
                         ["Rip", "Old"])


if __name__ == "__main__":
    unittest.main()
