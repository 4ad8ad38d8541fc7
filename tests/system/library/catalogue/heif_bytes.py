"""HEIF pictures, built box by box."""

import pathlib
import struct
import subprocess

from ffmpeg_tools import make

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
