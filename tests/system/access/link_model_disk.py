"""A media folder for the model of links. It knows every content by its bytes."""

import dataclasses
import struct

from access.model_media import noise_wav
from ffmpeg_tools import make

PRIVATE = "Private"
# By their usual folder: names whose files resemble each other, or are one shot.
FAMILIES = {
    "Camera": (
        ("Scan.jpg", "Scan 2.jpg"),
        ("IMG_1.jpg", "IMG_1.jpeg", "IMG_1-edited.jpg", "IMG_1.MOV"),
        ("IMG_2.jpg", "IMG_2.MOV"),
        ("C0001.MP4", "C0001.mov", "C0002.MP4"),
    ),
    "Films": (
        ("Wedding (2019).mkv", "Wedding (2019) original.mkv", "Wedding 2019 1080p hotel.mkv"),
        tuple(f"Fox (2015) {{tmdb-7}} - {size}p.mkv" for size in (480, 720, 1080)),
    ),
    "Quay": (("Quay S01E01 720p.mkv", "Quay S01E01 1080p.mkv", "Quay S01E02 720p.mkv"),),
    "Shore": (("1.wav", "1 (new).wav", "2.wav", "Memo.wav"),),
}
FOLDERS = (*FAMILIES, PRIVATE)
SECONDS = {".jpg": 1, ".MOV": 2, ".MP4": 8, ".mov": 8, ".mkv": 4}


def family_of(name):
    return next(each for some in FAMILIES.values() for each in some if name in each)


def ending(name):
    return name[name.rindex(".") :].replace("jpeg", "jpg")


def exif(number):
    taken = f"2020:06:0{number} 12:00:00\0".encode()
    tiff = struct.pack("<2sHIHHHIII", b"II", 42, 8, 1, 0x8769, 4, 1, 26, 0)
    return b"Exif\0\0" + tiff + struct.pack("<HHHIII", 1, 0x9003, 2, 20, 44, 0) + taken


def wav(number, title):
    tags = {b"INAM": title, b"IART": "Ann", b"IPRD": "Shore"} if title else {}
    return noise_wav(number, 16000, tags)


@dataclasses.dataclass(eq=False, repr=False)
class Content:
    """A picture, a video or a recording. `folder` and `name` are its place, or its last one."""

    number: int
    folder: str
    name: str
    data: bytes = b""
    title: str = ""
    first_seen: tuple | None = None  # The step at which the home first saw it, and its folder.

    def __repr__(self):
        return f"{self.folder}/{self.name}#{self.number}"

    @property
    def place(self):
        return self.folder, self.name

    @property
    def identity(self):
        """The id of a film, the number of an episode, or the tags of a song."""
        if "{tmdb" in self.name:
            return "tmdb-7"
        return self.name[:11] if self.name.startswith("Quay") else self.title


class Disk:
    """Each change is made in the folder and in the model."""

    def __init__(self, work):
        self.root, self.bin = work / "Media", work / "Bin"
        self.bin.mkdir()
        self.samples = {
            end: make(
                self.bin / f"sample{seconds}{end}", [f"color=s=32x32:r=1:d={seconds}"]
            ).read_bytes()
            for end, seconds in SECONDS.items()
        }
        self.contents, self.by_bytes, self.at = [], {}, {}
        for folder in FOLDERS:  # A folder without media is no item.
            (self.root / folder).mkdir(parents=True)
            self.write(folder, "anchor.jpg")

    def path(self, content):
        return self.root / content.folder / content.name

    def is_there(self, content):
        return self.at.get(content.place) is content

    def encode(self, content):
        end, mark = ending(content.name), b"content %04d" % content.number
        if end == ".wav":
            return wav(content.number, content.title)
        sample = self.samples[end]
        if end == ".jpg":  # Scans have no date, and the files of a shot have the same.
            segments = [(0xFFE1, exif(content.name[4]))] if content.name.startswith("IMG") else []
            added = (
                struct.pack(">HH", kind, len(data) + 2) + data
                for kind, data in (*segments, (0xFFFE, mark))
            )
            return sample[:2] + b"".join(added) + sample[2:]
        void = b"\xec\x8c" if end == ".mkv" else b"\0\0\0\x14free"
        return sample + void + mark

    def store(self, content):
        content.data = self.encode(content)
        self.by_bytes[content.data] = content
        self.path(content).write_bytes(content.data)

    def occupy(self, content):
        """The home keeps one record for each place, so it forgets what has been there before."""
        for other in self.contents:
            if other is not content and other.place == content.place:
                other.first_seen = None
        self.at[content.place] = content

    def write(self, folder, name):
        """Writes into the file that is there, if there is one."""
        title = f"Song {name[0]}" if name.endswith(".wav") and name[0].isdigit() else ""
        content = Content(len(self.contents), folder, name, title=title)
        self.contents.append(content)
        self.occupy(content)
        self.store(content)
        return content

    def move(self, content, folder, name):
        before = self.path(content)
        del self.at[content.place]
        content.folder, content.name = folder, name
        self.occupy(content)
        before.replace(self.path(content))

    def delete(self, content, keeps_inode):
        del self.at[content.place]
        if keeps_inode:
            self.path(content).rename(self.bin / str(content.number))
        else:
            self.path(content).unlink()

    def bring_back(self, content):
        self.occupy(content)
        if (binned := self.bin / str(content.number)).exists():
            binned.replace(self.path(content))
        else:
            self.path(content).write_bytes(content.data)
