"""Talks to a real hearth-prober as a home does."""

import json
import os
import pathlib
import socket
import struct
import subprocess

from harness import Site
from suite import PATIENCE

DESCRIBE, ART, JPEG, WEBVTT, SRT = range(1, 6)
PREVIEW, JPEG_OR_STAND_IN = 9, 10
SCHEMA = pathlib.Path(__file__).parents[4] / "messages/schema/home.capnp"


def decode(data):
    """Reads the `CatalogueSnapshot` of an answer with Cap'n Proto's own tool."""
    entries = json.loads(subprocess.check_output(
        ["capnp", "convert", "binary:json", SCHEMA, "CatalogueSnapshot"], input=data))["entries"]
    if not entries:
        return {"readable": False}
    entry, item = entries[0], entries[0]["item"]
    details = item["details"]
    return {
        **item, **details, **{tag["name"]: tag["value"] for tag in details.get("tags", [])},
        "readable": True, "kind": ["container", "audio", "video", "image"].index(item["kind"]),
        "ms": int(item["durationMs"]), "art": item["artExtension"],
        "has_date": "atS" in item["taken"], "taken": int(item["taken"].get("atS", 0)),
        "true_extension": item["extension"], "album_artist": details["albumArtist"],
        "audio": details["audioCodec"], "video": details["videoCodec"],
        "level": details["videoLevel"], "kbps": details["bitrateKbps"],
        "rate": details["sampleRateHz"], "depth": details["bitDepth"],
        "compilation": details["isCompilation"], "offset": details["utcOffsetMin"],
        "subtitles": [(one["language"], one["title"], one["stream"])
                      for one in details["subtitles"]],
        "keywords": entry["keywords"],
        # FFmpeg writes a comment as a description in some formats, which is only searched.
        "remark": entry["keywords"] or next(
            (tag["value"] for tag in details.get("tags", []) if tag["name"] == "comment"), ""),
        "playlist": [bytes(path).decode() for path in entry["playlist"]]}


class Prober:
    def __init__(self, program=None):
        program = program or pathlib.Path(os.environ["HEARTH_PROGRAM"]).with_name("hearth-prober")
        self.socket, theirs = socket.socketpair()
        with theirs:
            self.process = subprocess.Popen([program], stdin=theirs, env={})
        self.socket.settimeout(PATIENCE)
        self.answers = self.socket.makefile("rb")

    def close(self):
        self.answers.close()
        self.socket.close()
        self.process.kill()
        self.process.wait()

    def ask(self, task, path, box=(0, 0), stream=0):
        extension = path.suffix[1:].lower().encode()
        request = struct.pack("=BB14sIIII", task, len(extension), extension, *box, stream, 0)
        with path.open("rb") as file:
            socket.send_fds(self.socket, [request], [file.fileno()])
        return self.answers.read(*struct.unpack("<I", self.answers.read(4)))

    def describe(self, path):
        return decode(self.ask(DESCRIBE, path))


class ProberSite(Site):
    """The cases of a class share a prober. Each has its files in `work`."""

    @classmethod
    def setUpClass(cls):
        cls.prober = Prober()
        cls.addClassCleanup(cls.prober.close)

    def put(self, name, data):
        (self.work / name).write_bytes(data)
        return name

    def ask(self, task, name, **parameters):
        return self.prober.ask(task, self.work / name, **parameters)
