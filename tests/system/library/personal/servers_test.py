"""A move from Navidrome or gonic, and what their apps expect afterwards."""

import unittest

from access.family_site import FamilySite, ffmpeg
from library.personal.other_servers import (Gonic, Navidrome, serving, write_playlist_files,
                                            write_songs)
from outputs.dlna_site import write_track
from people import USAGE


class ServersTest(FamilySite):
    def setUp(self):
        super().setUp()
        write_songs(self.media)
        (self.pc.folder / "password").write_text("secret")

    def take(self, server, *flags, user="ann", **expected):
        return self.pc.run("personal", "import", server.url, "--user", user, "--password-file",
                           "password", *flags, **expected)

    def playlists(self):
        return sorted((each["title"], each["collection"] == "playlistFile", each["childCount"])
                      for each in self.view("playlists"))

    def assert_marks_arrived(self):
        self.assertEqual({each["title"]: each["playCount"] for each in self.view("tracks")},
                         {"Anchor": 7, "Tide": 1})
        self.assertEqual([each["rating"] for each in self.view("albums")], [4])

    def test_navidrome_is_imported_after_the_files(self):
        write_playlist_files(self.media)
        (self.media / "Lists/By rules.m3u").write_text("../Ann - Shore/01 Anchor.mp3")  # Unrelated.
        self.start()
        server = self.enterContext(serving(Navidrome, self.media))
        self.assertIn("refuses this user name", self.take(server, user="anne", code=USAGE))
        self.assertEqual([query for query in server.queries if "p" in query], [])
        said = self.take(server)
        self.assertIn("Imported playlists: 2, marked items: 3.", said)
        self.assertRegex(said, '"Jazz" is left out, because it is there as a file')
        self.assertNotIn("not in the folders", said)
        self.assert_marks_arrived()
        self.assertEqual(self.playlists(), [
            ("By rules", False, 1), ("By rules", True, 1), ("Jazz", False, 1), ("Jazz", True, 1),
            ("Long", True, 400)])
        self.pc.run("person", "add", "Ben", "--folder", "Ann - Shore")
        self.assertIn("playlists: 4,", self.take(server, "--person", "Ben"))  # He sees no file.

    def test_a_copy_gives_way_to_a_later_file_unless_it_was_edited(self):
        self.start()
        server = self.enterContext(serving(Navidrome, self.media))
        self.take(server)
        self.pc.run("playlist", "add", "By rules", self.ids()["Anchor"])
        write_playlist_files(self.media)
        (self.media / "Lists/By rules.nsp").write_text('{"all": [{"is": {"title": "Tide"}}]}')
        self.start()
        self.assertEqual(self.playlists(), [
            ("By rules", False, 2), ("By rules", True, 1), ("Jazz", False, 1), ("Jazz", True, 1),
            ("Long", True, 400)])

    def test_gonic_is_imported_before_and_after_the_files(self):
        self.start()
        server = self.enterContext(serving(Gonic, self.media))
        self.assertEqual(self.take(server), "Imported playlists: 3, marked items: 3.")
        self.assert_marks_arrived()
        write_playlist_files(self.media)
        self.rescan()
        once = [("Jazz", False, 1), ("Jazz", True, 1), ("Jazz (2)", False, 1), ("Long", True, 400)]
        self.assertEqual(self.playlists(), once)
        self.assertIn('playlists: 2, marked items: 3.\nThe playlist "Long"', self.take(server))
        self.assertEqual(self.playlists(), once)

    def test_an_artists_own_albums_come_first_and_a_new_cover_has_a_new_id(self):
        write_track(self.media / "Hits/1.mp3", TIT2="Old", TPE1="Ann", TPE2="Various Artists",
                    TALB="Hits", TYER=1994)
        cover, ids = self.media / "Ann - Shore/cover.jpg", set()
        self.start()
        app = self.app()
        for colour in ("red", "blue"):
            ffmpeg(cover, "-f", "lavfi", "-i", f"color={colour}:s=32x32", "-frames:v", 1)
            self.rescan()
            albums = app("getArtist", id=self.ids("artists")["Ann"])["artist"]["album"]
            self.assertEqual([each["name"] for each in albums], ["Shore", "Hits"])
            ids.add(albums[0]["coverArt"])
        self.assertEqual(len(ids), 2)


if __name__ == "__main__":
    unittest.main()
