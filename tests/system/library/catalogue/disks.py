"""Mounts for tests of drives and shares, and a watch on the files that a home opens."""

import ctypes
import os
import pathlib
import signal
import struct
import subprocess
import sys
import unittest

from cluster import wait_for

CAN_MOUNT = "HEARTH_OWN_MOUNTS" in os.environ
IN_OPEN, IN_ISDIR = 0x20, 0x40000000


def enter_mount_namespace() -> None:
    """Starts the test file anew with mounts of its own, if this user may have them."""
    if not CAN_MOUNT and os.geteuid() == 0 and subprocess.call(["unshare", "--mount", "true"]) == 0:
        os.environ["HEARTH_OWN_MOUNTS"] = "1"
        os.execvp("unshare", ["unshare", "--mount", sys.executable, *sys.argv])


def mount_share(case: unittest.TestCase, source: pathlib.Path,
                point: pathlib.Path) -> subprocess.Popen[bytes]:
    """Shows `source` at `point` through FUSE until the end of `case`. Returns the daemon."""
    point.mkdir(exist_ok=True)
    daemon = subprocess.Popen(["bindfs", "-f", "--no-allow-other", source, point])
    case.addCleanup(daemon.wait)
    case.addCleanup(daemon.terminate)
    case.addCleanup(daemon.send_signal, signal.SIGCONT)
    wait_for("the mount", lambda: point.is_mount() or daemon.poll() is not None)
    if not point.is_mount():
        case.skipTest("this user cannot mount FUSE file systems")
    return daemon


class Opened:
    """Sees which of `paths`, and of the files below them, are opened, wherever they are moved."""

    def __init__(self, case: unittest.TestCase, *paths: pathlib.Path) -> None:
        libc = ctypes.CDLL(None)
        self.fd = libc.inotify_init1(os.O_NONBLOCK | os.O_CLOEXEC)
        case.addCleanup(os.close, self.fd)
        for path in [*paths, *(folder for top in paths for folder, _, _ in os.walk(top))]:
            assert libc.inotify_add_watch(self.fd, os.fsencode(path), IN_OPEN) > 0, path

    def names(self) -> list[bytes]:
        """One name for each open since the last call. It is empty for a file of `paths`."""
        try:
            events = os.read(self.fd, 1 << 20)
        except BlockingIOError:
            return []
        found = []
        while events:
            _, mask, _, size = struct.unpack_from("iIII", events)
            if not mask & IN_ISDIR:
                found.append(events[16:16 + size].rstrip(b"\0"))
            events = events[16 + size:]
        return found
