"""History and playlists from scripts, iTunes, Subsonic servers and NFO files."""

import datetime
import json
import unicodedata
import unittest

from access.family_site import FamilySite, ffmpeg, titles
from library.personal.itunes_library import library_xml, location
from library.personal.other_servers import SubsonicServer, serving
from outputs.dlna_site import write_track
from outputs.friends_lan import ORIGIN
from people import NOT_FOUND, USAGE

PLAYED = "2020-09-13T12:26:40Z"


class OtherServer(SubsonicServer):
    """Answers as OpenSubsonic's description allows: it takes no tokens, gives one song a page,
    invents paths, and writes a list of one as that element. Below /stuck it ignores offsets."""

    SONGS = ({"id": "1", "title": "Anchor", "artist": "Ann", "album": "[Unknown Album]",
              "path": "Ann/[Unknown Album]/Anchor.mp3", "playCount": 3, "averageRating": 5,
              "played": "2020-09-13T12:26:40.000123456Z"},
             {"id": "2", "title": "Tide", "artist": "Ann", "album": "Live", "userRating": 2})

    def answer_to(self, method, query):
        if "t" in query or query.get("p") != "enc:" + b"secret".hex():
            return {"status": "failed", "error": {"code": 41 if "t" in query else 40}}
        at = 0 if self.path.startswith("/stuck") else int(query.get("songOffset", 0))
        lists = [{"id": "a", "name": "Mine", "owner": "Ann"}, {"id": "b", "name": "Gone"},
                 {"id": "c", "name": "Public", "owner": "bo"}]
        return {"status": "ok", "openSubsonic": True} | {
            "search3": {"searchResult3": {"song": self.SONGS[at:at + 1]}},
            "getPlaylists": {"playlists": {"playlist": lists}},
            "getPlaylist": {"playlist": {"entry": self.SONGS[1]}} if query.get("id") == "a"
            else {"status": "failed", "error": {"code": 70}}}.get(method, {})


class FolderServer(OtherServer):
    """Keeps marks with folders, as Subsonic and Supysonic do."""

    def answer_to(self, method, query):
        folders = [{"id": "f", "title": "1999 - Shore", "artist": "A", "userRating": 4},
                   {"id": "g", "title": "Unmarked"}][int(query.get("offset", 0)):]
        return {"status": "ok"} | {
            "getAlbumList": {"albumList": {"album": folders}},
            "getMusicDirectory": {"directory": {"child": [{"isDir": True}, {"albumId": "a"}]}},
            "getAlbum": {"album": {"name": "Shore", "artist": "Ann"}},
            "getStarred": {"starred": {"artist": [{"name": "Ann", "starred": PLAYED}]}},
        }.get(method, {})


