"""Media that tell where they were taken, and ways to find that place in an answer."""

import io
import struct
import urllib.parse
import zipfile

from ffmpeg_tools import make
from library.catalogue.media_bytes import heic_from, with_app1

LATITUDE = struct.pack("<6I", 48, 1, 51, 1, 277231, 10000)
PLACE = b"+48.8577+002.2950/"
XMP = b"http://ns.adobe.com/xap/1.0/\0"
SUBTITLES = b"1\n00:00:00,000 --> 00:00:01,000\n[latitude: 48.857700] [longitude: 2.295000]\n"
PLAYER = {
    "mimes": ["video/mp4", "video/quicktime"],
    "codecs": [{"codec": "h264"}, {"codec": "aac"}],
}
PHOTOS = ["Bay.jpg", "Cliff.heic", "IMG_1.jpg", "Moving.jpg"]


def exif_with_place():
    """A camera's time, and a GPS directory with a latitude."""
    time = b"2023:08:01 10:00:00\0"
    first = struct.pack("<HHHIIHHIII", 2, 0x8825, 4, 1, 38, 0x9003, 2, len(time), 92, 0)
    gps = struct.pack("<HHHI4sHHIII", 2, 1, 2, 2, b"N", 2, 5, 3, 68, 0)
    return b"II*\0" + struct.pack("<I", 8) + first + gps + LATITUDE + time


def make_trip(folder, work):
    """Photos, a Live Photo, a motion photo and a clip, each of which says where it was taken."""

    def photo(colour):
        jpeg = make(work / f"{colour}.jpg", [f"color={colour}:s=96x64"], "-frames 1").read_bytes()
        return with_app1(jpeg, b"Exif\0\0" + exif_with_place())

    def video(path, seconds):
        return make(
            path,
            [f"testsrc=s=96x64:r=10:d={seconds}", f"sine=d={seconds}"],
            "-preset ultrafast -pix_fmt yuv420p -movflags use_metadata_tags "
            f"-metadata location={PLACE.decode()} -metadata creation_time=2023-08-01T10:00:00Z",
        )

    video(folder / "IMG_1.mov", 2)
    video(folder / "Waves.mp4", 8)
    frame = make(
        work / "frame.mp4",
        ["color=lime:s=96x64:r=1:d=1"],
        "-c:v libx265 -x265-params log-level=none:info=0:pools=none -tag:v hvc1",
    )
    moving = with_app1(photo("yellow"), XMP + b'<rdf:Description GCamera:MotionPhoto="1"/>')
    contents = [
        photo("red"),
        heic_from(frame.read_bytes(), exif_with_place()),
        photo("blue"),
        moving + video(work / "motion.mp4", 1).read_bytes(),
    ]
    for name, content in zip(PHOTOS, contents, strict=True):
        (folder / name).write_bytes(content)


def make_works(folder):
    """A song, a film and their cover, none of which has a place."""
    return [
        make(folder / "Song.mp3", ["sine=d=1"], "-metadata title=Song"),
        make(folder / "Fox (2015).mkv", ["color=s=32x32:r=1:d=8"]),
        make(folder / "cover.jpg", ["color=navy:s=32x32"], "-frames 1"),
    ]


def tells_place(data):
    return LATITUDE in data or PLACE[1:8] in data


def urls_in(shown):
    """The URLs at any depth of an answer."""
    members = shown.items() if isinstance(shown, dict) else (("", each) for each in shown)
    for name, value in members:
        if isinstance(value, dict | list):
            yield from urls_in(value)
        elif name.lower().endswith("url"):
            yield value


def streamed(fetch, url):
    """The bytes behind a URL, and behind all that an HLS playlist names."""
    data = fetch(url) or b""
    if not data.startswith(b"#EXTM3U"):
        return data
    lines = [
        line.split('URI="')[1].split('"')[0] if 'URI="' in line else line
        for line in data.decode().splitlines()
    ]
    parts = [line for line in lines if line and not line.startswith("#")]
    return b"".join(streamed(fetch, urllib.parse.urljoin(url, part)) for part in parts)


def unzipped(data):
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return {name.rsplit("/", 1)[-1]: archive.read(name) for name in archive.namelist()}
