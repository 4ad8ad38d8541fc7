"""What Subsonic apps see of a tagged and untidy collection."""

import json
import unittest

from cluster import Cluster
from ffmpeg_tools import probe
from library.music import subsonic_music as music
from library.music.subsonic_site import SubsonicSite, names

MP3_TARGET = {"container": "mp3", "audioCodec": "mp3", "protocol": "http"}
FLAC_PLAYER = {"containers": ["FLAC"], "audioCodecs": ["flac"], "protocols": ["http"]}


def limitation(codec, name, comparison, value, required=True):
    return {"type": "AudioCodec", "name": codec, "limitations": [
        {"name": name, "comparison": comparison, "values": [str(value)], "required": required}]}


class SubsonicLibraryTest(SubsonicSite):
    @classmethod
    def fill(cls):
        cls.media = music.write_collection(cls.folder)
        return len(music.TITLES)

    @classmethod
    def make_cluster(cls):
        return Cluster(cls.media, regions="eu")

    def assert_fields(self, entry, **expected):
        self.assertEqual({field: entry.get(field) for field in expected}, expected)

    def album_list(self, kind, **parameters):
        return self.app.get("getAlbumList2", type=kind, size=500, **parameters)["album"]

    def test_every_song_is_on_a_listed_album_that_has_an_artist(self):
        albums = [self.app.get("getAlbum", id=album["id"])
                  for album in self.album_list("alphabeticalByName")]
        self.assertEqual(self.app.call("getScanStatus")["scanStatus"],
                         {"scanning": False, "count": len(music.TITLES)})
        self.assertEqual(sorted(title for album in albums for title in names(album["song"])),
                         music.TITLES)
        for album in albums:
            owned = self.app.call("getArtist", id=album["artistId"])["artist"]["album"]
            self.assertIn(album["id"], [each["id"] for each in owned])
            for song in album["song"]:
                self.assertEqual((song["albumId"], song["album"]), (album["id"], album["name"]))
                self.assertTrue(song["artist"] and song["artistId"] and album["artist"], song)
        self.assertCountEqual([album["year"] for album in albums if album["name"] == "Wren"],
                              [1994, 2001])

    def test_a_song_has_its_tags(self):
        song = self.app.get("getSong", id=self.songs["The Prelude"])
        erlen = [{"id": self.artists["Die Erlen"], "name": "Die Erlen"}]
        self.assert_fields(
            song, bpm=72, comment="first take", sortName="Prelude, The", isrc=["DEA120400001"],
            musicBrainzId=music.RECORDING_ID, moods=["calm", "dark"], groupings=["Suites"],
            explicitStatus="explicit", displayComposer="Clara Esche", artists=erlen,
            albumArtists=erlen, displayAlbumArtist="Die Erlen", type="music",
            works=[{"name": "Suite in G", "musicBrainzId": music.WORK_ID}],
            movements=[{"name": "Prelude", "number": 1, "count": 2}],
            replayGain={"trackGain": -7.5, "trackPeak": 0.5, "albumGain": 1.25, "albumPeak": 0.75})
        self.assertEqual(
            [(each["role"], each.get("subRole"),
              self.app.get("getArtist", id=each["artist"]["id"])["name"])
             for each in song["contributors"]],
            [("composer", None, "Clara Esche"), ("conductor", None, "Otto Ulme"),
             ("performer", "cello", "Ida Linde")])
        self.assertNotIn(b"<artist ", self.app.raw("getSong", id=song["id"], c="DSub")[2])
        self.assert_fields(self.app.get("getSong", id=self.songs["untagged"]), bpm=0, isrc=[],
                           replayGain={}, musicBrainzId="", contributors=[])

    def test_an_album_has_its_tags(self):
        album = self.app.get("getAlbum", id=self.albums["Suite"])
        self.assert_fields(
            album, musicBrainzId=music.ALBUM_ID, version="remaster", sortName="Suite 1",
            recordLabels=[{"name": "Alder"}], releaseTypes=["album", "live"],
            releaseDate={"year": 2004, "month": 5, "day": 6}, moods=["calm", "dark"],
            originalReleaseDate={"year": 1971, "month": 2}, explicitStatus="explicit",
            discTitles=[{"disc": 1, "title": "Morning"}, {"disc": 2, "title": "Evening"}])
        song = album["song"][0]
        for method in ("getAlbumInfo", "getAlbumInfo2"):
            for item in (album["id"], song["id"], song["parent"]):
                self.assertEqual(self.app.get(method, id=item), {"musicBrainzId": music.ALBUM_ID})
        for older in self.app.get("getAlbumList", type="newest", size=500)["album"]:
            self.assertEqual(older["name"], older["title"])

    def test_artists_have_sort_names_roles_and_pictures(self):
        artists = self.app.get("getArtists")
        letters = {index["name"]: names(index["artist"]) for index in artists["index"]}
        self.assertIn("The", artists["ignoredArticles"].split())
        self.assertEqual((letters["B"], letters["E"]), (["The Birches"], ["Die Erlen"]))
        erlen = self.app.get("getArtist", id=self.artists["Die Erlen"])
        self.assert_fields(erlen, sortName="Erlen, Die", musicBrainzId=music.ARTIST_ID,
                           roles=["artist", "albumartist"])
        self.assertEqual(self.app.get("getArtistInfo2", id=self.songs["Gigue"])["musicBrainzId"],
                         music.ARTIST_ID)
        cover = self.app.get("getArtist", id=self.artists["The Birches"])["coverArt"]
        self.assertEqual(probe(self.app.raw("getCoverArt", id=cover)[2])["video"]["width"], 48)

    def test_several_music_folders_give_what_each_gives(self):
        folders = [each["id"] for each in self.app.get("getMusicFolders")["musicFolder"]]
        for kind in ("newest", "alphabeticalByName"):
            each = [names(self.album_list(kind, musicFolderId=folder)) for folder in folders]
            self.assertCountEqual(names(self.album_list(kind, musicFolderId=folders)),
                                  each[0] + each[1])

    def test_another_users_playlists_are_refused(self):
        self.assertEqual(self.app.answer("getPlaylists", username="ben")["error"]["code"], 50)

    def test_each_media_folder_is_a_music_folder(self):
        folders = {each["name"]: each["id"]
                   for each in self.app.get("getMusicFolders")["musicFolder"]}
        self.assertCountEqual(folders, ["Music", "Audiobooks"])
        self.assertCountEqual(self.app.get("getUser")["folder"], folders.values())
        books = {"musicFolderId": folders["Audiobooks"]}
        self.assertEqual(names(self.album_list("newest", **books)), ["Tale"])
        directory = self.app.get("getMusicDirectory", id=folders["Audiobooks"])
        self.assertEqual(names(directory["child"]), ["Tale"])
        self.assertEqual({kind: names(found) for kind, found in
                          self.app.get("search3", query="", **books).items()},
                         {"artist": ["Reader"], "album": ["Tale"], "song": ["Part 1", "Part 2"]})
        indexes = self.app.get("getIndexes", musicFolderId=folders["Music"])["index"]
        self.assertEqual((indexes[0]["name"], names(indexes[0]["artist"])), ("B", ["The Birches"]))
        for album in self.album_list("newest", musicFolderId=folders["Music"]):
            self.app.call("getAlbum", id=album["id"])

        def drawn(size, **folder):
            return self.app.call("getRandomSongs", size=size, **folder)["randomSongs"]["song"]

        self.assertEqual([song["type"] for song in drawn(10, **books)], ["audiobook"] * 2)
        count = len(music.TITLES) - 2
        self.assertEqual([song["type"] for song in drawn(count)], ["music"] * count)

    def test_the_first_scan_dates_albums_by_their_files(self):
        self.assertEqual(names(self.album_list("newest"))[-3:], ["Twig", "Sap", "Bark"])

    def test_searches_give_the_exact_title_first_and_forgive_a_typo(self):
        for method in ("search2", "search3"):
            self.assertEqual(names(self.app.get(method, query="rain")["song"])[0], "Rain")
            self.assertEqual(names(self.app.get(method, query="birhces")["artist"]),
                             ["The Birches"])
        found = self.app.get("search", title="tune", artist="drizzle", count=10, offset=20)
        self.assertEqual((found["totalHits"], len(found["match"])), (25, 5))
        self.assertEqual(names(self.app.get("search", title="rain")["match"]), ["Rain"])

    def test_lyrics_are_plain_or_timed(self):
        def lyrics(title):
            return self.app.get("getLyricsBySongId", id=self.songs[title])["structuredLyrics"]

        self.assert_fields(*lyrics("The Prelude"), lang="und", synced=False, line=[
            {"value": "Leaves <fall>"}, {"value": ""}, {"value": "in the wood"}])
        self.assert_fields(*lyrics("Gigue"), synced=True, line=[
            {"start": 200, "value": "First line"}, {"start": 700, "value": "Second line"}])
        self.assertEqual(lyrics("Rain"), [])
        self.assertEqual(self.app.get("getLyrics", artist="die erlen", title="Gigue")["value"],
                         "First line\nSecond line")
        for other in ({"artist": "Zed", "title": "Gigue"}, {"title": "Rain"}, {"title": "?"}, {}):
            self.assertEqual(self.app.get("getLyrics", **other), {"value": ""})

    def test_songs_albums_and_artists_are_rated(self):
        rated = {"getSong": self.songs["Rain"], "getAlbum": self.albums["Tunes"],
                 "getArtist": self.artists["Zed"]}
        self.app.call("setRating", id=self.albums["Suite"], rating=5)
        for method, item in rated.items():
            self.app.call("setRating", id=item, rating=4)
            self.assertEqual(self.app.get(method, id=item)["userRating"], 4)
        self.assertEqual(names(self.album_list("highest")), ["Suite", "Tunes"])
        for method, item in rated.items():
            self.assertEqual(self.app.error("setRating", id=item, rating=6), 0)
            self.app.call("setRating", id=item, rating=0)
            self.assertNotIn("userRating", self.app.get(method, id=item))

    def test_offline_plays_keep_their_dates_and_make_top_songs(self):
        sap, other = self.songs["Sap 2"], self.songs["Sap 1"]
        self.app.call("scrobble", id=[sap, other, sap],
                      time=[1_600_000_000_000, 1_400_000_000, 1_500_000_000_000])
        self.assert_fields(self.app.get("getSong", id=sap), playCount=2,
                           played="2020-09-13T12:26:40Z")
        self.assertEqual(self.app.get("getSong", id=other)["played"], "2014-05-13T16:53:20Z")
        self.assert_fields(self.app.get("getAlbum", id=self.albums["Sap"]), playCount=3,
                           played="2020-09-13T12:26:40Z")
        for artist in ({"artist": "the birches"}, {"id": self.artists["The Birches"]}):
            self.assertEqual(names(self.app.get("getTopSongs", count=2, **artist)["song"]),
                             ["Sap 2", "Sap 1"])
        self.assertEqual(self.app.get("getTopSongs", artist="Nobody")["song"], [])
        for time in ("soon", -1, 10**14):
            self.app.call("scrobble", id=self.songs["Nameless"], time=time)
        self.assertEqual(self.app.get("getSong", id=self.songs["Nameless"])["playCount"], 3)

    def test_similar_songs_and_artists_come_from_the_library(self):
        for method in ("getSimilarSongs", "getSimilarSongs2"):
            for item in (self.songs["Bark 1"], self.albums["Bark"], self.artists["The Birches"]):
                songs = self.app.call(method, id=item, count=5)[f"s{method[4:]}"]["song"]
                self.assertEqual(len(songs), 5)
                self.assertNotIn("audiobook", [song["type"] for song in songs])
        for method in ("getArtistInfo", "getArtistInfo2"):
            info = self.app.get(method, id=self.artists["The Birches"], count=1)
            self.assertEqual(names(info["similarArtist"]), ["Wren"])

    def decision(self, title="Gigue", **client):
        body = json.dumps({"name": "test", "platform": "test", **client})
        return self.app.call("getTranscodeDecision", body, mediaId=self.songs[title],
                             mediaType="song")["transcodeDecision"]

    def decided_stream(self, decision, title="Gigue", **more):
        return self.app.raw("getTranscodeStream", mediaId=self.songs[title], mediaType="song",
                            transcodeParams=decision["transcodeParams"], **more)

    def test_an_app_gets_the_original_if_its_profiles_allow_that(self):
        soft = limitation("flac", "audioSamplerate", "Equals", 44100, required=False)
        decision = self.decision(directPlayProfiles=[FLAC_PLAYER], codecProfiles=[soft])
        self.assert_fields(decision, canDirectPlay=True, canTranscode=False)
        self.assert_fields(decision["sourceStream"], codec="flac", audioSamplerate=8000)
        self.assertEqual(self.decided_stream(decision)[2],
                         (self.folder / "Music/Erlen/Suite/2.flac").read_bytes())
        hard = limitation("flac", "audioSamplerate", "Equals", 44100)
        for client in ({"directPlayProfiles": [FLAC_PLAYER], "codecProfiles": [hard]},
                       {"directPlayProfiles": [FLAC_PLAYER], "maxAudioBitrate": 8000},
                       {"directPlayProfiles": [{**FLAC_PLAYER, "protocols": ["hls"]}]}, {}):
            refused = self.decision(**client)
            self.assert_fields(refused, canDirectPlay=False, canTranscode=False)
            self.assertTrue(refused["errorReason"] and all(refused["transcodeReason"]), refused)

    def test_a_conversion_is_what_the_decision_announced(self):
        decision = self.decision(
            maxTranscodingAudioBitrate=128_000,
            transcodingProfiles=[{"container": "ts", "audioCodec": "aac", "protocol": "hls"},
                                 {**MP3_TARGET, "container": "wma", "audioCodec": "wma"},
                                 MP3_TARGET],
            codecProfiles=[limitation("mp3", "audioBitrate", "LessThanEqual", 64000),
                           limitation("mp3", "audioSamplerate", "LessThanEqual", 32000)])
        self.assert_fields(decision, canDirectPlay=False, canTranscode=True)
        stream = decision["transcodeStream"]
        sound = probe(self.decided_stream(decision, offset=1)[2])["audio"]
        self.assertEqual((sound["codec_name"], sound["sample_rate"], sound["bit_rate"]),
                         ("mp3", str(stream["audioSamplerate"]), str(stream["audioBitrate"])))
        self.assertEqual((stream["audioBitrate"], stream["audioSamplerate"]), (64000, 32000))

    def test_bad_transcoding_requests_are_refused(self):
        song = {"mediaId": self.songs["Gigue"], "mediaType": "song"}
        for body in ("[]", "{", '{"directPlayProfiles": 3}', '{"maxAudioBitrate": "x"}'):
            self.assertEqual(self.app.error("getTranscodeDecision", body, **song), 0, body)
        decision = self.decision(transcodingProfiles=[MP3_TARGET])
        self.assertEqual([self.decided_stream({"transcodeParams": "00"})[0],
                          self.decided_stream(decision, t="0" * 32)[0],
                          self.decided_stream(decision, offset=99)[0]], [400, 401, 400])


if __name__ == "__main__":
    unittest.main()
