"""What a browser can play, and ways to look into the films that it gets."""

from ffmpeg_tools import decode, output_of

BROWSER = {"mimes": ["video/mp4", "video/x-matroska"],
           "codecs": [{"codec": "h264", "bitDepthMax": 8}, {"codec": "aac"}]}


def remux(options, *paths):
    inputs = [word for path in paths[:-1] for word in ("-i", path)]
    output_of(["ffmpeg", "-v", "error", *inputs, *options.split(), paths[-1]])


def colours(data, columns, rows):
    """For each frame, the mean RGB of a grid of cells."""
    pixels = decode(data, f"-fps_mode passthrough -vf scale={columns}:{rows}:flags=area "
                          "-pix_fmt rgb24 -f rawvideo")
    cells = [tuple(pixels[at:at + 3]) for at in range(0, len(pixels), 3)]
    return [cells[at:at + columns * rows] for at in range(0, len(cells), columns * rows)]
