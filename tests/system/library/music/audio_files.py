"""Writes audio files, and reads their samples and tags."""

import json
import tempfile
import wave

from ffmpeg_tools import output_of


def write_wave(path, shape, frames):
    with wave.open(str(path), "wb") as out:
        out.setparams((*shape, 0, "NONE", ""))
        out.writeframes(frames)
    return path


def encode(source, path, *options, **tags):
    path.parent.mkdir(parents=True, exist_ok=True)
    tagging = [word for name, value in tags.items() for word in ("-metadata", f"{name}={value}")]
    output_of(["ffmpeg", "-v", "error", "-i", source, *options, *tagging, path])
    return path


def tags_of(data):
    shown = json.loads(output_of(["ffprobe", "-v", "error", "-of", "json", "-show_entries",
                                  "format_tags:stream_tags", "-"], data))
    found = shown["format"].get("tags", {}) | shown["streams"][0].get("tags", {})
    return {name.lower(): value for name, value in found.items()}


def pcm_of(data, options="-f s16le"):
    """Decodes a file, because FFmpeg leaves the padding on an MP3 that comes through a pipe."""
    with tempfile.NamedTemporaryFile() as file:
        file.write(data)
        file.flush()
        return output_of(["ffmpeg", "-v", "error", "-err_detect", "crccheck+explode", "-xerror",
                          "-i", file.name, *options.split(), "-"])
