"""What a Jellyfin app lists, plays and records."""

import json
import unittest
import uuid

from ffmpeg_tools import make, output_of, pitch_of, probe, samples_of, tone
from library.films.picture_subtitles import write_pgs
from tv_apps.tv_site import EPISODES, FERRY, FILMS, PROFILE, SECOND, TvSite


def condition(text):
    return dict(zip(("Property", "Condition", "Value"), text.split(" ", 2), strict=True))


def limited(text, applies_if=None, **decoder):
    return {**PROFILE, "CodecProfiles": [{
        "Type": "Video", "Codec": "h264", "Conditions": [condition(text)],
        "ApplyConditions": applies_if and [condition(applies_if)], **decoder}]}


class JellyfinTest(TvSite):
    def setUp(self):
        self.app = self.home.app(in_lan=True, person=uuid.uuid4().hex)
        self.ids = self.app.ids()

    def source(self, name, profile=PROFILE, **options):
        return self.app.source(self.ids[name], profile, **options)

    def played(self, url):
        return output_of(["ffmpeg", "-v", "error", "-i", f"http://127.0.0.1:{self.app.port}{url}",
                          "-t", "2", "-c", "copy", "-f", "mpegts", "-"])

    def report(self, name, kind, seconds, session="a", **more):
        """Returns the place in seconds and the number of plays afterwards."""
        self.app.call(f"Sessions/Playing{kind}", "POST", {
            "ItemId": self.ids[name], "PlaySessionId": session,
            "PositionTicks": seconds and seconds * SECOND, **more}, 204)
        marks = self.app.call(f"UserItems/{self.ids[name]}/UserData")
        return marks["PlaybackPositionTicks"] / SECOND, marks["PlayCount"]

    def test_what_apps_ask_on_their_way_to_an_episode_has_the_sdks_types(self):
        for path in """System/Info/Public System/Ping Branding/Configuration Users/Public
                QuickConnect/Enabled Users/Me Users/~ System/Info System/Endpoint Sessions
                system/configuration/encoding DisplayPreferences/usersettings Items/Latest
                Localization/Cultures LiveTv/Programs/Recommended LiveTv/Recordings Items/Filters
                Items/Filters2 Years Persons Studios Shows/Upcoming Items/Suggestions Items/~/Intros
                Items/~/Similar Items/~/LocalTrailers Items/~/SpecialFeatures Items/~/Images
                Videos/~/AdditionalParts Items/~/PlaybackInfo Movies/Recommendations
                Items/~/ThemeMedia Items/~/Collections""".split():
            self.app.call(path.replace("~", self.ids["Pilot"]))
        for path in ("Sessions/Capabilities", "Sessions/Capabilities/Full", "DisplayPreferences/a"):
            self.app.call(path, "POST", {}, 204)
        self.app.call("Videos/ActiveEncodings", "DELETE", status=204)
        for name, item in self.ids.items():
            self.assertEqual(self.app.call(f"Items/{uuid.UUID(item)}/")["Name"], name)
        timed = self.app.fetch(f"/Playback/BitrateTest?size=5000000&ApiKey={self.app.token}")
        self.assertEqual(len(timed[2]), 5_000_000)

    def test_older_routes_give_the_same_answers(self):
        film = self.ids["Zoo"]
        for old, new in (("Views", "UserViews"), ("Items/Resume", "UserItems/Resume"),
                         ("items/Latest", "Items/Latest"), (f"Items/{film}", f"Items/{film}")):
            text = self.app.fetch(f"/Users/anybody/{old}?api_key={self.app.token}")[2]
            self.assertEqual(json.loads(text), self.app.call(new))

    def test_films_are_filtered_sorted_and_paged(self):
        ferry, mill, zoo = FILMS
        self.app.call(f"UserPlayedItems/{self.ids[mill]}", "POST")
        for name in (zoo, "Fog"):
            self.app.call(f"UserFavoriteItems/{self.ids[name]}", "POST")
        actor = self.app.call(f"Items/{self.ids[ferry]}")["People"][0]["Id"]
        drama = self.app.call("Genres", parentId=self.ids["Films"])["Items"][0]["Id"]
        self.assertEqual(self.app.call(f"Items/{actor}")["Name"], "Ann Lee")
        for query, expected in (
                ({"SORTBY": "IsFolder, sortname", "genres": "", "unknown": 1}, FILMS),
                ({"sortBy": "SortName", "sortOrder": "Descending"}, [zoo, mill, ferry]),
                ({"sortBy": ["ProductionYear", "SortName"]}, [mill, ferry, zoo]),
                ({"sortBy": "CommunityRating,SortName", "startIndex": 1}, [zoo, ferry]),
                ({"sortBy": "PlayCount", "sortOrder": "Descending", "limit": 1}, [mill]),
                ({"startIndex": 1, "limit": 1}, [mill]), ({"startIndex": 9}, []),
                ({"nameStartsWith": "f"}, [ferry]), ({"nameLessThan": "P"}, [ferry, mill]),
                ({"genres": "drama"}, [ferry]), ({"genres": "Drama|War"}, [ferry]),
                ({"genreIds": drama}, [ferry]), ({"personIds": actor}, [ferry]),
                ({"years": "1990,2010"}, [mill, zoo]), ({"officialRatings": "PG"}, [ferry]),
                ({"filters": "IsUnplayed"}, [ferry, zoo]), ({"isPlayed": True}, [mill]),
                ({"filters": "IsFavorite"}, [zoo]), ({"isFavorite": False}, [ferry, mill]),
                ({"searchTerm": "mill"}, [mill]), ({"includeItemTypes": "BoxSet"}, []),
                ({"excludeItemIds": self.ids[ferry]}, [mill, zoo]),
                ({"ids": [self.ids[zoo], "1" * 32, self.ids[mill]]}, [zoo, mill])):
            with self.subTest(query):
                self.assertEqual(self.app.names(parentId=self.ids["Films"], **query), expected)
        self.assertCountEqual(self.app.names(includeItemTypes="Movie", sortBy="Random"), FILMS)

    def test_every_film_can_be_the_random_pick(self):
        picks = {self.app.names(includeItemTypes="Movie", sortBy="Random", limit=1)[0]
                 for _ in range(100)}
        self.assertEqual(picks, set(FILMS))

    def test_a_letter_follows_marks_and_new_files(self):
        query = {"includeItemTypes": "Movie", "nameStartsWith": "O", "isPlayed": False}
        self.assertEqual(self.app.names(**query), ["Old Mill"])
        self.addCleanup(self.home.rescan)
        self.addCleanup(make(self.home.media / "Öl (2003).mp4", ["color=s=64x36:d=9"], "").unlink)
        self.home.rescan()
        self.assertEqual(self.app.names(**query), ["Öl", "Old Mill"])
        self.app.call(f"UserPlayedItems/{self.ids['Old Mill']}", "POST")
        self.assertEqual(self.app.names(**query), ["Öl"])

    def test_a_photo_album_is_no_playlist(self):
        make(self.home.media / "Beach.jpg", ["color=s=640x480"], "-frames 1")
        self.home.rescan()
        photo = self.home.item("Beach", "photos")["id"]
        self.home.call("POST", "playlists", {"name": "Summer", "items": [photo]})
        self.assertEqual(self.home.app().names(includeItemTypes="Playlist", nameStartsWith="S"), [])

    def test_the_menus_of_filters_have_the_librarys_values(self):
        self.assertEqual(self.app.call("Items/Filters", parentId=self.ids["Films"]), {
            "Genres": ["Drama"], "Tags": [], "OfficialRatings": ["PG"],
            "Years": [1990, 2001, 2010]})
        self.assertEqual(self.app.names("Years", includeItemTypes="Movie", recursive=True),
                         ["1990", "2001", "2010"])

    def test_the_rows_of_rokus_start_page_are_filled(self):
        self.report("Pilot", "/Stopped", 300)
        self.report("Old Mill", "/Stopped", 20)
        query = {"recursive": "true", "sortby": "DatePlayed", "sortorder": "Descending"}
        self.assertEqual(self.app.names("Shows/NextUp", limit=26, **query), ["Fog"])
        self.assertEqual(self.app.names("UserItems/Resume", filters="IsResumable", **query,
                                        mediatypes="video", excludeitemtypes="book"), ["Old Mill"])
        for library, expected in (("Films", FILMS), ("Series", ["Harbour"]), ("Music", ["Shore"])):
            latest = self.app.call("items/latest", parentid=self.ids[library], fields="Genres")
            self.assertCountEqual([each["Name"] for each in latest], expected)

    def test_several_types_are_merged_and_counted(self):
        query = {"includeItemTypes": "Movie,Series", "sortBy": "SortName", "startIndex": 1}
        self.assertEqual(self.app.names(limit=2, **query), ["Harbour", "Old Mill"])
        self.assertEqual(self.app.call("Items", limit=0, **query),
                         {"Items": [], "TotalRecordCount": 4, "StartIndex": 1})

    def test_a_series_has_seasons_episodes_and_a_next_one(self):
        series, names = self.ids["Harbour"], self.app.names
        episodes = f"Shows/{series}/Episodes"
        seasons = self.app.call(f"Shows/{series}/Seasons")["Items"]
        self.assertEqual([each["IndexNumber"] for each in seasons], [1, 2])
        self.assertEqual(names(episodes, isMissing=False), EPISODES)
        self.assertEqual(names(episodes, seasonId=seasons[1]["Id"]), EPISODES[2:])
        self.assertEqual(names(episodes, startItemId=self.ids["Fog"], limit=2), EPISODES[1:3])
        self.assertEqual(names(episodes, adjacentTo=self.ids["Ice"]), EPISODES[1:])
        self.assertEqual(names(episodes, adjacentTo=self.ids["Pilot"]), EPISODES[:2])
        self.assertEqual(names(parentId=series, recursive=True, filters="IsNotFolder",
                               sortBy="SortName"), EPISODES)
        self.assertEqual((names("Shows/NextUp"), names("Shows/NextUp", seriesId=series)),
                         ([], ["Pilot"]))
        self.assertTrue(self.app.call(f"UserPlayedItems/{seasons[0]['Id']}", "POST")["Played"])
        self.assertEqual(names("Shows/NextUp"), ["Ice"])
        marks = self.app.call(f"UserPlayedItems/{series}", "DELETE")
        self.assertEqual(marks["UnplayedItemCount"], 4)

    def test_music_has_artists_albums_genres_and_playlists(self):
        names, songs = self.app.names, ["Tide", "Anchor"]
        self.assertEqual(names("Artists/AlbumArtists", parentId=self.ids["Music"]), ["Ann"])
        self.assertEqual(names("Genres", parentId=self.ids["Music"]), ["Folk"])
        self.assertEqual(names(albumArtistIds=self.ids["Ann"], includeItemTypes="MusicAlbum"),
                         ["Shore"])
        self.assertEqual(names(artistIds=self.ids["Ann"], includeItemTypes="Audio"), songs)
        self.assertEqual(names(parentId=self.ids["Shore"], sortBy="SortName"), songs)
        self.assertCountEqual(names(f"Items/{self.ids['Ann']}/InstantMix"), songs)
        entries = [self.home.item(song, "tracks")["id"] for song in songs[::-1]]
        self.home.call("POST", "playlists", {"name": "Road", "items": entries})
        owner = self.home.app()
        self.assertEqual(owner.names(f"Playlists/{owner.ids()['Road']}/Items"), songs[::-1])
        self.assertEqual(names("UserViews"), ["Films", "Series", "Music"])

    def test_a_film_has_its_description_poster_and_extras_but_no_path(self):
        film = self.app.call(f"Items/{self.ids['The Ferry']}")
        self.assertEqual((film["Overview"], film["CommunityRating"], film["SpecialFeatureCount"]),
                         ('A "boat".', 7.5, 1))
        self.assertNotIn("Kids", json.dumps(film))
        poster = self.app.fetch(f"/Items/{film['Id']}/Images/Primary/0?maxWidth=400")[2]
        self.assertEqual(probe(poster)["video"]["height"], 640)

    def test_an_intro_can_be_skipped(self):
        self.assertTrue(self.source("Fog")["HasSegments"])
        (intro,) = self.app.call(f"MediaSegments/{self.ids['Fog']}")["Items"]
        self.assertEqual((intro["Type"], intro["EndTicks"]), ("Intro", 20 * SECOND))

    def test_the_original_is_served_with_ranges_and_as_a_download(self):
        film, content = self.ids["The Ferry"], (self.home.media / f"{FERRY}.mkv").read_bytes()
        part = self.app.fetch(f"/videos/{film}/stream.mkv?Static=true", Range="bytes=9-19")
        self.assertEqual((part[0], part[2]), (206, content[9:20]))
        _, head, body = self.app.fetch(f"/Items/{film}/Download")
        self.assertTrue(body == content and "Ferry" in head["content-disposition"])

    def test_a_picture_is_converted_only_if_the_app_cannot_take_it(self):
        only_mp4 = {**PROFILE, "DirectPlayProfiles": [{"Type": "Video", "Container": "mp4,hls"}]}
        first_sound_only = limited("IsSecondaryAudio Equals false", Type="VideoAudio", Codec="")
        for profile, options, copied in (
                (PROFILE, {}, "file"), ({}, {}, "file"), (None, {}, "file"),
                ({"directplayprofiles": [{"type": "video"}]}, {}, "file"),
                (PROFILE, {"AudioStreamIndex": 3, "SubtitleStreamIndex": 0}, "file"),
                (limited("VideoProfile EqualsAny main|High"), {}, "file"),
                (limited("VideoLevel LessThanEqual "), {}, "file"),
                (limited("RefFrames LessThanEqual 4"), {}, "file"),
                (limited("VideoRangeType NotEquals DOVI|HDR10"), {}, "file"),
                (limited("VideoLevel LessThanEqual 1", "VideoProfile Equals high 10"), {}, "file"),
                (limited("Width LessThanEqual 100", Codec="hevc"), {}, "file"),
                (only_mp4, {}, "picture"), (PROFILE, {"EnableDirectPlay": False}, "picture"),
                (limited("AudioSampleRate LessThanEqual 44100", Type="VideoAudio", Codec=""), {},
                 "picture"),
                (first_sound_only, {"AudioStreamIndex": 2}, "file"),
                (first_sound_only, {"AudioStreamIndex": 3}, "picture"),
                (limited("VideoLevel LessThanEqual 1", "VideoProfile Equals high"), {}, "none"),
                (limited("VideoProfile Equals none"), {}, "none"),
                (PROFILE, {"MaxStreamingBitrate": "100000"}, "none"),
                (PROFILE, {"EnableDirectPlay": False, "EnableDirectStream": False}, "none")):
            with self.subTest(profile=profile, options=options):
                source = self.source("The Ferry", profile, **options)
                self.assertIn(f"copy={copied}", source.get("TranscodingUrl", "copy=file"))
                self.assertEqual(source["SupportsDirectPlay"], copied == "file")

    def test_a_stream_has_the_chosen_sound_and_the_apps_size(self):
        source = self.source("The Ferry", limited("Width LessThanEqual 96"), AudioStreamIndex=3)
        film = self.played(source["TranscodingUrl"])
        self.assertEqual((probe(film)["video"]["width"], pitch_of(samples_of(film))), (96, 1000))
        self.assertEqual(source["MediaStreams"][source["DefaultAudioStreamIndex"]]["Language"],
                         "ger")

    def test_kodis_own_url_gives_h264(self):
        film = self.played(f"/Videos/{self.ids['Old Mill']}/master.m3u8?VideoBitrate=900000")
        self.assertEqual(probe(film)["video"]["codec_name"], "h264")

    def test_the_version_that_plays_as_it_is_comes_first_and_saves_the_encoder(self):
        narrow = limited("Width LessThanEqual 200")
        large, small = self.source("Zoo"), self.source("Zoo", narrow)
        self.assertEqual([each["MediaStreams"][0]["Width"] for each in (large, small)], [320, 160])
        # Either version may have the film's own id, which apps name even if nobody chose it.
        wide = limited("Width GreaterThanEqual 200")
        for named, profile, other in ((large, narrow, small), (small, wide, large)):
            url = self.source("Zoo", profile, MediaSourceId=named["Id"])["TranscodingUrl"]
            self.assertRegex(url, f"{other['Id']}.*copy=picture" if named["Id"] == self.ids["Zoo"]
                             else f"{named['Id']}.*copy=none")
            self.assertEqual(probe(self.played(url))["video"]["codec_name"], "h264")
        for each in (large, small):
            file = self.app.fetch(f"/Videos/{self.ids['Zoo']}/stream?mediaSourceId={each['Id']}")
            self.assertEqual(len(file[2]), each["Size"])

    def test_subtitles_come_in_both_formats(self):
        url = self.source("The Ferry")["MediaStreams"][0]["DeliveryUrl"]
        self.assertIn(b"00:00:41,000", self.app.fetch(url)[2])
        shifted = url.replace("/0/Stream.srt", f"/{40 * SECOND}/Stream.vtt")
        self.assertRegex(self.app.fetch(shifted)[2], rb"(?s)^WEBVTT.*00:01\.000")
        self.assertEqual(self.app.fetch(url.replace("/0/0/", "/1/0/"))[0], 404)
        roku = {**PROFILE, "SubtitleProfiles": [{"Format": "vtt", "Method": "External"}]}
        self.assertRegex(self.source("The Ferry", roku)["MediaStreams"][0]["DeliveryUrl"], "vtt$")

    def test_a_discs_subtitles_and_sound_cost_no_encoder_where_the_app_has_them(self):
        extra = self.home.media / f"{FERRY}-featurette.mkv"
        make(extra, ["color=s=1280x72:r=5:d=6", tone(500, 6)],
             f"-i {write_pgs(self.work / 'lines.sup', [(1, 2)], 640, 360)} -c:s copy -c:a ac3 "
             "-map 0 -map 1 -map 2 -c:v libx265 -preset ultrafast -x265-params log-level=none")
        self.addCleanup(self.home.rescan)
        self.addCleanup(extra.unlink)
        self.home.rescan()
        extras = self.app.call(f"Items/{self.ids['The Ferry']}/SpecialFeatures")
        self.ids["Disc"] = next(each["Id"] for each in extras if each["Container"] == "mkv")
        embeds = {"SubtitleProfiles": [{"Format": "pgssub", "Method": "Embed"}]}
        for profile, method in ((embeds, "Embed"), ({}, "Encode")):
            source = self.source("Disc", profile, SubtitleStreamIndex=2)
            self.assertEqual((source["MediaStreams"][2]["DeliveryMethod"],
                              source["SupportsDirectPlay"]), (method, method == "Embed"))
        apple = {"TranscodingProfiles": [{"Type": "Video", "Protocol": "hls", "Container": "mp4",
                                          "VideoCodec": "hevc,h264", "AudioCodec": "aac,ac3"}]}
        film = probe(self.played(self.source("Disc", apple)["TranscodingUrl"]))
        self.assertEqual([film[each]["codec_name"] for each in ("video", "audio")], ["hevc", "ac3"])

    def test_a_song_is_converted_only_if_the_app_cannot_take_it(self):
        song = f"/Audio/{self.ids['Anchor']}"
        for url, container in ((f"{song}/stream", "flac"),
                               (f"{song}/universal?container=mp3,flac|flac", "flac"),
                               (f"{song}/universal?container=mp3&container=m4a|aac", "mp3"),
                               (self.source("Anchor")["TranscodingUrl"], "mp3")):
            self.assertEqual(probe(self.app.fetch(url)[2])["container"], container, url)

    def test_the_app_and_hearths_own_share_their_place(self):
        self.app = self.home.app()
        self.ids = self.app.ids()
        self.report("The Ferry", "/Progress", 7, IsPaused=True)
        film = self.home.item("The Ferry", "resume")
        self.assertEqual(film["positionMs"], 7000)
        self.home.call("PUT", f"items/{film['id']}/position", {"positionMs": 33_000})
        (listed,) = self.app.call("UserItems/Resume", mediaTypes="Video")["Items"]
        self.assertEqual(listed["UserData"]["PlaybackPositionTicks"], 33 * SECOND)
        self.assertEqual(self.app.names("UserItems/Resume", mediaTypes="Audio"), [])

    def test_a_start_or_a_failure_does_not_erase_the_place(self):
        self.report("Fog", "/Stopped", 100)
        for kind, seconds in (("", 0), ("", None), ("/Progress", -0.2), ("/Progress", 1),
                              ("/Stopped", 0), ("/Stopped", None)):
            self.assertEqual(self.report("Fog", kind, seconds, "b"), (100, 0), (kind, seconds))
        self.assertEqual(self.report("Fog", "/Stopped", 1, Failed=True), (100, 0))

    def test_each_session_counts_one_play(self):
        self.assertEqual([self.report("Fog", *each) for each in (
            ("/Progress", 100), ("/Progress", 280), ("/Progress", 295), ("/Progress", 200),
            ("/Stopped", 300), ("/Stopped", 300, "b"))],
            [(100, 0), (0, 1), (0, 1), (200, 1), (0, 1), (0, 2)])

    def test_two_sessions_that_report_in_turn_count_one_play_each(self):
        for kind, seconds in (("/Progress", 280), ("/Progress", 290), ("/Stopped", 295)):
            for name in ("Fog", "Pilot"):
                self.assertEqual(self.report(name, kind, seconds, session=name), (0, 1))

    def test_malformed_parameters_and_profiles_get_400(self):
        for name, value in (("limit", -1), ("startIndex", "x"), ("isPlayed", "maybe"),
                            ("parentId", "12"), ("limit", "1e99")):
            refusal = self.app.call("Items", status=400, recursive=True, **{name: value})
            self.assertIn(name.lower(), refusal["detail"].lower())
        for profile in ("x", {"CodecProfiles": {}}, {"CodecProfiles": [{"Conditions": [1]}]},
                        {"DirectPlayProfiles": [{}] * 257}, {"MaxStreamingBitrate": "fast"}):
            self.app.call(f"Items/{self.ids['Zoo']}/PlaybackInfo", "POST",
                          {"DeviceProfile": profile}, 400)
        for body in ([], {}, {"ItemId": self.ids["Fog"], "PositionTicks": "soon"}):
            self.app.call("Sessions/Playing/Progress", "POST", body, 400)


if __name__ == "__main__":
    unittest.main()
