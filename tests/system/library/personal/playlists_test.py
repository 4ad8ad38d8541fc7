"""Playlist files, smart playlists, and those that a family shares."""

import json
import shutil
import unittest

from access.family_site import FamilySite, titles
from ffmpeg_tools import make
from library.films.evening_library import put
from outputs.dlna_site import write_track

SHORE = ["01 Anchor.mp3", "02 Tide.mp3", "03 Gull.mp3"]


def only(*conditions, **more):
    return {"all": list(conditions), **more}


def inside(**reference):
    return {"inPlaylist": reference}


JAZZ = {"is": {"genre": "Jazz"}}
# Each file with the songs that Navidrome's source gives for it. "tide" has been played, its album
# is a favourite, and so is the artist Bo.
AS_IN_NAVIDROME = [
    (only(JAZZ), "Gull tide"),
    (only(JAZZ, order="desc"), "tide Gull"),
    (only({"inTheRange": {"year": [1970, 1979]}}), "Gull"),
    (only({"is": {"releaseYear": 2011}}), "Gull"),
    (only({"startsWith": {"date": "197"}}), "Gull"),
    (only({"before": {"date": "1980-01-01"}}), "Calm Gull Scary"),
    (only({"isNot": {"bpm": 90}}), "Gull"),
    (only({"is": {"composer": "Lee"}}), "Gull"),
    (only({"contains": {"title": "c_l%"}}), "Calm"),
    (only({"is": {"title": ["Calm", "Gull"]}}), "Calm Gull"),
    (only({"is": {"albumLoved": True}}), "Gull tide"),
    (only({"gt": {"albumPlayCount": 0}}, {"is": {"albumSongCount": 2}}), "Gull tide"),
    (only({"is": {"artistLoved": True}}), "Calm Scary"),
    (only({"is": {"artistPlayCount": 1}}, {"is": {"library_id": 1}}), "Gull tide"),
    (only(JAZZ, {"isMissing": {"lyrics": True}}, {"is": {"missing": False}}, offset=1),
     "Gull tide"),
    (only({"gt": {"playCount": -1}}, limitPercent=50, sort="-title"), "tide Scary"),
    ({"any": [{"contains": {"artist": f"A band of {n}"}} for n in range(465)] + [JAZZ]},
     "Gull tide"),
    (only(inside(path="../Lists/0.nsp"), {"is": {"playCount": 0}}), "Gull"),
]


class PlaylistSite(FamilySite):
    def write(self, path, *lines):
        """A line may also be the rules of a smart playlist."""
        texts = (line if isinstance(line, str) else json.dumps(line) for line in lines)
        put(self.media / path, "\n".join(texts) + "\n")

    def lists_of(self, phone):
        return {each["title"]: titles(phone.at_home("GET", f"items?parent={each['id']}")["items"])
                for each in phone.at_home("GET", "views/playlists")["items"]}

    def limited_ben(self, folder):
        """Returns the phone of a new person who sees only this folder."""
        self.pc.run("person", "add", "Ben", "--folder", folder)
        return self.phone("--person", "Ben")


