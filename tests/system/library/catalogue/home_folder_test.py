"""A home folder is a media folder. What its desktop hides is not offered."""

import unittest

from ffmpeg_tools import make
from home.backup_site import HomeTest

SHOWN = ("Pictures/Bay.jpg", "Pictures/Trash/Litter.jpg")
HIDDEN = (
    ".local/share/Trash/files/Deleted.jpg",
    ".cache/mail/Attachment.jpg",
    ".var/app/chat/Sticker.jpg",
    ".face.jpg",
    "Pictures/.best/Reef.jpg",
    "Disk/.Trash-1000/files/Binned.jpg",
    "Disk/.Trash/1000/files/Shared.jpg",
    "Data/Trash/files/Elsewhere.jpg",
)


class HomeFolderTest(HomeTest):
    def setUp(self):
        super().setUp()
        self.ann = self.work / "ann"
        self.sample = make(self.work / "sample.jpg", ["color=s=32x32"], "-frames 1").read_bytes()

    def write(self, *paths):
        for path in paths:
            (self.ann / path).parent.mkdir(parents=True, exist_ok=True)
            (self.ann / path).write_bytes(self.sample + path.encode())

    def photos(self):
        return {each["fileName"]: each for each in self.pc.view("photos")}

    def test_wastebaskets_and_the_folders_of_programs_are_skipped(self):
        self.write(*SHOWN, *HIDDEN)
        for folder in (self.ann, self.work):
            self.pc.up("--standalone", "--media", folder).settle()
            names = {path.rsplit("/", 1)[-1] for path in (*SHOWN, *HIDDEN)} & set(self.photos())
            self.assertCountEqual(names, [path.rsplit("/", 1)[-1] for path in SHOWN])

    def test_a_folder_that_is_chosen_by_name_is_read_and_has_its_marks_again(self):
        self.write("Bay.jpg", "secret/Ring.jpg")
        self.pc.up("--standalone", "--media", self.ann).settle()
        ring = self.photos()["Ring.jpg"]["id"]
        album = self.pc.call("POST", "playlists", {"name": "Rings", "items": [ring]}, 201)
        self.pc.call("PUT", f"items/{ring}/rating", {"rating": 4})
        (self.ann / "secret").rename(self.ann / ".secret")
        self.pc.rescan()
        self.assertCountEqual(self.photos(), ["Bay.jpg"])
        self.pc.up("--standalone", "--media", self.ann, "--media", self.ann / ".secret").settle()
        self.pc.rescan()
        self.assertEqual(self.photos()["Ring.jpg"].get("rating"), 4)
        (entry,) = self.pc.call("GET", f"items?parent={album['id']}")["items"]
        self.assertEqual((entry["fileName"], entry.get("missing")), ("Ring.jpg", None))


if __name__ == "__main__":
    unittest.main(verbosity=2)
