"""Generates the libraries of the library benchmark from fixed seeds, and caches them."""

import itertools
import os
import random
import struct
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

TRACKS_PER_ALBUM = 12
COMMON_WORDS = "the of love you in my night don't and blue time heart live song".split()
RARE_WORD = "xylophonist"
SYLLABLES = ("an ar be bri ca chi da del el en er fa for ga ha in is jo ka la le li lo ma mer mi "
             "na ne no on or pa per qui ra ri ro sa sha son sta ta ter thi to un ve wa win y "
             "zé").split()
GENRES = "Rock|Jazz|Classical|Electronic|Folk|Hip-Hop|Blues|Pop; Soul|Música|日本".split("|")
ID3_FRAMES = {"title": b"TIT2", "artist": b"TPE1", "album_artist": b"TPE2", "album": b"TALB",
              "track": b"TRCK", "genre": b"TCON", "date": b"TDRC", "composer": b"TCOM",
              "publisher": b"TPUB"}
SILENT_MP3 = (b"\xff\xfb\x10\xc0" + bytes(100)) * 30  # Frames of 32 kbit/s mono at 44.1 kHz.
SOUND = "-f lavfi -i anoisesrc=a=0.05:c=pink:seed=1 -ar 44100 -ac 2"
H264 = "-c:v libx264 -preset veryfast -pix_fmt yuv420p"
TEMPLATES = {
    "track.mp3": f"{SOUND} -t 30 -b:a 192k -id3v2_version 0",
    "track.flac": f"{SOUND} -t 10 -sample_fmt s16",
    "track.m4a": f"{SOUND} -t 30 -b:a 160k",
    "cover.jpg": "-f lavfi -i color=gray:s=500x500,noise=c0s=100 -frames:v 1 -q:v 8",
    "photo.jpg": "-f lavfi -i mandelbrot=s=1600x1200 -frames:v 1 -q:v 3",
    "film.mp4": f"-f lavfi -i testsrc2=s=1280x720 {SOUND} -t 12 {H264} -movflags +faststart",
    "film.mkv": f"-f lavfi -i testsrc2=s=1920x1080 {SOUND} -t 8 {H264} -c:a ac3",
    "film.mpg": f"-f lavfi -i testsrc2=s=720x576 {SOUND} -t 10 -c:v mpeg2video -b:v 3M",
}

Tags = dict[str, str]


def albums(artists: int, seed: int = 7) -> Iterator[list[tuple[str, Tags]]]:
    """Yields the tracks of albums without end, as paths without extension and their tags.

    Words follow Zipf's law. Every other album has no album artist. Every tenth is a compilation.
    """
    chance = random.Random(seed)
    words = COMMON_WORDS + ["".join(chance.choices(SYLLABLES, k=chance.randint(2, 4)))
                            for _ in range(30_000)]
    weights = list(itertools.accumulate(1 / rank for rank in range(1, len(words) + 1)))
    names = [" ".join(chance.choices(words, k=2)).title() for _ in range(artists)]

    def phrase() -> str:
        chosen = chance.choices(words, cum_weights=weights, k=chance.randint(2, 5))
        return " ".join(chosen).capitalize()

    for number in itertools.count():
        artist = chance.choice(names)
        shared = {"album": phrase(), "genre": chance.choice(GENRES),
                  "date": str(1960 + number % 60),
                  "composer": chance.choice(names), "publisher": f"{words[number % 300]} records"}
        if number % 2:
            shared["album_artist"] = artist
        tracks = [{**shared, "title": phrase(), "track": str(track + 1),
                   "artist": artist if number % 10 else chance.choice(names)}
                  for track in range(TRACKS_PER_ALBUM)]
        yield [("{0}/{date} - {album}/{track:0>2} - {title}".format(artist, **tags), tags)
               for tags in tracks]


def id3(tags: Tags, cover: bytes = b"") -> bytes:
    def size(body: bytes) -> bytes:
        return bytes(len(body) >> shift & 0x7F for shift in (21, 14, 7, 0))

    frames = {ID3_FRAMES[name]: b"\3" + value.encode() for name, value in tags.items()}
    if cover:
        frames[b"APIC"] = b"\3image/jpeg\0\3\0" + cover
    body = b"".join(name + size(data) + b"\0\0" + data for name, data in frames.items())
    return b"ID3\4\0\0" + size(body) + body


