"""Every command that speaks to a home takes its --data and --json. The list comes from --help."""

import json
import pathlib
import re
import shutil
import tempfile
import unittest

from access.family_site import make_song
from cluster import wait_for
from harness import NOT_FOUND, UNREACHABLE, Machine
from suite import sweep

# These run a process, act for an account with a device's keys, or need nothing that runs.
NOT_FOR_A_HOME = {"home", "gateway", "autostart", "account", "device", "share", "pair", "config",
                  "version", "start", "stop", "status", "help"}
WORK_WHILE_STOPPED = {"backup", "doctor"}


def listed_under(heading, text):
    found = re.search(rf"^{heading}:\n(.*?)(\n\n|\Z)", text, re.M | re.S)
    return re.findall(r"^  ([a-z][\w-]*)", found[1], re.M) if found else []


class HomeCommandsTest(unittest.TestCase):
    """The commands are typed by another user, who has a running home of their own."""

    @classmethod
    def setUpClass(cls):
        cls.work = pathlib.Path(tempfile.mkdtemp(prefix="hearth-commands-"))
        cls.addClassCleanup(shutil.rmtree, cls.work, ignore_errors=True)
        cls.named = cls.home("Named", "--token-file", cls.work / "token")
        cls.typist, cls.stopped = cls.home("Other"), cls.home("Stopped")
        cls.stopped.process.kill()
        cls.stopped.process.wait()
        groups = set(listed_under("Home commands", cls.typist.run("--help"))) - NOT_FOR_A_HOME
        cls.commands = [command for name in sorted(groups) for command in cls.leaves([name])]

    @classmethod
    def home(cls, name, *flags):
        machine = Machine(cls.work / name)
        cls.addClassCleanup(machine.stop)
        make_song(machine.folder / "media" / f"{name}.mp3", 300)
        machine.start("home", "--standalone", "--name", name, "--media", machine.folder / "media",
                      *flags, until="node.ready")
        return machine

    @classmethod
    def leaves(cls, words):
        """Returns the commands below `words`, with a value for each argument that they need."""
        text = cls.typist.run(*words, "--help")
        if below := listed_under("Subcommands", text):
            below = sweep(below[:1], below)
            return [command for name in below for command in cls.leaves([*words, name])]
        for name in re.findall(r"^  (\S+) .*REQUIRED", text, re.M):
            words = [*words, name.split(",")[-1], "1"] if name[0] == "-" else [*words, "1"]
        return [words]

    def ask(self, *words, home=None):
        return json.loads(self.typist.run(*words, "--data", (home or self.named).data, "--json"))

    def test_each_takes_both_flags_and_prints_json(self):
        self.assertGreater(len(self.commands), sweep(10, 50))
        for words in self.commands:
            with self.subTest(words):
                done = self.typist.attempt(*words, "--data", self.named.data, "--json")
                self.assertNotRegex(done.stderr, "see --help|not running|folder of a|several homes")
                if done.returncode == 0:
                    json.loads(done.stdout)
                self.assertNotIn("Other", done.stdout.replace(str(self.typist.folder), ""))
                (self.typist.folder / "1").unlink(missing_ok=True)

    def test_none_falls_back_on_another_home(self):
        for words in self.commands:
            if words[0] not in WORK_WHILE_STOPPED:
                with self.subTest(words):
                    said = self.typist.run(*words, "--data", self.stopped.data, code=UNREACHABLE)
                    self.assertIn(f"hearth home --data {self.stopped.data}", said)

    def test_the_folder_chooses_the_home(self):
        self.assertEqual([self.ask("homes", home=home)["homes"][0]["name"]
                          for home in (self.named, self.typist)], ["Named", "Other"])
        song = wait_for("the scan", lambda: self.ask("library", "search", "Named")["items"])[0]
        self.assertIn("mediaUrl", song)

    def test_a_folder_without_a_home_is_refused(self):
        self.assertIn("not the data folder of a home",
                      self.typist.run("screen", "ls", "--data", self.work, code=NOT_FOUND))

    def test_a_backup_and_its_restore_print_json(self):
        file, moved = self.work / "backup", self.work / "moved"
        self.assertEqual(self.ask("backup", "create", file)["file"], str(file))
        restored = json.loads(self.typist.run("backup", "restore", file, "--data", moved, "--json"))
        self.assertEqual(restored["data"], str(moved))
        self.assertTrue(restored["notes"])


if __name__ == "__main__":
    unittest.main()
