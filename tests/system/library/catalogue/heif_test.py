"""The preview inside a HEIF photo is used only on request, and only if it can stand for it."""

import pathlib
import struct
import subprocess
import tempfile
import unittest

from ffmpeg_tools import make
from library.catalogue.prober_client import JPEG, PREVIEW, Prober

HEVC = "-c:v libx265 -x265-params log-level=none:info=0:pools=none -tag:v hvc1 -pix_fmt yuv422p10le"


def box(kind: bytes, *parts: bytes) -> bytes:
    body = b"".join(parts)
    return struct.pack(">I4s", 8 + len(body), kind) + body


def copied_box(mp4: bytes, kind: bytes) -> bytes:
    at = mp4.index(kind) - 4
    return mp4[at : at + int.from_bytes(mp4[at : at + 4], "big")]


def heif_from(frames: list[tuple[bytes, tuple[int, int]]]) -> bytes:
    """`frames` has the MP4 file and the size of the picture, and then perhaps of its thumbnail."""
    data = [copied_box(mp4, b"mdat")[8:] for mp4, _ in frames]

    def head(data_at: int) -> bytes:
        places, items, properties, owners = b"", b"", [], b""
        for number, (mp4, size) in enumerate(frames, 1):
            start = data_at + sum(map(len, data[: number - 1]))
            places += struct.pack(">3H2I", number, 0, 1, start, len(data[number - 1]))
            items += box(b"infe", struct.pack(">IHH", 2 << 24, number, 0), b"hvc1\0")
            properties += [copied_box(mp4, b"hvcC"), box(b"ispe", struct.pack(">III", 0, *size))]
            own = [0x80 | len(properties) - 1, len(properties)]
            owners += struct.pack(">HB", number, len(own)) + bytes(own)
        thumbnail = box(b"iref", bytes(4), box(b"thmb", struct.pack(">3H", 2, 1, 1)))
        return box(b"ftyp", b"heix", bytes(4), b"mif1", b"heix") + box(
            b"meta",
            bytes(4),
            box(b"hdlr", bytes(8), b"pict", bytes(13)),
            box(b"pitm", struct.pack(">IH", 0, 1)),
            box(b"iloc", struct.pack(">IHH", 0, 0x4400, len(frames)), places),
            box(b"iinf", struct.pack(">IH", 0, len(frames)), items),
            thumbnail if len(frames) > 1 else b"",
            box(
                b"iprp",
                box(b"ipco", *properties),
                box(b"ipma", struct.pack(">II", 0, len(frames)), owners),
            ),
        )

    return head(len(head(0)) + 8) + box(b"mdat", *data)


def red_photo(work: pathlib.Path, size: tuple[int, int], preview: tuple[int, int] | None) -> bytes:
    """A red photo whose preview is blue."""

    def frame(colour: str, sides: tuple[int, int]) -> tuple[bytes, tuple[int, int]]:
        source = f"color={colour}:s={sides[0]}x{sides[1]}:r=1:d=1"
        return make(work / f"{colour}{sides}.mp4", [source], HEVC).read_bytes(), sides

    return heif_from([frame("red", size), *([frame("blue", preview)] if preview else [])])


def colour_of(jpeg: bytes) -> str:
    command = "ffmpeg -v error -i - -s 1x1 -pix_fmt rgb24 -f rawvideo -".split()
    red, _, blue = subprocess.check_output(command, input=jpeg)
    return "red" if red > blue else "blue"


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
