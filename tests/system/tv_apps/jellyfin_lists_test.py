"""The laws of a Jellyfin app's lists in a seeded library, and that all in them can be opened."""

import collections
import pathlib
import random
import unittest
from collections.abc import Iterator
from typing import Any

from access.family_site import make_song
from ffmpeg_tools import make
from suite import sweep
from tv_apps.tv_site import EPISODES, H264, PROFILE, SECOND, TvApp, TvSite, make_library

GENRES, PEOPLE = ["Drama", "War", "Comedy"], ["Ann Lee", "Bo Ek", "Cy Ito"]
ORDERS = ["SortName", "Name", "DateCreated", "ProductionYear", "Runtime", "Album", "AlbumArtist",
          "CommunityRating", "PlayCount", "DatePlayed"]
NOT_ITEMS = {"ServerId", "DisplayPreferencesId", "PlaySessionId"}
Query = dict[str, Any]


def draw_nfo(draw: random.Random, root: str) -> str:
    genres = "".join(f"<genre>{each}</genre>" for each in draw.sample(GENRES, draw.randrange(3)))
    return (f"<{root}>{genres}<mpaa>{draw.choice(['G', 'PG', ''])}</mpaa>"
            f"<rating>{draw.randrange(5, 8)}</rating>"
            f"<actor><name>{draw.choice(PEOPLE)}</name></actor></{root}>")


def add_drawn_items(media: pathlib.Path, draw: random.Random) -> None:
    film = make(media.parent / "small.mkv", ["color=s=64x36:r=1:d=60"], H264).read_bytes()

    def add(path: str, nfo: str = "") -> None:
        (media / path).parent.mkdir(parents=True, exist_ok=True)
        (media / f"{path}.mkv").write_bytes(film + path.encode())
        if nfo:
            (media / f"{path}.nfo").write_text(draw_nfo(draw, nfo))

    for number in range(14):
        name = f"{draw.choice(['Ash', 'The Bay', 'Elm'])} {number} ({draw.randrange(1990, 1993)})"
        add(f"{draw.choice(['Kids', 'Private'])}/{name}/{name}", "movie")
    for series in ("Kids/Moor", "Private/Dunes"):
        for season, episode in ((1, 1), (1, 2), (2, 1)):
            add(f"{series}/Season {season}/{series[-4:]} S0{season}E0{episode}")
        (media / series / "tvshow.nfo").write_text(draw_nfo(draw, "tvshow"))
    (media / "Kids/Harbour/tvshow.nfo").write_text("<tvshow><genre>Drama</genre></tvshow>")
    for track, (title, artist, genre) in enumerate((("Reed", "Ann", "Folk"), ("Sand", "Bo", "Pop"),
                                                    ("Salt", "Bo", "Folk")), 1):
        make_song(media / f"Kids/Hits/{title}.mp3", 700 + 50 * track, title=title, album="Hits",
                  artist=artist, album_artist="Various Artists", track=track, genre=genre)
    make(media / "Kids/Hits/cover.jpg", ["color=lime:s=300x300"], "-frames 1")


def members_of(value: Any) -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict):
        yield from value.items()
    if isinstance(value, dict | list):
        for each in value.values() if isinstance(value, dict) else value:
            yield from members_of(each)


def pictures_of(item: dict[str, Any]) -> Iterator[str]:
    for tags, holder, kind in (("BackdropImageTags", "Id", "Backdrop"),
                               ("ParentBackdropImageTags", "ParentBackdropItemId", "Backdrop"),
                               ("SeriesPrimaryImageTag", "SeriesId", "Primary"),
                               ("AlbumPrimaryImageTag", "AlbumId", "Primary")):
        if item.get(tags):
            yield f"/Items/{item[holder]}/Images/{kind}?maxWidth=99"
    for kind in item["ImageTags"]:
        yield f"/Items/{item['Id']}/Images/{kind}?maxWidth=99"


