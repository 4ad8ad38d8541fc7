"""A host program that is built against an installation, and runs for each test."""

import os
import shutil
import tempfile
import unittest
from pathlib import Path

import host_program as c
from household import TRACK
from machine import Machine, run
from suite import IS_LONG


def install(build, prefix):
    """The quick command copies the programs, because their component also generates the manual,
    which starts `hearth` for every command. prefix_test.py installs that."""
    command = ("cmake", "--install", build, "--prefix", prefix)
    if IS_LONG:
        run(*command)
        return
    for component in ("libhearth-home1", "libhearth-home-dev"):
        run(*command, "--component", component)
    (prefix / "bin").mkdir()
    for program in ("hearth", "hearth-prober", "hearth-sandbox"):
        shutil.copy(build / program, prefix / "bin")


class HostTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        work = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="hearth-")))
        install(Path(os.environ["HEARTH_PROGRAM"]).parent, work / "a")
        cls.prefix = (work / "a").rename(work / "moved")
        cls.host = c.build_with_pkg_config(c.HOST_SOURCE, work, cls.prefix / "lib/pkgconfig")

    def setUp(self):
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="hearth-")))
        self.pc = self.machine("pc")
        self.music = self.work / "Music"
        self.music.mkdir()
        shutil.copy(TRACK, self.music)
        self.home, self.other = self.run_host()
        self.home.create("data", self.music)

    def machine(self, name):
        machine = Machine(self.work / name, path=f"{self.prefix}/bin:/usr/bin")
        self.addCleanup(machine.close)
        return machine

    def run_host(self, *wrapper):
        return self.enterContext(c.running_host(
            *self.pc.as_user, "LANG=C.UTF-8", "prlimit", "--nofile=1000:", "env",
            "--default-signal", *wrapper, self.host))

    def overflow_and_stop(self, api):
        """Returns the events that a full queue has kept."""
        for _ in range(260):
            wanted = api.call("rescan", "POST")["run"]
            while api.call("scan")["finished"] < wanted:
                pass
        self.home.call("stop")
        return [self.home.event() for _ in range(256)]
