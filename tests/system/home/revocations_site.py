"""A family's home, from which the owner takes access away."""

import json
import shutil
import subprocess

from home.backup_site import HomeTest

PUT_BACK = ('rm -r "$1"; cp -a "$0" "$1"', 'cp -a "$0/." "$1"',
            'tar -C "$0" -c . | tar -C "$1" -x')


class FamilyTest(HomeTest):
    """Ben sees everything, and he and the owner have a history, until `take_away`."""

    def begin(self, *flags):
        (self.music / "Kids").mkdir()
        song = min(self.music.glob("*.mp3"))
        song.rename(self.music / "Kids" / song.name)
        pc = self.pc.up("--standalone", "--media", self.music, *flags).settle()
        pc.said("backup.made")
        self.kept, self.revoked = pc.grant("kept"), pc.grant("revoked")
        pc.call("POST", "persons", {"name": "Ben", "everything": True}, 201)
        self.cookie = pc.sign_in(person="Ben")["cookie"]
        self.song = pc.view("tracks")[0]["id"]
        self.as_ben(pc, "playlists", {"name": "Diary", "items": [self.song]})
        pc.call("POST", f"items/{self.song}/plays")
        pc.call("PUT", f"items/{self.song}/favourite")
        pc.add_playlist("Early")
        return pc

    def as_ben(self, pc, path, body=None):
        return json.loads(pc.at_public(f"/api/v1/{pc.base}/{path}", self.cookie, body)[2])

    def take_away(self):
        pc = self.pc
        kids = pc.call("GET", "search?q=Kids")["items"][0]["id"]
        pc.revoke(self.revoked)
        pc.call("POST", "persons", {"name": "Ben", "folders": [kids]}, 201)
        pc.call("POST", "persons/erase", {"name": "Ben"}, 204)
        pc.call("DELETE", "history", status=204)

    def assert_taken_away(self, pc):
        self.assertEqual(
            {"kept": pc.admits(self.kept), "revoked": pc.admits(self.revoked),
             "Ben's songs": len(self.as_ben(pc, "views/tracks")["items"]),
             "Ben's lists": self.as_ben(pc, "views/playlists")["items"],
             "history": pc.view("history") + pc.call("GET", "history")["entries"],
             "plays": pc.call("GET", f"items/{self.song}")["playCount"]},
            {"kept": 3, "revoked": 0, "Ben's songs": 1, "Ben's lists": [], "history": [],
             "plays": 1})

    def narrow_dlna(self):
        self.pc.operate("dlna", "on", "--folder", "Kids")
        self.pc.operate("dlna", "off")

    def assert_dlna_is_narrow(self, pc):
        dlna = pc.page.get("manage/dlna")
        self.assertEqual((dlna["enabled"], dlna["everything"], len(dlna["folders"])),
                         (False, False, 1))

    def copy(self, folder):
        self.pc.stop()
        return shutil.copytree(folder, self.work / f"copy {len(list(self.work.iterdir()))}")

    def put_back(self, copy, folder, way=PUT_BACK[0]):
        self.pc.stop()
        subprocess.run(["sh", "-ec", way, copy, folder], check=True)

    def assert_paused(self, pc):
        self.assertEqual(pc.admits(self.kept), 0)
        self.assertRegex(pc.finding("original"), "paused.*hearth backup confirm")
