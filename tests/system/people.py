"""Persons and their devices: commands of the program, and processes that wait to be paired."""

import json
import os
import pty
import re
import subprocess

from cluster import PROGRAM, wait_for
from suite import PATIENCE

OK, USAGE, NOT_FOUND, CONFLICT, AUTH, UNREACHABLE, TRY_AGAIN = 0, 2, 3, 4, 5, 6, 75


def holder_flags(ask, flags):
    """Completes the flags of a command that makes a login or an app password. It adds the person of
    --person if they are new, and otherwise names the owner. `ask` returns a command's JSON."""
    known = {each["name"].casefold() for each in ask("person", "ls")}
    if "--person" not in flags:
        return [*flags, "--owner"] if known else list(flags)
    if (name := flags[flags.index("--person") + 1]).casefold() not in known:
        ask("person", "add", name, "--everything")
    return list(flags)


class Person:
    """The commands of one device, which has a data folder of its own."""

    def __init__(self, cluster, work, name):
        self.data = work / name
        self.places = ["--data", self.data, "--cluster", cluster.data / "cluster.toml",
                       "--node-list", cluster.data / "node_list"]
        self.environment = cluster.environment

    def command(self, *arguments):
        return [PROGRAM, *map(str, arguments), *map(str, self.places)]

    def run(self, *arguments):
        return subprocess.run(self.command(*arguments), env=self.environment, timeout=PATIENCE,
                              capture_output=True, stdin=subprocess.DEVNULL, check=False)

    def answer(self, words, *arguments):
        """Likewise, with somebody at the terminal who types `words`."""
        keyboard, terminal = pty.openpty()
        try:
            os.write(keyboard, words.encode() + b"\n")
            return subprocess.run(self.command(*arguments), env=self.environment, timeout=PATIENCE,
                                  capture_output=True, stdin=terminal, check=False)
        finally:
            os.close(keyboard)
            os.close(terminal)

    def json(self, *arguments):
        done = self.run(*arguments, "--json")
        if done.returncode != OK:
            raise AssertionError(f"{arguments}: {done.returncode} {done.stderr.decode()}")
        return json.loads(done.stdout)

    def create(self, account, name):
        return self.json("account", "create", account, "--name", name,
                         "--recovery-key-file", self.key_file())

    def key_file(self):
        return self.data.with_suffix(".recovery-key")

    def devices(self):
        return {device["name"]: device for device in self.json("device", "ls")}


class Waiting:
    """A process that shows a code and waits for a manager."""

    def __init__(self, command, environment, log):
        self.log = log
        with open(log, "wb") as out:
            self.process = subprocess.Popen([*map(str, command)], env=environment, stdout=out,
                                            stderr=out, stdin=subprocess.DEVNULL)
        shown = wait_for("a code", self.shown)
        self.code, self.words, self.link = shown.groups()

    def shown(self):
        return re.search(r"code +(\S+)\nwords +(.+)\nlink +(\S+)\n",
                         self.log.read_text(errors="replace"))

    def end(self):
        if self.process.poll() is None:
            self.process.terminate()
            self.process.wait(timeout=PATIENCE)
