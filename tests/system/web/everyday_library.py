"""The music of the browser tests of everyday use."""

import os
import pathlib

from ffmpeg_tools import make
from library.films.evening_library import QUICK, Photos, put
from web.page_music_library import CHAPTERS, song

ALBUMS = {
    "Harbour": ["Anchor.mp3", "Buoy.flac"],
    "Meadow": ["Daisy.flac", "Elder.flac"],
    "Wood": ["Fern.flac"],
}
SILENCE = "anullsrc=r=8000:cl=mono:d="


def make_library(media: pathlib.Path, work: pathlib.Path) -> None:
    for album, names in ALBUMS.items():
        for number, name in enumerate(names, 1):
            path = media / "Music" / album / name
            song(path, f"{SILENCE}300", title=path.stem, album=album, artist="Ann", track=number)
    chapters = str(put(work / "chapters.txt", CHAPTERS))
    tags = {"title": "Voyage, read aloud", "album": "Voyage", "artist": "Ben"}
    song(media / "Audiobooks/Voyage.m4b", f"{SILENCE}600", "-i", chapters, **tags)
    film = make(media / "Films/Salt (2010).mp4", ["color=teal:s=64x36:r=1:d=600"], f"{QUICK} -g 10")
    for number in (1, 2, 3):
        put(media / f"Series/Tides/Tides S01E0{number}.mp4", film.read_bytes() + bytes(8 * number))
    photos = Photos(work)
    for number in range(1, 8):
        taken = photos.taken(f"2021:05:0{1 + number // 4} 1{number}:00:00")
        put(media / f"Portugal/IMG_{number}.jpg", taken)
    scan = make(media / "Shoebox/Scan.jpg", ["color=tan:s=640x480"], "-frames 1")
    os.utime(scan, (1e9, 1e9))  # The timeline has an undated photo in the month of its file.