class PlaylistsTest(PlaylistSite):
    def setUp(self):
        super().setUp()
        self.shore = self.media / "Ann/Shore"
        for number, name in enumerate(SHORE, 1):
            write_track(self.shore / name, TIT2=name[3:-4], TPE1="Ann", TALB="Shore", TRCK=number,
                        TCON="Folk; Jazz", TYER=1999)
        write_track(self.media / "Kids/Rhyme.mp3", TIT2="Rhyme", TPE1="Bö feat. Ann", TALB="Bed",
                    TCON="Children", TYER=2015, TBPM=90)

    def skipped(self):
        return {each["reason"]: each["count"]
                for each in self.at_home("GET", "scan").get("skipped", [])}

    def test_a_playlist_file_follows_its_songs_and_tells_what_is_missing(self):
        lines = [f"../Ann/Shore/{name}" for name in (SHORE[1], "09 Never.mp3", SHORE[0])]
        self.write("Lists/old.m3u", *lines)
        self.write("Lists/radio.pls", "[playlist]", f"File1={lines[0]}")
        self.start()
        shore = self.shore.rename(self.media / "Ann/1999 - Shore")
        self.rescan()
        self.assertEqual(titles(self.entries("old")), ["Tide", "09 Never?", "Anchor"])
        self.pc.stop()
        (shore / SHORE[1]).rename(self.media / "Kids/Moved.mp3")
        (shore / SHORE[0]).unlink()
        self.write("Lists/old.m3u", "../Kids/Rhyme.mp3", *lines)
        self.start()
        self.assertEqual(titles(self.entries("old")), ["Rhyme", "Tide", "09 Never?", "Anchor?"])
        self.assertEqual([(each["childCount"], each.get("missingCount"))
                          for each in self.view("playlists")], [(2, 2), (1, None)])
        self.assertEqual(self.skipped(), {"missing_entry": 2})
        write_track(self.media / "Better/Anchor.mp3", TIT2="Anchor", TPE1="Ann", TALB="Shore")
        write_track(self.shore / "09 Never.mp3", TIT2="At last")
        self.rescan()
        self.assertEqual(titles(self.entries("old")), ["Rhyme", "Tide", "At last", "Anchor"])

    def test_a_limited_person_learns_nothing_from_a_playlist_file(self):
        self.write("Kids/Mixed.m3u", "Rhyme.mp3", "../Private/Secret.mp3",
                   *(f"../Ann/Shore/{name}" for name in SHORE))
        self.start()
        (self.shore / SHORE[0]).unlink()
        self.rescan()
        ben = self.limited_ben("Kids")
        self.assertEqual(self.lists_of(ben), {"Mixed": ["Rhyme"]})
        self.assertNotIn("missingCount", str(ben.at_home("GET", "views/playlists")))

    def test_rules_and_imports_tell_nothing_of_the_folders_above_a_persons_own(self):
        self.start()
        ben = self.limited_ben("Ann/Shore")
        for folder in ("Ann", "Shore"):
            rules = only({"contains": {"filepath": f"{folder}/"}})
            ben.at_home("POST", "playlists", {"name": folder, "rules": rules})
        self.assertEqual(self.lists_of(ben), {"Ann": [], "Shore": ["Anchor", "Tide", "Gull"]})
        guesses = [f"{above}/Shore/{SHORE[0]}" for above in ("Ann", "Other")]
        preview = ben.at_home("POST", "personal?preview=true", guesses)
        self.assertEqual(preview["matched"], 2)

    def test_a_rippers_list_is_no_playlist_but_a_selection_is(self):
        self.write("Ann/Shore/Ann - Shore.m3u", *SHORE)
        self.write("Ann/Shore/00-rip.m3u", *(name.replace("mp3", "wav") for name in SHORE))
        self.write("Ann/Shore/absolute.m3u8", *(f"D:\\Rips\\Disc\\{name}" for name in SHORE))
        self.write("Ann/Ann - Shore.m3u", *(f"Shore/{name}" for name in SHORE))
        self.write("Ann/Shore/Best.m3u", *SHORE[:2])
        self.write("Ann/Shore/Backwards.m3u", *reversed(SHORE))
        self.write("Ann/Shore/More.m3u", *SHORE, "../../Kids/Rhyme.mp3")
        self.write("Lists/Shore.m3u", *(f"../Ann/Shore/{name}" for name in SHORE))
        self.start()
        self.assertEqual(titles(self.view("playlists")), ["Backwards", "Best", "More", "Shore"])
        self.assertEqual(self.skipped(), {"album_list": 4})
        shutil.move(self.shore, self.media / "Renamed")
        for name in SHORE:
            (self.media / "Renamed" / name).rename(self.media / "Renamed" / f"Ann - {name}")
        self.start()
        self.assertNotIn("00-rip", titles(self.view("playlists")))

    def test_changed_advances_only_for_a_playlist_that_has_changed(self):
        self.write("Lists/File.m3u", f"../Ann/Shore/{SHORE[2]}")
        self.start()
        app, ann, ids = self.app(), self.phone(), self.ids()
        own = app("createPlaylist", name="Own", songId=ids["Anchor"])["playlist"]["id"]
        for name, rule in (("Played", {"gt": {"playCount": 0}}), ("Old", {"lt": {"year": 2000}})):
            ann.at_home("POST", "playlists", {"name": name, "rules": {"all": [rule]}})

        def times():
            return {each["name"]: each["changed"]
                    for each in app("getPlaylists")["playlists"]["playlist"]}

        def advanced_by(event):
            before = times()
            event()
            return {name for name, time in times().items() if time != before[name]}

        self.assertEqual(advanced_by(lambda: app("scrobble", id=ids["Anchor"])), {"Played"})
        self.assertEqual(advanced_by(lambda: app("scrobble", id=ids["Anchor"])), set())
        self.assertEqual(advanced_by(lambda: app("updatePlaylist", playlistId=own)), set())
        self.assertEqual(advanced_by(lambda: app("updatePlaylist", playlistId=own, comment="Hi")),
                         {"Own"})
        self.assertFalse(advanced_by(self.start) & {"Own", "File"})
        self.assertEqual(app("getPlaylist", id=own)["playlist"]["comment"], "Hi")
        self.assertEqual(advanced_by(lambda: ((self.shore / SHORE[2]).unlink(), self.rescan())),
                         {"File", "Old"})
        app("updatePlaylist", playlistId=own, comment="")
        self.assertNotIn("comment", app("getPlaylist", id=own)["playlist"])

    def test_the_queue_names_the_app_that_saved_it(self):
        self.start()
        app, song = self.app(), self.ids()["Tide"]
        app("savePlayQueue", id=song, current=song, c="Car radio")
        self.start()
        self.assertEqual(app("getPlayQueue")["playQueue"]["changedBy"], "Car radio")

    def test_the_family_sees_of_a_shared_playlist_what_each_may_see(self):
        self.start()
        ben, cy, ids = self.limited_ben("Kids"), self.phone("--person", "Cy"), self.ids()
        bens_app, cys_app = self.app("A", "--person", "Ben"), self.app("B", "--person", "Cy")
        trip = cys_app("createPlaylist", name="Trip", songId=[ids["Tide"], ids["Rhyme"]])
        trip = trip["playlist"]["id"]
        self.assertEqual(self.lists_of(ben), {})
        cys_app("updatePlaylist", playlistId=trip, public="true")
        self.assertEqual(self.lists_of(ben), {"Trip": ["Rhyme"]})
        cy.at_home("POST", f"playlists/{trip}/items", {"items": [ids["Rhyme"]]})
        self.assertEqual(titles(self.entries("Trip")), ["Tide", "Rhyme", "Rhyme"])
        seen = bens_app("getPlaylist", id=trip)["playlist"]
        self.assertEqual([seen[name] for name in ("owner", "public", "readonly", "songCount")],
                         ["Cy", True, True, 2])
        self.assertEqual(bens_app("deletePlaylist", id=trip)["error"]["code"], 50)
        self.assertEqual(ben.send("PATCH", f"/api/v1/{ben.home}/playlists/{trip}",
                                  {"shared": False})[0], 403)
        self.assertEqual(ben.at_home("GET", "personal")["playlists"], [])
        self.start()
        self.assertEqual(self.lists_of(ben), {"Trip": ["Rhyme", "Rhyme"]})
        self.pc.run("person", "remove", "Cy")
        self.assertEqual(self.lists_of(ben), {})

    def test_a_limited_person_is_not_shown_the_rules_of_a_shared_playlist(self):
        self.start()
        ben, ann = self.limited_ben("Kids"), self.phone()
        rules = {"any": [{"is": {"title": title}} for title in ("Anchor", "Rhyme")]}
        ann.at_home("POST", "playlists", {"name": "Two", "rules": rules, "shared": True})
        self.assertEqual(self.lists_of(ben), {"Two": ["Rhyme"]})
        self.assertNotIn("Anchor", str(ben.at_home("GET", "views/playlists")))

    def test_rules_choose_songs_by_tags_marks_and_dates(self):
        self.write("Lists/Some.m3u", f"../Ann/Shore/{SHORE[2]}")
        self.start()
        ann, ids = self.phone(), self.ids()
        ann.at_home("PUT", f"items/{ids['Gull']}/rating", {"rating": 4})
        ann.at_home("PUT", f"items/{ids['Tide']}/favourite")
        ann.at_home("POST", f"items/{ids['Tide']}/plays")
        ann.at_home("POST", f"items/{ids['Anchor']}/plays", {"playedAt": "2020-09-13"})
        path = f"{ann.home}/playlists"
        path += "/" + ann.call("POST", path, {"name": "Smart", "rules": {"all": []}})["id"]
        for rule, more, wanted in (
                ({"is": {"genre": "JAZZ"}}, {}, "Anchor Tide Gull"),
                ({"isNot": {"genre": "jazz"}}, {}, "Rhyme"),
                ({"is": {"artist": "bo"}}, {}, "Rhyme"),
                ({"notContains": {"title": "e"}}, {}, "Anchor Gull"),
                ({"startsWith": {"filepath": "Kids/"}}, {}, "Rhyme"),
                ({"inTheRange": {"year": [1990, "1999"]}}, {"sort": "title", "limit": 2},
                 "Anchor Gull"),
                ({"gt": {"bpm": 89.5}}, {}, "Rhyme"),
                ({"any": [{"gt": {"rating": 3}}, {"is": {"loved": True}}]},
                 {"sort": "title", "order": "desc"}, "Tide Gull"),
                ({"inTheLast": {"lastPlayed": 7}}, {}, "Tide"),
                ({"notInTheLast": {"lastPlayed": 7}}, {"sort": "-year,-trackNumber"},
                 "Rhyme Gull Anchor"),
                ({"before": {"lastPlayed": "2020-09-14"}}, {}, "Anchor"),
                ({"after": {"date": "2000-01-01"}}, {}, "Rhyme"),
                ({"inPlaylist": {"name": "some"}}, {}, "Gull")):
            with self.subTest(rule):
                ann.call("PATCH", path, {"rules": {"all": [rule], **more}})
                self.assertEqual(self.lists_of(ann)["Smart"], wanted.split())
        for rule, words in (({"is": {"colour": "red"}}, b"no field"),
                            ({"like": {}}, b"no operator"),
                            ({"gt": {"year": "old"}}, b"no number")):
            status, _, said = ann.send("PATCH", f"/api/v1/{path}", {"rules": {"all": [rule]}})
            self.assertEqual((status, words in said), (400, True), said)
        added = ann.send("POST", f"/api/v1/{path}/items", {"items": [ids["Gull"]]})
        self.assertEqual(added[0], 400)
        self.pc.run("personal", "export", "mine.json")
        ann.send("DELETE", f"/api/v1/{path}")
        self.pc.run("personal", "import", "mine.json")
        self.start()
        self.assertEqual(self.lists_of(ann)["Smart"], ["Gull"])

    def test_an_nsp_file_is_a_playlist_by_each_persons_own_marks(self):
        rules = {"name": "Liked ♥", "comment": "Two  spaces", "sort": "random",
                 "any": [{"is": {"loved": True}}, *[{"is": {"title": "http://x " * 9}}] * 70]}
        self.write("Lists/liked.nsp", "// From Navidrome", json.dumps(rules, indent=1))
        self.write("Lists/wrong.nsp", '{"all": [')
        self.start()
        app, ids = self.app("A", "--person", "Ben"), self.ids()
        self.pc.run("library", "favourite", ids["Tide"])
        app("star", id=ids["Gull"])
        self.assertEqual(titles(self.entries("Liked ♥")), ["Tide"])
        [listed] = app("getPlaylists")["playlists"]["playlist"]
        self.assertEqual((listed["comment"], listed["readonly"]), ("Two  spaces", True))
        self.assertEqual(titles(app("getPlaylist", id=listed["id"])["playlist"]["entry"]), ["Gull"])
        self.assertRegex(self.pc.run("library", "status"), r"wrong\.nsp: broken .*--rules")

    def test_an_album_whose_photos_and_clips_are_all_missing_stays_an_album(self):
        files = [make(self.media / "Trip/IMG_0001.jpg", ["color=tan:s=640x480"], "-frames 1"),
                 make(self.media / "Trip/VID_20210501_100000.mp4", ["color=tan:s=64x36:d=1"], "")]
        self.start()
        self.pc.run("playlist", "create", "Trip", *self.ids("photos").values(),
                    *self.ids("clips").values())
        for file in files:
            file.unlink()
        self.rescan()
        (album,) = self.view("playlists")
        self.assertEqual((album.get("photoAlbum"), album["missingCount"]), (True, 2))
        self.assertFalse(self.app()("getPlaylists")["playlists"].get("playlist"))


