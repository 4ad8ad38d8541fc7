"""The web app's pages for accounts and families, in Chromium."""

import shutil
import subprocess
import unittest

from cluster import MEDIA, Cluster, free_port
from harness import Machine, Site, login_link, run_steps
from outputs.friends_lan import LAPTOP, LIBC, LanTest
from people import OK, Person, Waiting
from suite import PATIENCE

CLONE_NEWNS = 0x20000


class AccountTest(Site):
    def setUp(self):
        self.cluster = Cluster([MEDIA], regions="eu")
        self.addCleanup(self.cluster.close)
        self.cluster.start().scanned(10)

    def test_devices_shares_and_a_second_home(self):
        Person(self.cluster, self.work, "ben").create("ben", "pc")
        phone = Person(self.cluster, self.work, "phone")
        waiting = Waiting(phone.command("pair", "--new", "--name", "phone", "--page",
                                        self.cluster.ready["gateway"]),
                          phone.environment, self.work / "log")
        self.addCleanup(waiting.end)
        barn = Person(self.cluster, self.work, "barn")
        home = Waiting(barn.command("home", "--pair", "--name", "Barn", "--media", MEDIA / "Music",
                                    "--http", f"127.0.0.1:{free_port()}", "--admin", "127.0.0.1:0"),
                       barn.environment, self.work / "barn.log")
        self.addCleanup(home.end)
        run_steps("account", login=login_link(self.cluster), pairing=waiting.link,
                  pairingLog=waiting.log, homeCode=home.code)
        self.assertEqual(waiting.process.wait(timeout=PATIENCE), OK)


class FamilyTest(LanTest):
    def test_persons_their_data_and_a_full_disk(self):
        pc = Machine(self.work / "pc")
        media = shutil.copytree(MEDIA, self.work / "Media")
        pc.data.mkdir(parents=True)
        if LIBC.unshare(CLONE_NEWNS) != 0:
            self.skipTest("a small disk needs a mount namespace of its own")
        subprocess.run(["mount", "--make-rprivate", "/"], check=True)
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=128m,mode=700", "tmpfs", pc.data],
                       check=True)
        self.addCleanup(subprocess.run, ["umount", pc.data], check=True)
        self.addCleanup(pc.stop)
        started = pc.start("home", "--standalone", "--lan", "auto", "--media", media,
                           "--admin", "127.0.0.1:0", until=r"(http://127\S+/login\?token=\w+)")
        run_steps("family", login=started.group(1), url=f"http://{LAPTOP}:24378", media=media,
                  data=pc.data)


if __name__ == "__main__":
    unittest.main(verbosity=2)
