"""Writes Blu-ray (PGS) subtitles, for which FFmpeg has no encoder."""

import struct

PALETTE, OBJECT, COMPOSITION, WINDOW, END = 0x14, 0x15, 0x16, 0x17, 0x80


def write_pgs(path, cues, width=1920, height=1080):
    """Each cue (start_s, end_s) shows a white bar over the middle half of the lowest quarter."""
    left, top, wide, high = width // 4, height * 3 // 4, width // 2, height // 4
    place = struct.pack(">HH", left, top)
    rows = struct.pack(">BHB2x", 0, 0xC000 | wide, 1) * high
    picture = (b"\0\0\0\xc0" + (len(rows) + 4).to_bytes(3, "big")
               + struct.pack(">HH", wide, high) + rows)

    def display_set(seconds, is_shown):
        head = struct.pack(">HHBHBBBB", width, height, 0x10, 0, 0x80, 0, 0, is_shown)
        segments = [(COMPOSITION, head + (bytes(4) + place) * is_shown),
                    (WINDOW, b"\1\0" + place + struct.pack(">HH", wide, high))]
        if is_shown:
            segments += [(PALETTE, bytes([0, 0, 1, 235, 128, 128, 255])), (OBJECT, picture)]
        return b"".join(struct.pack(">2sIIBH", b"PG", round(seconds * 90000), 0, kind, len(body))
                        + body for kind, body in [*segments, (END, b"")])

    # FFmpeg moves the first display set of an input to time zero.
    path.write_bytes(display_set(0, False) + b"".join(
        display_set(start, True) + display_set(end, False) for start, end in cues))
    return path
