"""`hearth home --standalone`: the smallest Hearth, and how it joins a server later."""

import os
import shutil
import tempfile
import unittest
from pathlib import Path

from home_api import HomeApi
from household import TRACK, digest, fetch
from machine import AS_USER, Machine, eventually

LINK = r"Open (http://\S+)\n"
USAGE, CONFLICT, UNREACHABLE = 2, 4, 6


class StandaloneTest(unittest.TestCase):
    def setUp(self):
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="hearth-")))
        self.pc = self.machine("pc")
        self.music = self.pc.folder / "Music"
        self.music.mkdir()
        shutil.copy(TRACK, self.music)
        self.api = HomeApi(self.pc.start("home", "--standalone", "--media", "Music", until=LINK)[1])
        self.track = eventually(lambda: self.api.find("dawn"))

    def machine(self, name):
        # Root's data folders are in /var/lib, so root appears to the program as an ordinary user.
        enter = AS_USER if os.geteuid() == 0 else []
        machine = Machine(self.work / name, enter=enter,
                          path=Path(os.environ["HEARTH_PROGRAM"]).parent)
        self.addCleanup(machine.close)
        return machine

    def test_commands_find_a_lone_home(self):
        self.assertEqual(fetch(self.pc, self.track["id"]), digest(TRACK))
        self.assertEqual(self.pc.json("open", "--no-browser")["url"], self.api.link)
        steps = self.pc.json("doctor")["steps"]
        self.assertEqual([(step["step"], step["status"]) for step in steps],
                         [("joined", "skipped"), ("home", "ok"), ("listing", "ok"),
                          ("first-byte", "ok")])
        self.assertEqual(self.pc.log.read_text().count(self.api.token), 1)
        self.pc.stop()
        self.assertEqual(self.pc.json("doctor", code=1)["broken"], "home")

    def test_only_a_port_that_was_asked_for_must_be_free(self):
        second = ("home", "--standalone", "--media", "Music", "--data", "second")
        self.pc.hearth(*second, "--http", self.api.url.removeprefix("http://"), code=CONFLICT)
        other = HomeApi(self.machine("pc").start(*second, until=LINK)[1])
        self.assertNotEqual(other.url, self.api.url)
        self.pc.hearth("homes", code=UNREACHABLE)
        self.assertEqual(self.pc.json("homes", "--to", other.url)["homes"][0]["id"], other.home)

    def test_a_known_folder_may_be_missing_but_not_a_new_one(self):
        self.pc.stop()
        self.music.rename(self.work / "unplugged")
        self.pc.hearth("home", "--standalone", "--media", "Musik", code=USAGE)
        api = HomeApi(self.pc.start("home", "--standalone", "--media", "Music/", until=LINK)[1])
        self.assertEqual(api.call(f"items/{self.track['id']}")["title"], "Dawn")

    def test_bad_settings_are_refused(self):
        for flag in ("--sweep-period=soon", "--thumbnail-cache=-1", "--transcode-jobs=65",
                     "--follow-symlinks=maybe", "--http=0.0.0.0:0", "--pair"):
            self.pc.hearth("home", "--standalone", flag, code=USAGE)

    def test_a_later_join_keeps_ids_and_personal_data(self):
        self.api.call(f"items/{self.track['id']}/favourite", "PUT")
        self.pc.stop()
        invitation = self.machine("server").start(
            "serve", "--public", "127.0.0.1", until=r"(hearth://\S+)\n")[1]
        self.pc.start("home", "--join", invitation, "--account", "ann", "--follow-symlinks")

        def is_listed_through_the_relay():
            items = self.pc.json("library", "ls", "--view", "favourites", "--home", self.api.home,
                                 "--data", ".local/share/hearth/client")["items"]
            self.assertEqual([item["id"] for item in items], [self.track["id"]])

        eventually(is_listed_through_the_relay)


if __name__ == "__main__":
    unittest.main()
