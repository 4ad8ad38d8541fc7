"""Content tells a replaced folder from an edited one, also on a disk without stable inodes."""

import json
import os
import shutil
import subprocess
import sys
import unittest

from access.link_model_disk import wav
from access.lost_access_site import AccessSite, make_picture

CAN_MOUNT = "HEARTH_OWN_MOUNTS" in os.environ


@unittest.skipUnless(CAN_MOUNT, "needs a mount namespace")
class ReplacedFolderTest(AccessSite):
    def setUp(self):
        super().setUp()
        self.music = self.work / "Card"
        self.music.mkdir()
        subprocess.run(["mount", "-t", "ramfs", "ramfs", self.music], check=True)
        self.addCleanup(subprocess.run, ["umount", "--lazy", self.music], check=True)
        self.outbox = self.music / "Outbox"
        make_picture(self.music / "Other/anchor.jpg", "white")

    def link(self, what):
        self.rescan()
        return self.pc.ask("link", "create", what)

    def photos(self, **colours):
        for name, colour in colours.items():
            make_picture(self.outbox / f"{name}.jpg", colour)

    def songs(self, first, title):
        self.outbox.mkdir(exist_ok=True)
        for number in (0, 1):
            (self.outbox / f"{number}.wav").write_bytes(wav(first + number, title))

    def given(self, link):
        self.rescan()
        page = self.pc.at_public(link["url"].replace("/s/", "/api/v1/shared/") + "/items")[2]
        return sorted(each["fileName"] for each in json.loads(page).get("items", ()))

    def test_a_link_withholds_other_photos_until_the_owner_confirms(self):
        for is_running, names in ((True, ["IMG_1", "IMG_7"]), (False, ["IMG_1", "IMG_2"])):
            with self.subTest(is_running=is_running):
                shutil.rmtree(self.outbox, ignore_errors=True)
                self.photos(IMG_1="red", IMG_2="green")
                self.start()
                link = self.link("Outbox")
                for name, colour in zip(names, ("blue", "black"), strict=True):
                    make_picture(self.work / "New" / f"{name}.jpg", colour)
                shutil.copytree(self.work / "New", self.music / ".new")
                shutil.rmtree(self.work / "New")
                if not is_running:
                    self.pc.stop()
                self.outbox.rename(self.music / ".old")
                (self.music / ".new").rename(self.outbox)
                shutil.rmtree(self.music / ".old")
                if not is_running:
                    self.start()
                self.assertEqual(self.given(link), [])
                listed = self.pc.call("GET", "links")["links"][-1]
                self.assertEqual(listed["withheldCount"], 2)
                self.pc.call("POST", f"links/{link['id']}/confirm", {"check": listed["check"]})
                self.assertEqual(self.given(link), [f"{name}.jpg" for name in names])

    def test_a_link_keeps_a_folder_that_gains_loses_and_edits_some_photos(self):
        self.photos(IMG_1="red", IMG_2="green", IMG_3="blue")
        self.start()
        link = self.link("Outbox")
        self.pc.stop()
        (self.outbox / "IMG_2.jpg").unlink()
        self.photos(IMG_1="black", IMG_4="yellow")
        self.start()
        self.assertEqual(self.given(link), ["IMG_1.jpg", "IMG_3.jpg", "IMG_4.jpg"])

    def test_retagged_songs_stay_given_and_other_songs_do_not(self):
        self.songs(1, "Old")
        self.start()
        link, ben = self.link("Outbox"), self.limit_ben("Outbox")
        for first, title, count in ((1, "Corrected", 2), (7, "Another one", 0)):
            self.pc.stop()
            self.songs(first, title)
            self.start()
            self.assertEqual((len(self.given(link)), self.tracks_of(ben)), (count, [title] * count))


if __name__ == "__main__":
    if not CAN_MOUNT and os.geteuid() == 0 and subprocess.call(["unshare", "--mount", "true"]) == 0:
        os.environ["HEARTH_OWN_MOUNTS"] = "1"
        os.execvp("unshare", ["unshare", "--mount", sys.executable, *sys.argv])
    unittest.main(verbosity=2)
