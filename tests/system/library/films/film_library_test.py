"""Films, series and the family's photos as real files, with the files that describe them."""

import json
import unittest

from access.family_site import FamilySite, ffmpeg, titles
from cluster import wait_for
from library.catalogue.media_bytes import tiff, with_app1
from library.films.evening_library import put

FILM = "Red Desert/Red.Desert.2021.1080p.BluRay.x264.AC3-GRP"
SERIES = "Harbour Lights (2020)"


class FilmLibraryTest(FamilySite):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        picture = ("-f", "lavfi", "-i", "color=red:s=64x36:r=2:d=3")
        video = (*picture, "-preset", "ultrafast")
        made = cls.work / "samples"
        cls.samples = {
            ".mkv": ffmpeg(made / "a.mkv", *video).read_bytes(),
            ".mp4": ffmpeg(made / "a.mp4", *video).read_bytes(),
            ".MOV": ffmpeg(made / "a.mov", *video, make="Apple",
                           creation_time="2023-08-10T10:00:01Z").read_bytes(),
            ".jpg": ffmpeg(made / "a.jpg", *picture, "-frames", 1).read_bytes()}

    def put(self, name, content=None):
        path = self.media / name
        put(path, self.samples[path.suffix] if content is None else content)

    def dated(self, tag, time):
        return with_app1(self.samples[".jpg"], b"Exif\0\0" + tiff({tag: time.encode()}))

    def children(self, item):
        return self.at_home("GET", f"items?parent={item['id']}")["items"]

    def expect(self, view, field, value):
        wait_for(value, lambda: self.view(view)[0].get(field) == value, pause=0.3)

    def test_a_series_plays_a_special_in_its_place_and_a_season_plays_on_without_it(self):
        for name in ("Season 1/S01E01 Tide", "Season 1/S01E02 Fog", "Specials/S00E01 Tower"):
            self.put(f"{SERIES}/{name}.mkv")
        self.put(f"{SERIES}/Specials/S00E01 Tower.nfo",
                 "<episodedetails><airsbefore_season>1</airsbefore_season>"
                 "<airsbefore_episode>2</airsbefore_episode></episodedetails>")
        self.start()
        (series,) = self.view("series")
        queues = [titles(self.at_home("GET", f"items/{each['id']}/queue")["items"])
                  for each in (series, self.children(series)[0])]
        self.assertEqual(queues, [["Tide", "Tower", "Fog"], ["Tide", "Fog"]])

    def test_films_and_series_follow_their_names_and_nfo_files(self):
        for name in (f"{FILM}.mkv", "Red Desert/Film-trailer.mp4", "Red Desert/poster.jpg",
                     "Red Desert/Extras/Making of.mp4", f"{SERIES}/poster.jpg", "IMG_0001.mp4",
                     f"{SERIES}/Season 01/{SERIES} - S01E01 - Pilot.mkv",
                     f"{SERIES}/Season 02/s02e01.mkv"):
            self.put(name)
        for label in ("en", "en.forced", "English.hi", "hi"):
            self.put(f"{FILM}.{label}.srt", "1\n00:00:00,000 --> 00:00:01,000\nHello\n")
        self.put(f"{FILM}.nfo", "Release notes")
        self.put(f"{SERIES}/Season 02/s02e01.nfo",
                 "<episodedetails><title>Low Tide</title></episodedetails>")
        self.start()
        (film,) = self.view("films")
        self.assertEqual((film["title"], film["year"]), ("Red Desert", 2021))
        self.assertEqual(film["posterUrl"], film["thumbnailUrl"])
        self.assertEqual([(each["language"], each.get("forced"), each.get("forDeaf"))
                          for each in film["subtitles"]],
                         [("en", None, True), ("en", True, None), ("en", None, None),
                          ("hi", None, None)])
        self.assertEqual(sorted(titles(self.view("extras"))), ["Film – Trailer", "Making of"])
        self.assertEqual(titles(self.view("clips")), ["IMG_0001"])
        self.assertEqual(self.view("photos"), [])
        (series,) = self.view("series")
        (pilot,), (tide,) = map(self.children, self.children(series))
        self.assertEqual((pilot["title"], pilot["nextId"], tide["title"]),
                         ("Pilot", tide["id"], "Low Tide"))
        self.assertNotIn("artUrl", pilot)
        self.assertEqual(pilot["posterUrl"], series["thumbnailUrl"])
        self.app()("scrobble", id=pilot["id"])
        self.assertEqual(titles(self.view("next-up")), ["Low Tide"])
        self.assertIn("Harbour Lights (2020) · 1 of 2 unwatched",
                      self.pc.run("library", "ls", "--view", "series"))
        self.assertIn("Pilot · Harbour Lights S01E01 · watched",
                      self.pc.run("library", "ls", "--view", "episodes"))

        self.put(f"{FILM}.nfo", "<movie><title>Il deserto</title><plot>Sand.</plot></movie>")
        self.put(f"{SERIES}/tvshow.nfo", "<tvshow><plot>Boats.</plot></tvshow>")
        self.expect("films", "plot", "Sand.")
        self.expect("series", "plot", "Boats.")
        self.start()
        self.assertEqual(self.ask("library", "status")["changed"], 0)
        self.assertEqual(self.ids("films"), {"Il deserto": film["id"]})
        self.assertEqual(self.view("series")[0]["plot"], "Boats.")
        (self.media / f"{FILM}.nfo").unlink()
        self.expect("films", "title", "Red Desert")

    def test_the_timeline_has_the_familys_files_at_their_dates(self):
        edited, taken = 0x0132, 0x9003
        self.put("IMG_2001.jpg", self.dated(taken, "2023:08:10 12:00:00"))
        self.put("IMG_2001.MOV")
        self.put("Lions.MOV")
        self.put("IMG-20190704-WA0001.jpg", self.dated(edited, "2024:01:01 10:00:00"))
        self.put("Takeout/Zoo.jpg")
        self.put("Takeout/Zoo.jpg.supplemental-metadata.json",
                 json.dumps({"photoTakenTime": {"timestamp": "1258375918"}}))
        self.put("Scan.jpg", self.dated(taken, "2015:01:01 10:00:00"))
        self.put("1975-06 Wales/Beach.jpg")
        self.put("Up (2009)/Up (2009).mkv")
        for name in ("Up (2009)", "poster", "fanart1", "logo"):
            self.put(f"Up (2009)/{name}.jpg", self.dated(edited, "2009:05:05 10:00:00"))
        self.start()
        self.put("Scan.xmp", '<rdf:Description exif:DateTimeOriginal="1987-06-14T15:00:00"/>')
        wait_for("the sidecar", lambda: "1987-06" in self.ids("months"), pause=0.3)
        months = {month["title"]: self.children(month) for month in self.view("months")}
        self.assertEqual({month: titles(items) for month, items in months.items()},
                         {"2023-08": ["Lions", "IMG_2001"], "2019-07": ["IMG-20190704-WA0001"],
                          "2009-11": ["Zoo"], "1987-06": ["Scan"], "1975-06": ["Beach"]})
        motion = self.ask("library", "show", months["2023-08"][1]["motionId"])
        self.assertEqual((motion["fileName"], motion["role"]), ("IMG_2001.MOV", "motion"))


if __name__ == "__main__":
    unittest.main()
