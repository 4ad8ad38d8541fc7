"""No filter of a Jellyfin app is ignored, and a download of a film in parts is whole."""

import random
import unittest
import urllib.parse

from ffmpeg_tools import make, probe, tone
from suite import sweep
from tv_apps.tv_site import H264, TvSite, make_library

AGES = {"G": 0, "PG": 10, "PG-13": 13, "R": 17, "NC-17": 18, "FSK 12": 12, "TV-MA": 17,
        "Adults": 18, "Not Rated": None}


def has_subtitles(item):
    return any(each["Type"] == "Subtitle" for each in item.get("MediaStreams", []))


def has_backdrop(item):
    return bool(item["BackdropImageTags"])


# Each filter, and what an item that passes it looks like to the app.
FILTERS = [
    ("hasSubtitles", True, has_subtitles),
    ("hasSubtitles", False, lambda item: not has_subtitles(item)),
    ("hasOverview", True, lambda item: "Overview" in item),
    ("hasOfficialRating", False, lambda item: "OfficialRating" not in item),
    ("hasImdbId", True, lambda item: "Imdb" in (item["ProviderIds"] or {})),
    ("imageTypes", "Backdrop", has_backdrop),
    ("imageTypes", "Primary", lambda item: "Primary" in item["ImageTags"]),
    ("isMovie", True, lambda item: item["Type"] == "Movie"),
    ("isSeries", False, lambda item: item["Type"] != "Series"),
    ("videoTypes", "VideoFile", lambda item: item["MediaType"] == "Video"),
    ("minCommunityRating", 7.5, lambda item: item.get("CommunityRating", 0) >= 7.5),
    ("minPremiereDate", "2001-01-01T00:00:00Z", lambda item: item.get("ProductionYear", 0) >= 2001),
    ("maxPremiereDate", "2000-12-31", lambda item: item.get("ProductionYear", 9999) <= 2000),
    ("parentIndexNumber", 2, lambda item: item.get("ParentIndexNumber") == 2),
    ("person", "ann lee", lambda item: item["Name"] == "The Ferry"),
    ("audioLanguages", "ger", lambda item: item["Name"] == "The Ferry"),
    ("albums", "Shore|Other", lambda item: "Shore" in (item.get("Album"), item["Name"])),
    ("locationTypes", "FileSystem", bool), ("excludeLocationTypes", "Virtual", bool),
    ("isMissing", False, bool), ("is3D", False, bool), ("isHd", False, bool)]
NOTHING = {"tags": "x", "studios": "x", "studioIds": "0" * 32, "is4K": True, "is3D": True,
           "isKids": True, "locationTypes": "Virtual", "videoTypes": "Dvd", "filters": "Likes",
           "minCriticRating": 1, "minWidth": 999, "artists": "Nobody", "seriesStatus": "Ended"}


