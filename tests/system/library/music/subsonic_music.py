"""An untidy music collection in two media folders, as taggers and rippers leave it."""

import os
import struct

from ffmpeg_tools import make

ALBUM_ID, OTHER_ALBUM_ID, ARTIST_ID, RECORDING_ID, WORK_ID = (
    f"{digit * 8}-0000-4000-8000-000000000000" for digit in "12345")
SUITE = {
    "album": "Suite", "albumartist": "Die Erlen", "albumartistsort": "Erlen, Die",
    "artist": "Die Erlen", "musicbrainz_albumartistid": ARTIST_ID, "musicbrainz_albumid": ALBUM_ID,
    "date": "2004-05-06", "originaldate": "1971-02", "label": "Alder", "genre": "Classical",
    "releasetype": ["album", "live"], "albumsort": "Suite 1",
    "musicbrainz_albumcomment": "remaster", "mood": ["calm", "dark"], "itunesadvisory": 1,
}
PRELUDE = {
    **SUITE, "title": "The Prelude", "titlesort": "Prelude, The", "tracknumber": 1, "discnumber": 1,
    "discsubtitle": "Morning", "composer": "Clara Esche", "conductor": "Otto Ulme",
    "performer": "Ida Linde (cello)", "work": "Suite in G", "musicbrainz_workid": WORK_ID,
    "movementname": "Prelude", "movement": 1, "movementtotal": 2, "grouping": "Suites", "bpm": 72,
    "comment": "first take", "isrc": "DEA120400001", "musicbrainz_trackid": RECORDING_ID,
    "replaygain_track_gain": "-7.50 dB", "replaygain_track_peak": "0.5",
    "replaygain_album_gain": "+1.25 dB", "replaygain_album_peak": "0.75",
    "lyrics": "Leaves <fall>\n\nin the wood",
}
TIMED_LYRICS = "[00:00.20]First line\n[00:00.70]Second line\n"


def birches(album, year):
    return {f"Music/The Birches/{album}/{track}.flac": {
        "title": f"{album} {track}", "artist": "The Birches", "album": album, "date": year,
        "genre": "Rock", "tracknumber": track} for track in (1, 2)}


def wren(year, album_id):
    return {f"Music/Wren/{year}/{track}.flac": {
        "title": f"Wren {year} {track}", "artist": "Wren", "album": "Wren", "date": year,
        "genre": "Rock", "tracknumber": track, "musicbrainz_albumid": album_id}
        for track in (1, 2)}


FILES = {
    "Music/Erlen/Suite/1.flac": PRELUDE,
    "Music/Erlen/Suite/2.flac": {**SUITE, "title": "Gigue", "tracknumber": 1, "discnumber": 2,
                                 "discsubtitle": "Evening"},
    **birches("Bark", 2005), **birches("Sap", 2010), **birches("Twig", 2024),
    **wren(1994, OTHER_ALBUM_ID), **wren(2001, OTHER_ALBUM_ID.replace("2", "6")),
    **{f"Music/Tunes/{number}.flac": {"title": f"A tune {number}", "artist": "Drizzle",
                                      "album": "Tunes", "lyrics": "here comes the rain"}
       for number in range(25)},
    "Music/Singles/rain.flac": {"title": "Rain", "artist": "Zed"},
    "Music/Singles/nameless.flac": {"title": "Nameless", "album": "Nobody's"},
    "Music/Tapes/side a.mp3": {},
    "Music/untagged.mp3": {},
    **{f"Audiobooks/Tale/{part}.flac": {"title": f"Part {part}", "artist": "Reader",
                                        "album": "Tale", "genre": "Audiobook"} for part in (1, 2)},
}
CUE_SHEET = """PERFORMER "Ripper"
TITLE "Image"
FILE "Image.flac" WAVE
  TRACK 01 AUDIO
    TITLE "Cue one"
    INDEX 01 00:00:00
  TRACK 02 AUDIO
    TITLE "Cue two"
    INDEX 01 00:01:00
"""
TITLES = sorted([tags.get("title", name.rpartition("/")[2].removesuffix(".mp3"))
                 for name, tags in FILES.items()] + ["Cue one", "Cue two"])


def with_comments(flac, tags):
    """Replaces the metadata after STREAMINFO by Vorbis comments. A list gives several values."""
    at, is_last = 4, False
    while not is_last:
        is_last = flac[at] & 0x80
        at += 4 + int.from_bytes(flac[at + 1:at + 4], "big")
    comments = [f"{name.upper()}={value}".encode() for name, values in tags.items()
                for value in (values if isinstance(values, list) else [values])]
    block = struct.pack("<II", 0, len(comments))
    block += b"".join(struct.pack("<I", len(comment)) + comment for comment in comments)
    return flac[:42] + b"\x84" + len(block).to_bytes(3, "big") + block + flac[at:]


def write_collection(folder):
    """Returns the media folders."""
    image = make(folder / "Music/Ripper/Image.flac", ["sine=440:d=2:r=8000"])
    image.with_suffix(".cue").write_text(CUE_SHEET)
    mp3 = make(folder / "Music/untagged.mp3", ["sine=440:d=1"], "-id3v2_version 0").read_bytes()
    for name, tags in FILES.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(with_comments(image.read_bytes(), tags) if tags else mp3)
        if tags.get("artist") == "The Birches":
            os.utime(path, (0, (tags["date"] - 1969.5) * 365.25 * 86400))
    (folder / "Music/Erlen/Suite/2.lrc").write_text(TIMED_LYRICS)
    make(folder / "Music/The Birches/artist.jpg", ["color=green:s=48x32"], "-frames:v 1")
    return [folder / "Music", folder / "Audiobooks"]
