"""A HEIF photo gets a thumbnail even if the one inside it cannot be decoded."""

import pathlib
import struct
import tempfile
import unittest

from ffmpeg_tools import make
from library.catalogue.prober_client import JPEG, Prober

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


class HeifTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.prober = Prober()
        self.addCleanup(self.prober.close)

    def frame(self, size: str) -> bytes:
        return make(self.folder / f"{size}.mp4", [f"color=s={size}:r=1:d=1"], HEVC).read_bytes()

    def thumbnail(self, photo: bytes) -> bytes:
        (self.folder / "a.HIF").write_bytes(photo)
        return self.prober.ask(JPEG, self.folder / "a.HIF", box=(48, 48))

    def test_a_preview_of_another_size_than_it_states_is_passed_over(self) -> None:
        frames = [(self.frame("192x128"), (192, 128)), (self.frame("96x64"), (99, 66))]
        (self.folder / "a.jpg").write_bytes(self.thumbnail(heif_from(frames)))
        small = self.prober.describe(self.folder / "a.jpg")
        self.assertEqual((small.get("width"), small.get("height")), (48, 32))

    def test_a_photo_that_is_cut_off_gets_none(self) -> None:
        self.assertEqual(self.thumbnail(heif_from([(self.frame("192x128"), (192, 128))])[:-9]), b"")


if __name__ == "__main__":
    unittest.main()
