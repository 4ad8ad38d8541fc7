"""A search by class reads no more than its answer, however many folders there are."""

import unittest

from harness import Home
from outputs.dlna_site import TRACKS, DlnaTest, scanned_server, titles, write_track

FOLDERS = 'upnp:class = "object.container.storageFolder"'
SHELVES = [f"Shelf {number:04}" for number in range(1100)]


class ManyFolders(DlnaTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        for shelf in SHELVES:
            write_track(cls.media / "Stack" / shelf / "a.mp3", TIT2=f"On {shelf}")
        cls.enterClassContext(Home.standalone(cls.work, "--dlna", "lo"))
        cls.server = scanned_server(cls.demo_files + len(SHELVES))
        cls.stack = cls.server.find("Folders", "Stack").id

    def test_all_folders_are_found(self):
        found = self.server.search(FOLDERS)
        on_disk = [each.name for each in self.media.rglob("*") if each.is_dir()]
        self.assertCountEqual(titles(found), on_disk)

    def test_a_page_below_a_folder_has_the_objects_that_browsing_gives(self):
        page = self.server.search(FOLDERS, self.stack, StartingIndex=1000, RequestedCount=3)
        browsed = self.server.browse(self.stack, StartingIndex=1000, RequestedCount=3)
        self.assertEqual((page.total, titles(page)), (len(SHELVES), SHELVES[1000:1003]))
        self.assertEqual(*([(each.id, each.parent) for each in listing.objects]
                           for listing in (page, browsed)))

    def test_the_tracks_below_a_folder_are_found(self):
        page = self.server.search(TRACKS, self.stack, SortCriteria="-dc:title", RequestedCount=1)
        self.assertEqual((page.total, titles(page)), (len(SHELVES), ["On Shelf 1099"]))
        self.assertEqual(page.objects[0].id,
                         self.server.find("Folders", "Stack", "Shelf 1099", "On Shelf 1099").id)


if __name__ == "__main__":
    unittest.main()
