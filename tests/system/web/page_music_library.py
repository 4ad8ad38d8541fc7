"""The library of web/tests/music.test.ts, and the files of web/tests/gapless.test.ts."""

import shutil
from pathlib import Path

from ffmpeg_tools import output_of

# Noise makes the size of the frames vary, and contains bytes that look like their headers.
NOISE = "anoisesrc=r=48000:seed=1,volume='if(lt(t,10),0.001,0.5)':eval=frame,atrim=0:30.01"
CHAPTERS = ";FFMETADATA1\n" + "".join(
    f"[CHAPTER]\nTIMEBASE=1/1\nSTART={start}\nEND={start + 100}\ntitle={title}\n"
    for start, title in ((0, "The Harbour"), (100, "Open Water"), (200, "Landfall")))
LYRICS = ["Grey light on the window", "and the street begins to shine", "All the doors are open",
          "all the clocks are out of time", "Rain, stay a little longer", "the river knows the way"]


def song(path: Path, source: str, *options: str, **tags: object) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    words = [word for name, value in tags.items() for word in ("-metadata", f"{name}={value}")]
    output_of(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", source, *options, *words, path])


def make_samples(folder: Path) -> Path:
    """One sound in every format that the app splits into frames."""
    for name, options in (("flac", ""), ("mp3", "-q:a 9"), ("m4a", "-aac_coder fast"),
                          ("opus", "-compression_level 0")):
        song(folder / f"noise.{name}", NOISE, *options.split())
    return folder


def make_music(media: Path) -> Path:
    def tone(seconds: int) -> str:
        return f"sine=r=8000:d={seconds}"

    album = media / "The Birches/Weather"
    for number, (title, seconds) in enumerate((("A Tune in the Rain", 40), ("Rain", 40),
                                               ("Long Thaw", 400)), 1):
        song(album / f"{number}.flac", tone(seconds), title=title, track=number, album="Weather",
             artist="The Birches", genre="Rock", date="2001-03-12", originaldate=1994,
             label="Wren Records", replaygain_album_gain="-6.02 dB", replaygain_track_gain="-20 dB")
    # The test waits for the fourth line, which therefore lasts.
    times_s = (0, 3, 6, 7, 36, 38)
    (album / "2.lrc").write_text("".join(f"[00:{at:02}.00]{line}\n"
                                         for at, line in zip(times_s, LYRICS, strict=True)))
    song(album / "cover.jpg", "gradients=s=320x320:seed=3", "-frames", "1")
    song(album.parent / "artist.jpg", "mandelbrot=s=320x320", "-frames", "1")
    for disc, number, movement in ((1, 1, "Allegro"), (1, 2, "Adagio"), (2, 1, "")):
        work = {"work": "Sonata in G", "movementname": movement, "movement": number}
        song(media / f"Various/Evening/{disc}-{number}.flac", tone(5), album="An Evening",
             title=f"Sonata in G: {movement}" if movement else "Encore", track=number, disc=disc,
             artist=f"Guest {disc}", album_artist="Town Orchestra", composer="Clara Stein",
             genre="Rock", discsubtitle=("Before", "After")[disc - 1], **(work if movement else {}))
    chapters = media.with_name("chapters.txt")
    chapters.write_text(CHAPTERS)
    song(media / "Audiobooks/Voyage.m4b", "anullsrc=r=8000:cl=mono:d=300", "-i", str(chapters),
         title="The Voyage", album="The Voyage", artist="Ann Author", track=1)
    song(media / "Films/Rain Season (2019).mp4", "testsrc=s=160x90:r=1:d=2")
    (media / "Series/Rainy Days").mkdir(parents=True)
    shutil.copy(media / "Films/Rain Season (2019).mp4",
                media / "Series/Rainy Days/Rainy Days S01E01.mp4")
    return media
