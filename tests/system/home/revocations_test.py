"""What was revoked, limited, erased or cleared stays so through copies, moves and restores."""

import shutil
import unittest

from clocks import Clocks
from cluster import wait_for
from home.backup_site import flip
from home.revocations_site import PUT_BACK, FamilyTest
from suite import sweep


class CopyTest(FamilyTest):
    def test_a_folder_that_is_put_back_learns_without_a_question(self):
        pc = self.begin()
        copy = self.copy(pc.data)
        pc.up().settle()
        self.take_away()
        for way in sweep(PUT_BACK[:2], PUT_BACK):
            with self.subTest(way):
                pc.stop()
                if way != PUT_BACK[0]:  # A log that is mixed with later files does not open.
                    shutil.rmtree(pc.data / "log")
                self.put_back(copy, pc.data, way)
                self.assert_taken_away(pc.up().settle())
                self.assertEqual(pc.finding("original"), "")

    def test_a_folder_that_is_put_back_shows_no_more_over_dlna(self):
        pc = self.begin("--dlna", "lo")
        pc.operate("dlna", "on", "--everything")
        copy = self.copy(pc.data)
        pc.up("--dlna", "lo").settle()
        self.narrow_dlna()
        self.put_back(copy, pc.data)
        self.assert_dlna_is_narrow(pc.up("--dlna", "lo"))

    def test_what_was_given_or_stored_since_is_not_taken_away_again(self):
        pc = self.begin()
        self.take_away()
        pc.call("POST", "persons", {"name": "Ben", "everything": True}, 201)
        self.as_ben(pc, "playlists", {"name": "New", "items": [self.song]})
        pc.call("POST", f"items/{self.song}/plays")
        self.put_back(self.copy(pc.data), pc.data)
        pc.up().settle()
        self.assertEqual([len(self.as_ben(pc, f"views/{view}")["items"])
                          for view in ("tracks", "playlists")], [3, 1])
        self.assertEqual(len(pc.view("history")), 1)

    def test_a_moved_folder_is_paused_until_one_confirmation(self):
        pc, new = self.begin(), self.home("new")
        self.take_away()
        shutil.move(self.copy(pc.data), new.data)
        self.assert_paused(new.up())
        self.assert_paused(new.up().settle())
        self.assertIn("hearth backup confirm", new.attempt(
            "link", "create", self.song, "--data", new.data).stderr)
        self.assertIn("is confirmed", new.operate("backup", "confirm"))
        self.assert_taken_away(new)
        wait_for("the check", lambda: '"original":true' in new.admin("/readyz"))
        self.assertIn("nothing to confirm", new.operate("backup", "confirm"))
        self.assert_taken_away(new.up().settle())

    def test_a_record_that_was_put_back_or_damaged_vouches_for_nothing(self):
        pc = self.begin()
        state = pc.folder / ".local/state"
        copies = self.copy(pc.data), self.copy(state)
        pc.up().settle().revoke(self.revoked)
        self.put_back(copies[0], pc.data)
        self.put_back(copies[1], state)
        self.assert_paused(pc.up())
        self.assertEqual(pc.admits(self.revoked), 0)
        pc.revoke(self.revoked)
        (pc.data / "copied").unlink()
        self.assertEqual((pc.admits(self.kept), pc.admits(self.revoked)), (3, 0))

        self.put_back(self.copy(pc.data), pc.data)
        flip(next(state.glob("hearth/*/revocations")), 8 * 60)
        self.assert_paused(pc.up())

    def test_a_container_that_keeps_only_its_data_folder_needs_no_confirmation(self):
        pc = self.begin()
        self.take_away()
        pc.kill()
        shutil.rmtree(pc.folder / ".local/state")
        self.assert_taken_away(pc.up().settle())

    def test_a_revoked_device_waits_for_the_server_after_a_folder_is_put_back(self):
        flags = self.joining()
        pc, laptop = self.pc.up(*flags, "--media", self.music).settle(), self.machine("laptop")
        laptop.start_gateway(flags[1], pc)
        wait_for("the device", lambda: "Dawn" in laptop.attempt("library", "ls").stdout, pause=0.5)
        link = laptop.ask("link", "create", pc.view("tracks")[0]["id"])
        path = "/api/v1/shared/" + link["url"].rsplit("/", 1)[1]
        self.assertEqual(pc.at_public(path)[0], 200)
        copy = self.copy(pc.data)
        pc.up().run("device", "revoke", "--all")
        wait_for("the home to know", lambda: pc.at_public(path)[0] != 200, pause=0.3)
        self.server.stop()
        self.put_back(copy, pc.data)
        self.assertNotEqual(pc.up().at_public(path)[0], 200)


