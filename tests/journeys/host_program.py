"""Builds C programs against an installed libhearth-home, and drives embed_host.c."""

import contextlib
import os
import re
import shlex
import shutil
import socket
import subprocess
import tempfile
from collections import namedtuple
from pathlib import Path

from home_api import HomeApi
from machine import eventually, run
from suite import PATIENCE

HOST_SOURCE = Path(__file__).with_name("embed_host.c")
EXAMPLE = "share/doc/hearth/examples/embed.c"
PYTHON_EXAMPLE = "share/doc/hearth/examples/host.py"
# The numbers of hearth/home.h are repeated here, because they must never change.
INVALID, STATE, NOT_FOUND, CONFLICT, DENIED, NETWORK = -2, -3, -4, -5, -6, -7
TIMEOUT, DISK, RESOURCES, CANCELLED = -8, -9, -10, -11
STATES = ("stopped", "running", "failed")
MEMBERSHIPS = ("standalone", "joining", "joined", "revoked")
EVENTS = (None, "started", "stopped", "error", "warning", "scan_finished", "library_changed",
          "folder_missing", "folder_back", "pairing_code", "recovery_key", "joined", "join_failed",
          "online", "offline", "changed")

Event = namedtuple("Event", "type error lost value detail message")
Status = namedtuple("Status", "state membership online files link folders")


def build_with_pkg_config(source, folder, search=""):
    flags = run("pkg-config", "--cflags", "--libs", "hearth-home",
                env={**os.environ, "PKG_CONFIG_PATH": str(search)})
    run("cc", "-std=c99", "-pedantic", "-Wall", "-Wextra", "-Werror", shutil.copy(source, folder),
        "-o", folder / source.stem, *shlex.split(flags))
    return folder / source.stem


def build_with_cmake(source, folder, prefix=""):
    shutil.copy(source, folder)
    (folder / "CMakeLists.txt").write_text(
        "cmake_minimum_required(VERSION 3.16)\nproject(host C)\n"
        f"find_package(hearth-home 0.1 REQUIRED)\nadd_executable(host {source.name})\n"
        "target_link_libraries(host hearth::home)\n")
    run("cmake", "-GNinja", "-S", folder, "-B", folder / "build", f"-DCMAKE_PREFIX_PATH={prefix}")
    run("cmake", "--build", folder / "build")
    return folder / "build/host"


@contextlib.contextmanager
def running_example(*command):
    """Yields the API of the example. It must print only its link, and end with its input."""
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True) as process:
        link = process.stdout.readline().strip()
        assert link.startswith("http://127.0.0.1:"), link
        yield HomeApi(link)
        rest = process.communicate(timeout=PATIENCE)[0]
        assert (process.returncode, rest) == (0, ""), (process.returncode, rest)


class PythonExample:
    """A context manager that runs host.py. It must end cleanly with its input."""

    def __init__(self, *command):
        self.output, self.read = tempfile.NamedTemporaryFile(), 0
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=self.output,
                                        stderr=self.output, text=True)

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        with self.output:
            self.process.communicate(timeout=PATIENCE)
            if failure or self.process.returncode != 0:
                print(Path(self.output.name).read_text())
        assert failure or self.process.returncode == 0, self.process.returncode

    def type(self, line):
        print(line, file=self.process.stdin, flush=True)

    def said(self, pattern):
        """Waits for a line after the last one that was waited for, and returns the match."""
        def found():
            match = re.compile(pattern + "\n").search(Path(self.output.name).read_text(), self.read)
            assert match, f"the example did not print {pattern}"
            self.read = match.end()
            return match

        return eventually(found)


@contextlib.contextmanager
def running_host(*command):
    """Yields the two homes of a host program. It must print nothing, and end with its input."""
    ours, theirs = socket.socketpair()
    ours.settimeout(PATIENCE * 2)  # The host itself waits PATIENCE for an event.
    with ours, tempfile.TemporaryFile() as output, ours.makefile("r", encoding="utf-8") as replies:
        with theirs:
            process = subprocess.Popen(command, stdin=theirs, stdout=output, stderr=output)
        try:
            yield [EmbeddedHome(process.pid, slot, ours, replies) for slot in (0, 1)]
            ours.shutdown(socket.SHUT_WR)
            process.wait(PATIENCE)
        finally:
            process.kill()
            process.wait()
        output.seek(0)
        ended = (process.returncode, output.read())
        assert ended == (0, b""), ended


class EmbeddedHome:
    """One hearth_home of a host program, which is NULL until it is created."""

    def __init__(self, pid, slot, requests, replies):
        self.pid, self.slot, self.requests, self.replies = pid, slot, requests, replies

    def call(self, *words, result=0):
        """The fields of the reply. Those of a failure are its message."""
        self.requests.sendall(os.fsencode("\t".join(map(str, (self.slot, *words))) + "\n"))
        *fields, code = self.replies.readline().rstrip("\n").split("\t")
        assert code == str(result), (words[0], code, fields)
        return fields

    def status(self):
        state, membership, online, files, link, *folders = self.call("status")
        return Status(STATES[int(state)], MEMBERSHIPS[int(membership)], online == "1", int(files),
                      link, [*map(Path, folders)])

    def event(self):
        kind, error, lost, *texts = self.call("event", PATIENCE * 1000)
        return Event(EVENTS[int(kind)], int(error), int(lost), *texts)

    def wait_for(self, kind, value=""):
        """Skips to the next event of that type whose value ends with `value`."""
        while (event := self.event()).type != kind or not event.value.endswith(value):
            assert not event.error, event
        return event

    def create(self, data, media):
        self.call("create", data)
        self.call("add", media)

    def start(self):
        self.call("start")
        self.wait_for("started")
        self.wait_for("scan_finished")
        return HomeApi(self.status().link)
