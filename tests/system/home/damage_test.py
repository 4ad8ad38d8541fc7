"""Damage to a home's files is repaired, or reported with the command that mends it.

HEARTH_SEED and HEARTH_ROUNDS vary the test that flips random bits.
"""

import contextlib
import http.client
import os
import random
import re
import shlex
import shutil
import unittest

from harness import NOT_FOUND
from home.backup_site import HomeTest, amid_rows, contents, flip, flip_text
from suite import long_only, sweep

COMMAND = r"run `hearth (backup restore[^`]*)`"
KINDS = ("log/*.sst", "log/*.log", "log/MANIFEST-*", "log/CURRENT", "log/OPTIONS-*", "log/IDENTITY",
         "log/acked", "identity", "role", "token", "media_folders", "joined.toml", "cluster.toml",
         "invitation", "node_list", "node_list_followed", "node_list_newest", "https/state.json",
         "backups/*")
# One kind for each way of mending. Other tests damage the tables, the log's end and the keys.
QUICK_KINDS = ("log/MANIFEST-*", "role", "joined.toml", "https/state.json", "backups/*")


class DamageTest(HomeTest):
    def setUp(self):
        super().setUp()
        # So many that the catalogue has blocks of its own in the log's tables.
        for number in range(60):
            shutil.copy(min(self.music.glob("*.mp3")), self.music / f"{number:02} copy.mp3")

    def settled(self, *flags):
        """A stopped home with all of its data in tables."""
        self.live(*flags).up().settle().stop()
        return self.pc

    def test_a_damaged_catalogue_is_rebuilt_with_or_without_a_backup(self):
        pc = self.settled()
        for words in ("the catalogue is that of the backup", "a scan rebuilds"):
            flip_text(pc.data, b" copy.mp3", amid_rows)
            self.assertIn("start the home", pc.finding("data"))
            self.assert_has(pc.up().settle(), self.late, kept=3)
            pc.said(f"log.repaired.*{words}")
            self.assertEqual(len(pc.view("tracks")), 63)
            pc.stop()
            shutil.rmtree(pc.data / "backups")
        self.assertEqual(len(list(pc.data.glob("replaced-*/log/CURRENT"))), 2)

    def with_damage_that_no_start_reads(self):
        pc = self.live()
        for name in ("Second", "Third"):
            shutil.copytree(self.music, self.work / name, ignore=shutil.ignore_patterns("Second"))
            count = len(pc.view("tracks"))
            (self.work / name).rename(self.music / name)
            self.assertEqual(len(pc.settle().view("tracks")), count + 63)
        pc.up().settle().stop()
        # A start reads the rows of the catalogue, but not its records.
        flip_text(pc.data, b"Second/30 copy.mp3", bytes.index)
        return pc

    @long_only  # It needs sixty starts. A backup meets the same damage below.
    def test_damage_that_a_compaction_meets_is_repaired(self):
        pc = self.with_damage_that_no_start_reads()
        for _ in range(80):  # Each start writes a table, and sixty are compacted.
            pc.up()
            with contextlib.suppress(OSError, http.client.HTTPException):  # The home restarts.
                pc.call("POST", f"items/{pc.view('tracks')[0]['id']}/plays")
                continue
            break
        pc.said("(?s)log.repaired.*node.ready")
        self.assert_has(pc, self.late, kept=3)

    def test_damage_that_a_backup_meets_is_repaired(self):
        pc = self.with_damage_that_no_start_reads()
        shutil.rmtree(pc.data / "backups")
        pc.start("home", *pc.flags, until="(?s)node.ready.*log.repaired.*node.ready")
        pc.said("backup.made")
        self.assert_has(pc, self.late, kept=3)

    def test_damaged_personal_data_comes_back_from_the_newest_good_backup(self):
        pc = self.live()
        rotten = self.backup.with_name("rotten.hearth-backup")
        pc.operate("backup", "create", rotten)
        flip(rotten, 8 * rotten.stat().st_size - 200)
        pc.up().stop()
        flip_text(pc.data, b"Late")
        before = contents(pc.data / "log")
        loss = f"{COMMAND}.* after {pc.backups()[1]['madeAt']} are lost"
        self.assertRegex(pc.finding("data"), loss)
        self.assertRegex(pc.operate("backup", "create", "file", code=1), loss)
        self.assertEqual(contents(pc.data / "log"), before)
        said = pc.run(*shlex.split(re.search(loss, pc.try_up())[1]))
        self.assert_has(pc.up(), self.early, kept=0 if "ended" in said else 3)

    def test_without_a_backup_all_that_is_intact_is_kept(self):
        pc = self.settled()
        shutil.rmtree(pc.data / "backups")
        (pc.data / "log/acked").unlink()
        self.assertIn("--without-backup", pc.try_up())
        self.assertIn("no good backup", pc.operate("backup", "restore", code=NOT_FOUND))
        self.assertIn("ended: 3", pc.operate("backup", "restore", "--without-backup"))
        self.assert_has(pc.up(), self.late, kept=0)

    def test_a_lost_end_of_the_log_revives_nothing(self):
        pc = self.live()
        pc.stop()
        wal, = (pc.data / "log").glob("*.log")
        os.truncate(wal, wal.read_bytes().rindex(b"Late"))
        self.assertRegex(pc.try_up(), COMMAND + ".*may be lost, and logins")
        pc.operate("backup", "restore")
        self.assert_has(pc.up(), self.early, kept=0)

    def test_lost_keys_and_a_lost_log_come_back(self):
        pc = self.settled()
        (pc.data / "identity").unlink()
        self.assertRegex(pc.try_up(), COMMAND + ".*no playlist")
        pc.operate("backup", "restore")
        self.assert_has(pc.up(), self.late, kept=3)
        pc.stop()
        shutil.rmtree(pc.data / "log")
        self.assertRegex(pc.try_up(), COMMAND)
        pc.operate("backup", "restore")
        self.assert_has(pc.up(), self.early, kept=0)

    def test_a_bit_is_flipped_in_each_kind_of_file(self):
        seed = int(os.environ.get("HEARTH_SEED", "1"))
        pc = self.live(*self.joining())
        pc.ask("https", "on")
        pc.up().settle().add_playlist("Last")
        self.late = pc.personal()
        pc.stop()
        shutil.rmtree(pc.data / "mark")  # Each round starts from a copy, which is not the subject.
        pristine = pc.data.rename(self.work / "pristine")
        chance = random.Random(seed)
        for kind in sweep(QUICK_KINDS, KINDS) * int(os.environ.get("HEARTH_ROUNDS", "1")):
            shutil.copytree(pristine, pc.data)
            file = chance.choice(sorted(pc.data.glob(kind)))
            bit = chance.randrange(8 * file.stat().st_size)
            with self.subTest(seed=seed, file=file.name, bit=bit):
                flip(file, bit)
                self.assert_contained(pc, file)
            pc.stop()
            shutil.rmtree(pc.data)

    def assert_contained(self, pc, file):
        if file.parent.name == "backups":
            self.assertIn({"file": str(file), "good": False},
                          [{key: each[key] for key in ("file", "good")} for each in pc.backups()])
            self.assertIn("damaged", pc.operate("backup", "restore", file, code=1))
        failure, said = pc.try_up(), ""
        if failure and "remove that line" in failure:
            file.write_text("")
            failure = pc.try_up()
        if failure and "remove its damaged file `role`" in failure:
            file.unlink()
            failure = pc.try_up()
        if failure:
            self.assertRegex(failure, COMMAND)
            self.assertRegex(pc.finding("data"), COMMAND)
            said = pc.run(*shlex.split(re.search(COMMAND, failure)[1]))
            self.assertIsNone(pc.try_up())
        if file.name in ("media_folders", "joined.toml") and not pc.view("tracks"):
            pc.said("folder_missing")
            pc.up("--media", self.music).settle()
        if "run `hearth https on`" in pc.admin("/readyz"):
            pc.ask("https", "on")
        found = pc.personal()
        is_reported = re.search("(are|may be) lost", said)
        self.assertEqual(found, {**found, **self.early} if is_reported else self.late)
        self.assertEqual((pc.admits(self.kept), pc.admits(self.revoked)),
                         (0 if "ended" in said else 3, 0))


if __name__ == "__main__":
    unittest.main()
