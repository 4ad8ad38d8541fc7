"""Playlist files, smart playlists, and those that a family shares."""

import json
import shutil
import unittest

from access.family_site import FamilySite, titles
from ffmpeg_tools import make
from outputs.dlna_site import write_track

SHORE = ["01 Anchor.mp3", "02 Tide.mp3", "03 Gull.mp3"]


class PlaylistsTest(FamilySite):
    def setUp(self):
        super().setUp()
        self.shore = self.media / "Ann/Shore"
        for number, name in enumerate(SHORE, 1):
            write_track(self.shore / name, TIT2=name[3:-4], TPE1="Ann", TALB="Shore", TRCK=number,
                        TCON="Folk; Jazz", TYER=1999)
        write_track(self.media / "Kids/Rhyme.mp3", TIT2="Rhyme", TPE1="Bö feat. Ann", TALB="Bed",
                    TCON="Children", TYER=2015, TBPM=90)

    def write(self, path, *lines):
        (self.media / path).parent.mkdir(parents=True, exist_ok=True)
        (self.media / path).write_text("\n".join(lines) + "\n")

    def skipped(self):
        return {each["reason"]: each["count"]
                for each in self.ask("library", "status").get("skipped", [])}

    def lists_of(self, phone):
        return {each["title"]: titles(
                    phone.call("GET", f"{phone.home}/items?parent={each['id']}")["items"])
                for each in phone.call("GET", f"{phone.home}/views/playlists")["items"]}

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
        self.pc.run("person", "add", "Ben", "--folder", "Kids")
        ben = self.phone("--person", "Ben")
        self.assertEqual(self.lists_of(ben), {"Mixed": ["Rhyme"]})
        self.assertNotIn("missingCount", str(ben.call("GET", f"{ben.home}/views/playlists")))

    def test_rules_and_imports_tell_nothing_of_the_folders_above_a_persons_own(self):
        self.start()
        self.pc.run("person", "add", "Ben", "--folder", "Ann/Shore")
        ben = self.phone("--person", "Ben")
        for folder in ("Ann", "Shore"):
            ben.call("POST", f"{ben.home}/playlists",
                     {"name": folder, "rules": {"all": [{"contains": {"filepath": f"{folder}/"}}]}})
        self.assertEqual(self.lists_of(ben), {"Ann": [], "Shore": ["Anchor", "Tide", "Gull"]})
        guesses = [f"{above}/Shore/{SHORE[0]}" for above in ("Ann", "Other")]
        preview = ben.call("POST", f"{ben.home}/personal?preview=true", guesses)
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
            ann.call("POST", f"{ann.home}/playlists", {"name": name, "rules": {"all": [rule]}})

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
        self.pc.run("person", "add", "Ben", "--folder", "Kids")
        ben, cy, ids = self.phone("--person", "Ben"), self.phone("--person", "Cy"), self.ids()
        bens_app, cys_app = self.app("A", "--person", "Ben"), self.app("B", "--person", "Cy")
        trip = cys_app("createPlaylist", name="Trip", songId=[ids["Tide"], ids["Rhyme"]])
        trip = trip["playlist"]["id"]
        self.assertEqual(self.lists_of(ben), {})
        cys_app("updatePlaylist", playlistId=trip, public="true")
        self.assertEqual(self.lists_of(ben), {"Trip": ["Rhyme"]})
        cy.call("POST", f"{cy.home}/playlists/{trip}/items", {"items": [ids["Rhyme"]]})
        self.assertEqual(titles(self.entries("Trip")), ["Tide", "Rhyme", "Rhyme"])
        seen = bens_app("getPlaylist", id=trip)["playlist"]
        self.assertEqual([seen[name] for name in ("owner", "public", "readonly", "songCount")],
                         ["Cy", True, True, 2])
        self.assertEqual(bens_app("deletePlaylist", id=trip)["error"]["code"], 50)
        self.assertEqual(ben.send("PATCH", f"/api/v1/{ben.home}/playlists/{trip}",
                                  {"shared": False})[0], 403)
        self.assertEqual(ben.call("GET", f"{ben.home}/personal")["playlists"], [])
        self.start()
        self.assertEqual(self.lists_of(ben), {"Trip": ["Rhyme", "Rhyme"]})
        self.pc.run("person", "remove", "Cy")
        self.assertEqual(self.lists_of(ben), {})

    def test_a_limited_person_is_not_shown_the_rules_of_a_shared_playlist(self):
        self.start()
        self.pc.run("person", "add", "Ben", "--folder", "Kids")
        ann, ben = self.phone(), self.phone("--person", "Ben")
        rules = {"any": [{"is": {"title": title}} for title in ("Anchor", "Rhyme")]}
        ann.call("POST", f"{ann.home}/playlists", {"name": "Two", "rules": rules, "shared": True})
        self.assertEqual(self.lists_of(ben), {"Two": ["Rhyme"]})
        self.assertNotIn("Anchor", str(ben.call("GET", f"{ben.home}/views/playlists")))

    def test_rules_choose_songs_by_tags_marks_and_dates(self):
        self.write("Lists/Some.m3u", f"../Ann/Shore/{SHORE[2]}")
        self.start()
        ann, ids = self.phone(), self.ids()
        ann.call("PUT", f"{ann.home}/items/{ids['Gull']}/rating", {"rating": 4})
        ann.call("PUT", f"{ann.home}/items/{ids['Tide']}/favourite")
        ann.call("POST", f"{ann.home}/items/{ids['Tide']}/plays")
        ann.call("POST", f"{ann.home}/items/{ids['Anchor']}/plays", {"playedAt": "2020-09-13"})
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


if __name__ == "__main__":
    unittest.main(verbosity=2)
