"""Tags from several sources, times without a zone, and what other programs leave in a folder."""

import datetime
import hashlib
import json
import os
import random
import struct
import unittest
import uuid
import zlib

from access.family_site import make_song
from ffmpeg_tools import make
from harness import USAGE, plain_request
from library.catalogue.merge_site import MergeSite
from library.films.evening_library import QUICK, Photos, put
from suite import sweep

LOOKALIKES = ["-\u2010\u2011\u2013\u2014\u2212", "'\u2019\u2018\u02bc\u00b4`",
              '"\u201c\u201d\u201e', ["...", "\u2026"], "!\uff01", "?\uff1f"]
CURLY = "Ann\u2019s Tide"


class PunctuationTest(MergeSite):
    def test_drawn_spellings_group_as_one_and_other_punctuation_stays_apart(self):
        chance = random.Random(int(os.environ.get("HEARTH_SEED", "1")))
        for kind, marks in enumerate(LOOKALIKES):
            for track, mark in enumerate(chance.sample(marks, sweep(2, len(marks))), 1):
                self.song(f"{kind}/{track}.flac", track=track, album=f"Tide{mark}2",
                          artist=f"Wink{chance.choice(marks)}12", genre=f"Lo{mark}Fi")
        for band in ("!!!", "???"):
            self.song(f"Band {ord(band[0])}/1.flac", artist=band, album="Myth")
        self.pc.rescan()
        for view, start in (("albums", "Tide"), ("artists", "Wink"), ("genres", "Lo")):
            self.assertEqual(len(self.titled(view, start)), len(LOOKALIKES), view)
        self.assertCountEqual([x["artist"] for x in self.titled("albums", "Myth")], ["!!!", "???"])

    def test_series_are_one_but_folders_playlists_and_persons_are_not(self):
        for number, name in enumerate((CURLY, "Ann's Tide"), 1):
            self.write(f"{name}/Season 1/{name} S01E0{number}.mkv")
            self.pc.call("POST", "playlists", {"name": name, "items": []}, 201)
            self.pc.call("POST", "persons", {"name": name, "everything": True}, 201)
        self.pc.rescan()
        self.assertEqual([each["episodeCount"] for each in self.pc.view("series")], [2])
        self.assertNotEqual(self.item(CURLY)["id"], self.item("Ann's Tide")["id"])
        self.assertEqual(len(self.titled("playlists", "Ann")), 2)
        self.assertEqual(len({each["id"] for each in self.pc.call("GET", "persons")["persons"]
                              if each["name"].endswith("Tide")}), 2)

    def test_the_id_that_an_album_had_still_finds_it(self):
        self.song("Tide/1.flac", artist="Ann", album=CURLY)
        self.pc.rescan()

        def hashed(collection, title):
            text = b"hearth group 1%c%s\nann" % (collection, title.lower().encode())
            return hashlib.blake2b(text, digest_size=16).hexdigest()

        (album,) = self.titled("albums", "Ann")
        (collection,) = (each for each in range(16) if hashed(each, "Ann's Tide") == album["id"])
        self.assertEqual(len(self.children(hashed(collection, CURLY))), 1)

    def test_a_link_gains_another_spelling_only_when_its_owner_says_so(self):
        self.song("Tide/1.flac", artist="Ann", album=CURLY, track=1)
        self.pc.rescan()
        link = self.link(self.item("Tide/1.flac")["albumId"])
        self.song("Tide/2.flac", artist="Ann", album="Ann's Tide", track=2)
        self.song("Tide/3.flac", artist="Ann", album=CURLY, track=3)
        self.pc.rescan()
        self.assert_gives(link, "Tide/1.flac", "Tide/3.flac")
        everything = [f"Tide/{track}.flac" for track in (1, 2, 3)]
        self.assert_gives(self.link(self.item("Tide/1.flac")["albumId"]), *everything)
        self.pc.call("POST", f"links/{link['id']}/confirm", {})
        self.assert_gives(link, *everything)


