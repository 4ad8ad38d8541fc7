"""A home's backups: daily ones, restores, moves to a new PC, and folders that were copied back."""

import datetime
import pathlib
import re
import shutil
import struct
import subprocess
import unittest

from cluster import PROGRAM, wait_for
from harness import CONFLICT, NOT_FOUND
from home.backup_site import FILE, HomeTest, contents, flip, read_entries, write_entries
from suite import sweep

GOLDEN = pathlib.Path(__file__).parents[2] / "golden/backup/v1.hearth-backup"
DAY_MS = 86_400_000


def age(file, days):
    """Replaces a daily backup with one that was made `days` earlier."""
    (kind, key, header), *rest = read_entries(file)
    made_at = struct.unpack_from("<q", header, 32)[0] - days * DAY_MS
    name = datetime.datetime.fromtimestamp(made_at // 1000, datetime.UTC)
    older = file.with_name(name.strftime("%Y-%m-%dT%H%M%SZ.hearth-backup"))
    write_entries(older, [(kind, key, header[:32] + struct.pack("<q", made_at) + header[40:]),
                          *rest])
    return older


class DailyTest(HomeTest):
    def test_a_backup_is_made_when_due_and_seven_are_kept(self):
        pc = self.pc.up("--standalone", "--media", self.music)
        pc.said("backup.made")
        first, = (pc.data / "backups").iterdir()
        self.assertEqual(first.stat().st_mode & 0o777, 0o600)
        wait_for("the metric",
                 lambda: re.search(r"hearth_backup_timestamp_seconds [1-9]", pc.admin("/metrics")))
        pc.up().settle().stop()
        self.assertNotIn("backup.", pc.log())

        old = [age(first, days) for days in range(2, 10)]
        named = shutil.copy(old[-1], first.with_name("named.hearth-backup"))
        first.unlink()
        pc.up().said("backup.unchanged")
        pc.add_playlist("New")
        pc.up().said("backup.made")
        newest, *others = (pathlib.Path(each["file"]) for each in pc.backups() if each["good"])
        self.assertEqual(others, [*old[:6], named])

        rotten = age(newest, 1)
        newest.unlink()
        flip(rotten, 8 * rotten.stat().st_size - 200)
        pc.up().said("backup.made")
        self.assertEqual([each["good"] for each in pc.backups()][:3], [True, False, True])

    def test_the_folder_is_remembered_shared_and_never_made_again(self):
        disk = self.work / "disk"
        disk.mkdir()
        pc, other = self.pc, self.home("other")
        for home in (other, pc):
            home.up("--standalone", "--media", self.music, "--backup-folder", disk)
            home.said("backup.made")
        self.assertEqual((len(list(disk.glob("*/*"))), len(pc.backups())), (2, 1))
        self.assertIn("several homes", self.home("new").operate("backup", "restore", disk, code=2))

        disk.rename(self.work / "unplugged")
        disk.mkdir()
        for flags in (["--backup-folder", disk], []):
            pc.up(*flags)
            self.assertIn("connect its disk", wait_for("doctor", lambda: pc.finding("backup"),
                                                       pause=0.3))
        pc.said("health.failed.*daily backup has failed")
        wait_for("the metric",
                 lambda: 'hearth_health_check_ok{check="backup"} 0' in pc.admin("/metrics"))
        self.assertEqual(list(disk.iterdir()), [])

        (self.work / "unplugged").replace(disk)
        self.assertEqual(pc.up().settle().finding("backup"), "")
        pc.up("--backup-folder", pc.data / "backups").said("backup.made")
        self.assertEqual(len(list((pc.data / "backups").iterdir())), 1)

        pc.up("--backup-folder", disk).settle().stop()
        disk.rename(self.work / "unplugged")
        self.assertIn("connect its disk", pc.operate("backup", "restore", code=NOT_FOUND))


class RestoreTest(HomeTest):
    def test_a_restore_goes_back_in_time_but_keeps_revocations(self):
        pc = self.live()
        self.assertIn("stop the home", pc.operate("backup", "restore", code=CONFLICT))
        pc.stop()
        log = sorted(contents(pc.data / "log").values())
        said = pc.operate("backup", "restore")
        self.assertIn(f"after {pc.backups()[0]['madeAt']} are lost", said)
        self.assertEqual(sorted(contents(next(pc.data.glob("replaced-*/log"))).values()), log)
        self.assert_has(pc.up(), self.early, kept=3)
        self.assertEqual(pc.finding("original"), "")

    def test_a_move_ends_access_unless_it_is_kept(self):
        pc = self.live()
        pc.stop()
        moved = shutil.copytree(self.music, self.work / "Moved")
        shutil.rmtree(self.music)
        new, careless = self.home("new"), self.home("careless")
        self.assertIn("ended: 6", new.operate("backup", "restore", self.backup, "--media", moved))
        self.assert_has(new.up().settle(), self.early, kept=0)
        self.assertEqual((new.base, new.finding("original")), (pc.base, ""))
        self.assertNotEqual((new.data / "token").read_text(), (pc.data / "token").read_text())

        said = careless.operate("backup", "restore", self.backup.parent, "--keep-access")
        self.assertRegex(said, f"(?s)kept: 6.*works again.*{self.music} is not here")
        self.assert_has(careless.up("--media", moved).settle(), self.early, kept=3, revoked=3)

        # The first PC has not heard of what was revoked elsewhere.
        careless.revoke(self.kept)
        self.assertIn("has no logins", pc.operate("backup", "restore", careless.back_up()))
        self.assert_has(pc.up().settle(), self.early, kept=0)

    def test_a_joined_home_moves_and_waits_for_its_server(self):
        pc = self.live(*self.joining(), "--token-file", self.pc.data / "token",
                       "--backup-folder", self.work / "disk")
        self.assertNotIn("backup", (pc.data / "joined.toml").read_text())
        pc.stop()
        backup = shutil.copy(self.backup, self.work)
        shutil.rmtree(self.work / "disk")
        shutil.rmtree(pc.data)
        moved = self.music.rename(self.work / "Moved")
        pc.data = self.work / "elsewhere"
        said = pc.operate("backup", "restore", backup, "--media", moved)
        self.assertRegex(said, "(?s)heard from its server.*backup folder is not here")
        self.assertIn(str(pc.data / "token"), (pc.data / "joined.toml").read_text())
        self.assert_has(pc.up().settle(), self.early, kept=0)
        wait_for("its manager", lambda: "Early" in pc.attempt("playlist", "ls").stdout, pause=0.5)

    def test_what_is_refused_changes_nothing(self):
        pc = self.live()
        pc.stop()
        other = self.home("other").up("--standalone", "--media", self.music).settle()
        foreign = other.back_up()
        whole, entries, bad = self.backup.read_bytes(), read_entries(self.backup), self.work / "bad"
        before = contents(pc.data)

        def refused(words, code=1):
            self.assertIn(words, pc.operate("backup", "restore", bad, code=code))

        refused("No such file", NOT_FOUND)
        for content in (b"", whole[:-1], whole[:len(whole) // 2], whole + b"\0", b"text" * 99):
            bad.write_bytes(content)
            refused("damaged")
        for name in (b"../escaped", b"/tmp/escaped", b"a/../../escaped", b"log/acked", b"lock"):
            write_entries(bad, [*entries, (FILE, name, b"")])
            refused("not allowed")
        write_entries(bad, entries, version=2)
        refused("newer version")
        shutil.copy(foreign, bad)
        refused("another home", CONFLICT)
        self.assertIn("not a backup",
                      pc.operate("backup", "create", pc.data / "identity", code=CONFLICT))
        self.assertEqual(contents(pc.data), before)

        pc.run("node", "init", "gateway", "--data", "gateway")
        self.assertIn("of a gateway",
                      pc.run("backup", "restore", bad, "--data", "gateway", code=CONFLICT))
        pc.run("backup", "restore", "--data", "nothing", code=NOT_FOUND)
        pc.run("backup", "create", "file", "--data", "nothing", code=NOT_FOUND)
        self.assertFalse((pc.folder / "nothing").exists())

    def test_a_restore_that_is_killed_has_happened_or_not(self):
        pc = self.live()
        pc.stop()
        seen = []
        for nth in range(1, 100):
            ended = subprocess.run(
                ["strace", "-o", "/dev/null", "-e", "trace=/^rename",
                 "-e", f"inject=/^rename:signal=KILL:when={nth}", PROGRAM, "backup", "restore",
                 "--data", pc.data], env=pc.environment, capture_output=True, check=False)
            if (pc.data / "restoring").exists() or nth == 2 or ended.returncode == 0:
                is_done = (pc.data / "restoring").exists() or ended.returncode == 0
                self.assert_has(pc.up(), self.early if is_done else self.late, kept=3)
                if is_done:
                    pc.add_playlist("Late")
                pc.stop()
                seen.append(is_done)
            if ended.returncode == 0 or len(seen) == sweep(4, None):
                break
        self.assertEqual(seen[:4], [False, True, True, True])

    def test_a_backup_of_the_first_format_is_restored(self):
        said = self.pc.operate("backup", "restore", GOLDEN, "--media", self.music)
        self.assertIn("ended: 6", said)
        self.assertEqual(self.pc.up().settle().personal(),
                         {"Early": ["Dawn", "Noon <live>"], "favourites": ["Sunrise & Dew"]})


class CopyTest(HomeTest):
    def test_a_folder_that_is_renamed_or_killed_is_no_copy(self):
        pc = self.live()
        pc.stop()
        pc.data = pc.data.rename(self.work / "renamed")
        self.assertEqual(pc.up().finding("original"), "")
        pc.kill()
        self.assertEqual(pc.up().finding("original"), "")

    def test_a_copy_that_is_mixed_with_later_files_is_refused(self):
        pc = self.live()
        pc.stop()
        copy = shutil.copytree(pc.data, self.work / "copy")
        for name in ("Later", "Last"):
            pc.up().add_playlist(name)
        pc.stop()
        subprocess.run(["cp", "-a", f"{copy}/.", pc.data], check=True)
        self.assertRegex(pc.try_up(), "in the middle of the log.*copy it into an empty one")

    def test_a_restore_neither_ends_nor_resumes_the_access_of_a_moved_folder(self):
        pc, new = self.live(), self.home("new")
        pc.stop()
        shutil.copytree(pc.data, new.data)
        new.operate("backup", "restore")
        self.assert_has(new.up(), self.early, kept=0)
        new.operate("backup", "confirm")
        self.assert_has(new, self.early, kept=3)


if __name__ == "__main__":
    unittest.main()
