"""Small videos with the structures that cameras, discs and television write."""

import re
import struct

from ffmpeg_tools import make, tone
from library.catalogue.media_bytes import box
from library.films.film_streams import remux
from library.films.picture_subtitles import write_pgs

PICTURE = "color=gray:s=64x48:r=10:d=1"
NOON = "2019-11-18T12:00:00"


def with_ipcm(work):
    """A tone of 24 bits, whose sample entry says 16, as FFmpeg 7 writes it."""
    mov = make(work / "pcm.mov", [PICTURE, tone(500, 1)], "-c:a pcm_s24be").read_bytes()
    at = mov.index(b"in24", mov.rindex(b"stsd"))
    size = int.from_bytes(mov[at - 4:at], "big")
    entry = (b"ipcm" + struct.pack(">6xH8xHH4xI", 1, 1, 16, 48000 << 16)
             + box(b"pcmC", bytes(4), b"\0\x18"))
    entry += box(b"free", bytes(size - 4 - len(entry) - 8))
    return mov[:at] + entry + mov[at + len(entry):]


def with_unknown_sound(work, *, has_other):
    """Its first and default sound is APAC."""
    tracks = "-map 0 -map 1" + " -map 2" * has_other
    mov = make(work / f"sounds{has_other}.mov", [PICTURE, tone(300, 1), tone(500, 1)],
               f"{tracks} -c:a aac -c:a:0 pcm_mulaw").read_bytes()
    return mov.replace(b"ulaw", b"apac")


def with_unknown_picture(work):
    """Neither Debian 12 nor Debian 13 decodes AVS2."""
    mkv = make(work / "plain.mkv", [PICTURE], "-c:v mpeg2video").read_bytes()
    return mkv.replace(b"V_MPEG2", b"V_AVS2\0")


def gopro(work, firmware, gps=None):
    """It states `NOON` as UTC. Its telemetry has the time `gps`, as in 191118200000."""
    options = f"-y -metadata creation_time={NOON}Z -metadata:s:v encoder=GoPro -tag:v avc1"
    mp4 = make(work / "gopro.mp4", [PICTURE], options).read_bytes()
    if gps:
        (work / "gpmf.srt").write_text("1\n00:00:00,000 --> 00:00:01,000\n" + "x" * 36 + "\n")
        remux(f"-map 0 -map 1 -c:v copy -c:s mov_text {options}", work / "gopro.mp4",
              work / "gpmf.srt", work / "logged.mp4")
        log = b"GPSFL\4\0\1\0\0\0\3GPSUU\x10\0\1" + gps.encode() + b".000"
        mp4 = (work / "logged.mp4").read_bytes().replace(b"x" * 36, log).replace(b"tx3g", b"gpmd")
    moov = mp4.rindex(b"moov")
    return mp4[:moov - 4] + box(b"moov", mp4[moov + 4:], box(b"udta", box(b"FIRM", firmware)))


def avchd(work, path):
    """Its SEI message says 2019-04-24 22:24:00, after a pack that needs emulation prevention."""
    log = bytes.fromhex("17ee8c60f84d11d98cd60800200c9a66") + b"MDPM" + bytes.fromhex(
        "03 1400000000 1844201904 1924222400")
    sei = b"\0\0\1\6\5" + bytes([len(log)]) + log.replace(bytes(4), b"\0\0\3\0\0") + b"\x80"
    stream = make(work / "raw.h264", [PICTURE], "-bf 0").read_bytes()
    (work / "logged.h264").write_bytes(stream.replace(b"\0\0\1\x65", sei + b"\0\0\1\x65"))
    remux("-c copy -bsf:v setts=ts=N/10/TB -f mpegts", work / "logged.h264", path)


def captioned(work, path, lines):
    """MPEG-2 with B-frames, which shows each of `lines` at its second as a pop-on caption."""
    def pairs(data):
        data = bytes(each | (each.bit_count() + 1) % 2 << 7 for each in data + bytes(len(data) % 2))
        return [data[at:at + 2] for at in range(0, len(data), 2)]

    by_frame = {}
    for second, text in lines.items():
        sent = pairs(b"\x14\x20\x14\x2e\x14\x70" + text.encode()) + pairs(b"\x14\x2f")
        by_frame |= dict(enumerate(sent, 25 * second + 1 - len(sent)))
    stream = make(work / "raw.m2v", ["color=s=64x48:r=25:d=4"], "-bf 2 -g 600").read_bytes()

    def with_caption(found):
        shown_as = int.from_bytes(found[0][4:6], "big") >> 6
        pair = by_frame.get(shown_as, b"\x80\x80")
        return found[0] + b"\0\0\1\xb2GA94\3\x41\xff\xfc" + pair + b"\xff"

    (work / "cc.m2v").write_bytes(
        re.sub(b"\0\0\1\0.*?(?=\0\0\1\1)", with_caption, stream, flags=re.DOTALL))
    remux("-c copy", work / "cc.m2v", path, before="-fflags +genpts")


def vobsub(work, stem, tracks):
    """Writes `stem`.idx and .sub. `tracks` has one cue (start_s, end_s) for each language."""
    index = ["# VobSub index file, v7 (do not modify this line!)", "size: 720x480",
             "palette: " + ", ".join(["ffffff"] * 16)]
    packets = b""
    for number, (language, cue) in enumerate(tracks.items()):
        remux("-y -c:s dvdsub -f vob", write_pgs(work / "cue.sup", [cue], 720, 480),
              work / "cue.vob", before="-fix_sub_duration")
        index += [f"id: {language}, index: {number}",
                  f"timestamp: 00:00:{cue[0]:02}:000, filepos: {len(packets):09x}"]
        packet = bytearray((work / "cue.vob").read_bytes())
        header = packet.index(b"\0\0\1\xbd")
        packet[header + 9 + packet[header + 8]] += number
        packets += packet
    stem.with_name(stem.name + ".idx").write_text("\n".join(index) + "\n")
    stem.with_name(stem.name + ".sub").write_bytes(packets)
