"""Disks and networks for tests that run in namespaces of their own."""

import contextlib
import os
import subprocess
import sys
import unittest

needs_namespaces = unittest.skipUnless("HEARTH_OWN_MOUNTS" in os.environ,
                                       "it needs namespaces of its own")


def run_in_namespaces(*flags):
    """Runs the tests of the file. For root, it first unshares the mounts and what `flags` name."""
    if "HEARTH_OWN_MOUNTS" not in os.environ and os.geteuid() == 0:
        os.environ["HEARTH_OWN_MOUNTS"] = "1"
        os.execvp("unshare", ["unshare", "--mount", *flags, sys.executable, *sys.argv])
    unittest.main(verbosity=2)


def mount_tmpfs(case, disk, options="size=64m"):
    subprocess.run(["mount", "--mkdir", "-t", "tmpfs", "-o", options, "tmpfs", disk], check=True)
    case.addCleanup(subprocess.run, ["umount", "--lazy", disk], check=True)
    return disk


def fill(disk):
    """Appends to the file `filler` until the disk is full."""
    with open(disk / "filler", "ab", buffering=0) as filler, contextlib.suppress(OSError):
        while True:
            filler.write(bytes(1 << 16))
