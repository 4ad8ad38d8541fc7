"""Talks to a real hearth-prober as a home does. nodes/home/scan/probe_answer.cpp has the layout."""

import io
import os
import pathlib
import socket
import struct
import subprocess

DESCRIBE, ART, JPEG, WEBVTT, SRT = range(1, 6)


def decode(data):
    source, answer = io.BytesIO(data), {}

    def numbers(layout):
        return struct.unpack("<" + layout, source.read(struct.calcsize("<" + layout)))

    def text():
        return source.read(*numbers("H")).decode(errors="replace")

    def fields(names, layout=None):
        values = numbers(layout) if layout else [text() for _ in names.split()]
        answer.update(zip(names.split(), values, strict=True))

    fields("version readable kind has_date track ms width height taken", "B?B?IQIIq")
    fields("title artist album art album_artist genre composer container audio video")
    fields("disc year level kbps rate channels depth compilation offset", "7I?h")
    answer["subtitles"] = [(text(), text(), *numbers("H")) for _ in range(*numbers("H"))]
    fields("keywords true_extension")
    answer["playlist"] = [text() for _ in range(*numbers("H"))]
    return answer


class Prober:
    def __init__(self, program=None):
        program = program or pathlib.Path(os.environ["HEARTH_PROGRAM"]).with_name("hearth-prober")
        self.socket, theirs = socket.socketpair()
        with theirs:
            self.process = subprocess.Popen([program], stdin=theirs, env={})
        self.socket.settimeout(60)
        self.answers = self.socket.makefile("rb")

    def close(self):
        self.answers.close()
        self.socket.close()
        self.process.kill()
        self.process.wait()

    def ask(self, task, path, box=(0, 0), stream=0):
        extension = path.suffix[1:].lower().encode()
        request = struct.pack("=BB14sIII", task, len(extension), extension, *box, stream)
        with path.open("rb") as file:
            socket.send_fds(self.socket, [request], [file.fileno()])
        return self.answers.read(*struct.unpack("<I", self.answers.read(4)))

    def describe(self, path):
        return decode(self.ask(DESCRIBE, path))
