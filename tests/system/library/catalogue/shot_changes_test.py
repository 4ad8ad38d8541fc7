"""What a home remembers about the shots in a folder ends when one of its files changes."""

import unittest

from ffmpeg_tools import make
from home.backup_site import HomeTest


class ShotChangesTest(HomeTest):
    def other_files(self, photo: dict) -> list[str]:
        self.pc.rescan()
        others = self.pc.call("GET", f"items/{photo['id']}").get("otherFileIds", [])
        return [self.pc.call("GET", f"items/{each}")["fileName"] for each in others]

    def test_a_photo_names_an_edit_only_while_that_is_beside_it(self) -> None:
        trip = self.music / "Trip"
        make(trip / "Bay.jpg", ["color=red:s=32x32"], "-frames 1")
        self.pc.up("--standalone", "--media", self.music).settle()
        (photo,) = self.pc.view("photos")
        self.assertEqual(self.other_files(photo), [])
        edit = make(trip / "Bay-edited.jpg", ["color=blue:s=32x32"], "-frames 1")
        self.assertEqual(self.other_files(photo), [edit.name])
        for elsewhere in (trip / "Cliff-edited.jpg", self.music / edit.name):
            edit.rename(elsewhere)
            self.assertEqual(self.other_files(photo), [])
            elsewhere.rename(edit)
            self.assertEqual(self.other_files(photo), [edit.name])
        edit.unlink()
        self.assertEqual(self.other_files(photo), [])


if __name__ == "__main__":
    unittest.main()
