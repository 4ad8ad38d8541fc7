"""A link, a share or a limit shows the item for which it was made, or nothing."""

import json
import shutil
import unittest

from access.family_site import ffmpeg, make_song
from access.lost_access_site import AccessSite, make_picture
from cluster import wait_for
from home.backup_site import amid_rows, flip_text


class LinksTest(AccessSite):
    def test_a_link_to_a_deleted_file_waits_for_the_same_content(self):
        scan = make_picture(self.music / "Scans/scan.jpg", "red")
        self.start()
        link = self.link("Scans/scan.jpg")
        scan.rename(self.work / "binned.jpg")
        self.assertFalse(self.shows(link))
        make_picture(scan, "blue")
        self.assertFalse(self.shows(link))
        self.start()
        shutil.copy(self.work / "binned.jpg", scan)
        self.assertTrue(self.shows(link))

    def test_a_link_survives_retagging_but_not_another_song(self):
        song = make_song(self.music / "Singles/song.mp3", 300, title="Old")
        self.start()
        link = self.link("Singles/song.mp3")
        ffmpeg(self.work / "new.mp3", "-i", song, "-c", "copy", title="New").rename(song)
        self.assertTrue(self.shows(link))
        make_song(song, 700, title="New")
        self.assertFalse(self.shows(link))

    def test_a_link_to_an_album_follows_its_songs_and_not_its_name(self):
        first = make_song(self.music / "Memos/1.mp3", 300, album="Memos", artist="Me")
        self.start()
        link = self.link("Memos")
        second = make_song(self.music / "Memos/2.mp3", 400, album="Memos", artist="Me")
        self.rescan()
        first.unlink()
        self.assertTrue(self.shows(link))
        second.unlink()
        make_song(self.music / "Diary/1.mp3", 500, album="Memos", artist="Me")
        self.assertFalse(self.shows(link))

    def test_a_link_to_a_playlist_file_survives_an_edit_but_not_a_deletion(self):
        one, two = sorted(song.name for song in self.music.glob("0*"))[:2]
        playlist = self.music / "Party.m3u"
        playlist.write_text(f"{one}\n")
        self.start()
        link = self.link(self.pc.view("playlists")[0]["id"])
        playlist.write_text(f"{one}\n{two}\n")
        self.rescan()
        self.assertIn("It withholds 1 file ", self.pc.run("link", "ls"))
        self.assertIn("now shows all", self.pc.run("link", "confirm", link["id"]))
        self.assertTrue(self.shows(link))
        playlist.unlink()
        self.rescan()
        playlist.write_text(f"{two}\n")
        self.assertFalse(self.shows(link))

    def test_a_linked_playlist_does_not_show_the_next_picture_of_a_name(self):
        scan = make_picture(self.music / "Letters/letter.jpg", "red")
        self.start()
        items = [self.pc.view("photos")[0]["id"]]
        playlist = self.pc.call("POST", "playlists", {"name": "P", "items": items}, 201)
        link = self.link(playlist["id"])
        entries = f"/api/v1/shared/{link['url'].rsplit('/', 1)[1]}/items"
        scan.rename(self.work / "binned.jpg")
        self.rescan()
        self.pc.stop()
        make_picture(scan, "blue")
        self.start()
        self.assertEqual(json.loads(self.pc.at_public(entries)[2])["items"], [])
        (self.work / "binned.jpg").rename(scan.with_name("back.jpg"))
        self.rescan()
        entry, = json.loads(self.pc.at_public(entries)[2])["items"]
        self.assertEqual(entry["fileName"], "back.jpg")

    def test_a_month_cannot_be_linked(self):
        make_picture(self.music / "Holiday/beach.jpg", "red")
        self.start().call("POST", "links", {"item": self.pc.view("months")[0]["id"]}, 400)

    def test_a_guest_does_not_learn_the_languages_of_the_owner(self):
        ffmpeg(self.music / "Film (2020).mp4", "-f", "lavfi", "-i", "color=s=64x64:d=1")
        self.start().call("PUT", "languages", {"sound": "de"})
        link = self.link("Film (2020).mp4")
        self.assertIn("languages", self.pc.call("GET", f"items/{link['item']}"))
        shown = self.pc.at_public("/api/v1/shared/" + link["url"].rsplit("/", 1)[1])[2]
        self.assertNotIn("languages", json.loads(shown)["item"])


