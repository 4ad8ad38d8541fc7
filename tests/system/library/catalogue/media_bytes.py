"""Tags and containers of media files, built byte by byte."""

import struct


def id3v2(*frames):
    def size(data):
        return bytes(len(data) >> shift & 127 for shift in (21, 14, 7, 0))
    body = b"".join(name + size(data) + b"\0\0" + data for name, data in frames)
    return b"ID3\4\0\0" + size(body) + body


def tiff(fields, data=b""):
    """`data` at offset 8, then one directory. Numbers are shorts and bytes are texts."""
    entries = b""
    for tag, value in sorted(fields.items()):
        if isinstance(value, int):
            entries += struct.pack("<HHII", tag, 3, 1, value)
        elif len(value) <= 4:
            entries += struct.pack("<HHI4s", tag, *((3, 2) if tag == 33421 else (1, 4)), value)
        else:
            entries += struct.pack("<HHII", tag, 2, len(value) + 1, 8 + len(data))
            data += value + b"\0"
    head = b"II*\0" + struct.pack("<I", 8 + len(data))
    return head + data + struct.pack("<H", len(fields)) + entries + bytes(4)


def with_app1(jpeg, data):
    return jpeg[:2] + b"\xff\xe1" + struct.pack(">H", len(data) + 2) + data + jpeg[2:]


def ape_tag(**items):
    body = b"".join(struct.pack("<II", len(value), 0) + name.encode() + b"\0" + value
                    for name, value in items.items())
    return body + struct.pack("<8s3I12x", b"APETAGEX", 2000, len(body) + 32, len(items))


def box(kind, *parts):
    return struct.pack(">I4s", sum(map(len, parts)) + 8, kind) + b"".join(parts)


def mp4_with(mp4, *items):
    """Replaces the tags, which must be at the end of the file."""
    moov, udta = mp4.rindex(b"moov"), mp4.rindex(b"udta")
    meta = box(b"meta", bytes(4), box(b"hdlr", bytes(8), b"mdir", bytes(13)), box(b"ilst", *items))
    return mp4[:moov - 4] + box(b"moov", mp4[moov + 4:udta - 4], box(b"udta", meta))


def heic_from(mp4, exif):
    """Moves one HEVC frame of 96 x 64 into a HEIF container, turned a quarter clockwise."""
    exif = b"\0\0\0\6Exif\0\0" + exif

    def copy(kind):
        at = mp4.index(kind) - 4
        return mp4[at:at + int.from_bytes(mp4[at:at + 4], "big")]

    def head(frame_at):
        place = struct.pack(">I5H2I", 0, 0x4400, 2, 1, 0, 1, frame_at, len(copy(b"mdat")) - 8)
        place += struct.pack(">3H2I", 2, 0, 1, frame_at + len(copy(b"mdat")), len(exif))
        item = box(b"infe", struct.pack(">IHH", 2 << 24, 1, 0), b"hvc1\0")
        item += box(b"infe", struct.pack(">IHH", 2 << 24, 2, 0), b"Exif\0")
        size = box(b"ispe", struct.pack(">III", 0, 96, 64))
        return box(b"ftyp", b"heic", bytes(4), b"mif1heic") + box(
            b"meta", bytes(4), box(b"hdlr", bytes(8), b"pict", bytes(13)),
            box(b"pitm", struct.pack(">IH", 0, 1)), box(b"iloc", place),
            box(b"iinf", struct.pack(">IH", 0, 2), item),
            box(b"iref", bytes(4), box(b"cdsc", struct.pack(">3H", 2, 1, 1))),
            box(b"iprp", box(b"ipco", copy(b"hvcC"), size, box(b"irot", b"\3")),
                box(b"ipma", struct.pack(">IIH4B", 0, 1, 1, 3, 0x81, 2, 0x83))))

    return head(len(head(0)) + 8) + copy(b"mdat") + box(b"mdat", exif)
