"""A refused request changes nothing, and no edit of a playlist undoes another device's."""

import concurrent.futures
import json
import unittest
import urllib.parse

from home.backup_site import HomeTest
from suite import long_only


class RefusalTest(HomeTest):
    def start(self):
        pc = self.pc.up("--standalone", "--media", self.music).settle()
        self.tracks = [track["id"] for track in pc.view("tracks")]
        self.app = pc.call("POST", "app-passwords", {"name": "App"}, 201)
        return pc

    def subsonic(self, method, **parameters):
        """The error code, or None."""
        query = urllib.parse.urlencode({"u": self.app["user"], "p": self.app["password"], "c": "t",
                                        "v": "1.16.1", "f": "json", **parameters}, doseq=True)
        answer = json.loads(self.pc.at_public(f"/rest/{method}?{query}")[2])["subsonic-response"]
        return answer.get("error", {}).get("code")

    def entries(self, playlist):
        return [each["id"] for each in self.pc.call("GET", f"items?parent={playlist}")["items"]]

    def test_stars_with_one_id_that_cannot_be_marked_mark_none(self):
        pc = self.start()
        view = pc.call("GET", "views")["views"][0]["id"]
        for bad in ("ab" * 16, view):
            self.assertEqual(self.subsonic("star", id=[*self.tracks, bad]), 70)
        self.assertEqual(pc.view("favourites"), [])

    @long_only
    def test_a_share_beyond_the_limit_leaves_no_playlist(self):
        pc = self.start()
        for _ in range(1000):
            pc.call("POST", "links", {"item": self.tracks[0]}, 201)
        self.assertEqual(self.subsonic("createShare", id=self.tracks), 0)
        self.assertEqual(pc.view("playlists"), [])

    def test_an_edit_from_a_stale_revision_is_refused(self):
        pc, (one, two, *_) = self.start(), self.tracks
        playlist = pc.call("POST", "playlists", {"name": "P", "items": [one]}, 201)
        path = f"playlists/{playlist['id']}/items"
        revision = pc.call("POST", path, {"items": [two]})["revision"]
        refusal = pc.call("PUT", path, {"items": [], "revision": playlist["revision"]}, 409)
        self.assertEqual((refusal["code"], self.entries(playlist["id"])),
                         ("item_changed", [one, two]))
        pc.call("PUT", path, {"items": [two], "revision": revision})
        self.assertEqual(self.entries(playlist["id"]), [two])

    def test_a_removal_keeps_what_another_device_adds_meanwhile(self):
        pc, (unwanted, added, *_) = self.start(), self.tracks
        appends = 15  # Fewer than a removal's attempts, so that it cannot give up.
        for remove in (lambda edited: pc.ask("playlist", "remove", edited, unwanted),
                       lambda edited: self.assertIsNone(self.subsonic(
                           "updatePlaylist", playlistId=edited, songIndexToRemove=0))):
            playlist = pc.call("POST", "playlists",
                               {"name": "P", "items": [unwanted] + [added] * 1500}, 201)["id"]
            with concurrent.futures.ThreadPoolExecutor() as pool:
                removal = pool.submit(remove, playlist)
                for _ in range(appends):
                    pc.call("POST", f"playlists/{playlist}/items", {"items": [added]})
                removal.result()
            self.assertEqual(pc.call("GET", f"items/{playlist}")["childCount"], 1500 + appends)


if __name__ == "__main__":
    unittest.main()
