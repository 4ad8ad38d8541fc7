"""The releases of a few works, named and tagged as Sonarr, Radarr, Picard and beets do."""

import dataclasses
import random
import re
import struct

from ffmpeg_tools import make

QUALITIES = ("480p.DVD", "720p.HDTV", "1080p.WEB-DL", "2160p.BluRay")
FIRST_SIZE = 40_000  # Above the sizes of the model's other files.


@dataclasses.dataclass(frozen=True)
class Work:
    """A film, two episodes, or a song. Only the `recording` id lets a song's tags change freely."""

    kind: str
    folder: str
    recording: str = ""
    label: str = ""  # What follows the year of a home video.
    seconds: int = 4
    shapes: tuple = ()  # Empty: all of its kind.

    def __repr__(self):
        return f"{self.folder}{self.label}"


WORKS = (
    Work("film", "Fox (2015)"),
    Work("episodes", "Quay (2019) {tvdb-11}"),
    Work("song", "Tide"),
    Work("song", "Reef", "0b7e2c1a-5d34-4e0f-9a61-3c8d7f2e4b90"),
)
# Each is another work than those with which it shares its title.
NAMESAKES = (
    [Work("film", "Fox (1975)"), Work("episodes", "Quay (2019) {tvdb-22}")],
    [Work("film", "Leo (2023) {tmdb-101}"), Work("film", "Leo (2023) {tmdb-202}")],
    [Work("film", "Ours", label=" - Ceremony"), Work("film", "Ours", label=" - Hotel")],
    [
        Work("film", "Cartoons", shapes=("whole",)),
        Work("film", "Nature", seconds=40, shapes=("whole",)),
    ],
)
# One recording on an album and on a compilation.
SHORE, HITS = (
    Work("song", album, "7c1d9e52-80aa-4b36-b2f4-6e05a3c9d718") for album in ("Shore", "Hits")
)


@dataclasses.dataclass(eq=False)
class Release:
    """All of `work` in one or two files. Releases of one `shape` are cut alike."""

    work: Work
    shape: str
    number: int
    files: list = dataclasses.field(default_factory=list)

    def __repr__(self):
        return repr([file.line()[-2::-1] for file in self.files])

    @property
    def cards(self):
        """The files that lists show."""
        return self.files[:1] if self.shape == "parts" else self.files


SHAPES = {"film": ("whole", "parts"), "episodes": ("single", "double"), "song": (".mp3", ".flac")}


def names(release, chance):
    """File names in the style of a scene group or of a download manager."""
    quality, folder = chance.choice(QUALITIES), release.work.folder
    if release.work.kind == "song":
        return [chance.choice(["01 ", "1-01 - ", ""]) + folder + release.shape]
    title = (folder.partition(" {")[0] if "(" in folder else "Wedding (2019)") + release.work.label
    if release.work.kind == "film":
        dotted = ".".join(re.findall(r"\w+", title))
        name = chance.choice([f"{dotted}.{quality}-ABC", f"{title} - {quality.split('.')[0]}"])
        parts = [" - cd1", " - cd2"] if release.shape == "parts" else [""]
        return [f"{name}{part}.mkv" for part in parts]
    style = chance.choice([f"Quay.%s.{quality}.x264-ABC", f"{title} - %s - Tide [{quality}]-XYZ"])
    numbers = ["S01E01-E02"] if release.shape == "double" else ["S01E01", "S01E02"]
    return [f"{style % each}.mkv" for each in numbers]


def tags(work, chance):
    if work in (SHORE, HITS):
        return {"TITLE": "Anchor", "ARTIST": "Cy", "ALBUM": work.folder}
    if work.recording:
        title, artist, album = (f"{word} {chance.randrange(3)}" for word in ("Reef", "Bo", "Live"))
        return {"TITLE": title, "ARTIST": artist, "ALBUM": album}
    spelt = chance.choice([str.title, str.upper, lambda text: text + "!"])
    return {"TITLE": spelt("tide"), "ARTIST": spelt("ann"), "ALBUM": spelt("first")}


def with_id3(sound, tagged, recording, size):
    def sized(data):
        return bytes(len(data) >> shift & 0x7F for shift in (21, 14, 7, 0))

    ids = {"TITLE": b"TIT2", "ARTIST": b"TPE1", "ALBUM": b"TALB"}
    frames = {ids[name]: b"\3" + text.encode() for name, text in tagged.items()}
    if recording:
        frames[b"UFID"] = b"http://musicbrainz.org\0" + recording.encode()
    body = b"".join(name + sized(data) + b"\0\0" + data for name, data in frames.items())
    body = body.ljust(size - len(sound) - 10, b"\0")
    return b"ID3\4\0\0" + sized(body) + body + sound


def with_comments(flac, tagged, recording, size):
    def block(kind, data):
        return bytes([kind]) + len(data).to_bytes(3, "big") + data

    end, is_last = 4, False
    while not is_last:
        is_last, end = flac[end] & 0x80, end + 4 + int.from_bytes(flac[end + 1 : end + 4], "big")
    tagged = tagged | ({"MUSICBRAINZ_TRACKID": recording} if recording else {})
    texts = [f"{name}={text}".encode() for name, text in tagged.items()]
    comments = b"".join(struct.pack("<I", len(text)) + text for text in texts)
    head = b"fLaC" + block(0, flac[8:42]) + block(4, struct.pack("<II", 0, len(texts)) + comments)
    return head + block(0x81, bytes(size - len(head) - 4 - len(flac[end:]))) + flac[end:]


def encoded(path, source, options=""):
    data = make(path, [source], options).read_bytes()
    path.unlink()
    return data


def content(release, node_number, scratch, chance):
    """Each node has a size of its own, and each release of a song another sound."""
    size, work = FIRST_SIZE + node_number, release.work
    if work.kind != "song":
        seconds = work.seconds // (2 if release.shape in ("parts", "single") else 1)
        video = encoded(scratch / "made.mkv", f"color=s=32x32:r=2:d={seconds}")
        filling = random.Random(node_number).randbytes(size - len(video) - 9)
        return video + b"\xec\x01" + len(filling).to_bytes(7, "big") + filling  # EBML's "Void".
    is_mp3 = release.shape == ".mp3"
    sound = encoded(
        scratch / f"made{release.shape}",
        f"anoisesrc=r=8000:d=1:seed={release.number}",
        "-id3v2_version 0" if is_mp3 else "-sample_fmt s16",
    )
    return (with_id3 if is_mp3 else with_comments)(sound, tags(work, chance), work.recording, size)
