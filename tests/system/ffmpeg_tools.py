"""Makes test media with FFmpeg, and inspects what a server sends."""

import array
import itertools
import json
import os
import pathlib
import re
import shutil
import subprocess
import uuid
from hashlib import sha256

from suite import PATIENCE


def output_of(command, data=b""):
    ended = subprocess.run(command, input=data, capture_output=True, timeout=PATIENCE,
                           check=False)
    assert ended.returncode == 0, f"{command}: {ended.stderr.decode(errors='replace')[-2000:]}"
    return ended.stdout


def tone(pitch_hz, seconds):
    """A lavfi graph of a tone at 48 kHz. `pitch_hz` may be an expression of the time `t`.

    It has a faint hiss, because FFmpeg's AAC coder is five times slower for a pure tone.
    """
    return f"aevalsrc='sin(2*PI*t*({pitch_hz}))/2+(random(0)-0.5)/100':s=48000:d={seconds}"


def make_once(path, arguments, identity):
    """Lets FFmpeg write a file. The result is kept beside the demo library, for any test that gives
    the same `identity`, which must cover the options and the content of the inputs."""
    media = os.environ.get("HEARTH_MEDIA")
    if not media or not identity or "%d" in path.name:  # A pattern stands for many files.
        output_of(["ffmpeg", "-v", "error", *arguments, path])
        return path
    key = repr((identity, path.suffix, os.stat(shutil.which("ffmpeg")).st_mtime))
    kept = pathlib.Path(media).with_name("generated-media") / sha256(key.encode()).hexdigest()
    if kept.exists():
        shutil.copyfile(kept, path)
    else:
        output_of(["ffmpeg", "-v", "error", *arguments, path])
        kept.parent.mkdir(exist_ok=True)
        shutil.copyfile(path, kept.with_suffix(f".{uuid.uuid4()}")).replace(kept)
    return path


def make(path, sources, options=""):
    """Encodes the lavfi graphs `sources` into a file. Equal arguments are encoded only once,
    unless they name a file."""
    path.parent.mkdir(parents=True, exist_ok=True)
    inputs = [word for source in sources for word in ("-f", "lavfi", "-i", source)]
    arguments = [*inputs, *options.split()]
    names_file = any(re.search(r"(^|[=:'])/", word) for word in arguments)
    return make_once(path, arguments, None if names_file else arguments)


def probe(data):
    """The container's name, and its "audio" and "video" streams with their packets' times."""
    shown = json.loads(output_of(["ffprobe", "-v", "error", "-of", "json", "-show_entries",
                                  "format:stream:packet=stream_index,pts_time", "-"], data))
    found = {"container": shown["format"]["format_name"]}
    for stream in shown["streams"]:
        times = [float(packet["pts_time"]) for packet in shown["packets"]
                 if packet["stream_index"] == stream["index"] and "pts_time" in packet]
        found[stream["codec_type"]] = {**stream, "times": sorted(times)}
    return found


def streams_of(data):
    command = ["ffprobe", "-v", "error", "-of", "json", "-show_streams", "-"]
    return json.loads(output_of(command, data))["streams"]


def decode(data, output_options, input_options=""):
    return output_of(["ffmpeg", "-v", "error", *input_options.split(), "-i", "-",
                      *output_options.split(), "-"], data)


def samples_of(data, input_options=""):
    """The sound in mono at 48 kHz."""
    return array.array("h", decode(data, "-ac 1 -ar 48000 -f s16le", input_options))


def pitch_of(samples, rate_hz=48000):
    """The frequency of a pure tone, to the nearest 100 Hz."""
    cycles = sum(one < 0 <= other for one, other in itertools.pairwise(samples))
    return round(cycles * rate_hz / len(samples), -2)
