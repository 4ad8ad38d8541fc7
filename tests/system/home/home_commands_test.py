"""Every command that speaks to a home takes its --data and --json. The list comes from --help."""

import json
import re
import unittest

from access.family_site import make_song
from harness import NOT_FOUND, UNREACHABLE, Site
from home.plain_site import PlainHome
from suite import sweep

# These run a process, act for an account with a device's keys, or need nothing that runs.
NOT_FOR_A_HOME = {"home", "gateway", "autostart", "account", "device", "share", "pair", "config",
                  "version", "start", "stop", "status", "help"}
WORK_WHILE_STOPPED = {"backup", "doctor"}


def listed_under(heading, text):
    found = re.search(rf"^{heading}:\n(.*?)(\n\n|\Z)", text, re.M | re.S)
    return re.findall(r"^  ([a-z][\w-]*)", found[1], re.M) if found else []


class HomeCommandsTest(Site):
    """The commands are typed by another user, who has a running home of their own."""

    home_type = PlainHome

    @classmethod
    def setUpClass(cls):
        cls.named = cls.running_home("Named", "--token-file", cls.work / "token")
        cls.typist, cls.stopped = cls.running_home("Other"), cls.running_home("Stopped")
        cls.stopped.kill()
        groups = set(listed_under("Home commands", cls.typist.run("--help"))) - NOT_FOR_A_HOME
        cls.commands = [command for name in sorted(groups) for command in cls.leaves([name])]

    @classmethod
    def running_home(cls, name, *flags):
        media = make_song(cls.work / name / "media" / f"{name}.mp3", 300).parent
        return cls.home(name).up("--standalone", "--name", name, "--media", media, *flags).settle()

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
        return self.typist.ask(*words, "--data", (home or self.named).data)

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
        self.assertIn("mediaUrl", self.ask("library", "search", "Named")["items"][0])

    def test_a_folder_without_a_home_is_refused(self):
        self.assertIn("not the data folder of a home",
                      self.typist.run("screen", "ls", "--data", self.work, code=NOT_FOUND))

    def test_a_backup_and_its_restore_print_json(self):
        file, moved = self.work / "backup", self.work / "moved"
        self.assertEqual(self.ask("backup", "create", file)["file"], str(file))
        restored = self.typist.ask("backup", "restore", file, "--data", moved)
        self.assertEqual(restored["data"], str(moved))
        self.assertTrue(restored["notes"])


if __name__ == "__main__":
    unittest.main()