class SmartPlaylistsTest(PlaylistSite):
    """A rule means what its author meant: for every reader, and in Navidrome's .nsp files."""

    def setUp(self):
        super().setUp()
        shore = {"TPE1": "Ann", "TALB": "Shore", "TCON": "Jazz"}
        write_track(self.media / "Ann/1.mp3", TIT2="tide", TYER=1999, TBPM=90, **shore)
        write_track(self.media / "Ann/2.mp3", TIT2="Gull", TYER=2011, TORY=1973, TBPM=120,
                    TCOM="Kim/Lee", **shore)
        for name in ("Calm", "Scary"):
            write_track(self.media / f"Music/Children/{name}/1.mp3", TIT2=name, TPE1="Bo",
                        TALB=name)

    def create(self, phone, name, rules):
        return phone.at_home("POST", "playlists", {"name": name, "rules": rules, "shared": True})

    def songs_of(self, phone):
        return {name: " ".join(songs) for name, songs in self.lists_of(phone).items()}

    def test_an_nsp_file_gives_the_songs_that_it_gave_in_navidrome(self):
        for number, (rules, _) in enumerate(AS_IN_NAVIDROME):
            self.write(f"Lists/{number}.nsp", rules)
        self.write("Other/0.nsp", only({"is": {"title": "Calm"}}, name="Namesake"))
        self.start()
        ann = self.phone()
        ann.at_home("POST", f"items/{self.ids()['tide']}/plays")
        for item in (self.ids("albums")["Shore"], self.ids("artists")["Bo"]):
            ann.at_home("PUT", f"items/{item}/favourite")
        self.pc.run("playlist", "create", "Copy", "--rules", self.media / "Lists/2.nsp")
        self.create(ann, "Own order", only(JAZZ))
        self.create(ann, "Own year", AS_IN_NAVIDROME[2][0])
        self.assertEqual(self.songs_of(ann), {
            **{str(number): songs for number, (_, songs) in enumerate(AS_IN_NAVIDROME)},
            "Namesake": "Calm", "Copy": "Gull", "Own order": "tide Gull", "Own year": ""})

    def test_a_readers_limit_only_takes_songs_away(self):
        self.write("Music/Children/File.nsp", only({"notInPlaylist": {"name": "Banned"}}))
        self.start()
        ben, ann = self.limited_ben("Music/Children"), self.phone()
        self.pc.run("playlist", "create", "Banned", self.ids()["Scary"])
        self.create(ann, "Safe", only({"notContains": {"filePath": "Music/Children/Scary"}}))
        self.create(ann, "Calm", only({"startsWith": {"filePath": "Music/Children/Calm"}}))
        self.create(ann, "Two", only(sort="title", limit=2))
        self.create(ben, "Bens", only({"notContains": {"filePath": "Music/"}}, limit=2))
        self.create(ann, "Both", only(inside(name="Bens"), inside(name="Safe")))
        self.assertEqual(self.songs_of(ann), {
            "Banned": "Scary", "File": "Calm Gull tide", "Safe": "tide Gull Calm", "Calm": "Calm",
            "Two": "Calm Gull", "Bens": "Calm Scary", "Both": "Calm"})
        self.assertEqual(self.songs_of(ben), {
            "File": "Calm", "Safe": "Calm", "Calm": "Calm", "Two": "Calm", "Bens": "Calm Scary",
            "Both": "Calm"})
        self.assertIn("there is no playlist",
                      self.create(ben, "Spy", only(inside(name="Banned")))["problem"])

    def test_audiobooks_are_left_out_unless_a_rule_asks_for_them(self):
        write_track(self.media / "Audiobooks/Saga/1.mp3", TIT2="Part", TPE1="Cy", TALB="Saga",
                    TCON="Fantasy")
        songs, unplayed = "tide Gull Calm Scary", {"is": {"playCount": 0}}
        self.write("File.nsp", only(unplayed, sort="filePath"))
        self.start()
        ann = self.phone()
        self.pc.run("playlist", "create", "Shelf", self.ids()["Part"])
        cases = {
            "Unplayed": (only(unplayed), songs),
            "Not jazz": (only({"isNot": {"genre": "Jazz"}}), "Calm Scary"),
            "MP3": (only({"is": {"fileType": "mp3"}}), songs),
            "Jazz or unplayed": ({"any": [JAZZ, unplayed]}, songs),
            "Of unplayed": (only(inside(name="Unplayed")), songs),
            "No books": (only({"is": {"audiobook": False}}, {"is": {"artist": "Cy"}}), ""),
            "Books": (only({"is": {"audiobook": True}}, unplayed), "Part"),
            "Folder": (only({"startsWith": {"filePath": "Audiobooks/"}}), "Part"),
            "Genre": (only({"is": {"genre": "Fantasy"}}, inside(name="Unplayed")), "Part"),
            "Author or jazz": ({"any": [{"is": {"artist": "Cy"}}, JAZZ]}, "tide Gull Part"),
            "Of shelf": (only(inside(name="Shelf"), unplayed), "Part")}
        for name, (rules, _) in cases.items():
            self.create(ann, name, rules)
        self.assertEqual(self.songs_of(ann), {"File": songs, "Shelf": "Part",
                                              **{name: each[1] for name, each in cases.items()}})

    def test_a_rule_goes_on_naming_a_playlist_that_is_renamed(self):
        self.start()
        ben, ann = self.limited_ben("Music/Children"), self.phone()
        best = ben.at_home("POST", "playlists",
                           {"name": "Best", "items": [self.ids()["Calm"]], "shared": True})["id"]
        self.pc.run("playlist", "create", "Private", self.ids()["Gull"])
        self.create(ann, "In", only({"any": [inside(name="best")]}))
        rest = self.create(ben, "Rest", only({"notInPlaylist": {"name": "Best"}}))["id"]
        # Ann has a playlist of the second name, which her rule must not come to mean.
        for name in ("Top", "Private", "Again"):
            ben.at_home("PATCH", f"playlists/{best}", {"name": name})
            found = self.songs_of(ann)
            self.assertEqual((found["In"], found["Rest"]), ("Calm", "Scary"), name)
            self.assertEqual(ben.at_home("GET", f"items/{rest}")["rules"],
                             only({"notInPlaylist": {"name": name}}))
        ben.send("DELETE", f"/api/v1/{ben.home}/playlists/{best}")
        self.assertEqual(ben.at_home("GET", f"items/{rest}")["problem"],
                         'there is no playlist "Again": correct or remove that rule')

    def test_rules_that_cannot_work_are_named_until_they_are_mended(self):
        def problems():
            return {each["path"].split("/")[-1]: each["detail"]
                    for each in self.ask("library", "status")["problems"]}

        self.write("a.nsp", only(inside(path="b.nsp")))
        self.write("b.nsp", only(inside(name="Own")))
        self.write("id.nsp", only(inside(id="dVX0hgcj4JJFjTs66xpEqI")))
        self.write("colour.nsp", only({"is": {"colour": "red"}}))
        self.write("sort.nsp", only(JAZZ, sort="colour"))
        self.write("typo.nsp", only(JAZZ, limt=1))
        self.write("second.nsp", only({"is": {"library_id": 2}}))
        self.start()
        ann = self.phone()
        own = self.create(ann, "Own", only({"notInPlaylist": {"name": "a"}}))
        wanted = {"a.nsp": "circle", "b.nsp": "circle", "Own": "circle", "second.nsp": "library_id",
                  "id.nsp": 'no playlist "dVX0', "colour.nsp": '"colour" is no field',
                  "sort.nsp": "sort is ignored", "typo.nsp": '"limt" is ignored'}
        found = problems()
        self.assertEqual(found.keys(), wanted.keys())
        for name, words in wanted.items():
            self.assertIn(words, found[name])
        self.assertCountEqual([each["problem"] for each in self.view("playlists")], found.values())
        self.assertEqual({name for name, songs in self.songs_of(ann).items() if songs},
                         {"sort", "typo"})
        for genre, songs in (("Jazz", "Gull tide"), ("", "Calm Scary")):
            ann.at_home("PATCH", f"playlists/{own['id']}",
                        {"rules": only({"is": {"genre": genre}})})
            self.assertEqual(self.songs_of(ann)["a"], songs)
        self.assertEqual(problems().keys(), wanted.keys() - {"a.nsp", "b.nsp", "Own"})


if __name__ == "__main__":
    unittest.main(verbosity=2)