class FoldersTest(AccessSite):
    def setUp(self):
        super().setUp()
        self.kids = self.music / "Kids"
        make_song(self.kids / "song.mp3", 300, title="Rhyme")
        self.start()
        self.ben = self.limit_ben("Kids")

    def assert_ben_sees(self, *titles):
        self.rescan()
        self.assertEqual(self.tracks_of(self.ben), list(titles))
        self.assertEqual("lostFolders" in self.pc.ask("person", "ls")[0], not titles)

    def test_a_new_folder_of_that_name_is_not_given_but_the_old_one_is_again(self):
        self.kids.rename(self.work / "binned")
        self.assert_ben_sees()
        make_song(self.kids / "other.mp3", 400, title="Diary")
        self.assert_ben_sees()
        self.assertIn("Ben has lost their folder", self.pc.finding("access"))
        (self.work / "binned").rename(self.music / "Back")
        self.assert_ben_sees("Rhyme")

    def test_a_folder_that_is_swapped_unseen_must_be_a_copy(self):
        self.pc.stop()
        self.kids.rename(self.work / "old")
        shutil.copytree(self.work / "old", self.kids, copy_function=shutil.copy)
        self.start()
        self.assert_ben_sees("Rhyme")
        self.pc.stop()
        shutil.rmtree(self.kids)
        make_song(self.kids / "song.mp3", 400, title="Diary")
        self.start()
        self.assert_ben_sees()

    def test_a_restore_does_not_revive_a_limit_whose_name_was_reused(self):
        self.pc.back_up()
        shutil.rmtree(self.kids)
        self.rescan()
        make_song(self.kids / "other.mp3", 400, title="Diary")
        self.pc.stop()
        self.pc.operate("backup", "restore")
        self.start()
        self.assert_ben_sees()

    def test_a_media_folder_is_the_same_item_alone_and_among_others(self):
        def browse(parent=""):
            page = self.pc.at_public(f"/api/v1/{self.pc.base}/items?{parent}", self.ben)[2]
            return {item["title"]: item["id"] for item in json.loads(page)["items"]}

        titles = sorted(track["title"] for track in self.pc.view("tracks"))
        top = [item["id"] for item in self.pc.call("GET", "items")["items"]]
        films = make_song(self.work / "Films/theme.mp3", 500, title="Theme").parent
        for typed in (self.music, "Music"):
            self.assertEqual(self.pc.run("person", "limit", "Ben", "--folder", typed),
                             "Ben sees only Music.")
        link = self.link(browse()["Music"])
        for folders in ([self.music, films], [self.music]):
            self.pc.page.call("PUT", "setup/folders", {"folders": list(map(str, folders))})
            self.assert_ben_sees(*titles)
            self.assertEqual(list(browse(f"parent={browse()['Music']}").values()), top)
            self.assertTrue(self.shows(link))
        self.start()
        self.assert_ben_sees(*titles)
        self.assertEqual([item["id"] for item in self.pc.call("GET", "items")["items"]], top)
        self.assertNotIn(link["item"], str(self.pc.call("GET", "search?q=Music")))

    def test_another_folder_in_the_place_of_the_only_media_folder_is_not_given(self):
        self.pc.run("person", "limit", "Ben", "--folder", self.music)
        self.pc.stop()
        self.music.rename(self.work / "binned")
        make_song(self.music / "other.mp3", 400, title="Diary")
        self.start()
        self.assert_ben_sees()

    def test_a_path_on_disk_must_lie_in_a_media_folder(self):
        for path in ("/mnt/not-served/Kids", self.music / "../Other/Kids"):
            done = self.pc.attempt("person", "limit", "Ben", "--folder", path)
            self.assertIn(str(path), done.stderr)
        self.assertEqual(self.pc.run("person", "limit", "Ben", "--folder", f"{self.kids}/"),
                         "Ben sees only Kids.")


