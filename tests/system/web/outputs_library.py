"""The albums and the series that browser tests move between outputs."""

from ffmpeg_tools import make
from web.page_music_library import CHAPTERS, song

ALBUMS = {"Harbour": ["Anchor", "Buoy", "Crane"], "Meadow": ["Daisy", "Elder"]}
SERIES, EPISODES, EPISODE_S = "Tide Tables", 4, 120
COLOURS = ["black", "white", "red", "blue"]


def make_library(media):
    """Everything is so long that nothing ends by itself on a slow machine."""
    for album, titles in ALBUMS.items():
        make(media / f"Music/{album}/cover.jpg", ["testsrc=s=400x400"], "-frames 1")
        for number, title in enumerate(titles, 1):
            make(media / f"Music/{album}/{number}.mp3",
                 [f"sine={number}00:r=16000:d=1,apad=whole_dur=240"],
                 f"-b:a 16k -compression_level 9 -metadata title={title} -metadata album={album} "
                 f"-metadata artist=Ann -metadata track={number}")
    (media / "Music/Harbour/1.lrc").write_text("[00:01.00]Cast off\n[01:40.00]Far out\n")
    (chapters := media.with_name("chapters.txt")).write_text(CHAPTERS)
    song(media / "Audiobooks/Voyage.m4b", "anullsrc=r=8000:cl=mono:d=300", "-i", str(chapters),
         title="Voyage", album="Voyage", artist="Ben")
    for number, colour in enumerate(COLOURS, 1):
        episode = media / f"Series/{SERIES}/{SERIES} S01E0{number}.mp4"
        make(episode, [f"color={colour}:s=160x90:r=5:d={EPISODE_S}",
                       f"anullsrc=r=16000:cl=mono:d={EPISODE_S}"],
             "-preset ultrafast -g 5 -pix_fmt yuv420p -b:a 16k -movflags faststart")
        episode.with_suffix(".en.srt").write_text("1\n00:00:00,000 --> 00:01:59,000\nHello\n")
    for number, colour in enumerate(("lime", "yellow"), 1):
        make(media / f"Holiday/IMG_000{number}.jpg", [f"color={colour}"], "-frames 1")
    make(media / "Outing/IMG_20230805_110000.jpg", ["color=navy"], "-frames 1")
    make(media / "Outing/VID_20230805_120000.mp4", ["color=teal:s=160x90:r=5:d=120"],
         "-preset ultrafast -g 5 -pix_fmt yuv420p -movflags faststart")
    return media