class ListsTest(TvSite):
    flags = ()
    draw = random.Random(1)
    app: TvApp
    ids: dict[str, str]

    @classmethod
    def make_media(cls, media: pathlib.Path) -> None:
        add_drawn_items(make_library(media), cls.draw)

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.app, draw = cls.home.app(), cls.draw
        items = cls.app.call("Items", recursive=True)["Items"]
        for item in items:
            marks = {"IsFavorite": draw.random() < 0.4}
            if not item["IsFolder"]:
                marks["Played"] = draw.random() < 0.5
            cls.app.call(f"UserItems/{item['Id']}/UserData", "POST", marks)
            if item["MediaType"] == "Video" and draw.random() < 0.3:
                cls.app.call(f"UserItems/{item['Id']}/UserData", "POST",
                             {"PlaybackPositionTicks": 9 * SECOND})
        chosen = draw.sample([each["Id"] for each in items if not each["IsFolder"]], 9)
        cls.app.call("Playlists", "POST", {"Name": "Mixed", "Ids": chosen})
        cls.ids = cls.app.ids()

    def found(self, query: Query) -> list[str]:
        page = self.app.call("Items", recursive=True, **query)
        return [each["Id"] for each in page["Items"]]

    def choices(self) -> dict[str, list[Any]]:
        """The values of each filter that takes several."""
        items = self.app.call("Items", recursive=True, fields="People")["Items"]
        artists = [self.ids[name] for name in ("Ann", "Bo", "Various Artists")]
        return {"genres": [*GENRES, "Folk", "Pop"], "years": [1990, 1991, 1992, 2001],
                "genreIds": sorted({each["Id"] for item in items for each in item["GenreItems"]}),
                "personIds": sorted({each["Id"] for item in items for each in item["People"]}),
                "officialRatings": ["G", "PG"], "albumIds": [self.ids["Hits"], self.ids["Shore"]],
                "artistIds": artists, "albumArtistIds": artists, "contributingArtistIds": artists,
                "mediaTypes": ["Video", "Audio"]}

    def draw_list(self, draw: random.Random) -> Query:
        if draw.random() < 0.4:
            return {"parentId": self.ids[draw.choice(
                ["Films", "Series", "Music", "Harbour", "Ann", "Hits", "Mixed"])]}
        types = ["Movie", "Series", "Season", "Episode", "MusicAlbum", "Audio"]
        return {"includeItemTypes": draw.sample(types, draw.choice([1, 1, 2, 6]))}

    def test_the_four_laws_hold(self) -> None:
        choices, filled = self.choices(), 0
        singles = {"isPlayed": [True, False], "isFavorite": [True, False], "season": [1, 2],
                   "filters": ["IsResumable", "IsUnplayed", "IsFavorite", "IsNotFolder"],
                   "nameStartsWith": ["a", "B", "s"], "nameLessThan": ["c", "p"]}
        for seed in range(sweep(150, 3000)):
            draw = random.Random(seed)
            base, name = self.draw_list(draw), draw.choice(sorted(choices))
            values = draw.sample(choices[name], 2)
            others = {key: each for key, each in (choices | singles).items() if key != name}
            second = draw.choice(sorted(others))
            one, other = {name: values}, {second: draw.choice(others[second])}
            with self.subTest(seed=seed, query=base | one | other):
                wide, narrow = set(self.found(base | one)), set(self.found(base | other))
                self.assertEqual(wide, {each for value in values
                                        for each in self.found(base | {name: value})})
                self.assertLessEqual(wide | narrow, set(self.found(base)))
                self.assertEqual(set(self.found(base | one | other)), wide & narrow)
                filled += bool(wide & narrow)
                query = base | draw.choice([{}, one, other])
                self.check_order_and_pages(query | {"sortBy": draw.sample(ORDERS, 1 + seed % 3)},
                                           draw.randrange(3, 20))
        self.assertGreater(filled, 10)

    def check_order_and_pages(self, query: Query, size: int) -> None:
        whole = self.found(query)
        self.assertEqual(self.found(query | {"sortOrder": "Descending"}), whole[::-1], query)
        for start in range(0, len(whole) + 1, size):
            page = self.app.call("Items", recursive=True, startIndex=start, limit=size, **query)
            self.assertEqual(([each["Id"] for each in page["Items"]], page["TotalRecordCount"]),
                             (whole[start:start + size], len(whole)), query)

    def test_filters_and_orders_agree_with_what_the_items_say(self) -> None:
        query = {"recursive": True, "includeItemTypes": "Movie,Series,MusicAlbum,Audio"}
        items = self.app.call("Items", **query)["Items"]
        for name, value, member in (("years", 1991, "ProductionYear"), ("isPlayed", True, "Played"),
                                    ("officialRatings", "PG", "OfficialRating"),
                                    ("isFavorite", True, "IsFavorite")):
            expected = [each["Name"] for each in items
                        if (each | each["UserData"]).get(member) == value]
            self.assertTrue(expected, name)
            self.assertCountEqual(self.app.names(**query, **{name: value}), expected)
        for order in ("ProductionYear", "CommunityRating", "PlayCount"):
            values = [(each | each["UserData"]).get(order, 0) for each in self.app.call(
                "Items", includeItemTypes="Movie", sortBy=order)["Items"]]
            self.assertEqual(values, sorted(values), order)

    def test_episodes_have_their_series_genres_and_go_by_their_numbers(self) -> None:
        for genres in ("Drama", "Drama|War"):
            self.assertLessEqual(set(EPISODES),
                                 set(self.app.names(includeItemTypes="Episode", genres=genres)))
        self.assertEqual(self.app.names(f"Shows/{self.ids['Harbour']}/Episodes", sortBy="SortName",
                                        sortOrder="Descending"), EPISODES[::-1])

    def test_an_artist_or_a_genre_gives_only_its_own_songs(self) -> None:
        ann = self.ids["Ann"]
        folk = self.app.call("Genres", parentId=self.ids["Music"])["Items"][0]["Id"]
        for query, songs in (({"artistIds": ann}, "Tide Anchor Reed"),
                             ({"parentId": ann}, "Tide Anchor Reed"),
                             ({"albumArtistIds": ann}, "Tide Anchor"),
                             ({"contributingArtistIds": ann}, "Reed"),
                             ({"parentId": folk}, "Tide Anchor Reed Salt"),
                             ({"albumIds": [self.ids["Hits"], self.ids["Shore"]]},
                              "Tide Anchor Reed Sand Salt")):
            self.assertCountEqual(self.app.names(includeItemTypes="Audio", **query), songs.split())

    def answers_about(self, app: TvApp, item: dict[str, Any]) -> Iterator[Any]:
        """What an app asks on an item's page."""
        own, kind = item["Id"], item["Type"]
        if item.get("IsFolder"):
            yield app.call("Items", parentId=own, recursive=True, fields="People,MediaSources")
            app.call(f"DisplayPreferences/{item['DisplayPreferencesId']}")
        if kind == "CollectionFolder":
            for path in ("Genres", "Years", "Items/Filters2", "Items/Latest"):
                yield app.call(path, parentId=own)
        if kind in ("Person", "Genre", "MusicGenre"):
            name = "personIds" if kind == "Person" else "genreIds"
            self.assertTrue(app.names(recursive=True, **{name: own}), item)
        if kind in ("Movie", "Episode", "Video", "Audio"):
            yield app.call(f"Items/{own}/PlaybackInfo", "POST", {"DeviceProfile": PROFILE})
            yield app.call(f"Items/{own}/SpecialFeatures")

    def walk(self, app: TvApp) -> dict[str, set[str]]:
        """Opens each id and URL that the first screen leads to, and returns the names by type."""
        first = [app.call(path) for path in ("UserViews", "UserItems/Resume", "Shows/NextUp")]
        answers, seen, urls = list(first), set(), set()
        names = collections.defaultdict(set)
        while answers:
            for name, value in members_of(answers.pop()):
                if name.endswith("Url") and isinstance(value, str):
                    urls.add(value)
                elif name.endswith("Id") and name not in NOT_ITEMS and value not in seen:
                    seen.add(value)
                    item = app.call(f"Items/{value}")
                    names[item["Type"]].add(item["Name"])
                    urls.update(pictures_of(item))
                    answers += [item, *self.answers_about(app, item)]
        for url in urls:
            self.assertEqual(app.fetch(url)[0], 200, url)
        for library in first[0]["Items"]:
            self.assertIn("Primary", library["ImageTags"], library["Name"])
        return names

    def test_every_id_and_url_opens_for_the_owner(self) -> None:
        self.assertEqual(set(self.walk(self.app)), {
            "CollectionFolder", "Movie", "Video", "Series", "Season", "Episode", "MusicArtist",
            "MusicAlbum", "Audio", "Playlist", "Person", "Genre", "MusicGenre", "Year"})

    def test_every_id_and_url_opens_for_a_child_and_none_leads_elsewhere(self) -> None:
        (kids,) = (each for each in self.home.call("GET", "search?q=Kids")["items"]
                   if each["title"] == "Kids")
        self.home.call("POST", "persons", {"name": "Mia", "folders": [kids["id"]]})
        names = self.walk(self.home.app(person="Mia"))
        self.assertEqual((names["Series"], names["MusicAlbum"], "Zoo" in names["Movie"]),
                         ({"Harbour", "Moor"}, {"Hits"}, False))


if __name__ == "__main__":
    unittest.main()
