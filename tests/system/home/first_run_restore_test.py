"""A home whose data folder is lost comes back in the first run, and where its backups may go."""

import re
import shlex
import shutil
import unittest

from harness import CONFLICT, USAGE
from home.backup_site import HomeTest
from home.lost_home_site import LostHomeTest


class FirstRunTest(LostHomeTest):
    def test_it_ends_with_the_restored_home(self):
        pc = self.lose()
        token = (pc.data / "token").read_text()
        shown = self.restore(self.usb)
        self.assertEqual((shown["state"], pc.base), ("done", self.lost))
        self.assertNotIn("has moved", str(shown))
        self.assertEqual((pc.data / "token").read_text(), token)
        for _ in ("now", "after a restart"):
            setup = pc.page.get("setup")
            self.assertEqual((setup["firstRun"], setup["folders"]), (False, [str(self.music)]))
            self.assert_has(pc.settle(), self.early, kept=0)
            pc.up()

    def test_a_member_comes_back_with_its_server_and_its_settings(self):
        pc = self.pc.up(*self.joining(), "--media", self.music).settle()
        pc.page.call("PUT", "setup/settings", {"followSymlinks": True})
        pc.stop()
        backup = shutil.copy(pc.back_up(), self.work)
        shutil.rmtree(pc.data)
        pc.up("--standalone")
        self.assertEqual(self.restore(backup)["state"], "done")
        self.assertTrue(pc.page.get("setup")["joined"])
        self.assertTrue(pc.page.get("setup/settings")["followSymlinks"]["value"])
        self.assertEqual(pc.page.get("account")["name"], "ann")

    def test_the_command_replaces_an_unused_home(self):
        pc = self.lose()
        pc.stop()
        self.assertNotIn("has moved", pc.operate("backup", "restore", self.usb))
        self.assert_has(pc.up().settle(), self.early, kept=0)

    def test_a_home_that_has_stored_something_stays(self):
        pc = self.lose()
        own = pc.base
        pc.call("POST", "persons", {"name": "Kim", "everything": True}, 201)
        self.assertEqual((self.restore(self.backup)["state"], pc.base), ("failed", own))
        pc.stop()
        self.assertIn("another home", pc.operate("backup", "restore", self.backup, code=CONFLICT))

    def test_a_first_run_that_has_chosen_folders_is_replaced_too(self):
        pc = self.lose()
        pc.page.call("PUT", "setup/folders", {"folders": [str(self.music)]})
        pc.settle()
        shown = self.restore(self.usb)
        self.assertEqual((shown["state"], pc.base), ("done", self.lost))
        self.assertIn("Sign your phones in again", str(shown))
        self.assertNotRegex(str(shown["report"]), r" --\w|home\.\w+=")
        self.assertFalse(pc.page.get("setup")["firstRun"])
        self.assert_has(pc.settle(), self.early, kept=0)

    def test_a_home_that_is_set_up_names_a_command_that_works(self):
        pc = self.lose()
        pc.page.call("PUT", "setup/folders", {"folders": [str(self.music)]})
        pc.page.call("POST", "setup/finish", status=None)
        refusal = pc.page.call("POST", "manage/restore", {"path": str(self.backup)}, 400)["detail"]
        pc.stop()
        pc.data.rename(self.work / "aside")
        pc.run(*shlex.split(re.search("`hearth (.*)`", refusal)[1]))
        self.assert_has(pc.up().settle(), self.early, kept=0)


class BackupPlaceTest(HomeTest):
    def test_a_new_backup_folder_is_outside_the_media(self):
        pc = self.pc.up("--standalone", "--media", self.music)
        (self.work / "link").symlink_to(self.music)
        for path in (self.music, self.music / "backups", self.work / "link/backups"):
            refusal = pc.page.call("PUT", "manage/backup-folder", {"path": str(path)}, 400)
            self.assertIn("outside the media folder", refusal["detail"])
        (self.work / "disk").mkdir()
        pc.page.call("PUT", "manage/backup-folder", {"path": f"{self.work}/disk/backups"}, 204)
        pc.page.call("PUT", "setup/folders", {"folders": [f"{self.work}/disk"]}, 400)
        pc.stop()
        self.assertIn("outside the media folder",
                      pc.operate("home", "--backup-folder", self.music, code=USAGE))
        self.assertEqual(list(self.music.glob("home-*")), [])

    def test_one_that_was_chosen_in_them_keeps_getting_backups(self):
        disk = self.music / "backups"
        pc = self.pc.up("--standalone", "--media", self.music).settle()
        pc.stop()
        own = disk / f"home-{pc.base.removeprefix('homes/')[:16]}"
        own.mkdir(parents=True)
        (pc.data / "backup_folder").write_text(str(own))
        pc.up("--backup-folder", disk).said("backup.made")
        self.assertEqual(len(list(own.glob("*.hearth-backup"))), 1)
        pc.page.call("PUT", "manage/backup-folder", {"path": str(disk)}, 204)
        pc.page.call("PUT", "setup/folders", {"folders": [str(self.music)]})


if __name__ == "__main__":
    unittest.main(verbosity=2)