def with_segment(jpeg: bytes, marker: int, body: bytes) -> bytes:
    return jpeg[:2] + struct.pack(">HH", marker, len(body) + 2) + body + jpeg[2:]


def with_date(jpeg: bytes, seconds: int) -> bytes:
    """Adds EXIF data in which the first directory points to one with DateTimeOriginal."""
    exif = (b"Exif\0\0II*\0\x08\0\0\0" + struct.pack("<HHHIII", 1, 0x8769, 4, 1, 26, 0) +
            struct.pack("<HHHIII", 1, 0x9003, 2, 20, 44, 0) +
            time.strftime("%Y:%m:%d %H:%M:%S", time.gmtime(seconds)).encode() + b"\0")
    return with_segment(jpeg, 0xFFE1, exif)


def write(path: Path, content: bytes) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)


def ffmpeg(*arguments: str | Path, stdin: bytes = b"") -> None:
    subprocess.run(["ffmpeg", "-v", "error", "-y", *arguments], input=stdin, check=True)


def cached(fill: Callable[[Path, int], None], size: int) -> Path:
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "hearth/bench"
    folder = cache / f"{fill.__name__}-{size}"
    if not folder.exists():
        cache.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=cache) as work:
            (Path(work) / "new").mkdir()
            fill(Path(work) / "new", size)
            (Path(work) / "new").rename(folder)
    return folder


def templates(folder: Path, _: int) -> None:
    for name, options in TEMPLATES.items():
        ffmpeg(*options.split(), folder / name)


def write_album(folder: Path, tracks: list[tuple[str, Tags]], template: Path, cover: bytes) -> None:
    if template.suffix == ".mp3":
        for name, tags in tracks:
            write(folder / f"{name}.mp3", id3(tags, cover) + template.read_bytes())
        return
    outputs = []
    for name, tags in tracks:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        outputs += "-map 0 -map 1 -c copy -disposition:v attached_pic".split()
        for key, value in tags.items():
            outputs += ["-metadata", f"{key}={value}"]
        outputs.append(f"{folder / name}{template.suffix}")
    ffmpeg("-i", template, "-f", "jpeg_pipe", "-i", "-", *outputs, stdin=cover)


def mixed_files(album_count: int) -> int:
    return album_count * (TRACKS_PER_ALBUM + 2 + 4) + album_count // 5


def mixed(folder: Path, album_count: int) -> None:
    """With 250 albums: 3,000 tracks with covers, 1,000 in one folder, 500 photos and 50 films."""
    source = cached(templates, 1)
    content = {name: (source / name).read_bytes() for name in TEMPLATES}
    for i, tracks in enumerate(itertools.islice(albums(album_count), album_count)):
        template = source / ("track." + ("mp3", "mp3", "mp3", "flac", "m4a")[i % 5])
        write_album(folder / "music", tracks, template,
                    with_segment(content["cover.jpg"], 0xFFFE, b"album %d" % i))
    for i in range(album_count * 2):
        write(folder / f"photos/{2010 + i // 50}/trip{i // 25}/IMG_{i:04}.jpg",
              with_date(content["photo.jpg"], 1_262_304_000 + i * 600_000))
    for i in range(album_count * 4):
        tags = {"title": f"Flat {i}", "artist": f"Artist {i % 20}", "album": "Flat",
                "track": str(i + 1)}
        write(folder / f"flat/{i:04}.mp3", id3(tags) + content["track.mp3"])
    for i in range(album_count // 5):
        extension = (["mp4"] * 5 + ["mkv"] * 4 + ["mpg"])[i % 10]
        write(folder / f"video/Movie {i:02}.{extension}", content[f"film.{extension}"])
        if i % 5 == 0:
            write(folder / f"video/Movie {i:02}.srt", b"1\n00:00:00,500 --> 00:00:03,000\nHello\n")
    listed = sorted(str(path.relative_to(folder)) for path in folder.glob("music/**/*.mp3"))
    write(folder / "all.m3u", "\n".join(listed[:400]).encode())


def small_tracks(folder: Path, count: int) -> None:
    """Tagged tracks of one disk block each. Only the last in path order has the rare word."""
    tracks = itertools.chain.from_iterable(albums(count // 50 + 1))
    for name, tags in itertools.islice(tracks, count - 1):
        write(folder / f"{name}.mp3", id3(tags) + SILENT_MP3)
    write(folder / "Zz/last.mp3", id3({"title": RARE_WORD}) + SILENT_MP3)
