"""The preview inside a HEIF photo is used only on request, and only if it can stand for it."""

import pathlib
import struct
import tempfile
import unittest

from ffmpeg_tools import make
from library.catalogue.heif_bytes import HEVC, colour_of, heif_from, red_photo
from library.catalogue.prober_client import JPEG, PREVIEW, Prober


class HeifTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.prober = Prober()
        self.addCleanup(self.prober.close)

    def frame(self, size: str) -> bytes:
        return make(self.folder / f"{size}.mp4", [f"color=s={size}:r=1:d=1"], HEVC).read_bytes()

    def thumbnail(self, photo: bytes, task: int = JPEG, side: int = 48) -> bytes:
        (self.folder / "a.HIF").write_bytes(photo)
        return self.prober.ask(task, self.folder / "a.HIF", box=(side, side))

    def test_a_preview_that_just_fills_the_box_is_used(self) -> None:
        shapes = {(192, 128): (96, 64), (128, 192): (64, 96), (200, 130): (96, 62)}
        for size, preview in shapes.items():
            photo = red_photo(self.folder, size, preview)
            self.assertEqual(colour_of(self.thumbnail(photo, PREVIEW, 96)), "blue", size)

    def test_the_whole_picture_is_decoded_unless_the_preview_is_asked_for(self) -> None:
        photo = red_photo(self.folder, (192, 128), (96, 64))
        self.assertEqual(colour_of(self.thumbnail(photo)), "red")

    def test_a_preview_that_is_missing_small_or_of_another_shape_gives_nothing(self) -> None:
        for preview, side in ((None, 48), ((96, 64), 97), ((96, 66), 48), ((64, 96), 48)):
            photo = red_photo(self.folder, (192, 128), preview)
            self.assertEqual(self.thumbnail(photo, PREVIEW, side), b"", preview)

    def test_the_exif_thumbnail_of_a_jpeg_is_never_used(self) -> None:
        red, blue = (
            make(self.folder / f"{name}.jpg", [f"color={name}:s={size}"], "-frames 1").read_bytes()
            for name, size in (("red", "192x128"), ("blue", "96x64"))
        )
        second = struct.pack("<HHHIIHHIII", 2, 0x201, 4, 1, 44, 0x202, 4, 1, len(blue), 0)
        exif = b"Exif\0\0II*\0" + struct.pack("<IHI", 8, 0, 14) + second + blue
        photo = red[:2] + struct.pack(">HH", 0xFFE1, len(exif) + 2) + exif + red[2:]
        self.assertEqual(self.thumbnail(photo, PREVIEW), b"")
        self.assertEqual(colour_of(self.thumbnail(photo)), "red")

    def test_a_preview_of_another_size_than_it_states_is_passed_over(self) -> None:
        frames = [(self.frame("192x128"), (192, 128)), (self.frame("96x64"), (99, 66))]
        self.assertEqual(self.thumbnail(heif_from(frames), PREVIEW), b"")
        (self.folder / "a.jpg").write_bytes(self.thumbnail(heif_from(frames)))
        small = self.prober.describe(self.folder / "a.jpg")
        self.assertEqual((small.get("width"), small.get("height")), (48, 32))

    def test_a_photo_that_is_cut_off_gets_none(self) -> None:
        self.assertEqual(self.thumbnail(heif_from([(self.frame("192x128"), (192, 128))])[:-9]), b"")


if __name__ == "__main__":
    unittest.main()
