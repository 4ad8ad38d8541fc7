"""A rule means what its author meant: for every reader, and in Navidrome's .nsp files."""

import json
import unittest

from access.family_site import FamilySite, titles
from outputs.dlna_site import write_track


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


class SmartPlaylistsTest(FamilySite):
    def setUp(self):
        super().setUp()
        shore = {"TPE1": "Ann", "TALB": "Shore", "TCON": "Jazz"}
        write_track(self.media / "Ann/1.mp3", TIT2="tide", TYER=1999, TBPM=90, **shore)
        write_track(self.media / "Ann/2.mp3", TIT2="Gull", TYER=2011, TORY=1973, TBPM=120,
                    TCOM="Kim/Lee", **shore)
        for name in ("Calm", "Scary"):
            write_track(self.media / f"Music/Children/{name}/1.mp3", TIT2=name, TPE1="Bo",
                        TALB=name)

    def write(self, path, rules):
        (self.media / path).parent.mkdir(parents=True, exist_ok=True)
        (self.media / path).write_text(json.dumps(rules))

    def create(self, phone, name, rules):
        return phone.call("POST", f"{phone.home}/playlists",
                          {"name": name, "rules": rules, "shared": True})

    def songs_of(self, phone):
        return {each["title"]: " ".join(titles(
                    phone.call("GET", f"{phone.home}/items?parent={each['id']}")["items"]))
                for each in phone.call("GET", f"{phone.home}/views/playlists")["items"]}

    def test_an_nsp_file_gives_the_songs_that_it_gave_in_navidrome(self):
        for number, (rules, _) in enumerate(AS_IN_NAVIDROME):
            self.write(f"Lists/{number}.nsp", rules)
        self.write("Other/0.nsp", only({"is": {"title": "Calm"}}, name="Namesake"))
        self.start()
        ann = self.phone()
        ann.call("POST", f"{ann.home}/items/{self.ids()['tide']}/plays")
        for item in (self.ids("albums")["Shore"], self.ids("artists")["Bo"]):
            ann.call("PUT", f"{ann.home}/items/{item}/favourite")
        self.pc.run("playlist", "create", "Copy", "--rules", self.media / "Lists/2.nsp")
        self.create(ann, "Own order", only(JAZZ))
        self.create(ann, "Own year", AS_IN_NAVIDROME[2][0])
        self.assertEqual(self.songs_of(ann), {
            **{str(number): songs for number, (_, songs) in enumerate(AS_IN_NAVIDROME)},
            "Namesake": "Calm", "Copy": "Gull", "Own order": "tide Gull", "Own year": ""})

    def test_a_readers_limit_only_takes_songs_away(self):
        self.write("Music/Children/File.nsp", only({"notInPlaylist": {"name": "Banned"}}))
        self.start()
        self.pc.run("person", "add", "Ben", "--folder", "Music/Children")
        ann, ben = self.phone(), self.phone("--person", "Ben")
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
        self.pc.run("person", "add", "Ben", "--folder", "Music/Children")
        ann, ben = self.phone(), self.phone("--person", "Ben")
        best = ben.call("POST", f"{ben.home}/playlists",
                        {"name": "Best", "items": [self.ids()["Calm"]], "shared": True})["id"]
        self.pc.run("playlist", "create", "Private", self.ids()["Gull"])
        self.create(ann, "In", only({"any": [inside(name="best")]}))
        rest = self.create(ben, "Rest", only({"notInPlaylist": {"name": "Best"}}))["id"]
        # Ann has a playlist of the second name, which her rule must not come to mean.
        for name in ("Top", "Private", "Again"):
            ben.call("PATCH", f"{ben.home}/playlists/{best}", {"name": name})
            found = self.songs_of(ann)
            self.assertEqual((found["In"], found["Rest"]), ("Calm", "Scary"), name)
            self.assertEqual(ben.call("GET", f"{ben.home}/items/{rest}")["rules"],
                             only({"notInPlaylist": {"name": name}}))
        ben.send("DELETE", f"/api/v1/{ben.home}/playlists/{best}")
        self.assertEqual(ben.call("GET", f"{ben.home}/items/{rest}")["problem"],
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
            ann.call("PATCH", f"{ann.home}/playlists/{own['id']}",
                     {"rules": only({"is": {"genre": genre}})})
            self.assertEqual(self.songs_of(ann)["a"], songs)
        self.assertEqual(problems().keys(), wanted.keys() - {"a.nsp", "b.nsp", "Own"})


if __name__ == "__main__":
    unittest.main(verbosity=2)