class FiltersTest(TvSite):
    @classmethod
    def make_media(cls, media):
        make_library(media)
        film = make(cls.work / "small.mkv", ["color=s=64x36:r=1:d=60"], H264).read_bytes()
        (media / "Rated").mkdir()
        for year, rating in enumerate(AGES, 1995):
            (media / f"Rated/Film {year} ({year}).mkv").write_bytes(film + rating.encode())
            (media / f"Rated/Film {year} ({year}).nfo").write_text(
                f"<movie><title>{rating}</title><mpaa>{rating}</mpaa></movie>")
        make(media / "Rated/Film 1995 (1995)-fanart.jpg", ["color=lime:s=640x360"], "-frames 1")
        (media / "Kids/Harbour/tvshow.nfo").write_text("<tvshow><mpaa>TV-14</mpaa></tvshow>")
        for part in (1, 2):
            make(media / f"Long/Saga (1980)/Saga (1980) - part{part}.mkv",
                 [f"color=0x{part}00000:s=64x36:r=5:d=20", tone(300 * part, 20)],
                 f"{H264} -c:a aac")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.app = cls.home.app()
        cls.ids = cls.app.ids()

    def names(self, types="Movie", **query):
        return set(self.app.names(includeItemTypes=types, recursive=True, **query))

    def test_the_screen_saver_obeys_its_age_limit(self):
        ages = {**AGES, "The Ferry": 10, "Harbour": 14}
        for limit, age in {"0": 0, "12": 12, "13": 13, "PG": 10, "16": 16, "R": 17}.items():
            self.assertEqual(
                self.names("Movie,Series", sortBy="Random", maxOfficialRating=limit,
                           hasParentalRating=True),
                {name for name, least in ages.items() if least is not None and least <= age}, limit)

    def test_what_is_not_rated_passes_unless_a_rating_is_required(self):
        unrated = {"Not Rated", "Old Mill", "Saga", "Zoo"}
        self.assertEqual(self.names(maxOfficialRating=0), {"G", *unrated})
        self.assertEqual(self.names(hasParentalRating=False), unrated)
        self.assertEqual(self.names(minOfficialRating=18, hasParentalRating=True),
                         {"NC-17", "Adults"})

    def test_an_episode_has_the_rating_of_its_series(self):
        self.assertEqual([len(self.names("Episode,Season", maxOfficialRating=age))
                          for age in (13, 14)], [0, 6])

    def test_drawn_filters_give_what_passes_them_all_in_pages(self):
        whole = {"recursive": True, "sortBy": "SortName"}
        items = self.app.call("Items", fields="MediaStreams", **whole)["Items"]
        draws = [[each] for each in FILTERS]
        draws += [random.Random(seed).sample(FILTERS, 3) for seed in range(sweep(30, 1000))]
        for seed, drawn in enumerate(draws):
            chosen = {name: (value, test) for name, value, test in drawn}
            query = {name: value for name, (value, _) in chosen.items()}
            expected = [item["Name"] for item in items
                        if all(test(item) for _, test in chosen.values())]
            start, limit = seed % 3, 2 + seed % 20
            page = self.app.call("Items", startIndex=start, limit=limit, **whole, **query)
            self.assertEqual(([each["Name"] for each in page["Items"]], page["TotalRecordCount"]),
                             (expected[start:start + limit], len(expected)), query)

    def test_a_filter_that_nothing_meets_gives_nothing(self):
        for name, value in NOTHING.items():
            self.assertEqual(self.app.names(recursive=True, **{name: value}), [], name)
        self.assertEqual(self.app.names("Artists", parentId=self.ids["Films"]), [])
        self.assertEqual([self.app.names("Genres", searchTerm=word) for word in ("dra", "war")],
                         [["Drama"], []])

    def test_a_filter_that_cannot_be_decided_is_refused(self):
        for query in ({"hasSpecialFeature": True}, {"filters": "IsNew"}, {"minWidth": "wide"},
                      {"minDateLastSaved": "2020-01-01"}):
            self.app.call("Items", status=400, recursive=True, **query)
        self.app.call("Genres", status=400, parentId=self.ids["Harbour"])

    def test_next_up_leaves_out_a_series_that_was_played_before_the_cutoff(self):
        self.app.call(f"UserPlayedItems/{self.ids['Pilot']}", "POST")
        self.assertEqual([self.app.names("Shows/NextUp", nextUpDateCutoff=f"{year}-01-01T00:00:00Z")
                          for year in (2020, 2999)], [["Fog"], []])

    def test_a_download_of_a_film_in_two_parts_is_whole(self):
        made = self.home.call("POST", "app-passwords", {"name": "Phone"})
        subsonic = urllib.parse.urlencode({"u": made["user"], "p": made["password"], "v": "1.16.1",
                                           "c": "test", "id": self.home.item("Saga")["id"]})
        saga = self.ids["Saga"]
        for url in (f"/Items/{saga}/Download", f"/Items/{saga}/File",
                    f"/Videos/{saga}/stream?static=true", f"/rest/download?{subsonic}"):
            found = probe(self.app.fetch(url)[2])
            for kind in ("video", "audio"):
                times = found[kind]["times"]
                self.assertAlmostEqual(times[-1] - times[0], 40, delta=1, msg=url)

    def test_the_command_that_gets_one_part_names_the_other(self):
        first, second = (part["id"] for part in self.home.item("Saga")["parts"])
        self.assertIn(second, self.home.attempt("get", first, "-o", "part").stderr)


if __name__ == "__main__":
    unittest.main(verbosity=2)
