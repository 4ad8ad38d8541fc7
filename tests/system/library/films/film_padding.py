"""Makes a small film so large that a scan only samples it, with the padding of its container."""

import math
import struct

LARGE_BYTES = 17 << 20


def spread(units, padding_of):
    """A scan samples a stream by positions, so its padding follows each of its units."""
    size = math.ceil(LARGE_BYTES / len(units))
    return b"".join(unit + padding_of(unit, size) for unit in units)


def in_units(data, size):
    return [data[at:at + size] for at in range(0, len(data), size)]


def padded_transport_stream(data):
    null_packet = b"\x47\x1f\xff\x10" + b"\xff" * 184
    return spread(in_units(data, 188), lambda _, size: null_packet * math.ceil(size / 188))


def padded_program_stream(data):
    packet = b"\0\0\1\xbe\x07\xfa" + b"\xff" * 2042
    return spread(in_units(data, 2048), lambda _, size: packet * math.ceil(size / 2048))


def padded_flv(data):
    """Players skip a tag of an unknown type."""
    tags, at = [], 13
    while at < len(data):
        tags.append(data[at:at + 15 + int.from_bytes(data[at + 1:at + 4])])
        at += len(tags[-1])
    return data[:13] + spread(tags, lambda tag, size: (
        b"\x0f" + size.to_bytes(3) + tag[4:11] + bytes(size) + (size + 11).to_bytes(4)))


def padded_matroska(data):
    """The segment ends with a Void element. Sizes have eight bytes, of which the first is 1."""
    at = data.index(b"\x18\x53\x80\x67") + 4
    body = data[at + 8:] + b"\xec\1" + LARGE_BYTES.to_bytes(7) + bytes(LARGE_BYTES)
    return data[:at] + b"\1" + len(body).to_bytes(7) + body


def padded_avi(data):
    body = data[8:] + struct.pack("<4sI", b"JUNK", LARGE_BYTES) + bytes(LARGE_BYTES)
    return struct.pack("<4sI", b"RIFF", len(body)) + body


def padded_mp4(data):
    return data + struct.pack(">I4s", LARGE_BYTES + 8, b"free") + bytes(LARGE_BYTES)


PADDED = {"mkv": padded_matroska, "webm": padded_matroska, "mp4": padded_mp4, "mov": padded_mp4,
          "ts": padded_transport_stream, "mts": padded_transport_stream,
          "mpg": padded_program_stream, "avi": padded_avi, "flv": padded_flv}
