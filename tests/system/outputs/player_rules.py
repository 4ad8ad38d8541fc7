"""The table of tests/data/player_rules.json, and the library that it speaks of."""

import json
import pathlib

from ffmpeg_tools import make, output_of

RULES = json.loads((pathlib.Path(__file__).parents[2] / "data/player_rules.json").read_text())
FILES = 21  # Without artwork and the second part of a film, which no view lists.


def song(path, seconds, **tags):
    # The pitch of its first second keeps the home from taking two songs for one recording.
    pitch = 200 + sum(path.name.encode())
    words = " ".join(f"-metadata {name}={value}" for name, value in tags.items())
    make(path, [f"sine={pitch}:r=8000:d=1,apad=whole_dur={seconds}"], words)


def film(path, seconds):
    colour = f"0x{sum(path.name.encode()) * 4099 % 0x1000000:06x}"
    make(path, [f"color={colour}:s=32x32:r=1/10:d={seconds}"],
         "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 1 -movflags faststart")


def make_library(media):
    for number, title in enumerate(("One", "Two", "Three"), 1):
        song(media / f"Music/Tones folder/{number} {title}.flac", 180, title=title, album="Tones",
             track=number)
    song(media / "Music/Suite.flac", 900)
    song(media / "Private/Podcast.flac", 1260)
    for number, title in enumerate(("Prologue", "Epilogue"), 1):
        song(media / f"Books/{number}.flac", 180, title=title, album="Saga", track=number,
             genre="Audiobook")
    starts = RULES["stepFiles"]["Tale"]["chaptersS"]
    song(media / "Books/Long/Tale.flac", 1800, album="Tales", genre="Audiobook",
         **{f"CHAPTER{at:03}": f"00:{start // 60:02}:00.000" for at, start in enumerate(starts)})
    for name in ("S00E01 - Making of", "S01E01 - Pilot", "S01E02 - Storm", "S01E03 - Calm",
                 "S02E01 - Return"):
        film(media / f"Series/Harbour/Season {name[2]}/Harbour - {name}.mp4", 480)
    film(media / "Films/Feature (2001)/Feature (2001).mp4", 6000)
    for name in ("Feature (2001)/Feature (2001)-trailer", "Epic (1999) - cd1", "Epic (1999) - cd2"):
        film(media / f"Films/{name}.mp4", 60)
    film(media / "Pictures/Holiday/VID_20230805_120000.mp4", 240)
    for number, name in enumerate((
            "Pictures/Holiday/IMG_20230804_090000", "Pictures/Holiday/IMG_20230805_150000",
            "Pictures/Holiday/WP_20230806_090000", "Music/Tones folder/cover",
            "Music/Tones folder/booklet 1", "Films/Feature (2001)/poster")):
        make(media / f"{name}.jpg", [f"color=0x{40 * number:02x}8040:s=64x48"], "-frames 1")
    make_babel(media / "Films/Babel (2006).mkv")


def make_babel(path):
    """It has a German commentary, English as its default, and German. Its subtitles are German,
    English, and the forced lines for English."""
    text = path.with_suffix(".txt")
    text.write_text("1\n00:00:01,000 --> 00:00:09,000\nWords\n")
    options = ("-f lavfi -i color=s=32x32:r=2:d=30 -f lavfi -i sine=r=8000:d=30 "
               "-map 2 -map 3 -map 3 -map 3 -map 0 -map 0 -map 0 "
               "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac -c:s srt "
               "-disposition:a:0 comment -disposition:a:1 default -disposition:a:2 0 "
               "-disposition:s:0 0 -disposition:s:1 0 -disposition:s:2 forced").split()
    for kind, languages in (("a", "ger eng ger"), ("s", "ger eng eng")):
        for number, language in enumerate(languages.split()):
            options += [f"-metadata:s:{kind}:{number}", f"language={language}"]
    chapters = path.with_suffix(".ini")
    chapters.write_text(";FFMETADATA1\n" + "".join(
        f"[CHAPTER]\nTIMEBASE=1/1\nSTART={start}\nEND={start + 10}\n"
        for start in RULES["stepFiles"]["Babel"]["chaptersS"]))
    output_of(["ffmpeg", "-v", "error", "-f", "srt", "-i", text, "-i", chapters, *options, path])
    text.unlink()
    chapters.unlink()