class TimeZoneTest(MergeSite):
    def clip(self, path, utc):
        make(self.music / path, ["color=s=32x32:r=1:d=8"],
             f"{QUICK} -metadata creation_time={utc}Z -metadata location=+48.1+011.5/")

    def lived(self, zone, folder):
        """The folder's files in the order of time, with the times that the app shows."""
        self.pc.environment["TZ"] = zone
        self.pc.up().settle()
        items = self.pc.call("GET", f"items?parent={self.item(folder)['id']}&sort=date")["items"]
        return [(each["fileName"], f"{local:%m-%d %H:%M}") for each in items
                for local in [datetime.datetime.fromisoformat(each["takenAt"]) +
                              datetime.timedelta(minutes=each.get("takenOffsetMinutes", 0))]]

    def months(self):
        return {each["title"]: each["childCount"] for each in self.pc.view("months")}

    def test_a_clip_stands_between_the_photos_of_its_evening(self):
        photos = Photos(self.work)
        for name, time in (("c", "20:40"), ("a", "20:55")):
            put(self.music / f"Party/{name}.jpg", photos.taken(f"2021:07:31 {time}:00"))
        for zone, utc in (("America/Los_Angeles", "2021-08-01T03:47:00"),
                          ("Europe/Berlin", "2021-07-31T18:47:00")):
            (self.music / "Party/b.mp4").unlink(missing_ok=True)
            self.clip("Party/b.mp4", utc)
            self.assertEqual(self.lived(zone, "Party"), [
                ("c.jpg", "07-31 20:40"), ("b.mp4", "07-31 20:47"), ("a.jpg", "07-31 20:55")])
            self.assertEqual(self.months(), {"2021-07": 3})

    def test_each_day_has_its_summer_time_and_a_stated_zone_stays(self):
        self.clip("Year/summer.mp4", "2021-06-30T22:30:00")
        self.clip("Year/winter.mp4", "2021-11-30T22:30:00")
        put(self.music / "Year/tokyo.jpg", Photos(self.work).taken("2021:09:01 01:00:00", "+09:00"))
        self.clip("Year/tokyo.mp4", "2021-08-31T16:05:00")
        trip = [("tokyo.jpg", "09-01 01:00"), ("tokyo.mp4", "09-01 01:05")]
        self.assertEqual(self.lived("Europe/Berlin", "Year"),
                         [("summer.mp4", "07-01 00:30"), *trip, ("winter.mp4", "11-30 23:30")])
        self.assertEqual(self.months(), {"2021-07": 1, "2021-09": 2, "2021-11": 1})
        self.assertEqual(self.lived("America/Los_Angeles", "Year"),
                         [("summer.mp4", "06-30 15:30"), *trip, ("winter.mp4", "11-30 14:30")])
        self.assertEqual(self.months(), {"2021-06": 1, "2021-09": 2, "2021-11": 1})

    def test_an_export_has_the_time_that_the_file_states(self):
        put(self.music / "Party/a.jpg", Photos(self.work).taken("2021:07:31 20:40:00"))
        self.lived("Europe/Berlin", "Party")
        self.mark(self.item("Party/a.jpg")["id"], "favourite")
        self.assertIn("2021-07-31T20:40:00", json.dumps(self.pc.call("GET", "personal")))


class OtherProgramsTest(MergeSite):
    def test_jellyfins_pictures_of_episodes_are_no_photos(self):
        jpeg = Photos(self.work).jpeg
        put(self.music / "Tides/Season 1/metadata/Tides S01E01.jpg", jpeg)
        put(self.music / "Work/metadata/Chart.jpg", jpeg + b"other")
        self.pc.rescan()
        self.add("Tides/Season 1/Tides S01E01.mkv")
        self.assertEqual(self.names("photos"), ["Chart.jpg"])

    def test_apple_photos_names_the_video_of_a_live_photo_with_a_3(self):
        photos, stem = Photos(self.work), str(uuid.UUID(int=7 << 100)).upper()
        for name in (stem, "IMG"):
            put(self.music / f"A/{name}.jpeg", photos.taken("2021:05:01 10:00:00") + name.encode())
            make(self.music / f"A/{name}_3.mov", ["color=s=32x32:r=1:d=2"],
                 f"{QUICK} -metadata creation_time=2021-05-01T10:00:00Z -metadata make=Apple")
        self.pc.rescan()
        self.assertEqual(self.item(f"A/{stem}.jpeg").get("motionId"),
                         self.item(f"A/{stem}_3.mov")["id"])
        self.assertEqual(self.names("clips"), ["IMG_3.mov"])

    def test_overdrives_markers_are_chapters(self):
        markers = "".join(f"<Marker><Name>{name}</Name><Time>{time}</Time></Marker>"
                          for name, time in (("Salt & Sand", "0:00.000"), ("Über", "0:01.500"),
                                             ("Damaged", "soon"), ("Too late", "61:00.000")))
        make_song(self.music / "Book/Part01.mp3", 440, seconds=3,
                  **{"OverDrive MediaMarkers": f"<Markers>{markers}</Markers>"})
        self.pc.rescan()
        book = self.pc.call("GET", f"items/{self.item('Book/Part01.mp3')['id']}")
        self.assertEqual([(each["title"], each["startMs"]) for each in book.get("chapters", [])],
                         [("Salt & Sand", 0), ("Über", 1500)])

    def test_a_nul_costs_a_playlist_only_its_line(self):
        first, second, *_ = (each["fileName"].encode() for each in self.pc.view("tracks"))
        put(self.music / "Mix.m3u", b"#EXTM3U\n%s\nbad\0line.mp3\n%s\n" % (first, second))
        put(self.music / "Noise.m3u", random.Random(1).randbytes(4096))
        self.pc.rescan()
        self.assertEqual([(x["title"], x["childCount"]) for x in self.pc.view("playlists")],
                         [("Mix", 2)])


