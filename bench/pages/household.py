"""Draws a household's library from a seed. A few files are encoded, and the rest are variations."""

import itertools
import os
import random
import struct
import time
from pathlib import Path

import library_bench_files as files
from library.catalogue.heif_bytes import box, copied_box
from library.catalogue.media_bytes import tiff
from library.films.evening_library import DNG

# What the usual library has. A size multiplies each of these.
CAMERA_PHOTOS, TRIP_PHOTOS, FILMS, SONGS = 2000, 3000, 200, 2000
LONG_EPISODES, DAILY_EPISODES, OTHER_EPISODES = 200, 100, 700
LARGE_PICTURES = 16  # Of each sort, in the folder `Large`.
FORMATS = {"HEIC": 55, "JPG": 35, "avif": 5, "DNG": 5}
NEWEST_S = 1_700_000_000
MP4_EPOCH_S = 2_082_844_800
GRID_TILE = 512
ESSENTIAL = 0x80  # A reader must understand this property of an item.
HEVC = "-c:v libx265 -x265-params log-level=none:info=0 -tag:v hvc1 -pix_fmt yuv420p"
AV1 = "-c:v libaom-av1 -cpu-used 8 -crf 30 -pix_fmt yuv420p"
SCENE = "-f lavfi -i mandelbrot=s={},noise=alls=12:allf=u -frames:v 1"
TEMPLATES = {
    "tile.mp4": f"{SCENE.format('512x512')} {HEVC} -crf 20",
    "preview.mp4": f"{SCENE.format('320x240')} {HEVC}",
    "small.mp4": f"{SCENE.format('64x64')} {HEVC}",
    "small-av1.mp4": f"{SCENE.format('64x64')} {AV1}",
    "small.jpg": SCENE.format("64x48"),
    "large.jpg": f"{SCENE.format('1008x756')} -vf scale=4032:3024,noise=alls=8:allf=u -q:v 4",
    "cover.jpg": SCENE.format("500x500"),
    "clip.mov": f"-f lavfi -i color=s=64x64:r=2:d=2 {HEVC}",
    "film.mkv": f"-f lavfi -i color=s=64x36:r=0.1:d=1200 {files.H264}",
}
HeifItem = tuple[bytes, bytes, list[bytes]]  # Its type, data and properties.


def household_templates(folder: Path, _: int) -> None:
    for name, options in TEMPLATES.items():
        files.ffmpeg(*options.split(), folder / name)


def exif_time(seconds: int) -> bytes:
    return time.strftime("%Y:%m:%d %H:%M:%S", time.gmtime(seconds)).encode()


