"""What a playlist says about its songs is remembered only until they change."""

import shutil
import unittest

from access.family_site import make_song
from cluster import MEDIA
from library.catalogue.merge_site import MergeSite


class PlaylistTotalsTest(MergeSite):
    def test_length_and_cover_follow_files_edits_and_plays(self) -> None:
        def described() -> list[tuple[int, bool]]:
            shown = (self.pc.call("GET", f"items/{each}") for each in (plain, unplayed))
            return [(round(each["durationMs"] / 1000), "thumbnailUrl" in each) for each in shown]

        for name in ("A", "B"):
            self.song(f"Tide/{name}.flac", album="Tide")
        self.pc.rescan()
        one, other = (self.item(f"Tide/{name}.flac")["id"] for name in ("A", "B"))
        rules = {"all": [{"is": {"album": "Tide"}}, {"is": {"playCount": 0}}]}
        plain, unplayed = (self.pc.call("POST", "playlists", {"name": name, **body}, 201)["id"]
                           for name, body in (("Plain", {"items": [one, other]}),
                                              ("Unplayed", {"rules": rules})))
        self.assertEqual(described(), [(2, False), (2, False)])

        longer = make_song(self.work / "longer.flac", 300, seconds=3, title="A", album="Tide")
        shutil.copyfile(longer, self.music / "Tide/A.flac")
        self.pc.rescan()
        self.assertEqual(described(), [(4, False), (4, False)])

        shutil.copy(next(MEDIA.rglob("cover.jpg")), self.music / "Tide")
        self.pc.rescan()
        self.assertEqual(described(), [(4, True), (4, True)])

        self.mark(other, "plays", {})
        self.assertEqual(described(), [(4, True), (3, True)])
        self.pc.call("PUT", f"playlists/{plain}/items", {"items": [other]})
        self.assertEqual(described(), [(1, True), (3, True)])


if __name__ == "__main__":
    unittest.main(verbosity=2)