class RestoreTest(AccessSite):
    def reuse_a_name(self):
        """Limits Ben to a folder whose first name a private folder has now, and stops the home."""
        make_song(self.music / "New folder/song.mp3", 300, title="Rhyme")
        self.rescan()
        (self.music / "New folder").rename(self.music / "Kids")
        ben = self.limit_ben("Kids")
        link = self.link("/Kids")
        make_song(self.music / "New folder/song.mp3", 400, title="Diary")
        self.rescan()
        self.pc.stop()
        return ben, link

    def test_no_restore_moves_a_limit_or_a_link_to_another_folder(self):
        backup = self.start().back_up()
        for _ in range(2):
            ben, link = self.reuse_a_name()
            said = self.pc.operate("backup", "restore", backup)
            self.assertIn("Ben has lost their folder", said)
            self.assertIn(link["id"], said)
            self.start()
            self.assertEqual((self.tracks_of(ben), self.shows(link)), ([], False))
            self.assertIn("Ben sees nothing", self.pc.run("person", "ls"))
            self.pc.ask("person", "remove", "Ben")
            for name in ("Kids", "New folder"):
                shutil.rmtree(self.music / name)
            self.pc.stop()
            self.pc.operate("backup", "restore", backup)
            self.start()

    def test_a_restore_names_the_share_that_has_lost_its_folder(self):
        joining = self.joining()
        pc = self.pc.up(*joining, "--name", "Attic", "--media", self.music).settle()
        backup = pc.back_up()
        make_song(self.music / "Kids/song.mp3", 300)
        self.rescan()
        self.machine("bob").create_account("bob", joining[1])
        wait_for("the share", lambda: pc.attempt("share", "create", "Attic:Kids", "--to", "bob",
                                                 "--yes").returncode == 0, pause=0.5)
        share, = json.loads(pc.run("share", "ls", "--json"))["given"]
        self.assertIs(share["lost"], False)
        (self.music / "Kids").rename(self.work / "binned")
        lost = f"share {share['number']} has lost its folder"
        wait_for("the home to know the share", lambda: lost in pc.finding("access"), pause=0.5)
        self.assertIs(json.loads(pc.run("share", "ls", "--json"))["given"][0]["lost"], True)
        (self.work / "binned").rename(self.music / "Kids")
        pc.stop()
        self.assertIn(lost, pc.operate("backup", "restore", backup))
        self.assertIn(lost, pc.up().settle().finding("access"))

    def test_a_repair_without_a_backup_moves_no_limit_and_keeps_links_to_files(self):
        for number in range(60):  # So many that the catalogue has blocks of its own.
            shutil.copy(min(self.music.glob("*.mp3")), self.music / f"{number:02} copy.mp3")
        self.start()
        of_file = self.link("00 copy.mp3")
        ben, of_folder = self.reuse_a_name()
        self.start().stop()
        shutil.rmtree(self.pc.data / "backups", ignore_errors=True)
        flip_text(self.pc.data, b" copy.mp3", amid_rows)
        self.start().said("log.repaired.*lost their item")
        self.assertEqual((self.tracks_of(ben), self.shows(of_folder), self.shows(of_file)),
                         ([], False, True))

    def test_a_restore_into_a_new_folder_keeps_phones_from_the_renderers(self):
        self.start().stop()
        (self.pc.data / "screens.json").write_text('{"version":1,"phonesUseRenderers":true}')
        new = self.home("new")
        said = new.operate("backup", "restore", self.pc.back_up())
        self.assertIn("hearth screen phones on", said)
        self.assertIs(json.loads((new.data / "screens.json").read_text())["phonesUseRenderers"],
                      False)

    def test_the_doctor_mentions_a_first_run_that_was_never_finished(self):
        self.assertIn("setup link", self.pc.up("--standalone").finding("setup"))


if __name__ == "__main__":
    unittest.main()
