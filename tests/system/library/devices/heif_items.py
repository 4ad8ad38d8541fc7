"""HEIF and AVIF files of any structure, built item by item."""

import dataclasses
import struct

from library.catalogue.heif_bytes import box, copied_box


@dataclasses.dataclass
class Item:
    """`properties` are whole boxes. `references` has the numbers of other items by their type."""

    kind: bytes
    data: bytes
    properties: list = dataclasses.field(default_factory=list)
    references: dict = dataclasses.field(default_factory=dict)
    content_type: bytes = b""


def ispe(width, height):
    return box(b"ispe", struct.pack(">III", 0, width, height))


def nclx(primaries, transfer, matrix, *, is_full):
    return box(b"colr", b"nclx", struct.pack(">3HB", primaries, transfer, matrix, is_full << 7))


def coded(mp4, size, *properties, **references):
    """An item with the one frame of an MP4 file."""
    kind, setup = (b"hvc1", b"hvcC") if b"hvcC" in mp4 else (b"av01", b"av1C")
    return Item(kind, copied_box(mp4, b"mdat")[8:],
                [copied_box(mp4, setup), ispe(*size), *properties], references)


def grid(columns, rows, size, *properties):
    """Its tiles are the items that follow it as the second and on."""
    return Item(b"grid", struct.pack(">4B2H", 0, 0, rows - 1, columns - 1, *size), list(properties),
                {"dimg": list(range(2, 2 + rows * columns))})


def heif(*items, brand=b"heic"):
    """The items are numbered from 1, and the first is the primary one."""
    properties = list(dict.fromkeys(each for item in items for each in item.properties))

    def head(at):
        places, names, owners, references = b"", b"", b"", b""
        for number, item in enumerate(items, 1):
            places += struct.pack(">3H2I", number, 0, 1, at, len(item.data))
            at += len(item.data)
            names += box(b"infe", struct.pack(">IHH", 2 << 24, number, 0), item.kind, b"\0",
                         item.content_type)
            owners += struct.pack(">HB", number, len(item.properties))
            owners += bytes(properties.index(each) + 1 for each in item.properties)
            for kind, others in item.references.items():
                references += box(kind.encode(),
                                  struct.pack(f">{2 + len(others)}H", number, len(others), *others))
        return box(b"ftyp", brand, bytes(4), b"mif1", brand) + box(
            b"meta", bytes(4), box(b"hdlr", bytes(8), b"pict", bytes(13)),
            box(b"pitm", struct.pack(">IH", 0, 1)),
            box(b"iloc", struct.pack(">IHH", 0, 0x4400, len(items)), places),
            box(b"iinf", struct.pack(">IH", 0, len(items)), names),
            box(b"iref", bytes(4), references),
            box(b"iprp", box(b"ipco", *properties),
                box(b"ipma", struct.pack(">II", 0, len(items)), owners)))

    return head(len(head(0)) + 8) + box(b"mdat", *(item.data for item in items))
