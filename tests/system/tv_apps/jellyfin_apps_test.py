"""What three TV apps ask from their first screen to the end of an episode.

The requests follow the source of Jellyfin for Android TV, Jellyfin for Roku 3.2.4 and Swiftfin of
August 2026. The apps themselves do not run in this test.
"""

import unittest
import urllib.parse
import uuid

from ffmpeg_tools import output_of
from tv_apps.tv_site import EPISODES, FILMS, PROFILE, SECOND, TvSite


class AppsTest(TvSite):
    def sign_in(self, *open_paths):
        for path in open_paths:
            self.home.stranger().call(path)
        self.app = self.home.app(person=uuid.uuid4().hex)
        self.ids = {name.split()[-1]: each for name, each in self.app.ids().items()}
        self.ids.update(season=self.get("Items/{Pilot}")["SeasonId"],
                        actor=self.get("Items/{Ferry}")["People"][0]["Id"],
                        user=self.get("Users/Me")["Id"])

    def get(self, url, method="GET", body=None):
        path, _, query = url.format(**self.ids).partition("?")
        return self.app.call(path, method, body, **urllib.parse.parse_qs(query, True))

    def screen(self, rows, common=""):
        """A list must come in that order, a set in any, and a number is a count."""
        for url, expected in rows.items():
            with self.subTest(url):
                answer = self.get(url + ("&" if "?" in url else "?") + common)
                names = [each["Name"] for each in
                         (answer if isinstance(answer, list) else answer["Items"])]
                self.assertEqual(len(names) if isinstance(expected, int) else type(expected)(names),
                                 expected)

    def status(self, url, method="GET"):
        return self.app.fetch("/" + url.format(**self.ids), method)[0]

    def watch_pilot(self, info, url, **report):
        (source,) = info["MediaSources"]
        url = source.get("TranscodingUrl", url.format(**self.ids, **source))
        played = ("-ss", "290", "-i", f"http://127.0.0.1:{self.home.lan}{url}")
        self.assertTrue(output_of(["ffmpeg", "-v", "error", *played, "-f", "rawvideo", "-"]))
        report.update(ItemId=self.ids["Pilot"], PlaySessionId=info["PlaySessionId"])
        for kind, seconds, begun in (("", 0, []), ("/Progress", 100, ["Pilot"]),
                                     ("/Stopped", 299, [])):
            self.get(f"Sessions/Playing{kind}", "POST",
                     {**report, "PositionTicks": seconds * SECOND})
            self.screen({"UserItems/Resume?parentId={Harbour}&limit=1": begun})
        self.screen({"Shows/NextUp?enableResumable=false": ["Fog"]})

    def test_android_tv(self):
        self.sign_in("System/Info/Public", "Branding/Configuration", "Users/Public")
        self.ids = {name: str(uuid.UUID(each)) for name, each in self.ids.items()}
        self.get("Sessions/Capabilities?playableMediaTypes=Video&playableMediaTypes=Audio", "POST")
        for name in ("usersettings", "livetv", self.get("Items/{Series}")["DisplayPreferencesId"]):
            url = f"DisplayPreferences/{name}?client=jellyfin-androidtv"
            self.get(url, "POST", self.get(url))
        self.assertEqual(self.status("socket"), 404)
        self.screen({
            "UserViews": ["Films", "Series", "Music"],
            "UserItems/Resume?mediaTypes=Video&excludeItemTypes=AudioBook": [],
            "Items/Latest?parentId={Series}&groupItems=true": ["Harbour"],
            "Items/Latest?includeItemTypes=Episode&isPlayed=false": set(EPISODES),
            "Shows/NextUp?seriesId={Harbour}": ["Pilot"],
            "Shows/{Harbour}/Seasons": 2, "Shows/Upcoming?parentId={Harbour}": [],
            "Items/{Harbour}/Similar": [], "Items/{season}/SpecialFeatures": [],
            "Items?parentId={season}": ["Pilot", "Fog"], "Items/{Ferry}/Intros": [],
            "Items?parentId={season}&includeItemTypes=Episode&startIndex=1": ["Fog"],
            "Shows/{Harbour}/Episodes?adjacentTo={Pilot}": ["Pilot", "Fog"],
            "Shows/{Harbour}/Episodes?startItemId={Pilot}&isMissing=false": EPISODES,
            "Shows/{Harbour}/Episodes?sortBy=Random": set(EPISODES),
        }, "fields=Chapters&fields=MediaSources&fields=MediaStreams&fields=Trickplay&limit=50")
        self.screen({
            "Items?parentId={Series}&includeItemTypes=Series&nameStartsWith=H": ["Harbour"],
            "Items?includeItemTypes=Movie&includeItemTypes=Series&sortBy=Random&limit=3": 3,
            "Items?personIds={actor}&includeItemTypes=Movie&sortBy=PremiereDate": ["The Ferry"],
            "Items?personIds={actor}&includeItemTypes=Series": [],
            "Items?searchTerm=fog&includeItemTypes=Episode": ["Fog"],
            "Items?searchTerm=fog&mediaTypes=Video&excludeItemTypes=Movie,Episode": [],
            "Artists/AlbumArtists?nameStartsWith=A": ["Ann"], "Artists?nameStartsWith=B": [],
            "Items?albumIds={Shore}&mediaTypes=Audio&filters=IsNotFolder&sortBy=Album"
            "&sortBy=ParentIndexNumber&sortBy=IndexNumber&sortBy=SortName": ["Tide", "Anchor"],
        }, "recursive=true")
        for name in ("Harbour", "season"):  # It offers to play only a folder that has children.
            self.assertEqual(self.get(f"Items/{self.ids[name]}")["ChildCount"], 2)
        source = self.get("Items/{Pilot}")["MediaSources"][0]["Id"]
        self.get("MediaSegments/{Pilot}?includeSegmentTypes=Intro&includeSegmentTypes=Outro")
        for is_first_try in (True, False):
            info = self.get("Items/{Pilot}/PlaybackInfo", "POST", {
                "MediaSourceId": source, "DeviceProfile": PROFILE, "AudioStreamIndex": None,
                "EnableDirectPlay": is_first_try, "EnableDirectStream": True})
            self.watch_pilot(info, "/Videos/{Pilot}/stream?container={Container}&static=true"
                             "&mediaSourceId={Id}&tag={ETag}", MediaSourceId=source, Failed=False)
        self.get("Videos/ActiveEncodings?deviceId=a&playSessionId=b", "DELETE")

    def test_roku(self):
        self.sign_in("system/info/public", "Users/Public")
        for url in ("Users/{user}", "DisplayPreferences/usersettings?client=emby", "sessions",
                    "system/configuration/encoding", "items/filters?parentid={Series}",
                    "items/{Pilot}/images", "Items/{actor}", "MediaSegments/{Pilot}"):
            self.get(url)
        self.get("Sessions/Capabilities/Full", "POST", {"DeviceProfile": PROFILE})
        self.get("userfavoriteitems/{Ann}", "POST")
        self.ids["genre"] = self.get("Genres?parentid=&genreids={Films}")["Items"][0]["Id"]
        self.screen({"artists?includeitemtypes=MusicAlbum,Audio": ["Ann"], "persons": [],
                     "items/?includeitemtypes=movie": [], "items/?includeitemtypes=tvchannel": []},
                    "filters=IsFavorite&isfavorite=true&recursive=true&sortby=SortName&limit=26")
        self.screen({
            "Items?parentid={Films}&includeitemtypes=movie&sortby=SortName&namestartswith=": FILMS,
            "Items?parentid={Films}&namelessthan=A": [],
            "Items?parentid={Films}&namelessthan=&namestartswithorgreater=z": ["Zoo"],
            "Items?parentid={Series}&includeitemtypes=episode&sortby=SeriesSortName,SortName":
                EPISODES,
            "items/?includeitemtypes=movie&genreids={genre}&sortby=Random&limit=7": ["The Ferry"],
            "items/?includeitemtypes=movie&personids={actor}&sortby=Random": ["The Ferry"],
            "items/?includeItemTypes=Playlist&nameStartsWith=|My List|": [],
            "items/?searchTerm=zoo&IncludeItemTypes=LiveTvChannel,Movie,Series,Audio": ["Zoo"],
            "items/?parentid={season}&filters=IsUnplayed&sortby=SortName&limit=1": ["Pilot"],
            "shows/nextup?seriesid={Harbour}&sortby=DatePlayed&enableresumable=true": ["Pilot"],
        }, "recursive=true&fields=Overview, RecursiveItemCount&studioids=&genreids=")
        self.screen({
            "userviews": 3, "items/latest?parentid={Films}": set(FILMS),
            "livetv/programs/recommended?isairing=true": [], "shows/{Harbour}/seasons": 2,
            "shows/{Harbour}/episodes?seasonId={season}&fields=MediaStreams": ["Pilot", "Fog"],
            "Shows/{Harbour}/Episodes?StartItemId={Pilot}&Limit=2": ["Pilot", "Fog"],
            "videos/{Pilot}/additionalparts": [], "items/{Pilot}/localtrailers": [],
            "items/{Pilot}/intros": [], "items/{Pilot}/similar": [],
            "items/{Pilot}/specialfeatures": [], "items/{Harbour}/specialfeatures": [],
        }, "userid={user}")
        # It reads these members without a check, and stops if one is missing.
        for name, members in (("Harbour", "Studios People UserData ImageTags"),
                              ("season", "Genres UserData"), ("actor", "BackdropImageTags"),
                              ("Pilot", "People MediaStreams MediaSources UserData")):
            self.assertLessEqual(set(members.split()), set(self.get(f"Items/{self.ids[name]}")))
        self.assertEqual(self.status("items/{Harbour}/images/logo/0", "HEAD"), 404)
        self.assertEqual(self.status("items/{season}/images/primary/0?maxHeight=320"), 200)
        info = self.get("Items/{Pilot}/PlaybackInfo?mediasourceid={Pilot}&audiostreamindex=1"
                        "&MaxStreamingBitrate=140000000", "POST", {"DeviceProfile": PROFILE})
        self.watch_pilot(info, "/Videos/{Pilot}/stream?Static=true&mediasourceid={Pilot}")

    def test_swiftfin(self):
        self.sign_in("System/Info/Public", "QuickConnect/Enabled", "Users/Public",
                     "Branding/Configuration")
        for path in ("Items/Filters2", "Items/Filters"):
            self.get(path + "?parentId={Series}&includeItemTypes=Series")
        self.screen({
            "Items?sortBy=DateCreated&sortOrder=Descending": {*FILMS, "Harbour"},
            "Items?parentId={Films}&sortBy=Random&limit=2": 2,
            "Items?filters=IsFavorite&sortBy=Random&limit=3": [],
            "Items?parentId={Series}&sortBy=SortName&nameStartsWith=H": ["Harbour"],
            "Items?personIds={actor}&sortBy=Random&limit=1": ["The Ferry"],
        }, "recursive=true&includeItemTypes=BoxSet&includeItemTypes=Movie&includeItemTypes=Series")
        self.screen({
            "UserViews": 3, "UserItems/Resume?mediaTypes=Video": [], "Genres": ["Drama"],
            "Shows/NextUp?nextUpDateCutoff=2020-01-01T00:00:00Z&enableRewatching=false": [],
            "LiveTv/Programs/Recommended?isAiring=true": [], "Persons?searchTerm=fog": [],
            "Items/Latest?parentId={Series}": ["Harbour"], "Shows/{Harbour}/Seasons": 2,
            "Shows/NextUp?seriesId={Harbour}": ["Pilot"], "Items/{Harbour}/LocalTrailers": [],
            "Items?parentId={Harbour}&includeItemTypes=Episode&recursive=true&limit=1": ["Pilot"],
            "Shows/{season}/Episodes?seasonId={season}&isMissing=false": ["Pilot", "Fog"],
            "Shows/{Harbour}/Episodes?adjacentTo={Fog}&limit=3": ["Pilot", "Fog", "Ice"],
        }, "fields=MediaSources&fields=ParentId&enableUserData=true&userId={user}")
        self.assertEqual(self.status(f"Playback/BitrateTest?ApiKey={self.app.token}"), 200)
        info = self.get("Items/{Pilot}/PlaybackInfo", "POST", {
            "MediaSourceId": self.ids["Pilot"], "DeviceProfile": PROFILE,
            "MaxStreamingBitrate": 360_000_000})
        self.watch_pilot(info, "/Videos/{Pilot}/stream?static=true&tag={ETag}&mediaSourceId={Id}",
                         MediaSourceId=self.ids["Pilot"])

    def test_swiftfin_finds_the_tracks_of_a_film_that_has_a_subtitle_file(self):
        self.sign_in()
        profile = {**PROFILE, "SubtitleProfiles": [{"Format": "subrip", "Method": "Embed"}]}
        info = self.get("Items/{Ferry}/PlaybackInfo", "POST", {"DeviceProfile": profile})
        self.assertEqual([each["Codec"] for each in info["MediaSources"][0]["MediaStreams"]],
                         ["subrip", "h264", "ac3", "ac3"])

    def test_pictures_that_apps_ask_for_blindly_are_no_wrong_guesses(self):
        self.sign_in()
        self.ids["genre"] = self.get("Genres")["Items"][0]["Id"]
        for name in ("actor", "genre"):
            url = f"Items/{self.ids[name]}/Images/Primary"
            self.assertEqual({self.status(url) for _ in range(30)}, {404}, name)


if __name__ == "__main__":
    unittest.main()