class RestoreTest(FamilyTest):
    def test_a_restore_brings_back_a_playlist_but_nothing_that_was_taken_away(self):
        pc = self.begin()
        backup = pc.back_up()
        self.take_away()
        pc.call("DELETE", f"playlists/{pc.view('playlists')[0]['id']}", status=204)
        pc.stop()
        shutil.rmtree(pc.folder / ".local/state", ignore_errors=True)
        for _ in range(2):
            pc.operate("backup", "restore", backup)
            self.assert_taken_away(pc.up().settle())
            self.assertIn("Early", pc.personal())
            pc.stop()

    def test_a_removed_entry_of_the_history_stays_removed(self):
        pc = self.begin()
        pc.call("PUT", f"items/{self.song}/rating", {"rating": 2})
        backup = pc.back_up()
        removed, *others = pc.call("GET", "history")["entries"]
        pc.call("POST", "history/remove", {"changes": [removed["id"]]}, 204)
        pc.stop()
        pc.operate("backup", "restore", backup)
        self.assertEqual([each["id"] for each in pc.up().call("GET", "history")["entries"]],
                         [each["id"] for each in others])

    def test_an_older_backup_learns_from_its_folder_on_another_pc(self):
        disk = self.work / "disk"
        pc, new = self.begin("--backup-folder", disk), self.home("new")
        older = next(disk.iterdir()) / "older.hearth-backup"
        pc.operate("backup", "create", older)
        self.take_away()
        pc.stop()
        said = new.operate("backup", "restore", older, "--keep-access")
        self.assert_taken_away(new.up().settle())
        self.assertIn("Ben sees only some", said)

    def test_an_older_backup_shows_no_more_over_dlna_on_another_pc(self):
        disk = self.work / "disk"
        pc, new = self.begin("--backup-folder", disk, "--dlna", "lo"), self.home("new")
        pc.operate("dlna", "on", "--everything")
        older = next(disk.iterdir()) / "older.hearth-backup"
        pc.operate("backup", "create", older)
        self.narrow_dlna()
        pc.stop()
        new.operate("backup", "restore", older)
        self.assert_dlna_is_narrow(new.up())

    def test_a_backup_follows_and_displaces_no_daily_one(self):
        clocks = Clocks(self.work)
        self.pc.environment |= clocks.environment
        pc, new = self.begin(), self.home("new")
        daily = [each["file"] for each in pc.backups()]
        self.take_away()

        def newest():
            return max((pc.data / "backups").glob("revocation-*.hearth-backup"), default=None)

        for _ in range(3):
            before = newest()
            clocks.step(31_000)
            pc.call("DELETE", "history", status=204)  # It wakes the thread that waits.
            wait_for("a backup", lambda last=before: newest() != last)
            pc.call("DELETE", "history", status=204)
        pc.stop()
        self.assertEqual([each["file"] for each in pc.backups()][2:], daily)
        self.assertIn(daily[0], pc.operate("backup", "restore"))
        new.operate("backup", "restore", shutil.copy(newest(), self.work), "--keep-access")
        self.assert_taken_away(new.up().settle())


if __name__ == "__main__":
    unittest.main()
