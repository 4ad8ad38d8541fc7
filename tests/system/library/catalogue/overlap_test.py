"""Media folders that overlap: each file is listed once."""

import json
import os
import shutil
import signal
import threading
import time
import unittest

from access.family_site import make_song
from cluster import MEDIA, wait_for
from harness import DEGRADED
from home.backup_site import HomeTest
from library.catalogue.disks import CAN_MOUNT, enter_mount_namespace, mount_share
from suite import POLL_S

ATTRIBUTE_CACHE_S = 1  # Of FUSE.
WAKING_S = 6


class OverlapTest(HomeTest):
    def setUp(self):
        super().setUp()
        self.media = self.work / "Media"
        self.kids = self.media / "Kids"
        make_song(self.kids / "Rhymes/Rhyme.mp3", 300, title="Rhyme")
        make_song(self.media / "Diary.mp3", 400, title="Diary")
        self.link = self.work / "Link"
        self.link.symlink_to(self.kids)

    def start(self, *folders, flags=("--standalone",)):
        """Returns the titles of the tracks."""
        self.pc.up(*flags, *(word for each in folders for word in ("--media", each))).settle()
        return sorted(track["title"] for track in self.pc.view("tracks"))

    def test_any_order_and_name_gives_each_file_once_under_its_old_id(self):
        self.start(self.kids)
        rhyme, = self.pc.view("tracks")
        for folders in ((self.kids, self.media), (self.media, self.link, self.kids / "Rhymes"),
                        (self.link, self.kids, self.work / "Link/../Media")):
            with self.subTest(folders=folders):
                self.assertEqual(self.start(*folders), ["Diary", "Rhyme"])
                self.assertIn(rhyme["id"], [track["id"] for track in self.pc.view("tracks")])

    def test_a_drive_that_comes_late_is_listed_once_and_missed_until_then(self):
        self.start(self.media, self.kids)
        rhyme, = (track for track in self.pc.view("tracks") if track["title"] == "Rhyme")
        self.pc.stop()
        away = self.media.rename(self.work / "away")
        self.pc.up().settle()
        wait_for("the problem", lambda: '"folders":false' in self.pc.admin("/readyz"))
        status = self.pc.attempt("status", "--data", self.pc.data)
        self.assertRegex(status.stdout, "(?s)ready, degraded.*a media folder is missing")
        self.assertEqual(status.returncode, DEGRADED)
        away.rename(self.media)
        wait_for("the drive", lambda: '"folders":true' in self.pc.admin("/readyz"))
        tracks = self.pc.settle().view("tracks")
        self.assertEqual(sorted(track["title"] for track in tracks), ["Diary", "Rhyme"])
        self.assertIn(rhyme["id"], [track["id"] for track in tracks])

    @unittest.skipUnless(CAN_MOUNT, "it needs a mount namespace of its own")
    def test_a_drive_that_sleeps_at_the_start_is_listed_once(self):
        share = self.work / "Share"
        daemon = mount_share(self, self.media, share)
        self.start(share, share / "Kids")
        self.pc.stop()
        time.sleep(ATTRIBUTE_CACHE_S)
        daemon.send_signal(signal.SIGSTOP)
        threading.Timer(WAKING_S, daemon.send_signal, [signal.SIGCONT]).start()
        self.assertEqual(self.start(flags=()), ["Diary", "Rhyme"])

    def test_a_late_drive_merges_what_was_listed_twice(self):
        self.list_twice(("--standalone",))
        self.pc.call("PUT", f"items/{self.walk('Kids', 'Rhymes', 'Rhyme')}/favourite")
        self.pc.stop()
        away = self.media.rename(self.work / "away")
        self.pc.up().settle()
        away.rename(self.media)
        wait_for("the drive", lambda: not self.pc.call("GET", "scan").get("missing"))
        self.assertEqual(sorted(track["title"] for track in self.pc.settle().view("tracks")),
                         ["Diary", "Rhyme"])
        self.assertEqual(self.pc.personal(), {"favourites": ["Rhyme"]})

    def test_a_folder_that_the_outer_one_hides_is_served_by_itself(self):
        hidden = self.kids.rename(self.media / ".kids")
        self.assertEqual(self.start(self.media, hidden), ["Diary", "Rhyme"])
        hidden.rename(self.kids)
        (self.media / ".hearthignore").write_text("Kids\n")
        self.assertEqual(self.start(self.media, self.kids), ["Diary", "Rhyme"])
        (self.media / ".hearthignore").unlink()
        (self.kids / ".ndignore").touch()
        self.assertEqual(self.start(self.media, self.kids), ["Diary", "Rhyme"])

    def list_twice(self, flags):
        """A `.nomedia` keeps the two folders apart, as all were in the previous release."""
        today = self.pc.program
        self.pc.program = os.environ.get("HEARTH_OLD_PROGRAM", today)
        (self.kids / ".nomedia").touch()
        self.assertEqual(self.start(self.media, self.kids, flags=flags),
                         ["Diary", "Rhyme", "Rhyme"])
        (self.kids / ".nomedia").unlink()
        self.pc.program = today

    def walk(self, *names):
        parent = ""
        for name in names:
            items = self.pc.call("GET", f"items?{parent}")["items"]
            found = next(item["id"] for item in items if item["title"].startswith(name))
            parent = f"parent={found}"
        return found

    def as_guest(self, path, cookie=""):
        status, _, body = self.pc.at_public(f"/api/v1/{path}", cookie)
        self.assertEqual(status, 200, body)
        return [item["title"] for item in json.loads(body)["items"]]

    def test_what_named_either_copy_reaches_the_one_item_and_no_more(self):
        pc = self.pc
        shutil.copy(MEDIA / "Films/Upright.mp4", self.kids)
        flags = (*self.joining(), "--name", "Attic")
        self.list_twice(flags)
        ben = self.home("ben")
        ben.run("account", "create", "ben", "--recovery-key-file", "key", *flags[:2])
        pc.run("share", "create", "Attic:Kids", "--to", "ben", "--yes")
        outer, inner = (self.walk(*top, "Rhymes", "Rhyme")
                        for top in (("Media", "Kids"), ("Kids",)))
        film = self.walk("Kids", "Upright")
        for item in (inner, film):
            pc.call("PUT", f"items/{item}/favourite")
        for item in (outer, inner, inner):
            pc.call("POST", f"items/{item}/plays")
        playlist = pc.call("POST", "playlists", {"name": "Both", "items": [outer, inner]}, 201)
        files = [pc.call("POST", "links", {"item": each, "originals": True}, 201)
                 for each in (outer, inner, film)]
        lists = [pc.call("POST", "links", {"item": each}, 201)["url"].rsplit("/", 1)[1]
                 for each in (self.walk("Kids", "Rhymes"), playlist["id"])]
        pc.call("POST", "persons", {"name": "Mia", "folders": [self.walk("Kids")]}, 201)
        token = pc.call("POST", "logins/invitations", {"person": "Mia"}, 201)["url"].split("/")[-1]
        head = pc.at_public("/api/v1/session", body={"invitation": token})[1]
        mia = head["set-cookie"].split(";")[0].split("=")[1]

        for _ in range(2):  # The second start has only what was stored.
            self.assertEqual(self.start(self.media, self.kids, flags=flags), ["Diary", "Rhyme"])
            self.assertEqual(pc.personal(),
                             {"Both": ["Rhyme"] * 2, "favourites": ["Upright", "Rhyme"]})
            self.assertGreaterEqual(pc.call("GET", f"items/{outer}")["playCount"], 2)
            self.assertEqual([pc.at_public(each["mediaUrl"])[0] for each in files], [200] * 3)
            self.assertEqual([self.as_guest(f"shared/{each}/items") for each in lists],
                             [["Rhyme"], ["Rhyme"] * 2])
            self.assertEqual(self.as_guest(f"{pc.base}/views/tracks", mia), ["Rhyme"])
            self.assertEqual(pc.call("GET", "persons")["persons"][0]["folders"],
                             [self.walk("Kids")])
            listed = wait_for("the share",
                              lambda: ben.attempt("library", "ls", "--recursive").stdout,
                              pause=POLL_S)
            self.assertEqual(("Rhyme" in listed, "Diary" in listed), (True, False))

    def test_a_symlink_that_leads_elsewhere_now_gives_nobody_its_new_target(self):
        self.start(self.music, self.link)
        self.pc.call("POST", "persons", {"name": "Mia", "folders": [self.walk("Link")]}, 201)
        folder = self.pc.call("POST", "links", {"item": self.walk("Link")}, 201)["url"]
        self.pc.stop()
        self.link.unlink()
        self.link.symlink_to(self.music)
        self.assertNotIn("Rhyme", self.start(self.music, self.link))
        self.assertEqual(self.pc.at_public(f"/api/v1/shared/{folder.split('/')[-1]}/items")[0], 410)
        self.assertTrue(self.pc.call("GET", "persons")["persons"][0]["lostFolders"])


if __name__ == "__main__":
    enter_mount_namespace()
    unittest.main()
