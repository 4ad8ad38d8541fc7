"""The base of a test class."""

import functools
import pathlib
import tempfile
import unittest

from cluster import MEDIA
from harness.home import Home
from harness.household import Household
from harness.machine import Machine


def clean_up_after(owner, function, *arguments):
    """Calls `function` at the end of `owner`, which is a test case or its class."""
    add = owner.addClassCleanup if isinstance(owner, type) else owner.addCleanup
    add(function, *arguments)


def new_folder(owner, parent=None):
    folder = tempfile.TemporaryDirectory(prefix="hearth-", dir=parent, ignore_cleanup_errors=True)
    clean_up_after(owner, folder.cleanup)
    return pathlib.Path(folder.name)


class WorkFolder:
    """An attribute that becomes a temporary folder of the first case or class that reads it."""

    def __get__(self, case, cls):
        owner = cls if case is None else case
        owner.work = new_folder(owner)
        clean_up_after(owner, delattr, owner, "work")
        return owner.work


class OfCaseOrClass:
    """Makes a method that gets the case or the class, whichever it is called on."""

    def __init__(self, method):
        self.method = method

    def __get__(self, case, cls):
        return functools.partial(self.method, cls if case is None else case)


class Site(unittest.TestCase):
    """Use `work` and the factories on `cls` in `setUpClass` for what all cases share, and on `self`
    for what one case has to itself. Each thing is stopped and removed at the end of its owner.

    If `setUpClass` has used `work`, then `self.work` is that same folder.
    """

    maxDiff = None
    machine_type, home_type = Machine, Home
    work = WorkFolder()

    @OfCaseOrClass
    def folder_for(self, name):
        """Returns a path for a machine. Cases that share `work` can use the same names."""
        work = self.work
        is_owner = isinstance(self, type) or "work" in vars(self)
        return (work if is_owner else new_folder(self, work)) / name

    @OfCaseOrClass
    def machine(self, name, kind=None):
        machine = (kind or self.machine_type)(self.folder_for(name))
        clean_up_after(self, machine.stop)
        return machine

    @OfCaseOrClass
    def home(self, name):
        """Returns a home that is not up yet."""
        return self.machine(name, self.home_type)

    @OfCaseOrClass
    def serve(self, *flags, name="server", public="localhost:21000"):
        """Starts `hearth serve` on the new machine `server`, and returns its invitation."""
        self.server = self.machine(name)
        return self.server.start("serve", "--public", public, *flags, until=r"(hearth://\S+)\n")[1]

    @OfCaseOrClass
    def household(self, account, invitation, media=MEDIA):
        """Returns a household that has not joined yet."""
        household = Household(self.folder_for(account), invitation, media)
        clean_up_after(self, household.stop)
        return household