class ImportTest(FamilySite):
    def setUp(self):
        super().setUp()
        for artist, album, number, title in (
                ("Ann", "Shore", 1, "Anchor"), ("Ann", "Shore", 2, "Tide"),
                ("Ann", "Live", 1, "Tide"), ("Bo & Cy", "Été", 1, "C++ à 100%"),
                ("Bo & Cy", "Été", 2, "Intro")):
            write_track(self.media / f"{artist}/1999 - {album}/{number:02} {title}.mp3", TIT2=title,
                        TPE1=artist, TALB=album, TRCK=number)
        self.start()

    def take(self, content, *flags):
        file = self.pc.folder / "file"
        file.write_text(content if isinstance(content, str) else json.dumps(content))
        return self.ask("personal", "import", file, *flags)

    def refusal(self, text):
        (self.pc.folder / "file").write_text(text)
        return self.pc.run("personal", "import", "file", code=USAGE)

    def exported(self):
        return self.at_home("GET", "personal")

    def marks(self, field):
        return {f"{each.get('album')}/{each['title']}": each[field]
                for each in self.exported()["marks"] if field in each}

    def url_of(self, handler):
        (self.pc.folder / "password").write_text("secret")
        return self.enterContext(serving(handler, self.media)).url

    def test_a_script_names_a_song_by_a_path_or_a_few_tags(self):
        path = self.media / "Ann/1999 - Shore/01 Anchor.mp3"
        for plays, mark in enumerate((
                {"title": "Anchor", "path": str(path)}, {"title": "anchor!", "artist": "ANN"},
                {"path": path.as_uri()}, {"path": "1999 - Shore/01 Anchor.mp3"},
                {"path": r"D:\Rips\Ann\Shore\01 Anchor.flac"}, {"title": "Anchor", "track": "1/2"},
                {"title": "Anchor", "album": "Shore", "year": "", "durationMs": 522.4}), 1):
            with self.subTest(mark):
                self.assertEqual(self.take([mark | {"playCount": plays}]), {"missing": []})
                self.assertEqual(self.marks("playCount"), {"Shore/Anchor": plays})

    def test_times_are_read_in_the_usual_forms(self):
        for second, form in enumerate((
                "2020-09-13T12:26:{}+00:00", "2020-09-13 12:26:{}", "2020-09-13T14:26:{}.0004+0200",
                "2020-09-13T06:56:{}-05:30", "Sun, 13 Sep 2020 12:26:{} GMT"), 40):
            self.take([{"title": "Anchor", "playCount": 1, "playedAt": form.format(second)}])
            self.assertEqual(self.marks("playedAt"),
                             {"Shore/Anchor": f"2020-09-13T12:26:{second}Z"})
        for given, wanted in ((1600000010.5, "2020-09-13T12:26:50.500Z"),
                              (1600000011000, "2020-09-13T12:26:51Z"),
                              ("2020-09-14", "2020-09-14T00:00:00Z")):
            self.take([{"title": "Anchor", "playedAt": given}])
            self.assertEqual(self.marks("playedAt"), {"Shore/Anchor": wanted})
        self.assertIn("a time such", self.refusal('[{"title": "a", "playedAt": "2020-02-30"}]'))

    def test_nothing_is_guessed_and_a_preview_changes_nothing(self):
        tide, other = {"title": "Tide", "artist": "Ann"}, {"title": "Anchor", "artist": "Dee"}
        data = {"marks": [tide | {"rating": 5}, tide | {"album": "Live", "rating": 2},
                          other | {"rating": 1}, {"path": "Dee/Hills/02 Intro.mp3", "rating": 3}],
                "playlists": [{"name": "Sea", "items": [tide, {"title": "Anchor"}]}]}
        empty, preview = self.exported(), self.take(data, "--preview")
        self.assertEqual((preview["matched"], titles(preview["missing"])),
                         (2, ["Anchor", "02 Intro"]))
        self.assertEqual([(each["title"], each["candidates"]) for each in preview["ambiguous"]],
                         [("Tide", 2)])
        self.assertEqual(self.exported(), empty)
        self.take(data)
        self.start()
        self.assertEqual([(each["album"], each["rating"]) for each in self.view("rated")],
                         [("Live", 2)])
        self.assertEqual(titles(self.entries("Sea")), ["Tide?", "Anchor"])

    def test_a_name_or_a_size_does_not_make_another_albums_song_fit(self):
        size = (self.media / "Ann/1999 - Shore/01 Anchor.mp3").stat().st_size
        anchor = {"title": "Anchor", "artist": "Ann", "size": size}
        for mark, matched in (({"path": "D:/Ann/Live/01 Anchor.mp3"}, 0),
                              ({"path": "D:/Ann/01 Anchor.mp3"}, 1),
                              (anchor | {"artist": "Dee"}, 0), (anchor | {"album": "Live"}, 0),
                              (anchor | {"album": "Shore (Deluxe)"}, 1)):
            with self.subTest(mark):
                self.assertEqual(self.take([mark], "--preview")["matched"], matched)

    def test_a_smart_playlist_does_not_swallow_an_imported_one_with_its_name(self):
        lists = [{"name": "Best", "rules": {"all": []}}, {"name": "Best", "items": ["01 Anchor"]}]
        for _ in range(2):
            self.take({"playlists": lists})
            self.assertEqual(sorted(each["childCount"] for each in self.view("playlists")), [1, 5])

    def test_a_films_title_means_its_card_and_a_year_tells_remakes_apart(self):
        for seconds, name in enumerate((
                "Long Night (1999) - pt1", "Long Night (1999) - pt2", "Red Desert (2021) - 720p",
                "Red Desert (2021) - 1080p", "Fog (1980)", "Fog (2005)",
                "Sea/Sea S01E01 - Pilot - 720p", "Sea/Sea S01E01 - Pilot - 1080p"), 2):
            ffmpeg(self.media / f"Films/{name}.mp4", "-f", "lavfi", "-i",
                   f"testsrc=s=32x32:r=1:d={seconds}")
        self.rescan()
        for mark, matched in (({"title": "Red Desert"}, 1), ({"title": "Red Desert (2022)"}, 1),
                              ({"title": "Long Night", "durationMs": 5000}, 1),
                              ({"title": "Long Night, part 2"}, 1), ({"title": "Pilot"}, 1),
                              ({"title": "Fog"}, 0), ({"title": "Red Desert", "year": 1964}, 0)):
            with self.subTest(mark):
                self.assertEqual(self.take([mark], "--preview")["matched"], matched)
        marks = [{"title": "Long Night", "watched": True},
                 {"title": "Red Desert (2021)", "playCount": 2},
                 {"title": "Fog", "year": 1980, "playCount": 3},
                 {"title": "Fog", "year": 2030, "playCount": 4}]
        for _ in range(2):
            self.assertEqual(titles(self.take(marks)["missing"]), ["Fog"])
            self.assertEqual({each["year"]: each.get("playCount") for each in self.view("films")},
                             {1999: 1, 2021: 2, 1980: 3, 2005: None})

    def test_the_summary_adds_up_and_names_whose_folders_count(self):
        self.pc.run("person", "add", "Ben", "--folder", "Ann")
        songs = [{"title": "Anchor"}, {"title": "Intro"}]
        self.take({"marks": songs, "playlists": [{"name": "Sea", "items": songs}]}, "--preview")
        said = self.pc.run("personal", "import", "file", "--preview", "--person", "Ben")
        self.assertIn("together: 4 (2 matched, 0 ambiguous, 2 missing)", said)
        self.assertIn("not in the folders that Ben sees", said)

    def test_the_summary_counts_only_what_has_come(self):
        hills = {"collection": "album", "title": "Hills", "artist": "Dee", "rating": 3}
        (self.pc.folder / "file").write_text(json.dumps(
            [{"title": "Anchor", "play_count": 7}, {"title": "Tide", "rating": 1}, hills]))
        self.assertIn('marked items: 1.\nThe member "play_count" is unknown',
                      self.pc.run("personal", "import", "file"))
        write_track(self.media / "Dee/Hills/Dusk.mp3", TIT2="Dusk", TPE1="Dee", TALB="Hills")
        self.rescan()
        self.assertEqual(titles(self.view("rated")), ["Hills"])

    def test_a_rating_out_of_ten_is_refused_with_a_remedy(self):
        self.assertIn("halve", self.refusal('[{"title": "Anchor", "rating": 8}]'))

    def test_what_was_missing_arrives_once_with_a_later_import(self):
        data = {"marks": [{"path": "Dee/Hills/Dusk.mp3", "playCount": 3, "favourite": True}],
                "playlists": [{"name": "Late", "items": ["Dee/Hills/Dusk.mp3"]}]}
        self.assertEqual(titles(self.take(data)["missing"]), ["Dusk"])
        write_track(self.media / "Dee/Hills/Dusk.mp3", TIT2="Dusk", TPE1="Dee", TALB="Hills")
        self.rescan()
        self.take(data)
        self.assertEqual(titles(self.entries("Late")), ["Dusk"])
        self.assertEqual(self.marks("playCount"), {"Hills/Dusk": 3})

    def test_an_itunes_library_arrives_once(self):
        music = "C:/Users/Ann/Music/iTunes/iTunes Media/Music"
        text = library_xml([
            {"Name": "Anchor", "Artist": "Ann", "Album": "Shore", "Play Count": 7, "Rating": 80,
             "Play Date": 3682852000, "Play Date UTC": datetime.datetime(2020, 9, 13, 12, 26, 40),
             "Loved": True, "Location": location(f"{music}/Ann/Shore/01 Anchor.m4a")},
            {"Name": "Tide", "Artist": "Ann", "Album": "Shore", "Rating": 60,
             "Rating Computed": True, "Album Rating": 60, "Favorited": True, "Loved": False},
            {"Play Count": 2, "Location": location(unicodedata.normalize(
                "NFD", "/Users/ann/Bo & Cy/1999 - Été/01 C++ à 100%.mp3"))},
            {"Name": "Gone <live>", "Artist": "Dee", "Play Count": 1},
            {"Name": "Radio", "Track Type": "URL", "Play Count": 9}],
            [{"Name": "Music", "Distinguished Kind": 4, "Playlist Items": [0]},
             {"Name": "Folder", "Folder": True, "Playlist Items": [0]},
             {"Name": "R&B", "Description": "Slow", "Playlist Items": [1, 3, 0, 4, 1]},
             {"Name": "R&B", "Playlist Items": []}])
        self.assertEqual(titles(self.take(text)["missing"]), ["Gone <live>"])
        first = self.exported()
        self.assertEqual(self.marks("playCount"),
                         {"Shore/Anchor": 7, "Été/C++ à 100%": 2, "None/Gone <live>": 1})
        self.assertEqual(self.marks("rating"), {"Shore/Anchor": 4, "Shore/Shore": 3})
        self.assertEqual(self.marks("playedAt"), {"Shore/Anchor": PLAYED})
        self.assertEqual(set(self.marks("favouriteAt")), {"Shore/Anchor", "Shore/Tide"})
        self.assertEqual({each["name"]: titles(each["items"]) for each in first["playlists"]},
                         {"R&B": ["Tide", "Gone <live>?", "Anchor", "Tide"], "R&B (2)": []})
        self.take(text)
        self.assertEqual(self.exported(), first)
        self.assertIn("cut off", self.refusal(text[:-200]))
        too_many = library_xml([], [{"Playlist Items": []}] * 1001)
        self.assertIn("1000 playlists", self.refusal(too_many[:-9]))

    def test_an_itunes_library_may_have_characters_that_xml_forbids(self):
        text = library_xml([{"Name": "Anchor", "Comments": "\x00\x03\x1b", "Play Count": 7},
                            {"Name": "R&B", "Comments": "\ufffe", "Play Count": 1},
                            {"Name": "Été & Co", "Play Count": 2}]).replace("R&#38;B", "R&amp;B")
        for encoding in "utf-8", "utf-8-sig", "utf-16":
            (self.pc.folder / "file").write_text("\n" + text, encoding)
            self.pc.run("personal", "import", "file")
            self.assertEqual(self.marks("playCount"),
                             {"Shore/Anchor": 7, "None/R&B": 1, "None/Été & Co": 2})

    def test_only_the_owner_imports_for_a_person_who_gets_only_what_they_see(self):
        self.pc.run("person", "add", "Ben", "--folder", "Ann")
        ben = self.phone("--person", "Ben")
        marks = [{"title": title, "playCount": 2} for title in ("Anchor", "Intro")]
        self.assertEqual(titles(self.take(marks, "--person", "ben")["missing"]), ["Intro"])
        self.assertEqual(titles(ben.at_home("GET", "views/most-played")["items"]), ["Anchor"])
        self.assertEqual(self.marks("playCount"), {})
        self.pc.run("personal", "import", "file", "--person", "Bem", code=NOT_FOUND)
        self.assertEqual(ben.send("POST", f"/api/v1/{ben.home}/personal?person=Ben", marks)[0], 403)
        login = {"url": ORIGIN, "user": "a", "password": "b"}
        self.assertEqual(ben.send("POST", "/api/v1/manage/subsonic-export", login)[0], 403)

    def test_a_subsonic_server_is_read_by_the_command_and_for_the_app(self):
        """The server is this home, whose owner's data goes to Ben."""
        self.take({"marks": [{"title": "Tide", "album": "Live", "playCount": 4, "playedAt": PLAYED,
                              "rating": 5, "favouriteAt": PLAYED},
                             {"collection": "album", "title": "Shore", "artist": "Ann",
                              "rating": 2},
                             {"collection": "artist", "title": "Ann", "favouriteAt": PLAYED}],
                   "playlists": [{"name": "Sea", "comment": "Blue", "createdAt": PLAYED,
                                  "items": [{"title": "Intro"}, {"title": "Anchor"}]}]})
        made, ben = self.ask("app-password", "create", "Move"), self.phone("--person", "Ben")
        command = ("personal", "import", ORIGIN, "--user", made["user"], "--password-file",
                   "password", "--person", "Ben")
        (self.pc.folder / "password").write_text("wrong\n")
        self.assertIn("refuses this user name", self.pc.run(*command, code=USAGE))
        (self.pc.folder / "password").write_text(made["password"] + "\n")
        for _ in range(2):
            self.assertEqual(self.ask(*command), {"missing": []})
            anns = self.pc.run("personal", "export", "-").replace(f"{self.media}/", "")
            self.assertEqual(ben.at_home("GET", "personal"), json.loads(anns))
        ann, marks = self.phone(), []
        login = {"url": f"{ORIGIN}/app/#/album", "user": made["user"], "password": made["password"]}
        while login.get("cursor", "first"):
            part = ann.call("POST", "manage/subsonic-export", login)
            marks, login["cursor"] = marks + part["marks"], part.get("next")
        self.assertEqual(titles(marks), ["Tide", "Shore", "Ann"])
        self.assertNotIn(made["password"], (self.pc.folder / "log").read_text())

    def test_the_habits_of_other_servers_are_understood(self):
        url = self.url_of(OtherServer)
        command = ("personal", "import", "--user", "ann", "--password-file", "password")
        self.assertIn("redirects", self.pc.run(*command, f"{url}/moved", code=USAGE))
        self.assertEqual(self.ask(*command, f"{url}/stuck", "--preview")["matched"], 2)
        self.assertRegex(" ".join(self.ask(*command, url)["notes"]),
                         '"Gone" is left out.*"Public" is left out')
        self.assertEqual([self.marks(name) for name in ("playCount", "playedAt", "rating")],
                         [{"Shore/Anchor": 3}, {"Shore/Anchor": PLAYED}, {"Live/Tide": 2}])
        self.assertEqual(titles(self.entries("Mine")), ["Tide"])

    def test_marks_that_a_server_keeps_with_folders_go_to_albums_and_artists(self):
        report = self.ask("personal", "import", self.url_of(FolderServer), "--user", "ann",
                          "--password-file", "password")
        self.assertEqual(report["missing"], [])
        self.assertEqual(self.marks("rating"), {"Shore/Shore": 4})
        self.assertEqual(titles(self.view("favourites")), ["Ann"])

    def test_nfo_files_give_watched_marks_and_positions(self):
        for name, stated in (("Seen", "<playcount>2</playcount>"),
                             ("Begun", "<resume><position>1.5</position><total>9</total></resume>"),
                             ("New", "<playcount>0</playcount>"),
                             ("Beloved", "<isuserfavorite>true</isuserfavorite>")):
            film = ffmpeg(self.media / f"Films/{name} (2001).mkv", "-f", "lavfi", "-i",
                          f"testsrc=s=32x32:r=1:d={len(name)}")
            film.with_suffix(".nfo").write_text(f"<movie><title>{name}</title>{stated}</movie>")
        self.rescan()
        self.assertEqual(self.ask("personal", "import", "--nfo", "--preview")["matched"], 3)
        self.assertEqual(self.exported()["marks"], [])
        self.ask("personal", "import", "--nfo")
        first = self.exported()
        self.assertEqual((self.marks("playCount"), self.marks("positionMs")),
                         ({"None/Seen": 2}, {"None/Begun": 1500}))
        self.assertEqual(titles(self.view("favourites")), ["Beloved"])
        self.ask("personal", "import", "--nfo")
        self.assertEqual(self.exported(), first)


if __name__ == "__main__":
    unittest.main(verbosity=2)
