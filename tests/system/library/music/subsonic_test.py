"""The OpenSubsonic API on real processes, in XML and JSON."""

import json
import pathlib
import time
import unittest
import urllib.parse

from cluster import EdgeCluster, timed, wait_for
from ffmpeg_tools import output_of, pitch_of, probe, samples_of
from library.music.subsonic_site import ODD_TITLE, SONGS, TITLES, App, SubsonicSite, names
from suite import long_only, sweep

UNKNOWN = "ab" * 16
NO_TOKEN = {"t": None, "s": None}


class SubsonicTest(SubsonicSite):
    """One app talks to the gateway, and another to the home through the edge."""

    @classmethod
    def make_cluster(cls):
        return EdgeCluster([cls.folder])

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.gateway_app = cls.app
        cls.app = App(cls.cluster.https, cls.app.user, cls.app.password)

    def album_list(self, kind, **parameters):
        by_tags = names(self.app.get("getAlbumList2", type=kind, **parameters)["album"])
        self.assertEqual(names(self.app.get("getAlbumList", type=kind, **parameters)["album"]),
                         by_tags)
        return by_tags

    def test_every_form_of_credentials_works_and_wrong_ones_get_their_code(self):
        password = self.app.password
        for app in (self.app, self.gateway_app):
            for given, code in (
                    ({}, None), ({"p": password, **NO_TOKEN}, None),
                    ({"p": "enc:" + password.encode().hex(), **NO_TOKEN}, None),
                    ({"u": app.user.capitalize() + " "}, None),
                    ({"apiKey": password, "u": None, **NO_TOKEN}, None),
                    ({"t": "0" * 32}, 40), ({"apiKey": "wrong", "u": None, **NO_TOKEN}, 44),
                    ({"apiKey": password}, 43), (NO_TOKEN, 10), ({"v": "2.0.0"}, 30)):
                self.assertEqual(app.error("ping", **given), code, given)
        self.assertEqual(self.app.get("tokenInfo")["username"], self.app.user)

    def test_without_credentials_only_the_extensions_are_told(self):
        self.assertIn({"name": "formPost", "versions": [1]},
                      self.app.get("getOpenSubsonicExtensions", u=None, **NO_TOKEN))
        for method in ("getSong", "stream", "download", "getCoverArt"):
            self.assertEqual(self.app.error(method, id=self.songs["Anchor"], **NO_TOKEN), 10)

    def test_a_revoked_password_stops_working(self):
        login = self.new_password("old phone")
        app = App(self.cluster.https, login["user"], login["password"])
        app.call("ping")
        self.assertEqual(self.cluster.run("app-password", "revoke", login["id"]).returncode, 0)
        with timed("subsonic.refusal_s", 5):
            wait_for("the refusal", lambda: app.error("ping") == 40)
        self.app.call("ping")

    def test_what_apps_ask_at_start_is_answered(self):
        self.assertTrue(self.app.get("getLicense")["valid"])
        self.assertTrue(self.app.get("getUser", username=self.app.user)["streamRole"])
        self.assertEqual(len(self.app.get("getUsers")["user"]), 1)
        for method in ("getPodcasts", "getNewestPodcasts", "getInternetRadioStations",
                       "getChatMessages"):
            self.assertFalse(any(self.app.get(method).values()), method)
        self.assertIn("scanning", self.app.call("startScan")["scanStatus"])
        wait_for("the scan", lambda: self.app.call("getScanStatus")["scanStatus"] ==
                 {"scanning": False, "count": len(SONGS)})

    def test_bad_requests_get_the_code_of_their_cause(self):
        song = self.songs["Anchor"]
        for method, parameters, code in (
                ("getAlbum", {}, 10), ("getAlbum", {"id": UNKNOWN}, 70),
                ("getAlbum", {"id": song}, 70), ("getSong", {"id": "../../etc/passwd"}, 70),
                ("getAlbumList2", {}, 10), ("getAlbumList2", {"type": "byYear"}, 10),
                ("getAlbumList2", {"type": "best"}, 0), ("getRandomSongs", {"size": "-1"}, 0),
                ("getArtists", {"musicFolderId": 7}, 70), ("star", {}, 10),
                ("star", {"id": UNKNOWN}, 70), ("setRating", {"id": song}, 10),
                ("getUser", {"username": "someone"}, 50), ("createUser", {}, 50),
                ("stream", {"id": UNKNOWN}, 70), ("stream", {"id": song, "timeOffset": 99}, 0),
                ("getCoverArt", {"id": self.songs["loose"]}, 70)):
            self.assertEqual(self.app.error(method, **parameters), code, (method, parameters))
        self.assertEqual(self.app.raw("noSuchMethod")[0], 404)
        self.assertRegex(self.app.raw("stream", id=UNKNOWN)[1]["content-type"], "^text/xml")

    def test_a_request_that_marks_too_many_items_is_refused(self):
        for method in ("star", "unstar", "scrobble"):
            self.assertEqual(self.app.error(method, id=[UNKNOWN] * 10_000), 70)
            self.assertEqual(self.app.error(method, id=[UNKNOWN] * 10_001), 0)

    def test_a_page_of_another_origin_can_be_an_app(self):
        status, head, _ = self.app.raw("ping", {"Origin": "https://app.example"})
        self.assertEqual((status, head["access-control-allow-origin"]), (200, "*"))
        self.assertNotIn("access-control-allow-origin", self.gateway_app.raw("ping")[1])
        self.assertTrue(self.app.raw("ping", f="jsonp", callback="a.b")[2].startswith(b"a.b({"))
        self.assertNotIn(b"alert", self.app.raw("ping", f="jsonp", callback="alert(1)//")[2])

    def test_folders_lead_to_every_song_and_film(self):
        (folder,) = self.app.get("getMusicFolders")["musicFolder"]
        indexes = self.app.get("getIndexes", musicFolderId=folder["id"])
        found = names(indexes["child"])
        pending = [entry["id"] for index in indexes["index"] for entry in index["artist"]]
        while pending:
            directory = self.app.get("getMusicDirectory", id=pending.pop())
            for child in directory["child"]:
                self.assertEqual(child["parent"], directory["id"])
                pending += [child["id"]] if child["isDir"] else []
                found += [] if child["isDir"] else [child["title"]]
        self.assertCountEqual(found, [*TITLES, *names(self.app.get("getVideos")["video"])])
        unchanged = self.app.get("getIndexes", ifModifiedSince=indexes["lastModified"])
        self.assertNotIn("index", unchanged)

    def test_artists_lead_to_albums_and_songs_with_their_tags(self):
        self.assertEqual({index["name"]: names(index["artist"])
                          for index in self.app.get("getArtists")["index"]},
                         {"A": ["Ann"], "E": ["Émile"], "U": ["Unknown artist"]})
        artist = self.app.get("getArtist", id=self.artists["Ann"])
        self.assertEqual((artist["albumCount"], names(artist["album"])), (2, ["Shore", "Hills"]))
        album = self.app.get("getAlbum", id=self.albums["Shore"])
        self.assertEqual((album["songCount"], album["duration"], names(album["song"])),
                         (3, 12, ["Anchor", "Buoy", "Cliff"]))
        song = self.app.get("getSong", id=self.songs["Buoy"])
        self.assertEqual([song[field] for field in ("track", "year", "suffix", "size", "albumId")],
                         [2, 1994, "flac", (self.folder / SONGS[1][0]).stat().st_size, album["id"]])
        self.assertEqual(song["artists"],
                         [{"id": self.artists[name], "name": name} for name in ("Ann", "Émile")])

    def test_genres_and_years_select_songs_and_albums(self):
        self.assertEqual({genre["value"]: (genre["songCount"], genre["albumCount"])
                          for genre in self.app.get("getGenres")["genre"]},
                         {"Folk": (1, 1), "Jazz": (1, 1), "R&B": (1, 1), "Rock": (3, 1)})
        for genre, titles in (("rock", TITLES[:3]), ("R&B", [ODD_TITLE]), ("Polka", [])):
            songs = self.app.get("getSongsByGenre", genre=genre)["song"]
            self.assertCountEqual(names(songs), titles)
        drawn = self.app.call("getRandomSongs", fromYear=2001)["randomSongs"]["song"]
        self.assertCountEqual(names(drawn), ["Rock Slide", ODD_TITLE])
        self.assertEqual(self.album_list("byGenre", genre="Jazz"), ["Shore"])
        self.assertEqual(self.album_list("byYear", fromYear=2005, toYear=0),
                         ["Nuit & Jour", "Shore", "Unknown album"])
        self.assertEqual(self.album_list("alphabeticalByName", offset=1, size=1), ["Nuit & Jour"])
        self.assertEqual(self.album_list("alphabeticalByArtist"),
                         ["Hills", "Shore", "Nuit & Jour", "Unknown album"])
        self.assertCountEqual(self.album_list("newest"), self.albums)
        self.assertEqual(self.album_list("highest"), [])
        drawn = self.app.call("getAlbumList2", type="random")["albumList2"]["album"]
        self.assertCountEqual(names(drawn), self.albums)

    def test_search_finds_by_words_and_an_empty_query_pages_through_everything(self):
        for method in ("search2", "search3"):
            found = self.app.get(method, query="emile*")
            self.assertEqual((names(found["artist"]), names(found["album"])),
                             (["Émile"], ["Nuit & Jour"]))
            self.assertCountEqual(names(found["song"]), ["Buoy", ODD_TITLE])
        pages = [self.gateway_app.get("search3", query='""', artistCount=0, albumCount=0,
                                      songCount=4, songOffset=offset) for offset in (0, 4, 8)]
        self.assertCountEqual([title for page in pages for title in names(page["song"])], TITLES)
        self.assertFalse(any(page["artist"] or page["album"] for page in pages))

    def test_originals_are_sent_whole_and_by_range(self):
        content = (self.folder / SONGS[4][0]).read_bytes()
        song = self.songs[ODD_TITLE]
        for app in (self.app, self.gateway_app):
            self.assertEqual(app.raw("stream", id=song, maxBitRate=320, format="mp3")[2], content)
            status, _, body = app.raw("stream", {"Range": "bytes=100-199"}, id=song)
            self.assertEqual((status, body), (206, content[100:200]))
            self.assertEqual(app.raw("stream", {"Range": "bytes=99999999-"}, id=song)[0], 416)
            self.assertEqual(app.raw("stream", verb="HEAD", id=song)[1]["content-length"],
                             str(len(content)))
            _, head, body = app.raw("download", id=song)
            self.assertEqual(body, content)
            self.assertEqual(urllib.parse.unquote(head["content-disposition"].split("''")[1]),
                             'é "q";.mp3')
        self.assertNotIn("playCount", self.app.get("getSong", id=song))

    def test_streams_are_transcoded_from_an_offset(self):
        song = self.songs["Anchor"]
        _, head, body = self.app.raw("stream", id=song, maxBitRate=64)
        self.assertEqual((head["content-type"], probe(body)["audio"]["bit_rate"]),
                         ("audio/mpeg", "64000"))
        body = self.app.raw("stream", id=song, format="opus", timeOffset=2.5)[2]
        self.assertEqual(probe(body)["audio"]["codec_name"], "opus")
        self.assertEqual(pitch_of(samples_of(body)), 1000)

    @long_only  # It encodes a whole film. The case of HLS scales one segment.
    def test_a_film_is_streamed_in_a_smaller_size(self):
        (film,) = self.app.get("getVideos")["video"]
        body = self.gateway_app.raw("stream", id=film["id"], size="160x90")[2]
        self.assertLessEqual(probe(body)["video"]["width"], 160)

    def test_covers_come_as_stored_or_scaled(self):
        album = self.app.get("getAlbum", id=self.albums["Shore"])
        for cover in (album["coverArt"], album["id"]):
            self.assertEqual(self.app.raw("getCoverArt", id=cover)[2],
                             (self.folder / "Ann/Shore/cover.jpg").read_bytes())
            small = self.app.raw("getCoverArt", id=cover, size=64)[2]
            self.assertEqual(probe(small)["video"]["width"], 64)

    def test_a_playlist_is_edited_and_other_devices_see_it(self):
        anchor, buoy, cliff = (self.songs[title] for title in TITLES[:3])
        made = self.app.call("createPlaylist", name="Mix", songId=[buoy, anchor, buoy])["playlist"]
        self.assertEqual(names(made["entry"]), ["Buoy", "Anchor", "Buoy"])
        self.app.call("updatePlaylist", playlistId=made["id"], name="<Mix> & more",
                      songIndexToRemove=[0, 1], songIdToAdd=cliff)
        self.assertEqual(self.view("playlists"), ["<Mix> & more", "Road"])
        for bad in ({"songIndexToRemove": 2}, {"songIdToAdd": UNKNOWN, "name": "Other"},
                    {"songIdToAdd": anchor, "name": "x" * 1000}):
            self.assertIsNotNone(self.app.error("updatePlaylist", playlistId=made["id"], **bad))
        kept = self.app.get("getPlaylist", id=made["id"])
        self.assertEqual((kept["name"], names(kept["entry"])), ("<Mix> & more", ["Buoy", "Cliff"]))
        count = sweep(600, 10_000)
        long = self.app.call("createPlaylist", playlistId=made["id"], songId=[anchor] * count)
        self.assertEqual(len(long["playlist"]["entry"]), count)
        self.app.call("deletePlaylist", id=made["id"])
        (file,) = self.app.get("getPlaylists")["playlist"]
        self.assertEqual(names(self.app.get("getPlaylist", id=file["id"])["entry"]),
                         ["Cliff", "Rock Slide"])
        self.assertEqual((file["readonly"], self.app.error("deletePlaylist", id=file["id"])),
                         (True, 50))

    @long_only  # Large volumes.
    def test_the_longest_lists_are_saved_by_get(self):
        songs = [self.songs["Anchor"]] * 10_000
        body = self.app.raw("createPlaylist", f="json", name="Long", songId=songs)[2]
        playlist = json.loads(body)["subsonic-response"]["playlist"]
        self.app.call("deletePlaylist", id=playlist["id"])
        self.assertEqual(playlist["songCount"], len(songs))
        self.assertIn(b'status="ok"',
                      self.gateway_app.raw("savePlayQueue", id=songs, current=songs[0])[2])
        self.assertEqual(self.app.raw("savePlayQueue", id=songs + songs[:5500])[0], 414)
        self.assertEqual(self.cluster.https("/api/v1/homes?" + "x" * 20_000)[0], 431)
        form = self.app.form(id=songs[:2000], current=songs[0])
        output_of(["node", pathlib.Path(__file__).with_name("subsonic_clients") / "http2_get.mjs",
                   *map(self.cluster.edge.get, ("url", "address", "ca")),
                   f"/rest/savePlayQueue?{form}"])
        self.assertEqual(self.app.raw("getPlayQueue")[2].count(b"<entry "), 2000)

    def test_a_share_is_a_link(self):
        for app in (self.app, self.gateway_app):
            self.assertTrue(app.get("getUser")["shareRole"])
            (share,) = app.call("createShare", id=self.albums["Shore"], description="For Ben",
                                expires=4_102_444_800_000)["shares"]["share"]
            self.assertEqual((share["description"], share["expires"], names(share["entry"])),
                             ("For Ben", "2100-01-01T00:00:00Z", ["Shore"]))
            self.assertIn(share["url"], self.cluster.run("link", "ls").stdout.decode())
            self.assertEqual(self.cluster.https(share["url"])[0], 200)
            app.call("updateShare", id=share["id"], description="For Cy")
            (kept,) = app.get("getShares")["share"]
            self.assertEqual((kept["url"], kept["description"], kept["expires"]),
                             (share["url"], "For Cy", share["expires"]))
            app.call("updateShare", id=share["id"], expires=0)
            self.assertNotIn("expires", app.get("getShares")["share"][0])
            app.call("deleteShare", id=share["id"])
            self.assertEqual(self.cluster.https(share["url"])[0], 404)
            for method in ("updateShare", "deleteShare"):
                self.assertEqual(app.error(method, id=share["id"]), 70)
        for bad, code in (({"id": UNKNOWN}, 70), ({"id": self.artists["Ann"]}, 0), ({}, 10),
                          ({"id": self.songs["Buoy"], "expires": int(time.time())}, 0)):
            self.assertEqual(self.app.error("createShare", **bad), code, bad)
        self.assertEqual(self.app.get("getShares")["share"], [])

    def test_several_songs_are_shared_as_a_playlist_and_can_end_with_the_password(self):
        login = self.new_password("lost phone")
        app = App(self.cluster.https, login["user"], login["password"])
        (share,) = app.call("createShare", id=[self.songs["Cliff"], self.songs["Anchor"]],
                            description="Two")["shares"]["share"]
        self.assertEqual(names(share["entry"]), ["Cliff", "Anchor"])
        playlists = {each["name"]: each["id"] for each in app.get("getPlaylists")["playlist"]}
        self.addCleanup(self.app.call, "deletePlaylist", id=playlists["Two"])
        revoked = self.cluster.run("app-password", "revoke", login["id"])
        self.assertIn(b"--with-created", revoked.stdout)
        self.assertEqual(self.cluster.https(share["url"])[0], 200)
        self.cluster.run("app-password", "revoke", login["id"], "--with-created")
        self.assertEqual(self.cluster.https(share["url"])[0], 404)

    def test_a_share_that_was_made_through_a_gateway_can_end_with_the_password(self):
        login = self.new_password("lost laptop")
        app = App(self.gateway_app.send, login["user"], login["password"])
        (share,) = app.call("createShare", id=self.songs["Cliff"])["shares"]["share"]
        self.assertIn(b'the link "Cliff"',
                      self.cluster.run("app-password", "revoke", login["id"]).stdout)
        self.cluster.run("app-password", "revoke", login["id"], "--with-created")
        self.assertEqual(self.cluster.https(share["url"])[0], 404)

    def test_a_family_member_has_no_shares(self):
        self.cluster.run("person", "add", "Ben", "--everything")
        self.addCleanup(self.cluster.run, "person", "remove", "Ben")
        login = json.loads(self.cluster.run("app-password", "create", "--person", "Ben",
                                            "--json").stdout)
        app = App(self.cluster.https, login["user"], login["password"])
        self.assertEqual((app.get("getUser")["shareRole"], app.get("getShares")["share"],
                          app.error("createShare", id=self.songs["Cliff"])), (False, [], 50))

    def test_a_film_has_captions_and_hls(self):
        (film,) = self.app.get("getVideos")["video"]
        info = self.app.get("getVideoInfo", id=film["id"])
        self.assertEqual((names(info["captions"]), len(info["audioTrack"])), (["English"], 1))
        for kind, start in ((None, b"1"), ("vtt", b"WEBVTT")):
            text = self.app.raw("getCaptions", id=film["id"], format=kind)[2]
            self.assertTrue(text.startswith(start) and b"Hello" in text, text)

        def first_entry(playlist):
            path = next(line for line in playlist.decode().splitlines() if line[0] != "#")
            return self.cluster.https(f"/rest/{path}")[2]

        playlist = self.cluster.https(
            "/rest/hls.m3u8?" + self.app.form(id=film["id"], bitRate="200@160x90"))[2]
        self.assertLessEqual(probe(first_entry(playlist))["video"]["height"], 90)

    def test_stars_are_the_accounts_favourites(self):
        ids = {"id": self.songs["Cliff"], "albumId": self.albums["Hills"],
               "artistId": self.artists["Émile"]}
        self.app.call("star", **ids)
        for method in ("getStarred", "getStarred2"):
            self.assertEqual({kind: names(found) for kind, found in self.app.get(method).items()},
                             {"song": ["Cliff"], "album": ["Hills"], "artist": ["Émile"]})
        self.assertEqual(self.album_list("starred"), ["Hills"])
        self.assertIn("starred", self.app.get("getSong", id=ids["id"]))
        self.assertCountEqual(self.view("favourites"), ["Cliff", "Hills", "Émile"])
        self.gateway_app.call("unstar", **ids)
        self.assertFalse(any(self.app.get("getStarred2").values()))

    def test_scrobbles_count_plays_and_rank_albums(self):
        anchor, slide = self.songs["Anchor"], self.songs["Rock Slide"]
        self.app.call("scrobble", id=slide, submission="false")
        self.assertEqual(names(self.app.get("getNowPlaying")["entry"]), ["Rock Slide"])
        self.assertEqual(self.album_list("recent"), [])
        self.app.call("scrobble", id=[anchor, UNKNOWN, anchor], time=[1, 2, 3])
        self.assertEqual(self.app.get("getSong", id=anchor)["playCount"], 2)
        self.app.call("scrobble", id=slide)
        self.assertEqual(self.album_list("frequent"), ["Shore", "Hills"])
        self.assertEqual(self.album_list("recent"), ["Hills", "Shore"])

    def test_a_saved_queue_leaves_the_index_unchanged_and_a_starred_folder_does_not(self):
        before = self.app.get("getIndexes")
        since = {"ifModifiedSince": before["lastModified"]}
        self.app.call("savePlayQueue", id=self.songs["Buoy"], current=self.songs["Buoy"])
        self.assertNotIn("index", self.app.get("getIndexes", **since))
        folder = before["index"][0]["artist"][0]["id"]
        self.app.call("star", id=folder)
        self.addCleanup(self.app.call, "unstar", id=folder)
        self.assertIn("index", self.app.get("getIndexes", **since))

    def test_the_queue_and_bookmarks_are_kept(self):
        songs = [self.songs[title] for title in ("Buoy", "Cliff", "Buoy")]
        self.app.call("savePlayQueue", id=songs, current=songs[1], position=1500)
        queue = self.gateway_app.get("getPlayQueue")
        self.assertEqual((queue["current"], queue["position"]), (songs[1], 1500))
        self.assertEqual(names(queue["entry"]), self.view("queue"))
        self.app.call("savePlayQueueByIndex", id=songs, currentIndex=2)
        self.assertEqual(self.app.error("savePlayQueueByIndex", id=songs, currentIndex=3), 10)
        self.assertEqual(self.app.get("getPlayQueueByIndex")["currentIndex"], 2)
        self.app.call("savePlayQueue")
        self.assertEqual(self.app.get("getPlayQueue")["entry"], [])

        self.app.call("createBookmark", id=songs[1], position=2500)
        (bookmark,) = self.app.get("getBookmarks")["bookmark"]
        self.assertEqual((bookmark["position"], self.view("resume")), (2500, ["Cliff"]))
        self.app.call("deleteBookmark", id=songs[1])
        self.assertEqual(self.app.get("getBookmarks")["bookmark"], [])

    def test_logs_hold_no_password(self):
        self.app.call("ping", p=self.app.password, **NO_TOKEN)
        self.assertNotIn(self.app.password, self.cluster.log())


if __name__ == "__main__":
    unittest.main()