def heif(frame: bytes, size: tuple[int, int], taken_s: int, preview: bytes = b"") -> bytes:
    """A HEIC or AVIF file from MP4 files of one frame. A large one is a grid, like a phone's."""
    is_av1 = b"av1C" in frame
    coding, brand = (b"av01", b"avif") if is_av1 else (b"hvc1", b"heic")

    def extent(width: int, height: int) -> bytes:
        return box(b"ispe", struct.pack(">III", 0, width, height))

    def coded(mp4: bytes, width: int, height: int) -> HeifItem:
        settings = copied_box(mp4, b"av1C" if is_av1 else b"hvcC")
        return coding, copied_box(mp4, b"mdat")[8:], [settings, extent(width, height)]

    def reference(kind: bytes, source: int, *targets: int) -> bytes:
        return box(kind, struct.pack(f">{2 + len(targets)}H", source, len(targets), *targets))

    exif = b"\0\0\0\6Exif\0\0" + tiff({0x9003: exif_time(taken_s)})
    items: list[HeifItem] = [coded(frame, *size), (b"Exif", exif, [])]
    references = reference(b"cdsc", 2, 1)
    if size[0] > GRID_TILE:
        columns, rows = (-(-side // GRID_TILE) for side in size)
        grid = struct.pack(">HBBHH", 0, rows - 1, columns - 1, *size)
        items[0] = (b"grid", grid, [extent(*size)])
        items += [coded(frame, GRID_TILE, GRID_TILE)] * (rows * columns)
        references += reference(b"dimg", 1, *range(3, len(items) + 1))
    is_tile = range(3, len(items) + 1)
    if preview:
        items.append(coded(preview, 320, 240))
        references += reference(b"thmb", len(items), 1)
    properties = list(dict.fromkeys(each for *_, own in items for each in own))

    def head(start: int) -> bytes:
        places, names, owners = b"", b"", b""
        for number, (kind, data, own) in enumerate(items, 1):
            places += struct.pack(">3H2I", number, 0, 1, start, len(data))
            flags = 2 << 24 | (number in is_tile)  # A tile is hidden.
            names += box(b"infe", struct.pack(">IHH", flags, number, 0), kind, b"\0")
            owners += struct.pack(">HB", number, len(own)) + bytes(
                (0 if b"ispe" in each else ESSENTIAL) | properties.index(each) + 1 for each in own)
            start += len(data)
        count = len(items)
        return bytes(box(b"ftyp", brand, bytes(4), b"mif1", brand) + box(
            b"meta", bytes(4), box(b"hdlr", bytes(8), b"pict", bytes(13)),
            box(b"pitm", struct.pack(">IH", 0, 1)),
            box(b"iloc", struct.pack(">IHH", 0, 0x4400, count), places),
            box(b"iinf", struct.pack(">IH", 0, count), names), box(b"iref", bytes(4), references),
            box(b"iprp", box(b"ipco", *properties),
                box(b"ipma", struct.pack(">II", 0, count), owners))))

    return bytes(head(len(head(0)) + 8) + box(b"mdat", *(data for _, data, _ in items)))


class Household:
    def __init__(self, folder: Path, seed: int) -> None:
        source = files.cached(household_templates, 1)
        self.made = {name: (source / name).read_bytes() for name in TEMPLATES}
        self.folder, self.seed, self.chance = folder, seed, random.Random(seed)
        self.now_s = NEWEST_S

    def write(self, path: str, content: bytes) -> None:
        files.write(self.folder / path, content)
        os.utime(self.folder / path, (self.now_s, self.now_s))

    def photo(self, extension: str) -> bytes:
        if extension == "JPG":
            return files.with_date(self.made["small.jpg"], self.now_s)
        if extension == "DNG":
            return bytes(tiff({**DNG, 0x9003: exif_time(self.now_s)}, b"\x40" * 12288))
        frame = self.made["small.mp4" if extension == "HEIC" else "small-av1.mp4"]
        return heif(frame, (64, 64), self.now_s)

    def clip(self) -> bytes:
        clip = bytearray(self.made["clip.mov"])
        struct.pack_into(">I", clip, clip.index(b"mvhd") + 8, MP4_EPOCH_S + self.now_s)
        return bytes(clip)

    def shoot(self, folder: str, count: int, moving: int) -> None:
        """`moving` of the photos are Live Photos, and as many clips lie between them."""
        live = set(self.chance.sample(range(count), moving))
        for number in reversed(range(count)):
            self.now_s -= self.chance.randint(5, 9000)
            drawn = self.chance.choices(list(FORMATS), list(FORMATS.values()))[0]
            extension = "HEIC" if number in live else drawn
            self.write(f"{folder}/IMG_{number:05}.{extension}", self.photo(extension))
            if number in live:
                self.write(f"{folder}/IMG_{number:05}.MOV", self.clip())
                self.now_s -= 60
                self.write(f"{folder}/VID_{number:05}.MOV", self.clip())

    def large_pictures(self) -> None:
        """They are the oldest, so the home has prepared none of their tiles."""
        for number in range(LARGE_PICTURES):
            self.now_s -= 60
            for name, preview in (("preview", self.made["preview.mp4"]), ("plain", b"")):
                self.write(f"Large/{name}-{number:02}.HEIC",
                           heif(self.made["tile.mp4"], (4032, 3024), self.now_s, preview))
            self.write(f"Large/jpeg-{number:02}.JPG",
                       files.with_date(self.made["large.jpg"], self.now_s))

    def video(self, path: str) -> None:
        self.write(f"{path}.mkv", self.made["film.mkv"] + path.encode())

    def series(self, name: str, episodes: int, in_season: int) -> None:
        for at in range(episodes):
            season, number = 1 + at // in_season, 1 + at % in_season
            self.video(f"TV/{name}/Season {season}/{name} S{season:02}E{number:02}")

    def title(self) -> str:
        words = ("".join(self.chance.choices(files.SYLLABLES, k=4)) for _ in range(2))
        return " ".join(words).title()

    def fill(self, size: int) -> None:
        self.shoot("Camera", CAMERA_PHOTOS * size, 20)
        for trip in range(TRIP_PHOTOS * size // 50):
            self.shoot(f"Photos/{2023 - trip // 40}/Trip {trip:03}", 50, 1)
        self.large_pictures()
        self.series("Long Tale", LONG_EPISODES * size, 25)
        self.series("Daily Show", DAILY_EPISODES * size, DAILY_EPISODES * size)
        for _ in range(OTHER_EPISODES * size // 20):
            self.series(self.title(), 20, 10)
        for _ in range(FILMS * size):
            name = f"{self.title()} ({self.chance.randint(1950, 2023)})"
            self.video(f"Films/{name}/{name}")
            genre = self.chance.choice((b"Drama", b"Comedy"))
            self.write(f"Films/{name}/{name}.nfo", b"<movie><genre>%s</genre></movie>" % genre)
        albums = files.albums(SONGS * size // 50, self.seed)
        for name, tags in itertools.islice(itertools.chain.from_iterable(albums), SONGS * size):
            self.write(f"Music/{name}.mp3", files.id3(tags) + files.SILENT_MP3)
        for number in range(LARGE_PICTURES):
            tags = {"title": "Sleeve", "artist": "Sleeves", "album": f"Sleeve {number}"}
            cover = files.with_segment(self.made["cover.jpg"], 0xFFFE, b"%d" % number)
            self.write(f"Sleeves/{number}.mp3", files.id3(tags, cover) + files.SILENT_MP3)


def drawn(seed: int, size: int) -> Path:
    def fill(folder: Path, _: int) -> None:
        Household(folder, seed).fill(size)

    fill.__name__ = f"household-{seed}"
    return files.cached(fill, size)
