"""A LAN of two network namespaces: the test's own is the laptop, and the other holds devices."""

import contextlib
import ctypes
import json
import os
import subprocess
import unittest

from cluster import PROGRAM
from harness import Phone, Site
from harness.site import new_folder
from suite import PATIENCE

LAPTOP, TV, PHONE = "10.77.0.2", "10.77.0.20", "10.77.0.30"
PORT = 24378  # The port of a home's LAN address.
ORIGIN = f"http://{LAPTOP}:{PORT}"
CLONE_NEWNET = 0x40000000
LIBC = ctypes.CDLL(None, use_errno=True)


def ip(*commands):
    subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)


def enter_new_namespace():
    if LIBC.unshare(CLONE_NEWNET) != 0:
        raise unittest.SkipTest("SSDP needs a network namespace of its own")
    ip("link set lo up")
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


def end(process):
    process.kill()
    process.wait()


def lan_phone(source=None):
    """Returns a phone among the devices of the `LanTest` that runs. It has not signed in."""
    return Phone(ORIGIN, network=LanTest.as_device, source=source)


class LanTest(Site):
    """The laptop's interface is wlan0. Subclasses set `environment` for the commands."""

    @classmethod
    def setUpClass(cls):
        LanTest.devices = enter_new_namespace()  # `lan_phone` finds it here.
        cls.laptop = enter_new_namespace()
        ip(f"link add wlan0 type veth peer name eth0 netns /proc/{os.getpid()}/fd/{cls.devices}",
           f"addr add {LAPTOP}/24 dev wlan0", "link set wlan0 up")
        with cls.as_device():
            # The label keeps a renderer on eth0 from taking the phone's address.
            ip(f"addr add {TV}/24 dev eth0", f"addr add {PHONE}/24 dev eth0 label eth0:phone",
               "link set eth0 up", "route add 224.0.0.0/4 dev eth0")
        cls.work = new_folder(cls)

    @classmethod
    @contextlib.contextmanager
    def namespace(cls, wanted):
        before = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        assert LIBC.setns(wanted, CLONE_NEWNET) == 0
        try:
            yield
        finally:
            assert LIBC.setns(before, CLONE_NEWNET) == 0
            os.close(before)

    @classmethod
    def as_device(cls):
        return cls.namespace(cls.devices)

    def run_hearth(self, *arguments):
        with self.namespace(self.laptop):
            return subprocess.run([PROGRAM, *map(str, arguments)], env=self.environment, text=True,
                                  capture_output=True, timeout=PATIENCE, check=False)

    def hearth(self, *arguments):
        done = self.run_hearth(*arguments, "--json")
        self.assertEqual(done.returncode, 0, f"{arguments}: {done.stderr}")
        return json.loads(done.stdout)

    def fails(self, code, message, *arguments):
        done = self.run_hearth(*arguments)
        self.assertRegex(done.stderr, message)
        self.assertEqual(done.returncode, code, done.stderr)
