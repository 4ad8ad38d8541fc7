"""Personal data follows real files through what people do to them, and can be taken along."""

import json
import random
import shutil
import unittest

from access.family_site import FamilySite, ffmpeg, make_song, retag, titles
from harness import CONFLICT, USAGE
from suite import long_only, sweep

TAGS = {"artist": "Ann", "album": "First"}


class RecordingsTest(FamilySite):
    def songs(self, *names, suffix=".mp3"):
        return [make_song(self.media / f"Ann/{name}{suffix}", 300 + 70 * number, title=name,
                          track=number + 1, **TAGS) for number, name in enumerate(names)]

    def start_with_playlist(self):
        self.start()
        self.pc.run("playlist", "create", "Mix", *self.ids().values())
        for song in self.ids().values():
            self.pc.run("library", "favourite", song)

    def test_a_better_copy_keeps_star_count_bookmark_and_entry(self):
        (old,) = self.songs("Song")
        self.start_with_playlist()
        app, song = self.app(), self.ids()["Song"]
        app("createBookmark", id=song, position=900)
        app("scrobble", id=song)
        self.songs("Song", suffix=".flac")
        self.rescan()
        app("scrobble", id=next(each["id"] for each in self.view("tracks") if each["id"] != song))
        app("createBookmark", id=song, position=1000)
        old.unlink()
        self.rescan()
        (starred,) = app("getStarred2")["starred2"]["song"]
        self.assertEqual((starred["suffix"], starred["playCount"]), ("flac", 2))
        app("scrobble", id=starred["id"])
        self.assertEqual(app("getBookmarks")["bookmarks"]["bookmark"][0]["position"], 1000)
        self.assertEqual([entry["id"] for entry in self.entries("Mix")], [starred["id"]])

    def test_each_format_tells_a_retag_from_another_song_of_the_same_length(self):
        suffixes = sweep((".mp3", ".ogg"),
                         (".mp3", ".flac", ".m4a", ".ogg", ".opus", ".wav", ".wv"))
        files = [make_song(self.media / f"x/song{suffix}", 300 + 70 * number, title=suffix, **TAGS)
                 for number, suffix in enumerate(suffixes)]
        self.start_with_playlist()
        for file in files:
            title = f"title=New {file.suffix}"
            made = ffmpeg(self.pc.folder / file.name, "-i", file, "-c", "copy", "-metadata:s",
                          title, title=title[6:], artist="Anna", album="Second")
            made.rename(file)
        self.rescan()
        expected = [f"New {suffix}" for suffix in sorted(suffixes)]
        self.assertEqual(titles(self.entries("Mix")), expected)
        for number, file in enumerate(files):
            shutil.copy(file, self.pc.folder)
            make_song(file, 1000 + 70 * number, title="Other", **TAGS)
        self.rescan()
        self.assertEqual(titles(self.entries("Mix")), [title + "?" for title in expected])
        self.assertFalse([track for track in self.view("tracks") if "favouriteAt" in track])
        for file in files:
            shutil.copy(self.pc.folder / file.name, self.media)
        self.rescan()
        self.assertEqual(titles(self.entries("Mix")), expected)

    def test_a_recording_id_and_a_films_name_identify_a_better_copy(self):
        recording = {"MUSICBRAINZ_TRACKID": "b-1"}
        song = make_song(self.media / "a/1.flac", 300, title="Eins", **recording, **TAGS)
        picture = ("-f", "lavfi", "-i", "color=s=64x64:d=2")
        film = ffmpeg(self.media / "Films/Heat (1995) DVDRip.avi", *picture)
        self.start()
        self.pc.run("playlist", "create", "Mix", self.ids()["Eins"], *self.ids("films").values())
        song.unlink()
        film.unlink()
        make_song(self.media / "b/2.ogg", 300, title="One", artist="Anna", **recording)
        ffmpeg(self.media / "Films/Heat.1995.1080p.BluRay.mkv", *picture)
        self.rescan()
        self.assertEqual([entry["fileName"] for entry in self.entries("Mix")],
                         ["2.ogg", "Heat.1995.1080p.BluRay.mkv"])

    def test_a_missing_entry_survives_an_apps_edit_and_only_its_owner_removes_it(self):
        one, two, _ = self.songs("One", "Two", "Zed")
        self.start_with_playlist()
        before, app = self.ids(), self.app()
        kept = one.rename(self.pc.folder / "kept.mp3")
        two.unlink()
        self.start()
        self.assertIn("One · Ann · First (missing)", self.pc.run("playlist", "ls", "Mix"))
        playlist = self.ids("playlists")["Mix"]
        self.assertEqual(titles(app("getPlaylist", id=playlist)["playlist"]["entry"]), ["Zed"])
        app("updatePlaylist", playlistId=playlist, songIndexToRemove=0)
        self.pc.run("playlist", "remove", "Mix", before["Two"])
        self.pc.run("library", "unfavourite", before["Two"])
        self.assertEqual(titles(self.entries("Mix")), ["One?"])
        shutil.copy(kept, self.media / "elsewhere.mp3")
        self.rescan()
        self.assertEqual(titles(self.entries("Mix")), ["One"])
        self.assertEqual(sorted(titles(self.view("favourites"))), ["One", "Zed"])

    @long_only  # Other cases make each of these changes.
    def test_random_changes_to_files_and_folders_lose_nothing(self):
        chance = random.Random(35)
        names = ["A", "B", "C", "D"]
        files, away = dict(zip(names, self.songs(*names), strict=True)), {}
        self.start_with_playlist()
        make_song(self.media / "stays.mp3", 2000)  # An emptied media folder counts as unplugged.
        for step in range(24):
            name = chance.choice(names)
            file, place = files[name], self.media / f"{chance.choice('xyz')}/{step}.mp3"
            place.parent.mkdir(exist_ok=True)
            action = "return" if name in away else chance.choice(
                ["move", "copy", "encode", "retag", "delete", "folder", "restart"])
            if action in ("return", "copy"):
                shutil.copy(away.pop(name, file), place)
                file.unlink(missing_ok=True)
            elif action == "move":
                file.rename(place)
            elif action == "encode":
                ffmpeg(place, "-i", file, "-b:a", f"{64 + 8 * step}k")
                file.unlink()
            elif action == "retag":
                retag(file, place, album=f"Album {step}")
            elif action == "delete":
                away[name] = file.rename(self.pc.folder / f"{step}.mp3")
            elif action == "folder":
                moved = shutil.copytree(file.parent, self.media / f"folder {step}")
                shutil.rmtree(file.parent)
                files = {each: moved / path.name if path.parent == file.parent else path
                         for each, path in files.items()}
            else:
                self.start()
            if action not in ("folder", "restart"):
                files[name] = place
            self.rescan()
            expected = [each + "?" * (each in away) for each in names]
            self.assertEqual(titles(self.entries("Mix")), expected, (step, action))
            self.assertEqual(sorted(titles(self.view("favourites"))), expected, (step, action))

    def test_an_export_is_imported_at_another_home_with_other_files(self):
        one, _ = self.songs("One", "Two")
        self.start_with_playlist()
        self.pc.run("library", "favourite", self.ids("albums")["First"])
        self.pc.run("playlist", "create", "Long", *[self.ids()["One"]] * 2500)
        app = self.app()
        app("scrobble", id=[self.ids()["One"]] * 3)
        app("savePlayQueue", id=list(self.ids().values()), current=self.ids()["One"], position=700)
        self.assertEqual(self.pc.run("playlist", "export", "Mix").splitlines()[:3],
                         ["#EXTM3U", "#EXTINF:2,Ann - One", str(one)])
        self.pc.run("playlist", "export", "Mix", self.media / "Copy.m3u8")
        self.rescan()
        self.assertEqual(titles(self.entries("Copy")), ["One", "Two"])
        exported, marks = self.work / "mine.json", self.view("history")[0]
        self.pc.run("personal", "export", exported)
        self.pc.run("personal", "import", exported)
        self.assertEqual(titles(self.entries("Mix")), ["One", "Two"])
        self.pc.stop()

        self.pc = self.machine("new")
        self.media = self.pc.folder / "Musik"
        self.songs("One", suffix=".flac")
        self.start()
        exported.write_text(exported.read_text(), encoding="utf-16")
        for _ in range(2):
            self.assertIn("Two · Ann", self.pc.run("personal", "import", exported))
        self.assertEqual(titles(self.entries("Mix")), ["One", "Two?"])
        self.assertEqual(len(self.entries("Long")), 2500)
        self.assertEqual(titles(self.view("favourites")), ["First", "Two?", "One"])
        (played,) = self.view("history")
        for field in ("playCount", "playedAt", "favouriteAt"):
            self.assertEqual(played[field], marks[field])
        self.assertEqual(self.app()("getPlayQueue")["playQueue"]["position"], 700)
        self.songs("One", "Two", suffix=".flac")
        self.rescan()
        self.assertEqual(titles(self.entries("Mix")), ["One", "Two"])

    def test_a_bad_file_is_refused_with_its_place_and_changes_nothing(self):
        self.songs("One")
        self.start()
        good = {"format": "hearth personal data", "version": 1,
                "playlists": [{"name": "Neu für Åsa", "items": []}]}
        file = self.pc.folder / "bad.json"
        for text, problem in (
                (json.dumps(good)[:-3], "line 1, column"), ("{}", "not a file of Hearth"),
                (json.dumps({**good, "playlists": [{"name": "a", "itmes": []}]}), "/0/items"),
                (json.dumps({**good, "version": 2}), "upgrade"),
                (json.dumps({**good, "marks": [{"title": "a", "playCount": -1}]}),
                 "/marks/0/playCount"),
                (json.dumps({**good, "marks": [{"title": "a", "playedAt": "today"}]}),
                 "a time such")):
            file.write_text(text)
            self.assertIn(problem, self.pc.run("personal", "import", file, code=USAGE))
        self.assertEqual(self.view("playlists"), [])
        file.write_text(json.dumps(good, ensure_ascii=False), encoding="cp1252")
        self.pc.run("personal", "import", file)
        self.assertEqual(titles(self.view("playlists")), ["Neu für Åsa"])
        song = min(self.media.rglob("*.mp3"))
        before = song.read_bytes()
        for command in (("personal", "export"), ("playlist", "export", "Neu für Åsa")):
            self.assertIn("is there already", self.pc.run(*command, song, code=CONFLICT))
        self.assertEqual(song.read_bytes(), before)


if __name__ == "__main__":
    unittest.main()