class ShotChangesTest(MergeSite):
    """What a home remembers about the shots in a folder ends when one of its files changes."""

    def other_files(self, photo):
        self.pc.rescan()
        others = self.pc.call("GET", f"items/{photo['id']}").get("otherFileIds", [])
        return [self.pc.call("GET", f"items/{each}")["fileName"] for each in others]

    def test_a_photo_names_an_edit_only_while_that_is_beside_it(self):
        trip = self.music / "Trip"
        make(trip / "Bay.jpg", ["color=red:s=32x32"], "-frames 1")
        self.pc.rescan()
        (photo,) = self.pc.view("photos")
        self.assertEqual(self.other_files(photo), [])
        edit = make(trip / "Bay-edited.jpg", ["color=blue:s=32x32"], "-frames 1")
        self.assertEqual(self.other_files(photo), [edit.name])
        for elsewhere in (trip / "Cliff-edited.jpg", self.music / edit.name):
            edit.rename(elsewhere)
            self.assertEqual(self.other_files(photo), [])
            elsewhere.rename(edit)
            self.assertEqual(self.other_files(photo), [edit.name])
        edit.unlink()
        self.assertEqual(self.other_files(photo), [])


class RefusalsTest(MergeSite):
    def test_a_mistyped_setting_is_named(self):
        for text, cause in (("[home]\nname = \u201cAttic\u201d\n", "curly quotes"),
                            ('[home]\nname = "Attic\u201d\n', "curly quotes"),
                            ('[log]\nlevel = "loud"\n', "log.level 'loud' is not")):
            file = put(self.work / "home.toml", text)
            for command in ("show", "check"):
                self.assertIn(cause, self.pc.run("config", command, "home", "--file", file,
                                                 code=USAGE))
        put(file, '[home]\nname = "Ann\u2019s" x\n')
        self.assertNotIn("curly", self.pc.run("config", "show", "home", "--file", file, code=USAGE))

    def answer(self, method, path, headers):
        return json.loads(plain_request(self.pc.port, path, headers, method)[2])["detail"]

    def test_a_body_that_is_too_large_is_told_the_limit(self):
        self.assertIn("at most 524288 bytes", self.answer(
            "POST", f"/api/v1/{self.pc.base}/playlists", {"Content-Length": "600000"}))

    def test_a_picture_with_too_many_pixels_is_told_the_limit(self):
        def chunk(data):
            return struct.pack(">I", len(data) - 4) + data + struct.pack(">I", zlib.crc32(data))

        side = 16_400
        put(self.music / "Maps/World.png", b"\x89PNG\r\n\x1a\n" + b"".join(map(chunk, (
            b"IHDR" + struct.pack(">IIBBBBB", side, side, 1, 0, 0, 0, 0),
            b"IDAT" + zlib.compress(bytes((side // 8 + 1) * side), 1), b"IEND"))))
        (photo,) = self.pc.rescan().view("photos")
        path = photo["thumbnailUrl"].removeprefix(f"http://{self.pc.page.host}")
        self.assertIn("at most 268 million", self.answer("GET", path, {}))


if __name__ == "__main__":
    unittest.main()
