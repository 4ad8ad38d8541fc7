"""What a Jellyfin app shows as done is done, and what the home cannot do fails."""

import json
import unittest
import uuid
from typing import Any

from cluster import wait_for
from ffmpeg_tools import make, probe
from tv_apps.tv_site import FERRY, H264, PROFILE, SECOND, TvApp, TvSite

# The streams of "The Ferry".
TEXT, ENGLISH, GERMAN = 0, 2, 3


def subtitles_in(*formats: str) -> dict[str, Any]:
    return {**PROFILE, "SubtitleProfiles": [{"Format": each, "Method": "External"}
                                            for each in formats]}


class DataTest(TvSite):
    def setUp(self) -> None:
        self.become(self.home.app(person=uuid.uuid4().hex))

    def become(self, app: TvApp) -> None:
        self.app, self.ids = app, app.ids()
        self.ferry = self.ids["The Ferry"]

    def source(self, profile: dict[str, Any] = PROFILE) -> Any:
        return self.app.source(self.ferry, profile)

    def tracks_after(self, *reports: tuple[int, int], film: str = "") -> tuple[int, int]:
        session = {"ItemId": film or self.ferry, "PlaySessionId": uuid.uuid4().hex}
        for sound, subtitle in reports:
            self.app.call("Sessions/Playing/Progress", "POST",
                          {**session, "AudioStreamIndex": sound, "SubtitleStreamIndex": subtitle})
        self.app.call("Sessions/Playing/Stopped", "POST", {**session, "SubtitleStreamIndex": -1})
        source = self.source()
        return source["DefaultAudioStreamIndex"], source["DefaultSubtitleStreamIndex"]

    def test_a_roku_is_told_the_language_of_the_web_app(self) -> None:
        self.become(self.home.app())
        self.addCleanup(self.home.call, "PUT", "languages", {})
        self.assertTrue(self.app.call("Users/Me")["Configuration"]["PlayDefaultAudioTrack"])
        self.home.call("PUT", "languages", {"sound": "de"})
        told = self.app.call("Users/Me")["Configuration"]
        self.assertEqual((told["PlayDefaultAudioTrack"], told["AudioLanguagePreference"]),
                         (False, self.source()["MediaStreams"][GERMAN]["Language"]))

    def test_chosen_tracks_are_remembered(self) -> None:
        self.assertEqual(self.tracks_after((GERMAN, TEXT)), (GERMAN, TEXT))
        self.assertEqual(self.tracks_after((GERMAN, TEXT), (ENGLISH, -1)), (ENGLISH, -1))

    def test_tracks_that_nobody_chose_are_not(self) -> None:
        self.tracks_after((GERMAN, TEXT))
        self.assertEqual(self.tracks_after((ENGLISH, -1), (ENGLISH, -1)), (GERMAN, TEXT))
        self.assertEqual(self.tracks_after((2, -1), film=self.ids["Old Mill"]), (GERMAN, TEXT))

    def test_a_setting_is_followed_or_refused(self) -> None:
        user = self.app.call("Users/Me")
        offered = [each["ThreeLetterISOLanguageName"]
                   for each in self.app.call("Localization/Cultures")]
        self.assertIn("ger", offered)
        wish = {"AudioLanguagePreference": "ger", "EnableNextEpisodeAutoPlay": False}
        self.app.call(f"Users/{user['Id']}/Configuration", "POST", user["Configuration"] | wish)
        saved = self.app.call("Users/Me")["Configuration"]
        self.assertEqual((saved | wish, self.tracks_after()), (saved, (GERMAN, -1)))
        for other in ({"HidePlayedInLatest": True}, {"SubtitleMode": "Smart"}):
            self.app.call("Users/Configuration", "POST",
                          saved | other | {"AudioLanguagePreference": "eng"}, 400)
        self.assertEqual(self.app.call("Users/Me")["Configuration"], saved)

    def test_a_subtitles_codec_names_what_its_url_gives(self) -> None:
        for formats, codec, start in ((["vtt", "srt", "subrip"], "subrip", b"1\n"),
                                      (["vtt", "srt"], "webvtt", b"WEBVTT"),
                                      (["srt", "ass"], "subrip", b"1"), ([], "subrip", b"1")):
            track = self.source(subtitles_in(*formats))["MediaStreams"][TEXT]
            self.assertEqual((track["Codec"], self.app.fetch(track["DeliveryUrl"])[2][:len(start)]),
                             (codec, start))

    def test_the_library_has_no_songs_outside_its_albums(self) -> None:
        (music,) = (each["Id"] for each in self.app.call("UserViews")["Items"]
                    if each["CollectionType"] == "music")
        self.assertEqual([len(self.app.names(parentId=music, includeItemTypes="Audio", **depth))
                          for depth in ({"recursive": False}, {"recursive": True}, {})], [0, 2, 2])

    def test_a_replaced_backdrop_or_poster_has_another_tag(self) -> None:
        self.addCleanup(self.home.rescan)
        pictures = [self.home.media / name for name in
                    (f"{FERRY}-fanart.jpg", "Kids/Harbour/fanart.jpg", "Kids/Harbour/poster.jpg")]
        tags = []
        for colour in ("red:s=64x36", "blue:s=128x72"):
            for path in pictures:
                path.unlink(missing_ok=True)
                self.addCleanup(make(path, [f"color={colour}"], "-frames 1").unlink,
                                missing_ok=True)
            self.home.rescan()
            film, fog = (self.app.call(f"Items/{each}") for each in (self.ferry, self.ids["Fog"]))
            tags += [*film["BackdropImageTags"], *fog["ParentBackdropImageTags"],
                     fog["SeriesPrimaryImageTag"]]
        self.assertEqual(len(set(tags)), 6, tags)

    def test_an_episode_has_the_day_on_which_it_was_aired(self) -> None:
        self.addCleanup(self.home.rescan)
        for name, day in (("01 Pilot", "2011-04-17"), ("02 Fog", "2011-02-31")):
            nfo = self.home.media / f"Kids/Harbour/Season 1/Harbour S01E{name}.nfo"
            nfo.write_text(f"<episodedetails><aired>{day}</aired></episodedetails>")
            self.addCleanup(nfo.unlink)
        self.home.rescan()
        self.assertEqual([self.app.call(f"Items/{self.ids[title]}").get("PremiereDate")
                          for title in ("Pilot", "Fog")], ["2011-04-17T00:00:00.0000000Z", None])

    def test_the_older_routes_report_a_place(self) -> None:
        for path, method, seconds in ((f"PlayingItems/{self.ferry}/Progress", "POST", 30),
                                      (f"Users/{'0' * 32}/PlayingItems/{self.ferry}",
                                       "DELETE", 40)):
            self.app.call(f"PlayingItems/{self.ferry}", "POST")
            self.app.call(path, method, positionTicks=seconds * SECOND)
            self.assertEqual(self.app.call(f"UserItems/{self.ferry}/UserData")
                             ["PlaybackPositionTicks"], seconds * SECOND)

    def test_samsungs_app_gets_subtitles_as_json(self) -> None:
        url = self.source(subtitles_in("vtt"))["MediaStreams"][TEXT]["DeliveryUrl"]
        (event,) = json.loads(self.app.fetch(url.replace(".vtt", ".js"))[2])["TrackEvents"]
        self.assertEqual((event["Text"], event["StartPositionTicks"], event["EndPositionTicks"]),
                         ("Land", 41 * SECOND, 59 * SECOND))

    def test_the_begun_cut_comes_first(self) -> None:
        self.addCleanup(self.home.rescan)
        for cut, seconds in (("Theatrical", 300), ("Extended", 400)):
            path = self.home.media / f"Gorge (2000)/Gorge (2000) {{edition-{cut}}}.mp4"
            self.addCleanup(make(path, [f"color=s=64x36:r=1:d={seconds}"], H264).unlink)
        self.home.rescan()
        film = f"Items/{self.app.ids()['Gorge']}"
        for cut in self.app.call(film)["MediaSources"][::-1]:
            self.app.call("Sessions/Playing/Stopped", "POST",
                          {"ItemId": cut["Id"], "PositionTicks": cut["RunTimeTicks"] // 2})
            page, (row,) = self.app.call(film), self.app.call("UserItems/Resume")["Items"]
            self.assertEqual(
                (page["MediaSources"][0]["Id"], row["Id"], page["UserData"]["PlayedPercentage"]),
                (cut["Id"], cut["Id"], 50))

    def test_a_library_shows_a_picture_that_its_person_may_see(self) -> None:
        make(self.home.media / "Only/Blue (1999)-poster.jpg", ["color=s=300x100"], "-frames 1")
        make(self.home.media / "Only/Blue (1999).mp4", ["color=s=64x36:d=9"], H264)
        self.home.rescan()
        make(self.home.media / "Private/Newest (2020).mp4", ["color=s=64x64:d=9"], H264)
        self.home.rescan()
        self.home.call("POST", "persons",
                       {"name": "Bo", "folders": [self.home.item("Blue")["parent"]]})
        child = self.home.app(person="Bo")
        picture = probe(child.fetch(f"/Items/{child.ids()['Films']}/Images/Primary")[2])["video"]
        self.assertEqual((picture["width"], picture["height"]), (300, 100))

    def test_offline_viewing_arrives(self) -> None:
        path = f"UserItems/{self.ferry}/UserData"
        for played, favourite, seconds in ((False, True, 20), (True, True, 0), (True, False, 9),
                                           (False, False, 0)):
            marks = {"Played": played, "IsFavorite": favourite,
                     "PlaybackPositionTicks": seconds * SECOND}
            self.app.call(path, "POST", marks)
            saved = self.app.call(path)
            self.assertEqual(saved | marks, saved)
        for marks in ({"Rating": 7}, {"PlayCount": 5}, {"PlaybackPositionTicks": -1}):
            self.app.call(path, "POST", {**marks, "IsFavorite": True}, 400)
        self.assertFalse(self.app.call(path)["IsFavorite"])

    def test_an_older_offline_place_gives_way(self) -> None:
        path = f"UserItems/{self.ferry}/UserData"
        self.app.call(path, "POST", {"PlaybackPositionTicks": 30 * SECOND})
        marks = self.app.call(path, "POST", {"PlaybackPositionTicks": 9 * SECOND,
                                             "LastPlayedDate": "2020-01-01T00:00:00.000Z"})
        self.assertEqual(marks["PlaybackPositionTicks"], 30 * SECOND)

    def entries(self, playlist: str) -> list[str]:
        return [each["title"] for each in self.home.page.items(f"parent={playlist}")]

    def test_an_app_edits_a_list_that_our_app_shows(self) -> None:
        self.become(self.home.app())
        made = self.app.call("playlists", "POST", {  # As a Roku sends it.
            "name": "|My List|", "ids": [self.ferry], "ispublic": False,
            "users": [{"userid": self.app.call("Users/Me")["Id"], "canedit": True}]})["Id"]
        own, items = self.home.item("|My List|", "playlists")["id"], f"Playlists/{made}/Items"
        self.app.call(items, "POST", ids=f"{self.ids['Zoo']},{self.ids['Fog']}")
        self.app.call(items, "POST", ids=self.ids["Ice"], position=1)
        self.assertEqual(self.entries(own), ["The Ferry", "Ice", "Zoo", "Fog"])
        entry = self.app.call(items)["Items"][0]["PlaylistItemId"]
        self.app.call(f"{items}/{entry}/Move/2", "POST")
        self.app.call(items, "DELETE", entryIds=self.ids["Ice"])
        self.assertEqual(self.entries(own), ["Zoo", "The Ferry", "Fog"])
        self.app.call(f"Playlists/{made}", "POST",
                      {"Name": "Later", "IsPublic": True, "Ids": [entry]})
        self.assertEqual(self.app.call(f"Playlists/{made}"),
                         {"OpenAccess": True, "Shares": [], "ItemIds": [entry]})
        self.assertEqual(self.home.item("Later", "playlists")["id"], own)
        self.home.up()
        self.assertTrue(self.app.call(f"Items/{made}")["CanDelete"])
        self.app.call(f"Items/{made}", "DELETE", status=204)
        self.app.call(f"Items/{made}", status=404)

    def test_an_edit_keeps_the_photos_that_an_app_is_not_shown(self) -> None:
        make(self.home.media / "Beach.jpg", ["color=s=640x480"], "-frames 1")
        self.home.rescan()
        entries = [self.home.item("Beach", "photos")["id"], self.home.item("Zoo")["id"]]
        own = self.home.call("POST", "playlists", {"name": "Both", "items": entries})["id"]
        self.become(self.home.app())
        self.app.call(f"Playlists/{self.ids['Both']}/Items", "DELETE", entryIds=self.ids["Zoo"])
        self.assertEqual(self.entries(own), ["Beach"])

    def test_an_app_deletes_only_what_it_has_created(self) -> None:
        self.become(self.home.app())
        self.app.call("Playlists", "POST", {"Name": "Of another TV"})
        self.become(self.home.app())
        for name in ("Of another TV", "Zoo"):
            self.app.call(f"Items/{self.ids[name]}", "DELETE", status=403)
        self.assertEqual(self.app.ids(), self.ids)

    def test_a_playlist_with_a_live_link_is_left_alone(self) -> None:
        own = self.home.call("POST", "playlists", {"name": "Given", "items": [
            self.home.item("Tide", "tracks")["id"]]})["id"]
        link = self.home.call("POST", "links", {"item": own})
        self.become(self.home.app())
        path, tide = f"Playlists/{self.ids['Given']}", self.ids["Tide"]
        self.assertFalse(self.app.call(f"{path}/Users/me")["CanEdit"])
        self.app.call(f"{path}/Items", "POST", status=403, ids=self.ferry)
        self.app.call(f"{path}/Items", "DELETE", status=403, entryIds=tide)
        self.app.call(f"{path}/Items/{tide}/Move/0", "POST", status=403)
        for body in ({"Name": "Mine"}, {"Ids": [self.ferry]}):
            self.app.call(path, "POST", body, 403)
        self.assertEqual(self.entries(own), ["Tide"])
        self.home.call("DELETE", f"links/{link['id']}")
        self.assertTrue(self.app.call(f"{path}/Users/me")["CanEdit"])
        self.app.call(f"{path}/Items", "POST", ids=self.ferry)

    def test_so_is_one_that_the_rules_of_a_linked_playlist_name(self) -> None:
        def smart(name: str, *named: str) -> str:
            rules = {"any": [{"inPlaylist": {"name": each}} for each in named]}
            return str(self.home.call("POST", "playlists", {"name": name, "rules": rules})["id"])

        for name in ("Source", "Free"):
            self.home.call("POST", "playlists", {"name": name, "items": []})
        smart("Middle", "Source", "Not yet")
        self.home.call("POST", "links", {"item": smart("Top", "Middle")})
        self.become(self.home.app())
        song = self.ids["Tide"]
        self.app.call(f"Playlists/{self.ids['Source']}/Items", "POST", status=403, ids=song)
        self.app.call("Playlists", "POST", {"Name": "not yet", "Ids": [song]}, 403)
        self.app.call(f"Playlists/{self.ids['Free']}", "POST", {"Name": "Not yet"}, 403)
        self.app.call(f"Playlists/{self.ids['Free']}/Items", "POST", status=204, ids=song)

    def test_each_app_keeps_a_bounded_copy_of_its_display_settings(self) -> None:
        path, query = "DisplayPreferences/movies", {"client": "jellyfin-androidtv"}
        usual = self.app.call(path, **query)
        wish = usual | {"SortBy": "DateCreated", "CustomPrefs": {"PosterSize": "LARGE"}}
        self.app.call(path, "POST", wish, 204, **query)
        self.app.call(path, "POST", usual | {"CustomPrefs": {"a": "x" * 140_000}}, 429, **query)
        self.home.up()
        self.assertEqual(self.app.call(path, **query), wish)
        other = self.home.app()
        self.assertEqual(other.call(path, **query), usual)
        file = self.home.data / f"tv_apps/{self.app.grant['id']}.json"
        other.call(path, "POST", wish)
        self.assertEqual(self.app.call(path, **query), wish)
        self.assertTrue(file.exists())
        self.home.call("DELETE", f"app-passwords/{self.app.grant['id']}")
        self.home.app().call(path, "POST", wish)
        wait_for("the removal", lambda: not file.exists())

    def test_a_newer_file_of_settings_is_not_overwritten(self) -> None:
        file = self.home.data / f"tv_apps/{self.app.grant['id']}.json"
        file.parent.mkdir(exist_ok=True)
        file.write_text('{"version":2}')
        self.home.up()
        answer = self.app.fetch(f"/DisplayPreferences/a?ApiKey={self.app.token}", "POST", {})
        self.assertEqual((json.loads(answer[2])["code"], file.read_text()),
                         ("format_newer", '{"version":2}'))

    def test_only_a_local_page_may_call_and_only_this_api(self) -> None:
        for app in (self.app, self.home.app(in_lan=True)):
            film = f"/Videos/{app.ids()['The Ferry']}/stream"
            for url, method, status in (("/Users/Me", "OPTIONS", 204), ("/Users/Me", "GET", 401),
                                        (f"/Users/Me?ApiKey={app.token}", "GET", 200),
                                        (film, "GET", 200)):
                got, head, body = app.fetch(url, method, Origin="file://")
                self.assertEqual((got, head["access-control-allow-origin"]), (status, "file://"))
                self.assertNotIn("access-control-allow-credentials", head)
                for origin in ("null", "*", "file://a", "https://other.test"):
                    got, head, _ = app.fetch(url, method, Origin=origin)
                    self.assertEqual((got, head.get("access-control-allow-origin")), (403, None))
            self.assertTrue(body == (self.home.media / f"{FERRY}.mkv").read_bytes())
            for url in ("/", "/api/v1/session", "/api/v1/homes", "/tv", "/login", "/s/a"):
                for method in ("GET", "OPTIONS"):
                    self.assertEqual(app.fetch(url, method, Origin="file://")[0], 403, url)

    def test_the_stated_version_is_a_setting(self) -> None:
        for wrong in ("13", "13.0.x", "13..0"):
            said = self.home.attempt("home", "--standalone", "--jellyfin-version", wrong).stderr
            self.assertIn("give three numbers", said)
        self.addCleanup(self.home.up)
        self.home.up("--jellyfin-version", "13.1.0")
        self.assertEqual(self.app.call("System/Info/Public")["Version"], "13.1.0")


if __name__ == "__main__":
    unittest.main()
