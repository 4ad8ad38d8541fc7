"""`hearth home --join` after a revocation, and a data folder that vanishes under `hearth home`."""

import http.client
import shutil
import unittest

from ffmpeg_tools import output_of
from home.backup_site import HomeTest
from suite import PATIENCE

# While the file `slow` exists, `stat` of the log takes two seconds, and every other one fails.
SLOW_STAT = b"""#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
int stat(const char* path, struct stat* status) {
  static int calls;
  const unsigned slow_s = 2;
  if (strstr(path, "/log/") && access(SLOW, F_OK) == 0 && sleep(slow_s) == 0 && ++calls % 2 == 1)
    return errno = EIO, -1;
  return fstatat(AT_FDCWD, path, status, 0);
}"""


class RejoinTest(HomeTest):
    def test_a_home_that_was_revoked_while_it_was_off_joins_again(self):
        flags = self.joining()
        pc = self.live(*flags)
        before = pc.base
        self.assertEqual(pc.up(*flags).base, before, "--join leaves a member as it is")
        pc.stop()
        pc.run("device", "revoke", before.removeprefix("homes/"))
        pc.up(*flags).settle()
        self.assertIn("its public address has changed", pc.log())
        self.assertNotEqual(pc.base, before)
        self.assert_has(pc, self.late, kept=0)
        pc.said("backup.made")
        pc.stop()
        pc.operate("backup", "restore")
        self.assert_has(pc.up().settle(), self.late, kept=0)

    def test_a_server_that_is_away_is_no_revocation(self):
        flags = self.joining()
        pc = self.live(*flags)
        before = pc.base
        self.server.stop()
        self.assertEqual(pc.up(*flags).base, before)
        self.assert_has(pc, self.late, kept=3)


class VanishedFolderTest(HomeTest):
    def assert_fails_at_a_change(self, pc):
        with self.assertRaises((AssertionError, OSError, http.client.HTTPException)):
            pc.call("POST", "playlists", {"name": "Lost"}, 201)
        self.assertNotEqual(pc.process.wait(timeout=PATIENCE), 0)
        self.assertIn("was deleted, moved or replaced", pc.log())

    def test_an_emptied_folder_takes_no_change_and_then_a_new_home(self):
        pc = self.live()
        pc.data.rename(self.work / "trash")
        pc.data.mkdir()
        self.assert_fails_at_a_change(pc)
        self.assertEqual(pc.up("--standalone", "--media", self.music).settle().view("playlists"),
                         [])

    def test_a_slow_disk_is_not_taken_for_a_deleted_folder(self):
        slow, shim = self.work / "slow", self.work / "slow.so"
        output_of(["cc", "-shared", "-fPIC", "-x", "c", "-", f'-DSLOW="{slow}"', "-o", shim],
                  SLOW_STAT)
        self.pc.environment["LD_PRELOAD"] = str(shim)
        pc = self.pc.up("--standalone", "--media", self.music).settle()
        slow.touch()
        for name in ("One", "Two"):
            pc.add_playlist(name)
        slow.unlink()
        self.assertEqual(sorted(pc.personal()), ["One", "Two", "favourites"])

    def test_a_copy_in_its_place_takes_no_change(self):
        pc = self.live()
        copy = shutil.copytree(pc.data, self.work / "copy")
        pc.data.rename(self.work / "trash")
        copy.rename(pc.data)
        self.assert_fails_at_a_change(pc)


if __name__ == "__main__":
    unittest.main()
