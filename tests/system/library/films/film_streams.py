"""What a browser can play, and ways to look into the films that it gets."""

import contextlib
import urllib.parse
from pathlib import Path

from ffmpeg_tools import decode, output_of

BROWSER = {"mimes": ["video/mp4", "video/x-matroska"],
           "codecs": [{"codec": "h264", "bitDepthMax": 8}, {"codec": "aac"}]}
FRAME_SUMS = "-an -fps_mode passthrough -f framecrc"


def remux(options, *paths, before=""):
    inputs = [word for path in paths[:-1] for word in ("-i", path)]
    output_of(["ffmpeg", "-v", "error", *before.split(), *inputs, *options.split(), paths[-1]])


def colours(data, columns, rows):
    """For each frame, the mean RGB of a grid of cells."""
    pixels = decode(data, f"-fps_mode passthrough -vf scale={columns}:{rows}:flags=area "
                          "-pix_fmt rgb24 -f rawvideo")
    cells = [tuple(pixels[at:at + 3]) for at in range(0, len(pixels), 3)]
    return [cells[at:at + columns * rows] for at in range(0, len(cells), columns * rows)]


def frame_sums(data):
    """A checksum of each frame."""
    lines = decode(data, FRAME_SUMS).decode().splitlines()
    return [line.split()[-1] for line in lines if line[0] != "#"]


def playlist_urls(get, url):
    """The variants or segments of the HLS playlist at `url`, whose bytes `get` returns."""
    lines = get(url).decode().splitlines()
    return [urllib.parse.urljoin(url, line) for line in lines if line and line[0] != "#"]


def readers_of(film):
    """The ids of the processes that have the file as their standard input, as FFmpeg does."""
    found = set()
    for link in Path("/proc").glob("[0-9]*/fd/0"):
        with contextlib.suppress(OSError):
            if link.readlink() == film:
                found.add(int(link.parts[2]))
    return found


def ffmpeg_children(pid):
    """The ids of a home's FFmpeg processes, including unreaped ones."""
    found = set()
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            name, _, fields = stat.read_text(errors="replace").rpartition(")")
            if "ffmpeg" in name and int(fields.split()[1]) == pid:
                found.add(int(stat.parts[2]))
    return found
